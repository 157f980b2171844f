package io.understudy.lab.week;

import java.time.Duration;
import java.time.Instant;

/**
 * A short time of a storm in which nothing changes.
 *
 * @param silent whether a node is frozen, lost or cut off, so that its session has to expire
 * @param lame whether the leader has a fault for which it has to make way
 */
record Span(
    Instant from,
    Instant until,
    Weather weather,
    Gate gate,
    Hit hit,
    boolean silent,
    boolean lame) {
  /** What the cluster has to work with. */
  enum Weather {
    /** IBKR, a quorum and a healthy node are there. */
    FAIR,
    HALT,
    OUTAGE,
    /** A person holds the session, or a quorum or a healthy node is missing. */
    FOUL
  }

  /** Whether the leader lets orders pass, or why not. */
  enum Gate {
    OPEN,
    /** The leader pauses after a failed login, within the manual's table. */
    PAUSED,
    /** It waits for a process to start, a code, a retry, or books that lack a planted change. */
    WAITING,
    SHUT
  }

  /** Whom a fault concerns. */
  enum Hit {
    NONE,
    /** Their connections or requests may hang, although the gate stays open. */
    PROGRAMS,
    LEADER
  }

  Duration length() {
    return Duration.between(from, until);
  }

  /** Whether the time for a recovery begins again. */
  boolean isSetback() {
    return hit == Hit.LEADER || weather == Weather.OUTAGE || weather == Weather.FOUL;
  }
}
