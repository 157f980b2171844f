package io.understudy.node.driver.rest;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** The end of a request's wait for IBKR's limits. */
public sealed interface Turn {
  /** The request must be sent at once, since it counts from now on. */
  non-sealed interface Granted extends Turn, AutoCloseable {
    /**
     * Reports the answer, at most once.
     *
     * @param isQuestion whether IBKR asks a question; asked only of the answer to an order
     */
    void answered(int status, BooleanSupplier isQuestion);

    /** Another client sends the request, so its answer will not be reported. */
    void handOver();

    /** Reports that there is no answer, unless one was reported. */
    @Override
    void close();
  }

  /**
   * The request must not be sent.
   *
   * @param retryAfter when another try may succeed
   */
  record Refused(Reply.Failed failure, Duration retryAfter) implements Turn {}
}
