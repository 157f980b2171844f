package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.driver.rest.PlayedTraffic.Call;
import io.understudy.node.driver.rest.RequestBudget.Result;
import io.understudy.testing.ComputeTier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All times are virtual, and in milliseconds. IBKR's limits are judged by the arrivals. */
final class RequestBudgetTest {
  private static final String STATUS = "iserver/auth/status";
  private static final String LIST = "iserver/account/orders";
  private static final String PLACE = "iserver/account/U1/orders";
  private static final String ORDER = "iserver/account/U1/order/7";
  private static final String REPLY = "iserver/reply/a1";
  private static final String SNAPSHOT = "iserver/marketdata/snapshot";
  private static final String HISTORY = "iserver/marketdata/history";
  private static final String SUMMARY = "portfolio/U1/summary";

  private final PlayedTraffic traffic = new PlayedTraffic();

  @ParameterizedTest
  @ValueSource(strings = {"GET " + SNAPSHOT, "POST " + PLACE, "mixed"})
  @ComputeTier
  void fiftyRequestsASecondForAMinuteBreakNoLimitAndDelayNoCancellation(String flood) {
    Random random = new Random(29);
    traffic.wayThere = () -> 5 + random.nextInt(400);
    traffic.wayBack = () -> 5 + random.nextInt(100);
    List<String> mix =
        flood.equals("mixed")
            ? List.of("GET " + LIST, "GET " + HISTORY, "POST tickle", "POST " + PLACE, "GET x")
            : List.of(flood);
    List<Call> cancellations = new ArrayList<>();
    List<Call> statuses = new ArrayList<>(List.of(traffic.ask(RequestKind.SESSION, STATUS)));
    List<Call> reads = new ArrayList<>(List.of(traffic.ask(RequestKind.DAEMON_READ, SUMMARY)));

    while (traffic.millis() < 60_000) {
      String request = mix.get(random.nextInt(mix.size()));
      int space = request.indexOf(' ');
      var _ = traffic.program(request.substring(0, space), request.substring(space + 1));
      if (traffic.millis() % 3000 == 2000) {
        cancellations.add(traffic.program("DELETE", ORDER));
      }
      askAgain(statuses, RequestKind.SESSION, STATUS);
      askAgain(reads, RequestKind.DAEMON_READ, SUMMARY);
      traffic.step();
    }

    assertThat(traffic.mostArrivalsIn(1000, _ -> true)).as("one is the gateway's").isLessThan(10);
    assertThat(traffic.mostArrivalsIn(5000, call -> call.path.equals(LIST))).isLessThan(2);
    assertThat(traffic.mostArrivalsIn(1000, call -> call.path.equals("tickle"))).isLessThan(2);
    assertThat(traffic.mostArrivalsIn(60_000, call -> call.path.equals(HISTORY))).isLessThan(51);
    assertThat(cancellations).hasSize(20).allMatch(call -> call.answered - call.asked < 1000);
    assertThat(statuses).hasSizeGreaterThan(15);
    assertThat(reads).hasSizeGreaterThan(10);
    assertThat(traffic.calls.stream().filter(Call::hasLeft)).hasSizeGreaterThan(5 * 60);
  }

  /** Two programs and the daemon give up after 10 s, and ask again. */
  @ParameterizedTest
  @ValueSource(ints = {5_000, 29_000, 55_000})
  void requestsThatPiledUpBehindACutLineBreakNoLimitWhenItIsBack(int cut) {
    traffic.wayThere = () -> Math.max(PlayedTraffic.STEP_MILLIS, cut - traffic.millis());
    traffic.givenUpAfter = 10_000;
    List<Call> statuses = new ArrayList<>(List.of(traffic.ask(RequestKind.SESSION, STATUS)));
    List<Call> reads = new ArrayList<>(List.of(traffic.ask(RequestKind.DAEMON_READ, SUMMARY)));
    List<Call> first = new ArrayList<>(List.of(traffic.ask(RequestKind.ORDER, PLACE)));
    List<Call> second = new ArrayList<>(List.of(traffic.ask(RequestKind.READ, SNAPSHOT)));

    while (traffic.millis() < cut + 3000) {
      askAgain(statuses, RequestKind.SESSION, STATUS);
      askAgain(reads, RequestKind.DAEMON_READ, SUMMARY);
      askAgain(first, RequestKind.ORDER, PLACE);
      askAgain(second, RequestKind.READ, SNAPSHOT);
      traffic.step();
    }

    assertThat(traffic.mostArrivalsIn(1000, _ -> true)).isLessThan(10);
    assertThat(first).anyMatch(call -> call.left > cut && call.left < cut + 1500);
  }

  @Test
  void unansweredStatusCallsAloneHoldBackNoOrder() {
    traffic.wayThere = () -> 600_000;
    traffic.givenUpAfter = 10_000;
    List<Call> statuses = new ArrayList<>(List.of(traffic.ask(RequestKind.SESSION, STATUS)));
    while (traffic.millis() < 60_000) {
      askAgain(statuses, RequestKind.SESSION, STATUS);
      traffic.step();
    }

    Call order = traffic.program("POST", PLACE);
    traffic.step();

    assertThat(order.waited()).isZero();
  }

  private void askAgain(List<Call> calls, RequestKind kind, String path) {
    if (calls.getLast().answered <= traffic.millis()) {
      calls.add(traffic.ask(kind, path));
    }
  }

  @Test
  void cancellationsLeaveFirstThenRepliesThenOrdersInTheirOrder() {
    var _ = many(9, "DELETE", ORDER);
    traffic.step();
    Call read = traffic.program("GET", SNAPSHOT);
    List<Call> orders = many(8, "POST", PLACE);
    Call reply = traffic.program("POST", REPLY);
    List<Call> cancellations = many(7, "DELETE", ORDER);

    traffic.pass(1500);

    assertThat(cancellations).allMatch(Call::hasLeft);
    assertThat(reply.hasLeft()).isTrue();
    assertThat(orders).filteredOn(Call::hasLeft).containsExactly(orders.getFirst());
    assertThat(read.hasLeft()).isFalse();
  }

  @Test
  void readsLeaveAPlaceForAnOrderAndOrdersOneForACancellation() {
    var _ = many(20, "GET", SNAPSHOT);
    traffic.step();
    List<Call> orders = many(2, "POST", PLACE);
    traffic.step();
    Call cancellation = traffic.program("DELETE", ORDER);
    traffic.step();

    assertThat(orders.getFirst().waited()).isZero();
    assertThat(orders.getLast().hasLeft()).isFalse();
    assertThat(cancellation.waited()).isZero();
  }

  @Test
  void endlessCancellationsStarveNeitherTheStatusNorReads() {
    var _ = many(60, "DELETE", ORDER);
    Call status = traffic.ask(RequestKind.SESSION, STATUS);
    Call read = traffic.ask(RequestKind.READ, SNAPSHOT);

    traffic.pass(3200);

    assertThat(List.of(status, read)).allMatch(Call::hasLeft);
  }

  @Test
  void readsThatHaveWaitedLongDoNotCountTowardsTheWaitOfOrdersAndCancellations() {
    traffic.program("POST", PLACE).result = Result.QUESTION;
    traffic.pass(100);
    List<Call> reads = many(40, "GET", SNAPSHOT);
    traffic.pass(2100);
    assertThat(reads).noneMatch(Call::hasLeft);

    Call order = many(9, "POST", PLACE).getLast();
    assertThat(traffic.expectedWait(order).toSeconds()).isEqualTo(1);
    Call cancellation = many(30, "DELETE", ORDER).getLast();
    assertThat(traffic.expectedWait(cancellation).toSeconds()).isEqualTo(3);
  }

  @Test
  void aFloodOfOnePageDoesNotKeepAnotherPageWaiting() {
    for (int contract = 0; contract < 50; contract++) {
      var _ = traffic.program("GET", "iserver/contract/" + contract + "/info");
    }
    traffic.step();
    Call other = traffic.program("GET", SUMMARY);

    traffic.pass(1200);

    assertThat(other.hasLeft()).isTrue();
  }

  @Test
  void beforeASessionOpensOneRequestForTheStatusMayLeaveSooner() {
    RequestBudget budget = new RequestBudget();
    long quarter = 250_000_000;
    budget.leave(budget.enter(RequestKind.SESSION, IbkrPage.of(STATUS), Optional.empty(), 0), 0);
    Ticket second = budget.enter(RequestKind.SESSION, IbkrPage.of(STATUS), Optional.empty(), 0);
    assertThat(budget.isNext(second, quarter)).isFalse();

    budget.allowStatusSoon();

    assertThat(budget.isNext(second, quarter - 1)).isFalse();
    assertThat(budget.isNext(second, quarter)).isTrue();
    budget.leave(second, quarter);
    Ticket third =
        budget.enter(RequestKind.SESSION, IbkrPage.of(STATUS), Optional.empty(), quarter);
    assertThat(budget.ownPause(third, quarter)).hasSeconds(1);
  }

  @Test
  void theDaemonLeavesRoomForTheGatewayProgramAndAsksForTheStatusOnceASecond() {
    for (int page = 0; page < 20; page++) {
      var _ = traffic.ask(RequestKind.DAEMON_READ, SUMMARY);
      var _ = traffic.ask(RequestKind.SESSION, STATUS);
    }
    traffic.pass(4000);

    assertThat(traffic.mostArrivalsIn(1000, _ -> true)).isEqualTo(5);
    assertThat(traffic.mostArrivalsIn(999, call -> call.path.equals(STATUS))).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, iserver/account/orders?force=true, iserver/orders, 5",
    "GET, iserver/account/trades, iserver/trades, 5",
    "GET, iserver/account/pnl/partitioned, iserver/account/PNL/partitioned, 5",
    "GET, portfolio/accounts, portfolio/accounts, 5",
    "GET, portfolio/subaccounts, portfolio/subaccounts, 5",
    "GET, iserver/scanner/params, iserver/scanner/params, 900",
    "POST, iserver/scanner/run, iserver/scanner/run, 1",
    "POST, pa/performance, pa/performance, 900",
    "POST, pa/summary, pa/summary, 900",
    "POST, pa/transactions, pa/transactions, 900",
    "PUT, fyi/notifications/a, fyi/notifications/b, 1",
    "GET, fyi/unreadnumber, fyi/unreadnumber, 1",
    "GET, sso/validate, sso/validate, 60",
    "POST, tickle, tickle, 1",
  })
  void aPageWithALimitWaitsAsLongAsAnnouncedAndHoldsNoOtherBack(
      String method, String path, String samePage, long seconds) {
    Call first = traffic.program(method, path);
    traffic.pass(100);
    Call second = traffic.ask(RequestKind.READ, samePage);
    Call other = traffic.program("GET", SUMMARY);
    long announced = traffic.expectedWait(second).toMillis();

    traffic.step();
    traffic.skip(seconds * 1000 - 400);
    traffic.pass(500);

    assertThat(other.waited()).isZero();
    assertThat(second.arrived - first.arrived).isBetween(seconds * 1000, seconds * 1000 + 100);
    assertThat(second.waited()).isBetween(announced, announced + PlayedTraffic.STEP_MILLIS);
  }

  @Test
  void aPauseCountsFromTheAnswerSinceTheRequestMayHaveBeenSlow() {
    traffic.wayThere = () -> 3000;
    Call slow = traffic.program("GET", LIST);
    traffic.step();
    traffic.wayThere = () -> 0;
    Call fast = traffic.program("GET", LIST);

    traffic.pass(9000);

    assertThat(fast.arrived - slow.arrived).isBetween(5000L, 5100L);
  }

  @Test
  void historyIsAskedFiveAtOnceAndFiftyTimesAMinute() {
    traffic.wayBack = () -> 10_000;
    List<Call> slow = many(6, "GET", HISTORY);
    traffic.pass(9000);
    var _ = traffic.program("GET", SUMMARY);
    traffic.step();
    assertThat(slow).filteredOn(Call::hasLeft).hasSize(5);

    traffic.wayBack = () -> 20;
    while (traffic.millis() < 90_000) {
      var _ = many(1, "GET", HISTORY);
      traffic.pass(200);
    }
    assertThat(traffic.mostArrivalsIn(60_000, call -> call.path.equals(HISTORY))).isEqualTo(50);
  }

  @Test
  void aWithdrawnRequestUsesNoTurn() {
    var _ = traffic.program("GET", LIST);
    traffic.step();
    Call abandoned = traffic.program("GET", LIST);
    Call wanted = traffic.ask(RequestKind.READ, LIST);
    assertThat(traffic.expectedWait(wanted).toSeconds()).isEqualTo(10);

    traffic.withdraw(abandoned);
    traffic.pass(5100);

    assertThat(wanted.hasLeft()).isTrue();
  }

  @Test
  void programsLeaveRoomForTheRequestsThatHaveOpenedTheSession() {
    traffic.budget.sessionOpened(traffic.nanos());
    Call read = traffic.program("GET", SNAPSHOT);
    Call cancellation = traffic.program("DELETE", ORDER);
    Call daemons = traffic.ask(RequestKind.DAEMON_READ, LIST);

    traffic.pass(2000);

    assertThat(read.waited()).isBetween(1000L, 1100L);
    assertThat(List.of(cancellation.waited(), daemons.waited())).containsOnly(0L);
  }

  @Test
  void theDaemonLeavesRoomForTheOpeningAndForTheLogoutOfADisplacedProgram() {
    traffic.budget.sessionOpened(traffic.nanos());
    List<Call> calls = new ArrayList<>();
    for (int call = 0; call < 9; call++) {
      calls.add(traffic.ask(RequestKind.DAEMON_READ, SUMMARY));
    }

    traffic.pass(1000);
    assertThat(calls).filteredOn(Call::hasLeft).hasSize(4);

    traffic.pass(500);
    assertThat(calls).allMatch(Call::hasLeft);
  }

  @Test
  void theDaemonTakesTurnsWithAProgramThatWantsAnotherList() {
    Call poll = traffic.program("GET", LIST);
    traffic.step();
    Call daemons = traffic.ask(RequestKind.DAEMON_READ, LIST);

    while (traffic.millis() < 26_000) {
      poll = poll.answered <= traffic.millis() ? traffic.ask(RequestKind.READ, LIST) : poll;
      traffic.step();
    }

    assertThat(daemons.waited()).isBetween(5000L, 5500L);
  }

  @Test
  void a429PausesItsOwnPageOnlyAndNeverACancellation() {
    traffic.program("GET", SNAPSHOT + "?conids=1").result = Result.TOO_MANY;
    traffic.program("DELETE", ORDER).result = Result.TOO_MANY;
    traffic.pass(100);
    Call again = traffic.program("GET", SNAPSHOT + "?conids=2");
    Call other = traffic.program("GET", SUMMARY);
    Call cancellation = traffic.program("DELETE", ORDER);

    traffic.pass(2100);

    assertThat(again.waited()).isBetween(1900L, 2000L);
    assertThat(List.of(other, cancellation)).allMatch(call -> call.waited() == 0);
  }

  @Test
  void nothingButTradingAndALogoutComesBetweenAnOrderAndTheReplyToItsQuestion() {
    traffic.program("POST", PLACE).result = Result.QUESTION;
    traffic.step();
    Call status = traffic.ask(RequestKind.SESSION, STATUS);
    Call value = traffic.ask(RequestKind.DAEMON_READ, SUMMARY);
    Call read = traffic.program("GET", SNAPSHOT);
    traffic.pass(2500);
    Call reply = traffic.program("POST", REPLY);

    traffic.pass(100);

    assertThat(reply.waited()).isZero();
    assertThat(List.of(status, value, read)).allMatch(call -> call.left == reply.answered);
  }

  @Test
  void aQuestionWithoutAReplyHoldsTheDaemonForEightSecondsAndReadsForThree() {
    traffic.program("POST", PLACE).result = Result.QUESTION;
    traffic.pass(100);
    Call status = traffic.ask(RequestKind.SESSION, STATUS);
    traffic.pass(9000);
    traffic.program("POST", PLACE).result = Result.QUESTION;
    traffic.pass(100);
    Call read = traffic.program("GET", SNAPSHOT);
    traffic.pass(4000);

    assertThat(status.waited()).isBetween(7900L, 8000L);
    assertThat(read.waited()).isEqualTo(3000);
  }

  @Test
  void aQuestionAfterAQuestionDoesNotHoldTheStatusLonger() {
    traffic.program("POST", PLACE).result = Result.QUESTION;
    traffic.step();
    Call status = traffic.ask(RequestKind.SESSION, STATUS);
    while (traffic.millis() < 9000) {
      traffic.program("POST", REPLY).result = Result.QUESTION;
      traffic.pass(500);
    }

    assertThat(status.waited()).isEqualTo(8000);
  }

  @Test
  void aLogoutWaitsForNothing() {
    traffic.program("POST", PLACE).result = Result.QUESTION;
    var _ = many(20, "DELETE", ORDER);
    traffic.pass(1200);
    traffic.budget.loginGoesOn(traffic.nanos());
    Call logout = traffic.ask(RequestKind.LOGOUT, "logout");
    traffic.step();

    assertThat(logout.waited()).isZero();
    assertThat(traffic.budget.hasRoomForAnotherDaemon(traffic.nanos())).isFalse();
  }

  @Test
  void duringALoginTheDaemonIsSilentAndLeavesTheValidationToTheGatewayProgram() {
    traffic.budget.loginGoesOn(traffic.nanos());
    Call status = traffic.ask(RequestKind.SESSION, STATUS);
    Call daemons = traffic.ask(RequestKind.SESSION, "sso/validate");
    Call programs = traffic.ask(RequestKind.READ, "sso/validate");

    traffic.pass(60_000);

    assertThat(List.of(status, programs)).allMatch(call -> call.waited() == 1000);
    assertThat(daemons.hasLeft()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "DELETE, iserver/account/U1/order/-1, CANCELLATION",
    "POST, iserver/reply/07a13a5a-4a48, REPLY",
    "POST, iserver/account/U1/orders, ORDER",
    "POST, iserver/account/U1/order/7, ORDER",
    "POST, iserver/account/orders/group, ORDER",
    "POST, iserver/account, CHOICE",
    "POST, iserver/questions/suppress, CHOICE",
    "POST, iserver/account/U1/orders/whatif, READ",
    "GET, iserver/account/orders, READ",
    "GET, iserver/account/order/status/7, READ",
    "DELETE, iserver/account/U1/alert/7, READ",
  })
  void requestsAreToldApartByMethodAndPage(String method, String path, RequestKind kind) {
    assertThat(RequestKind.of(method, IbkrPage.of("/v1/api/" + path))).isEqualTo(kind);
  }

  private List<Call> many(int count, String method, String path) {
    return Stream.generate(() -> traffic.program(method, path)).limit(count).toList();
  }
}
