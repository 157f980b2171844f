package io.understudy.lab.week;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.lab.process.LabException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the engine has printed, one object for each line. */
public record EngineLog(ImmutableList<JsonNode> lines) {
  static final EngineLog EMPTY = new EngineLog(ImmutableList.of());

  private static final JsonMapper JSON = new JsonMapper();
  private static final Pattern REPETITION =
      Pattern.compile("Recognised a repeated order gateway=\\S+ id=(\\S+)");

  /** A pause between two orders, changes or cancellations that IBKR confirmed. */
  record Gap(Instant from, Instant until) {
    Duration length() {
      return Duration.between(from, until);
    }

    boolean contains(Instant moment) {
      return moment.isAfter(from) && moment.isBefore(until);
    }
  }

  /** One log of the texts that several instances have printed. */
  public static EngineLog merged(List<String> texts) {
    return joined(texts.stream().map(EMPTY::withLines).toList());
  }

  static EngineLog joined(List<EngineLog> logs) {
    return new EngineLog(
        logs.stream()
            .flatMap(log -> log.lines().stream())
            .sorted(Comparator.comparing(EngineLog::at))
            .collect(ImmutableList.toImmutableList()));
  }

  /**
   * This log, followed by that text. Leaves out a line that is still being written, and what
   * Node.js itself says.
   */
  EngineLog withLines(String text) {
    Stream<JsonNode> added =
        text.substring(0, text.lastIndexOf('\n') + 1)
            .lines()
            .filter(line -> line.startsWith("{\"at\""))
            .map(EngineLog::json);
    return new EngineLog(
        Stream.concat(lines.stream(), added).collect(ImmutableList.toImmutableList()));
  }

  /**
   * Leaves out the confirmations that a node gave for an order that IBKR had already. No order
   * passes for these, so a node gives them in a halt too.
   */
  EngineLog withoutRepetitions(Stream<String> logOfNodes) {
    ImmutableSet<String> repeated =
        logOfNodes
            .flatMap(line -> REPETITION.matcher(line).results())
            .map(found -> found.group(1))
            .collect(ImmutableSet.toImmutableSet());
    return new EngineLog(
        lines.stream()
            .filter(line ->
                !line.path("event").asText().equals("placed")
                    || !repeated.contains(line.path("reference").asText()))
            .collect(ImmutableList.toImmutableList()));
  }

  public ImmutableList<JsonNode> of(String... events) {
    List<String> wanted = List.of(events);
    return lines.stream()
        .filter(line -> wanted.contains(line.path("event").asText()))
        .collect(ImmutableList.toImmutableList());
  }

  Optional<JsonNode> last(String event) {
    return of(event).reverse().stream().findFirst();
  }

  Optional<Instant> firstAfter(Instant moment, String event) {
    return of(event).stream().map(EngineLog::at).filter(at -> !at.isBefore(moment)).findFirst();
  }

  /** When IBKR confirmed an order, a change or a cancellation. */
  ImmutableList<Instant> trades() {
    return of("placed", "changed", "cancelled").stream()
        .map(EngineLog::at)
        .collect(ImmutableList.toImmutableList());
  }

  /** When it sent an order, a change or a cancellation that the relay did not turn away. */
  ImmutableList<Instant> requests() {
    ImmutableList<JsonNode> all = of("sent", "turnedAway");
    IntPredicate isSent = i -> i == all.size() || all.get(i).path("event").asText().equals("sent");
    return IntStream.range(0, all.size())
        .filter(i -> isSent.test(i) && isSent.test(i + 1))
        .mapToObj(i -> at(all.get(i)))
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * The orders of the request that had no outcome at the first lost connection after that moment.
   */
  int unansweredAtLoss(Instant moment) {
    int orders = 0;
    for (JsonNode line :
        of("sent", "placed", "changed", "cancelled", "refused", "turnedAway", "lost")) {
      if (line.path("event").asText().equals("lost") && !at(line).isBefore(moment)) {
        return orders;
      }
      // The engine awaits each outcome before its next request.
      orders = line.path("event").asText().equals("sent") ? line.path("orders").asInt() : 0;
    }
    return 0;
  }

  long tradesAfter(Instant moment) {
    return trades().stream().filter(moment::isBefore).count();
  }

  /** Those that ended after the moment. */
  Stream<Gap> gapsAfter(Instant moment) {
    ImmutableList<Instant> times = trades();
    return IntStream.range(1, times.size())
        .mapToObj(i -> new Gap(times.get(i - 1), times.get(i)))
        .filter(gap -> gap.until().isAfter(moment));
  }

  public static Instant at(JsonNode line) {
    return Instant.ofEpochMilli(line.path("at").asLong());
  }

  private static JsonNode json(String line) {
    try {
      return JSON.readTree(line);
    } catch (JsonProcessingException e) {
      throw new LabException("The engine printed " + line, e);
    }
  }
}
