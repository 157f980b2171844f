package io.understudy.bundle.played;

import static io.understudy.testing.Waits.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A step of Docker or systemd at which a test can make calls hang. Any thread. */
public final class Hang {
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile CompletableFuture<Void> over = CompletableFuture.completedFuture(null);

  public void begin() {
    over = new CompletableFuture<>();
  }

  public void awaitCall() {
    await("a call that hangs").until(() -> waiting.get() > 0);
  }

  /** Returns when the calls that hung have done their step. */
  public void end() {
    over.complete(null);
    await("the end of the calls that hung").until(() -> waiting.get() == 0);
  }

  boolean hasBegun() {
    return !over.isDone();
  }

  void pass(Runnable step) {
    CompletableFuture<Void> end = over;
    if (end.isDone()) {
      step.run();
      return;
    }
    waiting.incrementAndGet();
    try {
      end.join();
      step.run();
    } finally {
      waiting.decrementAndGet();
    }
  }
}
