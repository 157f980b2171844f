package io.understudy.node.driver.zookeeper;

import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.spi.DriverException;
import java.time.Duration;

/**
 * How long a renewal of the lease waits for an answer before the client leaves the server. For the
 * renewals' lane only.
 *
 * <p>It doubles with each server that is left, up to the limit of any call, until a renewal
 * succeeds: if all servers are slow, switching between them would only take longer.
 *
 * <p>On a {@linkplain LeaseTimings#roundTripMax long line} it is that limit from the beginning. A
 * late answer there mostly means a lost packet, and may still save the lease. Another server could
 * not be reached in time.
 */
final class RenewalTimeout {
  /** So many slow writes in a row show a long line, and not a moment's delay. */
  private static final int LONG_LINE_AFTER = 3;

  private final Duration first;
  private final Duration max;
  private final Duration roundTripMax;
  private Duration current;
  private int slowWrites;

  RenewalTimeout(ZooKeeperSettings settings) {
    this.max = settings.callTimeout();
    this.first = shorter(LeaseTimings.answerMax(settings.sessionTimeout()), max);
    this.roundTripMax = LeaseTimings.roundTripMax(settings.sessionTimeout());
    this.current = first;
  }

  /** A call that ends by the deadline. */
  @FunctionalInterface
  interface Call<T> {
    T by(Deadline deadline) throws DriverException;
  }

  /**
   * Returns the answer to the call. Without one in time the call fails, and the client leaves the
   * server. But a call that ends long after its deadline shows that this process was paused, and
   * nothing about the server.
   */
  <T> T await(Runnable leaveServer, Call<T> call) throws DriverException {
    Deadline deadline = Deadline.in(slowWrites < LONG_LINE_AFTER ? current : max);
    try {
      return call.by(deadline);
    } catch (DriverException e) {
      if (deadline.passed() && !deadline.passedLongAgo()) {
        current = shorter(current.multipliedBy(2), max);
        leaveServer.run();
      }
      throw e;
    }
  }

  /** The same for a write. It needs a quorum, so its time shows how far the other hosts are. */
  <T> T awaitWrite(Runnable leaveServer, Call<T> write) throws DriverException {
    long begun = System.nanoTime();
    T answer = await(leaveServer, write);
    boolean slow = System.nanoTime() - begun > roundTripMax.toNanos();
    slowWrites = slow ? Math.min(slowWrites + 1, LONG_LINE_AFTER) : 0;
    return answer;
  }

  /** A renewal has succeeded. */
  void reset() {
    current = first;
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
