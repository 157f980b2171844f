package io.understudy.node.supervisor.core;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.core.Run.Step;
import io.understudy.node.supervisor.core.StageTable.Trigger;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.rules.ContainerParts;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Begins a run, one {@link Step} after the other. The start of a gateway fails only if its tool has
 * certainly not run, because that failure costs no attempt.
 */
final class StartRules {
  /** A start waits so long for a stop that is under way. */
  private static final Duration STOP_WAIT = Duration.ofSeconds(4);

  /** And so long for the guard to end a gateway that the node has not started. */
  private static final Duration STRAY_WAIT = Duration.ofSeconds(30);

  private static final Duration PROBE_PAUSE = Duration.ofMillis(200);
  private static final Duration ENGINE_UP_MAX = Duration.ofMinutes(10);
  private static final Duration GATEWAY_UP_MAX = Duration.ofMinutes(1);
  private static final String OWNER_ACTS =
      "Compose is changing the project or has taken it down, or Docker does not answer";

  private StartRules() {}

  static void apply(Pass pass) {
    for (Clients.Pending pending : pass.clients.pending()) {
      if (pending.request() instanceof Request.Start start) {
        consider(pass, pending, start);
      }
    }
    if (pass.stage() == Stage.STARTING) {
      advance(pass);
    }
    boolean probes = List.of(Step.CHECK, Step.RECHECK, Step.CONFIRM).contains(pass.run.step());
    if (pass.stage() == Stage.STARTING && probes) {
      pass.pollProbe(pass.run.task(), PROBE_PAUSE);
    }
  }

  private static void consider(Pass pass, Clients.Pending pending, Request.Start start) {
    long connection = pending.connection();
    boolean mayEndSoon = pass.stop.filter(stop -> stop.step() != Stop.Step.OVERDUE).isPresent();
    if (mayEndSoon && !pass.isDue(pending.since().plus(STOP_WAIT))) {
      return;
    }
    if (pass.stage() == Stage.IDLE && pass.saved.flatMap(RunRecord::started).isPresent()) {
      // The previous run has ended in this pass. The next pass follows the removal of its files.
      return;
    }
    if (pass.stage() != Stage.IDLE
        || pass.installation.isUnadopted()
        || pass.clients.closing().contains(connection)) {
      pass.reply(connection, new Answer.Refusal("its previous run has not ended yet"));
    } else if (pass.installation.isPlacingState()) {
      pass.reply(connection, new Answer.Refusal("its state is only partly in place"));
    } else {
      begin(pass, connection, new EngineEnvironment(start.epoch(), start.clean()));
    }
  }

  private static void begin(Pass pass, long connection, EngineEnvironment environment) {
    boolean isSameEpoch = pass.run.epoch() == environment.epoch();
    Declaration declared = pass.installation.declared();
    pass.fire(Trigger.START);
    pass.cancel(task -> task instanceof Task.Probe || task instanceof Task.Scan);
    pass.run =
        Run.of(declared, environment.variables(declared), pass.now)
            .withStarter(Optional.of(connection))
            .withHeldUntil(
                Optional.of(pass.after(declared.hangTimeout())).filter(_ -> pass.isGateway()));
    OwnerCommandRules.beginRun(pass, isSameEpoch);
    if (pass.isGateway()) {
      GatewayOwnerRules.beginRun(pass, isSameEpoch);
    } else {
      pass.services = pass.services.begin(environment.epoch());
    }
    String handover = pass.isGateway() ? "" : " handover=" + environment.handover();
    pass.info("Starting " + pass.subject() + ": epoch=" + environment.epoch() + handover);
    pass.add(new Effect.KeepOverride());
  }

  /** Nothing is started before its record exists. */
  static void saved(Pass pass, boolean succeeded) {
    if (pass.stage() != Stage.STARTING || pass.run.step() != Step.RECORD) {
      return;
    }
    long connection = pass.run.starter().orElseThrow();
    if (!succeeded) {
      pass.reply(connection, new Answer.Refusal(RunRecord.failureIn(pass.declared().run())));
      pass.run = pass.run.withHeldUntil(Optional.empty());
      pass.fire(Trigger.NOT_RECORDED);
      return;
    }
    pass.reply(connection, Answer.OK);
    if (pass.isGateway()) {
      await(pass, Step.HOLD);
    } else {
      proceed(pass);
    }
  }

  static void held(Pass pass) {
    if (pass.stage() == Stage.STARTING && pass.run.step() == Step.HOLD) {
      proceed(pass);
    }
  }

  private static void proceed(Pass pass) {
    if (pass.gatewayOwner.stoppedAt().isPresent()) {
      fail(pass, "its owner has just stopped it");
    } else if (!pass.hasContainers()) {
      await(pass, Step.START_UNITS);
    } else if (pass.project.down().seen()) {
      await(pass, Step.CHECK);
    } else {
      prepare(pass);
    }
  }

  private static void advance(Pass pass) {
    long task = pass.run.task();
    Optional<Result> probed = pass.resultSince(Task.Probe.class, task);
    switch (pass.run.step()) {
      case RECORD, HOLD, DONE -> {}
      case CHECK -> probed.flatMap(result -> cleared(pass, result)).ifPresent(_ -> prepare(pass));
      case PREPARE -> pass.resultOf(task).ifPresent(result -> prepared(pass, result));
      case RECHECK ->
          probed.flatMap(result -> cleared(pass, result)).ifPresent(snapshot -> up(pass, snapshot));
      case UP -> pass.resultOf(task).ifPresent(result -> broughtUp(pass, result));
      case CONFIRM -> probed.ifPresent(result -> confirm(pass, result));
      case START_UNITS ->
          pass.resultSince(Task.StartUnits.class, task)
              .ifPresent(result -> unitsStarted(pass, result));
    }
    if (pass.stage() == Stage.STARTING && pass.run.step() == Step.START_UNITS) {
      startUnits(pass);
    }
  }

  private static void await(Pass pass, Step step) {
    pass.run = pass.run.withStep(step).withTask(pass.tasks().next());
  }

  private static void await(Pass pass, Step step, Task task) {
    pass.run = pass.run.withStep(step).withTask(pass.begin(task));
  }

  /**
   * The snapshot, if nothing in it forbids the start. A command that has ended has done its work.
   */
  private static Optional<Result.Snapshot> cleared(Pass pass, Result result) {
    if (result instanceof Result.Failed failed) {
      fail(pass, failed.sentence());
    } else if (OwnerCommandRules.forbidsStarts(pass)) {
      fail(pass, OWNER_ACTS);
    }
    return pass.snapshot().filter(_ -> pass.stage() == Stage.STARTING);
  }

  private static void prepare(Pass pass) {
    await(pass, Step.PREPARE, new Task.Prepare(pass.declared(), true));
  }

  private static void prepared(Pass pass, Result result) {
    if (!(result instanceof Result.Prepared prepared)) {
      fail(pass, ((Result.Failed) result).sentence());
      return;
    }
    Map<String, String> variables = new LinkedHashMap<>(pass.run.variables());
    variables.putAll(prepared.jobVariables());
    pass.run =
        pass.run
            .withPrepared(Optional.of(prepared))
            .withVariables(Collections.unmodifiableMap(variables));
    Plan plan =
        pass.isGateway()
            ? prepared.plan().withServices(List.of(pass.declared().ownService()))
            : prepared.plan();
    pass.project = pass.project.withPlan(Optional.of(plan));
    pass.services = pass.services.withFiles(Optional.of(plan));
    await(pass, Step.RECHECK);
  }

  private static void up(Pass pass, Result.Snapshot snapshot) {
    List<Container> own = snapshot.listing().coveredBy(pass.declared());
    // Compose would keep a gateway that runs, and that may have logged in without a permit.
    if (pass.isGateway() && own.stream().anyMatch(each -> each.isAlive() && !each.oneOff())) {
      if (pass.isDue(pass.run.begun().monotonic().plus(STRAY_WAIT))) {
        fail(pass, "a container of it that the node has not started does not end");
      }
      return;
    }
    if (pass.tasks().has(Task.Ending.class)) {
      return;
    }
    pass.run =
        pass.run.withEarlier(
            own.stream().filter(not(Container::isAlive)).map(Container::start).toList());
    // It may show a gateway that has ended since, which the guard would take for the node's.
    pass.cancel(Task.Scan.class::isInstance);
    await(pass, Step.UP, upOf(pass, own));
  }

  private static Task.Up upOf(Pass pass, List<Container> own) {
    Declaration declared = pass.declared();
    Result.Prepared prepared = pass.run.prepared().orElseThrow();
    List<String> planned = pass.project.plan().orElseThrow().services();
    List<String> left = planned.stream().filter(pass.services.stops()::isStopped).toList();
    boolean startsDependencies = !pass.isGateway() && left.isEmpty();
    return TaskUpBuilder.builder()
        .declared(declared)
        .compose(prepared.compose())
        .leftovers(ContainerParts.leftovers(own))
        .createdOnly(left)
        .services(Copies.without(planned, left::contains))
        .namesServices(
            !startsDependencies
                || !declared.units().isEmpty()
                || !declared.gatewayService().isEmpty())
        .startsDependencies(startsDependencies)
        .recreates(prepared.bridge().replaced())
        .limit(pass.isGateway() ? GATEWAY_UP_MAX : ENGINE_UP_MAX)
        .build();
  }

  /** Compose gives up at the first service that fails. The restarts take care of the others. */
  private static void broughtUp(Pass pass, Result result) {
    if (result instanceof Result.Failed failed) {
      pass.run = pass.run.withFailure(Optional.of(failed));
    }
    // The start has taken over each container whose removal has failed.
    pass.project = pass.project.withRemovedByNode(List.of());
    await(pass, Step.CONFIRM);
  }

  private static void confirm(Pass pass, Result result) {
    Optional<Result.Failed> upFailure = pass.run.failure();
    pass.snapshot()
        .ifPresent(snapshot -> OwnerCommandRules.see(pass, snapshot.listing().containers()));
    if (pass.isGateway()) {
      boolean hasNotRun = result instanceof Result.Snapshot && pass.run.own().isEmpty();
      upFailure
          .filter(failure -> hasNotRun && !failure.wasInterrupted())
          .ifPresentOrElse(failure -> fail(pass, failure.sentence()), () -> succeed(pass));
    } else if (result instanceof Result.Failed failed && upFailure.isPresent()) {
      fail(pass, failed.sentence());
    } else if (pass.declared().units().isEmpty()) {
      succeed(pass);
    } else {
      await(pass, Step.START_UNITS);
    }
  }

  /** After the project, because a timer's job needs its override. */
  private static void startUnits(Pass pass) {
    if (!pass.tasks().has(Task.StartUnits.class) && !pass.tasks().has(Task.Ending.class)) {
      await(pass, Step.START_UNITS, new Task.StartUnits(pass.declared(), pass.services.stopped()));
    }
  }

  private static void unitsStarted(Pass pass, Result result) {
    if (result instanceof Result.UnitsStarted started) {
      pass.run = pass.run.withSkippedJobs(started.skippedJobs());
    }
    if (result instanceof Result.Failed failed && !failed.wasInterrupted()) {
      fail(pass, failed.sentence());
    } else {
      succeed(pass);
    }
  }

  private static void succeed(Pass pass) {
    await(pass, Step.DONE);
    pass.fire(Trigger.STARTED);
  }

  private static void fail(Pass pass, String sentence) {
    pass.warn(sentence);
    await(pass, Step.DONE);
    pass.run =
        pass.run.withFailure(
            Optional.of(new Result.Failed("it could not be started: " + sentence, false)));
    pass.fire(Trigger.START_FAILED);
  }
}
