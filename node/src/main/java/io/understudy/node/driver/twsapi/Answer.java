package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.positions.Position;
import java.time.Instant;
import java.util.Optional;

/** One message of the gateway, as far as this client needs it. */
sealed interface Answer {
  /** The gateway has chosen a version, and tells its time of day. */
  record Greeting(int serverVersion, String time) implements Answer {}

  record Accounts(ImmutableSet<String> accounts) implements Answer {}

  record NextOrderId(long id) implements Answer {}

  record Time(Instant time) implements Answer {}

  record Told(Notice notice) implements Answer {}

  /** A position; of quantity 0 when it was closed. */
  record Held(Position position) implements Answer {}

  record PositionsEnd() implements Answer {}

  record Ordered(OpenOrder order) implements Answer {}

  /** What became of an order; follows it. */
  record OrderMoved(OpenOrder.Key order, OpenOrder.Status status) implements Answer {}

  record OrdersEnd() implements Answer {}

  /** An order that has ended; {@code UNKNOWN} if the message does not say how. */
  record Completed(long permanentId, OpenOrder.Status status) implements Answer {}

  record CompletedEnd() implements Answer {}

  /** An execution; empty if it cannot be read. */
  record Executed(long request, Optional<ExecutionReport> report) implements Answer {}

  record ExecutionsEnd(long request) implements Answer {}

  record Summed(long request, AccountValue value) implements Answer {}

  record SummaryEnd(long request) implements Answer {}

  /** A kind of message that this client never asks for. */
  record Unasked() implements Answer {}
}
