/** Expected positions from files: those of a trading engine, and reports of IBKR. */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.file;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
