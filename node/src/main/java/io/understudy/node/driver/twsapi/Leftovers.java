package io.understudy.node.driver.twsapi;

/**
 * How much of a program's backlog still passes after the program has gone. Without the relay, the
 * gateway keeps what is in its socket, and the kernel discards the rest.
 *
 * <p>A job's basket can fill that socket. But in a flood, Linux refills it only when it is nearly
 * empty, so a runaway leaves less in it. One thread.
 */
final class Leftovers {
  /** A receive buffer begins with 128 KiB, and Linux enlarges it in use. */
  private static final int JOB_BYTES = 150 << 10;

  private static final int RUNAWAY_BYTES = 32 << 10;

  /** No socket would have held so much of a basket. */
  private static final int FLOOD_BYTES = 512 << 10;

  /** A runaway goes on ordering in a flood while so much passes, which takes about a second. */
  private static final int PASSED_IN_FLOOD_BYTES = 16 << 10;

  /** Reads behind the last order serve no program, and keep its client id in use. */
  private static final int LAST_READS_MAX = 100;

  private boolean gone;
  private long bytesLeft = JOB_BYTES;
  private int lastReads;
  private long passedInFlood;

  /**
   * @param waitingBytes of all orders and cancellations that wait now
   */
  void ordersArrived(long waitingBytes) {
    if (!gone) {
      passedInFlood = waitingBytes > FLOOD_BYTES ? passedInFlood : 0;
      bytesLeft = passedInFlood > PASSED_IN_FLOOD_BYTES ? RUNAWAY_BYTES : JOB_BYTES;
    }
  }

  void programGone() {
    gone = true;
  }

  void passed(int bytes) {
    if (gone) {
      bytesLeft -= bytes;
    } else {
      passedInFlood += bytes;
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
