package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a restart comes, and whether its token is still good. */
class EarlyRestartTest {
  @ParameterizedTest
  @CsvSource({
    "2026-07-01T12:00:00Z, 2026-07-01T12:01:00Z",
    "2026-07-01T12:00:44Z, 2026-07-01T12:01:00Z",
    "2026-07-01T23:59:45Z, 2026-07-02T00:01:00Z"
  })
  void theMinuteLeavesTimeForTheDialog(Instant now, Instant restart) {
    assertThat(EarlyRestart.nextMinute(now)).isEqualTo(restart);
  }

  /** In New York, summer time began on 8 March 2026 and ended on 1 November, both at 02:00. */
  @ParameterizedTest
  @CsvSource({
    "2026-07-01T12:00:00Z, 2026-07-05T05:00:00Z",
    "2026-07-05T04:59:00Z, 2026-07-05T05:00:00Z",
    "2026-07-05T05:00:00Z, 2026-07-12T05:00:00Z",
    "2026-03-08T06:30:00Z, 2026-03-15T05:00:00Z",
    "2026-10-28T12:00:00Z, 2026-11-01T05:00:00Z",
    "2026-11-01T06:30:00Z, 2026-11-08T06:00:00Z"
  })
  void aTokenEndsOnTheSundayAfterItsWholeLogin(Instant login, Instant end) {
    assertThat(EarlyRestart.tokenEnd(login)).isEqualTo(end);
  }
}
