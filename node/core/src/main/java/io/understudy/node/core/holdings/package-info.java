/** What the broker reports of an account: instruments, positions, orders and executions. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.holdings;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
