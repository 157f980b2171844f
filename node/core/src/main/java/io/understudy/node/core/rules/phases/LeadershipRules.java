package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.HistoryKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.core.rules.engine.EngineReport;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * From standby to custody: standing in the election, claiming the epoch, fencing the former holder.
 */
public final class LeadershipRules {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration START_AGAIN = Duration.ofSeconds(5);

  /**
   * How often the gateway program is started again after a failure that only an operator can fix.
   */
  private static final Duration START_AGAIN_AFTER_PERMANENT_FAILURE = Duration.ofSeconds(30);

  /** A busy machine may keep a program silent for a while, but not for this long. */
  static final Duration SILENCE_MAX = Duration.ofSeconds(30);

  private static final Duration OTHERS_LOGIN_MAX = Duration.ofSeconds(10);
  private static final ImmutableList<Phase> TAKING_OVER =
      ImmutableList.of(Phase.CLAIMING, Phase.FENCING, Phase.LOGGING_IN, Phase.VERIFYING);

  private LeadershipRules() {}

  public static void standby(CellPass cell, Stage.Standby standby) {
    if (strayed(cell)) {
      cell.gatewayMayLogIn();
      cell.transition(
          Signal.STRAY_SESSION,
          Stage.SelfFencing.from(cell.now.monotonic()),
          "StraySession",
          "the gateway is logged in although this node does not lead; stopping it");
      HistoryEntry line = cell.history("StraySession", cell.reason().sentence());
      cell.effect(id -> new Effect.RecordHistory(id, cell.gateway(), line));
      return;
    }
    updateCandidacy(cell);
    if (cell.freshRecords().filter(r -> !r.election().ownFirst()).isPresent()) {
      cell.loginOrderDone();
    }
    Optional<Reason> obstacle = whyNotLead(cell);
    if (obstacle.isPresent()) {
      cell.explain(obstacle.orElseThrow());
      keepWarm(cell, standby);
      explainNotReady(cell);
      return;
    }
    Epoch next =
        cell.records().flatMap(r -> r.claim().value()).map(Claim::epoch).orElse(Epoch.NONE).next();
    cell.advance(
        Signal.ELECTED, Stage.Claiming.of(next), "Elected", "elected, claiming epoch " + next);
  }

  /** Without a reason, a standby that could not take over looks like any other. */
  private static void explainNotReady(CellPass cell) {
    if (!(cell.stage() instanceof Stage.Standby standby)) {
      return;
    }
    if (cell.reason().is(ReasonCode.FIRST_LOGIN)) {
      explainVainLogin(cell, standby);
      return;
    }
    if (!cell.reason().is(ReasonCode.STANDBY)) {
      return;
    }
    if (GateRules.couldLogIn(cell)) {
      EngineReport.obstacleToLead(cell)
          .ifPresent(why ->
              cell.explain(
                  ReasonCode.ENGINE_NOT_READY, "standby, but not ready to run the engine: " + why));
      explainUnusableInput(cell);
    } else if (!standby.startFailure().isEmpty()) {
      cell.explain(
          StandbyObstacle.GATEWAY_DOES_NOT_START.because(
              "standby, but its gateway program does not start: " + standby.startFailure()));
    } else if (!GateRules.up(cell)) {
      cell.explain(
          StandbyObstacle.GATEWAY_STARTING.because(
              "standby, but its gateway program is not up yet"));
    } else if (cell.status().obstacle().isPresent()) {
      cell.explain(cell.status().obstacle().orElseThrow());
    } else if (!cell.due(cell.standAgainAt())) {
      cell.explain(
          StandbyObstacle.HANDED_OVER.because(
              "standby; handed over less than "
                  + CedingRules.HOLD_DOWN.toSeconds()
                  + " s ago, so it leads only if no other node can"));
    }
  }

  /** An operator learns before the first login what would make it fail. */
  private static void explainVainLogin(CellPass cell, Stage.Standby standby) {
    Optional<String> problem =
        standby.startFailure().isEmpty()
            ? unusableInput(cell)
                .map(UnusableInput::sentence)
                .or(() ->
                    cell.status()
                        .obstacle()
                        .filter(StandbyObstacle.TRIAL_FAILED::matches)
                        .map(Reason::sentence))
            : Optional.of(standby.startFailure());
    problem.ifPresent(sentence ->
        cell.explain(
            ReasonCode.FIRST_LOGIN, cell.reason().sentence() + "; fix this first: " + sentence));
  }

  /** It does not keep the node from leading when it must: the input may be usable by then. */
  private static void explainUnusableInput(CellPass cell) {
    unusableInput(cell)
        .ifPresent(input ->
            cell.explain(
                ReasonCode.UNUSABLE_INPUT,
                "standby, and orders could not pass after a takeover: " + input.sentence()));
  }

  private static Optional<UnusableInput> unusableInput(CellPass cell) {
    return cell.seen.allUnusableInputs().stream()
        .filter(input -> input.gateway().equals(cell.gateway()))
        .findFirst();
  }

  private static boolean strayed(CellPass cell) {
    return cell.probedInPhase()
        && switch (cell.status().session()) {
          case ESTABLISHED, COMPETING, NOT_ESTABLISHED -> true;
          case UNKNOWN, LOGGED_OUT -> false;
        };
  }

  /** The first obstacle to leading, in the order in which an operator would look for them. */
  private static Optional<Reason> whyNotLead(CellPass cell) {
    if (cell.seen.stopRequested()) {
      return Optional.of(StandbyObstacle.STOPPING.because("this node is stopping"));
    }
    if (!cell.harmless()) {
      return Optional.of(
          StandbyObstacle.GATEWAY_NOT_FENCED.because(
              "a gateway left by the previous run may still be running"));
    }
    if (!cell.seen.connected() || cell.records().isEmpty()) {
      return Optional.of(
          StandbyObstacle.COORDINATION_UNREACHABLE.because("coordination is unreachable"));
    }
    if (!cell.leaseHeld()) {
      return Optional.of(StandbyObstacle.NO_LEASE.because("standby, without a lease yet"));
    }
    Optional<Reason> heldAlone = AloneRules.obstacleToLead(cell);
    if (heldAlone.isPresent()) {
      return heldAlone;
    }
    if (!cell.elected()) {
      return AddressRules.obstacleToLead(cell)
          .or(() -> ReachRules.obstacleToLead(cell))
          .or(() -> SecretRules.obstacleToLead(cell))
          .or(() -> Optional.of(standbyOf(cell)));
    }
    Optional<NodeId> successor = successor(cell);
    if (successor.isPresent()) {
      return reason(
          "MakingWay", "could not lead, and makes way for node " + successor.orElseThrow());
    }
    // A directive is an obstacle whether or not the records are the newest.
    Optional<Reason> directive = directivesAgainst(cell);
    return directive.isEmpty() && cell.freshRecords().isEmpty()
        ? Optional.of(standbyOf(cell))
        : directive;
  }

  /**
   * A ZooKeeper session can outlive many leases, on a bad line or an overloaded host. Each of them
   * would cost a login, so a cell that has lost one goes to the end of the election if another node
   * is ready. So does a cell that alone cannot reach IBKR. It keeps its place where an operator has
   * decided who leads.
   */
  private static Optional<NodeId> successor(CellPass cell) {
    if (cell.loginOrdered() || cell.directives().paused() || cell.switchover().isPresent()) {
      return Optional.empty();
    }
    return ReachRules.betterPlaced(cell)
        .or(() ->
            cell.electedDespiteFailure() ? mayLeadInstead(cell).findFirst() : Optional.empty());
  }

  private static Stream<NodeId> mayLeadInstead(CellPass cell) {
    if (cell.directives().paused() || cell.switchover().isPresent()) {
      return Stream.empty();
    }
    ImmutableList<NodeId> candidates = cell.records().orElseThrow().election().candidates();
    return cell.elsewhere(NodeRecord.CellRecord::couldLogIn).filter(candidates::contains);
  }

  private static Optional<Reason> directivesAgainst(CellPass cell) {
    Directives directives = cell.directives();
    if (cell.records().filter(GatewayRecords::awaitsFirstLogin).isPresent()) {
      return reason(
          ReasonCode.FIRST_LOGIN.text(),
          "elected, but the gateway is new and stays logged out until `understudy login`");
    }
    if (directives.loggedOut()) {
      Reason loggedOut = CedingRules.loggedOut(cell);
      return reason(loggedOut.code(), "elected, but " + loggedOut.sentence());
    }
    Optional<NodeId> target = cell.switchover().map(Directives.Switchover::target);
    if (target.isPresent() && !target.orElseThrow().equals(cell.node.self())) {
      return reason("SwitchoverElsewhere", "making way for the switchover to node " + target.get());
    }
    boolean wanted = target.isPresent() || cell.loginOrdered();
    if (directives.paused() && !wanted) {
      return reason(
          ReasonCode.AUTOMATION_PAUSED.text(), "elected, but automation is paused by an operator");
    }
    return Optional.empty();
  }

  private static Reason standbyOf(CellPass cell) {
    Optional<NodeId> leader = cell.records().flatMap(r -> r.election().elected());
    if (leader.isEmpty() || leader.orElseThrow().equals(cell.node.self())) {
      return new Reason(ReasonCode.STANDBY, "standby, no node leads");
    }
    return new Reason(ReasonCode.STANDBY, "standby, node " + leader.orElseThrow() + " leads");
  }

  private static Optional<Reason> reason(String code, String sentence) {
    return Optional.of(new Reason(code, sentence));
  }

  /** Joins and leaves the election, level-driven: what is read is compared with what is wanted. */
  public static void updateCandidacy(CellPass cell) {
    if (cell.membership().isPresent()) {
      if (!cell.finished(cell.membership().orElseThrow())) {
        return;
      }
      cell.membershipChanged();
    }
    if (!cell.seen.connected() || cell.freshRecords().isEmpty()) {
      return;
    }
    boolean stands = cell.freshRecords().orElseThrow().election().own().isPresent();
    boolean wanted = cell.alone() || wantsToStand(cell);
    if (wanted && !stands) {
      cell.changeMembership(cell.effect(id -> new Effect.JoinElection(id, cell.gateway())));
    } else if (!wanted && stands && cell.gateShut()) {
      // StopBeforeRelease: right after self-fencing the relay may still be on its way to be shut.
      cell.changeMembership(cell.effect(id -> new Effect.LeaveElection(id, cell.gateway())));
    }
  }

  private static boolean wantsToStand(CellPass cell) {
    ImmutableList<NodeId> candidates = cell.freshRecords().orElseThrow().election().candidates();
    ImmutableList<NodeId> rivals =
        candidates.stream()
            .filter(other -> !other.equals(cell.node.self()) && !AloneRules.keepsOthersOut(cell))
            .collect(ImmutableList.toImmutableList());
    boolean heldDown = !cell.due(cell.standAgainAt()) && !rivals.isEmpty();
    boolean cannotRenew =
        !cell.leaseHeld() && cell.due(cell.since().plus(cell.node.lease().sessionTimeout()));
    boolean makesWay = successor(cell).isPresent() || AloneRules.makesWay(cell);
    if (cell.seen.stopRequested() || !cell.harmless() || heldDown || cannotRenew || makesWay) {
      return false;
    }
    Optional<NodeId> target = cell.switchover().map(Directives.Switchover::target);
    if (target.isEmpty()) {
      return rivals.stream().noneMatch(other -> AddressRules.standsBehind(cell, other));
    }
    if (target.orElseThrow().equals(cell.node.self())) {
      return true;
    }
    // Stand behind the target of a switchover, never before it.
    int targetPlace = candidates.indexOf(target.orElseThrow());
    int ownPlace = candidates.indexOf(cell.node.self());
    return targetPlace >= 0 && (ownPlace < 0 || targetPlace < ownPlace);
  }

  private static void keepWarm(CellPass cell, Stage.Standby standby) {
    boolean known = cell.records().isPresent();
    boolean wanted = cell.settings.warm() && known && cell.harmless() && !cell.seen.stopRequested();
    if (standby.start().isPresent()) {
      EffectId start = standby.start().orElseThrow();
      if (cell.finished(start)) {
        boolean started = cell.succeeded(start);
        // The probe that began before the start's end may still say that nothing runs.
        MonotonicTime again =
            cell.now
                .monotonic()
                .plus(
                    cell.failedPermanently(start)
                        ? START_AGAIN_AFTER_PERMANENT_FAILURE
                        : START_AGAIN);
        cell.probeNow();
        cell.wakeAt(again);
        cell.stay(Stage.Standby.startEnded(started ? "" : cell.failure(start), again));
      }
      return;
    }
    Optional<MonotonicTime> silentSince =
        cell.status().process() == ProcessState.STARTING
            ? standby.silentSince().or(cell::probedAt)
            : Optional.empty();
    boolean down =
        switch (cell.status().process()) {
          case STOPPED, UNKNOWN -> true;
          case STARTING ->
              silentSince.filter(since -> cell.due(since.plus(SILENCE_MAX))).isPresent();
          case LISTENING -> false;
        };
    Optional<EffectId> start =
        wanted && down && cell.due(standby.startAgainAt()) && !awaitsOthersLogin(cell)
            ? Optional.of(cell.effect(id -> new Effect.StartGateway(id, cell.gateway())))
            : Optional.empty();
    cell.stay(standby.with(start, silentSince));
  }

  /** The nodes may share a machine or a request limit, and the login is what trading waits for. */
  private static boolean awaitsOthersLogin(CellPass cell) {
    return Stream.concat(
                cell.switchover().map(Directives.Switchover::target).stream(),
                cell.elsewhere(other -> TAKING_OVER.contains(other.phase())))
            .map(cell.peers()::get)
            .anyMatch(successor -> successor != null && successor.watch().answering())
        && !cell.due(cell.since().plus(OTHERS_LOGIN_MAX));
  }

  public static void claiming(CellPass cell, Stage.Claiming claiming) {
    if (!cell.settled(claiming.write())) {
      return;
    }
    Stage back = Stage.Standby.fresh(cell.now.monotonic());
    if (!cell.leaseHeld()) {
      cell.failedToLead();
      cell.transition(Signal.CLAIM_LOST, back, "LeaseEnding", "lost the lease before the claim");
      return;
    }
    Optional<GatewayRecords> fresh = cell.freshRecords();
    if (fresh.isEmpty()) {
      cell.stay(claiming.writing(Optional.empty()));
      return;
    }
    GatewayRecords records = fresh.orElseThrow();
    Optional<Claim> claim = records.claim().value();
    if (claim.filter(c -> c.epoch().equals(claiming.next()) && cell.isUs(c)).isPresent()) {
      claimed(cell, claiming.next());
      return;
    }
    Epoch highest = claim.map(Claim::epoch).orElse(Epoch.NONE);
    if (!records.election().ownFirst()
        || !claiming.next().equals(highest.next())
        || AloneRules.obstacleToLead(cell).isPresent()) {
      cell.transition(
          Signal.CLAIM_LOST,
          back,
          "ClaimLost",
          "another node has claimed the epoch or was elected");
      return;
    }
    cell.stay(claiming.writing(writeClaim(cell, records, claiming.next())));
  }

  private static Optional<EffectId> writeClaim(CellPass cell, GatewayRecords records, Epoch next) {
    Claim claim = new Claim(next, cell.node.self(), cell.node.instance(), cell.now.wall());
    ImmutableList.Builder<GuardedWrite.Update> updates = ImmutableList.builder();
    updates.add(new GuardedWrite.ClaimUpdate(claim, records.claim().version()));
    Directives directives = records.directives().value();
    if (directives.switchover().isPresent() && cell.switchover().isEmpty()) {
      updates.add(
          new GuardedWrite.DirectivesUpdate(
              directives.withSwitchover(Optional.empty()), records.directives().version()));
    }
    HistoryEntry line =
        new HistoryEntry(
            cell.now.wall(),
            cell.node.self(),
            next,
            HistoryKind.CLAIMED.text(),
            cell.node.self().value(),
            "claimed epoch " + next);
    // A read is not atomic, so it may lack the right to serve alone of a node that has just left.
    return cell.write(
        records,
        ImmutableList.of(CellPass.unchanged(RecordName.CUSTODY, records.custody())),
        updates.build(),
        Optional.of(line));
  }

  private static void claimed(CellPass cell, Epoch next) {
    cell.claimed(next);
    cell.advance(
        Signal.CLAIMED,
        Stage.Fencing.from(cell.now.monotonic()),
        "Claimed",
        "claimed epoch " + next + ", making sure that the former leader has stopped");
  }

  public static void fencing(CellPass cell, Stage.Fencing fencing) {
    if (!cell.settled(fencing.write())) {
      return;
    }
    if (!cell.leaseHeld() || cell.freshRecords().map(r -> !r.election().ownFirst()).orElse(false)) {
      if (!cell.leaseHeld()) {
        cell.failedToLead();
      }
      cell.transition(
          Signal.CLAIM_LOST,
          Stage.Standby.fresh(cell.now.monotonic()),
          "ClaimLost",
          "lost the election or the lease before custody was taken");
      return;
    }
    Optional<GatewayRecords> fresh = cell.freshRecords();
    if (fresh.isEmpty()) {
      cell.stay(fencing.withoutWrite());
      if (fencing.write().isPresent()) {
        // Giving up has waited for the end of the write, and has its turn at once.
        cell.wakeIn(Duration.ZERO);
      }
      return;
    }
    GatewayRecords records = fresh.orElseThrow();
    Optional<Custody> custody = records.custody().value();
    if (custody.filter(c -> c.epoch().equals(cell.epoch())).isPresent()) {
      cell.tookCustody(custody.orElseThrow());
      custodyTaken(cell, fencing.strict());
      return;
    }
    boolean strict = fencing.strict() || custody.isPresent();
    if (!formerStopped(cell, fencing, custody)) {
      if (!leftToFormerHolder(cell, custody.orElseThrow().node())) {
        callFormerHolder(cell, fencing, custody.orElseThrow(), strict);
      }
      return;
    }
    cell.stay(fencing.takingCustody(strict, writeCustody(cell, records)));
  }

  /**
   * FenceBeforeStart: no custody, or our own (our gateway was fenced when this process began), or
   * the former holder confirmed, or its record is gone, which means that its coordination session
   * has expired, and its lease ended before that.
   */
  private static boolean formerStopped(
      CellPass cell, Stage.Fencing fencing, Optional<Custody> custody) {
    if (custody.isEmpty()
        || fencing.formerStopped()
        || custody.orElseThrow().node().equals(cell.node.self())) {
      return true;
    }
    if (fencing.call().filter(cell::succeeded).isPresent()) {
      return true;
    }
    return cell.seen
        .snapshot()
        .map(s -> !s.nodes().containsKey(custody.orElseThrow().node()))
        .orElse(false);
  }

  /**
   * Where only the line between the nodes is cut, the former holder can neither confirm its stop
   * nor lose its session. But it needs no confirmation from itself, so after T it may lead again.
   * True if this cell gave up its claim for that.
   */
  private static boolean leftToFormerHolder(CellPass cell, NodeId former) {
    if (mayLeadInstead(cell).noneMatch(former::equals)
        || !cell.due(cell.since().plus(cell.node.lease().sessionTimeout()))) {
      return false;
    }
    cell.failedToLead();
    cell.loginOrderDone();
    cell.transition(
        Signal.CLAIM_LOST,
        Stage.Standby.fresh(cell.now.monotonic()),
        "FormerHolderUnreachable",
        "node " + former + " is ready but does not answer this node, so it may lead again");
    return true;
  }

  private static void callFormerHolder(
      CellPass cell, Stage.Fencing fencing, Custody custody, boolean strict) {
    Optional<EffectId> call = fencing.call();
    MonotonicTime again = fencing.callAgainAt();
    if (call.filter(cell::finished).isPresent()) {
      cell.explain(
          "FormerHolderSilent",
          "waiting for node "
              + custody.node()
              + " to stop or for its coordination session to expire: "
              + cell.failure(call.orElseThrow()));
      call = Optional.empty();
      again = cell.now.monotonic().plus(CALL_TIMEOUT.dividedBy(4));
    }
    if (call.isEmpty() && cell.due(again)) {
      String address =
          cell.seen
              .snapshot()
              .map(s -> s.nodes().get(custody.node()))
              .map(NodeRecord::peerAddress)
              .orElse("");
      Epoch epoch = cell.epoch();
      call =
          Optional.of(
              cell.effect(id ->
                  new Effect.CallFormerHolder(
                      id, cell.gateway(), custody.node(), address, epoch, CALL_TIMEOUT)));
    }
    cell.stay(fencing.calling(strict, call, again));
  }

  private static Optional<EffectId> writeCustody(CellPass cell, GatewayRecords records) {
    if (!cell.mayAct()) {
      return Optional.empty();
    }
    Custody custody =
        new Custody(
            cell.node.self(),
            cell.node.instance(),
            cell.epoch(),
            cell.now.wall(),
            AloneRules.wanted(cell));
    return cell.write(
        records,
        ImmutableList.of(CellPass.unchanged(RecordName.CLAIM, records.claim())),
        ImmutableList.of(
            new GuardedWrite.CustodyUpdate(Optional.of(custody), records.custody().version())),
        Optional.empty());
  }

  private static void custodyTaken(CellPass cell, boolean strict) {
    cell.gatewayMayLogIn();
    cell.advance(
        Signal.CUSTODY_TAKEN,
        LoggingIn.first(strict, cell.now.monotonic()),
        "CustodyTaken",
        "holds custody in epoch " + cell.epoch() + ", preparing the login" + cell.outlivedClause());
  }
}
