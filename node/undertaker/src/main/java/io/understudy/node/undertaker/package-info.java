/**
 * The undertaker: a separate program that runs after the daemon has died. It first ends the
 * daemon's gateways, and then closes its coordination session, so that the standby need not wait
 * for the session's timeout.
 *
 * <p>It must start quickly, so it uses only the JDK: no Curator, Netty, Guava or logger. The daemon
 * writes its record with {@link io.understudy.node.undertaker.DaemonRecord}.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.undertaker;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
