package io.understudy.lab.week;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Range;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the critical alerts that a storm does not explain. An alert needs a cause of a fitting kind
 * for as long as it fires, and one that is not named here has none.
 *
 * @param causes all of the storm so far
 */
record FalseAlarms(List<Cause> causes) {
  /** A node starts and joins within this time, and Prometheus notices that. */
  private static final Duration AFTER_A_NODE = Duration.ofMinutes(2);

  /** The pause after a second failed login, and the next login. */
  private static final Duration AFTER_A_SESSION = Duration.ofMinutes(6);

  /** As in the rule of LeadershipFlapping. */
  private static final int FLAPS = 3;

  /** What the host of a fault had to do with the trading. */
  enum Role {
    LEADER,
    /** Another node let orders pass, and this host did not come to lead meanwhile. */
    BYSTANDER,
    ANY
  }

  /**
   * A fault, or a change of positions that the books lack.
   *
   * @param until {@link Instant#MAX} while it lasts
   */
  record Cause(Blow.Kind kind, String host, Role role, Instant from, Instant until) {
    Cause(Blow.Kind kind, String host) {
      this(kind, host, Role.ANY, Instant.now(), Instant.MAX);
    }

    Cause ended() {
      return new Cause(kind, host, role, from, Instant.now());
    }

    Cause as(Role other) {
      return new Cause(kind, host, other, from, until);
    }

    /** While it lasts, and so much longer. */
    Range<Instant> timeAnd(Duration after) {
      return Range.closed(from, until.equals(Instant.MAX) ? until : until.plus(after));
    }

    private boolean stopsNode() {
      return kind == Blow.Kind.KILL || kind.silences();
    }

    private boolean mayStopTrading() {
      return !kind.changesPositions() && role != Role.BYSTANDER;
    }

    /** Without the fills, a busy account differs from its books. */
    private boolean makesDifference() {
      return !stopsNode() && kind != Blow.Kind.ODD_LOGIN_PAGE && role != Role.BYSTANDER;
    }
  }

  /** One sentence for each. */
  ImmutableList<String> among(List<Alerts.Fired> alerts) {
    return alerts.stream()
        .flatMap(alert ->
            alert.moments().stream()
                .filter(at -> !explains(alert, at))
                .limit(1)
                .map(at -> "no fault explains at %s the alert %s".formatted(at, alert)))
        .collect(ImmutableList.toImmutableList());
  }

  private boolean explains(Alerts.Fired alert, Instant at) {
    Predicate<Cause> there = cause -> cause.host().equals(alert.node());
    return switch (alert.name()) {
      case "NodeDown" -> count(there.and(Cause::stopsNode), at, AFTER_A_NODE) > 0;
      case "NoLeader" ->
          count(cause -> cause.stopsNode() || cause.kind().lames(), at, AFTER_A_NODE) > 0;
      case "QuorumLost" -> count(cause -> cause.kind().takesVote(), at, AFTER_A_NODE) > 0;
      case "WindowOpen" ->
          count(there.and(cause -> cause.kind() == Blow.Kind.ODD_LOGIN_PAGE), at, AFTER_A_NODE) > 0;
      case "GatewayDown" -> precedes(Cause::mayStopTrading, at, Duration.ofMinutes(5));
      case "LeaderWithoutGate" -> precedes(Cause::mayStopTrading, at, Duration.ofMinutes(3));
      case "ReconciliationMismatch" -> precedes(Cause::makesDifference, at, Duration.ofSeconds(30));
      case "NewConnectionsFail" ->
          count(there.and(cause -> cause.kind() == Blow.Kind.NO_NEW_CONNECTIONS), at, AFTER_A_NODE)
              > 0;
      case "LeadershipFlapping" ->
          count(Cause::mayStopTrading, at, Duration.ofHours(1).plus(AFTER_A_SESSION)) >= FLAPS;
      default -> false;
    };
  }

  /** A rule fires once its condition has been pending for so long, so the cause must be older. */
  private boolean precedes(Predicate<Cause> fitting, Instant at, Duration pending) {
    Instant onset = at.minus(pending);
    return count(fitting.and(cause -> cause.from().isBefore(onset)), at, AFTER_A_SESSION) > 0;
  }

  /** The fitting causes that were in force at some time in that period before the moment. */
  private long count(Predicate<Cause> fitting, Instant at, Duration before) {
    return causes.stream()
        .filter(fitting)
        .filter(cause -> cause.from().isBefore(at) && cause.until().isAfter(at.minus(before)))
        .count();
  }
}
