package io.understudy.node.driver.twsapi;

import static io.understudy.node.driver.twsapi.Recording.frame;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the tap passes the requests of several programs. */
final class RequestAllowanceTest extends PacedTap {
  private static final String ORDER = "3|1|756733|SPY|STK|" + "0|".repeat(170);
  private static final String SUBSCRIPTION = "1|11|9|756733|";

  @Test
  void aProgramWithinTheLimitWaitsForNothing() {
    Program program = new Program();
    for (int second = 1; second <= 60; second++) {
      program.send(50, ORDER);
      assertThat(program.passedAtMillis).hasSize(second * 50);
      passMillis(1_000);
    }
  }

  @Test
  void aBasketPassesAsFastAsTheGatewayTakesIt() {
    Program program = new Program();
    passMillis(60_000);
    long begun = nowMillis();
    program.send(500, ORDER);
    assertThat(program.passedAtMillis).hasSize(50);
    passMillis(60_000);
    assertThat(program.passedAtMillis).hasSize(500).endsWith(begun + 8_980, begun + 9_000);
    assertThat(delays).containsExactly("PACE 2020");
  }

  @Test
  void anOrderAfterHundredsOfSubscriptionsWaitsInTheRelay() {
    Program program = new Program();
    long begun = nowMillis();
    program.send(299, SUBSCRIPTION);
    program.send(1, ORDER);
    passMillis(60_000);
    assertThat(program.passedAtMillis).hasSize(300).endsWith(begun + 5_000);
    program.send(1, ORDER);
    assertThat(delays).containsExactly("PACE 5000");
  }

  @Test
  void aProgramThatHasGoneGetsThroughWhatASocketHoldsAndTheRestIsReported() {
    Program program = new Program();
    program.send(4_000, ORDER);
    passMillis(10_000);
    program.talk.clientGone();
    passMillis(100_000);
    int passed = 550 + Math.ceilDiv(150 << 10, frame(ORDER).length);
    assertThat(program.passedAtMillis).hasSize(passed);
    assertThat(reports).hasSize(4_000 - passed).allMatch(line -> line.startsWith("PROGRAM_GONE"));
    assertThat(underWay).isZero();
  }

  @ParameterizedTest
  @CsvSource({"60, 150", "100, 930", "130, 426", "1000, 91"})
  void aBacklogThatGrewSlowlyPassesWholeAndAFloodLeavesLittle(int perSecond, int afterItsEnd) {
    Program program = new Program();
    for (int tenth = 0; tenth < 195; tenth++) {
      passMillis(100);
      program.send(perSecond / 10, ORDER);
    }
    program.passedAtMillis.clear();
    program.talk.clientGone();
    passMillis(100_000);
    assertThat(program.passedAtMillis).hasSize(afterItsEnd);
  }

  @Test
  void aFloodDoesNotBecomeASlowBacklogWithTime() {
    Program program = new Program();
    program.send(2_000, ORDER);
    for (int second = 0; second < 120; second++) {
      passMillis(1_000);
      program.send(50, ORDER);
    }
    program.passedAtMillis.clear();
    program.talk.clientGone();
    passMillis(100_000);
    assertThat(program.passedAtMillis).hasSize(91);
  }

  @Test
  void aFloodAfterASlowBacklogLeavesAboutThatBacklog() {
    Program program = new Program();
    for (int second = 0; second < 183; second++) {
      passMillis(1_000);
      program.send(second < 180 ? 55 : 1_000, ORDER);
    }
    program.passedAtMillis.clear();
    program.talk.clientGone();
    passMillis(200_000);
    assertThat(program.passedAtMillis).hasSizeBetween(900, 1_350);
  }

  @Test
  void theReadsOfAProgramThatHasGoneSoonEndUnlessAnOrderFollowsThem() {
    Program program = new Program();
    program.send(500, SUBSCRIPTION);
    program.send(1, ORDER);
    program.send(2_000, SUBSCRIPTION);
    program.talk.clientGone();
    passMillis(100_000);
    assertThat(program.passedAtMillis).hasSize(601);
    assertThat(reports).isEmpty();
  }

  @Test
  void anotherProgramWaitsForOneRequestOfEachRunaway() {
    Program ordering = new Program();
    Program reading = new Program();
    Program other = new Program();
    ordering.send(1_000, ORDER);
    reading.send(1_000, SUBSCRIPTION);
    passMillis(3_000);
    long sent = nowMillis();
    other.send(2, ORDER);
    passMillis(1_000);
    assertThat(other.passedAtMillis).containsExactly(sent + 60, sent + 120);
    assertThat(ordering.passedAtMillis.size() + reading.passedAtMillis.size()).isEqualTo(248);
  }

  @Test
  void theNodesOwnRequestsPassARunawayWhichMakesUpForThem() throws Exception {
    Program program = new Program();
    program.send(1_000, ORDER);
    try (PlayedTws gateway = new PlayedTws(Recording.load("tws-173-positions-summary"))) {
      ApiSession session =
          new ApiSession(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.port()),
              Duration.ofSeconds(10));
      session.onRequest(allowance::countOwn);
      assertThat(session.probe().answers()).isTrue();
      session.close();
      passMillis(1_000);
      int helloAndRequests = 1 + gateway.requests().size();
      assertThat(program.passedAtMillis).hasSize(100 - helloAndRequests);
    }
  }

  @Test
  void refusedOrdersUseNoTurn() {
    Program program = new Program();
    refuses = true;
    program.send(500, ORDER);
    program.send(50, SUBSCRIPTION);
    assertThat(program.passedAtMillis).hasSize(50);
  }

  @Test
  void aFloodIsReadOnlyAsFarAsTheMemoryAllows() {
    Program flooding = new Program();
    Program other = new Program();
    int first = flood(flooding);
    assertThat(first).isBetween(5_000, 10_000);
    assertThat(flood(other)).isBetween(200, 500);

    passMillis(10_000);
    assertThat(flooding.talk.readsAhead()).isTrue();
    flooding.talk.end();
    assertThat(flood(other)).isGreaterThan(first - 500);
  }

  private static int flood(Program program) {
    int sent = 0;
    for (; program.talk.readsAhead() && sent < 20_000; sent++) {
      program.send(1, ORDER);
    }
    return sent;
  }
}
