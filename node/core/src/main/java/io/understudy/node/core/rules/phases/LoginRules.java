package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Outage;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import java.util.Optional;

/**
 * The steps of a login, from custody to its verdict: start the gateway, wait until a login is
 * allowed, write the permit, submit, write the verdict.
 */
public final class LoginRules {
  private LoginRules() {}

  public static void loggingIn(CellPass cell, LoggingIn stage) {
    switch (stage) {
      case LoggingIn.Renewing renewing -> FailedLoginRules.renewing(cell, renewing);
      case LoggingIn.Preparing preparing -> preparing(cell, probed(cell, preparing));
      case LoggingIn.Permitting permitting -> permitting(cell, permitting);
      case LoggingIn.Submitting submitting -> submitting(cell, submitting);
      case LoggingIn.Settling settling -> settling(cell, settling);
    }
    OutageRules.explain(cell);
  }

  // ---- preparing

  private static LoggingIn.Preparing probed(CellPass cell, LoggingIn.Preparing stage) {
    Outage outage = stage.tries().outage().seeing(cell.status().reach());
    LoggingIn.Preparing next =
        cell.probedInPhase() ? stage.with(stage.tries().with(outage)) : stage;
    cell.stay(next);
    return next;
  }

  private static void preparing(CellPass cell, LoggingIn.Preparing stage) {
    if (stage.start().isPresent()) {
      afterStart(cell, stage, stage.start().orElseThrow());
      return;
    }
    if (!cell.due(stage.notBefore()) || !cell.mayAct() || cell.freshRecords().isEmpty()) {
      return;
    }
    if (VersionRules.handsBack(cell, stage.tries().lastFailure())
        || OutageRules.handsOverAfterOwnFailure(cell, stage.tries())) {
      return;
    }
    if (!stage.started()) {
      cell.explain("StartingGateway", "starting the gateway");
      EffectId start = cell.effect(id -> new Effect.StartGateway(id, cell.gateway()));
      cell.stay(stage.starting(start));
      return;
    }
    Optional<Reason> rest = WeekendRules.rest(cell, stage.tries());
    if (rest.isPresent()) {
      cell.explain(ComposeRules.ownerActs(cell).orElseGet(rest::orElseThrow));
      return;
    }
    if (LoginObstacles.needOperator(cell)
        || SecretRules.stopsLogin(cell)
        || AddressRules.leftToAnother(cell)
        || AddressRules.shutOut(cell)
        || OutageRules.awaitsProbe(cell)) {
      return;
    }
    Optional<Reason> wait = LoginObstacles.needTime(cell, stage.tries());
    if (wait.isPresent()) {
      cell.explain(wait.orElseThrow());
    } else {
      cell.proceed(LoggingIn.Permitting.of(stage.tries(), cell.once()));
    }
  }

  private static void afterStart(CellPass cell, LoggingIn.Preparing stage, EffectId start) {
    if (!cell.finished(start)) {
      return;
    }
    cell.probeNow();
    if (cell.succeeded(start)) {
      cell.proceed(stage.started(cell.now.monotonic()));
    } else {
      FailedLoginRules.notStarted(cell, stage.tries(), start);
    }
  }

  // ---- the permit

  private static void permitting(CellPass cell, LoggingIn.Permitting stage) {
    if (!cell.settled(stage.write())) {
      return;
    }
    Optional<GatewayRecords> fresh = cell.freshRecords();
    if (fresh.isEmpty() || !cell.mayAct()) {
      cell.stay(stage.writing(Optional.empty()));
      return;
    }
    GatewayRecords records = fresh.orElseThrow();
    LoginLedger ledger = records.ledger().value();
    if (ledger.attempt(stage.attempt()).isPresent()) {
      submit(cell, stage);
      return;
    }
    if (ledger.failuresInRow() >= cell.settings.loginBudget().failuresMax()
        || cell.cappedUntil(ledger).isPresent()
        || SecretRules.outdated(cell).isPresent()) {
      FailedLoginRules.prepareAt(cell, stage.tries(), cell.now.monotonic());
      return;
    }
    LoginAttempt attempt =
        new LoginAttempt(
                stage.attempt(),
                cell.node.self(),
                cell.epoch(),
                cell.now.wall(),
                LoginAttempt.Verdict.OPEN)
            .withByTool(cell.settings.loginBudget().byTool())
            .withToolSubmissions(cell.settings.loginBudget().toolSubmissions());
    cell.explain("PermitAsked", "requesting a login permit");
    Optional<EffectId> write =
        cell.write(
            records,
            cell.stillEntitled(records),
            ImmutableList.of(
                new GuardedWrite.LedgerUpdate(
                    ledger.withAttempt(CompetingRules.noted(cell, attempt)),
                    records.ledger().version())),
            Optional.empty());
    cell.stay(stage.writing(write));
  }

  private static void submit(CellPass cell, LoggingIn.Permitting stage) {
    LoginPermit permit =
        new LoginPermit(stage.attempt(), cell.epoch(), CompetingRules.yields(cell));
    cell.submitLogin();
    if (!CodeRules.isOperators(cell)) {
      cell.loginOrderDone();
    }
    EffectId login = cell.effect(id -> new Effect.Login(id, cell.gateway(), permit));
    cell.explain("LoggingIn", "logging in, epoch " + cell.epoch());
    cell.stay(
        LoggingIn.Submitting.from(
            stage.tries(), stage.attempt(), login, CodeRules.operatorCodes(cell)));
  }

  // ---- the end

  private static void submitting(CellPass cell, LoggingIn.Submitting stage) {
    if (cell.outcome(stage.login()).orElse(null) instanceof Observation.LoginFinished end) {
      finished(cell, stage, end.result());
    } else {
      cell.stay(CodeRules.answer(cell, stage));
    }
  }

  private static void finished(CellPass cell, LoggingIn.Submitting stage, LoginResult result) {
    // An order that came during a login that yields is for the next one.
    if (result.kind() != LoginResult.Kind.SESSION_LEFT) {
      cell.loginOrderDone();
    }
    if (result.reportsSuccess()) {
      cell.probeNow();
      cell.transition(
          Signal.SESSION_EXPECTED,
          Stage.Verifying.login(stage.tries().strict(), stage.attempt(), cell.now.monotonic()),
          accepted(cell, result));
      return;
    }
    cell.explain(result.kind().name(), result.detail());
    cell.proceed(LoggingIn.Settling.of(stage.tries(), stage.attempt(), result));
  }

  private static Reason accepted(CellPass cell, LoginResult result) {
    if (result.kind() == LoginResult.Kind.SESSION_RETAKEN) {
      cell.retake();
      return new Reason(
          ReasonCode.COMPETING_SESSION,
          "another program took the session; taking it back once (" + result.detail() + ")");
    }
    return new Reason(
        "Verifying", "logged in, waiting for the gateway to report an established session");
  }

  private static void settling(CellPass cell, LoggingIn.Settling stage) {
    if (!cell.settled(stage.write())) {
      return;
    }
    Optional<GatewayRecords> fresh = cell.freshRecords();
    if (fresh.isEmpty() || !cell.mayAct()) {
      cell.stay(stage.writing(Optional.empty()));
      return;
    }
    GatewayRecords records = fresh.orElseThrow();
    if (VerdictRules.isOpen(records.ledger().value(), stage.attempt())) {
      // A long outage must not push everything else out of the history.
      boolean repeated =
          stage.result().kind().verdict() == LoginAttempt.Verdict.NOT_SUBMITTED
              && stage.result().detail().equals(stage.tries().outage().words());
      cell.stay(
          stage.writing(
              VerdictRules.write(cell, records, stage.attempt(), stage.result(), !repeated)));
    } else {
      FailedLoginRules.next(cell, stage.tries(), stage.result());
    }
  }
}
