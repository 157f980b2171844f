package io.understudy.node.driver.twsapi;

/**
 * How much of a program's backlog still passes after the program has gone. Without the relay, the
 * gateway keeps what is in its socket, and the kernel discards the rest.
 *
 * <p>A job's basket finds that socket empty, and can fill it. But Linux refills a full socket only
 * when it is nearly empty, so a runaway leaves less in it. One thread.
 */
final class Leftovers {
  /** Linux's default size of a receive buffer. */
  private static final int SOCKET_BYTES = 128 << 10;

  private static final int RUNAWAY_BYTES = 32 << 10;

  /** Reads behind the last order serve no program, and keep its client id in use. */
  private static final int LAST_READS_MAX = 100;

  private boolean gone;
  private long bytesLeft = SOCKET_BYTES;
  private int lastReads;
  private boolean overflows;
  private long passedInOverflow;

  /**
   * @param waitingBytes of all orders and cancellations that wait now
   */
  void ordersArrived(long waitingBytes) {
    if (!gone) {
      boolean overflowed = overflows;
      overflows = waitingBytes > SOCKET_BYTES;
      passedInOverflow = overflowed && overflows ? passedInOverflow : 0;
      bytesLeft = Math.max(RUNAWAY_BYTES, SOCKET_BYTES - passedInOverflow);
    }
  }

  void programGone() {
    gone = true;
  }

  void passed(int bytes) {
    if (gone) {
      bytesLeft -= bytes;
    } else {
      passedInOverflow += bytes;
    }
  }

  /** A read has passed that no order or cancellation follows. */
  void passedLastRead() {
    if (gone) {
      lastReads++;
    }
  }

  /** Whether all further requests are dropped. */
  boolean areSpent() {
    return bytesLeft <= 0 || lastReads >= LAST_READS_MAX;
  }
}
