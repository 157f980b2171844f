package io.understudy.node.supervisor.rules;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.model.Copies;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The services and units of an engine that their owner has stopped.
 *
 * @param suspected by service, the events that no listing has judged yet
 * @param started when each service was last started here
 */
public record OwnerStops(
    Map<String, StopEvent> suspected, Map<String, Instant> stopped, Map<String, Instant> started) {
  public static final OwnerStops NONE = new OwnerStops(Map.of(), Map.of(), Map.of());

  private static final int SERVICES_MAX = 256;

  public OwnerStops suspect(StopEvent event) {
    return suspected.size() < SERVICES_MAX
        ? new OwnerStops(Copies.with(suspected, event.service(), event), stopped, started)
        : this;
  }

  /** Drops these suspicions. */
  public OwnerStops acquit(Predicate<StopEvent> innocent) {
    List<String> services =
        suspected.values().stream().filter(innocent).map(StopEvent::service).toList();
    return new OwnerStops(Copies.without(suspected, services::contains), stopped, started);
  }

  public OwnerStops stop(String service, Instant at) {
    return stopped.containsKey(service)
        ? this
        : new OwnerStops(suspected, Copies.with(stopped, service, at), started);
  }

  /** Takes in that it was started at that time. */
  public OwnerStops start(String service, Instant at) {
    return new OwnerStops(
        Copies.without(suspected, service::equals),
        Copies.without(stopped, service::equals),
        started.size() < SERVICES_MAX || started.containsKey(service)
            ? Copies.with(started, service, at)
            : started);
  }

  /** Takes in a service that runs, in case the event of its start was missed. */
  public OwnerStops runsSince(String service, Instant at) {
    return stopped.getOrDefault(service, Instant.MAX).isBefore(at)
        ? keepOnly(not(service::equals))
        : this;
  }

  /**
   * Begins a run with what the cluster has on record. The owner may have started a service on this
   * node since, with an {@code up} that ended a logout.
   */
  public OwnerStops begin(Collection<String> recorded, Instant since) {
    OwnerStops next = NONE;
    for (String service : recorded) {
      if (!started.getOrDefault(service, Instant.MIN).isAfter(since)) {
        next = next.stop(service, since);
      }
    }
    return next;
  }

  public OwnerStops keepOnly(Predicate<String> known) {
    return new OwnerStops(suspected, Copies.without(stopped, known.negate()), started);
  }

  public boolean isStopped(String service) {
    return stopped.containsKey(service);
  }

  public boolean isSuspected(String service) {
    return suspected.containsKey(service);
  }

  public RunStatus.Stopped report(long epoch) {
    return new RunStatus.Stopped(
        epoch,
        stopped.values().stream().max(Comparator.naturalOrder()).orElse(Instant.EPOCH),
        stopped.keySet().stream().sorted().toList());
  }
}
