/** The rules that run the engine on the leader, and move its state. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.rules.engine;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
