package io.understudy.node.supervisor.core;

import static java.util.function.Predicate.not;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.OwnerAction;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Declaration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** One pass of the rules: the state while they change it, and the effects that they collect. */
final class Pass {
  private record Finished(long number, Task task, Result result, boolean wasCancelled) {}

  final Now now;
  Installation installation;
  Run run;
  Optional<Stop> stop;
  Clients clients;
  Inventory inventory;
  Doubt doubt;
  Guard guard;
  ProjectWatch project;
  GatewayOwner gatewayOwner;
  Services services;
  Optional<RunRecord> saved;

  /** What this pass's snapshot says about the owner. */
  Optional<OwnerAction> ownerAction = Optional.empty();

  /** What this pass's snapshot says about an engine that runs. */
  Optional<RunStatus> engineStatus = Optional.empty();

  private Stage stage;
  private Tasks tasks;
  private Optional<Finished> finished = Optional.empty();
  private final List<Effect> effects = new ArrayList<>();
  private Optional<Duration> wakeAt = Optional.empty();
  private boolean needsProbe;
  private boolean needsScan;

  Pass(RunState state, Now now) {
    this.now = now;
    stage = state.stage();
    installation = state.installation();
    run = state.run();
    stop = state.stop();
    clients = state.clients();
    tasks = state.tasks();
    inventory = state.inventory();
    doubt = state.doubt();
    guard = state.guard();
    project = state.project();
    gatewayOwner = state.gatewayOwner();
    services = state.services();
    saved = state.saved();
  }

  Decision decision(Duration hangLimit) {
    RunState state =
        new RunState(
            stage,
            installation,
            run,
            stop,
            clients,
            tasks,
            inventory,
            doubt,
            guard,
            project,
            gatewayOwner,
            services,
            saved);
    Optional<RunRecord> record = Optional.of(RunRecord.of(state));
    // The files of an orphan are those of another process.
    if (stage != Stage.ORPHANED && !record.equals(saved)) {
      effects.addFirst(new Effect.Save(saved, record.get()));
      state = state.withSaved(record);
    }
    return new Decision(state, List.copyOf(effects), wakeAt, hangLimit);
  }

  // ---- the stage

  Stage stage() {
    return stage;
  }

  /** Returns whether the table has a row for it. */
  @CanIgnoreReturnValue
  boolean fire(StageTable.Trigger trigger) {
    Optional<Stage> next = StageTable.next(stage, trigger);
    stage = next.orElse(stage);
    return next.isPresent();
  }

  /** That of the run, because a new bundle must not orphan what runs. */
  Declaration declared() {
    return stage.hasRun() ? run.declared() : installation.declared();
  }

  boolean isGateway() {
    return declared().isGateway();
  }

  boolean hasContainers() {
    return declared().compose().isPresent();
  }

  /** Whether what runs is its owner's or another process's, and is left alone. */
  boolean isForeign() {
    return stage == Stage.ORPHANED || (installation.isUnadopted() && stage == Stage.IDLE);
  }

  /** The containers that may have processes. */
  List<ContainerProcess> knownContainers() {
    return Copies.with(
        run.own().map(Run.OwnContainer::process).stream().toList(), inventory.processes());
  }

  // ---- time

  /** If that moment is still to come, the decider is woken then. */
  boolean isDue(Duration moment) {
    boolean due = now.monotonic().compareTo(moment) >= 0;
    if (!due) {
      wakeAt = Optional.of(wakeAt.filter(sooner -> sooner.compareTo(moment) < 0).orElse(moment));
    }
    return due;
  }

  /** For a time whose end matters only when something else happens. */
  boolean isOlder(Duration moment, Duration age) {
    return now.monotonic().minus(moment).compareTo(age) >= 0;
  }

  Duration after(Duration time) {
    return now.monotonic().plus(time);
  }

  // ---- tasks

  Tasks tasks() {
    return tasks;
  }

  /** Returns its number. */
  @CanIgnoreReturnValue
  long begin(Task task) {
    long number = tasks.next();
    tasks = tasks.with(task);
    effects.add(new Effect.Begin(number, task));
    return number;
  }

  void beginUnlessRunning(Task task) {
    if (!tasks.has(task.getClass())) {
      begin(task);
    }
  }

  void cancel(Predicate<Task> unwanted) {
    tasks
        .running()
        .forEach((number, task) -> {
          if (unwanted.test(task) && !tasks.cancelled().contains(number)) {
            tasks = tasks.cancelling(number);
            effects.add(new Effect.Cancel(number));
          }
        });
  }

  void finish(long number, Result result) {
    finished =
        Optional.ofNullable(tasks.running().get(number))
            .map(task -> new Finished(number, task, result, tasks.cancelled().contains(number)));
    tasks = tasks.without(number);
  }

  /** The task that has finished in this pass, also if it was cancelled. */
  <T extends Task> Optional<T> finished(Class<T> kind) {
    return finished.map(Finished::task).filter(kind::isInstance).map(kind::cast);
  }

  /** The number of that task. */
  long finishedNumber() {
    return finished.orElseThrow().number();
  }

  /** The result of such a task, if it has finished in this pass, and has that number or a later. */
  Optional<Result> resultSince(Class<? extends Task> kind, long first) {
    return finished
        .filter(each -> kind.isInstance(each.task()) && each.number() >= first)
        .filter(not(Finished::wasCancelled))
        .map(Finished::result);
  }

  Optional<Result> resultOf(Class<? extends Task> kind) {
    return resultSince(kind, 0);
  }

  Optional<Result> resultOf(long number) {
    return resultSince(Task.class, number).filter(_ -> finishedNumber() == number);
  }

  Optional<Result.Snapshot> snapshotSince(long first) {
    return resultSince(Task.Probe.class, first)
        .filter(Result.Snapshot.class::isInstance)
        .map(Result.Snapshot.class::cast);
  }

  Optional<Result.Snapshot> snapshot() {
    return snapshotSince(0);
  }

  Optional<Result.ProcessScan> scanSince(long first) {
    return resultSince(Task.Scan.class, first)
        .filter(Result.ProcessScan.class::isInstance)
        .map(Result.ProcessScan.class::cast);
  }

  /** Asks for a probe with that number or a later one, and for another after each pause. */
  void pollProbe(long first, Duration pause) {
    needsProbe |= isPollDue(inventory.lastProbe(), first, pause);
  }

  void pollScan(long first, Duration pause) {
    needsScan |= isPollDue(inventory.lastScan(), first, pause);
  }

  private boolean isPollDue(Inventory.Last last, long first, Duration pause) {
    return last.number() < first || isDue(last.at().plus(pause));
  }

  boolean needsProbe() {
    return needsProbe;
  }

  boolean needsScan() {
    return needsScan;
  }

  // ---- clients and the log

  List<Clients.Pending> pending(Predicate<Clients.Pending> wanted) {
    return clients.pending().stream().filter(wanted).toList();
  }

  /** Keeps the request, until {@link #reply} answers it. */
  void defer(long connection, Request request, boolean awaitsEnd) {
    Clients.Pending pending =
        new Clients.Pending(connection, request, now.monotonic(), tasks.next(), awaitsEnd);
    clients = clients.withPending(Copies.with(othersThan(connection), List.of(pending)));
  }

  void reply(long connection, Answer answer) {
    clients = clients.withPending(othersThan(connection));
    effects.add(new Effect.Reply(connection, answer));
  }

  private List<Clients.Pending> othersThan(long connection) {
    return pending(each -> each.connection() != connection);
  }

  void add(Effect effect) {
    effects.add(effect);
  }

  void info(String line) {
    effects.add(new Effect.Log(false, line));
  }

  void warn(String line) {
    effects.add(new Effect.Log(true, line));
  }

  /** "the engine of NAME", or the same for a gateway. */
  String subject() {
    return (isGateway() ? "the program of " : "the engine of ") + declared().gateway();
  }
}
