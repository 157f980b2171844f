package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Listing;
import io.understudy.node.supervisor.model.Plan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Work that may block. It runs on a lane, and ends in a {@link Result}. */
public sealed interface Task {
  /** For a few questions, each of which gets 4 s. */
  Duration USUAL_LIMIT = Duration.ofSeconds(10);

  /** After this time the task has failed, and its programs are killed. */
  default Duration limit() {
    return USUAL_LIMIT;
  }

  /** Docker or systemd may complete it after its caller is gone. */
  sealed interface Starting extends Task {}

  /** It must be over before anything is started. */
  sealed interface Ending extends Task {}

  /**
   * Asks Docker and systemd, and takes restart policies away. Ends in a {@link Result.Snapshot}.
   *
   * @param cached a listing that no event has outdated
   * @param trustsCache Docker need not confirm that listing
   * @param projects the names that the project is known by
   * @param watched the plan of a project whose {@code down} is watched for
   * @param bridge the network that should be the bridge
   * @param unitsSince the units whose end after that moment is to be explained
   * @param stoppedUnit the gateway's unit that its owner has stopped
   */
  @RecordBuilder
  record Probe(
      Declaration declared,
      Optional<Listing> cached,
      boolean trustsCache,
      List<String> projects,
      Optional<Plan> watched,
      Optional<String> bridge,
      Map<String, Duration> unitsSince,
      Optional<String> stoppedUnit,
      boolean asksForSystemState,
      boolean notesTimerRuns)
      implements Task {}

  /**
   * Asks only the kernel. Ends in a {@link Result.ProcessScan}.
   *
   * @param searched the containers whose processes are searched for
   * @param own the gateway's container that the node has started
   * @param watched processes that were asked to end
   * @param findsGateways whether to search for IB Gateway among the processes
   */
  record Scan(
      List<ContainerProcess> searched,
      Optional<ContainerProcess> own,
      List<Long> watched,
      boolean findsGateways)
      implements Task {}

  /**
   * Reads the owner's files, and writes the override. Ends in a {@link Result.Prepared}.
   *
   * @param beginsRun it first undoes an interrupted sync, and makes the network
   */
  record Prepare(Declaration declared, boolean beginsRun) implements Task {
    @Override
    public Duration limit() {
      return Duration.ofMinutes(beginsRun ? 12 : 2);
    }
  }

  /**
   * Compose's {@code up}. It keeps the conditions of {@code depends_on} among these services.
   *
   * @param leftovers containers to remove first
   * @param createdOnly services that get a container, so that their owner can start them
   * @param namesServices false if these are all that Compose starts by itself
   */
  @RecordBuilder
  record Up(
      Declaration declared,
      Result.ComposeCall compose,
      List<String> leftovers,
      List<String> createdOnly,
      List<String> services,
      boolean namesServices,
      boolean startsDependencies,
      boolean recreates,
      Duration limit)
      implements Starting {}

  /** Ends in {@link Result.UnitsStarted}. The units in {@code left} stay stopped. */
  record StartUnits(Declaration declared, List<String> left) implements Starting {
    @Override
    public Duration limit() {
      return Duration.ofMinutes(2);
    }
  }

  /** {@code alone} leaves out what the unit requires. */
  record RestartUnit(Declaration declared, String unit, boolean alone) implements Starting {}

  /** Does not wait for their end. */
  record StopUnits(Declaration declared, boolean notesTimerRuns) implements Ending {}

  record KillUnits(Declaration declared) implements Ending {}

  /** Stops an engine's containers in Compose's order. Fails if Docker does not answer. */
  record StopContainers(Declaration declared, List<String> projects, Duration limit)
      implements Ending {}

  /** Through Docker, for containers whose processes the kernel does not show. */
  record SignalContainers(List<String> names, String signal) implements Ending {}

  record RemoveContainers(List<String> names) implements Ending {}

  /** Without Docker: SIGTERM for these processes, and each container's own signal to stop. */
  record Terminate(List<Long> processes, List<ContainerProcess> containers) implements Ending {}

  /** Without Docker or systemd. Ends in {@link Result.Killed}. */
  record Kill(List<ContainerProcess> containers, List<String> units) implements Ending {}

  /** Waits for the owner's {@code stop} of one of these services. Ends in {@link Result.Named}. */
  record AwaitStopCommand(Declaration declared, List<String> services) implements Task {
    @Override
    public Duration limit() {
      return Duration.ofMinutes(1);
    }
  }

  /** Ends in {@link Result.Resolved}. */
  record Resolve(Declaration declared) implements Task {
    @Override
    public Duration limit() {
      return Duration.ofMinutes(1);
    }
  }

  /** Finds the answer to a request that decides nothing. Ends in {@link Result.Answered}. */
  record Report(long connection, Request request, Declaration declared) implements Task {
    @Override
    public Duration limit() {
      return Duration.ofMinutes(1);
    }
  }

  /** Has the supervisor of the gateway's engine end what its owner had started. */
  record EndOwnersEngine(long connection, Declaration declared) implements Task {
    @Override
    public Duration limit() {
      return Duration.ofMinutes(10);
    }
  }

  /** Records that the gateway is the node's from now on. */
  record RecordAdoption(long connection, Declaration declared) implements Task {}
}
