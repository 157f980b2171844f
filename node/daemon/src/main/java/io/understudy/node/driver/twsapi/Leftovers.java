package io.understudy.node.driver.twsapi;

import java.util.concurrent.TimeUnit;

/**
 * How much of a program's backlog still passes after the program has gone. Without the relay, the
 * gateway keeps what is in its socket, and the kernel discards the rest.
 *
 * <p>Linux enlarges that socket for a backlog that grows slowly, so all of it stays. A job's basket
 * fills the socket at its first size. In a flood, Linux refills it only when it is nearly empty, so
 * a runaway leaves less in it. One thread.
 */
final class Leftovers {
  /** Linux 6.18 enlarges the socket for 21 KiB a second, and no longer for 26. */
  private static final long SLOW_BYTES_PER_SECOND = 24 << 10;

  /** A receive buffer begins with 128 KiB, and the gateway has read some more. */
  private static final int JOB_BYTES = 150 << 10;

  private static final int RUNAWAY_BYTES = 32 << 10;

  /** No socket would have held so much of a basket. */
  private static final int FLOOD_BYTES = 512 << 10;

  /** A runaway goes on ordering in a flood while so much passes, which takes about a second. */
  private static final int PASSED_IN_FLOOD_BYTES = 16 << 10;

  /** Reads behind the last order serve no program, and keep its client id in use. */
  private static final int LAST_READS_MAX = 100;

  private final PaceClock clock;
  private boolean gone;
  private long bytesLeft = JOB_BYTES;
  private int lastReads;
  private long passedInFlood;
  private long arrivedAt;

  /** How far the backlog may have grown by now, if it counts as slow. */
  private long slowBytesMax;

  /** Whether the gateway's socket would have held all that waits. */
  private boolean fits = true;

  /** What the socket has grown to hold, which a faster growth afterwards does not take away. */
  private long enlargedBytes;

  Leftovers(PaceClock clock) {
    this.clock = clock;
    arrivedAt = clock.nanos();
  }

  /**
   * @param waitedBytes of all orders and cancellations that waited before these
   * @param waitingBytes of those that wait now
   */
  void ordersArrived(long waitedBytes, long waitingBytes) {
    if (gone) {
      return;
    }
    long now = clock.nanos();
    long growth =
        TimeUnit.NANOSECONDS.toMicros(now - arrivedAt) * SLOW_BYTES_PER_SECOND / 1_000_000;
    arrivedAt = now;
    // A long, small backlog earns no room for a later flood.
    slowBytesMax =
        waitedBytes == 0
            ? SLOW_BYTES_PER_SECOND
            : Math.min(slowBytesMax + growth, waitedBytes + JOB_BYTES);
    fits = waitingBytes <= JOB_BYTES || (fits && waitingBytes <= slowBytesMax);
    passedInFlood = waitingBytes > FLOOD_BYTES ? passedInFlood : 0;
    if (fits && waitingBytes > JOB_BYTES) {
      enlargedBytes = waitingBytes;
      bytesLeft = Long.MAX_VALUE;
    } else {
      enlargedBytes = Math.min(enlargedBytes, waitedBytes);
      int usual = passedInFlood > PASSED_IN_FLOOD_BYTES ? RUNAWAY_BYTES : JOB_BYTES;
      bytesLeft = Math.max(usual, enlargedBytes);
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
