package io.understudy.node.core.gateway;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.GatewayId;
import java.time.Duration;

/**
 * The requests for IBKR's Web API of one kind and with one outcome, since the daemon began.
 *
 * @param kind one of a few fixed words
 * @param waited how long they waited for IBKR's limits, in total
 */
@Immutable
public record RequestCount(
    GatewayId gateway, String kind, Outcome outcome, long requests, Duration waited) {
  /** What became of a request. */
  public enum Outcome {
    /** It was sent, and not answered with 429. */
    SENT,
    /** It was sent, and answered with 429. */
    TOO_MANY,
    /** It got the answer to an identical request. */
    SHARED,
    /** It was not sent: its wait would have been too long, or IBKR has shut the address out. */
    REFUSED,
    /** It was not sent, because it was no longer wanted, or the lease had ended. */
    ABANDONED
  }
}
