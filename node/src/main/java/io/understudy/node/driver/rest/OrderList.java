package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * One of IBKR's answers with a list of orders, whoever asked for it.
 *
 * @param account that the request named
 * @param filtered whether the request asked for less than all orders
 */
public record OrderList(Optional<String> account, boolean filtered, JsonNode answer) {
  public JsonNode rows() {
    return answer.path("orders");
  }

  /** Whether the answer itself shows that IBKR has loaded the orders for this session. */
  public boolean isLoaded() {
    return !rows().isEmpty() || answer.path("snapshot").asBoolean(false);
  }

  /** The account whose orders are all in it, once it is loaded. */
  public Optional<String> covered() {
    return filtered || !rows().isArray()
        ? Optional.empty()
        : account.or(() -> Optional.of(accountOf(rows().path(0))).filter(id -> !id.isEmpty()));
  }

  public String accountOf(JsonNode row) {
    return row.path("account").asText(account.orElse(""));
  }
}
