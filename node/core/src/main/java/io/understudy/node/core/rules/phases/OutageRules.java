package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Outage;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * LoginBudget after logins without a clear answer: no operator is called, and passwords are
 * rationed by {@link LoginPauses}. A probe lengthens the pause while it finds IBKR away, and ends
 * it when IBKR is back.
 */
final class OutageRules {
  private static final String CAPPED =
      "another failed login could lock the user; next login with 'understudy unlock --force', or";

  private OutageRules() {}

  /** Whether the next probe of the gateway also checks that IBKR is reachable. */
  static boolean wantsProbe(CellPass cell) {
    if (cell.stage() instanceof LoggingIn.Preparing stage) {
      return !stage.tries().lastFailure().isEmpty() || !failures(cell).isEmpty();
    }
    return cell.phase() == Phase.VERIFYING && cell.status().session() == SessionState.UNKNOWN;
  }

  /** A new leader that finds failed logins on record waits for the probe before it adds another. */
  static boolean awaitsProbe(CellPass cell) {
    return !failures(cell).isEmpty() && !cell.probedInPhase();
  }

  /** Keeps the last failure in the status through all steps of the next login. */
  static void explain(CellPass cell) {
    if (cell.stage() instanceof LoggingIn stage
        && !stage.tries().outage().words().isEmpty()
        && cell.reason().known() == ReasonCode.OTHER) {
      Reason why = FailureReason.of(cell, stage.tries().outage());
      cell.explain(why.code(), why.sentence() + "; trying again");
    }
  }

  // ---- the next password

  /** What the next login waits for after logins without a clear answer. */
  static Optional<Reason> needTime(CellPass cell, LoggingIn.Tries tries) {
    Outage outage = tries.outage();
    return cell.cappedUntil(cell.ledger())
        .map(end -> waiting(cell, outage, CAPPED, end))
        .or(() -> cell.loginOrdered() ? Optional.empty() : paused(cell, outage));
  }

  private static Optional<Reason> paused(CellPass cell, Outage outage) {
    ImmutableList<LoginAttempt> failures = failures(cell);
    Instant since =
        failures.isEmpty()
            ? cell.now.wall().minus(cell.inPhase())
            : LoginWaits.began(cell, failures.getLast());
    Instant end = pauseEnd(cell, outage, failures, since);
    if (!cell.reached(end)) {
      boolean away = outage.course() == Outage.Course.AWAY;
      return Optional.of(
          waiting(cell, outage, away ? "next login when IBKR is back, or" : "next login", end));
    }
    return Optional.empty();
  }

  private static Instant pauseEnd(
      CellPass cell, Outage outage, ImmutableList<LoginAttempt> failures, Instant since) {
    if (failures.isEmpty()) {
      // A refusal counts towards the lock for longer than a day.
      return WeekendRules.keepingOneForOpening(
          cell, since, since.plus(pause(cell, outage, failures)));
    }
    if (failures.getLast().verdict() == LoginAttempt.Verdict.FORGIVEN) {
      return since;
    }
    Instant end =
        WeekendRules.nextLogin(cell, outage)
            .orElseGet(() -> since.plus(pause(cell, outage, failures)));
    return WeekendRules.keepingOneForOpening(cell, since, end);
  }

  private static Duration pause(
      CellPass cell, Outage outage, ImmutableList<LoginAttempt> failures) {
    Optional<LoginAttempt> last = failures.reverse().stream().findFirst();
    if (outage.course() == Outage.Course.AWAY && !cell.secrets().usesKeys()) {
      return cell.settings.loginBudget().hasOneLeft(cell.ledger(), cell.now.wall())
          ? LoginPauses.after(LoginPauses.FAILURES_A_DAY_MAX - 1)
          : LoginPauses.whileAway(failures.size());
    }
    if (last.filter(login -> mayRecur(cell, login)).isEmpty()) {
      return Duration.ZERO;
    }
    // A login that a crash or a handover cut short says less about IBKR.
    int step = last.orElseThrow().ranToEnd() ? failures.size() : failures.size() - 1;
    if (last.orElseThrow().byTool()) {
      // A day may have only three starts: one soon after the first, and one after a usual outage.
      int starts = (int) failures.stream().distinct().count();
      step = !last.orElseThrow().ranToEnd() ? starts - 1 : starts == 1 ? 1 : step;
    }
    // A probe that comes and goes must not use up the day's logins either.
    return LoginPauses.after(
        outage.course() == Outage.Course.BACK ? Math.min(outage.returns(), step) : step);
  }

  /**
   * Whether the login had no clear answer, and nothing says that one from here would fare better.
   */
  private static boolean mayRecur(CellPass cell, LoginAttempt login) {
    boolean windowEnded =
        cell.maintenance().isEmpty()
            && cell.settings.maintenance().stream().anyMatch(window -> window.contains(login.at()));
    return !login.counts()
        && !windowEnded
        && !AddressRules.ofAnotherAddress(cell, login)
        && !ofAnotherNode(cell, login);
  }

  /**
   * Another node's own failure says nothing about this one. Each node gets only one login that way,
   * or two broken nodes would spend the day's logins within minutes.
   */
  private static boolean ofAnotherNode(CellPass cell, LoginAttempt login) {
    return login.cause() == LoginCause.NODE
        && failures(cell).stream().noneMatch(failure -> failure.node().equals(cell.node.self()));
  }

  private static ImmutableList<LoginAttempt> failures(CellPass cell) {
    return LoginPauses.failuresOfTheDay(cell.ledger(), cell.now.wall());
  }

  private static Reason waiting(CellPass cell, Outage outage, String next, Instant end) {
    Reason why = FailureReason.of(cell, outage);
    return LoginWaits.announce(why.code(), why.sentence(), next, end);
  }

  // ---- another node

  /**
   * After its own failure with a submitted password, this node must pause and another one need not.
   * So it hands over as soon as one is ready. Returns whether it did.
   */
  static boolean handsOverAfterOwnFailure(CellPass cell, LoggingIn.Tries tries) {
    boolean submitted = tries.troubles() == 0;
    return tries.outage().cause() == LoginCause.NODE
        && submitted
        && !cell.loginOrdered()
        && CedingRules.cedeForHealth(
            cell,
            ReasonCode.LOGIN_FAILED.text(),
            tries.lastFailure(),
            other -> !cell.failedLately(other));
  }

  /** Hands over unless all nodes are known to meet the same trouble. Returns whether it did. */
  static boolean handOver(CellPass cell, String code, String sentence) {
    return cell.maintenance().isEmpty()
        && cell.status().reach() != Reachability.OUTAGE
        && CedingRules.cedeForHealth(cell, code, sentence, other -> !cell.failedLately(other));
  }
}
