package io.understudy.node.driver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What an order asks for, to tell a repetition from another order with the same id. It holds only
 * digests, because the cache keeps thousands.
 *
 * @param listed of what IBKR's list of orders shows: contract, side, size, type, prices and time in
 *     force
 * @param requested of all fields of the order and of its children; empty if only the list is known
 * @param hasChildren whether the request has children without an id, which the list does not tie to
 *     it
 */
record RestOrderTerms(HashCode listed, Optional<HashCode> requested, boolean hasChildren) {
  private static final Pattern NUMBER =
      Pattern.compile("-?\\d{1,30}(\\.\\d{1,30})?(E[+-]?\\d{1,2})?");
  private static final Pattern EXCHANGE = Pattern.compile("@[^;]*");
  private static final CharMatcher LETTERS = CharMatcher.inRange('A', 'Z');

  /**
   * @param children those without an id of their own
   */
  static RestOrderTerms ofRequest(JsonNode order, List<JsonNode> children) {
    return new RestOrderTerms(
        digest(
            contract(order),
            word(order.path("side")),
            size(order.path("quantity"), order.path("cashQty")),
            typeAndPrices(order, "price", "auxPrice", "trailingAmt"),
            timeInForce(order.path("tif"))),
        Optional.of(
            digest(canonical(order), children.stream().map(RestOrderTerms::canonical).toList())),
        !children.isEmpty());
  }

  /** A row of the list of orders. Which field has a stop's price was not verified. */
  static RestOrderTerms ofRow(JsonNode row) {
    return new RestOrderTerms(
        digest(
            contract(row),
            word(row.path("side")),
            size(row.path("totalSize"), row.path("totalCashSize")),
            typeAndPrices(row, "price", "auxPrice", "stop_price"),
            timeInForce(row.path("timeInForce"))),
        Optional.empty(),
        /* hasChildren= */ false);
  }

  /** Whether they agree in everything that both know. */
  boolean agreeWith(RestOrderTerms other) {
    return listed.equals(other.listed)
        && (requested.isEmpty() || other.requested.isEmpty() || requested.equals(other.requested));
  }

  /** Whether these terms of a placed order show that IBKR has all that the request asks for. */
  boolean cover(RestOrderTerms request) {
    return agreeWith(request) && (requested.isPresent() || !request.hasChildren);
  }

  /** The later terms replace these if the order was changed. Otherwise the fuller ones count. */
  RestOrderTerms updatedBy(RestOrderTerms later) {
    return later.requested.isEmpty() && agreeWith(later) ? this : later;
  }

  /** The field {@code conidex} may add an exchange, and has the legs of a combination. */
  private static String contract(JsonNode order) {
    String extended = EXCHANGE.matcher(order.path("conidex").asText("")).replaceAll("");
    return extended.isEmpty() ? order.path("conid").asText("") : extended;
  }

  /** IBKR derives the units of an order for an amount of cash. */
  private static String size(JsonNode units, JsonNode cash) {
    return isSet(number(cash)) ? "cash " + number(cash) : number(units);
  }

  /** The list spells out the types that a request abbreviates. */
  private static String typeAndPrices(JsonNode order, String... priceFields) {
    String type =
        word(order.path("orderType"))
            .replace("MARKET", "MKT")
            .replace("LIMIT", "LMT")
            .replace("STOP", "STP");
    List<String> prices =
        Stream.of(priceFields)
            .map(field -> number(order.path(field)))
            .filter(RestOrderTerms::isSet)
            .distinct()
            .toList();
    return type.equals("MKT") ? type : type + prices;
  }

  /** The list shows DAY as CLOSE. */
  private static String timeInForce(JsonNode value) {
    return word(value).replace("CLOSE", "DAY");
  }

  private static String word(JsonNode value) {
    return LETTERS.retainFrom(Ascii.toUpperCase(value.asText("")));
  }

  /** The same for 1.5, 1.50 and "1.50". What is no number stays as it is. */
  private static String number(JsonNode value) {
    String text = value.asText("");
    return NUMBER.matcher(text).matches()
        ? new BigDecimal(text).stripTrailingZeros().toPlainString()
        : text;
  }

  private static boolean isSet(String number) {
    return !number.isEmpty() && !number.equals("0");
  }

  /** The same for any order of the fields, and any form of the numbers. */
  private static String canonical(JsonNode value) {
    if (value.isObject()) {
      return value
          .propertyStream()
          .filter(field -> !field.getValue().isNull())
          .sorted(Map.Entry.comparingByKey())
          .map(field -> field.getKey() + "=" + canonical(field.getValue()))
          .toList()
          .toString();
    }
    return value.isArray() ? value.toString() : number(value);
  }

  private static HashCode digest(Object... parts) {
    return Hashing.murmur3_128().hashString(List.of(parts).toString(), UTF_8);
  }
}
