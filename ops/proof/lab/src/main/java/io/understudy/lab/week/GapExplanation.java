package io.understudy.lab.week;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import java.time.Duration;
import java.time.Instant;

/**
 * Something that the lab has done to the cluster, and the causes that the record of interruptions
 * may give for it.
 *
 * @param silent whether a host is lost, frozen or cut off
 * @param stopsStarts whether programs cannot finish their own start, although orders pass
 */
record GapExplanation(
    Range<Instant> time, ImmutableSet<String> causes, boolean silent, boolean stopsStarts) {
  private static final String DEATH = "LeaderLost Unseen Takeover ";

  /** A storm may fall into one of IBKR's windows. */
  private static final String SILENCE = "NoAnswer Maintenance ";

  private static final String IBKR = SILENCE + "IbkrAway IbkrUnreachable SessionEnded ";

  /** The next comparison may lack fills, and the next login may be slow. */
  private static final String AFTERMATH = "PositionsDiffer Stalled";

  /**
   * A storm's blow.
   *
   * @param sessionTimeout its effect may begin so long after its end
   */
  static GapExplanation of(FalseAlarms.Cause blow, Duration sessionTimeout) {
    String causes =
        switch (blow.kind()) {
          case KILL -> DEATH + "Stalled";
          case FREEZE -> DEATH + SILENCE + "Stalled";
          case LOST_HOST, CUT_LINE -> DEATH + "NoQuorum Stalled";
          case CUT_FROM_IBKR -> IBKR + "CutOff " + AFTERMATH;
          case NO_LISTS -> "Takeover GatewayStopped " + SILENCE + AFTERMATH;
          case NO_NEW_CONNECTIONS -> "TurnedAway Takeover GatewayStopped " + AFTERMATH;
          case ODD_LOGIN_PAGE -> "IbkrAway Maintenance Stalled";
          case COMPETING_SESSION -> "CompetingSession SessionEnded " + SILENCE + AFTERMATH;
          case OUTAGE, UNSEEN_OUTAGE -> IBKR + AFTERMATH;
          case HALT -> "Halted";
          case EXPIRY,
              ASSIGNMENT,
              SPLIT,
              CURRENCY_CONVERSION,
              PLANTED_LOTS,
              UNADOPTED_LOTS,
              UNADOPTED_SHARES ->
              "PositionsDiffer";
        };
    Instant end =
        blow.until().equals(Instant.MAX) ? Instant.MAX : blow.until().plus(sessionTimeout);
    return new GapExplanation(
        Range.closed(blow.from(), end),
        words(causes),
        blow.kind().silences(),
        blow.kind() == Blow.Kind.NO_LISTS);
  }

  /** A week's event, from its beginning until the cluster is whole again. */
  static GapExplanation of(Event event, Range<Instant> time, boolean speaksTws) {
    String restart = speaksTws ? "Restart ToolRestart " : IBKR;
    String causes =
        switch (event) {
          case DAILY_RESTART -> restart;
          case WEEKLY_LOGIN -> restart + "SessionEnded";
          case WEEKEND -> IBKR;
          case SWITCHOVER -> "Switchover";
          case MIDNIGHT -> restart + "Switchover";
          case DAEMON_KILLED, LEADER_LOST -> "LeaderLost";
          case STANDBY_LOST, WITNESS_LOST -> "";
          case PLANTED_DIFFERENCE -> restart + "PositionsDiffer";
        };
    return new GapExplanation(time, words(causes), event == Event.LEADER_LOST, false);
  }

  /**
   * A time in which the lab saw a node refuse orders. Fills that a fault has hidden may cause that
   * long after it; whether a difference is false is judged elsewhere.
   */
  static GapExplanation ofRefusal(Range<Instant> time) {
    return new GapExplanation(time, words("PositionsDiffer"), false, false);
  }

  private static ImmutableSet<String> words(String text) {
    return ImmutableSet.copyOf(Splitter.on(' ').omitEmptyStrings().split(text));
  }
}
