/**
 * What an operator does at the broker or in the gateway program, on the caller's thread. {@code
 * DeskRules} says when that is allowed.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.desk;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
