package io.understudy.node.config;

import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import java.time.Duration;
import java.util.Optional;

/**
 * How to reach ZooKeeper.
 *
 * @param connect the ZooKeeper servers, {@code host:port,host:port}
 * @param sessionTimeout T; a negotiated value that differs stops the start
 * @param startTimeout how long the daemon waits for its first session before it gives up
 * @param alone the cluster has this node and one server, and nothing else
 * @param hosts the names of the servers' hosts, by their address in {@code connect}
 * @param tls empty: plain connections
 */
@Immutable
public record CoordinationConfig(
    String connect,
    Duration sessionTimeout,
    Duration startTimeout,
    boolean alone,
    ImmutableMap<String, String> hosts,
    Optional<TlsFiles> tls) {
  /**
   * Only for a file that was written by hand; a bundle always has the key. The servers and the
   * lease's keys of such a file may allow no more: by default, ZooKeeper grants 20 ticks at most.
   */
  public static final Duration SESSION_TIMEOUT_DEFAULT = Duration.ofSeconds(6);

  /**
   * Long enough for the session of a previous run to expire, and shorter than the minute that
   * systemd waits for a start.
   */
  static Duration startTimeoutDefault(Duration sessionTimeout) {
    return Duration.ofSeconds(Math.clamp(sessionTimeout.toSeconds() + 9, 15, 50));
  }
}
