package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Listing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of the project's containers.
 *
 * @param known by id, this agent's containers that may have processes. Ending them needs no Docker
 * @param projects the names that Compose has given the project
 * @param cache the last listing, while no event has outdated it
 * @param firstCurrentProbe the first probe that began after the last event
 * @param firstDueProbe no probe before this one is enough, even if no request waits
 */
@RecordBuilder
record Inventory(
    Map<String, Known> known,
    List<String> projects,
    long stream,
    Optional<Cache> cache,
    long firstCurrentProbe,
    long firstDueProbe,
    Last lastProbe,
    Last lastScan)
    implements InventoryBuilder.With {
  record Known(ContainerProcess process, Container.Kind kind) {}

  record Cache(Listing listing, Declaration declared, Duration at) {}

  /** The last such task that has finished. */
  record Last(long number, Duration at) {
    static final Last NONE = new Last(0, Duration.ZERO);
  }

  static Inventory of(List<ContainerProcess> recorded) {
    Map<String, Known> known = Map.of();
    for (ContainerProcess each : recorded) {
      known = Copies.with(known, each.id(), new Known(each, Container.Kind.SERVICE));
    }
    return new Inventory(
        known,
        List.of(),
        Observation.StreamChanged.NONE,
        Optional.empty(),
        0,
        0,
        Last.NONE,
        Last.NONE);
  }

  List<ContainerProcess> processes() {
    return known.values().stream().map(Known::process).toList();
  }

  /** False also for one that has ended or was removed since a scan has found it. */
  boolean is(Container.Kind kind, ContainerProcess container) {
    Known found = known.get(container.id());
    return found != null && found.kind() == kind;
  }
}
