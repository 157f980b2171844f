package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.records.RelayRecord.Refusals;
import io.understudy.node.spi.TradingRelay.Traffic;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RefusalWatchTest {
  private static final MonotonicTime START = new MonotonicTime(0);

  private final RefusalWatch watch = new RefusalWatch(START);

  @Test
  void aRefusalCountsForFiveMinutes() {
    assertThat(news(0, 0, 0)).isEmpty();
    assertThat(news(10, 1, 0)).contains(new Refusals(1, 0));
    assertThat(news(70, 3, 40)).contains(new Refusals(3, 40));
    assertThat(news(309, 3, 40)).isEmpty();
    assertThat(news(310, 3, 40)).contains(new Refusals(2, 40));
    assertThat(news(370, 3, 40)).contains(Refusals.NONE);
  }

  @Test
  void aFloodIsNewsOnceASecond() {
    assertThat(news(1, 0, 100)).isPresent();
    assertThat(news(1, 0, 200)).isEmpty();
    assertThat(news(2, 0, 200)).contains(new Refusals(0, 200));
  }

  private Optional<Refusals> news(int second, long full, long silent) {
    return watch.news(
        new Traffic(0, 0, 0, 0, 0, full, silent, 0, 0), START.plus(Duration.ofSeconds(second)));
  }

  @Test
  void eachHaltCountsItsOwnOrders() {
    watch.countHaltOrders(true, 3, Instant.ofEpochSecond(1));
    watch.countHaltOrders(true, 3, Instant.ofEpochSecond(2));
    assertThat(news(2, 0, 0))
        .contains(new Refusals(0, 0, 3, Optional.of(Instant.ofEpochSecond(1))));
    watch.countHaltOrders(false, 3, Instant.ofEpochSecond(4));
    assertThat(news(4, 0, 0)).contains(Refusals.NONE);
    watch.countHaltOrders(true, 4, Instant.ofEpochSecond(6));
    assertThat(news(6, 0, 0))
        .contains(new Refusals(0, 0, 1, Optional.of(Instant.ofEpochSecond(6))));
  }
}
