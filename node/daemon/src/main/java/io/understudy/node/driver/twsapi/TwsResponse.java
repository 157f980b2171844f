package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Position;
import java.time.Instant;
import java.util.Optional;

/** One message of the gateway, as far as this client needs it. */
sealed interface TwsResponse {
  /** The gateway has chosen a version, and reports its time of day. */
  record Greeting(int serverVersion, String time) implements TwsResponse {}

  record Accounts(ImmutableSet<String> accounts) implements TwsResponse {}

  record NextOrderId(long id) implements TwsResponse {}

  record Time(Instant time) implements TwsResponse {}

  record Notified(Notice notice) implements TwsResponse {}

  /** A position; of quantity 0 when it was closed. */
  record PositionReport(Position position) implements TwsResponse {}

  record PositionsEnd() implements TwsResponse {}

  record Ordered(OpenOrder order) implements TwsResponse {}

  /** The status of an order, which follows the order itself. */
  record OrderStatus(OpenOrder.Key order, OpenOrder.Status status) implements TwsResponse {}

  record OrdersEnd() implements TwsResponse {}

  /** An order that has ended; {@code UNKNOWN} if the message does not say how. */
  record Completed(long permanentId, OpenOrder.Status status) implements TwsResponse {}

  record CompletedEnd() implements TwsResponse {}

  /** An execution; empty if it cannot be read. */
  record Executed(long request, Optional<ExecutionReport> report) implements TwsResponse {}

  record ExecutionsEnd(long request) implements TwsResponse {}

  record Summed(long request, AccountValue value) implements TwsResponse {}

  record SummaryEnd(long request) implements TwsResponse {}

  /** A kind of message that this client never asks for. */
  record Unrequested() implements TwsResponse {}
}
