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
  static final int ROWS_MAX = 1_000;

  /** Whether a list shows that IBKR has no other order in its account. Only a whole one does. */
  public enum Extent {
    WHOLE,
    /** Users have seen an empty list while an order was working, also as a "snapshot". */
    EMPTY,
    /** Empty, and not marked as loaded. */
    LOADING,
    /** As long as a list can be. IBKR does not say which orders it leaves out. */
    CUT,
    /** About another account: IBKR documents the list only for the selected one. */
    FOREIGN
  }

  /** The one judgement of a list that is not filtered, for all of its readers. */
  public Extent extent() {
    if (rows().isEmpty()) {
      return isLoaded() ? Extent.EMPTY : Extent.LOADING;
    }
    if (account.isPresent()
        && rows().valueStream().map(this::accountOf).noneMatch(account.get()::equals)) {
      return Extent.FOREIGN;
    }
    return rows().size() < ROWS_MAX ? Extent.WHOLE : Extent.CUT;
  }

  public JsonNode rows() {
    return answer.path("orders");
  }

  /** Whether the answer itself shows that IBKR has loaded the orders for this session. */
  public boolean isLoaded() {
    return !rows().isEmpty() || answer.path("snapshot").asBoolean(false);
  }

  /** The account whose orders were asked for, unless only some of them were. */
  public Optional<String> covered() {
    return filtered || !rows().isArray()
        ? Optional.empty()
        : account.or(() -> Optional.of(accountOf(rows().path(0))).filter(id -> !id.isEmpty()));
  }

  public String accountOf(JsonNode row) {
    return row.path("account").asText(account.orElse(""));
  }
}
