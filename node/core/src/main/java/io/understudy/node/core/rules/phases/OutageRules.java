package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Outage;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginAttempt;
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

  /** Keeps IBKR's words in the status through all steps of the next login. */
  static void explain(CellPass cell) {
    if (cell.stage() instanceof LoggingIn stage
        && !stage.tries().outage().words().isEmpty()
        && cell.reason().known() == ReasonCode.OTHER) {
      cell.explain(
          cause(cell, stage.tries().outage()), stage.tries().outage().words() + "; trying again");
    }
  }

  // ---- the next password

  /** What the next login waits for because of IBKR's trouble. */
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
    int step = last.orElseThrow().ibkrFault() ? failures.size() : failures.size() - 1;
    if (last.orElseThrow().byTool()) {
      // A day may have only three starts: one soon after the first, and one after a usual outage.
      int starts = (int) failures.stream().distinct().count();
      step = !last.orElseThrow().ibkrFault() ? starts - 1 : starts == 1 ? 1 : step;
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
    return !login.counts() && !windowEnded && !AddressRules.ofAnotherAddress(cell, login);
  }

  private static ImmutableList<LoginAttempt> failures(CellPass cell) {
    return LoginPauses.failuresOfTheDay(cell.ledger(), cell.now.wall());
  }

  /** The node does not see a tool's login, so only the probe can show that IBKR is to blame. */
  private static ReasonCode cause(CellPass cell, Outage outage) {
    return cell.settings.loginBudget().byTool() && outage.course() != Outage.Course.AWAY
        ? ReasonCode.TOOL_FAILED
        : ReasonCode.IBKR_AWAY;
  }

  private static Reason waiting(CellPass cell, Outage outage, String next, Instant end) {
    return LoginWaits.announce(
        cause(cell, outage).text(),
        outage.words().isEmpty() ? "the last login did not succeed" : outage.words(),
        next,
        end);
  }

  // ---- another node

  /** Hands over unless all nodes are known to meet the same trouble. Returns whether it did. */
  static boolean handOver(CellPass cell, String code, String sentence) {
    return cell.maintenance().isEmpty()
        && cell.status().reach() != Reachability.OUTAGE
        && CedingRules.cedeForHealth(cell, code, sentence, other -> !cell.failedLately(other));
  }
}
