package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.Optional;

/** Fills orders: changes the order, the trades of the day and the position. */
final class Fills {
  private static final BigDecimal COMMISSION = BigDecimal.ONE;

  private Fills() {}

  /** Fills the whole order at the price that the account's position shows, if there is one. */
  static void atMarket(Holdings holdings, ObjectNode order, Instant at) {
    position(holdings, order)
        .map(row -> PositionRows.decimal(row, "mktPrice"))
        .filter(price -> price.signum() > 0)
        .ifPresent(price ->
            fill(holdings, order, PositionRows.decimal(order, "remainingQuantity"), price, at));
  }

  /** Fills a working order, or a part of it. */
  static void fill(
      Holdings holdings, ObjectNode order, BigDecimal quantity, BigDecimal price, Instant at) {
    BigDecimal remaining = PositionRows.decimal(order, "remainingQuantity");
    if (!OrderRows.works(order) || quantity.signum() <= 0 || quantity.compareTo(remaining) > 0) {
      throw new BadInputException(
          "order " + order.path("orderId") + " cannot be filled with " + quantity);
    }
    BigDecimal before = PositionRows.decimal(order, "filledQuantity");
    BigDecimal filled = before.add(quantity);
    BigDecimal average = average(before, PositionRows.decimal(order, "avgPrice"), quantity, price);
    order.put("filledQuantity", filled).put("remainingQuantity", remaining.subtract(quantity));
    order.put("avgPrice", average);
    if (quantity.compareTo(remaining) == 0) {
      order.put("status", "Filled").put("order_ccp_status", "Filled");
    }
    holdings.trades().add(trade(holdings, order, quantity, price, at));
    move(holdings, order, quantity, price);
  }

  private static ObjectNode trade(
      Holdings holdings, ObjectNode order, BigDecimal quantity, BigDecimal price, Instant at) {
    String account = order.path("account").asText();
    ObjectNode trade = Json.object();
    trade.put(
        "execution_id",
        "%08x.%08x.01.01".formatted(at.getEpochSecond(), holdings.trades().size() + 1));
    trade.put("symbol", order.path("ticker").asText());
    trade.put("side", buys(order) ? "BOT" : "SLD");
    trade.put("trade_time_r", at.toEpochMilli());
    trade.put("size", quantity).put("price", price.toPlainString());
    trade.put("order_ref", order.path("order_ref").asText());
    trade.put("exchange", "IEX").put("commission", COMMISSION.toPlainString());
    trade.put("net_amount", quantity.multiply(price));
    trade.put("account", account).put("accountCode", account);
    trade.put("sec_type", order.path("secType").asText("STK"));
    trade.put("conid", order.path("conid").asInt());
    trade.put("conidEx", order.path("conidex").asText());
    // In IBKR's description of the Web API, though not in the one recorded answer.
    trade.put("order_id", order.path("orderId").asInt());
    return trade;
  }

  private static void move(
      Holdings holdings, ObjectNode order, BigDecimal quantity, BigDecimal price) {
    String account = order.path("account").asText();
    ArrayNode rows = holdings.positions(account).deepCopy();
    int conid = order.path("conid").asInt();
    Optional<JsonNode> held =
        rows.valueStream().filter(row -> row.path("conid").asInt() == conid).findFirst();
    ObjectNode row =
        (ObjectNode)
            held.orElseGet(() ->
                rows.addObject()
                    .put("conid", conid)
                    .put("ticker", order.path("ticker").asText())
                    .put("assetClass", order.path("secType").asText("STK"))
                    .put("currency", order.path("cashCcy").asText("USD"))
                    .put("mktPrice", price));
    BigDecimal before = PositionRows.decimal(row, "position");
    BigDecimal change = buys(order) ? quantity : quantity.negate();
    BigDecimal cost = PositionRows.decimal(row, "avgCost");
    if (before.signum() * change.signum() >= 0) {
      cost = average(before.abs(), cost, quantity, price);
    } else if (before.add(change).signum() == change.signum()) {
      cost = price;
    }
    row.put("position", before.add(change)).put("avgCost", cost);
    holdings.setPositions(account, rows);
  }

  private static Optional<JsonNode> position(Holdings holdings, ObjectNode order) {
    int conid = order.path("conid").asInt();
    return holdings
        .positions(order.path("account").asText())
        .valueStream()
        .filter(row -> row.path("conid").asInt() == conid)
        .findFirst();
  }

  private static boolean buys(ObjectNode order) {
    return order.path("side").asText().startsWith("B");
  }

  private static BigDecimal average(
      BigDecimal quantity, BigDecimal price, BigDecimal more, BigDecimal at) {
    return quantity
        .multiply(price)
        .add(more.multiply(at))
        .divide(quantity.add(more), MathContext.DECIMAL32);
  }
}
