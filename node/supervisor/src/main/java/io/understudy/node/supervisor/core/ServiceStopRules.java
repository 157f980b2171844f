package io.understudy.node.supervisor.core;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.rules.OwnerStops;
import io.understudy.node.supervisor.rules.StopEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Which services and units of an engine their owner has stopped. A replacement, a failed start and
 * a deployment are no such stop, even if they are interrupted.
 */
final class ServiceStopRules {
  private ServiceStopRules() {}

  private static void change(Pass pass, UnaryOperator<OwnerStops> change) {
    pass.services = pass.services.withStops(change.apply(pass.services.stops()));
  }

  /** An operator wants all to run again. */
  static void resume(Pass pass) {
    Services services = pass.services;
    Map<String, Duration> judgedAt = Map.of();
    for (String unit : pass.declared().units()) {
      judgedAt = Copies.with(judgedAt, unit, pass.now.monotonic());
    }
    pass.services =
        services
            .withResumed(Copies.with(services.resumed(), services.stopped()))
            .withStops(services.stops().acquit(_ -> true).keepOnly(_ -> false))
            .withUnitsSeenAlive(List.of())
            .withUnitsJudgedAt(judgedAt);
  }

  /** The node's own stops come while the run is not wanted. */
  static void takeIn(Pass pass, DockerEvent event) {
    String service = event.service();
    boolean isWanted = pass.stage().isWanted();
    if (event.kind() != Container.Kind.SERVICE
        || (isWanted && pass.run.beganAfter(event.at(), pass.now))) {
      return;
    }
    Map<String, Duration> signalled = pass.services.signalledByDeployment();
    if (event.is("kill") && pass.clients.stoppedByDeployments().contains(service)) {
      pass.services =
          pass.services.withSignalledByDeployment(
              Copies.with(signalled, service, pass.now.monotonic()));
    } else if (event.is("stop") && isWanted) {
      StopEvent stop =
          new StopEvent(
              service, event.id(), event.at(), pass.inventory.stream(), pass.tasks().next());
      change(pass, stops -> stops.suspect(stop));
      // Docker completes a stop whose caller is gone.
      acquitDeployment(pass);
    } else if (event.is("start") && (isWanted || pass.clients.isLeading())) {
      change(pass, stops -> stops.start(service, event.at()));
      pass.services =
          pass.services.withSignalledByDeployment(Copies.without(signalled, service::equals));
      RestartRules.noteStart(pass, service);
    }
  }

  /**
   * A complete deployment has started all that it has stopped, so a stop that is left is not its.
   * The stops of any other one are its own, however long it has run.
   */
  static void endDeployment(Pass pass, boolean isComplete) {
    Map<String, Duration> signalled = Map.of();
    for (String service : pass.services.signalledByDeployment().keySet()) {
      signalled = Copies.with(signalled, service, pass.now.monotonic());
    }
    pass.services = pass.services.withSignalledByDeployment(isComplete ? Map.of() : signalled);
    acquitDeployment(pass);
  }

  /**
   * The node removes the container that shows why that service was stopped. The event may be late.
   */
  static void noteReplacement(Pass pass, String service) {
    pass.services =
        pass.services.withReplacedAt(
            Copies.with(pass.services.replacedAt(), service, pass.now.wall()));
  }

  /** Compose may stop one as a dependent, long before it makes the replacement. */
  static void noteComingReplacement(Pass pass, List<String> containers) {
    List<String> suspected =
        pass.services.stops().suspected().values().stream().map(StopEvent::container).toList();
    List<String> unjudged = Copies.without(pass.services.toBeReplaced(), not(suspected::contains));
    pass.services = pass.services.withToBeReplaced(Copies.with(unjudged, containers));
  }

  private static void acquitDeployment(Pass pass) {
    Map<String, Duration> signalled = pass.services.signalledByDeployment();
    if (!pass.clients.isDeploying()) {
      change(
          pass,
          stops ->
              stops.acquit(stop ->
                  Optional.ofNullable(signalled.get(stop.service()))
                      .filter(at -> !pass.isOlder(at, StopEvent.GRACE_MAX))
                      .isPresent()));
    }
  }

  static void apply(Pass pass) {
    if (pass.stage() != Stage.STARTING) {
      pass.snapshot().ifPresent(snapshot -> judge(pass, snapshot));
    }
    if (!pass.services.stops().suspected().isEmpty()) {
      InventoryRules.distrustListing(pass);
    }
  }

  private static void judge(Pass pass, Result.Snapshot snapshot) {
    List<String> units = pass.declared().units();
    if (!OwnerCommandRules.isBusy(pass)) {
      judgeContainers(pass, snapshot);
    }
    if (pass.stage() == Stage.RUNNING && pass.finishedNumber() >= pass.run.task()) {
      units.forEach(unit -> judgeUnit(pass, snapshot, unit));
    }
    // A down has its own rule, and its own end.
    if (pass.project.isDown()) {
      change(pass, stops -> stops.keepOnly(units::contains));
    }
  }

  private static void judgeContainers(Pass pass, Result.Snapshot snapshot) {
    List<Container> listing = snapshot.listing().coveredBy(pass.declared());
    if (pass.stage().isWanted()) {
      listing.stream()
          .filter(each -> each.isAlive() && !each.oneOff())
          .forEach(each ->
              change(pass, stops -> stops.runsSince(each.service(), each.times().started())));
    }
    // The node may have replaced a container that is gone, or the run's end has cut that short.
    List<String> ids = listing.stream().map(Container::id).toList();
    Predicate<String> mayBeReplaced =
        id -> !pass.stage().isWanted() || pass.services.toBeReplaced().contains(id);
    change(
        pass,
        stops ->
            stops.acquit(
                stop -> !ids.contains(stop.container()) && mayBeReplaced.test(stop.container())));
    Map<String, Instant> replacedAt = pass.services.replacedAt();
    change(
        pass,
        stops ->
            stops.acquit(
                stop -> stop.at().isBefore(replacedAt.getOrDefault(stop.service(), Instant.MIN))));
    for (StopEvent stop : pass.services.stops().suspected().values()) {
      if (pass.finishedNumber() >= stop.firstProbe() && !isBeingChanged(pass, stop.service())) {
        change(pass, stops -> stops.acquit(stop::equals));
        if (stop.judge(listing, pass.inventory.stream(), snapshot.isSettled())
            == StopEvent.Verdict.STOP) {
          change(pass, stops -> stops.stop(stop.service(), stop.at()));
        }
      }
    }
  }

  /** Whether the node's own Compose, or a deployment, may be about to start it again. */
  private static boolean isBeingChanged(Pass pass, String service) {
    return pass.clients.stoppedByDeployments().contains(service)
        || pass.tasks().active(Task.Up.class).stream()
            .anyMatch(up -> up.services().contains(service));
  }

  /** A timer has no program, so it was stopped if it was active before. */
  private static void judgeUnit(Pass pass, Result.Snapshot snapshot, String unit) {
    Optional<Part.State> state =
        snapshot.units().stream()
            .filter(part -> part.name().equals(unit))
            .map(Part::state)
            .reduce((_, last) -> last);
    Services services = pass.services;
    if (state.isEmpty() || state.get() == Part.State.STARTING) {
      pass.services =
          services.withUnitsSeenAlive(Copies.with(services.unitsSeenAlive(), List.of(unit)));
      change(pass, stops -> stops.runsSince(unit, pass.now.wall()));
    }
    for (Result.UnitEnd end :
        snapshot.unitEnds().stream().filter(each -> each.unit().equals(unit)).toList()) {
      boolean isTimer = pass.declared().timers().contains(unit);
      if (!(isTimer ? services.unitsSeenAlive().contains(unit) : end.byRequest())) {
        pass.services =
            services.withUnitsJudgedAt(
                Copies.with(services.unitsJudgedAt(), unit, pass.now.monotonic()));
      } else if (snapshot.isSettled()) {
        change(pass, stops -> stops.stop(unit, pass.now.wall()));
      }
    }
  }

  /**
   * Docker reports no stop of a container that has crashed, and waits for its restart. That is when
   * an owner is likely to stop it, so the node searches for the command itself. It also does so for
   * the services whose stop could be a deployment's.
   */
  static void awaitStopCommands(Pass pass) {
    if (pass.resultOf(Task.AwaitStopCommand.class).orElse(null) instanceof Result.Named named) {
      named
          .services()
          .forEach(service -> change(pass, stops -> stops.stop(service, pass.now.wall())));
    }
    List<String> services =
        pass.stage() == Stage.RUNNING && pass.hasContainers()
            ? Copies.without(
                Copies.with(
                    pass.services.restarts().pausing(), pass.clients.stoppedByDeployments()),
                pass.services.stops()::isStopped)
            : List.of();
    pass.cancel(task ->
        task instanceof Task.AwaitStopCommand other
            && !Set.copyOf(other.services()).equals(Set.copyOf(services)));
    if (!services.isEmpty() && pass.tasks().active(Task.AwaitStopCommand.class).isEmpty()) {
      pass.begin(new Task.AwaitStopCommand(pass.declared(), services));
    }
  }
}
