package io.understudy.lab.week;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.Interruptions.Interruption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Something that the lab has done to the cluster, and the causes that the record of interruptions
 * may give for it.
 *
 * @param causes empty if it must not interrupt the orders
 * @param silent whether a host is lost, frozen or cut off
 * @param rivalLeft when a competing session ended that the node can only find by a login
 */
record GapExplanation(
    Range<Instant> time,
    ImmutableSet<String> causes,
    boolean silent,
    Hidden hidden,
    Optional<Instant> rivalLeft) {
  /** What the leader's status does not show. */
  enum Hidden {
    NOTHING,
    /** Programs cannot finish their own start, although orders pass. */
    STARTS_FAIL,
    /** No order reaches IBKR, and the gate stays open until a probe has timed out. */
    ORDERS_FAIL
  }

  private static final String DEATH = "LeaderLost Unseen ";
  private static final String IBKR =
      "NoAnswer LoginUnanswered IbkrAway IbkrUnreachable SessionEnded ";

  /** A storm may fall into one of IBKR's windows. A week has none. */
  private static final String WINDOW = "Maintenance ";

  GapExplanation(Range<Instant> time, ImmutableSet<String> causes, boolean silent, Hidden hidden) {
    this(time, causes, silent, hidden, Optional.empty());
  }

  /** IB Gateway does not say why it has lost its session, and a later login meets no rival. */
  boolean allowsCauseOf(Interruption entry) {
    return causes.contains(entry.cause())
        || (entry.cause().equals("SessionEnded")
            && rivalLeft.isPresent()
            && Range.closed(entry.from(), entry.to()).contains(rivalLeft.orElseThrow()));
  }

  /**
   * A storm's blow.
   *
   * @param sessionTimeout its effect may begin so long after its end
   */
  static GapExplanation of(FalseAlarms.Cause blow, Duration sessionTimeout, Driver driver) {
    Range<Instant> time = blow.timeAnd(sessionTimeout);
    if (blow.role() == FalseAlarms.Role.BYSTANDER) {
      return new GapExplanation(time, ImmutableSet.of(), blow.kind().silences(), Hidden.NOTHING);
    }
    Hidden hidden = Hidden.NOTHING;
    if (blow.kind() == Blow.Kind.NO_LISTS) {
      hidden = Hidden.STARTS_FAIL;
    } else if (blow.kind() == Blow.Kind.CUT_FROM_IBKR && blow.role() == FalseAlarms.Role.LEADER) {
      hidden = Hidden.ORDERS_FAIL;
    }
    Optional<Instant> rivalLeft =
        Optional.of(blow.until())
            .filter(_ -> blow.kind() == Blow.Kind.COMPETING_SESSION && driver == Driver.IB_GATEWAY);
    return new GapExplanation(
        time, words(causes(blow.kind(), driver)), blow.kind().silences(), hidden, rivalLeft);
  }

  private static String causes(Blow.Kind kind, Driver driver) {
    return switch (kind) {
      case KILL -> DEATH + "Stalled";
      // A daemon that thaws may give up before its successor has seen it lost, or end a login late.
      case FREEZE -> DEATH + WINDOW + "Takeover NoAnswer LoginFailed Stalled";
      case LOST_HOST, CUT_LINE -> DEATH + "Takeover NoQuorum Stalled";
      // One node alone cannot tell this from an outage.
      case CUT_FROM_IBKR -> IBKR + WINDOW + "CutOff Stalled";
      case NO_LISTS -> WINDOW + "Takeover GatewayStopped NoAnswer Stalled";
      case NO_NEW_CONNECTIONS -> "TurnedAway";
      case ODD_LOGIN_PAGE -> WINDOW + "Stalled " + causeOfOddPage(driver);
      // The user's tool takes the session back, and the node sees only that IBKR was missing.
      case COMPETING_SESSION ->
          driver == Driver.EXTERNAL ? WINDOW + "NoAnswer" : "CompetingSession";
      case OUTAGE, UNSEEN_OUTAGE -> IBKR + WINDOW + "Stalled";
      case HALT -> "Halted";
      case EXPIRY, CURRENCY_CONVERSION -> "";
      case ASSIGNMENT, SPLIT, PLANTED_LOTS, UNADOPTED_LOTS, UNADOPTED_SHARES -> "PositionsDiffer";
    };
  }

  /** The Web API's own answer lacks the token. The node does not see the windows of a tool. */
  private static String causeOfOddPage(Driver driver) {
    return switch (driver) {
      case IB_GATEWAY, CLIENT_PORTAL -> "LoginStuck";
      case WEB_API -> "IbkrAway";
      case EXTERNAL -> "LoginUnanswered";
    };
  }

  /** A week's event, from its beginning until the cluster is whole again. */
  static GapExplanation of(Event event, Range<Instant> time, Driver driver) {
    String restart = driver == Driver.IB_GATEWAY ? "Restart " : IBKR;
    String causes =
        switch (event) {
          case DAILY_RESTART, WEEKLY_LOGIN -> restart;
          case WEEKEND -> IBKR;
          case SWITCHOVER, MIDNIGHT -> "Switchover";
          case DAEMON_KILLED, LEADER_LOST -> DEATH;
          case STANDBY_LOST, WITNESS_LOST -> "";
          case PLANTED_DIFFERENCE -> restart + "PositionsDiffer";
        };
    return new GapExplanation(time, words(causes), event == Event.LEADER_LOST, Hidden.NOTHING);
  }

  /**
   * A time of a storm in which the lab saw a node refuse orders. Fills that a fault has hidden may
   * cause that long after it; {@link FalseDifferences} judges whether the difference is false.
   */
  static GapExplanation ofRefusal(Range<Instant> time) {
    return new GapExplanation(time, words("PositionsDiffer"), false, Hidden.NOTHING);
  }

  private static ImmutableSet<String> words(String text) {
    return ImmutableSet.copyOf(Splitter.on(' ').omitEmptyStrings().split(text));
  }
}
