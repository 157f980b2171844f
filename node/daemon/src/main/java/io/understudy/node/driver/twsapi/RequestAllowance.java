package io.understudy.node.driver.twsapi;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * IBKR's limit on the requests of all clients of one gateway. The gateway leaves further ones in
 * its sockets, where a halt cannot drop them, so they wait in the relay instead.
 *
 * <p>A whole second's requests may pass at once. A connection takes one turn at a time, so those
 * that wait are served in rotation. Any thread; never blocks.
 */
public final class RequestAllowance {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final CompletableFuture<Void> AT_ONCE = CompletableFuture.completedFuture(null);

  private final int perSecond;
  private final PaceClock clock;
  private long lastTurn;

  public RequestAllowance(int perSecond) {
    this(perSecond, PaceClock.SYSTEM);
  }

  RequestAllowance(int perSecond, PaceClock clock) {
    checkArgument(perSecond > 0, "%s requests a second", perSecond);
    this.perSecond = perSecond;
    this.clock = clock;
    lastTurn = clock.nanos() - SECOND;
  }

  int perSecond() {
    return perSecond;
  }

  PaceClock clock() {
    return clock;
  }

  /** Completes when one more request may pass. */
  CompletableFuture<Void> takeTurn() {
    long wait = nanosToNextTurn();
    return wait > 0 ? clock.after(wait) : AT_ONCE;
  }

  /** The node's own request never waits. Those of trading programs make up for it. */
  void countOwn() {
    var _ = nanosToNextTurn();
  }

  private synchronized long nanosToNextTurn() {
    long now = clock.nanos();
    long wait = Math.max(lastTurn - now, -SECOND) + SECOND / perSecond;
    lastTurn = now + wait;
    return wait;
  }
}
