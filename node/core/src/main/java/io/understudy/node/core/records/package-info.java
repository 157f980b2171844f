/** What the nodes store in coordination and publish of themselves. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.records;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
