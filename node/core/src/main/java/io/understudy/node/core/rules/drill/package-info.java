/** The rules of drills. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.rules.drill;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
