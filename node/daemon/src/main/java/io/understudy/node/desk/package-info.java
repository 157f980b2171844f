/**
 * What an operator does at the broker, in the gateway program or in Alertmanager, on the caller's
 * thread. {@code DeskRules} says when the first two are allowed.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.desk;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
