package io.understudy.lab.week;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.understudy.lab.cluster.SimulatedBroker;
import java.util.HashSet;
import java.util.List;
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
    ImmutableSet<String> references = texts(atBroker, "reference");
    return Stream.of(
            repeated(atBroker, "reference").map(ref -> "the order " + ref + " was placed twice"),
            sharedIds().map(id -> "the engine was given the order id " + id + " twice"),
            Sets.difference(texts(engine.of("placed"), "reference"), references).stream()
                .map(ref -> "the order " + ref + " was confirmed, and IBKR does not have it"))
        .flatMap(Function.identity())
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * The broker counts an id that it sees twice as a violation, but the gateway takes the id of a
   * working order for a change. An order that was lost before any node saw it may get its id again.
   */
  private Stream<String> sharedIds() {
    Set<List<JsonNode>> seen = new HashSet<>();
    return repeated(
        engine.of("numbered").stream()
            .filter(line -> seen.add(List.of(line.path("id"), line.path("reference"))))
            .toList(),
        "id");
  }

  /** What is still to come while a fill is on its way. */
  ImmutableList<String> ofBooks() {
    ImmutableList<JsonNode> booked = engine.of("booked");
    Map<String, Long> held = new TreeMap<>();
    broker
        .path("positions")
        .forEach(row -> held.put(row.path("conid").asText(), row.path("quantity").asLong()));
    Map<String, Long> books = new TreeMap<>();
    engine
        .of("books")
        .getLast()
        .path("positions")
        .forEachEntry((conid, quantity) -> books.put(conid, quantity.asLong()));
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

  private static Stream<String> repeated(List<JsonNode> rows, String field) {
    Set<String> seen = new HashSet<>();
    return rows.stream().map(row -> row.path(field).asText()).filter(value -> !seen.add(value));
  }
}
