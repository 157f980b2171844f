package io.understudy.node.supervisor.model;

import static java.util.function.Predicate.not;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The properties of a unit, as {@code systemctl show} prints them. A missing one is empty. */
public record Unit(List<String> lines) {
  /** One for each block of lines. */
  public static List<Unit> parse(String shown) {
    return Stream.of(shown.split("\n\n+", -1))
        .filter(not(String::isBlank))
        .map(block -> new Unit(block.lines().toList()))
        .toList();
  }

  public List<String> all(String property) {
    String prefix = property + "=";
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  public String get(String property) {
    return all(property).stream().findFirst().orElse("");
  }

  public boolean has(String property, String value) {
    return get(property).equals(value);
  }

  public long number(String property) {
    String value = get(property);
    return value.matches("\\d{1,18}") ? Long.parseLong(value) : 0;
  }

  /** A moment of the monotonic clock; zero if it has not happened. */
  public Duration moment(String name) {
    return Duration.ofNanos(number(name + "TimestampMonotonic") * 1_000);
  }

  /** Whether systemd is working on a request to start or stop it. */
  public boolean hasJob() {
    return !get("Job").isEmpty();
  }

  public String id() {
    return get("Id");
  }
}
