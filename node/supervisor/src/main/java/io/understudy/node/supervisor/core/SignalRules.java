package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.core.Stop.Step;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Declaration;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The signals of a stop: first those that ask, and at its deadline those that kill. The kill needs
 * neither Docker, systemd nor the owner's files, and waits for no other task.
 */
final class SignalRules {
  /** A signal during Docker's start would make the owner's command fail. */
  private static final Duration OWNERS_START_MAX = Duration.ofMillis(1_500);

  private SignalRules() {}

  static void apply(Pass pass) {
    Stop stop = pass.stop.orElseThrow();
    if (stop.removesContainers()) {
      pass.snapshotSince(stop.firstTask()).ifPresent(snapshot -> remove(pass, snapshot));
    }
    if (stop.step() == Step.SEARCHING && !pass.tasks().has(Task.Starting.class)) {
      if (pass.isGateway() && pass.hasContainers()) {
        askGateway(pass, stop);
      } else if (pass.stage().hasRun() || mayRun(pass, stop)) {
        askAll(pass, stop);
      }
    }
    pass.resultOf(Task.StopContainers.class).ifPresent(result -> containersStopped(pass, result));
    kill(pass);
  }

  /** Docker would complete a start whose caller is gone, unless the container is gone too. */
  private static void remove(Pass pass, Result.Snapshot snapshot) {
    List<Container> unfinished = snapshot.listing().coveredBy(pass.declared());
    OwnerCommandRules.noteRemoval(pass, unfinished);
    if (!unfinished.isEmpty()) {
      pass.begin(new Task.RemoveContainers(unfinished.stream().map(Container::name).toList()));
    }
    StopRules.change(pass, stop -> stop.withRemovesContainers(false));
  }

  private static boolean mayRun(Pass pass, Stop stop) {
    return pass.resultSince(Task.Probe.class, stop.firstTask())
        .filter(result ->
            !(result instanceof Result.Snapshot snapshot)
                || StopRules.whatIsAlive(pass, snapshot).isPresent())
        .isPresent();
  }

  private static void askAll(Pass pass, Stop stop) {
    Declaration declared = pass.declared();
    if (!declared.units().isEmpty()) {
      pass.begin(new Task.StopUnits(declared, stop.hadStarted()));
    }
    if (pass.hasContainers()) {
      Duration limit = declared.stopTimeout().plus(StopRules.COMPOSE_TIME);
      pass.begin(new Task.StopContainers(declared, pass.inventory.projects(), limit));
    }
    asked(pass, List.of());
  }

  /**
   * IBGA passes no signal on, and ib-gateway-docker ends its display first. So IB Gateway itself is
   * asked, unless its tool logs it out.
   */
  private static void askGateway(Pass pass, Stop stop) {
    Optional<Result.ProcessScan> found =
        pass.scanSince(stop.firstTask()).filter(scan -> !scan.containers().isEmpty());
    if (found.isPresent() && !awaitsOwnersStart(pass, stop, found.get())) {
      List<Result.Found> containers = found.get().containers();
      List<Long> gateways = containers.stream().flatMap(each -> each.gateways().stream()).toList();
      List<ContainerProcess> others =
          containers.stream().map(Result.Found::process).filter(_ -> gateways.isEmpty()).toList();
      pass.begin(new Task.Terminate(gateways, others));
      asked(pass, gateways);
    }
    // Docker shows it a second time, and the kernel has not in between.
    List<String> unseen = livingContainers(pass, stop);
    if (stop.isKernelQuiet() && stop.obstacle().isPresent() && !unseen.isEmpty()) {
      pass.begin(new Task.SignalContainers(unseen, "TERM"));
      asked(pass, List.of());
    }
  }

  /** The guard kills that container as soon as Docker has started it. */
  private static boolean awaitsOwnersStart(Pass pass, Stop stop, Result.ProcessScan scan) {
    return pass.clients.isLeading()
        && !scan.isOwnAlive()
        && scan.containers().stream().anyMatch(GuardRules::mayBeStarting)
        && !pass.isOlder(stop.begunAt(), OWNERS_START_MAX);
  }

  private static void asked(Pass pass, List<Long> gateways) {
    if (!pass.stage().hasRun()) {
      pass.info("Stopping " + pass.subject());
    }
    StopRules.change(pass, stop -> stop.withStep(Step.ASKED).withAsked(gateways));
  }

  /** Without Docker, each container gets its signal from here, and then its time. */
  private static void containersStopped(Pass pass, Result result) {
    Stop stop = pass.stop.orElseThrow();
    Duration timeout = pass.declared().stopTimeout();
    Duration killAt;
    if (result instanceof Result.Failed && !stop.kills()) {
      pass.begin(new Task.Terminate(List.of(), pass.knownContainers()));
      killAt = pass.after(timeout);
    } else {
      killAt =
          pass.declared().units().isEmpty() ? pass.now.monotonic() : stop.begunAt().plus(timeout);
    }
    StopRules.change(
        pass, each -> each.withKillAt(Collections.min(List.of(killAt, stop.killAt()))));
  }

  private static void kill(Pass pass) {
    Stop stop = pass.stop.orElseThrow();
    Optional<Result.ProcessScan> alive =
        pass.scanSince(stop.firstTask()).filter(scan -> !scan.containers().isEmpty());
    if (!stop.kills() && pass.isDue(stop.killAt())) {
      StopRules.change(pass, each -> each.withStep(Step.KILLING));
      pass.cancel(Task.StopContainers.class::isInstance);
      pass.begin(killOfAll(pass));
    } else if (stop.kills()) {
      killAgain(pass, stop, alive.isPresent());
    } else if (alive.filter(scan -> hasLoggedOut(pass, scan)).isPresent()) {
      // Before its tool starts another one.
      pass.beginUnlessRunning(killOfAll(pass));
    }
  }

  private static boolean hasLoggedOut(Pass pass, Result.ProcessScan scan) {
    return !pass.finished(Task.Scan.class).orElseThrow().watched().isEmpty()
        && scan.watched().isEmpty();
  }

  private static void killAgain(Pass pass, Stop stop, boolean hasProcesses) {
    boolean mayRun = mayRun(pass, stop);
    if (hasProcesses
        || mayRun
        || pass.resultOf(Task.Scan.class).orElse(null) instanceof Result.Failed) {
      pass.beginUnlessRunning(killOfAll(pass));
    }
    List<String> containers = livingContainers(pass, stop);
    if (!containers.isEmpty()) {
      pass.beginUnlessRunning(new Task.SignalContainers(containers, "KILL"));
    }
    if (mayRun && !pass.declared().units().isEmpty()) {
      pass.beginUnlessRunning(new Task.KillUnits(pass.declared()));
    }
    boolean hasHit =
        (mayRun && pass.snapshot().isPresent())
            || pass.resultOf(Task.Kill.class).equals(Optional.of(new Result.Killed(true)));
    if (hasHit && !stop.wasKilled()) {
      pass.warn("Killing " + pass.subject() + ", which has not stopped in time");
      StopRules.change(pass, each -> each.withWasKilled(true));
    }
  }

  private static Task killOfAll(Pass pass) {
    return new Task.Kill(pass.knownContainers(), pass.declared().units());
  }

  private static List<String> livingContainers(Pass pass, Stop stop) {
    return pass.snapshotSince(stop.firstTask()).stream()
        .flatMap(snapshot -> snapshot.listing().coveredBy(pass.declared()).stream())
        .filter(Container::isAlive)
        .map(Container::name)
        .toList();
  }
}
