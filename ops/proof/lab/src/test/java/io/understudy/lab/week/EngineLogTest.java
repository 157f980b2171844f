package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EngineLogTest {
  @Test
  void aRequestThatWasTurnedAwayCannotHaveLostItsAnswer() {
    EngineLog log =
        EngineLog.EMPTY.withLines(
"""
{"at":1,"event":"sent"}
{"at":2,"event":"turnedAway"}
{"at":3,"event":"sent"}
{"at":4,"event":"lost"}
{"at":5,"event":"sent"}
""");

    assertThat(log.requests()).map(Instant::toEpochMilli).containsExactly(3L, 5L);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "4, 3", "6, 0", "8, 0"})
  void onlyARequestWithoutAnOutcomeIsUnansweredAtALoss(long moment, int orders) {
    EngineLog log =
        EngineLog.EMPTY.withLines(
"""
{"at":1,"event":"sent","orders":1}
{"at":2,"event":"placed"}
{"at":3,"event":"lost"}
{"at":4,"event":"sent","orders":3}
{"at":5,"event":"lost"}
{"at":7,"event":"lost"}
{"at":8,"event":"sent","orders":1}
""");

    assertThat(log.unansweredAtLoss(Instant.ofEpochMilli(moment))).isEqualTo(orders);
  }

  @Test
  void theAnswerToARepeatedOrderIsNoOrderThatHasPassed() {
    EngineLog log =
        EngineLog.EMPTY.withLines(
"""
{"at":1,"event":"placed","reference":"week1-11"}
{"at":2,"event":"placed","reference":"week1-118"}
{"at":3,"event":"changed","reference":"week1-118"}
""");
    Stream<String> ofNodes =
        Stream.of("INFO  RepeatedOrders Recognised a repeated order gateway=live id=week1-118");

    assertThat(log.withoutRepetitions(ofNodes).trades())
        .map(Instant::toEpochMilli)
        .containsExactly(1L, 3L);
  }
}
