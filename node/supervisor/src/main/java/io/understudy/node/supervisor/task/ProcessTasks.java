package io.understudy.node.supervisor.task;

import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Processes;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.OwnerCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The tasks that need only the kernel. */
final class ProcessTasks {
  private static final Duration SEARCH_EVERY = Duration.ofMillis(25);

  /** A new process has its parent's name at first. */
  private static final int READINGS = 4;

  private ProcessTasks() {}

  static Result.ProcessScan scan(Task.Scan scan) {
    List<Result.Found> found =
        Processes.firstOf(scan.searched()).stream()
            .map(first ->
                new Result.Found(
                    first,
                    Processes.age(first.pid()),
                    Processes.isRuntime(first.pid()),
                    scan.findsGateways() && !Processes.logsOutAtSignal(first.pid())
                        ? Processes.gatewaysBelow(first.pid())
                        : List.of()))
            .toList();
    boolean isPreparing =
        scan.findsGateways() && scan.own().filter(ProcessTasks::lacksGateway).isPresent();
    // Last, so that a container which has ended meanwhile counts as neither own nor preparing.
    boolean isOwnAlive = scan.own().filter(Processes::isAlive).isPresent();
    return new Result.ProcessScan(
        found,
        isOwnAlive,
        isPreparing && isOwnAlive,
        scan.watched().stream().filter(Processes::runs).toList());
  }

  private static boolean lacksGateway(ContainerProcess container) {
    return container.showsItsProcesses()
        && Processes.showsChildren(container.pid())
        && Processes.gatewaysBelow(container.pid()).isEmpty();
  }

  static void terminate(Task.Terminate terminate) {
    Processes.send("TERM", terminate.processes());
    Processes.askToStop(terminate.containers());
  }

  static Result kill(Task.Kill kill) {
    boolean inContainers = Processes.kill(kill.containers());
    return new Result.Killed(Systemd.killProcesses(kill.units()) || inContainers);
  }

  static Result awaitStopCommand(Task.AwaitStopCommand await, ProgramRunner runner) {
    Path compose = await.declared().compose().orElseThrow();
    Map<Long, Integer> readings = new HashMap<>();
    List<String> named = List.of();
    while (named.isEmpty() && !runner.isCancelled()) {
      Set<Long> all = Set.copyOf(Processes.all());
      readings.keySet().retainAll(all);
      List<Long> young =
          all.stream().filter(pid -> readings.merge(pid, 1, Integer::sum) <= READINGS).toList();
      List<OwnerCommand> commands = Processes.ownerCommands(young, compose);
      named =
          await.services().stream()
              .filter(service -> commands.stream().anyMatch(command -> command.stops(service)))
              .toList();
      Clocks.pause(SEARCH_EVERY);
    }
    return new Result.Named(named);
  }
}
