package io.understudy.node.supervisor.agent;

import static java.util.stream.Collectors.toSet;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.Processes;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.Look;
import io.understudy.node.supervisor.model.OwnerAct;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.model.Told;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.ContainerParts;
import io.understudy.node.supervisor.rules.Request;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Runs the user's own IB Gateway. Each start is a login, so nothing is ever restarted. The
 * container that it has started is watched and stopped without Docker, which may hang.
 *
 * <pre>
 * look               as for an engine. The detail may end with [NotStarted] if the tool has
 *                    certainly not run, or with [Preparing] while it has no IB Gateway yet
 * ready              see {@link Readiness}
 * adopt              ok once what its owner had started has ended; from then on it is the node's
 * start EPOCH clean  ok, once the start has begun
 * hold MILLIS        ok; the gateway is stopped if no request follows within that time
 * stop MILLIS        ok once it has ended, or "ok killed" if that took longer
 * log                ok, and the command that shows the tool's log
 * lead, project      as for an engine
 * </pre>
 */
final class GatewayAgent extends Agent {
  /** In the quickest real log, IB Gateway needed 4 s from its start to a submission. */
  private static final Duration SUBMIT_MIN = Duration.ofSeconds(3);

  /** Also the least time for which this program may hang. */
  private static final Duration FIRST_HOLD = Duration.ofSeconds(2);

  private static final Duration UP_MAX = Duration.ofMinutes(1);
  private static final String NOT_STARTED = " [NotStarted]";

  private final GatewayStop stop = new GatewayStop(this);
  private final GatewayGuard guard = new GatewayGuard(run, containers);
  private final GatewayOwner acts = new GatewayOwner(run, containers);
  private final Readiness readiness = new Readiness();
  private final AtomicBoolean endsStray = new AtomicBoolean();
  private volatile Duration heldUntil = Clocks.monotonic();

  /** {@link Container#start} of the container that the node has started. */
  private volatile String ownStart = "";

  GatewayAgent(Run run) {
    super(run);
  }

  @Override
  String answerOwn(Request request, Session session) throws HostException {
    return switch (request.verb()) {
      case "look" -> look();
      case "ready" -> Words.printable(readiness.answer(run.declared()));
      case "adopt" -> adopt();
      case "start" -> start(session, new Told(request.number(), request.says("clean")));
      case "hold" -> hold(session, Duration.ofMillis(request.number()));
      case "stop" -> {
        session.hold(Optional.empty());
        Optional<Duration> grace =
            request.arguments().stream().map(_ -> Duration.ofMillis(request.number())).findAny();
        yield stop.end(Optional.empty(), grace) ? "ok killed" : "ok";
      }
      case "log" -> ok(log());
      default -> throw new IllegalArgumentException(request.verb());
    };
  }

  private String hold(Session session, Duration time) {
    session.hold(Optional.of(time));
    heldUntil = Clocks.monotonic().plus(time);
    return "ok";
  }

  /** The gateway must end with its hold, also if this program hangs. */
  @Override
  public Duration patience() {
    Duration usual = super.patience();
    if (run.stage() == Run.Stage.IDLE
        || !run.isOwn()
        || (run.stage() == Run.Stage.ENDING && !stop.isFencing())) {
      return usual;
    }
    Duration left = Clocks.until(heldUntil);
    return left.compareTo(FIRST_HOLD) < 0 ? FIRST_HOLD : left.compareTo(usual) < 0 ? left : usual;
  }

  @Override
  void takeIn(DockerEvent event) {
    guard.takeIn(event);
    acts.takeIn(event);
  }

  @Override
  public void tick() {
    super.tick();
    guard.tick(stop.letsOwnerLogOut());
  }

  // ---- starting

  private String start(Session session, Told told) throws HostException {
    boolean sameEpoch = run.files.told().epoch() == told.epoch();
    var _ = hold(session, FIRST_HOLD);
    Run.State state = run.begin(session, told);
    Declaration declared = state.declared();
    Journal.info("Starting the program of " + declared.gateway() + ": epoch=" + told.epoch());
    owner.starting(sameEpoch);
    ownStart = "";
    boolean unheard = acts.starting(sameEpoch);
    startBeside(
        state,
        () -> {
          if (unheard) {
            throw new HostException("its owner has just stopped it");
          } else if (declared.compose().isPresent()) {
            startContainer(state);
          } else {
            new Systemd(state.work(), declared).startAll(List.of());
          }
        });
    return "ok";
  }

  /** Fails only if the tool has certainly not run, because that failure costs no attempt. */
  private void startContainer(Run.State state) throws HostException {
    Work work = state.work();
    Declaration declared = state.declared();
    OverrideFile.Written written = override.write(work, state);
    Plan plan = Plan.of(written.resolved());
    owner.plan(
        new Plan(List.of(declared.ownService()), plan.once(), plan.lasting(), plan.networks()));
    owner.requireLeaveToStart(work, declared);
    List<Container> before = inventory(work, declared);
    removeLeftovers(work, before);
    Outcome up =
        written.overridden().upOrRecreate(UP_MAX, List.of("--no-deps", declared.ownService()));
    owner.broughtUp(work);
    List<Container> listing;
    try {
      listing = containers.inspected(work, declared);
    } catch (HostException _) {
      noteWithoutDocker(work);
      return;
    }
    Set<String> former = before.stream().map(Container::start).collect(toSet());
    List<Container> started =
        ContainerWatch.covered(declared, listing).stream()
            .filter(each ->
                !each.oneOff() && !each.isNew() && (each.lives() || !former.contains(each.start())))
            .toList();
    if (started.isEmpty() && !up.succeeded() && !up.wasKilled()) {
      throw new HostException(up.complaint());
    }
    owner.see(listing);
    if (!started.isEmpty()) {
      ownStart = started.getFirst().start();
      note(work, started.stream().map(Container::process).toList());
    }
  }

  /** Docker's events may have named the container before Docker began to hang. */
  private void noteWithoutDocker(Work work) {
    List<ContainerProcess> first = Processes.firstOf(containers.known());
    if (!first.isEmpty()) {
      note(work, first);
    }
  }

  /** The tool runs by now, so a failure here must not count as one of the start. */
  private void note(Work work, List<ContainerProcess> processes) {
    acts.started(processes.getFirst().id());
    Background.attempt(
            () -> run.write(work, run.files.process(), ContainerProcess.print(processes)))
        .ifPresent(Journal::warn);
  }

  /** The engine ends first, while it can still cancel its orders. */
  private String adopt() throws HostException {
    Declaration declared = run.declared();
    if (!run.isUnadopted()) {
      return "ok";
    }
    Optional<Declaration> engine = run.bundle.find(declared.sibling());
    if (engine.isPresent()) {
      Run ofEngine = new Run(new Bundle(run.bundle.folder(), declared.sibling()), engine.get(), "");
      if (Background.attempt(new EngineStop(new EngineAgent(ofEngine))::endOwners).isPresent()) {
        throw Readiness.unready("the engine that you had started has not ended");
      }
    }
    if (Background.attempt(stop::endOwners).isPresent()
        || !HostFiles.deleteDurably(declared.unadopted().orElseThrow())) {
      throw Readiness.unready("the gateway that you had started has not ended");
    }
    return "ok";
  }

  private String log() {
    Declaration declared = run.state().declared();
    if (!declared.units().isEmpty()) {
      return "journalctl -u " + declared.units().getFirst();
    }
    String own = "journalctl -t understudy-engine";
    try {
      return ContainerWatch.covered(declared, containers.inspected(new Work(), declared)).stream()
          .map(each -> "docker logs " + each.name())
          .reduce(own, (_, last) -> last);
    } catch (HostException _) {
      return own;
    }
  }

  // ---- looking

  private String look() {
    Run.State state = run.state();
    if (run.isUnadopted()) {
      return Look.STOPPED.line();
    }
    if (state.stage() == Run.Stage.STARTING) {
      return Look.STARTING.line();
    }
    Optional<ContainerProcess> alive = guard.permitted();
    if (alive.isPresent()) {
      Look look =
          state.wanted()
              ? Look.running(isPreparing(alive.get()) ? "[Preparing]" : "")
              : Look.STOPPING;
      return look.line() + (acts.isBeingStopped() ? owner.busy().code() : "");
    }
    Work work = new Work();
    try {
      Systemd systemd = new Systemd(work, state.declared());
      List<Part> units = acts.neededParts(systemd, state);
      acts.judgeUnits(systemd, state, units);
      if (!units.isEmpty() && acts.isBeingStopped()) {
        // The stop that follows "failed" would cancel the owner's command.
        return Look.running("").line() + owner.busy().code();
      }
      List<Container> listing =
          state.wanted() ? containers.fresh(work, state.declared()) : listing(work, state);
      Optional<OwnerAct> act =
          acts.observe(work, state, owner.observe(work, state, listing, state.wanted()));
      return see(state, units, ContainerWatch.covered(state.declared(), listing)).line()
          + act.map(OwnerAct::code).orElse("");
    } catch (HostException e) {
      return withoutDocker(state).orElse(Look.unknown(e.sentence())).line();
    }
  }

  private static boolean isPreparing(ContainerProcess container) {
    return container.showsItsProcesses()
        && Processes.showsChildren(container.pid())
        && Processes.gatewaysBelow(container.pid()).isEmpty()
        && Processes.isAlive(container);
  }

  /** What is known of a run whose start has failed, or whose own container has ended. */
  private Optional<Look> withoutDocker(Run.State state) {
    if (state.stage() == Run.Stage.FAILED) {
      return Optional.of(Look.failed(cut(state.failure()) + NOT_STARTED));
    }
    return state.wanted() && guard.hasProcess()
        ? Optional.of(Look.failed(state.declared().ownService() + " has ended"))
        : Optional.empty();
  }

  private static String cut(String sentence) {
    return sentence.substring(0, Math.min(sentence.length(), 350));
  }

  private Look see(Run.State state, List<Part> units, List<Container> own) {
    if (state.wanted()) {
      Optional<Look> ended = endedAtOnce(own).or(() -> withoutDocker(state));
      if (ended.isPresent()) {
        return ended.get();
      }
    }
    if (state.own() && state.stage() == Run.Stage.RUNNING) {
      // Docker has not said at the start which container it has started.
      own.stream()
          .filter(each -> each.lives() && !each.oneOff())
          .findFirst()
          .ifPresent(found -> note(state.work(), List.of(found.process())));
    }
    List<Part> parts = Stream.concat(units.stream(), ContainerParts.living(own).stream()).toList();
    if (state.wanted()) {
      return Part.anyAlive(parts) && !Part.any(parts, Part.State.DOWN)
          ? Look.running("")
          : Look.failed(Part.first(parts, Part.State.DOWN));
    }
    Look look = unwanted(state, parts);
    if (look.equals(Look.STRAY) && !run.isStopping() && endsStray.compareAndSet(false, true)) {
      // Its ports are open, and nobody counts its logins.
      Background.run(() -> stop.endStray(state), () -> endsStray.set(false));
    }
    return guard.hasEndedStray() && look.equals(Look.STOPPED) ? Look.STRAY : look;
  }

  /** The container of this start has ended before IB Gateway could submit anything. */
  private Optional<Look> endedAtOnce(List<Container> own) {
    return own.stream()
        .filter(each -> each.status().equals("exited") && each.start().equals(ownStart))
        .filter(each -> {
          Duration ran = Duration.between(each.times().started(), each.times().finished());
          return !ran.isNegative() && ran.compareTo(SUBMIT_MIN) < 0;
        })
        .findAny()
        .map(each ->
            Look.failed(
                each.service()
                    + " has ended at once with status "
                    + each.exitCode()
                    + NOT_STARTED));
  }

  // ---- stopping

  @Override
  void release(Optional<Session> only) {
    Background.attempt(
            () -> {
              var _ = stop.end(only, Optional.empty());
            })
        .ifPresent(Journal::warn);
  }

  @Override
  boolean killRest(Work work, Declaration declared) {
    return stop.killRest(work, declared);
  }
}
