/**
 * The cluster as operators see it, and the one verdict on its health, with advice. The API, the
 * status page and {@code /health} only show what {@link io.understudy.node.status.ClusterView}
 * builds. Pure.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.status;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
