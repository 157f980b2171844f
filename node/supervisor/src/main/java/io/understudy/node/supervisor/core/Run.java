package io.understudy.node.supervisor.core;

import static java.util.function.Predicate.not;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One run of the engine or the gateway.
 *
 * @param starter the connection that has started it
 * @param variables what the engine's units are told, with the epoch
 * @param heldUntil until when a gateway may run, or waits for its first hold. Empty once the run is
 *     fenced, and for an engine
 * @param inherited the deadline that a former supervisor has recorded
 * @param task the one that the step waits for, or the first probe that counts
 * @param earlier {@link Container#start} of each container that had ended before the start
 * @param crashed the services that are told that their handover was unclean
 */
@RecordBuilder
record Run(
    Declaration declared,
    Optional<Long> starter,
    Now begun,
    Map<String, String> variables,
    Optional<Duration> heldUntil,
    Optional<Duration> inherited,
    Step step,
    long task,
    Optional<Result.Prepared> prepared,
    Optional<Result.Failed> failure,
    List<String> earlier,
    Optional<OwnContainer> own,
    List<String> crashed,
    List<String> skippedJobs)
    implements RunBuilder.With {
  /** The steps of a start, in their order. */
  enum Step {
    RECORD,
    /** A gateway waits for its first hold. Nothing runs yet, so a busy host may take its time. */
    HOLD,
    /** Whether the owner is taking the project down, before its network is made again. */
    CHECK,
    PREPARE,
    /** The same at the last moment. */
    RECHECK,
    UP,
    CONFIRM,
    START_UNITS,
    DONE
  }

  /**
   * The gateway's container that the node has started.
   *
   * @param since when it was found. A later start of that container is not the node's
   */
  record OwnContainer(ContainerProcess process, Instant since, boolean hasEnded) {}

  static Run of(Declaration declared, Map<String, String> variables, Now now) {
    return new Run(
        declared,
        Optional.empty(),
        now,
        variables,
        Optional.empty(),
        Optional.empty(),
        Step.RECORD,
        0,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        List.of(),
        List.of());
  }

  static Run restore(Declaration declared, RunRecord record, Now now) {
    return of(declared, record.variables(), now)
        .withInherited(record.deadline())
        .withStep(record.isStarting() || record.isUnsure() ? Step.UP : Step.DONE)
        .withOwn(
            record
                .own()
                .filter(_ -> record.started().isPresent())
                .map(process -> new OwnContainer(process, now.wall(), false)))
        .withCrashed(record.crashed());
  }

  long epoch() {
    return EngineEnvironment.of(variables).epoch();
  }

  boolean awaitsFirstHold() {
    return heldUntil.isPresent() && step.compareTo(Step.HOLD) <= 0;
  }

  boolean isStartedBy(long connection) {
    return starter.equals(Optional.of(connection));
  }

  /** The node's container, until it was seen to end. */
  Optional<ContainerProcess> livingOwn() {
    return own.filter(not(OwnContainer::hasEnded)).map(OwnContainer::process);
  }

  /** When it is killed, unless its hold is renewed. */
  Optional<Duration> deadline(Optional<Stop> stop) {
    return Stream.of(
            heldUntil.map(end -> end.plus(declared.fenceTimeout())),
            stop.map(Stop::killAt),
            inherited)
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder());
  }

  /** Whether Docker's event at that time is a late one of an earlier run. The clock may be set. */
  boolean beganAfter(Instant event, Now now) {
    return event.isBefore(begun.wall()) && !now.wall().isBefore(begun.wall());
  }
}
