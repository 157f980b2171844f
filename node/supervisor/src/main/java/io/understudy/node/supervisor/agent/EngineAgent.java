package io.understudy.node.supervisor.agent;

import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Timers;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.Look;
import io.understudy.node.supervisor.model.OwnerAct;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.model.Told;
import io.understudy.node.supervisor.rules.ContainerParts;
import io.understudy.node.supervisor.rules.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Runs a trading engine: systemd units, a compose project, or both. It answers these requests:
 *
 * <pre>
 * look                       stopped, starting, running, stopping, failed or unknown, a detail,
 *                            and codes about the owner. It also restarts what has ended
 * start EPOCH clean|unclean  ok, once the start has begun
 * stop                       ok, once the end was observed
 * finish                     stops its timers; busy while a job runs, and then ok
 * leave SECONDS NAME,...     ok; the next start leaves out what its owner has stopped at that time
 * resume                     ok; what its owner has stopped is started again
 * lead yes|no                ok; whether Docker may start containers for their owner
 * skipped                    ok, and the jobs that were due before this start, and will not run
 * jobs_ran SECONDS           ok, and how far its timers have run, unless its state has that
 * images, project, undeclared   see {@link Reports}
 * </pre>
 */
final class EngineAgent extends Agent {
  private static final Duration STRAY_NOTED = Duration.ofDays(1);

  private final Supervision supervision;
  private final EngineStop stop = new EngineStop(this);
  private volatile List<String> skipped = List.of();
  private volatile Optional<Duration> strayedAt = Optional.empty();

  EngineAgent(Run run) {
    super(run);
    supervision = new Supervision(run, containers, owner, override);
  }

  @Override
  String answerOwn(Request request, Session session) throws HostException {
    return switch (request.verb()) {
      case "look" -> look();
      case "start" -> start(session, new Told(request.number(), request.says("clean")));
      case "stop" -> {
        stop.end(Optional.empty());
        yield "ok";
      }
      case "finish" -> finish() ? "busy" : "ok";
      case "leave" -> {
        supervision.leave(
            List.of(request.arguments().getLast().split(",", -1)),
            Instant.ofEpochSecond(request.number()));
        yield "ok";
      }
      case "resume" -> {
        supervision.resume();
        yield "ok";
      }
      case "skipped" -> ok(String.join(";", skipped));
      case "jobs_ran" ->
          ok(
              new Timers(new Work(), run.state().declared())
                  .ranUntil(Instant.ofEpochSecond(request.number()))
                  .map(time -> "" + time.getEpochSecond())
                  .orElse(""));
      case "images" -> ok(reports.images());
      case "undeclared" -> reports.undeclared().map(Agent::ok).orElse("unknown");
      default -> throw new IllegalArgumentException(request.verb());
    };
  }

  @Override
  void takeIn(DockerEvent event) {
    supervision.takeIn(event);
  }

  @Override
  void filesResolved(Plan plan) {
    supervision.filesResolved(plan);
  }

  private String start(Session session, Told told) throws HostException {
    boolean sameEpoch = run.files.told().epoch() == told.epoch();
    Run.State state = run.begin(session, told);
    Journal.info(
        "Starting the engine of "
            + state.declared().name()
            + ": epoch="
            + told.epoch()
            + " handover="
            + told.handover());
    owner.starting(sameEpoch);
    skipped = List.of();
    strayedAt = Optional.empty();
    supervision.begin(told);
    startBeside(state, () -> startAll(state));
    return "ok";
  }

  /** The project comes first, because a timer's job needs its override. */
  private void startAll(Run.State state) throws HostException {
    Work work = state.work();
    Declaration declared = state.declared();
    if (declared.compose().isPresent()) {
      new ProjectStart(this, supervision, state).run();
    }
    if (!declared.units().isEmpty()) {
      skipped = new Timers(work, declared).prepare();
      new Systemd(work, declared).startAll(supervision.stopped());
    }
  }

  private boolean finish() {
    Run.State state = run.state();
    if (!state.wanted()
        || state.stage() == Run.Stage.STARTING
        || state.declared().timers().isEmpty()) {
      return false;
    }
    run.finishJobs();
    new Timers(new Work(), state.declared()).noteRuns();
    try {
      return new Systemd(new Work(), state.declared()).finishJobs();
    } catch (HostException _) {
      return false;
    }
  }

  private String look() {
    Run.State state = run.state();
    Supervision.Sight sight;
    try {
      sight = run.isUnadopted() ? Supervision.Sight.of(Look.STOPPED) : see(new Work(), state);
    } catch (HostException e) {
      sight = Supervision.Sight.of(byStage(state).orElse(Look.unknown(e.sentence())));
    }
    return sight.look().line()
        + supervision.stoppedCode()
        + sight.act().map(OwnerAct::code).orElse("");
  }

  /** What needs no observation. */
  private static Optional<Look> byStage(Run.State state) {
    return switch (state.stage()) {
      case STARTING -> Optional.of(Look.STARTING);
      case FAILED -> Optional.of(Look.failed(state.failure()));
      case FINISHING -> Optional.of(new Look(Look.Activity.STOPPING, "its jobs are finishing"));
      case IDLE, RUNNING, ENDING -> Optional.empty();
    };
  }

  private Supervision.Sight see(Work work, Run.State state) throws HostException {
    if (state.stage() == Run.Stage.STARTING) {
      return Supervision.Sight.of(Look.STARTING);
    }
    Declaration declared = state.declared();
    Duration begun = Clocks.monotonic();
    List<Container> listing = listing(work, state);
    if (state.stage() == Run.Stage.RUNNING) {
      new Timers(work, declared).noteRuns();
      Supervision.Sight sight = supervision.look(work, state, listing, begun);
      return run.isStill(state) ? sight : Supervision.Sight.of(Look.STOPPING);
    }
    Optional<OwnerAct> act = owner.observe(work, state, listing, false);
    supervision.forgetStopsIfDown();
    if (state.wanted()) {
      return new Supervision.Sight(byStage(state).orElseThrow(), act);
    }
    if (act.filter(each -> each.kind() == OwnerAct.Kind.BUSY).isEmpty()) {
      supervision.confirmLastStops(work, declared);
    }
    List<Container> own = ContainerWatch.covered(declared, listing);
    Look look = unwanted(state, partsOf(work, declared, ContainerParts.living(own)));
    if (look.equals(Look.STRAY) && own.stream().anyMatch(each -> each.byHand() && each.lives())) {
      strayedAt = Optional.of(Clocks.monotonic());
    }
    if (look.equals(Look.STOPPED)
        && strayedAt.filter(at -> !Clocks.hasPassed(at.plus(STRAY_NOTED))).isPresent()) {
      look =
          new Look(
              Look.Activity.STOPPED,
              "what Compose has started here is not the deployment that trades; deploy with `understudy cluster sync --deploy`");
    }
    return new Supervision.Sight(look, act);
  }

  @Override
  void release(Optional<Session> only) {
    Background.attempt(() -> stop.end(only)).ifPresent(Journal::warn);
  }

  @Override
  boolean killRest(Work work, Declaration declared) {
    return stop.kill(work, declared);
  }
}
