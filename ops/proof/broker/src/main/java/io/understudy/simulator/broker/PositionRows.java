package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.time.Month;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Positions as IBKR shows them.
 *
 * <p>A row lacks its name until IBKR has loaded the contract's definition, which the first answer
 * that needs it only begins, and rows are sorted by name: so a row may move to another page between
 * two questions, unless the client waits for the definitions or sorts by something else.
 */
final class PositionRows {
  /** A position and what it is sorted by: whole rows of a large account need too much memory. */
  private record Place(JsonNode position, boolean named, JsonNode key) {}

  private PositionRows() {}

  /** One page of an account, as the parameters of the question want it. */
  static ArrayNode page(
      SsoSession session, String account, int number, int rowsMax, Map<String, String> query) {
    ArrayNode positions = session.user().holdings().cachedPositions(account);
    boolean waits = query.getOrDefault("waitForSecDef", "").equals("true");
    String model = query.getOrDefault("model", "");
    String field = query.getOrDefault("sort", "name");
    List<Place> places = new ArrayList<>();
    for (JsonNode position : positions) {
      int conid = position.path("conid").asInt();
      if (model.isEmpty() || position.path("model").asText().equals(model)) {
        boolean named = waits || session.view().defines(conid);
        JsonNode key =
            field.equals("name")
                ? TextNode.valueOf(named ? name(position) : "")
                : row(account, position, named, rowsMax).path(field);
        places.add(new Place(position, named, key));
      }
    }
    positions.forEach(position -> session.view().define(position.path("conid").asInt()));
    places.sort(order(query.getOrDefault("direction", "a")));
    ArrayNode page = Json.array();
    places.stream()
        .skip((long) Math.max(0, number) * rowsMax)
        .limit(rowsMax)
        .forEach(place -> page.add(row(account, place.position(), place.named(), rowsMax)));
    return page;
  }

  /** Rows without the field come first, in the order of the users file. */
  private static Comparator<Place> order(String direction) {
    Comparator<Place> ascending =
        Comparator.<Place, BigDecimal>comparing(place -> number(place.key()))
            .thenComparing(place -> place.key().asText(""));
    return direction.equals("d") ? ascending.reversed() : ascending;
  }

  private static BigDecimal number(JsonNode value) {
    return value.isNumber() ? value.decimalValue() : BigDecimal.ZERO;
  }

  private static ObjectNode row(String account, JsonNode position, boolean named, int rowsMax) {
    BigDecimal quantity = decimal(position, "position");
    BigDecimal price = decimal(position, "mktPrice");
    BigDecimal cost = decimal(position, "avgCost");
    ObjectNode node = Json.object();
    node.put("acctId", account);
    node.put("conid", position.path("conid").asInt());
    node.put("contractDesc", position.path("contractDesc").asText(description(position)));
    node.put("position", quantity);
    node.put("mktPrice", price);
    node.put("mktValue", quantity.multiply(price));
    node.put("currency", position.path("currency").asText("USD"));
    node.put("avgCost", cost);
    node.put("avgPrice", cost);
    node.put("realizedPnl", BigDecimal.ZERO);
    node.put("unrealizedPnl", quantity.multiply(price.subtract(cost)));
    node.putNull("exchs");
    node.set("expiry", named ? position.get("expiry") : null);
    node.set("putOrCall", named ? position.get("putOrCall") : null);
    node.put("multiplier", decimal(position, "multiplier"));
    node.put("strike", named ? decimal(position, "strike") : BigDecimal.ZERO);
    node.putNull("exerciseStyle");
    node.putArray("conExchMap");
    node.put("assetClass", position.path("assetClass").asText("STK"));
    node.put("undConid", position.path("undConid").asInt(0));
    node.put("model", position.path("model").asText(""));
    if (named) {
      node.put("ticker", ticker(position));
      node.put("name", name(position));
      node.put("fullName", ticker(position));
      node.put("pageSize", rowsMax);
    }
    return node;
  }

  /** All positions of an account, in the form of the call that nothing is cached for. */
  static ArrayNode fresh(User user, String account, long at) {
    ArrayNode rows = Json.array();
    user.holdings()
        .listedPositions(account)
        .forEach(position -> rows.add(freshRow(position).put("timestamp", at)));
    return rows;
  }

  private static ObjectNode freshRow(JsonNode position) {
    BigDecimal quantity = decimal(position, "position");
    BigDecimal price = decimal(position, "mktPrice");
    BigDecimal cost = decimal(position, "avgCost");
    ObjectNode node = Json.object();
    node.put("position", quantity);
    node.put("conid", position.path("conid").asText());
    node.put("avgCost", cost);
    node.put("avgPrice", cost);
    node.put("currency", position.path("currency").asText("USD"));
    node.put("description", ticker(position));
    node.put("isLastToLoq", false);
    node.put("marketPrice", price);
    node.put("marketValue", quantity.multiply(price));
    node.put("realizedPnl", BigDecimal.ZERO);
    node.put("secType", position.path("assetClass").asText("STK"));
    node.put("unrealizedPnl", quantity.multiply(price.subtract(cost)));
    node.put("assetClass", position.path("assetClass").asText("STK"));
    node.put("model", position.path("model").asText(""));
    return node;
  }

  /** Numbers may stand as text in the users file, so that none is rounded on its way. */
  static BigDecimal decimal(JsonNode position, String field) {
    String text = position.path(field).asText("");
    return text.isEmpty() || text.equals("null") ? BigDecimal.ZERO : new BigDecimal(text);
  }

  /** The text that IBKR shows. It is all that a first answer says of a future or an option. */
  private static String description(JsonNode position) {
    String ticker = ticker(position);
    String expiry = position.path("expiry").asText("");
    if (!expiry.matches("[0-9]{8}")) {
      return ticker;
    }
    String month =
        Month.of(Integer.parseInt(expiry.substring(4, 6))).name().substring(0, 3)
            + expiry.substring(0, 4);
    String right = position.path("putOrCall").asText("");
    if (right.isEmpty()) {
      return "%-8s %s".formatted(ticker, month);
    }
    BigDecimal strike = decimal(position, "strike").stripTrailingZeros();
    return "%-6s %s %s %s [%-6s%s%s%08d 100]"
        .formatted(
            ticker,
            month,
            strike.toPlainString(),
            right,
            ticker,
            expiry.substring(2),
            right,
            strike.movePointRight(3).longValue());
  }

  private static String name(JsonNode position) {
    return position.path("name").asText(ticker(position));
  }

  private static String ticker(JsonNode position) {
    return position.path("ticker").asText(position.path("conid").asText());
  }
}
