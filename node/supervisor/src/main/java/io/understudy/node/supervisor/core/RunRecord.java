package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Declaration;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the run's folder has. From this alone, another process can end the run.
 *
 * @param started the declaration of the run, until its end was seen
 * @param permitsStarts Docker may start the containers that have the shared override
 * @param own the gateway's container that the node has started
 * @param deadline when the run must have been killed
 * @param wasCleared this host has had a stop since its boot
 * @param endedAt when the gateway's last container was seen to end
 */
@RecordBuilder
public record RunRecord(
    Optional<Declaration> started,
    boolean isWanted,
    boolean isStarting,
    boolean permitsStarts,
    Map<String, String> variables,
    List<String> crashed,
    Optional<ContainerProcess> own,
    List<ContainerProcess> containers,
    Optional<Duration> deadline,
    boolean isUnsure,
    boolean isUnconfirmed,
    boolean wasCleared,
    Optional<Duration> endedAt,
    Optional<OwnersStop> ownersStop)
    implements RunRecordBuilder.With {
  /** The gateway's container or unit that its owner has stopped. */
  public record OwnersStop(String subject, Instant at) {}

  public static String failureIn(Path folder) {
    return folder + " cannot be written (free some space in /run)";
  }

  static RunRecord of(RunState state) {
    Stage stage = state.stage();
    Run run = state.run();
    Declaration declared = state.installation().declared();
    return new RunRecord(
        Optional.of(run.declared()).filter(_ -> stage.hasRun()),
        stage.isWanted() && !run.awaitsFirstHold(),
        stage == Stage.STARTING,
        declared.sharedOverride().isPresent() && (stage.isWanted() || state.clients().isLeading()),
        run.variables(),
        run.crashed(),
        run.own().map(Run.OwnContainer::process),
        state.inventory().processes(),
        stage.hasRun() ? run.deadline(state.stop()).map(RunRecord::rounded) : Optional.empty(),
        state.doubt().isUnsure() || state.tasks().has(Task.Up.class),
        state.doubt().isUnconfirmed(),
        state.guard().wasCleared(),
        state.guard().endedAt(),
        state.gatewayOwner().reportedStop());
  }

  /**
   * Most renewals repeat the same end of the lease, a few milliseconds apart, and need no write.
   */
  private static Duration rounded(Duration deadline) {
    return deadline.minusNanos(Math.floorMod(deadline.toNanos(), Duration.ofMillis(250).toNanos()));
  }
}
