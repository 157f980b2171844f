package io.understudy.node.metrics;

import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Adds up the time for which the process was stalled, for any reason: garbage collection, a machine
 * without a free processor, a frozen process. A separate thread sleeps in short steps, and measures
 * how late it wakes.
 */
final class PauseWatch implements AutoCloseable {
  static final Duration STEP = Duration.ofMillis(100);

  /** A step can hide a pause of its own length, so each pause above 150 ms is noticed. */
  static final Duration PAUSE_MIN = Duration.ofMillis(50);

  private final Counter seconds;
  private final Thread thread;
  private volatile boolean closed;

  PauseWatch(Counter seconds) {
    this.seconds = seconds;
    this.thread = Thread.ofPlatform().name("pauses").daemon(true).start(this::watch);
  }

  private void watch() {
    long before = System.nanoTime();
    while (!closed) {
      LockSupport.parkNanos(STEP.toNanos());
      long after = System.nanoTime();
      Duration pause = pause(Duration.ofNanos(after - before));
      if (pause.isPositive()) {
        seconds.increment(pause.toNanos() / 1e9);
      }
      before = after;
    }
  }

  /** The pause within a step; zero if it is too short to count. */
  static Duration pause(Duration step) {
    Duration late = step.minus(STEP);
    return late.compareTo(PAUSE_MIN) > 0 ? late : Duration.ZERO;
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
