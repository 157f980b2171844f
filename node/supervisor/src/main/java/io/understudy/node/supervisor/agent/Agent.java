package io.understudy.node.supervisor.agent;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.Look;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.ContainerParts;
import io.understudy.node.supervisor.rules.Request;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** What the agents of an engine and of a gateway share: a run, and how it begins and ends. */
public abstract sealed class Agent permits EngineAgent, GatewayAgent {
  /** For what was killed to end. */
  static final Duration KILL_TIME = Duration.ofSeconds(4);

  private static final Duration END_AGAIN = Duration.ofSeconds(2);

  final Run run;
  final ContainerWatch containers;
  final OwnerWatch owner;
  final OverrideFile override;
  final Reports reports;

  private final AtomicBoolean endsAgain = new AtomicBoolean();
  private volatile Duration endAgainAt = Clocks.monotonic();
  private volatile Optional<Thread> starter = Optional.empty();

  Agent(Run run) {
    this.run = run;
    containers = new ContainerWatch(run);
    owner = new OwnerWatch(run, containers);
    override = new OverrideFile(run);
    reports = new Reports(run, containers);
  }

  /**
   * Makes the agent of that declaration.
   *
   * @param invocation names this run of the unit
   */
  public static Agent of(Bundle bundle, Declaration declared, String invocation) {
    Run run = new Run(bundle, declared, invocation);
    return declared.isGateway() ? new GatewayAgent(run) : new EngineAgent(run);
  }

  /** Ends a run that is left over, and begins to follow Docker's events and the owner's files. */
  public final void watch() {
    if (run.files.wasStartedByService()) {
      // A former process has started it, and no release has seen its end.
      run.claim();
      Background.start("release", () -> release(Optional.empty()));
    }
    Background.start(
        "events",
        () ->
            containers.follow(event -> {
              var _ = Background.attempt(() -> takeIn(event));
            }));
    Background.start("override", new OverrideKeeper(run, override, this::filesResolved)::keep);
  }

  abstract void takeIn(DockerEvent event);

  /** The owner's files now give that plan. */
  void filesResolved(Plan plan) {}

  /** Empty if this agent does not know the request, which ends the session. */
  public final Optional<String> answer(String line, Session session) {
    return Request.parse(line, this instanceof GatewayAgent)
        .map(request -> {
          try {
            return answer(request, session);
          } catch (HostException e) {
            return Words.printable("error: " + e.sentence());
          } catch (RuntimeException e) {
            return "error: " + Journal.bug(e);
          }
        });
  }

  private String answer(Request request, Session session) throws HostException {
    return switch (request.verb()) {
      case "project" -> ok(reports.project());
      case "lead" -> {
        run.invite(session, request.says("yes"));
        yield "ok";
      }
      default -> answerOwn(request, session);
    };
  }

  abstract String answerOwn(Request request, Session session) throws HostException;

  static String ok(String text) {
    return Words.printable("ok " + text);
  }

  /** In the background, because the end of the session must be noticed during a slow start. */
  final void startBeside(Run.State state, Background.Task start) {
    starter =
        Optional.of(
            Background.start(
                "start",
                () -> {
                  Optional<String> failure =
                      Background.attempt(() -> {
                        settleSync(state);
                        start.run();
                      });
                  failure.filter(_ -> !state.work().isCancelled()).ifPresent(Journal::warn);
                  run.started(
                      state.work(),
                      failure.map(why -> "it could not be started: " + why).orElse(""));
                }));
  }

  /** Ends what a crash of {@code cluster sync} has left between two versions. */
  private void settleSync(Run.State state) {
    if (state.declared().syncing().filter(Files::exists).isPresent()) {
      Journal.quote(state.work().run(run.bundle.launch("sync", "settle")));
    }
  }

  /** For a program that ends with its only session. */
  public final void awaitStart() throws InterruptedException {
    if (starter.isPresent()) {
      starter.get().join();
    }
  }

  /** However it has ended: what it has started ends too. */
  public final void sessionEnded(Session session) {
    run.sessionEnded(session);
    release(Optional.of(session));
  }

  /** After the end of a unit, however that came: ends what this run of the unit has started. */
  public final void releaseAfter(String invocation) {
    if (run.files.isOf(invocation)) {
      release(Optional.empty());
    }
    if (run.stage() == Run.Stage.IDLE) {
      run.keepPermit();
      override.followPermit();
    }
  }

  /** Stops the run of that session, or any, as when the daemon is gone. */
  abstract void release(Optional<Session> only);

  /** Kills what is left, without a further grace. Returns whether it has seen the end. */
  abstract boolean killRest(Work work, Declaration declared);

  /** Called twice a second. It waits for nothing. */
  public void tick() {
    run.keepPermit();
    Run.Stage stage = run.stage();
    boolean open = stage == Run.Stage.ENDING || (stage == Run.Stage.IDLE && run.isUnsure());
    if (open
        && !run.isStopping()
        && Clocks.hasPassed(endAgainAt)
        && endsAgain.compareAndSet(false, true)) {
      Background.run(
          this::endAgain,
          () -> {
            endAgainAt = Clocks.monotonic().plus(END_AGAIN);
            endsAgain.set(false);
          });
    }
  }

  /**
   * A stop has given up, or Docker may complete a start that was cancelled. Nobody may be left to
   * ask again, so this goes on by itself.
   */
  private void endAgain() throws HostException {
    Run.State state = run.state();
    if (state.stage() == Run.Stage.ENDING) {
      if (killRest(state.work(), state.declared())) {
        var _ = run.endSeen(state);
      }
    } else if (state.stage() == Run.Stage.IDLE) {
      List<Container> late =
          ContainerWatch.covered(
                  state.declared(), containers.inspected(state.work(), state.declared()))
              .stream()
              .filter(each -> each.lives() && each.hasOverride())
              .toList();
      if (late.isEmpty()) {
        run.nothingHasStarted();
      } else if (!run.isInvited()) {
        Journal.warn(
            "Killing " + late.getFirst().name() + ", which Docker has started after its stop");
        killByDocker(state.work(), late);
      }
    }
  }

  static void killByDocker(Work work, List<Container> all) {
    all.stream()
        .filter(Container::lives)
        .forEach(each -> new Docker(work).run("kill", each.name()));
  }

  /** Whether this program must stay, although no session is open. */
  public final boolean isNeeded() {
    return run.isStopping() || run.isUnsure() || run.stage() != Run.Stage.IDLE;
  }

  /** How long this program may hang from now on. */
  public Duration patience() {
    return run.hangTimeout();
  }

  /** The containers that this agent covers, as Docker reports them now. */
  final List<Container> inventory(Work work, Declaration declared) throws HostException {
    List<Container> own = ContainerWatch.covered(declared, containers.inspected(work, declared));
    ContainerWatch.dropRestartPolicies(work, own);
    return own;
  }

  /** All that lives, by a fresh look. */
  final List<Part> living(Work work, Declaration declared) throws HostException {
    return partsOf(work, declared, ContainerParts.living(inventory(work, declared)));
  }

  static List<Part> partsOf(Work work, Declaration declared, List<Part> ofContainers)
      throws HostException {
    return Stream.concat(new Systemd(work, declared).parts().stream(), ofContainers.stream())
        .toList();
  }

  /** False also if Docker or systemd does not say. */
  final boolean hasEnded(Work work, Declaration declared) {
    try {
      return !Part.anyAlive(living(work, declared));
    } catch (HostException _) {
      return false;
    }
  }

  /** The whole project. Only a run that is wanted is judged by events alone. */
  final List<Container> listing(Work work, Run.State state) throws HostException {
    List<Container> listing;
    if (state.wanted()) {
      listing = containers.recent(work, state.declared());
    } else if (state.stage() == Run.Stage.ENDING || run.isUnsure()) {
      listing = containers.inspected(work, state.declared());
    } else {
      listing = containers.freshIfAlive(work, state.declared());
    }
    ContainerWatch.dropRestartPolicies(work, ContainerWatch.covered(state.declared(), listing));
    return listing;
  }

  /** For a run that is not wanted. It may end after a stop has given up. */
  final Look unwanted(Run.State state, List<Part> parts) {
    boolean alive = Part.anyAlive(parts);
    if (state.stage() == Run.Stage.IDLE) {
      return alive ? Look.STRAY : Look.STOPPED;
    }
    return !alive && run.endSeen(state) ? Look.STOPPED : Look.STOPPING;
  }

  static void removeLeftovers(Work work, List<Container> own) {
    ContainerParts.leftovers(own).forEach(each -> new Docker(work).run("rm", each.name()));
  }
}
