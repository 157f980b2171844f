package io.understudy.node.supervisor.rules;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which services are restarted when, and together with which.
 *
 * @param backoffs of the services that were down within the last minute
 * @param failures why the last restart of a service has failed
 */
public record Restarts(Map<String, Backoff> backoffs, Map<String, String> failures) {
  public static final Restarts NONE = new Restarts(Map.of(), Map.of());

  /** The pauses that have just begun, and the restarts to begin now. Each list is one command. */
  public record Due(Restarts next, List<Backoff> scheduled, List<List<Part>> commands) {}

  /** What the services of one command have in common. */
  private record Group(Part.Remedy remedy, Optional<String> onlyService) {}

  /**
   * Takes in the services that are down, and whose restart is not under way. Those that have ended
   * together return together, in their order. After that each has its own command, so that one
   * which cannot start holds no other back.
   *
   * @param byOwner whether the owner has caused that end
   */
  public Due schedule(List<Part> down, Predicate<Part> byOwner, Duration now) {
    Map<String, Backoff> next = backoffs;
    List<Backoff> scheduled = new ArrayList<>();
    Map<Group, List<Part>> commands = new LinkedHashMap<>();
    Set<String> seen = new HashSet<>();
    for (Part part : down.stream().filter(each -> seen.add(each.name())).toList()) {
      Optional<Backoff> before = Optional.ofNullable(next.get(part.name()));
      Backoff backoff = Backoff.next(before, now, sentenceOf(part), byOwner.test(part));
      if (before.flatMap(Backoff::dueAt).isEmpty()) {
        scheduled.add(backoff);
      }
      if (backoff.isDue(now)) {
        commands.computeIfAbsent(groupOf(part, backoff), _ -> new ArrayList<>()).add(part);
        backoff = backoff.begun();
      }
      next = Copies.with(Copies.without(next, part.name()::equals), part.name(), backoff);
    }
    return new Due(new Restarts(next, failures), scheduled, List.copyOf(commands.values()));
  }

  private static Group groupOf(Part part, Backoff backoff) {
    if (part.isMadeByHand()) {
      return new Group(Part.Remedy.REPLACE_CONTAINER, Optional.empty());
    }
    boolean alone = !backoff.pause().isZero() || part.remedy() == Part.Remedy.RESTART_UNIT;
    return new Group(part.remedy(), Optional.of(part.name()).filter(_ -> alone));
  }

  /** Takes in the end of a command. */
  public Restarts ended(List<String> services, Optional<String> failure) {
    Map<String, String> next = Copies.without(failures, services::contains);
    for (String service : failure.isPresent() ? services : List.<String>of()) {
      next = Copies.with(next, service, failure.orElseThrow());
    }
    return new Restarts(backoffs, next);
  }

  /**
   * Forgets each service that has been well for a minute, or since a restart that was expected.
   *
   * @param unwell those that are down, or being restarted
   */
  public Restarts withoutSteady(Collection<String> unwell, Duration now) {
    List<String> steady = namesOf(backoff -> backoff.expected() || backoff.isOver(now));
    return without(Copies.without(steady, unwell::contains));
  }

  public Restarts without(Collection<String> services) {
    return new Restarts(
        Copies.without(backoffs, services::contains), Copies.without(failures, services::contains));
  }

  /** With the reason why its last restart has failed. */
  public String sentenceOf(Part down) {
    String failure = failures.get(down.name());
    return failure == null ? down.sentence() : down.sentence() + ": " + failure;
  }

  /** The sentence about the last end that its owner has not caused. */
  public Optional<String> lastFailure() {
    return backoffs.values().stream()
        .filter(not(Backoff::expected))
        .map(Backoff::sentence)
        .reduce((_, last) -> last);
  }

  /** The services that the node is bringing back after their owner's deployment. */
  public List<String> expected() {
    return namesOf(Backoff::expected);
  }

  /** The services that wait for the end of a pause. */
  public List<String> pausing() {
    return namesOf(backoff -> backoff.dueAt().isPresent());
  }

  private List<String> namesOf(Predicate<Backoff> wanted) {
    return backoffs.entrySet().stream()
        .filter(each -> wanted.test(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
