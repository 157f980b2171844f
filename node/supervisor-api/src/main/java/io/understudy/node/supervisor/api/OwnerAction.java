package io.understudy.node.supervisor.api;

import java.time.Instant;

/**
 * What the owner has done to the project or the gateway. The daemon decides what follows from it.
 *
 * @param epoch that of the last start
 */
public record OwnerAction(Kind kind, long epoch, Instant at) {
  public enum Kind {
    /** A command of the owner's is changing the project, so nothing is started. */
    BUSY,
    /** The containers and the project's networks were gone at that time. */
    DOWN,
    /** The owner has made or started a container for each service, the first at that time. */
    UP,
    /** The owner has stopped the gateway at that time, and has not started it since. */
    STOPPED,
    /** The owner has ended the node's gateway in order to start it again, at that time. */
    RESTARTED
  }

  public static OwnerAction busy(long epoch) {
    return new OwnerAction(Kind.BUSY, epoch, Instant.EPOCH);
  }
}
