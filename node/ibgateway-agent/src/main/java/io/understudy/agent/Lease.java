package io.understudy.agent;

import java.util.function.LongSupplier;

/** Until when the node may act for the gateway, on the agent's own clock. Any thread. */
final class Lease {
  private static final long MILLI = 1_000_000L;

  private static final class Grant {
    final long epoch;
    final long actUntil;
    final long end;

    Grant(long epoch, long actUntil, long end) {
      this.epoch = epoch;
      this.actUntil = actUntil;
      this.end = end;
    }
  }

  private final LongSupplier nanoTime;
  private volatile Grant grant;

  Lease(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.grant = new Grant(0, nanoTime.getAsLong(), nanoTime.getAsLong());
  }

  /**
   * Takes the daemon's answer.
   *
   * @param stamp when the agent had asked for it
   * @param epoch under which clicks are allowed; 0 for none
   * @param actMillis until a program with a session must begin to close
   * @param endMillis until it must be gone
   */
  void renewed(long stamp, long epoch, long actMillis, long endMillis) {
    grant = new Grant(epoch, stamp + actMillis * MILLI, stamp + endMillis * MILLI);
  }

  /** Whether a click that only a leader may make can be made now under that epoch. */
  boolean permits(long epoch) {
    return epoch > 0 && epoch == grant.epoch && isRunning();
  }

  /** Whether clicks are allowed now, under whatever epoch. */
  boolean isLeading() {
    return permits(grant.epoch);
  }

  /** Whether a program with a session may go on, also while the node gives up or waits. */
  boolean isRunning() {
    return nanoTime.getAsLong() - grant.actUntil < 0;
  }

  /** When the program must be gone; in the past without a lease. */
  long end() {
    return grant.end;
  }
}
