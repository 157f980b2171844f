package io.understudy.node.program;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets a fence interrupt all work that began before it, without affecting later work. Any thread.
 */
public final class AbortSignal {
  private final AtomicLong count = new AtomicLong();

  /** One piece of work that may be aborted. */
  public final class Work {
    private final long begun = count.get();

    public boolean isAborted() {
      return count.get() != begun;
    }
  }

  public Work begin() {
    return new Work();
  }

  /** Interrupts everything that began before now. */
  public void abort() {
    count.incrementAndGet();
  }
}
