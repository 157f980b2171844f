package io.understudy.node.supervisor.sim;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.AnswerLines;
import io.understudy.node.supervisor.api.OwnerAction;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.api.RunStatus.Activity;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The requests of the daemon's drivers, and the little of its core that they follow. */
final class Daemon {
  private enum Phase {
    STOPPING,
    IDLE,
    STARTING,
    RUNNING
  }

  private enum Line {
    CONTROL,
    STOP,
    WATCH,
    LEAD
  }

  private final World world;
  private final Set<Line> awaited = EnumSet.noneOf(Line.class);
  private Phase phase = Phase.STOPPING;
  private long generation = 1;
  private long epoch = 1;
  private long runs;
  private long cedesUntil;
  private long silentUntil;
  private long frozenUntil;
  private boolean isLoggingOut;
  private Optional<Request> toldLead = Optional.empty();
  private Optional<RunStatus> status = Optional.empty();
  private Optional<RunStatus.Stopped> recorded = Optional.empty();

  Daemon(World world) {
    this.world = world;
  }

  void cedeUntil(long end) {
    cedesUntil = Math.max(cedesUntil, end);
    epoch++;
  }

  long frozenUntil() {
    return frozenUntil;
  }

  void freezeUntil(long end) {
    frozenUntil = Math.max(frozenUntil, end);
    silentUntil = Math.max(silentUntil, end);
  }

  void dieUntil(long end) {
    silentUntil = Math.max(silentUntil, end);
    epoch++;
    for (Line line : Line.values()) {
      world.supervisor.disconnect(connection(line));
    }
    loseConnections();
  }

  void loseConnections() {
    generation++;
    awaited.clear();
    toldLead = Optional.empty();
    world.judge.runLost(runs);
    stop(false);
  }

  private long connection(Line line) {
    List<Line> lines = List.of(Line.values());
    return generation * lines.size() + lines.indexOf(line);
  }

  private boolean leads() {
    return world.now() >= cedesUntil;
  }

  boolean hasSaidItLeads() {
    return toldLead.equals(Optional.of(new Request.Lead(true)));
  }

  /** The start that the daemon stands behind now; 0 for none. */
  long wantedRun() {
    return phase == Phase.STARTING || phase == Phase.RUNNING ? runs : 0;
  }

  long lastRun() {
    return runs;
  }

  boolean isTrading() {
    return phase == Phase.RUNNING
        && status.filter(each -> each.activity() == Activity.RUNNING).isPresent();
  }

  void act() {
    if (world.now() < silentUntil || !world.supervisor.listens()) {
      return;
    }
    Request lead = new Request.Lead(leads());
    if (!toldLead.equals(Optional.of(lead))) {
      ask(Line.LEAD, lead, _ -> toldLead = Optional.of(lead));
    }
    if (phase == Phase.RUNNING && !leads()) {
      stop(true);
    }
    if (world.scenario.isGateway() && (phase == Phase.RUNNING || isLoggingOut)) {
      ask(Line.CONTROL, new Request.Hold(Duration.ofMillis(Scenario.HOLD)), _ -> {});
    }
    switch (phase) {
      case STOPPING -> askToStop();
      case IDLE, RUNNING -> askForStatus();
      case STARTING -> {}
    }
  }

  private void ask(Line line, Request request, Consumer<Answer> then) {
    long asked = generation;
    if (awaited.add(line)) {
      world.supervisor.send(
          connection(line),
          request,
          answer -> {
            if (asked == generation) {
              awaited.remove(line);
              then.accept(answer);
            }
          });
    }
  }

  private void stop(boolean logsOut) {
    phase = Phase.STOPPING;
    isLoggingOut = logsOut;
    status = Optional.empty();
  }

  private void askToStop() {
    Optional<Duration> grace =
        Optional.of(Duration.ofMillis(isLoggingOut ? Scenario.LOGOUT : 3_500))
            .filter(_ -> world.scenario.isGateway());
    ask(
        Line.STOP,
        new Request.Stop(grace),
        answer -> {
          isLoggingOut = false;
          if (!(answer instanceof Answer.Refusal)) {
            phase = Phase.IDLE;
          }
        });
  }

  private void askForStatus() {
    Phase asked = phase;
    ask(
        Line.WATCH,
        Request.Verb.STATUS,
        answer -> {
          if (phase == asked) {
            follow(RunStatus.from(answer));
          }
        });
  }

  private void follow(RunStatus seen) {
    if (!status.equals(Optional.of(seen))) {
      world.note("status: " + AnswerLines.format(seen));
    }
    status = Optional.of(seen);
    recorded = seen.stopped().or(() -> recorded);
    Activity activity = seen.activity();
    boolean hasEnded = activity == Activity.FAILED || activity == Activity.STOPPED;
    if (phase == Phase.RUNNING ? hasEnded : activity == Activity.RUNNING) {
      stop(false);
    } else if (phase == Phase.IDLE && activity == Activity.STOPPED && mayStart(seen)) {
      start();
    }
  }

  private boolean mayStart(RunStatus seen) {
    return leads()
        && world.now() >= silentUntil
        && !awaited.contains(Line.CONTROL)
        && seen.byOwner()
            .map(OwnerAction::kind)
            .filter(kind -> kind == OwnerAction.Kind.BUSY || kind == OwnerAction.Kind.STOPPED)
            .isEmpty();
  }

  private void start() {
    phase = Phase.STARTING;
    status = Optional.empty();
    Runnable start =
        () -> {
          runs++;
          ask(
              Line.CONTROL,
              new Request.Start(epoch, true),
              answer -> phase = answer instanceof Answer.Ok ? Phase.RUNNING : Phase.STOPPING);
        };
    recorded
        .filter(stopped -> !stopped.services().isEmpty())
        .ifPresentOrElse(
            stopped ->
                ask(
                    Line.CONTROL,
                    new Request.Leave(stopped.at(), stopped.services()),
                    _ -> start.run()),
            start);
  }
}
