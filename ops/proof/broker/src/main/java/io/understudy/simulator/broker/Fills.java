package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/** Fills orders: changes the order, the trades of the day, the position and the cash. */
final class Fills {
  private static final BigDecimal COMMISSION = BigDecimal.ONE;
  private static final DateTimeFormatter TRADED =
      DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Fills() {}

  /** Fills what remains of a market order, if its contract has a price. */
  static void ifAtMarket(Holdings holdings, ObjectNode order, Instant at) {
    BigDecimal price = market(holdings, order);
    if (order.path("orderType").asText().equals("MKT") && price.signum() > 0) {
      fill(holdings, order, PositionRows.decimal(order, "remainingQuantity"), price, at);
    }
  }

  /** The price of the order's contract; 0 if it has none. */
  static BigDecimal market(Holdings holdings, ObjectNode order) {
    return PositionRows.decimal(holdings.contracts().ofOrder(order), "mktPrice");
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
    order.put("avgPrice", average.toPlainString());
    if (quantity.compareTo(remaining) == 0) {
      order.put("status", "Filled").put("order_ccp_status", "Filled");
    }
    holdings.trades().add(trade(holdings, order, quantity, price, at));
    String account = order.path("account").asText();
    BigDecimal change = OrderRows.buys(order) ? quantity : quantity.negate();
    move(holdings, account, holdings.contracts().ofOrder(order), change, price);
    holdings.pay(account, change.multiply(price).add(COMMISSION));
  }

  private static ObjectNode trade(
      Holdings holdings, ObjectNode order, BigDecimal quantity, BigDecimal price, Instant at) {
    String account = order.path("account").asText();
    ObjectNode trade = Json.object();
    // Within a second, real ids may ascend or descend. These descend, which nobody expects.
    int serial = Integer.MAX_VALUE - holdings.nextExecution();
    trade.put("execution_id", "%08x.%08x.01.01".formatted(at.getEpochSecond(), serial));
    trade.put("symbol", order.path("ticker").asText());
    trade.put("contract_description_1", order.path("ticker").asText());
    // As in IBKR's description of the Web API; the one recorded answer says BOT.
    trade.put("side", OrderRows.buys(order) ? "B" : "S");
    trade.put("trade_time", TRADED.format(at));
    trade.put("trade_time_r", at.toEpochMilli());
    trade.put("size", quantity).put("price", price.toPlainString());
    if (!order.path("order_ref").asText().isEmpty()) {
      trade.set("order_ref", order.get("order_ref"));
    }
    trade.put("submitter", holdings.owner()).put("liquidation_trade", "0");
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

  /** Changes the position in a contract, which is described in the form of a position. */
  static void move(
      Holdings holdings, String account, ObjectNode contract, BigDecimal change, BigDecimal price) {
    ArrayNode rows = holdings.positions(account).deepCopy();
    int conid = contract.path("conid").asInt();
    Optional<JsonNode> held =
        rows.valueStream().filter(row -> row.path("conid").asInt() == conid).findFirst();
    ObjectNode row =
        (ObjectNode) held.orElseGet(() -> rows.addObject().put("mktPrice", price).setAll(contract));
    BigDecimal before = PositionRows.decimal(row, "position");
    BigDecimal cost = PositionRows.decimal(row, "avgCost");
    if (before.signum() * change.signum() >= 0) {
      cost = average(before.abs(), cost, change.abs(), price);
    } else if (before.add(change).signum() == change.signum()) {
      cost = price;
    }
    row.put("position", before.add(change)).put("avgCost", cost);
    holdings.setPositions(account, rows);
  }

  private static BigDecimal average(
      BigDecimal quantity, BigDecimal price, BigDecimal more, BigDecimal at) {
    return quantity
        .multiply(price)
        .add(more.multiply(at))
        .divide(quantity.add(more), MathContext.DECIMAL32);
  }
}
