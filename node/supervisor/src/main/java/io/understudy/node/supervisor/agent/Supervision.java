package io.understudy.node.supervisor.agent;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.understudy.node.supervisor.host.Bridge;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.Look;
import io.understudy.node.supervisor.model.OwnerAct;
import io.understudy.node.supervisor.model.OwnerCommand;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.model.Told;
import io.understudy.node.supervisor.rules.Backoff;
import io.understudy.node.supervisor.rules.ContainerParts;
import io.understudy.node.supervisor.rules.EngineLook;
import io.understudy.node.supervisor.rules.OwnerRules;
import io.understudy.node.supervisor.rules.Restarts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Watches an engine that is meant to run, and restarts each service that has ended. Any thread. */
final class Supervision {
  private static final Duration RESTART_MAX = Duration.ofMinutes(1);

  /** For the {@code exec} that follows an {@code up} in the owner's script. */
  private static final Duration SETTLING = Duration.ofSeconds(2);

  /** A replacement waits so long for a job, and counts as a failure after the shorter time. */
  private static final Duration JOB_WAIT_MAX = Duration.ofHours(1);

  private static final Duration JOB_WAIT_QUIET = Duration.ofMinutes(10);

  /** The answer to "look". */
  record Sight(Look look, Optional<OwnerAct> act) {
    static Sight of(Look look) {
      return new Sight(look, Optional.empty());
    }
  }

  private final Run run;
  private final ContainerWatch containers;
  private final OwnerWatch owner;
  private final OverrideFile override;
  private final StoppedServices stopped;

  /** For the restarts that also start or remove other containers. */
  private final ReentrantLock withOthers = new ReentrantLock();

  private final Set<String> resumed = ConcurrentHashMap.newKeySet();

  /**
   * When each service was last started. A look that began before that may still show it as down.
   */
  private final Map<String, Duration> startedAt = new ConcurrentHashMap<>();

  private Restarts restarts = new Restarts();
  private volatile Optional<Plan> files = Optional.empty();
  private volatile Set<String> earlier = Set.of();
  private volatile Bridge bridge = Bridge.NONE;
  private volatile Optional<Duration> waitsSince = Optional.empty();

  Supervision(Run run, ContainerWatch containers, OwnerWatch owner, OverrideFile override) {
    this.run = run;
    this.containers = containers;
    this.owner = owner;
    this.override = override;
    this.stopped = new StoppedServices(run, containers);
  }

  void begin(Told told) {
    stopped.begin(told);
    resumed.clear();
    startedAt.clear();
    waitsSince = Optional.empty();
    synchronized (this) {
      restarts = new Restarts();
    }
  }

  void projectStarts(Plan plan, List<Container> before, Bridge prepared) {
    owner.plan(plan);
    files = Optional.of(plan);
    earlier = before.stream().filter(not(Container::lives)).map(Container::start).collect(toSet());
    bridge = prepared;
  }

  void filesResolved(Plan plan) {
    files = Optional.of(plan);
  }

  void takeIn(DockerEvent event) {
    if (event.is("start") && !event.oneOff()) {
      startedAt.put(event.service(), Clocks.monotonic());
    }
    stopped.takeIn(event, isRestarting());
  }

  private synchronized boolean isRestarting() {
    return restarts.isUnderWay();
  }

  // ---- what its owner has stopped

  void leave(List<String> services, Instant at) {
    stopped.leave(services, at);
  }

  void resume() {
    resumed.addAll(stopped.clear());
  }

  List<String> stopped() {
    return stopped.services();
  }

  String stoppedCode() {
    return stopped.code();
  }

  /** A stop and a switchover in one script leave no time for a look between them. */
  void confirmLastStops(Work work, Declaration declared) throws HostException {
    stopped.confirmAfterRun(work, declared);
  }

  /** {@code down} has its own rule, and its own end. */
  void forgetStopsIfDown() {
    if (owner.isDown()) {
      stopped.keepOnly(run.state().declared().units()::contains);
    }
  }

  // ---- looking

  Sight look(Work work, Run.State state, List<Container> listing, Duration begun)
      throws HostException {
    return look(work, state, listing, begun, true);
  }

  private Sight look(
      Work work, Run.State state, List<Container> listing, Duration begun, boolean looksAgain)
      throws HostException {
    Declaration declared = state.declared();
    List<Container> own = ContainerWatch.covered(declared, listing);
    killJobsOfCopies(work, own);
    List<Part> parts = new ArrayList<>(Agent.partsOf(work, declared, containerParts(own)));
    List<String> kept = stopped();
    boolean amiss =
        parts.stream()
            .anyMatch(part -> part.state() == Part.State.DOWN && !kept.contains(part.name()));
    Optional<OwnerAct> act = owner.observe(work, state, listing, amiss);
    boolean busy = act.filter(each -> each.kind() == OwnerAct.Kind.BUSY).isPresent();
    // A command that has just ended may have brought the service back since that listing.
    if (amiss && !busy && looksAgain) {
      List<Container> later = containers.fresh(work, declared);
      if (!later.equals(listing)) {
        return look(work, state, later, begun, false);
      }
    }
    if (!busy) {
      stopped.confirm(work, declared, own, isRestarting());
    }
    owner
        .plan()
        .ifPresent(plan ->
            stopped.keepOnly(
                name -> plan.services().contains(name) || declared.units().contains(name)));
    stopped.judgeUnits(state, new Systemd(work, declared), parts);
    forgetStopsIfDown();
    if (owner.isDown()) {
      return new Sight(Look.failed("Compose has taken its project down"), act);
    }
    Optional<String> offBridge =
        busy ? Optional.empty() : bridge.complaint(new Docker(work), declared);
    if (offBridge.isPresent() && !bridge.occupied()) {
      return new Sight(Look.failed(offBridge.get()), act);
    }
    offBridge.ifPresent(sentence ->
        parts.add(new Part(Part.State.SHAKY, sentence + ":", "remove other containers from it")));
    return supervise(work, state, parts, act, busy, begun);
  }

  /** They reach the relay with a copy's settings, and no {@code up} replaces them. */
  private static void killJobsOfCopies(Work work, List<Container> own) {
    List<Container> jobs =
        own.stream().filter(each -> each.lives() && each.oneOff() && each.isOfCopy()).toList();
    for (Container job : jobs) {
      Journal.warn(
          "Killing "
              + job.name()
              + ", which Compose has started in a copy of the project: "
              + job.label("project.working_dir"));
    }
    Agent.killByDocker(work, jobs);
  }

  private List<Part> containerParts(List<Container> own) {
    Optional<Plan> plan =
        owner.plan().or(() -> files).map(last -> last.following(files.orElse(last), own));
    if (plan.isPresent()) {
      owner.plan(plan.get());
      return ContainerParts.of(own, plan.get(), earlier);
    }
    return ContainerParts.living(own);
  }

  private Sight supervise(
      Work work,
      Run.State state,
      List<Part> all,
      Optional<OwnerAct> act,
      boolean busy,
      Duration begun)
      throws HostException {
    Declaration declared = state.declared();
    List<String> kept = stopped();
    List<Part> parts =
        all.stream()
            .filter(part -> part.alive() || !kept.contains(part.name()))
            .map(part -> isOutdated(part, begun) ? Part.WELL : part)
            .toList();
    List<Part> down = parts.stream().filter(part -> part.state() == Part.State.DOWN).toList();
    boolean waits = !busy && waitsForJob(work, declared, down);
    Set<String> excused = new HashSet<>();
    List<Part> due = new ArrayList<>();
    for (Part part : down) {
      if ((busy && !declared.units().contains(part.name())) || stopped.isSuspected(part.name())) {
        excused.add(part.name());
      } else if (!waits || !part.byHand()) {
        due.add(part);
      } else if (!hasWaited(JOB_WAIT_QUIET)) {
        excused.add(part.name());
      }
    }
    List<Backoff> backoffs;
    synchronized (this) {
      due.removeIf(part -> isOutdated(part, begun));
      restarts.forget(kept);
      restarts.forgetSteady(down.stream().map(Part::name).collect(toSet()), Clocks.monotonic());
      begin(
          state,
          restarts.next(
              due, part -> part.byHand() || resumed.remove(part.name()), Clocks.monotonic()));
      excused.addAll(restarts.expected());
      backoffs = restarts.backoffs();
    }
    if (declared.compose().isPresent()) {
      stopped.searchWhilePausing(declared, this::pausing);
    }
    boolean deploys = waits || !excused.isEmpty();
    return new Sight(
        EngineLook.of(parts, backoffs, excused, !kept.isEmpty()),
        deploys ? Optional.of(owner.busy()) : act);
  }

  private boolean isOutdated(Part part, Duration begun) {
    return part.state() == Part.State.DOWN
        && startedAt.getOrDefault(part.name(), begun).compareTo(begun) > 0;
  }

  private synchronized Set<String> pausing() {
    return restarts.pausing();
  }

  private boolean hasWaited(Duration time) {
    return waitsSince.filter(since -> Clocks.hasPassed(since.plus(time))).isPresent();
  }

  private boolean waitsForJob(Work work, Declaration declared, List<Part> down)
      throws HostException {
    if (down.stream().noneMatch(Part::byHand)) {
      waitsSince = Optional.empty();
      return false;
    }
    waitsSince = waitsSince.or(() -> Optional.of(Clocks.monotonic()));
    return mustWaitForJob(work, declared);
  }

  private boolean mustWaitForJob(Work work, Declaration declared) throws HostException {
    if (hasWaited(JOB_WAIT_MAX)) {
      return false;
    }
    List<Container> own = ContainerWatch.covered(declared, containers.inspected(work, declared));
    return ContainerParts.servesOwnersJob(own)
        || OwnerRules.hasChangedWithin(
            SETTLING, own.stream().filter(Container::byHand).toList(), Instant.now())
        || owner.commands(declared).stream().anyMatch(OwnerCommand::isJob);
  }

  // ---- restarting

  private void begin(Run.State state, Restarts.Due due) {
    for (Backoff backoff : due.scheduled()) {
      Journal.warn(
          "Restarting a service of "
              + state.declared().name()
              + " in "
              + backoff.pause().toSeconds()
              + " s: "
              + backoff.sentence());
    }
    Restarts owning = restarts;
    for (List<Part> parts : due.restarts()) {
      Background.start(
          "restart",
          () -> {
            Optional<String> failure = Background.attempt(() -> restart(state, parts));
            synchronized (this) {
              if (failure.isEmpty()) {
                parts.forEach(part -> startedAt.put(part.name(), Clocks.monotonic()));
              }
              owning.ended(parts, failure);
            }
          });
    }
  }

  private void restart(Run.State state, List<Part> parts) throws HostException {
    Part first = parts.getFirst();
    if (run.stage() != Run.Stage.RUNNING) {
      return;
    }
    if (state.declared().units().contains(first.name())) {
      restartUnit(state, first.name());
    } else if (first.byHand() || first.detail().equals(Part.NOT_STARTED)) {
      withOthers.lock();
      try {
        restartContainers(state, parts, true);
      } finally {
        withOthers.unlock();
      }
    } else {
      restartContainers(state, parts, false);
    }
  }

  private void restartUnit(Run.State state, String unit) throws HostException {
    Path environment = run.files.environment();
    String told = HostFiles.read(environment).orElse("");
    run.write(
        state.work(),
        environment,
        told.replace(Told.HANDOVER + "=clean", Told.HANDOVER + "=unclean"));
    require(new Systemd(state.work(), state.declared()).restart(unit, !stopped().isEmpty()));
  }

  /** The owner may have changed the project's files too, so it is resolved again. */
  private void restartContainers(Run.State state, List<Part> parts, boolean tidies)
      throws HostException {
    Work work = state.work();
    Declaration declared = state.declared();
    boolean isFirstStart = parts.getFirst().detail().equals(Part.NOT_STARTED);
    List<String> due = stillDue(work, declared, parts);
    if (!isFirstStart) {
      noteCrashed(work, due);
    }
    OverrideFile.Written written = override.write(work, state);
    filesResolved(Plan.of(written.resolved()));
    List<String> services =
        stillDue(work, declared, parts).stream()
            .filter(name -> due.contains(name) && written.resolved().whole().names().contains(name))
            .toList();
    if (services.isEmpty()) {
      synchronized (this) {
        restarts.forget(parts.stream().map(Part::name).toList());
      }
      return;
    }
    List<String> arguments = new ArrayList<>();
    if (tidies) {
      List<Container> own = ContainerWatch.covered(declared, containers.fresh(work, declared));
      Agent.removeLeftovers(work, own);
      // Compose would keep those of a copy that has the same settings.
      if (own.stream()
          .anyMatch(
              each -> each.isOfCopy() && !each.oneOff() && services.contains(each.service()))) {
        arguments.add("--force-recreate");
      }
    }
    // One that has never started may lack what it depends on.
    if (!isFirstStart || !stopped().isEmpty()) {
      arguments.add("--no-deps");
    }
    arguments.addAll(services);
    require(written.overridden().upOrRecreate(RESTART_MAX, arguments));
  }

  /** Its owner may have started or stopped a service, or begun a job, since the look. */
  private List<String> stillDue(Work work, Declaration declared, List<Part> parts)
      throws HostException {
    owner.requireLeaveToStart(work, declared);
    if (parts.getFirst().byHand() && mustWaitForJob(work, declared)) {
      return List.of();
    }
    List<Container> own = ContainerWatch.covered(declared, containers.fresh(work, declared));
    Set<String> down =
        ContainerParts.of(own, owner.plan().orElseThrow(), earlier).stream()
            .filter(part -> part.state() == Part.State.DOWN)
            .map(Part::name)
            .collect(toSet());
    return parts.stream()
        .map(Part::name)
        .filter(
            name -> down.contains(name) && !stopped().contains(name) && !stopped.isSuspected(name))
        .distinct()
        .sorted()
        .toList();
  }

  private synchronized void noteCrashed(Work work, List<String> services) throws HostException {
    Stream<String> all = Stream.concat(run.files.crashedServices().stream(), services.stream());
    run.write(work, run.files.crashed(), all.distinct().collect(joining("\n", "", "\n")));
  }

  private static void require(Outcome outcome) throws HostException {
    if (!outcome.succeeded()) {
      throw new HostException(outcome.complaint());
    }
  }
}
