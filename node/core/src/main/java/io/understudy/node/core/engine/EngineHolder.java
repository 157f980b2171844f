package io.understudy.node.core.engine;

import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * "The engine ran last on this node, under this epoch": in coordination before it starts there. It
 * tells a node that its own state is outdated, even when the holder is dead.
 *
 * @param stamped the holder's folders have a stamp, so folders without one have been replaced
 * @param endedCleanly it was stopped as planned, and the holder has given up that epoch
 * @param last the snapshot taken after its end, once the holder has given up that epoch
 * @param inStep no order of that epoch passes before these nodes have the state written before it
 * @param undeclared it has no state, and may have written to a place that has no answer
 * @param jobsRanUntil without state: its timers have started the jobs that were due until then
 * @param downAt its owner has taken the project down, and no node may start it
 * @param stopped every start leaves these out
 * @param gatewayStoppedAt its owner has stopped the gateway under that epoch, so no node may log in
 */
@Immutable
@RecordBuilder
public record EngineHolder(
    NodeId node,
    Epoch epoch,
    boolean stamped,
    boolean endedCleanly,
    Optional<StateStamp> last,
    ImmutableSet<NodeId> inStep,
    boolean undeclared,
    Optional<Instant> jobsRanUntil,
    Optional<Instant> downAt,
    Optional<StoppedServices> stopped,
    Optional<Instant> gatewayStoppedAt)
    implements EngineHolderBuilder.With {
  public static EngineHolder running(
      NodeId node, Epoch epoch, boolean stamped, ImmutableSet<NodeId> inStep) {
    return new EngineHolder(
        node,
        epoch,
        stamped,
        false,
        Optional.empty(),
        inStep,
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public EngineHolder ended(boolean cleanly, Optional<StateStamp> snapshot) {
    return with()
        .stamped(stamped || snapshot.isPresent())
        .endedCleanly(endedCleanly || cleanly)
        .last(last.or(() -> snapshot))
        .build();
  }

  /** Whether the record proves that the snapshot has all that the engine wrote. */
  public boolean isWholeIn(StateStamp stamp) {
    return last.filter(end -> end.epoch().equals(stamp.epoch()))
        .filter(end -> end.sequence() <= stamp.sequence())
        .filter(end -> !stamp.begunAt().isBefore(end.begunAt()))
        .isPresent();
  }
}
