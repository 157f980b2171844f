package io.understudy.node.core.rules.commands;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.NodePass;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.cell.Successor;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.HistoryKind;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.ports.UsedIds;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.rules.drill.DrillCommands;
import io.understudy.node.core.rules.drill.DrillPreflight;
import io.understudy.node.core.rules.engine.EnginePass;
import io.understudy.node.core.rules.engine.EngineRules;
import io.understudy.node.core.rules.engine.GatewayStop;
import io.understudy.node.core.rules.engine.SwitchoverChecks;
import io.understudy.node.core.rules.phases.AloneRules;
import io.understudy.node.core.rules.phases.VerdictRules;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Operators' commands. A command is checked, then written as a directive in one transaction with
 * its request id; the rules of the phases do the rest. A command that was accepted survives every
 * crash; one that was not has changed nothing. {@link ProhibitionRules} accepts those that only
 * forbid.
 */
public final class CommandRules {
  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);
  private static final String STAYS_HALTED =
      "; trading would stay halted until 'understudy unhalt'";

  private CommandRules() {}

  public static void commands(CellPass cell, NodePass node) {
    for (Observation.CommandReceived received : cell.seen.commands()) {
      Command command = received.command();
      if (command.meta().gateway().equals(cell.gateway()) && !command.isProhibition()) {
        command(cell, node, received);
      }
    }
  }

  private static void command(CellPass cell, NodePass node, Observation.CommandReceived received) {
    if (received.command().forbids().isPresent()) {
      node.answer(received.call(), dryProhibition(cell, received.command()));
      return;
    }
    Optional<CellState.PendingCommand> pending = cell.command();
    if (pending.filter(p -> p.call() == received.call()).isPresent()) {
      proceed(cell, node, pending.orElseThrow());
      return;
    }
    if (pending.isPresent()) {
      reject(
          node,
          received.call(),
          new Rejection.OperationInProgress(
              "another command for gateway "
                  + cell.gateway()
                  + " is in progress: try again in a moment"));
      return;
    }
    Command.Meta meta = received.command().meta();
    ImmutableSet<String> seen = meta.seen().orElseGet(() -> toEnd(cell, received.command()));
    Optional<Rejection> refusal = refusal(cell, received.command(), seen);
    Optional<Directives.CompletedRequest> before = cell.directives().request(meta.requestId());
    if (before.isPresent() && cell.elected()) {
      node.answer(received.call(), repeated(received.command(), before.orElseThrow()));
    } else if (refusal.isPresent()) {
      reject(node, received.call(), refusal.orElseThrow());
    } else if (received.command() instanceof Command.PlanDrill plan) {
      node.answer(
          received.call(),
          new CommandAnswer.Checked(
              DrillPreflight.checks(cell, plan.plan(), plan.servers()),
              DrillPreflight.steps(cell, plan.plan())));
    } else if (meta.dryRun()) {
      node.answer(received.call(), new CommandAnswer.WouldDo(wouldDo(cell, received.command())));
    } else {
      CellState.PendingCommand fresh =
          CellState.PendingCommand.of(received, current(cell), seen, cell.now.monotonic());
      proceed(cell, node, fresh);
    }
  }

  /** The dry run of a halt, logout or pause needs no quorum and no leader either. */
  private static CommandAnswer dryProhibition(CellPass cell, Command command) {
    if (UsedIds.hadAnotherTime(command, cell.directives(), cell.held(), cell.now.wall())) {
      return new CommandAnswer.Rejected(
          UsedIds.refusal(command, UsedIds.ANOTHER_TIME, cell.directives()));
    }
    Optional<Directives.CompletedRequest> before =
        cell.directives()
            .request(command.meta().requestId())
            .filter(request -> request.command().equals(name(command)));
    if (before.isPresent()) {
      return repeated(command, before.orElseThrow());
    }
    return staleEpoch(command.meta(), current(cell))
        .filter(_ -> cell.elected() && cell.seen.connected())
        .<CommandAnswer>map(CommandAnswer.Rejected::new)
        .orElseGet(() -> new CommandAnswer.WouldDo(wouldDo(cell, command)));
  }

  private static void reject(NodePass node, long call, Rejection rejection) {
    node.answer(call, new CommandAnswer.Rejected(rejection));
  }

  /** The record of one command must not be mistaken for the acceptance of another. */
  static CommandAnswer repeated(Command command, Directives.CompletedRequest before) {
    if (!before.command().equals(name(command))) {
      return new CommandAnswer.Rejected(
          new Rejection.InvalidField(
              "request_id",
              "request_id: used before for '%s' (expected: a new id for each request)"
                  .formatted(before.command())));
    }
    return command.meta().dryRun()
        ? new CommandAnswer.WouldDo("would do nothing: this request was accepted before")
        : new CommandAnswer.Accepted(command, before.epoch(), true, "already accepted");
  }

  /** Writes the directive, or answers when it can be read back. */
  private static void proceed(CellPass cell, NodePass node, CellState.PendingCommand pending) {
    cell.pending(pending);
    boolean late = cell.due(pending.since().plus(ANSWER_MAX));
    if (!cell.settled(pending.write()) || cell.freshRecords().isEmpty()) {
      if (late) {
        finish(
            cell,
            node,
            pending,
            new CommandAnswer.Rejected(
                new Rejection.OutcomeUnknown(
                    "coordination did not answer in time: check 'understudy status' before you try"
                        + " again")));
      } else if (pending.write().filter(cell::finished).isPresent()) {
        cell.pending(pending.writing(Optional.empty()));
      }
      return;
    }
    GatewayRecords records = cell.freshRecords().orElseThrow();
    Command command = pending.command();
    if (records.directives().value().request(command.meta().requestId()).isPresent()) {
      if (command instanceof Command.Login) {
        cell.orderLogin();
      }
      finish(
          cell,
          node,
          pending,
          new CommandAnswer.Accepted(command, pending.epoch(), false, "accepted"));
      return;
    }
    Optional<Successor> successor = successor(cell, command);
    boolean answered = successor.map(it -> it.answeredSince(pending.since())).orElse(true);
    Optional<Rejection> refusal =
        refusal(cell, command, pending.seen())
            .or(() ->
                successor
                    .filter(_ -> answered)
                    .flatMap(
                        it -> it.obstacle().flatMap(why -> notReady(it.node(), why.sentence()))));
    if (refusal.isPresent() || late) {
      finish(
          cell,
          node,
          pending,
          new CommandAnswer.Rejected(
              refusal.orElseGet(() ->
                  new Rejection.NoQuorum("coordination did not accept the command: try again"))));
      return;
    }
    // What this node holds is recorded first, so that this command can end it.
    cell.pending(
        pending.writing(
            cell.held().isEmpty() && answered
                ? write(cell, records, command, cell.now.wall(), Duration.ZERO)
                : Optional.empty()));
  }

  /** The node that the command would hand over to, unless it is forced. */
  private static Optional<Successor> successor(CellPass cell, Command command) {
    Optional<NodeId> node =
        switch (command) {
          case Command.Failover failover when !failover.force() -> target(cell, failover);
          case Command.StartDrill start -> DrillCommands.target(cell, start.plan());
          default -> Optional.empty();
        };
    return node.map(target -> new Successor(cell, target));
  }

  private static Optional<Rejection> notReady(NodeId node, String why) {
    return precondition("NOT_READY", "node " + node + " is not ready: " + why);
  }

  private static void finish(
      CellPass cell, NodePass node, CellState.PendingCommand pending, CommandAnswer answer) {
    cell.commandAnswered();
    node.answer(pending.call(), answer);
  }

  static Epoch current(CellPass cell) {
    return cell.records().flatMap(r -> r.claim().value()).map(Claim::epoch).orElse(Epoch.NONE);
  }

  // ---- refusals

  private static Optional<Rejection> refusal(
      CellPass cell, Command command, ImmutableSet<String> seen) {
    if (!cell.seen.connected() || cell.records().isEmpty()) {
      return Optional.of(
          new Rejection.NoQuorum(
              "node "
                  + cell.node.self()
                  + " cannot reach coordination: try again, or use another node"));
    }
    if (!cell.elected()) {
      return Optional.of(notLeader(cell));
    }
    Optional<Rejection> outdated =
        staleEpoch(command.meta(), current(cell)).or(() -> unseen(cell, command, seen));
    if (outdated.isPresent()) {
      return outdated;
    }
    return ownRefusal(cell, command)
        .or(() ->
            successor(cell, command)
                .filter(Successor::silent)
                .flatMap(it -> notReady(it.node(), "it does not answer node " + cell.node.self())));
  }

  private static Optional<Rejection> ownRefusal(CellPass cell, Command command) {
    return switch (command) {
      case Command.StartDrill start -> DrillCommands.refusal(cell, start);
      case Command.AbortDrill abort -> DrillCommands.refusal(cell, abort);
      case Command.MeasureDrill measure -> DrillCommands.refusal(cell, measure);
      case Command.PlanDrill _ -> Optional.empty();
      case Command.Login _ -> loginRefusal(cell);
      case Command.StartEngine start -> EngineRules.startRefusal(cell, start);
      case Command.ResetMarks reset -> MarkCommands.refusal(cell, reset);
      case Command.Failover failover -> failoverRefusal(cell, failover);
      case Command.Reconcile reconcile -> reconcileRefusal(cell, reconcile);
      case Command.Logout _,
          Command.SetAutomation _,
          Command.HaltTrading _,
          Command.ResumeTrading _,
          Command.UnlockLogins _ ->
          Optional.empty();
    };
  }

  static Optional<Rejection> staleEpoch(Command.Meta meta, Epoch current) {
    Epoch expected = meta.expectedEpoch();
    if (expected.equals(Epoch.NONE) || expected.equals(current)) {
      return Optional.empty();
    }
    return Optional.of(
        new Rejection.StaleEpoch(
            current,
            "the current epoch is "
                + current
                + ", not "
                + expected
                + ": check 'understudy status', then try again"));
  }

  /** The request ids of the prohibitions that the command would end now. */
  private static ImmutableSet<String> toEnd(CellPass cell, Command command) {
    return command.ends().stream()
        .flatMap(kind -> cell.inForce(kind).stream())
        .map(Prohibition::requestId)
        .collect(ImmutableSet.toImmutableSet());
  }

  /** An unhalt that has waited for the quorum must not end a halt that was given meanwhile. */
  private static Optional<Rejection> unseen(
      CellPass cell, Command command, ImmutableSet<String> seen) {
    return command.ends().stream()
        .flatMap(kind -> cell.inForce(kind).stream())
        .filter(prohibition -> !seen.contains(prohibition.requestId()))
        .findFirst()
        .flatMap(given ->
            precondition(
                "UNSEEN_PROHIBITION",
                "this command has not seen the %s by %s at %s (%s): repeat it to end that one too"
                    .formatted(
                        given.kind().command(),
                        given.operator(),
                        given.at().truncatedTo(ChronoUnit.SECONDS),
                        given.reason())));
  }

  private static Rejection notLeader(CellPass cell) {
    Optional<NodeId> leader = cell.records().flatMap(r -> r.election().elected());
    if (leader.isEmpty() || leader.orElseThrow().equals(cell.node.self())) {
      return new Rejection.NoLeader(
          "no node leads gateway " + cell.gateway() + " yet: try again in a moment");
    }
    String address =
        cell.seen
            .snapshot()
            .map(s -> s.nodes().get(leader.orElseThrow()))
            .map(NodeRecord::peerAddress)
            .orElse("");
    return new Rejection.NotLeader(
        leader, address, "node " + leader.orElseThrow() + " leads gateway " + cell.gateway());
  }

  private static Optional<Rejection> precondition(String code, String sentence) {
    return Optional.of(new Rejection.Precondition(code, sentence, Optional.empty()));
  }

  static Optional<Rejection> loginRefusal(CellPass cell) {
    if (cell.directives().paused()) {
      return precondition("PAUSED", "automation is paused: resume it first");
    }
    return budgetRefusal(cell);
  }

  private static Optional<Rejection> budgetRefusal(CellPass cell) {
    LoginLedger ledger = cell.ledger();
    Instant wall = cell.now.wall();
    Optional<Instant> until = ledger.lockedUntil().filter(end -> end.isAfter(wall));
    if (until.isEmpty()) {
      return Optional.empty();
    }
    Optional<Duration> earliest =
        until.filter(end -> !end.equals(Instant.MAX)).map(end -> Duration.between(wall, end));
    return Optional.of(new Rejection.LoginBudgetSpent(ledger.lockSentence(), earliest));
  }

  private static Optional<Rejection> failoverRefusal(CellPass cell, Command.Failover failover) {
    Directives directives = cell.operatorsDirectives();
    if (directives.loggedOut()) {
      return precondition("LOGGED_OUT", "the gateway is logged out: log in first");
    }
    if (GatewayStop.since(cell).isPresent()) {
      return precondition(
          "LOGGED_OUT", "its owner has stopped the gateway: start it, or log in first");
    }
    if (directives.paused() && !failover.force()) {
      return precondition("PAUSED", "automation is paused: resume it first, or use force");
    }
    Optional<String> heard = AloneRules.obstacleToForce(cell).filter(_ -> failover.force());
    if (heard.isPresent()) {
      return precondition("LEADER_HEARD", heard.orElseThrow());
    }
    boolean overrules = failover.force() && AloneRules.holderAbsent(cell);
    Optional<Directives.Switchover> running =
        cell.switchover().filter(s -> directives.switchover().equals(Optional.of(s)));
    // A holder that fell silent in a switchover will not finish it.
    if (running.isPresent() && (!overrules || AloneRules.overruled(cell))) {
      return Optional.of(
          new Rejection.OperationInProgress(
              "a switchover to node " + running.orElseThrow().target() + " is in progress"));
    }
    if (failover.target().filter(cell.node.self()::equals).isPresent() && !overrules) {
      return precondition("ALREADY_LEADER", "node " + cell.node.self() + " already leads");
    }
    Optional<NodeId> target = target(cell, failover);
    if (target.isEmpty()) {
      return failover.target().isPresent()
          ? Optional.of(
              new Rejection.UnknownNode(
                  "node " + failover.target().orElseThrow() + " is not registered in the cluster"))
          : precondition("NO_TARGET", "no other node is ready to lead");
    }
    if (!failover.force()) {
      Optional<NodeRecord.CellRecord> there = cell.cellAt(target.orElseThrow());
      if (there.filter(NodeRecord.CellRecord::ready).isEmpty()) {
        return notReady(
            target.orElseThrow(),
            there.map(c -> c.reason().sentence()).orElse("it does not run this gateway")
                + (there.filter(NodeRecord.CellRecord::couldLogIn).isPresent()
                    ? "; fix that first, or use --force"
                    : ""));
      }
      return budgetRefusal(cell).or(() -> harm(cell, failover, target.orElseThrow()));
    }
    return Optional.empty();
  }

  private static Optional<Rejection> harm(CellPass cell, Command.Failover failover, NodeId target) {
    return SwitchoverChecks.failed(cell, target).stream()
        .filter(check -> !failover.overrule().contains(check.code()))
        .findFirst()
        .flatMap(check ->
            precondition(
                check.code(),
                "%s (or switch over anyway, with `--overrule %s`)"
                    .formatted(check.sentence(), check.code())));
  }

  private static Optional<NodeId> target(CellPass cell, Command.Failover failover) {
    if (failover.target().isEmpty()) {
      return cell.bestElsewhere();
    }
    return failover
        .target()
        .filter(t -> cell.seen.snapshot().map(s -> s.nodes().containsKey(t)).orElse(false));
  }

  private static Optional<Rejection> reconcileRefusal(CellPass cell, Command.Reconcile command) {
    boolean loggedIn =
        switch (cell.stage()) {
          case Stage.Reconciling _, Stage.Serving _ -> true;
          case Stage.NeedsOperator person -> person.cause() == Stage.OperatorCause.POSITIONS_DIFFER;
          case Stage.Standby _,
              Stage.Claiming _,
              Stage.Fencing _,
              LoggingIn _,
              Stage.Verifying _,
              Stage.Ceding _,
              Stage.SelfFencing _ ->
              false;
        };
    if (!loggedIn) {
      return precondition(
          "NOT_LOGGED_IN", "positions cannot be compared: " + cell.reason().sentence());
    }
    ImmutableSet<String> known =
        cell.report().stream()
            .flatMap(report -> report.discrepancies().stream())
            .map(Discrepancy::id)
            .collect(ImmutableSet.toImmutableSet());
    // A report that names only the first discrepancies cannot tell whether an id is known.
    boolean complete = cell.report().map(ReconciliationReport::complete).orElse(true);
    return command.accept().stream()
        .filter(id -> complete && !known.contains(id))
        .findFirst()
        .flatMap(id ->
            precondition(
                "UNKNOWN_DISCREPANCY",
                "there is no discrepancy '"
                    + id
                    + "' in the last comparison: check 'understudy status'"));
  }

  // ---- what is written

  /**
   * Writes the command's directive, its request id and its line in the history.
   *
   * @param at when the operator gave the command
   * @param left what is left of the time of the same prohibition, if that is in force
   */
  static Optional<EffectId> write(
      CellPass cell, GatewayRecords records, Command command, Instant at, Duration left) {
    Command.Meta meta = command.meta();
    Directives now = DrillCommands.freed(records, command);
    Directives next =
        switch (command) {
          case Command.StartDrill start -> DrillCommands.begun(cell, now, start);
          case Command.AbortDrill _, Command.MeasureDrill _, Command.PlanDrill _ -> now;
          case Command.Login _ -> now.withLoggedOut(false);
          case Command.Logout _ -> now.withLoggedOut(true);
          case Command.Failover failover -> now.withSwitchover(switchover(cell, failover));
          case Command.Reconcile reconcile ->
              now.withReconcile(meta.requestId(), reconcile.accept(), current(cell));
          case Command.SetAutomation automation -> now.withPaused(automation.paused());
          case Command.HaltTrading _ -> now.withTradingHalted(true);
          case Command.ResumeTrading _ -> now.withTradingHalted(false);
          case Command.UnlockLogins _, Command.StartEngine _, Command.ResetMarks _ -> now;
        };
    // An expiry must not end a prohibition that had none, such as that before the first login.
    Optional<Duration> lasts =
        command
            .forbids()
            .filter(kind -> !now.forbids(kind) || now.endsAt(kind).isPresent())
            .flatMap(_ -> meta.lasts())
            .map(time -> Comparators.max(time, left));
    Directives.CompletedRequest request =
        new Directives.CompletedRequest(
            meta.requestId(),
            name(command),
            meta.operator(),
            meta.reason(),
            current(cell),
            at,
            lasts,
            Duration.ZERO,
            meta.lasts());
    ImmutableList.Builder<GuardedWrite.Update> updates = ImmutableList.builder();
    updates.add(
        new GuardedWrite.DirectivesUpdate(
            next.withCompleted(request), records.directives().version()));
    updates.addAll(DrillCommands.update(cell, records, command).stream().toList());
    if (command instanceof Command.ResetMarks reset) {
      updates.add(MarkCommands.update(cell, records, reset));
    }
    LoginLedger ledger = records.ledger().value();
    LoginLedger settled =
        switch (command) {
          case Command.UnlockLogins unlock -> unlocked(cell, ledger, unlock.force());
          case Command.Login _ -> ledger.withAddressesConfirmed().proven();
          case Command.StartDrill _ -> ledger.proven();
          case Command.Logout _,
              Command.Failover _,
              Command.Reconcile _,
              Command.SetAutomation _,
              Command.HaltTrading _,
              Command.ResumeTrading _,
              Command.StartEngine _,
              Command.ResetMarks _,
              Command.PlanDrill _,
              Command.AbortDrill _,
              Command.MeasureDrill _ ->
              ledger;
        };
    if (!settled.equals(ledger)) {
      updates.add(new GuardedWrite.LedgerUpdate(settled, records.ledger().version()));
    }
    HistoryEntry line =
        new HistoryEntry(
            at,
            cell.node.self(),
            current(cell),
            HistoryKind.COMMAND.text(),
            meta.operator(),
            name(command)
                + ": "
                + (meta.reason().isBlank() ? "no reason given" : meta.reason())
                + lasts
                    .map(time -> " (until " + at.plus(time).truncatedTo(ChronoUnit.SECONDS) + ")")
                    .orElse(""));
    if (command.isProhibition()) {
      return Optional.of(cell.forbid(updates.build(), line));
    }
    return cell.write(
        records,
        DrillCommands.conditions(cell, records, command),
        updates.build(),
        Optional.of(line));
  }

  /** Force is for a login that waits now: the end of one that is under way is not known yet. */
  private static LoginLedger unlocked(CellPass cell, LoginLedger ledger, boolean force) {
    Optional<String> underWay = VerdictRules.underWay(cell);
    return (force && underWay.isEmpty()
            ? LoginPauses.overruled(
                ledger, cell.now.wall(), cell.settings.loginBudget().submissions())
            : ledger)
        .unlocked(underWay);
  }

  private static Optional<Directives.Switchover> switchover(
      CellPass cell, Command.Failover failover) {
    return target(cell, failover)
        .map(target ->
            new Directives.Switchover(
                cell.node.self(),
                target,
                current(cell),
                failover.force(),
                failover.meta().requestId(),
                cell.now.wall()));
  }

  private static String name(Command command) {
    return switch (command) {
      case Command.Login _ -> Prohibition.Kind.LOGOUT.opposite();
      case Command.Logout _ -> Prohibition.Kind.LOGOUT.command();
      case Command.Failover _ -> "failover";
      case Command.Reconcile _ -> "reconcile";
      case Command.SetAutomation automation ->
          automation.paused()
              ? Prohibition.Kind.PAUSE.command()
              : Prohibition.Kind.PAUSE.opposite();
      case Command.HaltTrading _ -> Prohibition.Kind.HALT.command();
      case Command.ResumeTrading _ -> Prohibition.Kind.HALT.opposite();
      case Command.UnlockLogins unlock -> unlock.force() ? "unlock --force" : "unlock";
      case Command.StartEngine _ -> EnginePass.START_COMMAND;
      case Command.ResetMarks reset ->
          "drawdown reset" + reset.number().map(number -> " --account " + number).orElse("");
      case Command.PlanDrill plan -> "drill plan " + plan.plan().kind().word();
      case Command.StartDrill start -> "drill run " + start.plan().kind().word();
      case Command.AbortDrill abort -> "drill abort " + abort.drill();
      case Command.MeasureDrill measure -> "drill measure " + measure.drill();
    };
  }

  private static String ordersBesidePause(CellPass cell) {
    return cell.directives().tradingHalted()
        ? STAYS_HALTED
        : "; orders would still pass, and 'understudy halt' stops them";
  }

  private static String wouldDo(CellPass cell, Command command) {
    NodeId leader = cell.records().flatMap(r -> r.election().elected()).orElse(cell.node.self());
    String at = "gateway " + cell.gateway() + " on node " + leader;
    return switch (command) {
      case Command.Login _ -> "would let " + at + " log in";
      case Command.Logout _ ->
          "would log out "
              + at
              + "; it would stay logged out until 'understudy login'"
              + (command.meta().lasts().isPresent() ? ", or until it expires" : "");
      case Command.Failover failover ->
          (AloneRules.holderAbsent(cell)
                  ? "would overrule the silent leader"
                  : "would log out " + at)
              + ", then log in on node "
              + target(cell, failover).orElseThrow();
      case Command.Reconcile reconcile ->
          "would compare positions, accepting " + reconcile.accept().size() + " discrepancies";
      case Command.SetAutomation automation ->
          automation.paused()
              ? "would pause automatic logins and takeovers" + ordersBesidePause(cell)
              : "would resume automatic logins and takeovers"
                  + (cell.directives().tradingHalted() ? STAYS_HALTED : "");
      case Command.HaltTrading _ -> "would shut the trading gate of " + at;
      case Command.ResumeTrading _ -> "would let the trading gate of " + at + " open";
      case Command.UnlockLogins unlock ->
          "would clear the failed logins and unlock further ones"
              + (unlock.force() ? ", even one at which IBKR may lock the user" : "");
      case Command.StartEngine _ ->
          "would start the engine of " + at + " with the state that is there";
      case Command.ResetMarks reset -> MarkCommands.wouldDo(cell, reset);
      case Command.PlanDrill plan -> String.join("; ", DrillPreflight.steps(cell, plan.plan()));
      case Command.StartDrill start -> String.join("; ", DrillPreflight.steps(cell, start.plan()));
      case Command.AbortDrill abort -> "would abort drill " + abort.drill();
      case Command.MeasureDrill measure -> "would add the measurement to drill " + measure.drill();
    };
  }
}
