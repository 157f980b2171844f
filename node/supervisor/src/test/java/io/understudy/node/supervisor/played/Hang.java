package io.understudy.node.supervisor.played;

import static io.understudy.testing.Waits.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A step of Docker or systemd at which a test can make calls hang. Any thread. */
public final class Hang {
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile CompletableFuture<Void> over = CompletableFuture.completedFuture(null);
  private volatile boolean catchesCalls;

  public void begin() {
    over = new CompletableFuture<>();
    catchesCalls = true;
  }

  /** Only the calls that hang already go on hanging. */
  public void letOthersPass() {
    catchesCalls = false;
  }

  public void awaitCall() {
    await("a call that hangs").until(() -> waiting.get() > 0);
  }

  /** Returns when the calls that hung have done their step. */
  public void end() {
    letOthersPass();
    over.complete(null);
    await("the end of the calls that hung").until(() -> waiting.get() == 0);
  }

  boolean hasBegun() {
    return catchesCalls;
  }

  void pass(Runnable step) {
    if (!catchesCalls) {
      step.run();
      return;
    }
    waiting.incrementAndGet();
    try {
      over.join();
      step.run();
    } finally {
      waiting.decrementAndGet();
    }
  }
}
