package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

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
