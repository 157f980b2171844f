package io.understudy.node.supervisor.rules;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.model.Look;
import io.understudy.node.supervisor.model.Part;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What an engine that the node has started is doing, as one answer. */
public final class EngineLook {
  private EngineLook() {}

  /**
   * Sums the parts up.
   *
   * @param parts without the services that stay stopped
   * @param backoffs of the services that were down within the last minute
   * @param excused the services that are down because their owner deploys
   * @param anyStopped its owner has stopped a service
   */
  public static Look of(
      List<Part> parts, Collection<Backoff> backoffs, Set<String> excused, boolean anyStopped) {
    boolean alive = Part.anyAlive(parts);
    if (!alive
        && !anyStopped
        && Part.any(parts, Part.State.SHAKY)
        && !Part.any(parts, Part.State.DOWN)) {
      return Look.failed(Part.first(parts, Part.State.SHAKY));
    }
    List<Part> blamed = parts.stream().filter(part -> !excused.contains(part.name())).toList();
    Optional<String> trouble = trouble(blamed, backoffs);
    if (trouble.isPresent()) {
      boolean cutOff = parts.stream().anyMatch(part -> part.detail().equals(Part.CUT_OFF));
      return Part.any(parts, Part.State.UP) && !cutOff
          ? Look.running(trouble.orElseThrow())
          : Look.starting(trouble.orElseThrow());
    }
    String missing = Part.first(parts, Part.State.DOWN, Part.State.RISING, Part.State.FALLING);
    if (!missing.isEmpty()) {
      return Look.starting(missing);
    }
    return alive || anyStopped
        ? Look.running(Part.first(parts, Part.State.UP, Part.State.DONE))
        : Look.running("all of its jobs are done");
  }

  private static Optional<String> trouble(List<Part> parts, Collection<Backoff> backoffs) {
    String away =
        parts.stream()
            .filter(part -> part.state() == Part.State.DOWN)
            .map(Part::sentence)
            .reduce(Part.first(parts, Part.State.SHAKY), (_, last) -> last);
    List<String> recent =
        backoffs.stream().filter(not(Backoff::expected)).map(Backoff::sentence).toList();
    if (!away.isEmpty()) {
      // With the reason why its last restart has failed.
      return Optional.of(
          "failing: "
              + recent.stream().filter(each -> each.startsWith(away)).findAny().orElse(away));
    }
    String lately = recent.isEmpty() ? Part.first(parts, Part.State.AGAIN) : recent.getLast();
    return lately.isEmpty() ? Optional.empty() : Optional.of("recovering: " + lately);
  }
}
