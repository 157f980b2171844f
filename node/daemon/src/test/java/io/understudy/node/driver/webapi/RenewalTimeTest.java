package io.understudy.node.driver.webapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

final class RenewalTimeTest {
  private static final ZoneId ZONE = ZoneId.of("America/New_York");
  private static final Duration LIFE = Duration.ofHours(23);
  private final RenewalTime time = new RenewalTime(ZONE);

  @Test
  void wheneverTheLoginWasEveryRenewalOfAYearIsAtNightAndInTime() {
    for (int hour = 0; hour < 24; hour++) {
      Instant obtained = Instant.parse("2027-01-04T00:20:00Z").plus(Duration.ofHours(hour));
      Instant end = obtained.plus(Duration.ofDays(365));
      int renewals = 0;
      while (obtained.isBefore(end)) {
        Instant next = time.of(obtained, obtained.plus(LIFE));
        assertThat(next).isAfter(obtained).isBeforeOrEqualTo(obtained.plus(LIFE));
        assertThat(LocalTime.ofInstant(next, ZONE).plusHours(2))
            .as("after a token of %s", obtained)
            .isBetween(LocalTime.of(0, 45), LocalTime.of(3, 20));
        obtained = next.plusSeconds(5);
        renewals++;
      }
      assertThat(renewals).isLessThan(2 * 365);
    }
  }

  @Test
  void aTokenThatEndsBeforeTheNightIsRenewedBeforeItEnds() {
    Instant obtained = Instant.parse("2027-01-04T14:00:00Z");
    Instant latest = obtained.plus(Duration.ofHours(3));

    assertThat(time.of(obtained, latest)).isEqualTo(latest);
  }
}
