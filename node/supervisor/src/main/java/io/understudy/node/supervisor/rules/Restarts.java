package io.understudy.node.supervisor.rules;

import static java.util.stream.Collectors.toSet;

import io.understudy.node.supervisor.model.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Which services are restarted when, and together with which. One thread at a time. */
public final class Restarts {
  private final Map<String, Backoff> backoffs = new LinkedHashMap<>();
  private final Map<String, String> failures = new HashMap<>();
  private final Set<String> underWay = new HashSet<>();

  /** A pause that has just begun, and the restarts to begin now. Each list is one command. */
  public record Due(List<Backoff> scheduled, List<List<Part>> restarts) {}

  /**
   * Takes in the services that may be restarted now. Those that have ended together return
   * together, in their order. After that each has its own command, so that one which cannot start
   * holds no other back.
   *
   * @param byOwner whether the owner has caused that end
   */
  public Due next(List<Part> down, Predicate<Part> byOwner, Duration now) {
    List<Backoff> scheduled = new ArrayList<>();
    Map<String, List<Part>> commands = new LinkedHashMap<>();
    for (Part part : down) {
      String name = part.name();
      if (underWay.contains(name)) {
        continue;
      }
      Optional<Backoff> before = Optional.ofNullable(backoffs.remove(name));
      String why = failures.containsKey(name) ? ": " + failures.get(name) : "";
      Backoff backoff = Backoff.next(before, now, part.sentence() + why, byOwner.test(part));
      if (before.flatMap(Backoff::dueAt).isEmpty()) {
        scheduled.add(backoff);
      }
      if (backoff.isDue(now)) {
        commands.computeIfAbsent(commandOf(part, backoff), _ -> new ArrayList<>()).add(part);
        underWay.add(name);
        backoff = backoff.begun();
      }
      backoffs.put(name, backoff);
    }
    return new Due(scheduled, List.copyOf(commands.values()));
  }

  /** The same text for the services that share a command. */
  private static String commandOf(Part part, Backoff backoff) {
    if (part.byHand()) {
      return Part.BY_HAND;
    }
    if (!backoff.pause().isZero() || part.name().matches(".*\\.(service|timer)")) {
      return part.name();
    }
    return part.detail().equals(Part.NOT_STARTED) ? Part.NOT_STARTED : "has ended";
  }

  /** Takes in the end of a command. */
  public void ended(List<Part> parts, Optional<String> failure) {
    for (Part part : parts) {
      underWay.remove(part.name());
      failures.compute(part.name(), (_, _) -> failure.orElse(null));
    }
  }

  /** Forgets each service that has been well for a minute, or since a restart that was expected. */
  public void forgetSteady(Set<String> down, Duration now) {
    backoffs
        .entrySet()
        .removeIf(each ->
            !underWay.contains(each.getKey())
                && !down.contains(each.getKey())
                && (each.getValue().expected() || each.getValue().isOver(now)));
    failures.keySet().retainAll(backoffs.keySet());
  }

  public void forget(Collection<String> services) {
    backoffs.keySet().removeAll(Set.copyOf(services));
  }

  public List<Backoff> backoffs() {
    return List.copyOf(backoffs.values());
  }

  public boolean isUnderWay() {
    return !underWay.isEmpty();
  }

  /** The services that the node is bringing back after their owner's deployment. */
  public Set<String> expected() {
    return namesOf(Backoff::expected);
  }

  /** The services that wait for the end of a pause. */
  public Set<String> pausing() {
    return namesOf(backoff -> backoff.dueAt().isPresent());
  }

  private Set<String> namesOf(Predicate<Backoff> wanted) {
    return backoffs.entrySet().stream()
        .filter(each -> wanted.test(each.getValue()))
        .map(Map.Entry::getKey)
        .collect(toSet());
  }
}
