package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * OneCodePerStep: the step is recorded before its code is submitted, and a used code is never
 * submitted again.
 */
final class CodeRules {
  private static final Duration GRANT_LEAD = Duration.ofMillis(500);

  private static final int CODES_MAX = 2;

  private CodeRules() {}

  /** The codes come from an operator, and not from a secret on this node. */
  static boolean isOperators(CellPass cell) {
    return cell.settings.secondFactor() == SecondFactorKind.OPERATOR;
  }

  /** How many codes operators have handed in so far. */
  static int operatorCodes(CellPass cell) {
    Integer count = cell.seen.operatorCodes().get(cell.gateway());
    return count == null ? 0 : count;
  }

  /** The login after this pass: its page may have asked for one more code. */
  static LoggingIn.Submitting answer(CellPass cell, LoggingIn.Submitting login) {
    Integer asked = cell.seen.codeRequests().get(login.login());
    if (asked == null || asked <= login.codesGranted()) {
      return login;
    }
    return login.codesGranted() >= CODES_MAX
        ? refuse(cell, login, "this login has already used two one-time codes")
        : grant(cell, login);
  }

  private static LoggingIn.Submitting refuse(
      CellPass cell, LoggingIn.Submitting login, String sentence) {
    cell.effect(id -> new Effect.RefuseCode(id, cell.gateway(), login.login(), sentence));
    return login.withCodes(login.codesGranted() + 1, login.operatorCodesUsed());
  }

  private static LoggingIn.Submitting grant(CellPass cell, LoggingIn.Submitting login) {
    Optional<EffectId> write = login.grant().flatMap(LoggingIn.CodeGrant::write);
    if (!cell.settled(write)) {
      return login;
    }
    Optional<GatewayRecords> fresh = cell.freshRecords();
    if (fresh.isEmpty() || !cell.mayAct()) {
      return login.withoutWrite();
    }
    LoginLedger ledger = fresh.orElseThrow().ledger().value();
    Optional<TotpStep> recorded =
        login.grant().map(LoggingIn.CodeGrant::step).filter(ledger.steps()::contains);
    if (recorded.isPresent()) {
      return handOut(cell, login, recorded.orElseThrow());
    }
    if (isOneTooMany(cell, login, ledger)) {
      return refuse(cell, login, "another refused one-time code could lock the user");
    }
    if (isOperators(cell) && operatorCodes(cell) <= login.operatorCodesUsed()) {
      cell.explain(ReasonCode.CODE_AWAITED, "waiting for a one-time code from an operator");
      return login;
    }
    return recordStep(cell, login, fresh.orElseThrow());
  }

  /** A second code must fit under the cap for a day, unless the ledger counts it already. */
  private static boolean isOneTooMany(
      CellPass cell, LoggingIn.Submitting login, LoginLedger ledger) {
    return login.codesGranted() > 0
        && ledger.attempt(login.attempt()).filter(LoginAttempt::secondCode).isEmpty()
        && LoginPauses.cappedUntil(ledger, cell.now.wall()).isPresent();
  }

  /**
   * Records the current step, unless it was used or too little of it is left: then waits for the
   * next.
   */
  private static LoggingIn.Submitting recordStep(
      CellPass cell, LoggingIn.Submitting login, GatewayRecords records) {
    Instant wall = cell.now.wall();
    TotpStep step = TotpStep.at(wall);
    LoginLedger ledger = records.ledger().value();
    Instant usable = ledger.codeUsableAt(wall, TotpStep.REMAINING_MIN.plus(GRANT_LEAD));
    boolean early = !cell.reached(usable);
    if (early && isOperators(cell)) {
      // By then the code that was handed in belongs to a past step: the operator types the next.
      cell.wakeIn(Duration.ZERO);
      return login.withCodes(login.codesGranted(), operatorCodes(cell));
    }
    if (early) {
      cell.explain(
          ReasonCode.CODE_STEP_AWAITED,
          "waiting for the next one-time code, at " + usable + login.tries().because());
      return login;
    }
    LoginLedger next = login.codesGranted() > 0 ? ledger.withSecondCode(login.attempt()) : ledger;
    Optional<EffectId> write =
        cell.write(
            records,
            cell.stillEntitled(records),
            ImmutableList.of(
                new GuardedWrite.LedgerUpdate(next.withStep(step), records.ledger().version())),
            Optional.empty());
    return login.withGrant(Optional.of(new LoggingIn.CodeGrant(step, write)));
  }

  private static LoggingIn.Submitting handOut(
      CellPass cell, LoggingIn.Submitting login, TotpStep step) {
    if (step.remaining(cell.now.wall()).compareTo(TotpStep.REMAINING_MIN) < 0) {
      // The step is used up and its code was never shown: take a later one.
      cell.wakeIn(Duration.ZERO);
      return login.withGrant(Optional.empty());
    }
    cell.effect(id -> new Effect.GrantCode(id, cell.gateway(), login.login(), step));
    cell.explain("CodeGranted", "submitting a one-time code");
    // The codes that operators have handed in so far are used, or too old.
    return login.withCodes(login.codesGranted() + 1, operatorCodes(cell));
  }
}
