package io.understudy.node.supervisor.sim;

import static java.util.stream.Collectors.toSet;

import io.understudy.node.supervisor.core.Observation;
import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.ResultSnapshotBuilder;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.model.Bridge;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Listing;
import io.understudy.node.supervisor.model.OwnerCommand;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The lanes of one supervisor: what each task does to the played host, and how long that takes. */
final class PlayedTasks {
  private static final Result DONE = new Result.Done();
  private static final Result SILENT = new Result.Failed("it does not answer", false);

  /** How long a program waits for Docker or systemd. */
  private static final long PATIENCE = 4_000;

  private static final long BUSY_DELAY_MAX = 400;

  private final World world;
  private final Host host;
  private final Consumer<Observation> mailbox;
  private final Set<Long> running = new HashSet<>();

  PlayedTasks(World world, Consumer<Observation> mailbox) {
    this.world = world;
    this.host = world.host;
    this.mailbox = mailbox;
  }

  /** Its programs end with the process. */
  void end() {
    running.clear();
  }

  void cancel(long number) {
    world.after(1, 30, () -> finish(number, Result.Failed.TIMED_OUT));
  }

  private void finish(long number, Result result) {
    if (running.remove(number)) {
      world.after(0, 20, () -> mailbox.accept(new Observation.Finished(number, result)));
    }
  }

  private void finishAtHostsPace(long number, Result result) {
    if (world.scenario.isBusy()) {
      step(number, 0, BUSY_DELAY_MAX, () -> finish(number, result));
    } else {
      finish(number, result);
    }
  }

  void begin(long number, Task task) {
    running.add(number);
    world.at(world.now() + task.limit().toMillis(), () -> finish(number, Result.Failed.TIMED_OUT));
    long run = world.daemon.lastRun();
    step(number, 1, 15, () -> play(number, task, run));
  }

  /** The next step of a task, unless that is over by then. */
  private void step(long number, long min, long max, Runnable action) {
    world.after(
        min,
        max,
        () -> {
          if (running.contains(number)) {
            action.run();
          }
        });
  }

  private void play(long number, Task task, long run) {
    switch (task) {
      case Task.Probe probe -> probe(number, probe);
      case Task.Scan scan -> finishAtHostsPace(number, scan(scan));
      case Task.Terminate terminate -> {
        host.boxes.stream()
            .filter(each -> terminate.processes().contains(each.pid))
            .forEach(host::terminate);
        withProcesses(terminate.containers()).forEach(host::terminate);
        finish(number, DONE);
      }
      case Task.Kill kill -> {
        List<Box> hit = kill.units().isEmpty() ? withProcesses(kill.containers()) : living();
        hit.forEach(each -> host.exit(each, 137));
        finishAtHostsPace(number, new Result.Killed(!hit.isEmpty()));
      }
      case Task.Prepare _ ->
          afterFiles(number, () -> finish(number, prepared(world.scenario.plan())));
      case Task.Up up -> afterFiles(number, () -> up(number, up, run));
      case Task.StopContainers _ -> ask(number, () -> stopContainers(number));
      case Task.SignalContainers signal ->
          command(
              number,
              DONE,
              () ->
                  host.named(signal.names())
                      .forEach(signal.signal().equals("KILL") ? host::kill : host::terminate));
      case Task.RemoveContainers remove ->
          command(number, DONE, () -> host.named(remove.names()).forEach(host::remove));
      case Task.StartUnits start ->
          command(
              number,
              new Result.UnitsStarted(List.of()),
              () -> startUnit(start.left().isEmpty(), run));
      case Task.RestartUnit _ -> command(number, DONE, () -> startUnit(true, run));
      case Task.StopUnits _ ->
          command(number, DONE, () -> living().forEach(each -> host.stop(each, 90_000, () -> {})));
      case Task.KillUnits _ -> command(number, DONE, () -> living().forEach(host::kill));
      case Task.Resolve _ -> finish(number, new Result.Resolved(List.of(), List.of()));
      case Task.AwaitStopCommand _ -> {}
      case Task.Report _, Task.EndOwnersEngine _, Task.RecordAdoption _ ->
          throw new IllegalArgumentException("not played: " + task);
    }
  }

  private List<Box> living() {
    return host.boxes.stream().filter(each -> each.pid != 0).toList();
  }

  private List<Box> withProcesses(List<ContainerProcess> containers) {
    return host.named(containers.stream().map(ContainerProcess::id).toList()).stream()
        .filter(each -> each.pid != 0)
        .toList();
  }

  /** A question, which fails if no answer comes in time. */
  private void ask(long number, Runnable then) {
    long limit = world.now() + PATIENCE;
    if (host.hangsUntil() > limit) {
      world.at(limit, () -> finish(number, SILENT));
    } else {
      host.request(() -> step(number, 0, 1, then));
    }
  }

  /** Its program gives up on a hang, and then nothing of it happens. */
  private void command(long number, Result result, Runnable effect) {
    ask(
        number,
        () -> {
          effect.run();
          finish(number, result);
        });
  }

  /** Compose takes its time to start, and reads the owner's files. */
  private void afterFiles(long number, Runnable then) {
    long wait = Math.max(0, host.filesHangUntil - world.now());
    step(number, wait + 100, wait + 900, then);
  }

  private Result.ProcessScan scan(Task.Scan scan) {
    List<Result.Found> found =
        withProcesses(scan.searched()).stream()
            .map(each ->
                new Result.Found(
                    ContainerProcess.ofId(each.id).withPid(each.pid),
                    Duration.ofMillis(world.now() - each.spawnedAt),
                    each.isBeingCreated,
                    scan.findsGateways() && each.runs() && !each.isHook
                        ? List.of(each.pid)
                        : List.of()))
            .toList();
    List<Long> pids = living().stream().map(each -> each.pid).toList();
    return new Result.ProcessScan(
        found,
        scan.own().map(ContainerProcess::pid).filter(pids::contains).isPresent(),
        false,
        scan.watched().stream().filter(pids::contains).toList());
  }

  private void probe(long number, Task.Probe probe) {
    if (probe.cached().isPresent() && probe.trustsCache()) {
      finish(number, snapshot(probe, probe.cached().get(), List.of()));
      return;
    }
    List<OwnerCommand> before = world.owner.commands();
    ask(number, () -> inspect(number, probe, before));
  }

  /** Docker shows a container only after a start of it that is under way. */
  private void inspect(long number, Task.Probe probe, List<OwnerCommand> before) {
    if (host.boxes.stream().anyMatch(each -> each.isBeingCreated)) {
      step(number, 10, 20, () -> inspect(number, probe, before));
      return;
    }
    List<Box> shown =
        host.boxes.stream()
            .filter(each -> !world.scenario.hasUnits() && (!each.isHook || each.runs()))
            .toList();
    Set<String> running = shown.stream().filter(Box::runs).map(each -> each.id).collect(toSet());
    Optional<Listing> confirmed = probe.cached().filter(cached -> cached.running().equals(running));
    Listing listing =
        confirmed.orElse(new Listing(shown.stream().map(Box::inspected).toList(), running));
    Result snapshot = snapshot(probe, listing, Copies.with(before, world.owner.commands()));
    for (Box box : confirmed.isPresent() ? List.<Box>of() : shown) {
      if (box.hasPolicy) {
        box.hasPolicy = false;
        host.report("update", box);
      }
    }
    step(number, 1, 150, () -> finish(number, snapshot));
  }

  private Result.Snapshot snapshot(Task.Probe probe, Listing listing, List<OwnerCommand> commands) {
    String unit = world.scenario.program();
    Optional<Box> box = host.find(unit).filter(_ -> world.scenario.hasUnits());
    boolean runs = box.filter(each -> each.pid != 0).isPresent();
    long requestedAt = box.map(each -> each.stopRequestedAt).orElse(Box.NEVER);
    Part part = unitPart(unit, box);
    boolean isEnding =
        part.isDown() || (world.scenario.isGateway() && part.state() == Part.State.STOPPING);
    return ResultSnapshotBuilder.builder()
        .isRecorded(world.supervisor.files().isWanted())
        .listing(listing)
        .commands(world.scenario.hasUnits() ? List.of() : commands)
        .networks(Optional.of(List.of("default")))
        .isSettled(true)
        .units(world.scenario.hasUnits() ? List.of(part) : List.of())
        .unitEnds(
            Optional.ofNullable(probe.unitsSince().get(unit))
                .filter(_ -> isEnding)
                .map(since -> new Result.UnitEnd(unit, requestedAt > since.toMillis(), !runs))
                .stream()
                .toList())
        .startedAgain(
            box.filter(each -> each.wasAskedToStartAgain).map(_ -> unit).stream().toList())
        .build();
  }

  private static Part unitPart(String unit, Optional<Box> box) {
    if (box.isPresent() && box.get().pid != 0) {
      return box.get().stopRequestedAt == Box.NEVER
          ? Part.HEALTHY
          : new Part(Part.State.STOPPING, unit, "is stopping");
    }
    return box.isPresent() && box.get().hasRestartJob
        ? new Part(Part.State.STARTING, unit, "waits for another unit")
        : Part.down(Part.Remedy.RESTART_UNIT, unit, "has ended");
  }

  static Result prepared(Plan plan) {
    return new Result.Prepared(
        plan,
        plan.services(),
        new Result.ComposeCall(true, List.of(), Map.of()),
        Map.of(),
        Bridge.NONE);
  }

  private void startUnit(boolean isWanted, long run) {
    String unit = world.scenario.program();
    if (isWanted) {
      host.start(
          host.find(unit).orElseGet(() -> host.create(unit, false)),
          Box.Starter.NODE,
          run,
          _ -> {});
    }
  }

  private void up(long number, Task.Up up, long run) {
    host.request(() ->
        step(
            number,
            0,
            1,
            () -> {
              host.named(up.leftovers()).stream()
                  .filter(each -> each.pid == 0)
                  .forEach(host::remove);
              Stream.concat(up.createdOnly().stream(), up.services().stream())
                  .filter(service -> host.find(service).isEmpty())
                  .forEach(service -> host.create(service, false));
              startInOrder(
                  number,
                  world.scenario.services().stream().filter(up.services()::contains).toList(),
                  run);
            }));
  }

  /** Docker completes the start that it has been asked for. The next one needs Compose. */
  private void startInOrder(long number, List<String> services, long run) {
    Optional<Box> next = services.stream().findFirst().flatMap(host::find);
    if (next.isEmpty()) {
      finish(number, services.isEmpty() ? DONE : new Result.Failed("no such container", false));
      return;
    }
    Box box = next.get();
    Runnable rest = () -> startInOrder(number, services.subList(1, services.size()), run);
    host.requestStart(() ->
        host.start(
            box,
            Box.Starter.NODE,
            run,
            hasStarted -> {
              if (hasStarted) {
                step(number, 1, 300, () -> awaitCondition(number, box, services.size() > 1, rest));
              } else {
                finish(number, new Result.Failed("its start has failed", false));
              }
            }));
  }

  private void awaitCondition(long number, Box box, boolean isAwaited, Runnable then) {
    if (!isAwaited || !box.service.equals(Host.MIGRATION)) {
      then.run();
    } else if (box.pid != 0) {
      step(number, 100, 500, () -> awaitCondition(number, box, true, then));
    } else if (box.exitCode == 0) {
      then.run();
    } else {
      finish(number, new Result.Failed("migrate didn't complete successfully", false));
    }
  }

  private void stopContainers(long number) {
    host.boxes.forEach(each -> each.hasPolicy = false);
    afterFiles(
        number,
        () -> stopInOrder(number, host.boxes.stream().filter(Box::runs).toList().reversed()));
  }

  private void stopInOrder(long number, List<Box> boxes) {
    if (boxes.isEmpty()) {
      finish(number, DONE);
    } else {
      Runnable rest =
          () -> step(number, 1, 20, () -> stopInOrder(number, boxes.subList(1, boxes.size())));
      host.request(() -> host.stop(boxes.getFirst(), Scenario.STOP_TIMEOUT, rest));
    }
  }
}
