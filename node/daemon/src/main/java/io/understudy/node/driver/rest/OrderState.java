package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableSet;
import java.util.Locale;

/** The state of an order in IBKR's list. An order moves through them in this sequence. */
enum OrderState {
  OPEN,
  ENDED,
  REJECTED,
  FILLED;

  /** IBKR's second word for an inactive order that is still on its way. */
  private static final ImmutableSet<String> ON_ITS_WAY =
      ImmutableSet.of("pendingsubmit", "presubmitted", "submitted");

  /**
   * IBKR shows a rejected order as cancelled, with the reason of the system or the exchange, or as
   * inactive; an order that was not passed on yet is inactive as well.
   */
  static OrderState of(JsonNode order) {
    return switch (word(order, "status")) {
      case "filled" -> FILLED;
      case "rejected" -> REJECTED;
      case "inactive" -> ON_ITS_WAY.contains(word(order, "order_ccp_status")) ? OPEN : REJECTED;
      case "cancelled", "canceled", "apicancelled", "expired" ->
          order.path("order_cancellation_by_system_reason").asText("").isBlank() ? ENDED : REJECTED;
      default -> OPEN;
    };
  }

  static boolean isInactive(JsonNode order) {
    return word(order, "status").equals("inactive");
  }

  private static String word(JsonNode order, String field) {
    return order.path(field).asText("").toLowerCase(Locale.ROOT).replace(" ", "");
  }
}
