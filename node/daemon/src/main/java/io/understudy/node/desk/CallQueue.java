package io.understudy.node.desk;

import io.understudy.node.spi.DriverException;
import java.time.Duration;

/** The gateway takes one call at a time, and a desk waits for its turn among the node's own. */
public interface CallQueue {
  /** What is done in a turn. */
  interface Call<T> {
    T run() throws DriverException;
  }

  /** Fails if the turn has not come within that time. */
  <T> T call(Call<T> task, Duration turnMax) throws DriverException;

  /** Whether another call waits for its turn. */
  boolean hasWaiting();
}
