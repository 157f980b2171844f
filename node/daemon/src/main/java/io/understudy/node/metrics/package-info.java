/**
 * All meters of the node. The only package that uses Micrometer. Values come from the published
 * status, never from a call to the broker.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.metrics;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
