package io.understudy.node.driver.relay;

import io.understudy.node.spi.OrderIntake;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The orders that are under way, and whether a drain could deliver them.
 *
 * <p>Many things set their pace: IBKR's limits, reads before them, a slow gateway, the copy of the
 * state. So it is measured, in rounds. A round ends when the orders that were under way at its
 * start have finished. The wait ends if the newer ones fit into a drain at that pace. A program
 * without a backlog delays it by one answer. Not thread-safe.
 */
final class Backlog {
  /** The drain's time, less a margin. */
  private static final Duration FITS = Duration.ofMillis(1_500);

  private final LongSupplier nanoTime;
  private long lastNumber;
  private int size;
  private CompletableFuture<Void> fits = CompletableFuture.completedFuture(null);

  // The present round.
  private long roundBegan;
  private long lastOfRound;
  private int roundSize;
  private int leftOfRound;

  Backlog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns the order's number. */
  long add() {
    size++;
    return ++lastNumber;
  }

  void remove(long number) {
    size--;
    if (fits.isDone() || number > lastOfRound || --leftOfRound > 0) {
      return;
    }
    // A round that began just before its orders' answers says little about the pace.
    long took = Math.max(nanoTime.getAsLong() - roundBegan, OrderIntake.ANSWER_TIME.toNanos());
    if (size * took <= roundSize * FITS.toNanos()) {
      endWait();
    } else {
      beginRound();
    }
  }

  int size() {
    return size;
  }

  /** Ends an earlier wait. */
  CompletableFuture<Void> awaitFit() {
    endWait();
    if (size > 0) {
      fits = new CompletableFuture<>();
      beginRound();
    }
    return fits;
  }

  void endWait() {
    fits.complete(null);
  }

  private void beginRound() {
    roundBegan = nanoTime.getAsLong();
    lastOfRound = lastNumber;
    roundSize = size;
    leftOfRound = size;
  }
}
