package io.understudy.bundle.cluster;

import com.google.errorprone.annotations.Immutable;
import java.time.Duration;

/**
 * The session timeout T and ZooKeeper's tick, from which the lease's arithmetic follows.
 *
 * @param sessionTimeout 2 s to 60 s; a whole number of ticks, 2 to 20 of them unless the servers'
 *     limits are set to match, which the rendered ones do
 * @param tick at most 500 ms: the lease relies on a ping between servers every half tick
 * @param sessionTimeoutAlone T of a node whose server is the only one, at least {@code
 *     sessionTimeout}. No other node waits for its end, and a long lease outlasts a restart of that
 *     server. All servers grant it, so that the node keeps its session when the cluster grows
 */
@Immutable
public record Timings(Duration sessionTimeout, Duration tick, Duration sessionTimeoutAlone) {
  public static final Duration SESSION_TIMEOUT_MIN = Duration.ofSeconds(2);
  public static final Duration SESSION_TIMEOUT_MAX = Duration.ofSeconds(60);
  public static final Duration TICK_MIN = Duration.ofMillis(100);
  public static final Duration TICK_MAX = Duration.ofMillis(500);
  public static final Timings DEFAULT = new Timings(Duration.ofSeconds(6), Duration.ofMillis(500));

  /** The time that a node with this T has to stop its gateways before its lease ends. */
  public static Duration selfFenceLead(Duration sessionTimeout) {
    return sessionTimeout.dividedBy(4);
  }

  /** T of the nodes in a cluster with so many voters. */
  Duration sessionTimeout(long voters) {
    return voters == 1 ? sessionTimeoutAlone : sessionTimeout;
  }

  /** The same T for a cluster of any size. */
  public Timings(Duration sessionTimeout, Duration tick) {
    this(sessionTimeout, tick, sessionTimeout);
  }
}
