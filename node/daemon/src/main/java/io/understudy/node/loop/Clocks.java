package io.understudy.node.loop;

import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.Now;
import java.time.Instant;
import java.time.InstantSource;

/** Where the loop reads the time; the only place that reads a clock. */
final class Clocks {
  private final InstantSource wall;

  Clocks(InstantSource wall) {
    this.wall = wall;
  }

  /** The wall clock is read in milliseconds: finer digits would only fill the journal. */
  Now now() {
    return new Now(Instant.ofEpochMilli(wall.millis()), monotonic());
  }

  MonotonicTime monotonic() {
    return new MonotonicTime(System.nanoTime());
  }
}
