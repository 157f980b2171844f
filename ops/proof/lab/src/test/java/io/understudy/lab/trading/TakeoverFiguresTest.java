package io.understudy.lab.trading;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TakeoverFiguresTest {
  private static final Instant BEGIN = Instant.ofEpochSecond(1_800_000_000);

  @Test
  void thePhasesAddUpToTheWhole() {
    TakeoverFigures figures =
        TakeoverFigures.of(
            at(0),
            at(9_000),
            ImmutableMap.of(
                "CLAIMING", at(6_000),
                "FENCING", at(6_010),
                "LOGGING_IN", at(7_010),
                "VERIFYING", at(8_000),
                "RECONCILING", at(8_200),
                "SERVING", at(8_900)),
            Duration.ZERO);

    assertThat(figures.total()).isEqualTo(Duration.ofSeconds(9));
    assertThat(figures.phases())
        .containsExactly(
            phase("detect", 6_000),
            phase("claim", 10),
            phase("fence", 1_000),
            phase("time_step", 0),
            phase("login", 990),
            phase("verify", 200),
            phase("reconcile", 700),
            phase("open", 100));
  }

  @Test
  void aPhaseThatWasTooShortToBeSeenTakesNoTime() {
    TakeoverFigures figures =
        TakeoverFigures.of(
            at(0),
            at(500),
            ImmutableMap.of("LOGGING_IN", at(100), "SERVING", at(400)),
            Duration.ZERO);

    assertThat(figures.phases())
        .containsExactly(
            phase("detect", 100),
            phase("claim", 0),
            phase("fence", 0),
            phase("time_step", 0),
            phase("login", 300),
            phase("verify", 0),
            phase("reconcile", 0),
            phase("open", 100));
  }

  @Test
  void theWaitForTheNextTimeStepStandsApartFromTheLogin() {
    TakeoverFigures figures =
        TakeoverFigures.of(
            at(6_000),
            at(31_000),
            ImmutableMap.of("LOGGING_IN", at(10_000), "SERVING", at(30_900)),
            Duration.ofSeconds(20));

    assertThat(figures.phases()).contains(phase("time_step", 20_000), phase("login", 900));
    assertThat(figures.withoutTimeStep()).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void theWaitIsNoLongerThanTheLogin() {
    TakeoverFigures figures =
        TakeoverFigures.of(
            at(20_000),
            at(31_000),
            ImmutableMap.of("LOGGING_IN", at(25_000), "SERVING", at(30_900)),
            Duration.ofSeconds(9));

    assertThat(figures.phases()).contains(phase("time_step", 5_900), phase("login", 0));
  }

  private static Instant at(long millis) {
    return BEGIN.plusMillis(millis);
  }

  private static Map.Entry<String, Duration> phase(String name, long millis) {
    return Map.entry(name, Duration.ofMillis(millis));
  }
}
