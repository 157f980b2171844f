package io.understudy.node.supervisor.agent;

import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Processes;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.OwnerCommand;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Told;
import io.understudy.node.supervisor.rules.OwnerStops;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Finds out which services and units of a running engine their owner has stopped. Any thread. */
final class StoppedServices {
  private static final Duration SEARCH_EVERY = Duration.ofMillis(25);

  private record Recorded(List<String> services, Instant at) {}

  private final Run run;
  private final ContainerWatch containers;
  private final OwnerStops stops = new OwnerStops();
  private final AtomicBoolean searches = new AtomicBoolean();

  private final Set<String> unitsSeenAlive = new HashSet<>();

  /** Each end is judged once, because the failure that explains it may be over by the next look. */
  private final Map<String, Duration> unitsJudgedAt = new HashMap<>();

  private Recorded recorded = new Recorded(List.of(), Instant.EPOCH);
  private OptionalLong epoch = OptionalLong.empty();
  private Duration begunAt = Duration.ZERO;

  StoppedServices(Run run, ContainerWatch containers) {
    this.run = run;
    this.containers = containers;
  }

  /** For the next start. */
  synchronized void leave(List<String> services, Instant at) {
    recorded = new Recorded(services, at);
  }

  synchronized void begin(Told told) {
    stops.begin(recorded.services, recorded.at);
    recorded = new Recorded(List.of(), Instant.EPOCH);
    epoch = OptionalLong.of(told.epoch());
    forgetUnits();
  }

  /** Returns the services that were stopped. */
  synchronized List<String> clear() {
    List<String> services = stops.services();
    stops.clear();
    forgetUnits();
    return services;
  }

  private void forgetUnits() {
    unitsSeenAlive.clear();
    unitsJudgedAt.clear();
    begunAt = Clocks.monotonic();
  }

  synchronized void keepOnly(Predicate<String> known) {
    stops.keepOnly(known);
  }

  synchronized List<String> services() {
    return stops.services();
  }

  synchronized boolean isSuspected(String service) {
    return stops.isSuspected(service);
  }

  /** Empty before the first start, when the daemon must go by its record. */
  synchronized String code() {
    return epoch.isEmpty() ? "" : stops.code(epoch.getAsLong());
  }

  /**
   * The node's own stops come while the run is not wanted.
   *
   * @param ownCommand the node's Compose is running
   */
  synchronized void takeIn(DockerEvent event, boolean ownCommand) {
    Run.Stage stage = run.stage();
    boolean wanted = stage != Run.Stage.IDLE && stage != Run.Stage.ENDING;
    if (event.oneOff()) {
      return;
    }
    if (event.is("stop") && wanted) {
      boolean own = ownCommand || stage == Run.Stage.STARTING;
      stops.suspect(
          event.service(),
          new OwnerStops.Suspicion(event.id(), event.at(), containers.stream(), own));
    } else if (event.is("start") && (wanted || run.isInvited())) {
      stops.start(event.service(), event.at());
    }
  }

  /** While no command of the owner's is changing the project. */
  void confirm(Work work, Declaration declared, List<Container> own, boolean ownCommand)
      throws HostException {
    Map<String, OwnerStops.Suspicion> suspicions;
    synchronized (this) {
      own.stream()
          .filter(each -> each.lives() && !each.oneOff())
          .forEach(each -> stops.runsSince(each.service(), each.times().started()));
      suspicions = new HashMap<>(stops.suspicions());
    }
    suspicions.values().removeIf(each -> ownCommand && each.duringOwnCommand());
    if (!suspicions.isEmpty()) {
      List<Container> listing = containers.inspected(work, declared);
      boolean deliberate = new Systemd(work, declared).isSettled();
      synchronized (this) {
        stops.confirm(suspicions, listing, containers.stream(), deliberate);
      }
    }
  }

  /** The run's end may have cut a replacement short, so a container that is gone does not count. */
  void confirmAfterRun(Work work, Declaration declared) throws HostException {
    synchronized (this) {
      if (stops.suspicions().isEmpty()) {
        return;
      }
    }
    List<Container> listing = containers.inspected(work, declared);
    synchronized (this) {
      stops.forgetRemoved(listing);
    }
    confirm(work, declared, List.of(), false);
  }

  void judgeUnits(Run.State looked, Systemd systemd, List<Part> parts) throws HostException {
    for (String unit : systemd.declared().units()) {
      Optional<Part.State> state =
          parts.stream()
              .filter(part -> part.name().equals(unit))
              .map(Part::state)
              .reduce((_, last) -> last);
      if (state.isEmpty() || state.get() == Part.State.RISING) {
        synchronized (this) {
          unitsSeenAlive.add(unit);
          stops.runsSince(unit, Instant.now());
        }
      } else if (state.get() == Part.State.DOWN
          && !services().contains(unit)
          && wasStopped(systemd, unit)
          && systemd.isSettled()) {
        synchronized (this) {
          // The node itself may have begun to stop it during this look.
          if (run.isStill(looked) && run.stage() == Run.Stage.RUNNING) {
            stops.stop(unit, Instant.now());
          }
        }
      }
    }
  }

  /** A timer has no program, so it was stopped if it was active before. */
  private boolean wasStopped(Systemd systemd, String unit) throws HostException {
    Duration now = Clocks.monotonic();
    Duration since;
    synchronized (this) {
      if (unit.endsWith(".timer")) {
        return unitsSeenAlive.contains(unit);
      }
      since = unitsJudgedAt.getOrDefault(unit, begunAt);
    }
    if (systemd.wasStoppedByOwner(unit, since)) {
      return true;
    }
    synchronized (this) {
      unitsJudgedAt.put(unit, now);
    }
    return false;
  }

  /**
   * Docker reports no stop of a container that has crashed, and waits for its restart. That is when
   * an owner is likely to stop it, so this searches for the command itself.
   */
  void searchWhilePausing(Declaration declared, Supplier<Set<String>> pausing) {
    if (!pausing.get().isEmpty() && searches.compareAndSet(false, true)) {
      Background.run(
          () -> search(declared.compose().orElseThrow(), pausing), () -> searches.set(false));
    }
  }

  private void search(Path compose, Supplier<Set<String>> pausing) {
    // A new process has its parent's name at first, so it is read several times.
    Map<Long, Integer> readings = new HashMap<>();
    while (!pausing.get().isEmpty() && run.stage() == Run.Stage.RUNNING) {
      Set<Long> all = Set.copyOf(Processes.all());
      readings.keySet().retainAll(all);
      List<Long> young =
          all.stream().filter(pid -> readings.merge(pid, 1, Integer::sum) <= 4).toList();
      for (OwnerCommand command : Processes.ownerCommands(young, compose)) {
        List<String> named = pausing.get().stream().filter(command::stops).toList();
        synchronized (this) {
          named.forEach(service -> stops.stop(service, Instant.now()));
        }
      }
      Clocks.pause(SEARCH_EVERY);
    }
  }
}
