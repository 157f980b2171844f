package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Orders as IBKR shows them: in the list of the day, and as a single order. */
final class OrderRows {
  private static final Set<String> ENDED = Set.of("Filled", "Cancelled");
  private static final Map<String, String> LISTED_TYPES =
      Map.of("MKT", "Market", "LMT", "Limit", "STP", "Stop");

  private OrderRows() {}

  /** Fills in what IBKR always shows of an order, where the users file leaves it out. */
  static ObjectNode complete(ObjectNode given, String account) {
    ObjectNode order = given.deepCopy();
    order.put("acct", account).put("account", account);
    fill(order, "status", "Submitted");
    fill(order, "order_ccp_status", order.path("status").asText());
    fill(order, "secType", "STK");
    fill(order, "cashCcy", "USD");
    fill(order, "orderType", "Limit");
    fill(order, "timeInForce", "GTC");
    fill(order, "side", "BUY");
    fill(order, "conidex", order.path("conid").asText("0"));
    fill(order, "ticker", order.path("conid").asText("0"));
    for (String quantity : new String[] {"totalSize", "filledQuantity", "remainingQuantity"}) {
      if (!order.has(quantity)) {
        order.put(quantity, 0.0);
      }
    }
    return order;
  }

  private static void fill(ObjectNode order, String field, String value) {
    if (!order.has(field)) {
      order.put(field, value);
    }
  }

  /** An order as the client placed it. */
  static ObjectNode placed(JsonNode wanted, String account, int id) {
    BigDecimal quantity = PositionRows.decimal(wanted, "quantity");
    ObjectNode order = Json.object();
    order.put("orderId", id).put("conid", wanted.path("conid").asInt());
    order.put("side", wanted.path("side").asText("BUY"));
    order.put("orderType", wanted.path("orderType").asText("LMT"));
    order.put("timeInForce", wanted.path("tif").asText("DAY"));
    order.put("price", wanted.path("price").asText(""));
    order.put("totalSize", quantity).put("remainingQuantity", quantity);
    order.put("order_ref", wanted.path("cOID").asText(""));
    return complete(order, account);
  }

  /** Gives a working order the wanted size, price, type and time in force. */
  static void change(ObjectNode order, JsonNode wanted) {
    BigDecimal quantity = PositionRows.decimal(wanted, "quantity");
    BigDecimal remaining = quantity.subtract(PositionRows.decimal(order, "filledQuantity"));
    if (!works(order)) {
      throw new BadInputException("the order has ended");
    }
    if (remaining.signum() <= 0) {
      throw new BadInputException("the quantity must be above what was filled");
    }
    order.put("totalSize", quantity).put("remainingQuantity", remaining);
    order.put("price", wanted.path("price").asText(""));
    order.put("orderType", wanted.path("orderType").asText(order.path("orderType").asText()));
    order.put("timeInForce", wanted.path("tif").asText(order.path("timeInForce").asText()));
  }

  /** The list has other words than the request. Those for a stop were not recorded. */
  static ObjectNode listed(JsonNode order) {
    ObjectNode row = order.deepCopy();
    String type = order.path("orderType").asText();
    row.put("orderType", LISTED_TYPES.getOrDefault(type, type));
    if (order.path("timeInForce").asText().equals("DAY")) {
      row.put("timeInForce", "CLOSE");
    }
    return row;
  }

  static boolean buys(JsonNode order) {
    return order.path("side").asText().startsWith("B");
  }

  static void cancel(ObjectNode order) {
    order.put("status", "Cancelled").put("order_ccp_status", "Cancelled");
  }

  /** The order with that number, as it appears in the list, to be changed. */
  static Optional<ObjectNode> find(ArrayNode orders, int id) {
    return orders
        .valueStream()
        .filter(order -> order.path("orderId").asInt() == id)
        .map(ObjectNode.class::cast)
        .findFirst();
  }

  static boolean works(JsonNode order) {
    return !ENDED.contains(order.path("status").asText());
  }

  /** The users file can mark an order, such as an inactive one that was rejected. */
  static boolean canBeCancelled(JsonNode order) {
    return works(order) && !order.path("cannot_cancel_order").asBoolean();
  }

  static ArrayNode ofAccount(ArrayNode orders, String account) {
    ArrayNode rows = Json.array();
    orders
        .valueStream()
        .filter(order -> order.path("account").asText().equals(account))
        .forEach(rows::add);
    return rows;
  }

  /** The same order in the words of its own page, where quantities are text. */
  static ObjectNode status(JsonNode order) {
    ObjectNode node = Json.object();
    node.put("order_id", order.path("orderId").asInt());
    node.put("conidex", order.path("conidex").asText());
    node.put("conid", order.path("conid").asInt());
    node.put("symbol", order.path("ticker").asText());
    node.put("side", order.path("side").asText());
    node.put("order_status", order.path("status").asText());
    node.put("order_ccp_status", order.path("order_ccp_status").asText());
    node.put("order_type", order.path("orderType").asText());
    node.put("size", order.path("remainingQuantity").asText());
    node.put("filled_quantity", order.path("filledQuantity").asText());
    node.put("remaining_quantity", order.path("remainingQuantity").asText());
    node.put("total_size", order.path("totalSize").asText());
    node.put("price", order.path("price").asText());
    node.put("tif", order.path("timeInForce").asText());
    node.put("sec_type", order.path("secType").asText());
    node.put("cannot_cancel_order", !canBeCancelled(order));
    node.put("order_clearing_account", order.path("account").asText());
    return node;
  }
}
