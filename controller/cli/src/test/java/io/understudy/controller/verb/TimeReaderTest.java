package io.understudy.controller.verb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimeReaderTest {
  /** At 21:00 on 1 November there. The clocks went back from 02:00 to 01:00 that morning. */
  private final TimeReader times =
      new TimeReader(Instant.parse("2026-11-02T02:00:00Z"), ZoneId.of("America/New_York"));

  @ParameterizedTest
  @CsvSource({
    "21:00, 2026-11-02T02:00:00Z, 2026-11-02T02:00:00Z",
    "22:00, 2026-11-01T02:00:00Z, 2026-11-02T03:00:00Z",
    "01:30, 2026-11-01T05:30:00Z, 2026-11-01T06:30:00Z",
    "2026-11-03 09:00:05, 2026-11-03T14:00:05Z, 2026-11-03T14:00:05Z",
    "2026-11-03T09:00, 2026-11-03T14:00:00Z, 2026-11-03T14:00:00Z",
    "9:30, 2026-11-01T14:30:00Z, 2026-11-01T14:30:00Z",
    "today 22:00, 2026-11-02T03:00:00Z, 2026-11-02T03:00:00Z",
    "Yesterday 09:30, 2026-10-31T13:30:00Z, 2026-10-31T13:30:00Z",
    "03:00 UTC, 2026-11-01T03:00:00Z, 2026-11-02T03:00:00Z",
    "2026-11-01T09:00:05.123Z, 2026-11-01T09:00:05.123Z, 2026-11-01T09:00:05.123Z",
    "2026-11-01 09:00:05 UTC, 2026-11-01T09:00:05Z, 2026-11-01T09:00:05Z",
    "Sunday 2026-11-01 01:30 EDT, 2026-11-01T05:30:00Z, 2026-11-01T05:30:00Z",
    "Sunday 2026-11-01 01:30 EST, 2026-11-01T06:30:00Z, 2026-11-01T06:30:00Z",
    "2026-11-01 01:30-04:00, 2026-11-01T05:30:00Z, 2026-11-01T05:30:00Z"
  })
  void aTimeOfDayIsTheLastOneInARecordAndTodaysForAnEnd(String text, Instant past, Instant end) {
    assertThat(times.past(text)).isEqualTo(past);
    assertThat(times.end(text)).isEqualTo(end);
  }

  @ParameterizedTest
  @CsvSource({
    "today, 2026-11-01T04:00:00Z",
    "yesterday, 2026-10-31T04:00:00Z",
    "2w, 2026-10-19T02:00:00Z",
    "35s, 2026-11-02T01:59:25Z",
    "5h3min, 2026-11-01T20:57:00Z",
    "7 d 1 h, 2026-10-26T01:00:00Z",
    "35 min ago, 2026-11-02T01:25:00Z"
  })
  void aRecordIsAlsoReadFromADayOrASpan(String text, Instant past) {
    assertThat(times.past(text)).isEqualTo(past);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Monday 2026-11-01 09:00",
        "2026-11-01 09:00 CET",
        "09:00+25:00",
        "9:30pm",
        "3M",
        "3M ago",
        "2",
        "2months",
        "-2w"
      })
  void aDoubtfulTimeIsRefused(String text) {
    assertThatThrownBy(() -> times.past(text)).isInstanceOf(DateTimeException.class);
  }

  /** A halt until a date would end when that day begins, which its operator may not expect. */
  @ParameterizedTest
  @ValueSource(strings = {"2026-11-03", "today", "2h", "25:00", "2026-11-03  09:00", ""})
  void anEndNeedsATimeOfDay(String text) {
    assertThatThrownBy(() -> times.end(text)).isInstanceOf(DateTimeException.class);
  }
}
