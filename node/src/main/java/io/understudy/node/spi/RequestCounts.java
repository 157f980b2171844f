package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.GatewayId;
import java.time.Duration;

/** What became of the requests for IBKR's Web API since the daemon began. Any thread. */
@FunctionalInterface
public interface RequestCounts {
  /** What became of a request. */
  enum Outcome {
    /** It was sent, and not answered with 429. */
    SENT,
    /** It was sent, and answered with 429. */
    TOO_MANY,
    /** It got the answer to an identical request. */
    SHARED,
    /** It was not sent: its wait would have been too long, or IBKR has shut the address out. */
    REFUSED,
    /** It was not sent, because it was no longer wanted. */
    ABANDONED
  }

  /**
   * The requests of one kind with one outcome.
   *
   * @param kind one of a few fixed words
   * @param waited by all of them together, for IBKR's limits
   */
  record Count(GatewayId gateway, String kind, Outcome outcome, long requests, Duration waited) {}

  /** Never waits for IBKR. */
  ImmutableList<Count> counts();
}
