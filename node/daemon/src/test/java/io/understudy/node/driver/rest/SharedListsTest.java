package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One call answers all who wait for the same list. Virtual time. */
final class SharedListsTest {
  private static final String ACCOUNT = "iserver/account/";
  private static final String TRADES = ACCOUNT + "trades?days=2";

  private final RequestBudget budget = new RequestBudget();
  private long now;
  private boolean beforeVerdict;

  @ParameterizedTest
  @CsvSource({
    "trades?days=2, trades?days=2, '', true, true",
    "trades?days=7, trades?days=2, '', true, false",
    "trades, trades?days=2, '', false, false",
    "trades?days=2&accountId=U1, trades?days=2, U1, true, true",
    "orders, orders?accountId=U1, U1, true, true",
    "orders, orders?accountId=U1, '', false, false",
    "orders?accountId=U2, orders?accountId=U1, U1, false, false",
    "orders?filters=filled, orders?accountId=U1, U1, false, false",
    "orders?force=true, orders?accountId=U1, U1, false, false",
    "trades, orders, U1, false, false"
  })
  void aProgramGetsJustWhatItAskedForAndTheDaemonAtLeastThat(
      String programs,
      String daemons,
      String onlyAccount,
      boolean servesDaemon,
      boolean servesProgram) {
    budget.onlyAccount(onlyAccount);
    Ticket daemon = daemon(ACCOUNT + daemons);
    fetch(program(ACCOUNT + programs));
    budget.withdraw(daemon);
    Ticket program = program(ACCOUNT + programs);
    fetch(daemon(ACCOUNT + daemons));

    assertThat(program.shared.isPresent()).isEqualTo(servesProgram);
    assertThat(daemon.shared.isPresent()).isEqualTo(servesDaemon);
  }

  @Test
  void anAnswerDatesFromItsRequestAndServesNobodyWhoAskedLater() {
    Ticket first = program(TRADES);
    Ticket early = daemon(TRADES);
    pass(300);
    budget.leave(first, now);
    Ticket late = daemon(TRADES);
    pass(700);

    budget.share(first, "[]");

    assertThat(early.shared).contains(new Turn.Shared("[]", Duration.ofMillis(300)));
    assertThat(late.shared).isEmpty();
  }

  @Test
  void thoseWhoShareACallWaitForOneTurn() {
    fetch(program(TRADES));
    var _ = daemon(TRADES);

    assertThat(budget.expectedWait(program(TRADES), now).toSeconds()).isEqualTo(5);
    assertThat(budget.expectedWait(program(ACCOUNT + "trades"), now).toSeconds()).isEqualTo(10);
  }

  @Test
  void theDaemonWaitsOnceForALongerListAndAsksItselfIfThatFails() {
    Ticket daemon = daemon(TRADES);
    Ticket week = program(ACCOUNT + "trades?days=7");
    assertThat(budget.isNext(daemon, now)).isFalse();
    assertThat(budget.isNext(week, now)).isTrue();

    budget.leave(week, now);
    budget.answered(week, RequestBudget.Result.OTHER, now);
    var _ = program(ACCOUNT + "trades?days=7");
    pass(5100);

    assertThat(budget.isNext(daemon, now)).isTrue();
  }

  @Test
  void aListThatWouldComeJustTooEarlyForAComparisonIsPutOff() {
    fetch(program(TRADES));
    pass(1000);
    fetch(daemon("portfolio/U1/positions/1?waitForSecDef=true"));
    Ticket program = program(TRADES);
    pass(4100);
    assertThat(budget.isNext(program, now)).isTrue();

    Ticket daemon = daemon(TRADES);
    assertThat(budget.isNext(program, now) || budget.isNext(daemon, now)).isFalse();

    pass(1200);
    assertThat(budget.isNext(program, now)).isTrue();
  }

  @Test
  void beforeTheVerdictAnotherListWaitsForThatOfTheComparison() {
    beforeVerdict = true;
    Ticket today = program(ACCOUNT + "trades");
    assertThat(budget.isNext(today, now)).isTrue();

    assertThat(budget.isNext(daemon(TRADES), now)).isTrue();
    assertThat(budget.isNext(today, now)).isFalse();
  }

  private Ticket program(String target) {
    return enter(RequestKind.READ, target);
  }

  private Ticket daemon(String target) {
    return enter(RequestKind.DAEMON_READ, target);
  }

  private Ticket enter(RequestKind kind, String target) {
    return budget.enter(
        kind,
        IbkrPage.of(target),
        Optional.of(
            new ListRequest(
                target, kind.isDaemons(), beforeVerdict && !kind.isDaemons(), () -> {})),
        now);
  }

  private void fetch(Ticket ticket) {
    budget.leave(ticket, now);
    budget.share(ticket, "[]");
    budget.answered(ticket, RequestBudget.Result.OTHER, now);
  }

  private void pass(long millis) {
    now += Duration.ofMillis(millis).toNanos();
  }
}
