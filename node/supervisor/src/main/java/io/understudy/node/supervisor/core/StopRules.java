package io.understudy.node.supervisor.core;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.core.StageTable.Trigger;
import io.understudy.node.supervisor.core.Stop.Step;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Part;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Begins a stop, and decides when it is over. "Stopped" comes only from a probe or a scan that
 * began after the last start was cancelled. {@link SignalRules} sends the signals in between.
 */
final class StopRules {
  /** After an engine's stop-timeout, for Compose to start, and to stop the database too. */
  static final Duration COMPOSE_TIME = Duration.ofSeconds(5);

  /** For what was killed to end. */
  private static final Duration KILL_TIME = Duration.ofSeconds(4);

  private static final Duration SCAN_PAUSE = Duration.ofMillis(50);
  private static final Duration PROBE_PAUSE = Duration.ofMillis(100);
  private static final Duration OVERDUE_PAUSE = Duration.ofSeconds(2);

  private StopRules() {}

  /** The run has lost its daemon or its supervisor, so nothing can hold it any longer. */
  static void fence(Pass pass, Trigger trigger) {
    begin(pass, trigger, Optional.empty());
    pass.run = pass.run.withHeldUntil(Optional.empty());
  }

  /** {@code grace} is that of a gateway, and empty for that of a fence. */
  static void stop(Pass pass, Optional<Duration> grace) {
    begin(pass, Trigger.STOP, grace);
  }

  private static void begin(Pass pass, Trigger trigger, Optional<Duration> grace) {
    Stage before = pass.stage();
    if (!pass.fire(trigger)) {
      return;
    }
    // A gateway that is killed may leave its session occupied, so the owner's last run may log out.
    boolean isOwnersLogout = pass.isGateway() && !before.hasRun() && !pass.guard.wasCleared();
    Duration wanted = pass.after(graceOf(pass, grace, isOwnersLogout));
    Optional<Duration> earlier =
        before.hasRun() ? deadlineSoFar(pass, trigger) : pass.stop.map(Stop::killAt);
    Duration killAt = earlier.filter(each -> each.compareTo(wanted) < 0).orElse(wanted);
    if (pass.stop.isPresent()) {
      pass.stop = pass.stop.map(stop -> stop.withKillAt(killAt));
      return;
    }
    boolean mayStillStart =
        pass.tasks().has(Task.Up.class)
            || (before == Stage.ORPHANED && pass.hasContainers() && pass.run.step() == Run.Step.UP);
    pass.doubt = pass.doubt.withIsUnsure(pass.doubt.isUnsure() || mayStillStart);
    pass.cancel(StopRules::servesRun);
    boolean hasBegunUp = before.hasRun() && pass.run.step().compareTo(Run.Step.UP) >= 0;
    pass.stop =
        Optional.of(
            StopBuilder.builder()
                .begunAt(pass.now.monotonic())
                .killAt(killAt)
                .step(Step.SEARCHING)
                .firstTask(pass.tasks().next())
                .asked(List.of())
                .obstacle(Optional.empty())
                .removesContainers(
                    pass.isGateway()
                        && hasBegunUp
                        && pass.doubt.isUnsure()
                        && pass.run.own().isEmpty())
                .isOwnersLogout(isOwnersLogout)
                .hadStarted(before.hasRun() && before != Stage.STARTING)
                .build());
    if (before.hasRun()) {
      pass.info("Stopping " + pass.subject());
    }
  }

  /**
   * A hold limits a requested stop only once it has run out, since it may be renewed until then.
   */
  private static Optional<Duration> deadlineSoFar(Pass pass, Trigger trigger) {
    Run run = trigger == Trigger.STOP ? pass.run.withHeldUntil(Optional.empty()) : pass.run;
    return run.deadline(pass.stop);
  }

  private static Duration graceOf(Pass pass, Optional<Duration> asked, boolean isOwnersLogout) {
    Declaration declared = pass.declared();
    if (!pass.isGateway()) {
      return declared.stopTimeout().plus(pass.hasContainers() ? COMPOSE_TIME : Duration.ZERO);
    }
    return isOwnersLogout ? declared.stopTimeout() : asked.orElse(declared.fenceTimeout());
  }

  private static boolean servesRun(Task task) {
    return task instanceof Task.Starting
        || task instanceof Task.Prepare
        || task instanceof Task.Probe
        || task instanceof Task.Scan;
  }

  /** Another process has ended the run, so what it has stopped is no stop of the owner's. */
  static void noticeRelease(Pass pass) {
    if (pass.stage().isWanted()
        && pass.run.step() == Run.Step.DONE
        && pass.snapshotSince(pass.run.task())
            .filter(not(Result.Snapshot::isRecorded))
            .isPresent()) {
      fence(pass, Trigger.RELEASED);
    }
  }

  static void apply(Pass pass) {
    if (pass.stop.isEmpty()) {
      return;
    }
    if (pass.tasks().has(Task.Starting.class)
        || pass.finished(Task.Starting.class).isPresent()
        || pass.finished(Task.Ending.class).filter(StopRules::isAwaited).isPresent()) {
      change(pass, stop -> stop.withFirstTask(pass.tasks().next()));
    }
    SignalRules.apply(pass);
    takeEvidence(pass);
    if (hasEnded(pass)) {
      end(pass);
    } else {
      giveUpIfLate(pass);
      pass.stop.ifPresent(stop -> poll(pass, stop));
    }
  }

  /** Nothing is polled while such a task does its work. */
  private static boolean isAwaited(Task task) {
    return task instanceof Task.StopContainers
        || task instanceof Task.StopUnits
        || task instanceof Task.RemoveContainers;
  }

  static void change(Pass pass, UnaryOperator<Stop> change) {
    pass.stop = pass.stop.map(change);
  }

  /** A sign of life outdates what the other source has said before. */
  private static void takeEvidence(Pass pass) {
    long first = pass.stop.orElseThrow().firstTask();
    pass.scanSince(first)
        .map(scan -> scan.containers().isEmpty())
        .filter(isQuiet -> !isQuiet || hasSearchedAll(pass))
        .ifPresent(isQuiet ->
            change(
                pass,
                stop ->
                    stop.withIsKernelQuiet(isQuiet)
                        .withIsHostQuiet(isQuiet && stop.isHostQuiet())));
    Optional<Result> probed = pass.resultSince(Task.Probe.class, first);
    if (probed.orElse(null) instanceof Result.Snapshot snapshot) {
      Optional<String> alive = whatIsAlive(pass, snapshot);
      change(
          pass,
          stop ->
              stop.withObstacle(alive)
                  .withIsHostQuiet(alive.isEmpty())
                  .withIsKernelQuiet(alive.isEmpty() && stop.isKernelQuiet()));
    } else if (probed.orElse(null) instanceof Result.Failed failed) {
      change(
          pass,
          stop ->
              stop.withObstacle(Optional.of(failed.sentence()))
                  .withIsHostQuiet(hasJustEnded(pass)));
    }
  }

  /** A scan says nothing about a container that has become known since it began. */
  private static boolean hasSearchedAll(Pass pass) {
    List<String> searched =
        pass.finished(Task.Scan.class).orElseThrow().searched().stream()
            .map(ContainerProcess::id)
            .toList();
    return pass.knownContainers().stream().map(ContainerProcess::id).allMatch(searched::contains);
  }

  /** A sentence about the first container or unit that is alive. */
  static Optional<String> whatIsAlive(Pass pass, Result.Snapshot snapshot) {
    String unit = Part.first(snapshot.units(), Part.State.STARTING, Part.State.STOPPING);
    return snapshot.listing().coveredBy(pass.declared()).stream()
        .filter(Container::isAlive)
        .map(each -> each.name() + " is " + each.status())
        .findFirst()
        .or(() ->
            Optional.of(unit.isEmpty() ? "a process of its units is left" : unit)
                .filter(_ -> Part.anyAlive(snapshot.units())));
  }

  /** A release may have ended the node's container a moment ago, while Docker hangs. */
  private static boolean hasJustEnded(Pass pass) {
    return pass.stage() == Stage.CLEARING
        && pass.guard
            .endedAt()
            .filter(at -> !pass.isOlder(at, pass.declared().hangTimeout()))
            .isPresent();
  }

  /** The kernel alone shows the end of a gateway whose container is known. Docker may hang. */
  private static boolean needsOnlyKernel(Pass pass) {
    return pass.run.own().isPresent();
  }

  private static boolean hasEnded(Pass pass) {
    Stop stop = pass.stop.orElseThrow();
    // Its result tells a kill from a logout.
    boolean awaitsKill = stop.kills() && !stop.wasKilled() && pass.tasks().has(Task.Kill.class);
    return (stop.isKernelQuiet() || !pass.hasContainers())
        && !awaitsKill
        && (stop.isHostQuiet() || needsOnlyKernel(pass))
        && !stop.removesContainers()
        && !pass.tasks().has(Task.RemoveContainers.class);
  }

  private static void end(Pass pass) {
    boolean wasKilled = pass.isGateway() && pass.stop.orElseThrow().wasKilled();
    if (needsOnlyKernel(pass)) {
      pass.guard = pass.guard.withEndedAt(Optional.of(pass.now.monotonic()));
      DoubtRules.awaitConfirmation(pass);
    } else if (pass.stage().hasRun()) {
      pass.doubt = pass.doubt.withSince(pass.now.monotonic());
    }
    pass.guard = pass.guard.withWasCleared(pass.isGateway());
    pass.run =
        pass.run
            .withOwn(Optional.empty())
            .withHeldUntil(Optional.empty())
            .withInherited(Optional.empty());
    leave(pass, Trigger.END_SEEN);
    for (Clients.Pending pending : pass.pending(Clients.Pending::awaitsEnd)) {
      reply(pass, pending, wasKilled ? Answer.Code.KILLED : Answer.OK);
    }
  }

  private static void leave(Pass pass, Trigger trigger) {
    if (pass.fire(trigger)) {
      pass.stop = Optional.empty();
      pass.cancel(Task.StopContainers.class::isInstance);
    }
  }

  /** Only after a further attempt to see the end, however long that takes on a busy host. */
  private static void giveUpIfLate(Pass pass) {
    Stop stop = pass.stop.orElseThrow();
    boolean hasTried =
        pass.resultSince(
                needsOnlyKernel(pass) || stop.isHostQuiet() ? Task.Scan.class : Task.Probe.class, 0)
            .isPresent();
    if (!stop.kills() || !hasTried || !isLate(pass, stop.begunAt())) {
      return;
    }
    String sentence =
        "it has not ended: " + stop.obstacle().orElse("a process of its containers is left");
    if (stop.step() != Step.OVERDUE) {
      pass.warn("Could not stop " + pass.subject() + ", because " + sentence);
      change(pass, each -> each.withStep(Step.OVERDUE));
    }
    for (Clients.Pending pending :
        pass.pending(each -> each.awaitsEnd() && isLate(pass, each.since()))) {
      reply(pass, pending, new Answer.Refusal(sentence));
    }
    if (pass.pending(Clients.Pending::awaitsEnd).isEmpty()) {
      leave(pass, Trigger.GAVE_UP);
    }
  }

  private static boolean isLate(Pass pass, Duration since) {
    return pass.isOlder(since, KILL_TIME)
        && pass.isOlder(pass.stop.orElseThrow().killAt(), KILL_TIME);
  }

  private static void reply(Pass pass, Clients.Pending pending, Answer answer) {
    if (pending.request() == Request.Verb.ADOPT && pass.isGateway()) {
      AdoptionRules.stopped(pass, pending.connection(), !(answer instanceof Answer.Refusal));
    } else {
      pass.reply(pending.connection(), answer);
    }
  }

  private static void poll(Pass pass, Stop stop) {
    boolean waits = pass.tasks().running().values().stream().anyMatch(StopRules::isAwaited);
    if (pass.tasks().has(Task.Starting.class) || (waits && !stop.kills())) {
      return;
    }
    boolean isSlow = stop.step() == Step.OVERDUE && pass.pending(_ -> true).isEmpty();
    if (pass.hasContainers()) {
      pass.pollScan(stop.firstTask(), isSlow ? OVERDUE_PAUSE : SCAN_PAUSE);
    }
    if (!needsOnlyKernel(pass)) {
      pass.pollProbe(stop.firstTask(), isSlow ? OVERDUE_PAUSE : PROBE_PAUSE);
    }
  }
}
