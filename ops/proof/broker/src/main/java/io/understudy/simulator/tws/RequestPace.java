package io.understudy.simulator.tws;

import java.time.Duration;

/**
 * The program takes 50 requests a second from all its clients together, and leaves further ones in
 * their sockets (IBKR's manual, "Pacing Behavior"). That it takes 50 at once was not verified. Safe
 * for threads.
 */
public final class RequestPace {
  private static final int PER_SECOND = 50;

  /** Negative while requests wait. */
  private double allowed = PER_SECOND;

  private long countedAt = System.nanoTime();

  public void awaitTurn() throws InterruptedException {
    Thread.sleep(enter());
  }

  private synchronized Duration enter() {
    long now = System.nanoTime();
    allowed = Math.min(PER_SECOND, allowed + (now - countedAt) / 1e9 * PER_SECOND) - 1;
    countedAt = now;
    return Duration.ofNanos((long) (Math.max(0, -allowed) / PER_SECOND * 1e9));
  }
}
