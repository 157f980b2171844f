package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.supervisor.rules.StopEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What the owner has done to the node's gateway.
 *
 * @param subject the id of the node's container, or the unit that its owner has stopped
 * @param signalledAt when Docker or systemd has signalled it
 * @param suspicion until a listing has judged that stop
 * @param isReported the daemon has been told of the stop
 */
@RecordBuilder
record GatewayOwner(
    Optional<String> subject,
    Optional<Duration> signalledAt,
    Optional<StopEvent> suspicion,
    Optional<Instant> stoppedAt,
    boolean isReported,
    Optional<Instant> restartedAt)
    implements GatewayOwnerBuilder.With {
  static final GatewayOwner NONE = restore(Optional.empty());

  static GatewayOwner restore(Optional<RunRecord.OwnersStop> stop) {
    return new GatewayOwner(
        stop.map(RunRecord.OwnersStop::subject),
        Optional.empty(),
        Optional.empty(),
        stop.map(RunRecord.OwnersStop::at),
        stop.isPresent(),
        Optional.empty());
  }

  /** The daemon would take the silence of a new process for the end of that stop. */
  Optional<RunRecord.OwnersStop> reportedStop() {
    return stoppedAt
        .filter(_ -> isReported)
        .map(at -> new RunRecord.OwnersStop(subject.orElseThrow(), at));
  }

  GatewayOwner withoutStop() {
    return withSuspicion(Optional.empty()).withStoppedAt(Optional.empty()).withIsReported(false);
  }

  GatewayOwner restarted(Instant at) {
    return withoutStop().withRestartedAt(Optional.of(at));
  }
}
