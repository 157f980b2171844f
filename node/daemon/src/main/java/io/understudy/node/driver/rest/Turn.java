package io.understudy.node.driver.rest;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The end of a request's wait for IBKR's limits. */
public sealed interface Turn {
  /** The request must be sent at once, since it counts from now on. */
  non-sealed interface Granted extends Turn, AutoCloseable {
    Duration waited();

    /**
     * Offers a good answer to others who wait for the same list. Call it before {@link #answered}.
     *
     * @param text asked only for a list; empty if it cannot be read
     */
    void share(Supplier<String> text);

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
   * Another request has fetched the list.
   *
   * @param waited until that one left
   */
  record Shared(String text, Duration waited) implements Turn {}

  /**
   * The request must not be sent.
   *
   * @param retryAfter when another try may succeed
   */
  record Refused(Reply.Failed failure, Duration retryAfter) implements Turn {}
}
