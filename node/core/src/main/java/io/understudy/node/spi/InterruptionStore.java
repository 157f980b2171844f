package io.understudy.node.spi;

import io.understudy.node.core.interruptions.InterruptionRecord;
import java.util.function.UnaryOperator;

/** Keeps the interruptions of one gateway for all nodes. One thread; calls have a timeout. */
@FunctionalInterface
public interface InterruptionStore {
  /**
   * Reads the record, writes it if the change makes a difference, and returns the result.
   *
   * @throws DriverException also if another node has written meanwhile
   */
  InterruptionRecord update(UnaryOperator<InterruptionRecord> change) throws DriverException;
}
