/** Tests of the files that hold prohibitions. */
@NullMarked
package io.understudy.node.driver.prohibitions;

import org.jspecify.annotations.NullMarked;
