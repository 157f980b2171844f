/** The trading engine that follows the leader: what is seen of it, and of its state. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.engine;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
