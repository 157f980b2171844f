package io.understudy.node.driver.rest;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Lets something happen at most once per interval; the first time at once. Any thread. */
public final class Pace {
  private final long interval;
  private final AtomicLong next = new AtomicLong(System.nanoTime());

  public Pace(Duration interval) {
    this.interval = interval.toNanos();
  }

  /** Whether it is time; if so, the interval begins again. */
  public boolean isDue() {
    long now = System.nanoTime();
    long due = next.get();
    return now - due >= 0 && next.compareAndSet(due, now + interval);
  }
}
