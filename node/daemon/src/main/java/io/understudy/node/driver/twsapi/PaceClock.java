package io.understudy.node.driver.twsapi;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The monotonic time by which requests wait. */
interface PaceClock {
  PaceClock SYSTEM =
      new PaceClock() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public CompletableFuture<Void> after(long nanos) {
          return new CompletableFuture<Void>().completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS);
        }
      };

  long nanos();

  CompletableFuture<Void> after(long nanos);
}
