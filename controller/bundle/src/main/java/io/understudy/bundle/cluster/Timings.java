package io.understudy.bundle.cluster;

import com.google.errorprone.annotations.Immutable;
import io.understudy.settings.Format;
import java.time.Duration;
import java.util.Optional;

/**
 * The session timeout T and ZooKeeper's tick, from which the lease's arithmetic follows.
 *
 * @param sessionTimeout 2 s to 60 s, a whole number of ticks
 * @param tick at most 500 ms: the lease relies on a ping between servers every half tick
 * @param sessionTimeoutAlone T of a node whose server is the only one, at least {@code
 *     sessionTimeout}
 */
@Immutable
public record Timings(Duration sessionTimeout, Duration tick, Duration sessionTimeoutAlone) {
  public static final Duration SESSION_TIMEOUT_MIN = Duration.ofSeconds(2);
  public static final Duration SESSION_TIMEOUT_MAX = Duration.ofSeconds(60);
  public static final Duration TICK_MIN = Duration.ofMillis(100);
  public static final Duration TICK_MAX = Duration.ofMillis(500);
  public static final Timings DEFAULT = new Timings(Duration.ofSeconds(30), Duration.ofMillis(500));

  /** For a new cluster whose logins need a person, who may be asleep. */
  static final Duration SESSION_TIMEOUT_ATTENDED = Duration.ofSeconds(60);

  /** A leader outlasts a silence of almost T/2, and rented machines stall for up to 10 s. */
  private static final Duration SESSION_TIMEOUT_ADVISED_MIN = Duration.ofSeconds(20);

  /** The time that a node with this T has to stop its gateways before its lease ends. */
  public static Duration selfFenceLead(Duration sessionTimeout) {
    return sessionTimeout.dividedBy(4);
  }

  /** T of the nodes in a cluster with so many voters. */
  Duration sessionTimeout(long voters) {
    return voters == 1 ? sessionTimeoutAlone : sessionTimeout;
  }

  /** Advice against a T with which an ordinary stall stops trading. */
  Optional<String> warning(long voters) {
    Duration timeout = sessionTimeout(voters);
    if (timeout.compareTo(SESSION_TIMEOUT_ADVISED_MIN) >= 0) {
      return Optional.empty();
    }
    return Optional.of(
        "timings.session-timeout: with %s, a host or line that stalls for %s costs a login and every connection (write at least %s, or remove the key for %s)"
            .formatted(
                Format.printDuration(timeout),
                Format.printDuration(timeout.dividedBy(2)),
                Format.printDuration(SESSION_TIMEOUT_ADVISED_MIN),
                Format.printDuration(DEFAULT.sessionTimeout())));
  }

  /** The same T for a cluster of any size. */
  public Timings(Duration sessionTimeout, Duration tick) {
    this(sessionTimeout, tick, sessionTimeout);
  }
}
