package io.understudy.lab.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.trading.TakeoverFigures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Divides a takeover into the benchmark's phases. */
final class TakeoverPhases {

  private TakeoverPhases() {}

  /** The rows of one takeover. The numbered ones add up to the first. */
  static ImmutableMap<String, Duration> rows(TakeoverFigures figures, Duration rivals) {
    return ImmutableMap.<String, Duration>builder()
        .put("first order", figures.total())
        .put(
            "first order without the waits for a code and for rivals",
            figures.withoutTimeStep().minus(rivals))
        .put("gate open", figures.total().minus(sum(figures, "open")))
        .put("1. detection and fence", sum(figures, "detect", "claim", "fence"))
        .put("2. login", sum(figures, "login", "verify"))
        .put("3. wait for a code", sum(figures, TakeoverFigures.TIME_STEP))
        .put("4. comparison", sum(figures, "reconcile").minus(rivals))
        .put("5. wait for rivals", rivals)
        .put("6. programs", sum(figures, "open"))
        .buildOrThrow();
  }

  /**
   * How long orders waited only for rivals. A comparison needs the positions, and then a list with
   * the fills. It reads the positions again after that for rivals, or else after a failure or a
   * difference, which the benchmark does not cause.
   *
   * @param calls the broker's events during the comparison
   * @param caughtUp when the slower program had its lists; if that was during the comparison, it
   *     could not have traded earlier
   */
  static Duration rivals(List<JsonNode> calls, Instant caughtUp, Instant verdict) {
    List<JsonNode> rest =
        calls.stream()
            .dropWhile(call -> !readsPositions(call))
            .dropWhile(call -> !listsFills(call))
            .toList();
    if (rest.stream().noneMatch(TakeoverPhases::readsPositions)) {
      return Duration.ZERO;
    }
    Instant listed = at(rest.getFirst());
    return Duration.between(
        caughtUp.isBefore(verdict) ? Comparators.max(listed, caughtUp) : listed, verdict);
  }

  /** IB Gateway does not say who asks, but only the daemon reaches it during a comparison. */
  static boolean readsPositions(JsonNode call) {
    return call.path("verb").asText().equals("reqPositions")
        || (call.path("caller").asText().equals("daemon")
            && call.path("path").asText().matches(".*/positions(/0)?"));
  }

  static Instant at(JsonNode event) {
    return Instant.parse(event.path("at").asText());
  }

  /** The Web API's first list of a session is empty. A program's call may answer the daemon too. */
  private static boolean listsFills(JsonNode call) {
    return call.path("verb").asText().equals("reqExecutions")
        || (call.path("path").asText().endsWith("/account/trades")
            && call.path("status").asInt() == 200
            && call.path("bytes").asInt() > "[]".length());
  }

  private static Duration sum(TakeoverFigures figures, String... phases) {
    return Stream.of(phases)
        .map(phase -> figures.phases().getOrDefault(phase, Duration.ZERO))
        .reduce(Duration.ZERO, Duration::plus);
  }
}
