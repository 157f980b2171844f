package io.understudy.node.supervisor.sim;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.core.Decision;
import io.understudy.node.supervisor.core.Effect;
import io.understudy.node.supervisor.core.Installation;
import io.understudy.node.supervisor.core.Observation;
import io.understudy.node.supervisor.core.RunDecider;
import io.understudy.node.supervisor.core.RunRecord;
import io.understudy.node.supervisor.core.RunRecordBuilder;
import io.understudy.node.supervisor.core.RunState;
import io.understudy.node.supervisor.model.DockerEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The supervisor's unit: its process with the real decider, its files, its release and its deadman.
 */
final class SupervisorUnit {
  static final RunRecord NO_FILES =
      RunRecordBuilder.builder()
          .started(Optional.empty())
          .variables(Map.of())
          .crashed(List.of())
          .own(Optional.empty())
          .containers(List.of())
          .deadline(Optional.empty())
          .endedAt(Optional.empty())
          .ownersStop(Optional.empty())
          .build();

  /** From the end of one process until the next one has started Java. */
  static final long START_MAX = 1_000;

  private static final long LATE_MAX = 1_500;
  private static final Request FIRST_HOLD = new Request.Hold(Duration.ofSeconds(2));

  private final World world;
  private final Map<Long, Consumer<Answer>> awaiting = new HashMap<>();
  private final Set<Long> connections = new HashSet<>();
  private Optional<Invocation> process = Optional.empty();
  private RunRecord files = NO_FILES;
  private boolean startsSoon;
  private long streams;
  private long lateUntil;
  private long lostUntil;
  private long lastEventAt;

  private final class Invocation {
    final boolean isRelease;
    final PlayedTasks tasks = new PlayedTasks(world, this::observe);
    RunState state = RunState.restore(installation(), files, world.moment());
    boolean isFrozen;
    boolean follows;
    long deadmanAt;
    long wakeAt = Long.MAX_VALUE;

    Invocation(boolean isRelease) {
      this.isRelease = isRelease;
    }

    void observe(Observation observation) {
      if (isFrozen || !process.equals(Optional.of(this))) {
        return;
      }
      world.judge.observed(observation);
      Decision decision = RunDecider.decide(state, observation, world.moment());
      if (decision.state().stage() != state.stage()) {
        world.note("stage " + decision.state().stage());
      }
      state = decision.state();
      deadmanAt = world.now() + decision.hangLimit().toMillis();
      decision.wakeAt().map(Duration::toMillis).ifPresent(this::wakeAt);
      decision.effects().forEach(this::carryOut);
      if (decision.effects().stream().anyMatch(Effect.Save.class::isInstance)) {
        observe(new Observation.Saved(true));
      } else if (isRelease ? state.isReleased() : connections.isEmpty() && !state.isNeeded()) {
        world.at(world.now(), this::exitIfDone);
      }
    }

    private void wakeAt(long time) {
      if (time < wakeAt || wakeAt <= world.now()) {
        wakeAt = time;
        world.at(
            time,
            () -> {
              if (wakeAt == time) {
                observe(new Observation.Woken());
              }
            });
      }
    }

    private void exitIfDone() {
      if (process.equals(Optional.of(this))
          && (isRelease ? state.isReleased() : connections.isEmpty() && !state.isNeeded())) {
        world.note(isRelease ? "the release ends" : "the supervisor ends");
        end(isRelease);
      }
    }

    /** On a busy host, the first hold comes only with the daemon's next renewal. */
    private void holdAtOnce(long connection) {
      if (connections.contains(connection) && world.now() >= world.daemon.frozenUntil()) {
        observe(new Observation.Requested(connection, FIRST_HOLD, Optional.empty()));
      }
    }

    private void carryOut(Effect effect) {
      switch (effect) {
        case Effect.Save save -> {
          world.host.isUnitSpent &=
              save.next().started().isPresent() == files.started().isPresent();
          files = save.next();
        }
        case Effect.Begin begin -> tasks.begin(begin.number(), begin.task());
        case Effect.Cancel cancel -> tasks.cancel(cancel.number());
        case Effect.Reply reply -> {
          world.judge.answered(reply.connection(), reply.answer());
          Optional.ofNullable(awaiting.remove(reply.connection()))
              .ifPresent(client -> world.after(1, 5, () -> client.accept(reply.answer())));
          if (world.judge.awaitsFirstHold(reply.connection()) && !world.scenario.isBusy()) {
            world.at(world.now(), () -> holdAtOnce(reply.connection()));
          }
        }
        case Effect.Close close -> connections.remove(close.connection());
        case Effect.Log log -> world.note("log: " + log.line());
        case Effect.KeepOverride _ -> {}
      }
    }
  }

  SupervisorUnit(World world) {
    this.world = world;
  }

  RunRecord files() {
    return files;
  }

  private Installation installation() {
    return new Installation(world.scenario.declared(), false, false);
  }

  /** A connection makes systemd start the service. */
  boolean listens() {
    if (process.isEmpty() && !startsSoon) {
      start(false);
    }
    return process.filter(each -> !each.isRelease).isPresent();
  }

  void start(boolean isRelease) {
    startsSoon = true;
    world.after(
        200,
        START_MAX,
        () -> {
          startsSoon = false;
          Invocation started = new Invocation(isRelease);
          process = Optional.of(started);
          // It waits a moment for the connection that has made systemd start it.
          connections.add(0L);
          world.at(world.now() + 300, () -> disconnect(0));
          started.observe(new Observation.Released(files));
          follow(started);
        });
  }

  private void follow(Invocation follower) {
    if (follower.isRelease || world.scenario.hasUnits() || !process.equals(Optional.of(follower))) {
      return;
    }
    if (!follower.follows
        && world.now() >= lostUntil
        && !world.host.hangs()
        && world.now() > lastEventAt) {
      follower.follows = true;
      follower.observe(new Observation.StreamChanged(++streams));
    }
    world.at(world.now() + 1_000, () -> follow(follower));
  }

  /** After a failure, systemd runs the release, and then starts the service again. */
  private void end(boolean restarts) {
    process.ifPresent(each -> each.tasks.end());
    process = Optional.empty();
    connections.clear();
    awaiting.clear();
    if (restarts) {
      start(false);
    }
  }

  void die() {
    process.ifPresent(dying -> {
      world.note("the supervisor dies");
      world.judge.supervisorIsAway();
      end(false);
      world.daemon.loseConnections();
      start(!dying.isRelease);
    });
  }

  void freeze() {
    process
        .filter(each -> !each.isRelease && !each.isFrozen)
        .ifPresent(frozen -> {
          frozen.isFrozen = true;
          world.judge.supervisorFreezes();
          world.at(frozen.deadmanAt, () -> process.filter(frozen::equals).ifPresent(_ -> die()));
        });
  }

  boolean isFrozen() {
    return process.filter(each -> each.isFrozen).isPresent();
  }

  void send(long connection, Request request, Consumer<Answer> then) {
    process
        .filter(each -> !each.isRelease)
        .ifPresent(listener -> {
          connections.add(connection);
          awaiting.put(connection, then);
          listener.observe(new Observation.Requested(connection, request, Optional.empty()));
        });
  }

  void disconnect(long connection) {
    if (connections.contains(connection)) {
      process.ifPresent(each -> each.observe(new Observation.Disconnected(connection)));
    }
  }

  void delayEventsUntil(long end) {
    lateUntil = end;
  }

  void loseEventsUntil(long end) {
    lostUntil = Math.max(lostUntil, end);
    deliver(new Observation.StreamChanged(Observation.StreamChanged.NONE));
    process.ifPresent(each -> each.follows = false);
  }

  void event(DockerEvent event) {
    deliver(new Observation.EventSeen(event));
  }

  /** In their order. A Docker that hangs reports nothing until it goes on. */
  private void deliver(Observation observation) {
    process
        .filter(each -> each.follows)
        .ifPresent(follower -> {
          long earliest =
              observation instanceof Observation.EventSeen ? world.host.hangsUntil() : 0;
          long delay = world.between(0, world.now() < lateUntil ? LATE_MAX : 5);
          lastEventAt = Math.max(lastEventAt, Math.max(earliest, world.now()) + delay);
          world.at(lastEventAt, () -> follower.observe(observation));
        });
  }
}
