package io.understudy.node.loop;

import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.EngineState;
import io.understudy.node.spi.LeaseGuard;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lanes of a cell's engine. Starts and stops, probes, and copies each have their own, and no
 * lane of the gateway waits for one of them.
 */
final class EngineLanes implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(EngineLanes.class);

  private static final Duration JOB_POLL = Duration.ofMillis(250);

  private final CellDrivers cell;
  private final EngineDrivers drivers;
  private final LeaseGuard guard;
  private final Clocks clocks;
  private final Mailbox mailbox;
  private final ReadingBugs bugs;
  private final Lane run;
  private final Lane probe;
  private final Lane state;
  private final Map<String, String> told = new ConcurrentHashMap<>();

  EngineLanes(
      CellDrivers cell,
      EngineDrivers drivers,
      LeaseGuard guard,
      Clocks clocks,
      Mailbox mailbox,
      ReadingBugs bugs) {
    this.cell = cell;
    this.drivers = drivers;
    this.guard = guard;
    this.clocks = clocks;
    this.mailbox = mailbox;
    this.bugs = bugs;
    run = new Lane("engine-" + cell.id(), mailbox);
    probe = new Lane("engine-probe-" + cell.id(), mailbox);
    state = new Lane("engine-state-" + cell.id(), mailbox);
  }

  void about(LogSubject subject) {
    List.of(run, probe, state).forEach(lane -> lane.about(subject));
  }

  void run(Effect.ForEngine effect) {
    switch (effect) {
      case Effect.ProbeEngine _ -> probe.run(() -> mailbox.post(probed(effect.id())));
      case Effect.StartEngine start -> finish(run, start, "start the engine", () -> start(start));
      case Effect.ResumeEngine resume ->
          finish(run, resume, "start the stopped services", () -> resume(resume));
      case Effect.StopEngine stop -> finish(run, stop, "stop the engine", () -> stop(stop));
      case Effect.TakeSnapshot take -> state.run(() -> mailbox.post(snapshot(take)));
      case Effect.PullState pull ->
          finish(
              state,
              pull,
              "copy the engine's state",
              () -> folders().pull(pull.from(), () -> !state.hasWaiting()));
      case Effect.FetchCopy fetch ->
          finish(
              state,
              fetch,
              "fetch the copy of the engine's state",
              () -> folders().fetch(fetch.from(), () -> !state.hasWaiting()));
      case Effect.PlaceState place ->
          finish(
              state,
              place,
              "put the engine's state in place",
              () -> folders().putInPlace(place.copy()));
      case Effect.AcceptEmptyState accept ->
          finish(state, accept, "accept the empty state", () -> folders().acceptEmpty());
      case Effect.HoldOrders hold ->
          folders()
              .holdFor(
                  hold.nodes(),
                  late ->
                      mailbox.post(
                          new Observation.EffectFinished(
                              hold.id(), late.isEmpty(), late.orElse(""))));
    }
  }

  private EngineState folders() {
    return drivers.state().get().orElseThrow();
  }

  private Optional<String> skippedJobs() {
    try {
      return bugs.read("probe the engine", drivers.engine()::skippedJobs);
    } catch (DriverException _) {
      return Optional.empty();
    }
  }

  private Observation probed(EffectId id) {
    EngineStatus status;
    try {
      status = bugs.read("probe the engine", drivers.engine()::observe);
    } catch (DriverException e) {
      status =
          new EngineStatus(
              EngineStatus.Activity.UNKNOWN, EngineStatus.Health.UNKNOWN, e.getMessage());
    }
    Optional<StateStatus> folders = Optional.empty();
    String failure = "";
    try {
      if (drivers.state().get().isPresent()) {
        folders = Optional.of(bugs.read("check the engine's state", folders()::observe));
      }
    } catch (DriverException e) {
      failure = "could not check the engine's state: " + e.getMessage();
    }
    return new Observation.EngineProbed(
        id,
        status,
        folders,
        failure,
        cell.relay().servingOpening(),
        skippedJobs(),
        drivers.engine().jobsRanUntil(),
        drivers.engine().byOwner(),
        drivers.engine().stopped());
  }

  private void start(Effect.StartEngine start) throws DriverException {
    requireLead(start.epoch());
    drivers.engine().start(start.epoch(), start.clean(), start.jobsRanUntil(), start.without());
    log.info("Started the engine gateway={} clean={}", cell.id(), start.clean());
  }

  private void resume(Effect.ResumeEngine resume) throws DriverException {
    requireLead(resume.epoch());
    drivers.engine().resume();
    log.info("Started the stopped services of the engine gateway={}", cell.id());
  }

  private void requireLead(Epoch epoch) throws DriverException {
    if (!guard.permits(cell.id(), epoch)) {
      throw DriverException.transientError("this node no longer leads");
    }
  }

  private void stop(Effect.StopEngine stop) throws DriverException {
    MonotonicTime end = clocks.monotonic().plus(EngineSettings.JOB_WAIT);
    while (stop.patientUnder().filter(epoch -> guard.permits(cell.id(), epoch)).isPresent()
        && clocks.monotonic().isBefore(end)
        && drivers.engine().finishJobs()) {
      Uninterruptibles.sleepUninterruptibly(JOB_POLL);
    }
    drivers.engine().stop();
    log.info("Stopped the engine gateway={}", cell.id());
  }

  private Observation snapshot(Effect.TakeSnapshot take) {
    String what = "take a snapshot of the engine's state";
    try {
      StateStamp stamp = folders().snapshot(take.epoch(), take.last());
      told.remove(what);
      return new Observation.SnapshotTaken(take.id(), stamp);
    } catch (DriverException e) {
      tellOnce(what, e.getMessage());
      return new Observation.EffectFinished(take.id(), false, e.getMessage());
    }
  }

  private void finish(Lane lane, Effect effect, String what, EffectRunner.Action action) {
    lane.finish(
        effect.id(),
        () -> {
          try {
            action.run();
            told.remove(what);
          } catch (DriverException e) {
            tellOnce(what, e.getMessage());
            throw e;
          }
        });
  }

  /** Logs a lasting failure when it begins and when it changes. */
  private void tellOnce(String what, String reason) {
    if (!reason.equals(told.put(what, reason))) {
      log.warn("Could not {} gateway={} reason=\"{}\"", what, cell.id(), reason);
    }
  }

  @Override
  public void close() {
    List.of(run, probe, state).forEach(Lane::close);
    drivers.engine().close();
    drivers.state().get().ifPresent(EngineState::close);
  }
}
