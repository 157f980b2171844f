package io.understudy.node.supervisor.rules;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.supervisor.model.Container;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The services and units that their owner has stopped. Docker reports a {@code stop} for a request,
 * and none for a crash. But it also stops all containers when it shuts down, and to replace one. So
 * each such event is only a suspicion, until a later listing confirms it. One thread at a time.
 */
public final class OwnerStops {
  private static final int SERVICES_MAX = 256;
  private static final int NAMES_MAX = 2_000;

  /**
   * An event of Docker's.
   *
   * @param stream the connection that reported it
   * @param duringOwnCommand the node's Compose ran, and may have replaced that container
   */
  public record Suspicion(String container, Instant at, long stream, boolean duringOwnCommand) {}

  private final Map<String, Suspicion> suspected = new HashMap<>();
  private final Map<String, Instant> stopped = new TreeMap<>();
  private final Map<String, Instant> started = new HashMap<>();

  public void suspect(String service, Suspicion suspicion) {
    if (suspected.size() < SERVICES_MAX) {
      suspected.put(service, suspicion);
    }
  }

  public Map<String, Suspicion> suspicions() {
    return Map.copyOf(suspected);
  }

  /**
   * Decides suspicions by a listing that began after them. Docker answers nothing during its
   * shutdown, so the listing and an unbroken stream prove that it was no shutdown.
   *
   * @param stream the connection that was open after the listing
   * @param deliberate the host neither boots nor shuts down
   */
  public void confirm(
      Map<String, Suspicion> earlier, List<Container> listing, long stream, boolean deliberate) {
    earlier.forEach((service, suspicion) -> {
      boolean lives =
          listing.stream()
              .anyMatch(each -> each.lives() && !each.oneOff() && each.service().equals(service));
      boolean replaced =
          suspicion.duringOwnCommand
              && listing.stream().noneMatch(each -> each.id().equals(suspicion.container));
      if (suspected.remove(service, suspicion)
          && suspicion.stream == stream
          && deliberate
          && !lives
          && !replaced) {
        stop(service, suspicion.at);
      }
    });
  }

  /** Drops the suspicions about containers that this listing lacks. */
  public void forgetRemoved(List<Container> listing) {
    List<String> ids = listing.stream().map(Container::id).toList();
    suspected.values().removeIf(each -> !ids.contains(each.container));
  }

  public void stop(String service, Instant at) {
    stopped.putIfAbsent(service, at);
  }

  /** Takes in that it runs again, or was started at that time. Returns whether it was stopped. */
  @CanIgnoreReturnValue
  public boolean start(String service, Instant at) {
    if (started.size() < SERVICES_MAX || started.containsKey(service)) {
      started.put(service, at);
    }
    boolean wasSuspected = suspected.remove(service) != null;
    return stopped.remove(service) != null || wasSuspected;
  }

  /** Takes in a container that lives, in case the event of its start was missed. */
  public void runsSince(String service, Instant at) {
    if (stopped.getOrDefault(service, Instant.MAX).isBefore(at)) {
      stopped.remove(service);
    }
  }

  /**
   * Begins a run with what the cluster has on record. The owner may have started a service on this
   * node since, with an {@code up} that ended a logout.
   */
  public void begin(Collection<String> recorded, Instant since) {
    clear();
    recorded.stream()
        .filter(service -> !started.getOrDefault(service, Instant.MIN).isAfter(since))
        .forEach(service -> stopped.put(service, since));
    started.clear();
  }

  public void clear() {
    suspected.clear();
    stopped.clear();
  }

  /** Forgets the services that the project no longer has. */
  public void keepOnly(Predicate<String> known) {
    stopped.keySet().removeIf(known.negate());
  }

  public boolean isSuspected(String service) {
    return suspected.containsKey(service);
  }

  public List<String> services() {
    return List.copyOf(stopped.keySet());
  }

  /** For the answer to "look": the epoch, the time of the last stop, and the names or "-". */
  public String code(long epoch) {
    Instant last = stopped.values().stream().max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
    StringBuilder names = new StringBuilder();
    for (String name : stopped.keySet()) {
      if (names.length() + name.length() < NAMES_MAX) {
        names.append(names.isEmpty() ? "" : ",").append(name);
      }
    }
    return " [Stopped "
        + epoch
        + " "
        + last.getEpochSecond()
        + " "
        + (names.isEmpty() ? "-" : names)
        + "]";
  }
}
