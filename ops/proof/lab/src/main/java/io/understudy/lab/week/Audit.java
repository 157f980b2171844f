package io.understudy.lab.week;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.understudy.lab.cluster.SimulatedBroker;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares what the engine believes with what the broker has. Each finding is one sentence.
 *
 * @param broker as {@link SimulatedBroker#book} returns it
 */
record Audit(EngineLog engine, JsonNode broker) {
  /** What no later message can put right. */
  ImmutableList<String> ofOrders() {
    ImmutableList<JsonNode> atBroker = ImmutableList.copyOf(broker.path("orders"));
    ImmutableSet<String> references = references();
    ImmutableSet<String> ended = texts(engine.of("ended", "cancelled"), "reference");
    ImmutableSet<String> unwanted =
        texts(
            sent().filter(line -> line.path("request").asText().equals("cancel")).toList(),
            "reference");
    return Stream.of(
            repeated(atBroker.stream().map(Audit::reference))
                .map(ref -> "the order " + ref + " was placed twice"),
            sharedIds().map(id -> "the engine was given the order id " + id + " twice"),
            Sets.difference(texts(engine.of("placed"), "reference"), references).stream()
                .map(ref -> "the order " + ref + " was confirmed, and IBKR does not have it"),
            atBroker.stream()
                .filter(order -> works(order) && ended.contains(reference(order)))
                .map(order -> "the order " + reference(order) + " works, unknown to its program"),
            atBroker.stream()
                .filter(order -> order.path("status").asText().equals("Cancelled"))
                .map(Audit::reference)
                .filter(ref -> ended.contains(ref) && !unwanted.contains(ref))
                .map(ref -> "the order " + ref + " was cancelled, and not by its program"))
        .flatMap(Function.identity())
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * The broker counts an id that it sees twice as a violation, but the gateway takes the id of a
   * working order for a change. An order that was lost before any node saw it may get its id again.
   */
  private Stream<String> sharedIds() {
    ImmutableSet<String> placed = texts(engine.of("placed"), "reference");
    Map<String, JsonNode> last = new LinkedHashMap<>();
    engine.of("numbered").forEach(line -> last.put(line.path("reference").asText(), line));
    return repeated(
        Maps.filterKeys(last, placed::contains).values().stream()
            .map(line -> line.path("id") + ofProgram(line)));
  }

  private static String ofProgram(JsonNode line) {
    return line.path("program").asInt() == 0 ? "" : " of program " + line.path("program");
  }

  /**
   * What was first sent after orders had to stop, and has passed.
   *
   * @param end a moment before they may pass again, which is after the broker's book was read
   * @param when completes the finding
   */
  ImmutableList<String> ofStop(Instant done, Instant end, String when) {
    Map<String, Instant> firstSent = new HashMap<>();
    sent()
        .forEach(
            line -> firstSent.putIfAbsent(line.path("reference").asText(), EngineLog.at(line)));
    // The relay confirms the repetition of such an order without sending it.
    ImmutableSet<String> earlier =
        broker
            .path("orders")
            .valueStream()
            .filter(order -> order.path("arrived").asLong(Long.MAX_VALUE) <= done.toEpochMilli())
            .map(Audit::reference)
            .collect(ImmutableSet.toImmutableSet());
    return Stream.concat(
            references().stream()
                .filter(ref -> firstSent.getOrDefault(ref, Instant.EPOCH).isAfter(done)),
            engine.of("placed", "changed", "cancelled").stream()
                .filter(line -> line.path("sent").asLong() > done.toEpochMilli())
                .filter(line -> EngineLog.at(line).isBefore(end))
                .filter(line ->
                    !line.path("event").asText().equals("placed")
                        || !earlier.contains(line.path("reference").asText()))
                .map(line -> line.path("reference").asText()))
        .distinct()
        .map(ref -> "the order " + ref + " reached IBKR " + when)
        .collect(ImmutableList.toImmutableList());
  }

  /** How the working orders differ from those that the idle programs take to be resting. */
  ImmutableList<String> ofResting() {
    ImmutableSet<String> believed =
        lastOfEach("resting").stream()
            .flatMap(line -> line.path("orders").valueStream())
            .map(Audit::terms)
            .collect(ImmutableSet.toImmutableSet());
    ImmutableSet<String> working =
        broker
            .path("orders")
            .valueStream()
            .filter(Audit::works)
            .map(Audit::terms)
            .collect(ImmutableSet.toImmutableSet());
    return Stream.concat(
            Sets.difference(believed, working).stream().map(order -> "IBKR lacks " + order),
            Sets.difference(working, believed).stream().map(order -> "no program knows " + order))
        .collect(ImmutableList.toImmutableList());
  }

  private static String terms(JsonNode order) {
    return String.format(
        Locale.ROOT,
        "the order %s (%s %d of %d, %d filled, at %.2f)",
        reference(order),
        order.path("side").asText(),
        order.path("quantity").asInt(),
        order.path("conid").asInt(),
        order.path("filled").asInt(),
        order.path("price").asDouble());
  }

  static boolean works(JsonNode order) {
    return order.path("status").asText().endsWith("Submitted");
  }

  /** A bracket's child has none in the Web API, so it is named as in {@code rest.cjs}. */
  private static String reference(JsonNode order) {
    String own = order.path("reference").asText();
    return own.isEmpty()
        ? String.format(
            Locale.ROOT,
            "%d %s %.2f",
            order.path("conid").asInt(),
            order.path("side").asText(),
            order.path("price").asDouble())
        : own;
  }

  private ImmutableSet<String> references() {
    return broker
        .path("orders")
        .valueStream()
        .map(Audit::reference)
        .collect(ImmutableSet.toImmutableSet());
  }

  private Stream<JsonNode> sent() {
    return engine.of("sent").stream();
  }

  /** The last such line of each program. */
  private Collection<JsonNode> lastOfEach(String event) {
    Map<Integer, JsonNode> last = new TreeMap<>();
    engine.of(event).forEach(line -> last.put(line.path("program").asInt(), line));
    return last.values();
  }

  /** What is still to come while a fill is on its way. */
  ImmutableList<String> ofBooks() {
    return ofBooks(Map.of());
  }

  /**
   * @param others what the account has gained besides the programs' books, by conid
   */
  ImmutableList<String> ofBooks(Map<String, Long> others) {
    ImmutableList<JsonNode> booked = engine.of("booked");
    Map<String, Long> held = new TreeMap<>();
    broker
        .path("positions")
        .forEach(row -> held.put(row.path("conid").asText(), row.path("quantity").asLong()));
    Map<String, Long> books = new TreeMap<>(others);
    for (JsonNode line : lastOfEach("books")) {
      line.path("positions")
          .forEachEntry((conid, quantity) -> books.merge(conid, quantity.asLong(), Long::sum));
    }
    List.of(held, books).forEach(positions -> positions.values().removeIf(each -> each == 0));
    return Stream.of(
            Sets.difference(
                    texts(ImmutableList.copyOf(broker.path("executions")), "id"),
                    texts(booked, "execution"))
                .stream()
                .map(id -> "the engine has missed the fill " + id),
            Stream.of("the engine's books say " + books + ", and IBKR holds " + held)
                .filter(_ -> !books.equals(held)))
        .flatMap(Function.identity())
        .collect(ImmutableList.toImmutableList());
  }

  private static ImmutableSet<String> texts(List<JsonNode> rows, String field) {
    return rows.stream()
        .map(row -> row.path(field).asText())
        .collect(ImmutableSet.toImmutableSet());
  }

  private static Stream<String> repeated(Stream<String> values) {
    Set<String> seen = new HashSet<>();
    return values.filter(value -> !seen.add(value));
  }
}
