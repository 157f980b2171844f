package io.understudy.node.driver.endpoint;

/** One step of a request's way to IBKR. Any thread; blocks. */
@FunctionalInterface
public interface RequestStage {
  /**
   * Sends the request towards IBKR and returns the answer. Gives up when the caller no longer wants
   * it. A failure is an answer too.
   */
  Response send(Request request, Caller caller);
}
