package io.understudy.lab.week;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * One fault, halt or change of positions in a storm.
 *
 * @param at counted from the storm's beginning
 * @param lasts empty if it is never mended
 */
record Blow(Duration at, Kind kind, Victim victim, Optional<Duration> lasts) {
  enum Kind {
    /** The daemon gets SIGKILL, and its supervisor starts it again. */
    KILL,
    /** The daemon gets SIGSTOP. */
    FREEZE,
    LOST_HOST,
    /** The host reaches IBKR, and nothing else. */
    CUT_LINE,
    /** The host reaches everything but IBKR. */
    CUT_FROM_IBKR,
    /** The gateway answers the time and takes orders, but answers no list. */
    NO_LISTS,
    /** IB Gateway serves its clients, and answers no new one. */
    NO_NEW_CONNECTIONS,
    ODD_LOGIN_PAGE,
    /** A person takes the session, takes it again soon, and then leaves. */
    COMPETING_SESSION,
    OUTAGE,
    /** One that the probe does not see. */
    UNSEEN_OUTAGE,
    HALT,
    /** An option leaves the account. */
    EXPIRY,
    /** The same, and shares come in its place. */
    ASSIGNMENT,
    SPLIT,
    CURRENCY_CONVERSION,
    /** A stock that the programs trade changes by whole lots, without a fill. */
    PLANTED_LOTS,
    /** The same, and the books do not adopt it before the cluster has reported it. */
    UNADOPTED_LOTS,
    /** The same, by a few shares more, so that no lag can hide it from a login. */
    UNADOPTED_SHARES;

    boolean changesPositions() {
      return compareTo(EXPIRY) >= 0;
    }

    boolean takesVote() {
      return this == LOST_HOST || this == CUT_LINE;
    }

    /** Whether the node can do nothing at all. */
    boolean silences() {
      return takesVote() || this == FREEZE;
    }

    /** Whether the node keeps its lease and cannot trade, so that it has to make way. */
    boolean lames() {
      return this == CUT_FROM_IBKR
          || this == NO_LISTS
          || this == NO_NEW_CONNECTIONS
          || this == ODD_LOGIN_PAGE;
    }

    boolean isOutage() {
      return this == OUTAGE || this == UNSEEN_OUTAGE;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ').replace("ibkr", "IBKR");
    }
  }

  /** Which node has a role is known only when the blow falls. */
  enum Victim {
    /** During a takeover, the node that takes over. */
    LEADER,
    STANDBY,
    WITNESS,
    ALL
  }

  /** When it is mended. */
  Optional<Duration> end() {
    return lasts.map(at::plus);
  }

  /** Such as {@code 2:05}. */
  static String clock(Duration time) {
    return "%2d:%02d".formatted(time.toMinutes(), time.toSecondsPart());
  }

  @Override
  public String toString() {
    return clock(at)
        + "  "
        + kind
        + (victim == Victim.ALL ? "" : ": " + victim.name().toLowerCase(Locale.ROOT))
        + lasts
            .map(time -> time.isZero() ? "" : ", " + time.toSeconds() + " s")
            .orElse(", never mended");
  }
}
