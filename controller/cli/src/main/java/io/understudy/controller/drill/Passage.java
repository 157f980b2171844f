package io.understudy.controller.drill;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How long no node served, in parts.
 *
 * @param from the fault; in a planned hand-over the moment in which the leader began to give up
 * @param to orders passed again
 * @param parts in order; together they make the whole
 */
public record Passage(Instant from, Instant to, List<Part> parts) {
  /** The last part, unless an engine follows. */
  public static final String GATE = "gate";

  /** What ends each part: the first of these that was entered. */
  private static final List<Step> STEPS =
      List.of(
          new Step("detect", List.of("Claiming", "Fencing", "LoggingIn")),
          new Step("claim", List.of("Fencing", "LoggingIn")),
          new Step("fence", List.of("LoggingIn")),
          new Step("login", List.of("Verifying", "Reconciling", "Serving")),
          new Step("verify", List.of("Reconciling", "Serving")),
          new Step("reconcile", List.of("Serving")));

  public Passage {
    parts = List.copyOf(parts);
  }

  /** One part. */
  public record Part(String name, Duration duration) {}

  private record Step(String name, List<String> endedBy) {}

  /** The names of all parts, in order. */
  public static List<String> names() {
    List<String> names = new ArrayList<>(STEPS.stream().map(Step::name).toList());
    names.add(GATE);
    return List.copyOf(names);
  }

  /**
   * Puts the parts together. A part whose end was not seen has no length, and none extends beyond
   * the whole.
   *
   * @param entered when the node that served then entered each phase
   */
  public static Passage of(Instant from, Instant to, Map<String, Instant> entered) {
    List<Part> parts = new ArrayList<>();
    Instant reached = from;
    for (Step step : STEPS) {
      Instant next = earlier(firstOf(step.endedBy(), entered, reached), to);
      parts.add(new Part(step.name(), Duration.between(reached, next)));
      reached = next;
    }
    parts.add(new Part(GATE, Duration.between(reached, to)));
    return new Passage(from, to, parts);
  }

  /** With the engine's stop and last copy in front, and its start behind. */
  Passage withEngine(Instant stopping, Instant healthy) {
    Instant begin = earlier(stopping, from);
    Instant end = healthy.isBefore(to) ? to : healthy;
    List<Part> all = new ArrayList<>(parts);
    all.addFirst(new Part("engine_stop", Duration.between(begin, from)));
    all.add(new Part("engine_start", Duration.between(to, end)));
    return new Passage(begin, end, all);
  }

  /**
   * Divides an outage that a client measured at the moments that the nodes recorded. The first and
   * the last part absorb the difference, and no part extends beyond the outage.
   */
  public Passage fittedTo(Instant begin, Instant end) {
    List<Part> fitted = new ArrayList<>();
    Instant recorded = from;
    Instant reached = begin;
    for (Part part : parts) {
      recorded = recorded.plus(part.duration());
      boolean last = fitted.size() == parts.size() - 1;
      Instant next = last ? end : earlier(recorded.isBefore(reached) ? reached : recorded, end);
      fitted.add(new Part(part.name(), Duration.between(reached, next)));
      reached = next;
    }
    return new Passage(begin, end, fitted);
  }

  public Duration whole() {
    return Duration.between(from, to);
  }

  /** Zero for an unknown name. */
  public Duration part(String name) {
    return parts.stream()
        .filter(part -> part.name().equals(name))
        .map(Part::duration)
        .findFirst()
        .orElse(Duration.ZERO);
  }

  private static Instant firstOf(
      List<String> phases, Map<String, Instant> entered, Instant otherwise) {
    for (String phase : phases) {
      Instant at = entered.get(phase);
      if (at != null) {
        return at.isBefore(otherwise) ? otherwise : at;
      }
    }
    return otherwise;
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }
}
