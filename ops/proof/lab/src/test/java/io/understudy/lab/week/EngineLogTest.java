package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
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
}
