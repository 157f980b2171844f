package io.understudy.simulator.tws;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs tasks in their order, each after its own delay at the earliest. Safe for threads. */
final class DelayLine {
  private final ExecutorService worker =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("api-delay").factory());
  private final AtomicInteger waiting = new AtomicInteger();

  /** A task that need not wait runs on the caller's thread. */
  void run(Duration delay, Runnable task) {
    if (delay.isZero() && waiting.get() == 0) {
      task.run();
      return;
    }
    long due = System.nanoTime() + delay.toNanos();
    waiting.incrementAndGet();
    try {
      worker.execute(() -> runAt(due, task));
    } catch (RejectedExecutionException _) {
      // The line was closed.
    }
  }

  private void runAt(long due, Runnable task) {
    try {
      Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
      task.run();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      waiting.decrementAndGet();
    }
  }

  /** Drops the tasks that still wait. */
  void close() {
    var _ = worker.shutdownNow();
  }
}
