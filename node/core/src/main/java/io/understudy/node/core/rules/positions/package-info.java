/** The rules that say when positions are compared. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.rules.positions;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
