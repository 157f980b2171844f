/** Talks to the agents that run a trading engine and copy its state, both of which need root. */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.engine;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
