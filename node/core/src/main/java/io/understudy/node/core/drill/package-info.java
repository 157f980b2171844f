/**
 * Drills: the record of a failover that is practised, and the verdict on it. The rules that run a
 * drill are in {@code core.rules.drill}.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.drill;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
