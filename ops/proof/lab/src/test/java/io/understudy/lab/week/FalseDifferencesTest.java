package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class FalseDifferencesTest {
  private static final Instant LOGIN = Instant.EPOCH;

  private final FalseDifferences differences = new FalseDifferences();

  @Test
  void aPlantedChangeExcusesOnlyItsInstrument() {
    differences.plant("8314");
    differences.agreeFor(Duration.ofMinutes(3));

    differences.judge("8314-aaaaaa", LOGIN);
    assertFails("272093-aaaaaa", LOGIN);
  }

  @Test
  void anAdoptedChangeExpiresOnceTheLeaderAgrees() {
    differences.plant("8314");
    differences.adopt("8314");
    differences.agreeFor(Duration.ofSeconds(29));
    differences.judge("8314-aaaaaa", LOGIN);
    differences.agreeFor(Duration.ofSeconds(1));

    assertFails("8314-bbbbbb", LOGIN);
  }

  @Test
  void hiddenFillsExcuseTradedStocksInThatSessionForAWhile() {
    differences.hideFills(LOGIN);

    differences.judge("8314-aaaaaa", LOGIN);
    assertFails("700000001-aaaaaa", LOGIN);
    assertFails("8314-bbbbbb", LOGIN.plusSeconds(1));
    differences.agreeFor(Duration.ofMinutes(1));
    assertFails("8314-cccccc", LOGIN);
  }

  private void assertFails(String id, Instant login) {
    assertThatThrownBy(() -> differences.judge(id, login))
        .hasMessageContaining(id + ", which was not planted");
  }
}
