package io.understudy.node.driver.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import java.util.Locale;

/** What the answer to an order, or to a reply about one, says. */
sealed interface OrderAnswer {
  /** IBKR has the orders: a row with {@code order_id} for each. */
  record Accepted(ImmutableList<JsonNode> rows) implements OrderAnswer {}

  /** IBKR places them once its question is answered. */
  record Question(String id, ImmutableList<String> messageIds) implements OrderAnswer {}

  /** The answers that carry nothing. */
  enum Other implements OrderAnswer {
    /** IBKR has seen the order's own id before. */
    REGISTERED,
    /** IBKR has refused the order itself. */
    REJECTED,
    /** The request did not get to IBKR's order handling. */
    NOT_TAKEN,
    /** An order may have been placed. */
    UNKNOWN
  }

  static OrderAnswer of(Response response) {
    if (!response.isFromIbkr()) {
      return response.status() == 502 || response.status() == 504 ? Other.UNKNOWN : Other.NOT_TAKEN;
    }
    JsonNode json = response.json();
    String error = json.path("error").asText("").toLowerCase(Locale.ROOT);
    // IBKR writes: Local order ID=... is already registered
    if (error.contains("local order id=")) {
      return Other.REGISTERED;
    }
    if (!response.ok()) {
      return response.status() / 100 == 4 ? Other.NOT_TAKEN : Other.UNKNOWN;
    }
    if (!error.isEmpty()) {
      boolean aboutTheReply = error.contains("reply id") || error.contains("not confirmed");
      return aboutTheReply ? Other.NOT_TAKEN : Other.REJECTED;
    }
    return ofRows(json);
  }

  private static OrderAnswer ofRows(JsonNode json) {
    ImmutableList<JsonNode> accepted =
        json.valueStream()
            .filter(row -> row.hasNonNull("order_id"))
            .collect(ImmutableList.toImmutableList());
    if (!accepted.isEmpty()) {
      return new Accepted(accepted);
    }
    JsonNode first = json.path(0);
    return first.hasNonNull("id")
        ? new Question(
            first.path("id").asText(),
            first
                .path("messageIds")
                .valueStream()
                .map(JsonNode::asText)
                .collect(ImmutableList.toImmutableList()))
        : Other.UNKNOWN;
  }
}
