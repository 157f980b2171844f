package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Outage;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** LoginBudget: what prevents a login now. Either an operator must act first, or time must pass. */
final class LoginObstacles {
  private static final Duration CODE_PATIENCE = Duration.ofSeconds(60);

  private LoginObstacles() {}

  /** Calls an operator where only one can make the next login possible. Returns whether it did. */
  static boolean needOperator(CellPass cell) {
    LoginLedger ledger = cell.ledger();
    if (ledger.lockedUntil().filter(until -> until.isAfter(cell.now.wall())).isPresent()) {
      cell.needOperator(
          Stage.OperatorCause.LOGINS_LOCKED, ReasonCode.LOGINS_LOCKED, ledger.lockSentence());
      return true;
    }
    if (ledger.failuresInRow() >= cell.settings.loginBudget().failuresMax()) {
      cell.needOperator(
          Stage.OperatorCause.LOGINS_LOCKED,
          ReasonCode.LOGIN_BUDGET_SPENT,
          ledger.failuresInRow()
              + " failed logins in a row have used up the login budget: fix the cause, then run"
              + " 'understudy unlock'");
      return true;
    }
    if (cell.settings.secondFactor() == SecondFactorKind.OPERATOR && !cell.loginOrdered()) {
      cell.needOperator(
          Stage.OperatorCause.CODE_NEEDED,
          ReasonCode.OPERATOR_CODE_NEEDED,
          "the login needs a one-time code from an operator: run 'understudy login'");
      return true;
    }
    return false;
  }

  /** What the next login waits for; empty where it may begin. */
  static Optional<Reason> needTime(CellPass cell, LoggingIn.Tries tries) {
    return ComposeRules.ownerActs(cell)
        .or(() -> paused(cell))
        .or(() -> competing(cell))
        .or(() -> maintenance(cell, tries))
        .or(() -> OutageRules.needTime(cell, tries))
        .or(() -> backoff(cell, tries))
        .or(() -> inVain(cell))
        .or(() -> clock(cell));
  }

  private static Optional<Reason> paused(CellPass cell) {
    boolean paused =
        cell.directives().paused() && !cell.loginOrdered() && cell.switchover().isEmpty();
    return paused
        ? wait(
            ReasonCode.AUTOMATION_PAUSED, "needs to log in, but an operator has paused automation")
        : Optional.empty();
  }

  private static Optional<Reason> competing(CellPass cell) {
    String code = ReasonCode.COMPETING_SESSION.text();
    return CompetingRules.pause(cell)
        .map(pause -> LoginWaits.announce(code, pause.sentence(), "next login", pause.endWall()));
  }

  /** What remains of the budget is for the time after a reset, or for when IBKR is back. */
  private static Optional<Reason> maintenance(CellPass cell, LoggingIn.Tries tries) {
    Optional<MaintenanceWindow> window = cell.maintenance();
    if (window.isEmpty()
        || cell.loginOrdered()
        || !cell.settings.loginBudget().hasOneLeft(cell.ledger(), cell.now.wall())
        || tries.outage().course() == Outage.Course.BACK) {
      return Optional.empty();
    }
    // A window ends with a full second.
    Instant wall = cell.now.wall();
    cell.wakeIn(Duration.between(wall, wall.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1)));
    return wait(
        ReasonCode.MAINTENANCE,
        "keeping the last login of the budget for the end of IBKR's maintenance, "
            + window.orElseThrow()
            + tries.because());
  }

  private static Optional<Reason> backoff(CellPass cell, LoggingIn.Tries tries) {
    return backoffEnd(cell)
        .filter(end -> !cell.reached(end))
        .map(end ->
            new Reason(
                ReasonCode.LOGIN_REFUSED,
                "waiting to log in until "
                    + end.truncatedTo(ChronoUnit.SECONDS)
                    + tries.because()));
  }

  private static Optional<Instant> backoffEnd(CellPass cell) {
    LoginLedger ledger = cell.ledger();
    int failures = ledger.failuresInRow();
    if (failures == 0) {
      return Optional.empty();
    }
    Duration pause =
        cell.settings.loginBudget().backoff().multipliedBy(1L << Math.min(failures - 1, 10));
    return ledger.attempts().reverse().stream()
        .filter(LoginAttempt::counts)
        .findFirst()
        .map(attempt -> LoginWaits.began(cell, attempt).plus(pause));
  }

  /** Whatever ends each session soon after its login must not cause a stream of logins. */
  private static Optional<Reason> inVain(CellPass cell) {
    ImmutableList<LoginAttempt> logins = cell.ledger().inVain();
    return logins.reverse().stream()
        .findFirst()
        .map(
            last -> LoginWaits.began(cell, last).plus(LoginPauses.afterLoginsInVain(logins.size())))
        .filter(end -> !cell.reached(end))
        .map(end ->
            LoginWaits.announce(
                ReasonCode.NO_STABLE_SERVICE.text(),
                logins.size() + " sessions in a row were lost soon after their login",
                "next login",
                end));
  }

  /** One-time codes are right only where the clock is. */
  private static Optional<Reason> clock(CellPass cell) {
    if (cell.settings.secondFactor() != SecondFactorKind.TOTP) {
      return Optional.empty();
    }
    LoginLedger ledger = cell.ledger();
    // If IBKR has accepted the highest step, a clock before it is wrong, and not the step.
    Instant earliest =
        ledger
            .lastStep()
            .map(TotpStep::begin)
            .filter(begin -> ledger.lastSuccess().filter(at -> !at.isBefore(begin)).isPresent())
            .filter(begin -> begin.isAfter(cell.now.wall()))
            .orElse(cell.now.wall());
    Instant usable = ledger.codeUsableAt(earliest, TotpStep.REMAINING_MIN);
    if (!cell.reached(usable.minus(CODE_PATIENCE))) {
      return Optional.of(
          new Reason(
              ReasonCode.CODE_STEP_FAR_AHEAD,
              "this node's clock is behind: one-time codes are used up until "
                  + usable
                  + "; set the clock"));
    }
    return cell.status()
        .brokerClockOffset()
        .filter(skew -> skew.abs().compareTo(cell.settings.loginBudget().clockSkewMax()) > 0)
        .map(skew ->
            new Reason(
                ReasonCode.CLOCK_SKEW,
                "this node's clock is "
                    + skew.abs().toMillis()
                    + (skew.isNegative() ? " ms ahead of" : " ms behind")
                    + " IBKR's, so IBKR would refuse one-time codes: set the clock"));
  }

  private static Optional<Reason> wait(ReasonCode code, String sentence) {
    return Optional.of(new Reason(code, sentence));
  }
}
