package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.HistoryKind;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.Phase;
import java.time.Instant;
import java.util.Optional;

/**
 * Records how a login ended: its verdict, and the lock that follows from it. An abandoned login
 * gets a verdict too.
 */
public final class VerdictRules {
  private static final LoginResult GIVEN_UP =
      LoginResult.of(
          LoginResult.Kind.ABANDONED, "the login was abandoned before anything was submitted");
  private static final LoginResult UNHEARD_OF =
      LoginResult.of(
          LoginResult.Kind.NO_ANSWER, "the login was abandoned before a session was established");

  private VerdictRules() {}

  /** The attempt whose verdict is still to be written, if there is one. */
  public static Optional<String> underWay(CellPass cell) {
    return cell.stage() instanceof Stage.Ceding ceding
        ? ceding.cutShort().map(Stage.CutShort::attempt)
        : cutShort(cell).map(Stage.CutShort::attempt);
  }

  /** What must be recorded of the login in progress, if it is abandoned now. */
  static Optional<Stage.CutShort> cutShort(CellPass cell) {
    return switch (cell.stage()) {
      case LoggingIn.Permitting permitting ->
          cutShort(permitting.attempt(), Optional.empty(), GIVEN_UP);
      case LoggingIn.Submitting submitting ->
          cutShort(submitting.attempt(), Optional.of(submitting.login()), UNHEARD_OF);
      case LoggingIn.Settling settling ->
          cutShort(settling.attempt(), Optional.empty(), settling.result());
      case Stage.Verifying verifying ->
          verifying.attempt().flatMap(attempt -> cutShort(attempt, Optional.empty(), UNHEARD_OF));
      case LoggingIn.Renewing _,
          LoggingIn.Preparing _,
          Stage.Standby _,
          Stage.Claiming _,
          Stage.Fencing _,
          Stage.Reconciling _,
          Stage.Serving _,
          Stage.Ceding _,
          Stage.SelfFencing _,
          Stage.NeedsOperator _ ->
          Optional.empty();
    };
  }

  private static Optional<Stage.CutShort> cutShort(
      String attempt, Optional<EffectId> login, LoginResult result) {
    return Optional.of(new Stage.CutShort(attempt, login, result));
  }

  /**
   * The result to write. A page that reported success is not a result, because no session was seen.
   */
  static LoginResult lastWord(CellPass cell, Stage.CutShort login) {
    return login
        .login()
        .flatMap(cell::outcome)
        .filter(Observation.LoginFinished.class::isInstance)
        .map(end -> ((Observation.LoginFinished) end).result())
        .filter(result -> !result.reportsSuccess())
        .orElse(login.result());
  }

  static boolean isOpen(LoginLedger ledger, String attempt) {
    return ledger
        .attempt(attempt)
        .filter(a -> a.verdict() == LoginAttempt.Verdict.OPEN)
        .isPresent();
  }

  /**
   * Writes the verdict, and the lock where it spends the budget or IBKR says locked, in one
   * transaction.
   *
   * @param inHistory whether the history gets a line
   */
  static Optional<EffectId> write(
      CellPass cell,
      GatewayRecords records,
      String attempt,
      LoginResult result,
      boolean inHistory) {
    LoginLedger ledger = settled(cell, records.ledger().value(), attempt, result);
    return cell.write(
        records,
        cell.stillEntitled(records),
        ImmutableList.of(new GuardedWrite.LedgerUpdate(ledger, records.ledger().version())),
        inHistory ? Optional.of(loginLine(cell, result)) : Optional.empty());
  }

  /**
   * The ledger with the verdict. It is locked where that spends the budget, IBKR says locked, or
   * IBKR has refused a password that never worked.
   */
  static LoginLedger settled(
      CellPass cell, LoginLedger before, String attempt, LoginResult result) {
    boolean unclear = result.kind().verdict() == LoginAttempt.Verdict.UNKNOWN;
    boolean harmless = unclear && cell.secrets().usesKeys();
    LoginLedger noted = before.withCause(attempt, cause(cell, result));
    LoginLedger verdict =
        noted.withVerdict(
            attempt,
            harmless ? LoginAttempt.Verdict.NOT_SUBMITTED : result.kind().verdict(),
            cell.now.wall());
    LoginLedger ledger =
        result.kind() == LoginResult.Kind.ADDRESS_NOT_CONFIRMED
            ? verdict.withUnconfirmed(cell.node.self(), cell.now.wall())
            : verdict;
    if (unclear) {
      boolean cutShort =
          cell.phase() == Phase.CEDING && result.kind() == LoginResult.Kind.NO_ANSWER;
      return harmless || cutShort ? ledger : ledger.withRanToEnd(attempt);
    }
    if (result.kind() == LoginResult.Kind.LOCKED_OUT) {
      return ledger.locked(
          result.lockedUntil().orElse(Instant.MAX), "IBKR says: " + result.detail());
    }
    if (result.kind() == LoginResult.Kind.CREDENTIALS_REFUSED
        && cell.secrets().passwordNeverWorked(ledger)) {
      return ledger.locked(
          Instant.MAX,
          "this password has never worked, so it is not tried again: " + result.detail());
    }
    if (ledger.failuresInRow() >= cell.settings.loginBudget().failuresMax()) {
      return ledger.locked(
          Instant.MAX, ledger.failuresInRow() + " failed logins in a row: " + result.detail());
    }
    return ledger;
  }

  /** A driver that is being stopped may report that as a failure of its own. */
  private static LoginCause cause(CellPass cell, LoginResult result) {
    boolean mayBeOurStop =
        result.cause() == LoginCause.NODE || result.cause() == LoginCause.UNKNOWN;
    return cell.phase() == Phase.CEDING && mayBeOurStop ? LoginCause.CUT_SHORT : result.cause();
  }

  private static HistoryEntry loginLine(CellPass cell, LoginResult result) {
    return cell.history(HistoryKind.LOGIN.text(), result.kind() + ": " + result.detail());
  }
}
