package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.rules.OwnerStops;
import io.understudy.node.supervisor.rules.Restarts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The single services and units of an engine.
 *
 * @param epoch that of this process's last start
 * @param recorded what the next start leaves out
 * @param files the plan that the owner's files give now
 * @param signalledByDeployment those that Docker has signalled for a deployment, and when that was
 *     last at work
 * @param replacedAt when the node has removed the replacement that an interrupted command had left
 * @param toBeReplaced the ids of the containers that the node has asked Compose to replace
 * @param unitsSeenAlive since the start
 * @param unitsJudgedAt each end is judged once, because the failure that explains it may pass
 * @param firstProbes by service, the first probe after its last start. An earlier one may miss that
 * @param recovering those whose restart after a crash has not succeeded yet
 * @param resumed those that an operator has asked to start again
 * @param waitsSince since when a replacement waits for a job of the owner's
 * @param strayedAt when the owner's Compose was last seen to run containers on this standby
 */
@RecordBuilder
record Services(
    Optional<Long> epoch,
    Optional<Request.Leave> recorded,
    Optional<Plan> files,
    OwnerStops stops,
    Map<String, Duration> signalledByDeployment,
    Map<String, Instant> replacedAt,
    List<String> toBeReplaced,
    List<String> unitsSeenAlive,
    Map<String, Duration> unitsJudgedAt,
    Restarts restarts,
    List<Restart> underWay,
    Map<String, Long> firstProbes,
    List<String> recovering,
    List<String> resumed,
    Optional<Duration> waitsSince,
    Optional<Duration> strayedAt)
    implements ServicesBuilder.With {
  static final Services NONE =
      new Services(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          OwnerStops.NONE,
          Map.of(),
          Map.of(),
          List.of(),
          List.of(),
          Map.of(),
          Restarts.NONE,
          List.of(),
          Map.of(),
          List.of(),
          List.of(),
          Optional.empty(),
          Optional.empty());

  /**
   * One command that brings these parts back.
   *
   * @param task the one that the step waits for, or the first probe that counts
   */
  record Restart(List<Part> parts, Step step, long task, Optional<Result.Prepared> prepared) {
    enum Step {
      QUEUED,
      CHECK,
      PREPARE,
      RECHECK,
      START
    }

    List<String> services() {
      return parts.stream().map(Part::name).toList();
    }

    Part.Remedy remedy() {
      return parts.getFirst().remedy();
    }

    /** Whether it may also start or remove the containers of other services. */
    boolean touchesOthers() {
      return parts.getFirst().isMadeByHand() || remedy() == Part.Remedy.START_CONTAINER;
    }
  }

  /** For a new run. */
  Services begin(long newEpoch) {
    OwnerStops left =
        recorded.map(leave -> stops.begin(leave.services(), leave.at())).orElse(OwnerStops.NONE);
    return NONE.withEpoch(Optional.of(newEpoch)).withStops(left);
  }

  List<String> stopped() {
    return List.copyOf(stops.stopped().keySet());
  }

  List<String> restarting() {
    return underWay.stream().flatMap(each -> each.services().stream()).toList();
  }
}
