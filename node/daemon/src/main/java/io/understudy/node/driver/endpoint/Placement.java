package io.understudy.node.driver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.understudy.node.driver.rest.RelayedOrders;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The orders of one request, as far as they can be recognised again.
 *
 * @param named those with an id of their own
 * @param children the {@link RelayedOrders#placeholder}s of the children, unless all have an id
 * @param size how many orders the request has
 * @param allNamed whether every order has an id, apart from the children of a bracket
 * @param digest of the body
 */
record Placement(
    String account,
    ImmutableList<Named> named,
    ImmutableSet<Long> children,
    int size,
    boolean allNamed,
    HashCode digest) {
  /** IBKR allows 64 characters. What is much longer is left for it to refuse. */
  private static final int ID_LENGTH_MAX = 128;

  /** A key that serves as an id as it is. It leaves room for the number that may follow it. */
  private static final Pattern PLAIN_KEY = Pattern.compile("[A-Za-z0-9_-]{1,60}");

  private static final int KEY_DIGEST_LENGTH = 40;

  /** Leaves numbers as they were written. */
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
          .build();

  /**
   * @param index its place in the request
   */
  record Named(IdempotencyCache.Id id, int index, BigDecimal quantity, RestOrderTerms terms) {}

  static Placement of(String account, byte[] body) {
    ArrayNode orders = orders(parsed(body));
    ImmutableList.Builder<Named> named = ImmutableList.builder();
    boolean allNamed = true;
    ImmutableSet.Builder<Long> children = ImmutableSet.builder();
    Map<String, List<JsonNode>> childrenOf =
        orders
            .valueStream()
            .filter(Placement::isChild)
            .collect(Collectors.groupingBy(Placement::parentId));
    int parent = 0;
    for (int i = 0; i < orders.size(); i++) {
      JsonNode order = orders.get(i);
      String id = id(order);
      if (!id.isEmpty() && id.length() <= ID_LENGTH_MAX) {
        RestOrderTerms terms =
            RestOrderTerms.ofRequest(order, childrenOf.getOrDefault(id, List.of()));
        named.add(
            new Named(
                new IdempotencyCache.Id(account, id),
                i,
                order.path("quantity").decimalValue(),
                terms));
      } else {
        allNamed &= isChild(order);
      }
      String parentId = parentId(order);
      if (parentId.isEmpty()) {
        parent = i;
      } else if (!childrenOf.isEmpty()) {
        children.add(RelayedOrders.placeholder(parentId, i - parent));
      }
    }
    return new Placement(
        account,
        named.build(),
        children.build(),
        orders.size(),
        allNamed,
        Hashing.sha256().hashBytes(body));
  }

  /**
   * The body, in which orders without an id of their own have one from the key, or from its digest.
   * Neither has a dot, so no two keys give the same id.
   */
  static byte[] namedBy(String key, byte[] body) {
    String name =
        PLAIN_KEY.matcher(key).matches()
            ? key
            : Hashing.sha256().hashString(key, UTF_8).toString().substring(0, KEY_DIGEST_LENGTH);
    JsonNode request = parsed(body);
    ArrayNode orders = orders(request);
    boolean changed = false;
    for (int i = 0; i < orders.size(); i++) {
      if (orders.get(i) instanceof ObjectNode order && id(order).isEmpty() && !isChild(order)) {
        order.put("cOID", i == 0 ? name : name + "." + (i + 1));
        changed = true;
      }
    }
    try {
      return changed ? JSON.writeValueAsBytes(request) : body;
    } catch (JsonProcessingException _) {
      // A number with thousands of digits, which is left for IBKR to refuse.
      return body;
    }
  }

  ImmutableList<IdempotencyCache.Id> ids() {
    return named.stream().map(Named::id).collect(ImmutableList.toImmutableList());
  }

  /** The row of IBKR's answer that belongs to an order, where that is certain. */
  Optional<JsonNode> rowOf(Named order, ImmutableList<JsonNode> rows) {
    boolean byPlace =
        (rows.size() == size || (named.size() == 1 && order.index() == 0))
            && rows.stream().noneMatch(row -> row.has("local_order_id"));
    return byPlace
        ? Optional.of(rows.get(order.index()))
        : rows.stream()
            .filter(row -> row.path("local_order_id").asText("").equals(order.id().name()))
            .findFirst();
  }

  private static JsonNode parsed(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (IOException | NumberFormatException _) {
      return JsonNodeFactory.instance.missingNode();
    }
  }

  private static ArrayNode orders(JsonNode request) {
    return request.path("orders") instanceof ArrayNode orders
        ? orders
        : JsonNodeFactory.instance.arrayNode();
  }

  private static String id(JsonNode order) {
    return order.path("cOID").asText("");
  }

  private static String parentId(JsonNode order) {
    return order.path("parentId").asText("");
  }

  /** A child of a bracket has no id of its own: it is placed and refused with its parent. */
  private static boolean isChild(JsonNode order) {
    return id(order).isEmpty() && !parentId(order).isEmpty();
  }
}
