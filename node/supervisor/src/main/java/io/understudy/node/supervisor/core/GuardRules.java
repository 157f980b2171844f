package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.rules.ContainerParts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Each login has a permit. A start by the node covers one start of one container, and the guard
 * kills every other gateway before it can submit a password. The daemon then asks for a permit, and
 * starts it again. None of this needs Docker, which may hang between a start and its event.
 */
final class GuardRules {
  /** Without an event, a container of this age counts as started. */
  private static final Duration STARTED = Duration.ofSeconds(1);

  private static final Duration SEARCH_PAUSE = Duration.ofMillis(500);
  private static final Duration WATCH_PAUSE = Duration.ofSeconds(2);

  private static final Duration LISTING_PAUSE = Duration.ofSeconds(1);

  private GuardRules() {}

  /** Whether Docker may start a gateway here. Otherwise the guard only answers its events. */
  static boolean isOn(Pass pass) {
    return !pass.isForeign()
        && (pass.clients.isLeading() || pass.stage().hasRun() || pass.doubt.exists());
  }

  static boolean mayBeStarting(Result.Found container) {
    return container.isBeingCreated() || container.age().compareTo(STARTED) < 0;
  }

  /** Without a daemon that has said whether this node leads, the host is its owner's. */
  static void takeIn(Pass pass, DockerEvent event) {
    if (event.is("start") && (pass.clients.knowsRole() || isOn(pass))) {
      Map<String, Long> announced = pass.guard.announced();
      pass.guard =
          pass.guard.withAnnounced(Copies.with(announced, event.id(), pass.tasks().next()));
    }
  }

  static void apply(Pass pass) {
    if (!pass.hasContainers() || pass.isForeign()) {
      return;
    }
    pass.snapshot()
        .ifPresent(snapshot -> learnOwn(pass, snapshot.listing().coveredBy(pass.declared())));
    pass.scanSince(0).ifPresent(scan -> judge(pass, scan));
    pass.guard.announced().values().forEach(first -> pass.pollScan(first, SEARCH_PAUSE));
    if (isOn(pass) && !pass.knownContainers().isEmpty()) {
      pass.pollScan(0, pass.run.livingOwn().isPresent() ? WATCH_PAUSE : SEARCH_PAUSE);
    }
    if (isOn(pass) && pass.inventory.stream() == Observation.StreamChanged.NONE) {
      // Without events, only a listing names a new container.
      pass.pollProbe(0, LISTING_PAUSE);
    }
  }

  /** From the node's {@code up} on, the first gateway that starts is the node's. */
  private static boolean awaitsOwn(Pass pass) {
    return (pass.stage() == Stage.STARTING || pass.stage() == Stage.RUNNING)
        && pass.run.step().compareTo(Run.Step.UP) >= 0
        && pass.run.own().isEmpty();
  }

  private static void learnOwn(Pass pass, List<Container> containers) {
    for (Container each : containers) {
      if (awaitsOwn(pass)
          && !each.oneOff()
          && ContainerParts.hasStarted(each, pass.run.earlier())) {
        adopt(pass, each.process());
      }
      // A scan knows neither the container's runtime nor its signal to stop.
      pass.run =
          pass.run.withOwn(
              pass.run
                  .own()
                  .map(own ->
                      own.process().id().equals(each.id())
                          ? new Run.OwnContainer(
                              each.process().withPid(own.process().pid()),
                              own.since(),
                              own.hasEnded())
                          : own));
    }
  }

  private static void adopt(Pass pass, ContainerProcess process) {
    pass.run = pass.run.withOwn(Optional.of(new Run.OwnContainer(process, pass.now.wall(), false)));
    pass.gatewayOwner = pass.gatewayOwner.withSubject(Optional.of(process.id()));
  }

  private static void judge(Pass pass, Result.ProcessScan scan) {
    Optional<ContainerProcess> asked = pass.finished(Task.Scan.class).orElseThrow().own();
    if (asked.isPresent() && !scan.isOwnAlive()) {
      pass.run =
          pass.run.withOwn(
              pass.run.own().map(own -> new Run.OwnContainer(own.process(), own.since(), true)));
      // That scan may have found its last processes, or may not have searched for others.
      pass.pollScan(pass.tasks().next(), SEARCH_PAUSE);
      return;
    }
    List<ContainerProcess> started =
        scan.containers().stream()
            .filter(each -> hasStarted(pass, each))
            .map(Result.Found::process)
            .filter(each -> isService(pass, each) || pass.inventory.is(Container.Kind.JOB, each))
            .toList();
    started.stream()
        .filter(each -> awaitsOwn(pass) && isService(pass, each))
        .findFirst()
        .ifPresent(first -> adopt(pass, first));
    Optional<String> permitted = pass.run.livingOwn().map(ContainerProcess::id);
    kill(pass, Copies.without(started, each -> permitted.equals(Optional.of(each.id()))));
    Map<String, Long> announced = pass.guard.announced();
    pass.guard = pass.guard.withAnnounced(Copies.without(announced, id -> isAnnounced(pass, id)));
  }

  private static boolean isService(Pass pass, ContainerProcess container) {
    return pass.inventory.is(Container.Kind.SERVICE, container);
  }

  private static boolean isAnnounced(Pass pass, String id) {
    return pass.guard.announced().getOrDefault(id, Long.MAX_VALUE) <= pass.finishedNumber();
  }

  /** A signal while the runtime sets a container up would make the owner's command fail. */
  private static boolean hasStarted(Pass pass, Result.Found container) {
    boolean logsOut = pass.stop.filter(Stop::isOwnersLogout).isPresent();
    return isAnnounced(pass, container.process().id())
        ? !container.isBeingCreated()
        : isOn(pass) && !logsOut && !mayBeStarting(container);
  }

  private static void kill(Pass pass, List<ContainerProcess> strays) {
    if (strays.isEmpty()) {
      return;
    }
    pass.begin(new Task.Kill(strays, List.of()));
    pass.warn(
        "Killed a gateway of " + pass.declared().gateway() + " that the node has not started");
    pass.guard =
        pass.guard.withHasUnreportedKill(!pass.clients.isLeading() && !pass.stage().hasRun());
    if (strays.stream().anyMatch(each -> isService(pass, each))) {
      GatewayOwnerRules.started(pass, pass.now.wall());
    }
  }
}
