package io.understudy.simulator.tws;

import java.time.Duration;

/**
 * The program takes 50 requests a second from all its clients together, and leaves further ones in
 * their sockets (IBKR's manual, "Pacing Behavior"). That it takes 50 at once was not verified. Safe
 * for threads.
 */
public final class RequestPace {
  private static final int USUAL_PER_SECOND = 50;
  private static final int SLOW_PER_SECOND = 20;

  private int perSecond = USUAL_PER_SECOND;
  private boolean stalled;

  /** Negative while requests wait. */
  private double allowed = USUAL_PER_SECOND;

  private long countedAt = System.nanoTime();

  synchronized void play(ApiFault fault) {
    perSecond = fault == ApiFault.SLOW ? SLOW_PER_SECOND : USUAL_PER_SECOND;
    stalled = fault == ApiFault.STALLED;
    notifyAll();
  }

  public void awaitTurn() throws InterruptedException {
    Thread.sleep(enter());
  }

  private synchronized Duration enter() throws InterruptedException {
    while (stalled) {
      wait();
    }
    long now = System.nanoTime();
    allowed = Math.min(perSecond, allowed + (now - countedAt) / 1e9 * perSecond) - 1;
    countedAt = now;
    return Duration.ofNanos((long) (Math.max(0, -allowed) / perSecond * 1e9));
  }
}
