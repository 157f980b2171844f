package io.understudy.node.supervisor.model;

import java.time.Instant;
import java.util.Locale;

/**
 * The code at the end of an answer to "look". The daemon decides what follows from it.
 *
 * @param epoch that of the last start
 */
public record OwnerAct(Kind kind, long epoch, Instant at) {
  public enum Kind {
    /** A command of the owner's is changing the project, so nothing is started. */
    BUSY,
    /** The containers and the project's networks were gone at that time. */
    DOWN,
    /** The owner has made or started a container for each service, the first at that time. */
    UP,
    /** The owner has stopped the gateway at that time, and has not started it since. */
    STOPPED,
    /** The owner has ended the node's gateway, and has started it again at that time. */
    RESTARTED
  }

  public static OwnerAct busy(long epoch) {
    return new OwnerAct(Kind.BUSY, epoch, Instant.EPOCH);
  }

  public String code() {
    return " [Compose "
        + kind.name().toLowerCase(Locale.ROOT)
        + " "
        + epoch
        + " "
        + at.getEpochSecond()
        + "]";
  }
}
