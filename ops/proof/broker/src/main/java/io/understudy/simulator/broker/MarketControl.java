package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The part of the control API that trades. It needs no session.
 *
 * <p>Guarded by the broker's lock.
 */
final class MarketControl {
  private static final int MANUAL_ORDERS_FROM = 900_000_000;

  private MarketControl() {}

  /** Fills an order: by default all that remains, at its limit or else at the market price. */
  static void fill(Holdings holdings, ObjectNode body, Instant at) {
    int id = body.path("orderId").asInt();
    ObjectNode order =
        OrderRows.find(holdings.orders(), id)
            .orElseThrow(() -> new BadInputException("the user has no order " + id));
    BigDecimal quantity =
        body.has("quantity") ? number(body, "quantity") : number(order, "remainingQuantity");
    BigDecimal price = number(body.has("price") ? body : order, "price");
    Fills.fill(
        holdings, order, quantity, price.signum() == 0 ? Fills.market(holdings, order) : price, at);
  }

  /** Trades as the account's owner does by hand: the order has no client and no reference. */
  static void tradeByHand(Holdings holdings, ObjectNode body, Instant at) {
    String account = account(holdings, body);
    BigDecimal change = change(body);
    BigDecimal price = number(body, "price");
    holdings.contracts().learn(body);
    ObjectNode wanted = Json.object().put("conid", body.path("conid").asInt());
    wanted.put("side", change.signum() > 0 ? "BUY" : "SELL").put("quantity", change.abs());
    ObjectNode order =
        OrderRows.placed(wanted, account, MANUAL_ORDERS_FROM + holdings.orders().size());
    order.put("orderType", "MKT").remove("order_ref");
    holdings.orders().add(holdings.contracts().describe(order));
    Fills.fill(
        holdings,
        order,
        change.abs(),
        price.signum() == 0 ? Fills.market(holdings, order) : price,
        at);
  }

  /** Changes a position without an execution, as a transfer or a split does. */
  static void adjust(Holdings holdings, ObjectNode body) {
    String account = account(holdings, body);
    BigDecimal change = change(body);
    holdings.contracts().learn(body);
    ObjectNode contract = holdings.contracts().of(body.path("conid").asInt());
    Fills.move(holdings, account, contract, change, number(contract, "mktPrice"));
    if (body.path("delist").asBoolean(false)) {
      holdings.positions(account).removeIf(row -> row.path("conid").equals(body.path("conid")));
    }
  }

  /** All positions, orders and executions, in one form for every API. */
  static ObjectNode book(Holdings holdings) {
    ObjectNode book = Json.object();
    ArrayNode positions = book.putArray("positions");
    for (String account : holdings.accounts()) {
      for (JsonNode row : holdings.positions(account)) {
        ObjectNode position = positions.addObject().put("account", account);
        position.put("conid", row.path("conid").asInt()).put("symbol", row.path("ticker").asText());
        position.put("quantity", number(row, "position"));
      }
    }
    ArrayNode orders = book.putArray("orders");
    for (JsonNode row : holdings.orders()) {
      ObjectNode order = identity(row).put("side", row.path("side").asText());
      order.put("quantity", number(row, "totalSize")).put("filled", number(row, "filledQuantity"));
      // The TWS API has a stop's price in a field of its own.
      BigDecimal limit = number(row, "price");
      order.put("price", limit.signum() == 0 ? number(row, "auxPrice") : limit);
      Optional.ofNullable(holdings.arrivals().get(row.path("orderId").asInt()))
          .ifPresent(at -> order.put("arrived", at.toEpochMilli()));
      orders.add(order.set("status", row.get("status")));
    }
    ArrayNode executions = book.putArray("executions");
    for (JsonNode trade : holdings.trades()) {
      OrderRows.find(holdings.orders(), trade.path("order_id").asInt())
          .ifPresent(order -> executions.add(execution(order, trade)));
    }
    return book;
  }

  /**
   * Shortens the lists to the newest {@code keep} rows, and returns the others in the form of the
   * book. An order stays while it works, or has a listed execution.
   */
  static ObjectNode archive(Holdings holdings, ObjectNode body) {
    int keep = body.path("keep").asInt(-1);
    if (keep < 0) {
      throw new BadInputException("keep: " + body.path("keep") + " (expected: 0 or more)");
    }
    ObjectNode removed = book(holdings);
    while (holdings.trades().size() > keep) {
      holdings.trades().remove(0);
    }
    Set<String> executions = Set.copyOf(holdings.trades().findValuesAsText("execution_id"));
    Set<String> executed = Set.copyOf(holdings.trades().findValuesAsText("order_id"));
    for (int i = holdings.orders().size() - keep - 1; i >= 0; i--) {
      JsonNode order = holdings.orders().get(i);
      if (!OrderRows.works(order) && !executed.contains(order.path("orderId").asText())) {
        holdings.orders().remove(i);
      }
    }
    Set<String> orders = Set.copyOf(holdings.orders().findValuesAsText("orderId"));
    removed
        .withArrayProperty("orders")
        .removeIf(row -> orders.contains(row.path("permId").asText()));
    removed
        .withArrayProperty("executions")
        .removeIf(row -> executions.contains(row.path("id").asText()));
    return removed.retain("orders", "executions");
  }

  private static ObjectNode execution(JsonNode order, JsonNode trade) {
    BigDecimal size = number(trade, "size");
    return identity(order)
        .put("id", trade.path("execution_id").asText())
        .put("time", Instant.ofEpochMilli(trade.path("trade_time_r").asLong()).toString())
        .put("quantity", OrderRows.buys(order) ? size : size.negate())
        .put("price", number(trade, "price"));
  }

  private static ObjectNode identity(JsonNode order) {
    String origin = order.has("order_ref") ? "web" : "manual";
    return Json.object()
        .put("permId", order.path("orderId").asInt())
        .put("origin", order.has("apiOrder") ? "tws" : origin)
        .put("clientId", order.path("apiClient").asInt())
        .put("orderId", order.path("apiOrder").asInt())
        .put("reference", order.path("order_ref").asText())
        .put("account", order.path("account").asText())
        .put("conid", order.path("conid").asInt());
  }

  private static String account(Holdings holdings, JsonNode body) {
    String account = body.path("account").asText(holdings.selectedAtFirst());
    holdings.checkAccount(account);
    return account;
  }

  private static BigDecimal change(JsonNode body) {
    BigDecimal change = number(body, "quantity");
    if (change.signum() == 0) {
      throw new BadInputException("quantity: 0 (expected: positive to add, negative to remove)");
    }
    return change;
  }

  private static BigDecimal number(JsonNode row, String field) {
    try {
      return PositionRows.decimal(row, field);
    } catch (NumberFormatException e) {
      throw new BadInputException(field + ": " + row.path(field) + " (expected: a number)");
    }
  }
}
