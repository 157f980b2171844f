package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.api.RunStatus.Activity;
import io.understudy.node.supervisor.model.Bridge;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.OwnerCommand;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.rules.ContainerParts;
import io.understudy.node.supervisor.rules.EngineSummary;
import io.understudy.node.supervisor.rules.OwnerRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Judges an engine that is meant to run by each snapshot, and picks the services to restart. */
final class ServiceRules {
  /** For the {@code exec} that follows an {@code up} in the owner's script. */
  private static final Duration SETTLING = Duration.ofSeconds(2);

  /** A replacement waits so long for a job, and counts as a failure after the shorter time. */
  private static final Duration JOB_WAIT_MAX = Duration.ofHours(1);

  private static final Duration JOB_WAIT_QUIET = Duration.ofMinutes(10);

  private ServiceRules() {}

  static void apply(Pass pass) {
    if (pass.stage() == Stage.RUNNING) {
      pass.engineStatus =
          pass.snapshotSince(pass.run.task()).map(snapshot -> judge(pass, snapshot));
    }
  }

  private static RunStatus judge(Pass pass, Result.Snapshot snapshot) {
    List<Container> own = snapshot.listing().coveredBy(pass.declared());
    killJobsOfCopies(pass, own);
    followFiles(pass, own);
    if (pass.project.isDown()) {
      return failed(pass, "Compose has taken its project down");
    }
    List<Part> parts = new ArrayList<>(snapshot.units());
    parts.addAll(containerParts(pass, own));
    if (snapshot.isOffBridge() && !OwnerCommandRules.isBusy(pass)) {
      Bridge bridge = pass.run.prepared().orElseThrow().bridge();
      String sentence =
          "the network "
              + bridge.network().orElseThrow()
              + " is not the bridge "
              + pass.declared().bridge();
      if (!bridge.occupied()) {
        return failed(pass, sentence);
      }
      parts.add(new Part(Part.State.FAILED, sentence + ":", "remove other containers from it"));
    }
    return supervise(
        pass,
        snapshot,
        parts.stream()
            .filter(part -> part.isAlive() || !pass.services.stops().isStopped(part.name()))
            .map(part -> isOutdated(pass, part) ? Part.HEALTHY : part)
            .toList());
  }

  private static RunStatus failed(Pass pass, String sentence) {
    return RunStatus.of(Activity.FAILED, sentence).withOwnerAction(pass.ownerAction);
  }

  /** They reach the relay with a copy's settings, and no {@code up} replaces them. */
  private static void killJobsOfCopies(Pass pass, List<Container> own) {
    List<Container> jobs =
        own.stream().filter(each -> each.isAlive() && each.oneOff() && each.isOfCopy()).toList();
    for (Container job : jobs) {
      pass.warn(
          "Killing "
              + job.name()
              + ", which Compose has started in a copy of the project: "
              + job.label("project.working_dir"));
    }
    if (!jobs.isEmpty()) {
      pass.beginUnlessRunning(
          new Task.SignalContainers(jobs.stream().map(Container::name).toList(), "KILL"));
    }
  }

  private static void followFiles(Pass pass, List<Container> own) {
    Optional<Plan> plan =
        pass.project.plan().map(last -> last.following(pass.services.files().orElse(last), own));
    pass.project = pass.project.withPlan(plan);
    List<String> known =
        Copies.with(plan.map(Plan::services).orElse(List.of()), pass.declared().units());
    pass.services = pass.services.withStops(pass.services.stops().keepOnly(known::contains));
  }

  static List<Part> containerParts(Pass pass, List<Container> own) {
    return pass.project
        .plan()
        .filter(_ -> pass.hasContainers())
        .map(plan -> ContainerParts.of(own, plan, pass.run.earlier()))
        .orElse(List.of());
  }

  /** A probe that began before a service's start may still show it as down. */
  private static boolean isOutdated(Pass pass, Part part) {
    return part.isDown()
        && pass.finishedNumber() < pass.services.firstProbes().getOrDefault(part.name(), 0L);
  }

  private static RunStatus supervise(Pass pass, Result.Snapshot snapshot, List<Part> parts) {
    boolean isBusy = OwnerCommandRules.isBusy(pass);
    List<Part> down = parts.stream().filter(Part::isDown).toList();
    boolean waits = !isBusy && waitsForJob(pass, snapshot, down);
    List<String> excused = new ArrayList<>();
    List<Part> due = new ArrayList<>();
    for (Part part : down) {
      if ((isBusy && part.remedy() != Part.Remedy.RESTART_UNIT)
          || pass.services.stops().isSuspected(part.name())) {
        excused.add(part.name());
      } else if (!waits || !part.isMadeByHand()) {
        due.add(part);
      } else if (!hasWaited(pass, JOB_WAIT_QUIET)) {
        excused.add(part.name());
      }
    }
    if (!down.isEmpty()) {
      InventoryRules.distrustListing(pass);
    }
    RestartRules.schedule(pass, down, due);
    Services services = pass.services;
    excused.addAll(services.restarts().expected());
    return EngineSummary.of(parts, services.restarts(), excused, !services.stopped().isEmpty())
        .withChecks(EngineSummary.checks(snapshot.listing().coveredBy(pass.declared())))
        .withOwnerAction(
            waits || !excused.isEmpty()
                ? Optional.of(OwnerCommandRules.busy(pass))
                : pass.ownerAction);
  }

  private static boolean waitsForJob(Pass pass, Result.Snapshot snapshot, List<Part> down) {
    boolean replaces = down.stream().anyMatch(Part::isMadeByHand);
    Optional<Duration> since =
        pass.services.waitsSince().or(() -> Optional.of(pass.now.monotonic()));
    pass.services = pass.services.withWaitsSince(since.filter(_ -> replaces));
    return replaces && mustWaitForJob(pass, snapshot);
  }

  static boolean mustWaitForJob(Pass pass, Result.Snapshot snapshot) {
    List<Container> own = snapshot.listing().coveredBy(pass.declared());
    List<Container> byHand = own.stream().filter(Container::isMadeByHand).toList();
    return !hasWaited(pass, JOB_WAIT_MAX)
        && (ContainerParts.servesOwnersJob(own)
            || OwnerRules.hasChangedWithin(SETTLING, byHand, pass.now.wall())
            || snapshot.commands().stream().anyMatch(OwnerCommand::isJob));
  }

  private static boolean hasWaited(Pass pass, Duration time) {
    return pass.services.waitsSince().filter(since -> pass.isOlder(since, time)).isPresent();
  }
}
