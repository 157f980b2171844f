package io.understudy.node.driver.twsapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.understudy.simulator.tws.OrderDelay;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs before a gateway that is as slow as the recorded one, or slower, or does not answer. */
final class UnansweredOrdersTest extends PacedTap {
  private static final OrderDelay SLOWEST = OrderDelay.RECORDED.getLast();
  private static final String LOST = "4|2|-1|1100|Connectivity has been lost.||";

  /** Works off its socket at its own pace. */
  private final class Gateway implements Consumer<String> {
    final Program program = new Program();
    final List<String> requests = new ArrayList<>();
    final List<Long> ordersLeftAt = new ArrayList<>();
    long answerMillis = SLOWEST.untilAnswer().toMillis();
    IntFunction<String> answer = id -> status(id, "Submitted");
    long busyUntil;
    private final int spacingMillis;

    Gateway(int perSecond) {
      spacingMillis = 1_000 / perSecond;
      program.gateway = this;
    }

    @Override
    public void accept(String request) {
      requests.add(request);
      busyUntil = Math.max(busyUntil, nowMillis() - 1_000) + spacingMillis;
      long taken = Math.max(busyUntil, nowMillis());
      boolean orders = request.startsWith("3|");
      int id = Integer.parseInt(Splitter.on('|').splitToList(request).get(orders ? 1 : 2));
      if (orders) {
        ordersLeftAt.add(taken + SLOWEST.sending().toMillis());
      }
      at(
          taken + answerMillis,
          () -> program.hear(orders ? answer.apply(id) : status(id, "Cancelled")));
    }

    long ordersThatWouldFollowAHalt() {
      return ordersLeftAt.stream().filter(left -> left > nowMillis()).count();
    }
  }

  private static String order(int id) {
    return order(id, /* transmits= */ true, 0);
  }

  private static String order(int id, boolean transmits, int parent) {
    return "3|%d|0|SPY|STK||0.0|||SMART||USD|||||BUY|1|LMT|1.5||DAY||||0||%d|%d|"
        .formatted(id, transmits ? 1 : 0, parent);
  }

  private static String partOfABracket(int id) {
    int place = (id - 1) % 3;
    return order(id, place == 2, place == 0 ? 0 : id - place);
  }

  private static String cancel(int id) {
    return "4|1|" + id + "||";
  }

  private static String status(int id, String word) {
    return "3|" + id + "|" + word + "|0|1|0|900|0|0|7||0|";
  }

  private static String preview(int id, int client) {
    return "5|%d|756733|SPY|STK||0|?||SMART|USD|SPY|SPY|BUY|1|LMT|1.5|0.0|DAY||DU1||0||%d|900|"
        .formatted(id, client);
  }

  /** Directly, the gateway takes the last of 500 requests after nine seconds. */
  private void assertNotSlowed(Program program, IntFunction<String> request) {
    long begun = nowMillis();
    program.passedAtMillis.clear();
    program.send(1, 500, request);
    passMillis(9_000);
    assertThat(program.passedAtMillis).hasSize(500).endsWith(begun + 9_000);
  }

  @ParameterizedTest
  @CsvSource({"50, 0", "50, 8000", "40, 0", "20, 0", "20, 8000", "2, 0"})
  void atMostASecondsOrdersOfARunawayAreEverBeyondAHalt(int perSecond, int stallMillis) {
    Gateway gateway = new Gateway(perSecond);
    gateway.busyUntil = nowMillis() + stallMillis;
    gateway.program.send(1, 2_500, UnansweredOrdersTest::order);
    for (int tenth = 0; tenth < 300; tenth++) {
      passMillis(100);
      assertThat(gateway.ordersThatWouldFollowAHalt()).isLessThanOrEqualTo(50);
    }
    assertThat(gateway.requests).hasSizeGreaterThan((29 - stallMillis / 1_000) * perSecond);
  }

  @Test
  void eachPartOfABracketCounts() {
    Gateway gateway = new Gateway(20);
    gateway.program.send(1, 2_500, UnansweredOrdersTest::partOfABracket);
    passMillis(25_000);
    assertThat(gateway.ordersThatWouldFollowAHalt()).isBetween(40L, 55L);
  }

  @Test
  void aRunawayThatAlsoCancelsIsBoundedAndKeepsASlowGatewayBusy() {
    Gateway gateway = new Gateway(20);
    IntFunction<String> request = id -> id % 4 == 0 ? cancel(id - 1) : order(id);
    long begun = nowMillis();
    gateway.program.send(1, 1_000, request);
    passMillis(25_000);
    assertThat(gateway.ordersThatWouldFollowAHalt()).isLessThanOrEqualTo(50);
    passMillis(25_000);
    assertThat(gateway.requests)
        .isEqualTo(IntStream.rangeClosed(1, 1_000).mapToObj(request).toList());
    assertThat(gateway.busyUntil).as("as directly").isEqualTo(begun + 49_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {723, 2_000, 5_000, 3_600_000})
  void aCancellationIsNotHeldBackFromAGatewayThatTakesRequests(int answerMillis) {
    Gateway gateway = new Gateway(50);
    assertNotSlowed(
        gateway.program,
        id -> {
          gateway.answerMillis = id == 1 ? 300 : answerMillis;
          return id < 500 ? order(id) : cancel(1);
        });
  }

  @Test
  void aBacklogHoldsNoCancellationBackOnceTheAnswersHaveStopped() {
    Gateway gateway = new Gateway(20);
    gateway.program.send(1, 200, UnansweredOrdersTest::order);
    passMillis(6_000);
    gateway.answer = _ -> "49|1|1|";
    gateway.program.send(1, cancel(1));
    assertThat(gateway.requests).hasSizeLessThan(200);
    passMillis(1_200);
    assertThat(gateway.requests).endsWith(order(200), cancel(1));
  }

  @Test
  void aLateCancellationReleasesTheOrdersBeforeIt() {
    Program program = new Program();
    program.send(1, 99, UnansweredOrdersTest::order);
    passMillis(6_000);
    assertThat(program.passedAtMillis).hasSize(50);
    program.send(1, "58|1|");
    assertThat(program.passedAtMillis).hasSize(100);
  }

  @Test
  void aBasketIsNotSlowed() {
    assertNotSlowed(new Gateway(50).program, UnansweredOrdersTest::order);
  }

  @Test
  void previewsAreNotSlowed() {
    Gateway gateway = new Gateway(50);
    gateway.answer = id -> preview(id, 7);
    assertNotSlowed(gateway.program, UnansweredOrdersTest::order);
  }

  @ParameterizedTest
  @ValueSource(strings = {"4|2|ID|200|No security definition||", "4|2|-1|321|Read-Only mode||"})
  void refusedOrdersAreNotSlowed(String refusal) {
    Gateway gateway = new Gateway(50);
    gateway.answer = id -> refusal.replace("ID", Integer.toString(id));
    assertNotSlowed(gateway.program, UnansweredOrdersTest::order);
  }

  @Test
  void ordersWithoutAnAnswerAmongOthersAreNotSlowed() {
    Gateway gateway = new Gateway(50);
    gateway.answer = id -> id % 3 == 0 ? status(id, "Submitted") : "49|1|1|";
    assertNotSlowed(gateway.program, UnansweredOrdersTest::order);
  }

  @Test
  void untransmittedOrdersAreNotSlowedAndCountWhenTheyAreTransmitted() {
    Program program = new Program();
    assertNotSlowed(program, id -> order(id, /* transmits= */ false, 0));
    assertThat(underWay).isZero();
    program.send(1, 500, UnansweredOrdersTest::order);
    passMillis(5_000);
    assertThat(program.passedAtMillis).hasSize(550);
  }

  @Test
  void changesWithoutAnAnswerAreNotSlowedAndAtLastForgotten() {
    Program program = new Program();
    program.hear(status(200, "Submitted"));
    assertNotSlowed(program, id -> order(1 + id % 200));
    passMillis(11_000);
    program.reset();
    assertThat(reports).isEmpty();
  }

  @Test
  void ordersWhileIbkrIsAwayAreNotSlowedButReportedAtAReset() {
    Program program = new Program();
    at(nowMillis() + 500, () -> program.hear(LOST));
    assertNotSlowed(program, UnansweredOrdersTest::order);
    assertThat(underWay).isZero();
    passMillis(600_000);
    program.reset();
    assertThat(reports).hasSize(500);
  }

  @ParameterizedTest
  @ValueSource(strings = {"4|2|-1|1102|Restored.||", "3|1|Submitted|0|1|0|900|0|0|7||0|"})
  void theBoundReturnsWithIbkr(String sign) {
    Program program = new Program();
    program.hear(LOST);
    program.send(1, order(1));
    program.hear(sign);
    program.send(2, 500, UnansweredOrdersTest::order);
    passMillis(5_000);
    assertThat(program.passedAtMillis).hasSize(51);
  }

  @Test
  void aGatewayThatNeverAnswersStopsNoProgramPermanentlyAndNoOtherAtAll() {
    Program program = new Program();
    Program other = new Program();
    program.send(1, 100, UnansweredOrdersTest::order);
    passMillis(5_000);
    other.send(1, order(1));
    assertThat(other.passedAtMillis).hasSize(1);
    passMillis(16_000);
    assertThat(program.passedAtMillis).hasSize(100);
    assertThat(underWay).isZero();
  }

  @Test
  void onlyItsOwnAnswerEndsARequest() {
    Program program = new Program();
    program.send(1, 3, UnansweredOrdersTest::order);
    program.send(1, cancel(3));
    program.hear(preview(1, 8));
    program.hear("3|1|Submitted|0|1|0|900|0|0|8||0|");
    program.hear("4|2|1|2109|An attribute is ignored||");
    program.hear("4|2|1|10349|Order TIF was set to DAY based on order preset.||");
    program.hear("4|2|2|200|No security definition||");
    program.hear(status(3, "Submitted"));
    assertThat(underWay).isPositive();
    program.reset();
    assertThat(reports)
        .containsExactly(
            "CONNECTION_LOST request=order client_id=7 order_id=1 outcome=unknown",
            "CONNECTION_LOST request=cancellation client_id=7 order_id=3 outcome=unknown");
  }

  @Test
  void theLastOrderOfAProgramThatLeavesIsUnderWayForTheUsualTime() {
    Program program = new Program();
    program.send(1, order(1));
    program.talk.finished();
    program.talk.end();
    passMillis(SLOWEST.untilAnswer().toMillis());
    assertThat(underWay).isPositive();
    passMillis(100);
    assertThat(underWay).isZero();
    assertThat(reports).isEmpty();
  }

  @Test
  void aSlowGatewayIsNotBlamedOnThePace() {
    new Gateway(20).program.send(1, 500, UnansweredOrdersTest::order);
    passMillis(30_000);
    assertThat(delays).singleElement().asString().startsWith("NO_ANSWERS");
  }
}
