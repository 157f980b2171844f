package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.rules.DownWatch;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the owner does to the project as a whole.
 *
 * @param plan that of the last start, also after its end
 * @param removedByNode what the node itself removes. A slow Docker may still show it
 * @param up the containers that may be the owner's {@code up}, and when that was if it is whole
 */
@RecordBuilder
record ProjectWatch(
    Optional<Plan> plan, DownWatch down, List<Container> removedByNode, Optional<Up> up)
    implements ProjectWatchBuilder.With {
  static final ProjectWatch NONE =
      new ProjectWatch(Optional.empty(), DownWatch.NEW, List.of(), Optional.empty());

  record Up(List<Container> containers, Optional<Instant> at) {}

  boolean isDown() {
    return down.down().isPresent();
  }
}
