package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.model.Bridge;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Listing;
import io.understudy.node.supervisor.model.OwnerCommand;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How a {@link Task} has ended. */
public sealed interface Result {
  record Done() implements Result {}

  /** {@code wasInterrupted} says that it was killed, so that it may have done some of its work. */
  record Failed(String sentence, boolean wasInterrupted) implements Result {
    public static final Failed TIMED_OUT = new Failed("it has not ended in time", true);
  }

  /**
   * What Docker and systemd report. A listing shows restart policies as they were before the probe.
   *
   * @param isRecorded the run's folder still says that the run is wanted
   * @param commands the owner's, before or after the listing. Empty beside a cached listing
   * @param networks all that Docker has. Only if the project may be gone, and Docker says
   * @param mayHavePruned only then, too
   * @param isSettled the host neither boots nor shuts down. True if nothing depends on that
   * @param startedAgain the units that were asked to start after their end
   */
  @RecordBuilder
  record Snapshot(
      boolean isRecorded,
      Listing listing,
      List<OwnerCommand> commands,
      Optional<List<String>> networks,
      boolean mayHavePruned,
      boolean isSettled,
      boolean isOffBridge,
      List<Part> units,
      List<UnitEnd> unitEnds,
      List<String> startedAgain)
      implements Result {}

  /**
   * Why a unit is down. Of a gateway's units, only the one that has ended first is explained.
   *
   * @param isOver systemd is no longer working on that request
   */
  record UnitEnd(String unit, boolean byRequest, boolean isOver) {}

  /**
   * What the kernel shows.
   *
   * @param isOwnAlive the very start of the container that the node has made
   * @param isOwnPreparing that container has no process that could be IB Gateway
   * @param watched those of the watched processes that still run
   */
  record ProcessScan(
      List<Found> containers, boolean isOwnAlive, boolean isOwnPreparing, List<Long> watched)
      implements Result {}

  /**
   * A container that has processes.
   *
   * @param process with the first of them
   * @param isBeingCreated the runtime still sets it up, and a signal would make its start fail
   * @param gateways the processes to ask for a logout; none if its first process does that
   */
  record Found(
      ContainerProcess process, Duration age, boolean isBeingCreated, List<Long> gateways) {}

  /**
   * The project as the owner's files give it.
   *
   * @param defined the services of all profiles
   * @param jobVariables what the timers' jobs need to find the same override
   */
  record Prepared(
      Plan plan,
      List<String> defined,
      ComposeCall compose,
      Map<String, String> jobVariables,
      Bridge bridge)
      implements Result {}

  /** How to run Compose with the override. */
  record ComposeCall(boolean isModern, List<Path> files, Map<String, String> variables) {}

  /** With a sentence for each job that was due before the start, and will not run. */
  record UnitsStarted(List<String> skippedJobs) implements Result {}

  record Killed(boolean anyProcess) implements Result {}

  record Named(List<String> services) implements Result {}

  /**
   * The services that the owner's {@code up} starts.
   *
   * @param controlled those that follow the leader
   */
  record Resolved(List<String> services, List<String> controlled) implements Result {}

  record Answered(Answer answer) implements Result {}
}
