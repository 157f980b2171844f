package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import io.grpc.StatusRuntimeException;
import io.understudy.node.api.Verdict.Ending;
import io.understudy.node.core.leadership.Directives.Switchover;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer.Accepted;
import io.understudy.node.core.ports.UsedIds;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayView;
import io.understudy.node.status.GatewayView.LocatedCell;
import io.understudy.node.wire.ShownMessages;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Progress;
import io.understudy.v1.Result;
import io.understudy.v1.Result.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A command in progress and the callers that follow it. For the API lane. It only watches:
 * coordination keeps the request, which is carried out with or without callers.
 *
 * <p>A thousand are kept after their end, so then little more than the request remains in memory.
 * No result is given a second time: a repetition is a new operation, which the present status
 * judges.
 */
final class Operation {
  /** A caller; {@code repeated}: its request id had been used before. */
  private record Follower(ProgressSink sink, boolean repeated) {}

  /** What the operations of one request id know from the first one. */
  private record First(Instant at, Optional<Duration> lasts) {}

  /** The core's answer, and when it came. */
  private record Acceptance(Accepted accepted, Instant at) {}

  private final Command request;
  private final NodeId self;
  private final MonotonicTime startedAt;
  private final Optional<ProhibitionGoal> prohibition;
  private final List<Follower> followers = new ArrayList<>();

  /** The view before the command was submitted; empty once the operation is over. */
  private Optional<GatewayView> before;

  private Optional<Acceptance> acceptance = Optional.empty();
  private Optional<Switchover> switchover = Optional.empty();
  private Optional<MonotonicTime> settlingSince = Optional.empty();
  private Progress last;
  private boolean over;
  private First first;

  /** The epoch under which coordination is known to have recorded the request. */
  private Optional<Epoch> recordedUnder = Optional.empty();

  /**
   * If an earlier operation has followed the request to its end: the loop's passes until this one.
   */
  private Optional<NodeStatus> againAfter = Optional.empty();

  /** When a repetition was accepted, until the status is known to be newer than that. */
  private Optional<Instant> doubtedSince = Optional.empty();

  Operation(Command command, NodeStatus before, MonotonicTime startedAt) {
    this.request = bare(command);
    this.before = Optional.of(GatewayView.of(before, command.meta().gateway()));
    this.self = before.self().node();
    this.startedAt = startedAt;
    this.first = new First(before.at(), command.meta().lasts());
    this.prohibition = command.forbids().map(_ -> new ProhibitionGoal(request, startedAt));
    this.last = Progress.newBuilder().setGateway(command.meta().gateway().value()).build();
  }

  String requestId() {
    return request.meta().requestId();
  }

  /** Whether the command requests the same, regardless of caller, time and reason. */
  boolean requestsSameAs(Command command) {
    return request.equals(bare(command));
  }

  boolean hasSameTimeAs(Command command, Instant now) {
    return UsedIds.sameTime(first.lasts(), first.at(), command.meta().lasts(), now);
  }

  /** The operation for a repetition of this one, which is over. */
  Operation again(Command command, NodeStatus status, MonotonicTime now) {
    Operation next = new Operation(command, status, now);
    next.first = first;
    next.recordedUnder = recordedUnder;
    next.switchover = switchover;
    next.againAfter = Optional.of(status);
    return next;
  }

  /** The answer to a repetition that must not reach the core, which may have forgotten the id. */
  Optional<Accepted> acceptedBefore(Command command) {
    return recordedUnder.map(epoch -> new Accepted(command, epoch, true, "already accepted"));
  }

  MonotonicTime startedAt() {
    return startedAt;
  }

  boolean accepted() {
    return acceptance.isPresent();
  }

  boolean over() {
    return over;
  }

  /** Adds a caller before the end; a later one gets the last progress. */
  void follow(ProgressSink sink, boolean repeated) {
    followers.add(new Follower(sink, repeated));
    if (accepted() && doubtedSince.isEmpty()) {
      sink.progress(last);
    }
  }

  void accept(Accepted accepted, NodeStatus status) {
    acceptance = Optional.of(new Acceptance(accepted, status.at()));
    if (accepted.repeated() || prohibition.isEmpty()) {
      recordedUnder = Optional.of(accepted.acceptedEpoch());
    }
    if (accepted.repeated()) {
      // A caller that does not wait takes the first progress for a success.
      doubtedSince = Optional.of(status.at());
      return;
    }
    GatewayView now = GatewayView.of(status, gateway());
    show(
        describe(now, status)
            .setReason(ShownMessages.reason(new Reason("Accepted", accepted.sentence())))
            .build());
  }

  /** Judges the operation by the status; nothing before it was accepted or after its end. */
  void observe(NodeStatus status, MonotonicTime now) {
    // The last status of a process that was frozen can be very old.
    if (over() || againAfter.filter(old -> !status.isNewerThan(old)).isPresent()) {
      return;
    }
    GatewayView view = GatewayView.of(status, gateway());
    remember(view);
    if (acceptance.isEmpty()) {
      return;
    }
    Acceptance by = acceptance.get();
    if (view.accepted(requestId())) {
      recordedUnder = Optional.of(by.accepted().acceptedEpoch());
    }
    Goals.Facts facts = new Goals.Facts(by.accepted(), before.orElseThrow(), view, switchover);
    if (doubtedSince.isPresent() && !followsRepetition(by, facts, status)) {
      return;
    }
    Progress.Builder progress = describe(view, status);
    prohibition
        .flatMap(goal -> goal.delay(status))
        .map(ShownMessages::reason)
        .ifPresent(progress::setReason);
    show(progress.build());
    switch (prohibition.map(goal -> goal.judge(status, now)).orElseGet(() -> Goals.judge(facts))) {
      case Verdict.Running _ -> settlingSince = Optional.empty();
      case Verdict.Reached(Ending ending) -> end(result(ending, by, status));
      case Verdict.Settling settling -> {
        MonotonicTime since = settlingSince.orElse(now);
        settlingSince = Optional.of(since);
        if (now.since(since).compareTo(settling.grace()) >= 0) {
          end(result(settling.ending(), by, status));
        }
      }
    }
  }

  /** False while the status may be too old, and if it ends the repetition at once. */
  private boolean followsRepetition(Acceptance by, Goals.Facts facts, NodeStatus status) {
    boolean known = Present.known(request, status, doubtedSince.orElseThrow());
    if (!known && status.connected()) {
      return false;
    }
    doubtedSince = Optional.empty();
    Optional<Ending> ending =
        known
            ? endOfRepetition(facts, status)
            : Optional.of(Goals.ending(Outcome.OUTCOME_DEGRADED, facts, Present.unknown(status)));
    if (ending.isPresent()) {
      last = describe(facts.now(), status).build();
      end(result(ending.get(), by, status));
    }
    return ending.isEmpty();
  }

  /** Empty if the repetition is to be followed like a new request. */
  private Optional<Ending> endOfRepetition(Goals.Facts facts, NodeStatus status) {
    Optional<Ending> lapsed =
        Present.lapsed(request, status)
            .map(why -> Goals.ending(Outcome.OUTCOME_FAILED, facts, why));
    if (lapsed.isPresent() || againAfter.isEmpty() || prohibition.isPresent()) {
      return lapsed;
    }
    String gone =
        "This request has ended, and the status no longer shows its result (%s): %s"
            .formatted(Goals.standing(facts), UsedIds.ADVICE);
    return Goals.again(facts)
        .or(() -> Optional.of(Goals.ending(Outcome.OUTCOME_FAILED, facts, gone)));
  }

  /** Notes a state that may last only a moment, possibly before the core's answer arrives. */
  private void remember(GatewayView view) {
    view.directives()
        .switchover()
        .filter(seen -> seen.requestId().equals(requestId()))
        .ifPresent(seen -> switchover = Optional.of(seen));
  }

  /** Ends with a given result, such as that of a dry run. */
  void end(Result result) {
    Progress progress = last.toBuilder().setResult(result).build();
    over = true;
    followers.forEach(
        follower -> follower.sink().done(withRepeated(progress, follower.repeated())));
    followers.clear();
    before = Optional.empty();
    acceptance = Optional.empty();
  }

  void fail(StatusRuntimeException refusal) {
    followers.forEach(follower -> follower.sink().failed(refusal));
    followers.clear();
  }

  void flush() {
    followers.removeIf(follower -> follower.sink().gone());
    followers.forEach(follower -> follower.sink().flush());
  }

  private GatewayId gateway() {
    return request.meta().gateway();
  }

  private void show(Progress progress) {
    if (!progress.equals(last)) {
      last = progress;
      followers.forEach(follower -> follower.sink().progress(progress));
    }
  }

  private Progress.Builder describe(GatewayView view, NodeStatus status) {
    Progress.Builder progress = Progress.newBuilder().setGateway(gateway().value());
    Optional<LocatedCell> shown = view.leading().or(() -> view.cell(self));
    shown.ifPresent(located ->
        progress
            .setNode(located.node().value())
            .setPhase(ShownMessages.phase(located.cell().phase()))
            .setSince(WireTimes.timestamp(located.cell().phaseSince()))
            .setReason(ShownMessages.reason(reason(located, status))));
    prohibition.ifPresent(goal -> progress.setProvisional(goal.provisional(status)));
    return progress.setCodeRequested(status.codeRequested().getOrDefault(gateway(), false));
  }

  /**
   * The progress of a login, or of an engine that is waited for, is more precise than the cell's
   * reason.
   */
  private Reason reason(LocatedCell located, NodeStatus status) {
    Optional<String> said = Optional.ofNullable(status.loginProgress().get(gateway()));
    boolean here = located.node().equals(self) && located.cell().phase() == Phase.LOGGING_IN;
    return said.filter(_ -> here)
        .map(sentence -> new Reason("LoginUnderWay", sentence))
        .or(() -> engineStep(located))
        .orElse(located.cell().reason());
  }

  private Optional<Reason> engineStep(LocatedCell located) {
    boolean movesIt = request instanceof Command.Failover || request instanceof Command.StartEngine;
    return located
        .cell()
        .engine()
        .filter(engine -> movesIt && located.cell().phase() == Phase.SERVING && !engine.healthy())
        .map(engine -> new Reason("Engine", "engine: " + engine.sentence()));
  }

  private Result result(Ending ending, Acceptance by, NodeStatus status) {
    Result.Builder result =
        Result.newBuilder()
            .setOutcome(ending.outcome())
            .setSentence(ending.sentence())
            .setEpoch(ending.epoch().number())
            .setRepeated(by.accepted().repeated());
    if (takesPhases()) {
      status
          .timeline(gateway())
          .spentSince(by.at())
          .forEach((phase, spent) -> result.putPhaseMillis(phase.name(), spent.toMillis()));
    }
    ending.reconciliation().map(ShownMessages::reconciliation).ifPresent(result::setReconciliation);
    prohibition.ifPresent(goal -> goal.describe(result));
    return result.build();
  }

  /** Whether the request itself causes changes of phase; for others they are a coincidence. */
  private boolean takesPhases() {
    return switch (request) {
      case Command.Login _, Command.Logout _, Command.Failover _, Command.Reconcile _ -> true;
      case Command.SetAutomation _,
          Command.HaltTrading _,
          Command.ResumeTrading _,
          Command.UnlockLogins _,
          Command.StartEngine _,
          Command.ResetMarks _,
          Command.PlanDrill _,
          Command.StartDrill _,
          Command.AbortDrill _,
          Command.MeasureDrill _ ->
          false;
    };
  }

  private static Progress withRepeated(Progress progress, boolean repeated) {
    Result result = progress.getResult();
    return progress.toBuilder()
        .setResult(result.toBuilder().setRepeated(repeated || result.getRepeated()))
        .build();
  }

  /** The request itself, without caller, time and reason. */
  private static Command bare(Command command) {
    Command.Meta meta =
        new Command.Meta(
            command.meta().gateway(), command.meta().requestId(), Epoch.NONE, "", "", false);
    return switch (command) {
      case Command.Login _ -> new Command.Login(meta);
      case Command.Logout _ -> new Command.Logout(meta);
      case Command.Failover failover ->
          new Command.Failover(meta, failover.target(), failover.force(), failover.overrule());
      case Command.Reconcile reconcile -> new Command.Reconcile(meta, reconcile.accept());
      case Command.SetAutomation automation -> new Command.SetAutomation(meta, automation.paused());
      case Command.HaltTrading _ -> new Command.HaltTrading(meta);
      case Command.ResumeTrading _ -> new Command.ResumeTrading(meta);
      case Command.UnlockLogins unlock -> new Command.UnlockLogins(meta, unlock.force());
      case Command.StartEngine start -> new Command.StartEngine(meta, start.force());
      case Command.ResetMarks reset -> new Command.ResetMarks(meta, reset.number());
      case Command.PlanDrill plan -> new Command.PlanDrill(meta, plan.plan(), ImmutableList.of());
      case Command.StartDrill start ->
          new Command.StartDrill(meta, start.plan(), ImmutableList.of());
      case Command.AbortDrill abort -> new Command.AbortDrill(meta, abort.drill());
      case Command.MeasureDrill measure ->
          new Command.MeasureDrill(meta, measure.drill(), measure.measurement());
    };
  }
}
