package io.understudy.node.core.leadership;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import java.time.Duration;
import java.util.stream.Collectors;

/**
 * The arithmetic of the lease, checked once. With T the session timeout: a renewal every {@code
 * renewInterval}; the lease ends {@code sessionTimeout - safetyMargin} after the send time of the
 * last-but-one acknowledged renewal; self-fencing begins {@code selfFenceLead} before that, and
 * must be over by then.
 *
 * @param sessionTimeout T, 2 s to 60 s
 * @param renewInterval h, at most T/4, so that a lease survives one lost renewal
 * @param safetyMargin for bunched touches and clock rates, at least T/20
 * @param selfFenceLead the time to close the relay, log out and kill
 */
@Immutable
public record LeaseTimings(
    Duration sessionTimeout,
    Duration renewInterval,
    Duration safetyMargin,
    Duration selfFenceLead) {
  private static final Duration SESSION_TIMEOUT_MIN = Duration.ofSeconds(2);
  private static final Duration SESSION_TIMEOUT_MAX = Duration.ofSeconds(60);
  private static final Duration RENEW_INTERVAL_SHORT = Duration.ofMillis(500);

  public LeaseTimings {
    ImmutableList<Violation> violations =
        violations(sessionTimeout, renewInterval, safetyMargin, selfFenceLead);
    if (!violations.isEmpty()) {
      throw new IllegalArgumentException(
          violations.stream().map(Violation::toString).collect(Collectors.joining("; ")));
    }
  }

  /**
   * A relation that does not hold.
   *
   * @param key the setting's last word
   */
  @Immutable
  public record Violation(String key, Duration value, String expected) {
    @Override
    public String toString() {
      return "lease." + key + ": " + value.toMillis() + "ms (expected: " + expected + ")";
    }
  }

  /** Everything that is wrong with these values; empty when they may be constructed. */
  public static ImmutableList<Violation> violations(
      Duration sessionTimeout,
      Duration renewInterval,
      Duration safetyMargin,
      Duration selfFenceLead) {
    ImmutableList.Builder<Violation> found = ImmutableList.builder();
    if (sessionTimeout.compareTo(SESSION_TIMEOUT_MIN) < 0
        || sessionTimeout.compareTo(SESSION_TIMEOUT_MAX) > 0) {
      found.add(new Violation("session-timeout", sessionTimeout, "2s to 60s"));
    }
    if (!positive(renewInterval) || renewInterval.multipliedBy(4).compareTo(sessionTimeout) > 0) {
      found.add(
          new Violation(
              "renew-interval", renewInterval, "> 0s, at most a quarter of session-timeout"));
    }
    if (safetyMargin.multipliedBy(20).compareTo(sessionTimeout) < 0) {
      found.add(
          new Violation("safety-margin", safetyMargin, "at least a twentieth of session-timeout"));
    }
    Duration steady = sessionTimeout.minus(safetyMargin).minus(selfFenceLead);
    Duration needed = renewInterval.multipliedBy(5).dividedBy(2);
    if (!positive(selfFenceLead) || steady.compareTo(needed) < 0) {
      found.add(
          new Violation(
              "self-fence-lead",
              selfFenceLead,
              "> 0s, and session-timeout - safety-margin - self-fence-lead of at least 2.5 renew"
                  + " intervals, or a healthy lease would end"));
    }
    return found.build();
  }

  /**
   * The defaults for a session timeout: h = T/12, margin = T/10, self-fencing begins T/4 before the
   * end. Below T = 6 s, h is 500 ms or T/6, whichever is shorter, because only renewals {@link
   * Lease#SPACING_MIN} apart count.
   *
   * <p>With T = 30 s, a healthy lease always has between 22 s and 24.5 s left. Self-fencing begins
   * 14.5 s to 17 s after the servers fall silent, and ends 3 s before the ensemble may give the
   * leadership away.
   */
  public static LeaseTimings of(Duration sessionTimeout) {
    return new LeaseTimings(
        sessionTimeout,
        Comparators.min(
            sessionTimeout.dividedBy(6),
            Comparators.max(sessionTimeout.dividedBy(12), RENEW_INTERVAL_SHORT)),
        sessionTimeout.dividedBy(10),
        sessionTimeout.dividedBy(4));
  }

  /** The least that a healthy lease has left, just before the next renewal. */
  public Duration leftMin() {
    return sessionTimeout.minus(safetyMargin).minus(renewInterval.multipliedBy(2));
  }

  /**
   * How often a calm node renews while it leads no gateway: every T/6, if that keeps the lease. It
   * then claims at once when it is elected. Without renewals, ZooKeeper's client would ping every
   * T/3.
   */
  public Duration standbyRenewInterval() {
    Duration steady = sessionTimeout.minus(safetyMargin).minus(selfFenceLead);
    return Comparators.min(readInterval(), steady.multipliedBy(2).dividedBy(5));
  }

  /** How long a node that is not calm, and hears of no change, waits until it reads anyway. */
  public Duration readInterval() {
    return Comparators.max(renewInterval, sessionTimeout.dividedBy(6));
  }

  /**
   * How long a coordination server may take to answer a renewal before the node turns to another
   * one: T/8.
   *
   * <p>With the defaults self-fencing begins 0.65 T after the send time of the last-but-one renewal
   * that counts. A server that falls silent right after an answer is asked again at most T/3 after
   * that time, and left at 0.46 T. So at least 0.19 T remain to connect to another one and to renew
   * there; with T = 6 s it is 2.15 s. ZooKeeper's own client would wait 2T/3.
   */
  public static Duration answerMax(Duration sessionTimeout) {
    return sessionTimeout.dividedBy(8);
  }

  /**
   * The longest round trip with which a change of the server fits into those 0.19 T: T/40. It takes
   * about seven of them: to connect, for TLS, to move the session, and to renew.
   */
  public static Duration roundTripMax(Duration sessionTimeout) {
    return sessionTimeout.dividedBy(40);
  }

  private static boolean positive(Duration duration) {
    return duration.compareTo(Duration.ZERO) > 0;
  }
}
