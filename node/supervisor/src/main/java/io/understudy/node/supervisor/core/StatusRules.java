package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.api.OwnerAction;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.api.RunStatus.Activity;
import io.understudy.node.supervisor.api.RunStatus.Condition;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.rules.ContainerParts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers each request for the status from a probe or a scan that began after it. */
final class StatusRules {
  /** In the quickest real log, IB Gateway needed 4 s from its start to a submission. */
  private static final Duration SUBMIT_MIN = Duration.ofSeconds(3);

  /** While a stop is about to see the end, an answer waits so long for that. */
  private static final Duration END_WAIT = Duration.ofSeconds(2);

  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration STRAY_NOTED = Duration.ofDays(1);
  private static final RunStatus STRAY =
      RunStatus.of(Activity.RUNNING, "it was not started by Understudy");

  private StatusRules() {}

  static void apply(Pass pass) {
    for (Clients.Pending pending : pass.pending(each -> each.request() == Request.Verb.STATUS)) {
      statusFor(pass, pending)
          .map(status ->
              status.withStopped(pass.services.epoch().map(pass.services.stops()::report)))
          .ifPresent(status -> pass.reply(pending.connection(), status));
    }
  }

  private static Optional<RunStatus> statusFor(Pass pass, Clients.Pending pending) {
    if (pass.stage() == Stage.ORPHANED) {
      return Optional.of(RunStatus.of(Activity.UNKNOWN, "another supervisor has started it"));
    }
    if (pass.installation.isUnadopted() && !pass.stage().hasRun()) {
      return Optional.of(RunStatus.of(Activity.STOPPED));
    }
    if (pass.stage() == Stage.STARTING) {
      return Optional.of(RunStatus.of(Activity.STARTING));
    }
    long first = pending.firstTask();
    if (pass.run.livingOwn().isPresent()) {
      Optional<RunStatus> status =
          pass.resultSince(Task.Scan.class, first).flatMap(scan -> ofOwnContainer(pass, scan));
      if (status.isEmpty()) {
        pass.pollScan(first, PAUSE);
      }
      return status;
    }
    // A failure is worth no second wait, even if its probe began before the request.
    Optional<RunStatus> status =
        pass.resultOf(Task.Probe.class).orElse(null) instanceof Result.Failed failed
            ? Optional.of(byStage(pass).orElse(RunStatus.of(Activity.UNKNOWN, failed.sentence())))
            : pass.snapshotSince(first).flatMap(snapshot -> ofSnapshot(pass, pending, snapshot));
    if (status.isEmpty()) {
      pass.pollProbe(first, PAUSE);
    }
    return status;
  }

  /** The container that the node has started is watched without Docker, which may hang. */
  private static Optional<RunStatus> ofOwnContainer(Pass pass, Result result) {
    if (!(result instanceof Result.ProcessScan scan)) {
      return Optional.of(RunStatus.of(Activity.UNKNOWN, "the kernel does not show its processes"));
    }
    RunStatus status =
        pass.stage().isWanted()
            ? RunStatus.of(
                Activity.RUNNING, scan.isOwnPreparing() ? Condition.PREPARING : Condition.NONE, "")
            : RunStatus.of(Activity.STOPPING);
    Optional<OwnerAction> busy =
        Optional.of(OwnerCommandRules.busy(pass))
            .filter(_ -> GatewayOwnerRules.isBeingStopped(pass));
    return Optional.of(status.withOwnerAction(busy)).filter(_ -> scan.isOwnAlive());
  }

  /** What needs no snapshot. */
  private static Optional<RunStatus> byStage(Pass pass) {
    if (pass.stage() == Stage.FAILED) {
      Condition condition = pass.isGateway() ? Condition.NOT_STARTED : Condition.NONE;
      return Optional.of(
          RunStatus.of(Activity.FAILED, condition, pass.run.failure().orElseThrow().sentence()));
    }
    if (pass.stage() == Stage.FINISHING) {
      return Optional.of(RunStatus.of(Activity.STOPPING, "its jobs are finishing"));
    }
    return pass.run
        .own()
        .filter(_ -> pass.stage().isWanted())
        .map(_ -> RunStatus.of(Activity.FAILED, pass.declared().ownService() + " has ended"));
  }

  private static Optional<RunStatus> ofSnapshot(
      Pass pass, Clients.Pending pending, Result.Snapshot snapshot) {
    if (pass.stage() == Stage.RUNNING && !pass.isGateway()) {
      return pass.engineStatus;
    }
    if (pass.isGateway() && !pass.hasContainers() && GatewayOwnerRules.isBeingStopped(pass)) {
      // The stop that follows "failed" would cancel the owner's command.
      return Optional.of(
          RunStatus.of(Activity.RUNNING)
              .withOwnerAction(Optional.of(OwnerCommandRules.busy(pass))));
    }
    List<Container> own = snapshot.listing().coveredBy(pass.declared());
    List<Part> parts =
        Stream.concat(snapshot.units().stream(), ContainerParts.living(own).stream()).toList();
    Optional<RunStatus> status;
    if (pass.stage().isWanted()) {
      status =
          endedAtOnce(pass, own).or(() -> byStage(pass)).or(() -> Optional.of(ofGateway(parts)));
    } else if (pass.stage() == Stage.STOPPING) {
      status =
          Optional.of(RunStatus.of(Activity.STOPPING))
              .filter(_ -> Part.anyAlive(parts) || pass.isOlder(pending.since(), END_WAIT));
    } else {
      status = Optional.of(Part.anyAlive(parts) ? stray(pass, own) : stopped(pass));
    }
    return status.map(each ->
        each.withOwnerAction(pass.isGateway() ? GatewayOwnerRules.report(pass) : pass.ownerAction));
  }

  private static RunStatus ofGateway(List<Part> parts) {
    return Part.anyAlive(parts) && !Part.any(parts, Part.State.DOWN)
        ? RunStatus.of(Activity.RUNNING)
        : RunStatus.of(Activity.FAILED, Part.first(parts, Part.State.DOWN));
  }

  /** The container of this start has ended before IB Gateway could submit anything. */
  private static Optional<RunStatus> endedAtOnce(Pass pass, List<Container> containers) {
    return containers.stream()
        .filter(each -> each.status().equals("exited") && isOwnStart(pass, each))
        .filter(each -> {
          Duration ran = Duration.between(each.times().started(), each.times().finished());
          return !ran.isNegative() && ran.compareTo(SUBMIT_MIN) < 0;
        })
        .findAny()
        .map(each ->
            RunStatus.of(
                Activity.FAILED,
                Condition.NOT_STARTED,
                each.service() + " has ended at once with status " + each.exitCode()));
  }

  private static boolean isOwnStart(Pass pass, Container container) {
    return pass.run
        .own()
        .filter(own -> own.process().id().equals(container.id()))
        .filter(own -> !container.times().started().isAfter(own.since()))
        .isPresent();
  }

  private static RunStatus stray(Pass pass, List<Container> own) {
    if (pass.isGateway() && pass.stage() == Stage.IDLE) {
      // Its ports are open, and nobody counts its logins.
      StopRules.stop(pass, Optional.empty());
      pass.pollScan(pass.tasks().next(), PAUSE);
      pass.pollProbe(pass.tasks().next(), PAUSE);
    } else if (!pass.isGateway()
        && own.stream().anyMatch(each -> each.isMadeByHand() && each.isAlive())) {
      pass.services = pass.services.withStrayedAt(Optional.of(pass.now.monotonic()));
    }
    return STRAY;
  }

  private static RunStatus stopped(Pass pass) {
    if (pass.guard.hasUnreportedKill()) {
      pass.guard = pass.guard.withHasUnreportedKill(false);
      return STRAY;
    }
    boolean hasStrayed =
        pass.services.strayedAt().filter(at -> !pass.isOlder(at, STRAY_NOTED)).isPresent();
    return RunStatus.of(
        Activity.STOPPED,
        hasStrayed
            ? "what Compose has started here is not the deployment that trades; deploy with `understudy cluster sync --deploy`"
            : "");
  }
}
