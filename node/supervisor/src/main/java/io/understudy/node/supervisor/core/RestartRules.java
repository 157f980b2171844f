package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.core.Services.Restart;
import io.understudy.node.supervisor.core.Services.Restart.Step;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.rules.Backoff;
import io.understudy.node.supervisor.rules.ContainerParts;
import io.understudy.node.supervisor.rules.Restarts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Brings single services of an engine back. A container's first start keeps the conditions of
 * {@code depends_on}. A restart after a crash repeats no job, and waits for no other service.
 */
final class RestartRules {
  private static final Duration UP_MAX = Duration.ofMinutes(1);

  private RestartRules() {}

  /** {@code due} are those of {@code down} that nothing excuses. */
  static void schedule(Pass pass, List<Part> down, List<Part> due) {
    Services services = pass.services;
    List<String> restarting = services.restarting();
    List<String> unwell = Copies.with(restarting, down.stream().map(Part::name).toList());
    Restarts.Due next =
        services
            .restarts()
            .without(services.stopped())
            .withoutSteady(unwell, pass.now.monotonic())
            .schedule(
                Copies.without(
                    due,
                    part -> restarting.contains(part.name()) || isAwaitedJob(pass, part, down)),
                part -> part.isMadeByHand() || services.resumed().contains(part.name()),
                pass.now.monotonic());
    for (Backoff backoff : next.scheduled()) {
      pass.warn(
          "Restarting a service of "
              + pass.declared().name()
              + " in "
              + backoff.pause().toSeconds()
              + " s: "
              + backoff.sentence());
    }
    List<Restart> queued =
        next.commands().stream()
            .map(parts -> new Restart(parts, Step.QUEUED, 0, Optional.empty()))
            .toList();
    // What the owner's command leaves unstarted is a new version.
    boolean isOwnersNow = OwnerCommandRules.isBusy(pass) || pass.clients.isDeploying();
    pass.services =
        services
            .withRestarts(next.next())
            .withUnderWay(Copies.with(services.underWay(), queued))
            .withResumed(Copies.without(services.resumed(), next.next().backoffs()::containsKey))
            .withRecovering(
                Copies.without(
                    services.recovering(), name -> isOwnersNow || !unwell.contains(name)));
  }

  /** The start of what waits for it repeats it. A second command could run it after its success. */
  private static boolean isAwaitedJob(Pass pass, Part job, List<Part> down) {
    if (job.remedy() != Part.Remedy.RESTART_CONTAINER) {
      return false;
    }
    Plan plan = pass.project.plan().orElseThrow();
    return !plan.lasting().contains(job.name())
        && down.stream()
            .filter(part -> part.remedy() == Part.Remedy.START_CONTAINER)
            .filter(part -> !part.name().equals(job.name()))
            .filter(part -> !pass.services.recovering().contains(part.name()))
            .anyMatch(part ->
                plan.withDependencies(part.name(), name -> isLeftToOwner(pass, name))
                    .contains(job.name()));
  }

  static void noteStart(Pass pass, String service) {
    if (pass.stage().isWanted()) {
      pass.services =
          pass.services.withFirstProbes(
              Copies.with(pass.services.firstProbes(), service, pass.tasks().next()));
    }
  }

  static void apply(Pass pass) {
    if (pass.stage() != Stage.RUNNING) {
      pass.services = pass.services.withUnderWay(List.of());
      return;
    }
    for (Restart restart : pass.services.underWay()) {
      switch (restart.step()) {
        case QUEUED -> {}
        case CHECK ->
            pass.resultSince(Task.Probe.class, restart.task())
                .ifPresent(result -> prepare(pass, restart, result));
        case PREPARE ->
            pass.resultOf(restart.task()).ifPresent(result -> prepared(pass, restart, result));
        case RECHECK ->
            pass.resultSince(Task.Probe.class, restart.task())
                .ifPresent(result -> up(pass, restart, result));
        case START -> pass.resultOf(restart.task()).ifPresent(result -> end(pass, restart, result));
      }
    }
    for (Restart restart : pass.services.underWay()) {
      if (restart.step() == Step.QUEUED && hasTurn(pass, restart)) {
        begin(pass, restart);
      } else if (restart.step() == Step.CHECK || restart.step() == Step.RECHECK) {
        pass.pollProbe(restart.task(), Duration.ZERO);
      }
    }
  }

  private static boolean hasTurn(Pass pass, Restart restart) {
    return !restart.touchesOthers()
        || pass.services.underWay().stream()
            .noneMatch(other -> other.touchesOthers() && other.step() != Step.QUEUED);
  }

  private static void begin(Pass pass, Restart restart) {
    Declaration declared = pass.declared();
    if (restart.remedy() == Part.Remedy.RESTART_UNIT) {
      pass.run =
          pass.run.withVariables(
              Copies.with(pass.run.variables(), EngineEnvironment.HANDOVER, "unclean"));
      boolean alone = !pass.services.stopped().isEmpty();
      long task = pass.begin(new Task.RestartUnit(declared, restart.services().getFirst(), alone));
      replace(
          pass,
          restart,
          Optional.of(new Restart(restart.parts(), Step.START, task, Optional.empty())));
      return;
    }
    Restart next = new Restart(restart.parts(), Step.CHECK, pass.tasks().next(), Optional.empty());
    replace(pass, restart, Optional.of(next));
  }

  /** The first probe may have come before the events of the owner's restart, which is no crash. */
  private static void prepare(Pass pass, Restart restart, Result result) {
    List<String> due = dueOrEnd(pass, restart, result);
    if (due.isEmpty()) {
      return;
    }
    if (restart.remedy() != Part.Remedy.START_CONTAINER) {
      pass.run = pass.run.withCrashed(Copies.with(pass.run.crashed(), due));
    }
    if (restart.remedy() == Part.Remedy.RESTART_CONTAINER) {
      pass.services = pass.services.withRecovering(Copies.with(pass.services.recovering(), due));
    }
    // The owner may have changed the project's files too, so it is resolved again.
    long task = pass.begin(new Task.Prepare(pass.declared(), false));
    replace(
        pass,
        restart,
        Optional.of(new Restart(restart.parts(), Step.PREPARE, task, Optional.empty())));
  }

  /** The services that the probe shows as still due. Without any, the restart is over. */
  private static List<String> dueOrEnd(Pass pass, Restart restart, Result result) {
    if (!(result instanceof Result.Snapshot snapshot)) {
      end(pass, restart, result);
      return List.of();
    }
    List<String> due = stillDue(pass, restart, snapshot);
    if (due.isEmpty()) {
      pass.services =
          pass.services.withRestarts(pass.services.restarts().without(restart.services()));
      replace(pass, restart, Optional.empty());
    }
    return due;
  }

  private static void prepared(Pass pass, Restart restart, Result result) {
    if (result instanceof Result.Prepared prepared) {
      pass.services = pass.services.withFiles(Optional.of(prepared.plan()));
      Restart next =
          new Restart(restart.parts(), Step.RECHECK, pass.tasks().next(), Optional.of(prepared));
      replace(pass, restart, Optional.of(next));
    } else {
      end(pass, restart, result);
    }
  }

  private static void up(Pass pass, Restart restart, Result result) {
    List<String> due = dueOrEnd(pass, restart, result);
    if (due.isEmpty()) {
      return;
    }
    List<Container> own = ((Result.Snapshot) result).listing().coveredBy(pass.declared());
    if (restart.parts().getFirst().isMadeByHand()) {
      ServiceStopRules.noteComingReplacement(
          pass, own.stream().filter(Container::isMadeByHand).map(Container::id).toList());
    }
    List<String> leftovers = restart.touchesOthers() ? ContainerParts.leftovers(own) : List.of();
    own.stream()
        .filter(each -> leftovers.contains(each.name()))
        .forEach(each -> ServiceStopRules.noteReplacement(pass, each.service()));
    Task.Up up =
        TaskUpBuilder.builder()
            .declared(pass.declared())
            .compose(restart.prepared().orElseThrow().compose())
            .leftovers(leftovers)
            .createdOnly(List.of())
            .services(
                due.stream()
                    .flatMap(service -> toStart(pass, service, own).stream())
                    .distinct()
                    .toList())
            .namesServices(true)
            // Compose would keep the container of a copy that has the same settings.
            .recreates(
                own.stream().anyMatch(each -> each.isOfCopy() && due.stream().anyMatch(each::isOf)))
            .limit(UP_MAX)
            .build();
    replace(
        pass,
        restart,
        Optional.of(new Restart(restart.parts(), Step.START, pass.begin(up), Optional.empty())));
  }

  /** Its owner may have started or stopped a service, or begun a command or a job, meanwhile. */
  private static List<String> stillDue(Pass pass, Restart restart, Result.Snapshot snapshot) {
    if (OwnerCommandRules.forbidsStarts(pass)
        || (restart.parts().getFirst().isMadeByHand()
            && ServiceRules.mustWaitForJob(pass, snapshot))) {
      return List.of();
    }
    return ServiceRules.containerParts(pass, snapshot.listing().coveredBy(pass.declared())).stream()
        .filter(Part::isDown)
        .map(Part::name)
        .filter(restart.services()::contains)
        .filter(name -> restart.prepared().stream().allMatch(each -> each.defined().contains(name)))
        .filter(name -> !isLeftToOwner(pass, name))
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean isLeftToOwner(Pass pass, String service) {
    return pass.services.stops().isStopped(service) || pass.services.stops().isSuspected(service);
  }

  /** Compose keeps the conditions among the services that it is given. */
  private static List<String> toStart(Pass pass, String service, List<Container> own) {
    List<String> earlier = pass.run.earlier();
    List<Container> containers = own.stream().filter(each -> each.isOf(service)).toList();
    boolean hasRun =
        !containers.isEmpty()
            && containers.stream().allMatch(each -> ContainerParts.hasStarted(each, earlier));
    if (hasRun || pass.services.recovering().contains(service)) {
      return List.of(service);
    }
    Plan plan = pass.project.plan().orElseThrow();
    return plan.withDependencies(
        service,
        name -> isLeftToOwner(pass, name) || ContainerParts.isDone(name, own, plan, earlier));
  }

  private static void end(Pass pass, Restart restart, Result result) {
    Optional<String> failure =
        result instanceof Result.Failed failed ? Optional.of(failed.sentence()) : Optional.empty();
    if (failure.isEmpty()) {
      restart.services().forEach(service -> noteStart(pass, service));
    }
    pass.services =
        pass.services.withRestarts(pass.services.restarts().ended(restart.services(), failure));
    replace(pass, restart, Optional.empty());
  }

  private static void replace(Pass pass, Restart restart, Optional<Restart> next) {
    pass.services =
        pass.services.withUnderWay(
            pass.services.underWay().stream()
                .flatMap(each -> each.equals(restart) ? next.stream() : Stream.of(each))
                .toList());
  }
}
