/** Tests of reading WireGuard's tables. */
@NullMarked
package io.understudy.node.driver.external;

import org.jspecify.annotations.NullMarked;
