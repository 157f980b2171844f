package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.lab.cluster.Driver;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A log has a line each second: a login {@code b}egins, {@code f}ails, submits {@code n}othing, or
 * {@code s}ucceeds.
 */
final class PausesTest {
  @ParameterizedTest
  @CsvSource({
    "IB_GATEWAY, bf, IbkrAway, 90, PAUSED",
    "IB_GATEWAY, bfbf, IbkrAway, 272, PAUSED",
    "IB_GATEWAY, bbf, IbkrAway, 271, PAUSED",
    "IB_GATEWAY, bfbsbf, IbkrAway, 94, PAUSED",
    "IB_GATEWAY, bfbn, IbkrAway, 90, PAUSED",
    "EXTERNAL, nf, ToolFailed, 91, PAUSED",
    "EXTERNAL, bfbf, ToolFailed, 2702, PAUSED",
    "WEB_API, bnbn, IbkrAway, 34, WAITING",
    "WEB_API, bs, CompetingSession, 62, WAITING"
  })
  void aPauseMayLastAsLongAsTheManualSaysAndNoLonger(
      Driver driver, String log, String reason, int second, Span.Gate gate) {
    Pauses pauses =
        new Pauses(
            driver,
            () -> IntStream.range(0, log.length()).mapToObj(at -> line(at, log.charAt(at))));
    Instant now = Instant.ofEpochSecond(log.length());
    Instant end = Instant.ofEpochSecond(second);

    assertThat(pauses.judge(reason, end.plusSeconds(1), now)).isEqualTo(gate);
    assertThatThrownBy(() -> pauses.judge(reason, end.plusSeconds(2), now))
        .hasMessageContaining("longer than the manual allows");
  }

  @ParameterizedTest
  @CsvSource({
    "next login by, true",
    "waiting to log in until, true",
    "'next login when IBKR is back, or by', false"
  })
  void aWaitForIbkrExcusesNothingOnceItIsBack(String words, boolean pauses) {
    StatusWatch.Status status =
        new StatusWatch.Status(
            "a",
            "LOGGING_IN",
            1,
            "IbkrAway",
            words + " " + Instant.EPOCH,
            false,
            false,
            false,
            Instant.EPOCH);

    assertThat(status.pausesUntil().isPresent()).isEqualTo(pauses);
  }

  private static String line(int second, char what) {
    return Instant.ofEpochSecond(second)
        + switch (what) {
          case 'b' -> " INFO  Driver Began login gateway=live";
          case 'f' -> " WARN  CellLanes Could not log in gateway=live result=SERVER_FAULT reason=x";
          case 'n' -> " WARN  CellLanes Could not log in gateway=live result=IBKR_AWAY reason=x";
          default -> " INFO  ControlLoop Changed phase from=VERIFYING to=RECONCILING epoch=1";
        };
  }
}
