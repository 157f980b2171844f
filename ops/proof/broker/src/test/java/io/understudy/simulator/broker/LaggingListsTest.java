package io.understudy.simulator.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LaggingListsTest {
  @Test
  void aListLagsByUpToTheLimitAndNeverGoesBack() {
    LaggingLists<Integer> past = new LaggingLists<>();
    List<Integer> shown = new ArrayList<>();
    List<Integer> lags = new ArrayList<>();
    for (int second = 0; second < 1_000; second++) {
      int state = second;
      Instant now = Instant.ofEpochSecond(second);
      past.remember(now, Duration.ofSeconds(5), () -> state);
      shown.add(past.shown("orders", now).orElse(state));
      lags.add(state - shown.getLast());
    }

    assertThat(shown).isSorted();
    assertThat(lags).contains(0, 3).allMatch(lag -> lag <= 5);
  }
}
