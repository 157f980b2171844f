package io.understudy.node.driver.twsapi;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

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

  private final long spacing;
  private final LongSupplier nanoTime;
  private final LongFunction<CompletableFuture<Void>> afterNanos;
  private long lastTurn;

  public RequestAllowance(int perSecond) {
    this(
        perSecond,
        System::nanoTime,
        wait -> new CompletableFuture<Void>().completeOnTimeout(null, wait, TimeUnit.NANOSECONDS));
  }

  RequestAllowance(
      int perSecond, LongSupplier nanoTime, LongFunction<CompletableFuture<Void>> afterNanos) {
    checkArgument(perSecond > 0, "%s requests a second", perSecond);
    this.spacing = SECOND / perSecond;
    this.nanoTime = nanoTime;
    this.afterNanos = afterNanos;
    lastTurn = nanoTime.getAsLong() - SECOND;
  }

  /** Completes when one more request may pass. */
  CompletableFuture<Void> takeTurn() {
    long wait = nanosToNextTurn();
    return wait > 0 ? afterNanos.apply(wait) : AT_ONCE;
  }

  /** The node's own request never waits. Those of trading programs make up for it. */
  void countOwn() {
    var _ = nanosToNextTurn();
  }

  private synchronized long nanosToNextTurn() {
    long now = nanoTime.getAsLong();
    long wait = Math.max(lastTurn - now, -SECOND) + spacing;
    lastTurn = now + wait;
    return wait;
  }
}
