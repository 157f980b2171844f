package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.Listing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps track of the containers, and begins the probe and the scan that other rules ask for. */
final class InventoryRules {
  private static final Duration CACHE_MAX = Duration.ofMinutes(1);
  private static final int PROJECTS_MAX = 8;

  private InventoryRules() {}

  /** Returns whether the event is about a container of this agent's. */
  static boolean takeIn(Pass pass, DockerEvent event) {
    boolean belongs =
        pass.declared()
            .compose()
            .filter(file -> Container.belongsTo(file, event.labels()))
            .isPresent();
    if (!belongs && !Container.isHookOf(pass.inventory.projects(), event.labels())) {
      return false;
    }
    outdate(pass);
    noteProject(pass, event.labels().getOrDefault(Container.LABEL + "project", ""));
    if (!pass.declared().covers(event.service()) || pass.isForeign()) {
      return false;
    }
    Map<String, Inventory.Known> known = pass.inventory.known();
    if (event.is("destroy") || (event.is("die") && event.kind() != Container.Kind.SERVICE)) {
      known = Copies.without(known, event.id()::equals);
    } else if ((event.is("create") || event.is("start")) && !known.containsKey(event.id())) {
      Inventory.Known found = new Inventory.Known(ContainerProcess.ofId(event.id()), event.kind());
      known = Copies.with(known, event.id(), found);
    } else if (event.is("update")) {
      // It may have got a restart policy, which a probe takes away.
      demandProbe(pass);
    }
    know(pass, known);
    return true;
  }

  /** No scan so far has searched for a new container. */
  private static void know(Pass pass, Map<String, Inventory.Known> known) {
    if (!pass.inventory.known().keySet().containsAll(known.keySet())) {
      StopRules.change(pass, stop -> stop.withIsKernelQuiet(false));
    }
    pass.inventory = pass.inventory.withKnown(known);
  }

  /** Events may have been lost in between. */
  static void follow(Pass pass, long stream) {
    outdate(pass);
    pass.inventory = pass.inventory.withStream(stream);
    if (stream != Observation.StreamChanged.NONE && pass.isGateway() && GuardRules.isOn(pass)) {
      demandProbe(pass);
    }
  }

  private static void outdate(Pass pass) {
    distrustListing(pass);
    pass.inventory = pass.inventory.withFirstCurrentProbe(pass.tasks().next());
  }

  static void demandProbe(Pass pass) {
    distrustListing(pass);
    pass.inventory = pass.inventory.withFirstDueProbe(pass.tasks().next());
  }

  /** The next probe inspects all containers, and searches for the owner's commands. */
  static void distrustListing(Pass pass) {
    pass.inventory = pass.inventory.withCache(Optional.empty());
  }

  private static void noteProject(Pass pass, String name) {
    List<String> names = pass.inventory.projects();
    if (!names.contains(name)) {
      List<String> newest = names.subList(names.size() < PROJECTS_MAX ? 0 : 1, names.size());
      pass.inventory = pass.inventory.withProjects(Copies.with(newest, List.of(name)));
    }
  }

  static void learn(Pass pass) {
    if (pass.resultOf(Task.Scan.class).isPresent()) {
      pass.inventory = pass.inventory.withLastScan(last(pass));
    }
    if (pass.resultOf(Task.Probe.class).isPresent()) {
      pass.inventory = pass.inventory.withLastProbe(last(pass));
    }
    Optional<Listing> cached = pass.finished(Task.Probe.class).flatMap(Task.Probe::cached);
    pass.snapshot()
        .map(Result.Snapshot::listing)
        .filter(listing -> !cached.equals(Optional.of(listing)))
        .ifPresent(listing -> learn(pass, listing));
  }

  private static Inventory.Last last(Pass pass) {
    return new Inventory.Last(pass.finishedNumber(), pass.now.monotonic());
  }

  private static void learn(Pass pass, Listing listing) {
    boolean isCurrent = pass.finishedNumber() >= pass.inventory.firstCurrentProbe();
    Map<String, Inventory.Known> known = isCurrent ? Map.of() : pass.inventory.known();
    for (Container each : listing.coveredBy(pass.declared())) {
      known = Copies.with(known, each.id(), new Inventory.Known(each.process(), each.kind()));
    }
    listing.containers().forEach(each -> noteProject(pass, each.label("project")));
    boolean isFollowed = pass.inventory.stream() != Observation.StreamChanged.NONE;
    know(pass, known);
    pass.inventory =
        pass.inventory.withCache(
            Optional.of(new Inventory.Cache(listing, pass.declared(), pass.now.monotonic()))
                .filter(_ -> isCurrent && isFollowed));
  }

  /** One probe and one scan at a time. A rule that still needs one asks again in the next pass. */
  static void ask(Pass pass) {
    boolean isDue = pass.inventory.lastProbe().number() < pass.inventory.firstDueProbe();
    if ((pass.needsProbe() || isDue)
        && !pass.isForeign()
        && pass.tasks().active(Task.Probe.class).isEmpty()) {
      pass.begin(probe(pass));
    }
    if (pass.needsScan() && pass.tasks().active(Task.Scan.class).isEmpty()) {
      pass.begin(scan(pass));
    }
  }

  private static Task.Probe probe(Pass pass) {
    boolean supervises = pass.stage() == Stage.RUNNING && !pass.isGateway();
    return TaskProbeBuilder.builder()
        .declared(pass.declared())
        .cached(usableCache(pass))
        .trustsCache(supervises)
        .projects(pass.inventory.projects())
        .watched(pass.project.plan().filter(_ -> pass.project.down().seen()))
        .bridge(
            pass.run.prepared().filter(_ -> supervises).flatMap(each -> each.bridge().network()))
        .unitsSince(pass.stage() == Stage.RUNNING ? unitsSince(pass) : Map.of())
        .stoppedUnit(GatewayOwnerRules.stoppedUnit(pass))
        .asksForSystemState(
            pass.gatewayOwner.suspicion().isPresent()
                || !pass.services.stops().suspected().isEmpty())
        .notesTimerRuns(supervises)
        .build();
  }

  /** Events spare the listings of a calm engine. They never prove that something has stopped. */
  private static Optional<Listing> usableCache(Pass pass) {
    boolean isCalm =
        switch (pass.stage()) {
          case IDLE -> !pass.doubt.exists();
          case RUNNING, FAILED, FINISHING ->
              !pass.isGateway() && pass.services.underWay().isEmpty();
          case STARTING, STOPPING, CLEARING, ORPHANED -> false;
        };
    return pass.inventory
        .cache()
        .filter(cache -> isCalm && cache.declared().equals(pass.declared()))
        .filter(cache -> !pass.isOlder(cache.at(), CACHE_MAX))
        .map(Inventory.Cache::listing);
  }

  private static Map<String, Duration> unitsSince(Pass pass) {
    Map<String, Duration> since = Map.of();
    for (String unit : pass.declared().units()) {
      if (!pass.services.stops().isStopped(unit)) {
        Duration begun = pass.run.begun().monotonic();
        since = Copies.with(since, unit, pass.services.unitsJudgedAt().getOrDefault(unit, begun));
      }
    }
    return since;
  }

  /** A search reads a file of each process, so a gateway that runs alone is spared it. */
  private static Task.Scan scan(Pass pass) {
    Optional<ContainerProcess> own = pass.run.livingOwn();
    boolean runsAlone =
        own.isPresent()
            && !pass.stage().isStopping()
            && pass.knownContainers().stream().allMatch(each -> each.id().equals(own.get().id()));
    boolean findsGateways =
        pass.isGateway()
            && (pass.stop.filter(stop -> stop.step() == Stop.Step.SEARCHING).isPresent()
                || !pass.pending(each -> each.request() == Request.Verb.STATUS).isEmpty());
    return new Task.Scan(
        runsAlone ? List.of() : pass.knownContainers(),
        own,
        pass.stop.map(Stop::asked).orElse(List.of()),
        findsGateways);
  }
}
