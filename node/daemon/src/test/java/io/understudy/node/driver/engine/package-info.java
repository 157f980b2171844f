/** Tests of reading WireGuard's tables. */
@NullMarked
package io.understudy.node.driver.engine;

import org.jspecify.annotations.NullMarked;
