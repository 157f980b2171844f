package io.understudy.node.core.rules.phases;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Outage;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.Optional;

/**
 * LoginBudget at the weekend. After one failed login in IBKR's weekly window, the cluster rests
 * until the window is over. It then spreads the day's other logins, and keeps one for the opening
 * on Sunday. All of this follows from the ledger, so it binds every node.
 */
final class WeekendRules {
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

  /** On Sunday, before currencies and futures trade again. */
  private static final LocalTime OPENING = LocalTime.of(17, 0);

  /** From Friday's close until then. */
  private static final Duration CLOSED = Duration.ofDays(2);

  /**
   * A row of failed logins, of which one belongs to a weekly window.
   *
   * @param end of that window
   * @param last the newest of the row
   */
  private record Weekend(Instant end, LoginAttempt last) {
    /** Whether every failure so far came while IBKR was expected to be away. */
    boolean isExpected() {
      return last.at().isBefore(end.plus(MaintenanceWindow.OVERRUN));
    }

    /** A user's own weekly window may lie between trading days, which must not be waited out. */
    boolean marketsStayClosed() {
      return !end.isBefore(openingAfter(end).minus(CLOSED));
    }
  }

  private WeekendRules() {}

  /** Whether the weekly window accounts for the login that has just ended, whatever it met. */
  static boolean explainsFailure(CellPass cell) {
    ImmutableList<LoginAttempt> attempts = cell.ledger().attempts();
    return !attempts.isEmpty()
        && hasFailed(attempts.getLast())
        && (weekend(cell).filter(Weekend::isExpected).isPresent()
            || MaintenanceWindow.weeklyEnd(cell.settings.maintenance(), cell.now.wall())
                .isPresent());
  }

  /** Present while the cell submits nothing, calls no operator, and does not make way. */
  static Optional<Reason> rest(CellPass cell, LoggingIn.Tries tries) {
    return weekend(cell)
        .filter(weekend -> weekend.isExpected() && !cell.loginOrdered())
        .map(weekend -> afterWindow(cell, weekend))
        .filter(end -> !cell.reached(end))
        .map(end ->
            LoginWaits.announce(
                ReasonCode.MAINTENANCE.text(),
                "waiting for the end of IBKR's weekly maintenance" + tries.because(),
                "next login",
                end));
  }

  /**
   * When the next login is due, in place of the usual pause. Each failure that IBKR may count
   * doubles the time since the window's end, so that every tool's starts last equally long.
   */
  static Optional<Instant> nextLogin(CellPass cell, Outage outage) {
    return weekend(cell)
        .filter(weekend -> weekend.isExpected() || outage.course() != Outage.Course.BACK)
        .filter(weekend -> weekend.last().at().isBefore(openingAfter(weekend.end())))
        .filter(weekend -> weekend.isExpected() || weekend.marketsStayClosed())
        .map(weekend -> {
          if (weekend.isExpected()) {
            return afterWindow(cell, weekend);
          }
          Duration late = Duration.between(weekend.end(), weekend.last().at());
          return weekend
              .end()
              .plus(late.multipliedBy(1L << cell.settings.loginBudget().submissions()));
        });
  }

  /** Only a cluster with logins to spare, and nobody to wake, counts on a punctual return. */
  private static Instant afterWindow(CellPass cell, Weekend weekend) {
    boolean cheap =
        LoginPauses.failuresOfTheDay(cell.ledger(), cell.now.wall()).size() == 1
            && !weekend.last().counts()
            && !cell.settings.secondFactor().needsOperator();
    return cheap && weekend.last().at().isBefore(weekend.end())
        ? weekend.end()
        : Comparators.max(weekend.end(), weekend.last().at()).plus(MaintenanceWindow.OVERRUN);
  }

  /**
   * The end of a pause after a failure. None outlasts the opening, and a login whose failure would
   * leave none for the opening waits for it.
   */
  static Instant keepingOneForOpening(CellPass cell, Instant failure, Instant end) {
    if (cell.settings.maintenance().stream().noneMatch(MaintenanceWindow::isWeekly)) {
      return end;
    }
    Instant opening = openingAfter(failure);
    int submissions = cell.settings.loginBudget().submissions();
    boolean takesTheLast =
        Comparators.max(end, cell.now.wall()).isAfter(opening.minus(LoginPauses.DAY))
            && LoginPauses.cappedUntil(cell.ledger(), opening, 2 * submissions).isPresent();
    return takesTheLast || nextRefusalLocks(cell, opening)
        ? opening
        : Comparators.min(end, opening);
  }

  /** While IBKR is away, it may refuse a correct password. A lock does not end by itself. */
  private static boolean nextRefusalLocks(CellPass cell, Instant opening) {
    LoginBudget budget = cell.settings.loginBudget();
    return !budget.byTool()
        && budget.hasOneLeft(cell.ledger(), cell.now.wall())
        && weekend(cell)
            .filter(weekend -> weekend.marketsStayClosed() && !weekend.isExpected())
            .filter(weekend -> openingAfter(weekend.end()).equals(opening))
            .isPresent();
  }

  private static Instant openingAfter(Instant time) {
    ZonedDateTime sunday =
        time.atZone(NEW_YORK).with(TemporalAdjusters.nextOrSame(DayOfWeek.SUNDAY)).with(OPENING);
    return (sunday.toInstant().isAfter(time) ? sunday : sunday.plusWeeks(1)).toInstant();
  }

  private static Optional<Weekend> weekend(CellPass cell) {
    // An attempt from the future was dated by a wrong clock, and must not cost days.
    ImmutableList<LoginAttempt> newestFirst =
        cell.ledger().sinceSuccess().reverse().stream()
            .filter(attempt -> attempt.mayHaveFailed() && !attempt.at().isAfter(cell.now.wall()))
            .collect(ImmutableList.toImmutableList());
    return newestFirst.stream()
        .filter(WeekendRules::hasFailed)
        .flatMap(attempt ->
            MaintenanceWindow.weeklyEnd(cell.settings.maintenance(), attempt.at()).stream())
        .findFirst()
        .map(end -> new Weekend(end, newestFirst.getFirst()));
  }

  /** One that a crash or a handover has cut short says nothing about IBKR. An unlock forgives. */
  private static boolean hasFailed(LoginAttempt attempt) {
    return attempt.counts()
        || (attempt.verdict() == LoginAttempt.Verdict.UNKNOWN && attempt.ranToEnd());
  }
}
