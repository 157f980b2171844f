package io.understudy.node.supervisor.task;

import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.ResultSnapshotBuilder;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.host.Bridges;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Processes;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Timers;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Listing;
import io.understudy.node.supervisor.model.OwnerCommand;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Unit;
import io.understudy.node.supervisor.rules.OwnerRules;
import io.understudy.node.supervisor.rules.UnitParts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Gathers one snapshot. Each question starts a program, so it asks only what can matter. */
record Prober(ProgramRunner runner, Task.Probe probe) {
  private Declaration declared() {
    return probe.declared();
  }

  Result.Snapshot run() throws HostException {
    boolean isRecorded = new RunFolder(declared().run()).wanted().toFile().exists();
    if (probe.notesTimerRuns()) {
      new Timers(runner, declared()).noteRuns();
    }
    Docker docker = new Docker(runner);
    Systemd systemd = new Systemd(runner, declared());
    List<OwnerCommand> commands = new ArrayList<>();
    Listing listing = list(docker, commands);
    boolean mayBeGone =
        probe
            .watched()
            .filter(plan -> OwnerRules.mayBeGone(listing.containers(), plan))
            .isPresent();
    List<Part> units = declared().isGateway() ? neededUnits(systemd) : systemd.parts();
    List<Result.UnitEnd> ends =
        declared().isGateway() ? firstEnd(systemd, units) : allEnds(systemd, units);
    return ResultSnapshotBuilder.builder()
        .isRecorded(isRecorded)
        .listing(listing)
        .commands(List.copyOf(commands))
        .networks(mayBeGone ? docker.networks() : Optional.empty())
        .mayHavePruned(mayBeGone && docker.mayHavePruned())
        .isSettled(
            !(probe.asksForSystemState() || mayBeGone || !ends.isEmpty()) || systemd.isSettled())
        .isOffBridge(
            probe.bridge().filter(name -> Bridges.isLost(docker, declared(), name)).isPresent())
        .units(units)
        .unitEnds(ends)
        .startedAgain(declared().isGateway() ? startedAgain(systemd, ends) : List.of())
        .build();
  }

  /** A command may end, or begin, while the containers are listed. */
  private Listing list(Docker docker, List<OwnerCommand> commands) throws HostException {
    if (declared().compose().isEmpty()) {
      return Listing.EMPTY;
    }
    Path file = declared().compose().get();
    Optional<Listing> cached = probe.cached();
    if (cached.isPresent() && (probe.trustsCache() || docker.confirms(cached.get(), declared()))) {
      return cached.get();
    }
    commands.addAll(Processes.ownerCommands(Processes.all(), file));
    Listing listing = docker.list(declared(), probe.projects());
    commands.addAll(Processes.ownerCommands(Processes.all(), file));
    docker.dropRestartPolicies(listing.coveredBy(declared()));
    return listing;
  }

  /** Leaves out the units that the running gateway has long gone on without. */
  private List<Part> neededUnits(Systemd systemd) throws HostException {
    List<Part> parts = systemd.parts();
    if (probe.unitsSince().isEmpty() || !Part.any(parts, Part.State.DOWN)) {
      return parts;
    }
    List<Unit> units = systemd.show(UnitParts.END_PROPERTIES, declared().units());
    Duration begun = Collections.min(probe.unitsSince().values());
    List<String> unmissed = UnitParts.unmissed(units, begun, Clocks.monotonic());
    return Copies.without(parts, part -> unmissed.contains(part.name()));
  }

  private List<String> namesOf(List<Part> units, Part.State... states) {
    return units.stream()
        .filter(part -> List.of(states).contains(part.state()))
        .map(Part::name)
        .filter(probe.unitsSince()::containsKey)
        .toList();
  }

  private boolean wasRequested(Systemd systemd, String unit) throws HostException {
    return systemd.wasStoppedByOwner(
        unit, probe.unitsSince().getOrDefault(unit, Clocks.monotonic()));
  }

  private List<Result.UnitEnd> allEnds(Systemd systemd, List<Part> units) throws HostException {
    List<Result.UnitEnd> ends = new ArrayList<>();
    for (String unit : namesOf(units, Part.State.DOWN)) {
      boolean byRequest = !declared().timers().contains(unit) && wasRequested(systemd, unit);
      ends.add(new Result.UnitEnd(unit, byRequest, true));
    }
    return ends;
  }

  /** systemd or a script may stop the other units after the first one. */
  private List<Result.UnitEnd> firstEnd(Systemd systemd, List<Part> units) throws HostException {
    List<Unit> ending =
        systemd.show(
            "Id,Job,ActiveExitTimestampMonotonic",
            namesOf(units, Part.State.DOWN, Part.State.STOPPING));
    if (ending.isEmpty()) {
      return List.of();
    }
    Unit first = Collections.min(ending, Comparator.comparing(unit -> unit.moment("ActiveExit")));
    boolean byRequest = first.hasJob() || wasRequested(systemd, first.id());
    return List.of(
        new Result.UnitEnd(first.id(), byRequest, ending.stream().noneMatch(Unit::hasJob)));
  }

  private List<String> startedAgain(Systemd systemd, List<Result.UnitEnd> ends)
      throws HostException {
    Optional<String> stopped =
        probe
            .stoppedUnit()
            .or(() ->
                ends.stream()
                    .filter(Result.UnitEnd::byRequest)
                    .map(Result.UnitEnd::unit)
                    .findFirst());
    return stopped.isPresent() && systemd.wasAskedToStartAgain(stopped.get())
        ? List.of(stopped.get())
        : List.of();
  }
}
