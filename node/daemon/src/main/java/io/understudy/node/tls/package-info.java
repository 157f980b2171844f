/**
 * The files that a running daemon reads again after a change: certificates, keys, authorities and
 * the list of revoked certificates. Only valid files take effect.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.tls;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
