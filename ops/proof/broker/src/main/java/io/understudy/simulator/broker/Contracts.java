package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Describes the contracts that a user has held, or that the users file lists.
 *
 * <p>Guarded by the broker's lock.
 */
final class Contracts {
  /** Fields that have the same name in a position and in an order. */
  private static final List<String> SHARED =
      List.of(
          "conid",
          "ticker",
          "symbol",
          "name",
          "localSymbol",
          "tradingClass",
          "listingExchange",
          "expiry",
          "strike",
          "putOrCall",
          "multiplier");

  private final Map<Integer, ObjectNode> known = new LinkedHashMap<>();

  /** Takes the description and the price from a row in the form of a position. */
  void learn(JsonNode row) {
    if (!row.path("conid").canConvertToInt()) {
      throw new BadInputException("a contract needs a numeric conid: " + row);
    }
    ObjectNode contract = known.computeIfAbsent(row.path("conid").asInt(), _ -> Json.object());
    copy(row, contract, SHARED);
    copy(row, contract, List.of("assetClass", "currency", "mktPrice"));
  }

  /** The description in the form of a position; only the conid if the contract is unknown. */
  ObjectNode of(int conid) {
    return known.getOrDefault(conid, Json.object().put("conid", conid)).deepCopy();
  }

  ArrayNode all() {
    return Json.array().addAll(List.copyOf(known.values()));
  }

  /** IBKR's description replaces what the client said of the order's contract. */
  ObjectNode describe(ObjectNode order) {
    ObjectNode contract = of(order.path("conid").asInt());
    copy(contract, order, SHARED);
    order.put("secType", contract.path("assetClass").asText(order.path("secType").asText()));
    order.put("cashCcy", contract.path("currency").asText(order.path("cashCcy").asText()));
    return order;
  }

  /** The order's contract in the form of a position. */
  ObjectNode ofOrder(JsonNode order) {
    ObjectNode row = Json.object();
    copy(order, row, SHARED);
    row.put("assetClass", order.path("secType").asText());
    row.put("currency", order.path("cashCcy").asText());
    return row.setAll(of(order.path("conid").asInt()));
  }

  private static void copy(JsonNode from, ObjectNode to, List<String> fields) {
    fields.stream()
        .filter(field -> !from.path(field).asText("").isEmpty())
        .forEach(field -> to.set(field, from.get(field)));
  }
}
