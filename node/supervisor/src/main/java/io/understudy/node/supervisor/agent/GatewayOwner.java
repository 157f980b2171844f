package io.understudy.node.supervisor.agent;

import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.OwnerAct;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Unit;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.OwnerRules;
import io.understudy.node.supervisor.rules.OwnerStops;
import io.understudy.node.supervisor.rules.UnitParts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds out whether the owner has stopped or restarted the node's gateway. Any thread. */
final class GatewayOwner {
  /** Longer than any usual {@code stop_grace_period}. */
  private static final Duration STOPPING_MAX = Duration.ofMinutes(2);

  private final Run run;
  private final ContainerWatch containers;
  private final OwnerStops stops = new OwnerStops();

  /** The id of the node's container, or the unit that its owner has stopped. */
  private String subject = "";

  private Duration begunAt = Clocks.monotonic();
  private Optional<Duration> signalledAt = Optional.empty();
  private Optional<Instant> stoppedAt = Optional.empty();
  private Optional<Instant> restartedAt = Optional.empty();
  private boolean reported;

  GatewayOwner(Run run, ContainerWatch containers) {
    this.run = run;
    this.containers = containers;
    List<String> kept = Words.of(HostFiles.read(run.files.stopped()).orElse(""));
    if (kept.size() == 2) {
      subject = kept.getFirst();
      stoppedAt = Optional.of(Instant.ofEpochSecond(Long.parseLong(kept.getLast())));
      reported = true;
    }
  }

  /**
   * Forgets all, and returns whether there is a stop of which the daemon cannot know yet. A start
   * after its report is an operator's wish.
   */
  synchronized boolean starting(boolean sameEpoch) {
    if (sameEpoch && stoppedAt.isPresent() && !reported) {
      return true;
    }
    forgetStop();
    subject = "";
    begunAt = Clocks.monotonic();
    signalledAt = Optional.empty();
    restartedAt = Optional.empty();
    return false;
  }

  synchronized void started(String id) {
    subject = id;
  }

  /** The node signals its gateway without Docker, so these events are the owner's. */
  synchronized void takeIn(DockerEvent event) {
    if (event.oneOff() || subject.isEmpty()) {
      return;
    }
    boolean own = event.id().equals(subject);
    if (own && event.is("start")) {
      // The events of the container's earlier run may arrive after the node has started it again.
      signalledAt = Optional.empty();
    }
    if (own && event.is("kill")) {
      signalledAt = Optional.of(Clocks.monotonic());
    } else if (own && event.is("stop") && restartedAt.isEmpty()) {
      stops.suspect(
          event.service(),
          new OwnerStops.Suspicion(subject, event.at(), containers.stream(), false));
      stoppedAt = Optional.of(event.at());
      reported = false;
    } else if (event.is("restart") || (event.is("start") && stoppedAt.isPresent())) {
      forgetStop();
      restartedAt = Optional.of(event.at());
    }
  }

  /** Leaves out the units that the running gateway has long gone on without. */
  List<Part> neededParts(Systemd systemd, Run.State looked) throws HostException {
    List<Part> parts = systemd.parts();
    if (looked.stage() != Run.Stage.RUNNING || !Part.any(parts, Part.State.DOWN)) {
      return parts;
    }
    List<Unit> units = systemd.show(UnitParts.END_PROPERTIES, systemd.declared().units());
    List<String> unmissed = UnitParts.unmissed(units, begunAt(), Clocks.monotonic());
    return parts.stream().filter(part -> !unmissed.contains(part.name())).toList();
  }

  /**
   * Takes in how the gateway's units are doing. The owner's restart is a stop, and then a start
   * that the drop-in makes systemd skip.
   */
  void judgeUnits(Systemd systemd, Run.State looked, List<Part> parts) throws HostException {
    if (systemd.declared().units().isEmpty()) {
      return;
    }
    findStop(systemd, looked, parts);
    Optional<String> stopped = stoppedUnit();
    if (stopped.isPresent() && systemd.wasAskedToStartAgain(stopped.get())) {
      synchronized (this) {
        if (stoppedUnit().equals(stopped)) {
          forgetStop();
          restartedAt = Optional.of(Instant.now());
        }
      }
    }
  }

  private synchronized Optional<String> stoppedUnit() {
    return stoppedAt.map(_ -> subject);
  }

  /** The unit that has ended first decides, because systemd or a script may stop the others. */
  private void findStop(Systemd systemd, Run.State looked, List<Part> parts) throws HostException {
    List<String> names =
        parts.stream()
            .filter(_ -> looked.stage() == Run.Stage.RUNNING)
            .filter(part -> part.state() == Part.State.DOWN || part.state() == Part.State.FALLING)
            .map(Part::name)
            .toList();
    List<Unit> ending = systemd.show("Id,Job,ActiveExitTimestampMonotonic", names);
    Optional<Unit> first =
        ending.stream().min(Comparator.comparing(unit -> unit.moment("ActiveExit")));
    boolean asked =
        first.isPresent()
            && (first.get().hasJob() || systemd.wasStoppedByOwner(first.get().id(), begunAt()))
            && systemd.isSettled();
    boolean over = ending.stream().noneMatch(Unit::hasJob);
    // The node itself may have begun to stop them during this look.
    boolean owners = asked && run.isStill(looked);
    synchronized (this) {
      signalledAt = owners && !over ? Optional.of(Clocks.monotonic()) : Optional.empty();
      if (owners && over && stoppedAt.isEmpty() && restartedAt.isEmpty()) {
        subject = first.orElseThrow().id();
        stoppedAt = Optional.of(Instant.now());
        reported = false;
      }
    }
  }

  private synchronized Duration begunAt() {
    return begunAt;
  }

  /** Whether Docker or systemd has signalled the gateway, which still runs. */
  synchronized boolean isBeingStopped() {
    return signalledAt.filter(at -> !Clocks.hasPassed(at.plus(STOPPING_MAX))).isPresent();
  }

  /**
   * Adds what concerns the gateway alone to the code about its project.
   *
   * @param ofProject a command that runs, and a {@code down}, come first
   */
  Optional<OwnerAct> observe(Work work, Run.State state, Optional<OwnerAct> ofProject)
      throws HostException {
    Optional<OwnerAct.Kind> kind = ofProject.map(OwnerAct::kind);
    if (kind.equals(Optional.of(OwnerAct.Kind.BUSY))) {
      return ofProject;
    }
    if (kind.equals(Optional.of(OwnerAct.Kind.DOWN))) {
      forgetStop();
      return ofProject;
    }
    confirm(work, state.declared());
    return own().or(() -> ofProject);
  }

  private synchronized void forgetStop() {
    stops.clear();
    stoppedAt = Optional.empty();
    HostFiles.delete(run.files.stopped());
  }

  private void confirm(Work work, Declaration declared) throws HostException {
    Map<String, OwnerStops.Suspicion> suspicions;
    synchronized (this) {
      suspicions = stops.suspicions();
    }
    if (suspicions.isEmpty()) {
      return;
    }
    List<Container> listing = containers.inspected(work, declared);
    boolean deliberate = new Systemd(work, declared).isSettled();
    synchronized (this) {
      stops.confirm(suspicions, listing, containers.stream(), deliberate);
      if (stops.services().isEmpty() && stops.suspicions().isEmpty()) {
        stoppedAt = Optional.empty();
      }
    }
  }

  private synchronized Optional<OwnerAct> own() {
    long epoch = run.files.told().epoch();
    if (stoppedAt.isEmpty()) {
      return restartedAt.map(at -> new OwnerAct(OwnerAct.Kind.RESTARTED, epoch, at));
    }
    // A tool that replaces the container has not decided to stop it.
    if (Instant.now().isBefore(stoppedAt.get().plus(OwnerRules.GONE_MIN))) {
      return Optional.of(OwnerAct.busy(epoch));
    }
    if (!reported) {
      keep(stoppedAt.get());
    }
    reported = true;
    return Optional.of(new OwnerAct(OwnerAct.Kind.STOPPED, epoch, stoppedAt.get()));
  }

  /** The daemon would take the silence of a new process for the end of that stop. */
  private void keep(Instant at) {
    try {
      HostFiles.write(run.files.stopped(), subject + " " + at.getEpochSecond() + "\n");
    } catch (IOException e) {
      Journal.warn("Could not write " + run.files.stopped() + ": " + e.getMessage());
    }
  }
}
