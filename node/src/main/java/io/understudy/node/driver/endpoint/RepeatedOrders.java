package io.understudy.node.driver.endpoint;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Places an order once, however often a trading program sends it: after a takeover, the program
 * does not know whether IBKR has got the last one.
 *
 * <p>IBKR refuses an order whose own id ({@code cOID}) it has seen within 24 hours, from whichever
 * session that came. So the second order is never placed, and all that is left to do is to find the
 * first one in IBKR's lists and to answer what it became. Any thread; blocks.
 */
final class RepeatedOrders implements Stage {
  private static final String LIST = "/v1/api/iserver/account/orders";
  private static final String TRADES = "/v1/api/iserver/account/trades";
  private static final Pattern PLACING =
      Pattern.compile("/v1/api/iserver/account/([A-Za-z0-9]{1,32})/orders");

  /** An id has at most 64 characters, with the number that follows the key. */
  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9_-]{1,60}");

  /** Of IBKR's sentence {@code Local order ID=... is already registered}. */
  private static final String KNOWN = "local order id=";

  /** Leaves numbers as they were written. */
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
          .build();

  /** IBKR's list is empty until it is loaded. */
  private static final int READINGS_MAX = 3;

  private final Stage next;

  /** For how long the last list tells what became of an order. */
  private static final Duration READING_MAX = Duration.ofSeconds(30);

  /** The last list that was read. */
  private volatile Reading last =
      new Reading("", System.nanoTime(), MissingNode.getInstance(), MissingNode.getInstance());

  private record Reading(String account, long begun, JsonNode orders, JsonNode trades) {}

  RepeatedOrders(Stage next) {
    this.next = next;
  }

  @Override
  public Response send(Request request, Caller caller) {
    Optional<String> account = account(request.method(), request.page());
    return account.isPresent() ? place(account.get(), request, caller) : next.send(request, caller);
  }

  /** The account for which a request places orders; empty when it does something else. */
  static Optional<String> account(String method, String page) {
    Matcher placing = PLACING.matcher(page);
    return method.equals("POST") && placing.matches()
        ? Optional.of(placing.group(1))
        : Optional.empty();
  }

  /** Places the orders, or answers what became of them when IBKR has them already. */
  private Response place(String account, Request placing, Caller caller) {
    // Orders without an id of their own get one from it.
    Optional<String> key = placing.header("Idempotency-Key");
    if (key.isPresent() && !KEY.matcher(key.get()).matches()) {
      return Response.problem(
          400, "An Idempotency-Key has up to 60 letters, digits and the characters _ -");
    }
    JsonNode request;
    try {
      request = JSON.readTree(placing.body());
    } catch (IOException _) {
      return next.send(placing, caller);
    }
    ArrayNode orders =
        request != null && request.path("orders") instanceof ArrayNode array
            ? array
            : JsonNodeFactory.instance.arrayNode();
    boolean named = key.isPresent() && name(orders, key.get());
    Response answer = next.send(named ? placing.withBody(written(request)) : placing, caller);
    ImmutableList<JsonNode> sought = sought(orders);
    return isKnown(answer) && !sought.isEmpty()
        ? first(account, sought, caller).orElse(answer)
        : answer;
  }

  private static byte[] written(JsonNode request) {
    try {
      return JSON.writeValueAsBytes(request);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("what was read can be written", e);
    }
  }

  /**
   * Whether any order had no id of its own. No key has the dot, so no two keys give the same id.
   */
  private static boolean name(ArrayNode orders, String key) {
    boolean named = false;
    for (int i = 0; i < orders.size(); i++) {
      if (orders.get(i) instanceof ObjectNode order
          && order.path("cOID").asText("").isEmpty()
          && !isChild(order)) {
        order.put("cOID", i == 0 ? key : key + "." + (i + 1));
        named = true;
      }
    }
    return named;
  }

  /** A child of a bracket has no id of its own: it is placed and refused with its parent. */
  private static boolean isChild(JsonNode order) {
    return order.path("cOID").asText("").isEmpty() && !order.path("parentId").asText("").isEmpty();
  }

  /** Those to look for; none if one of them could not be recognised. */
  private static ImmutableList<JsonNode> sought(ArrayNode orders) {
    ImmutableList<JsonNode> own =
        orders
            .valueStream()
            .filter(order -> !isChild(order))
            .collect(ImmutableList.toImmutableList());
    return own.stream().anyMatch(order -> order.path("cOID").asText("").isEmpty())
        ? ImmutableList.of()
        : own;
  }

  private static boolean isKnown(Response answer) {
    return answer.json().path("error").asText("").toLowerCase(Locale.ROOT).contains(KNOWN);
  }

  /** What IBKR answered first, as far as its list still says it; empty unless all are there. */
  private Optional<Response> first(String account, ImmutableList<JsonNode> sought, Caller caller) {
    Reading latest = last;
    boolean isFresh = System.nanoTime() - latest.begun() < READING_MAX.toNanos();
    Optional<Response> results = isFresh ? results(latest, account, sought) : Optional.empty();
    for (int i = 0; results.isEmpty() && i < READINGS_MAX && caller.isWanted(); i++) {
      Optional<Reading> reading = readAfter(System.nanoTime(), account, caller);
      if (reading.isEmpty()) {
        return Optional.empty();
      }
      results = results(reading.get(), account, sought);
    }
    return results;
  }

  private static Optional<Response> results(
      Reading reading, String account, ImmutableList<JsonNode> sought) {
    ArrayNode results = JsonNodeFactory.instance.arrayNode();
    if (reading.account().equals(account)) {
      for (JsonNode order : sought) {
        rowsOf(order, reading.orders())
            .findFirst()
            .map(row -> result(row.path("orderId"), row.path("status").asText()))
            .or(() -> executed(order, reading.trades()))
            .ifPresent(results::add);
      }
    }
    return results.size() == sought.size() ? Optional.of(Response.json(results)) : Optional.empty();
  }

  /** By IBKR's description, its list lacks the orders that were filled in another session. */
  private static Optional<ObjectNode> executed(JsonNode order, JsonNode trades) {
    BigDecimal filled =
        rowsOf(order, trades)
            .map(row -> row.path("size").decimalValue())
            .reduce(BigDecimal.ZERO, BigDecimal::add);
    boolean whole =
        filled.signum() > 0 && filled.compareTo(order.path("quantity").decimalValue()) == 0;
    return rowsOf(order, trades)
        .filter(row -> whole && row.hasNonNull("order_id"))
        .findFirst()
        .map(row -> result(row.path("order_id"), "Filled"));
  }

  private static Stream<JsonNode> rowsOf(JsonNode order, JsonNode rows) {
    return rows.valueStream()
        .filter(row -> row.path("order_ref").asText("").equals(order.path("cOID").asText()));
  }

  private static ObjectNode result(JsonNode number, String status) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("order_id", number.isNumber() ? Long.toString(number.asLong()) : number.asText())
        .put("order_status", status)
        .put("encrypt_message", "1");
  }

  /** One list is read at a time, and those who asked before share it. */
  private synchronized Optional<Reading> readAfter(long asked, String account, Caller caller) {
    if (last.account().equals(account) && last.begun() - asked >= 0) {
      return Optional.of(last);
    }
    long begun = System.nanoTime();
    Optional<JsonNode> list = read(LIST + "?accountId=" + account, caller);
    if (list.isEmpty()) {
      return Optional.empty();
    }
    JsonNode trades = read(TRADES, caller).orElse(MissingNode.getInstance());
    Reading reading = new Reading(account, begun, list.get().path("orders"), trades);
    last = reading;
    return Optional.of(reading);
  }

  private Optional<JsonNode> read(String page, Caller caller) {
    Response response = next.send(Request.of("GET", page), caller.forOwnRequest());
    return response.ok() ? Optional.of(response.json()) : Optional.empty();
  }
}
