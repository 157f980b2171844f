package io.understudy.node.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.UnusableInput;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What a daemon reports of the files that it cannot use. */
final class InputWatchTest {
  private static final UnusableInput MISSING =
      new UnusableInput(new GatewayId("live"), "p.csv: no such file");

  @Test
  void aProblemIsReportedOnceAndSoIsItsEnd() throws Exception {
    BlockingQueue<ImmutableList<UnusableInput>> checks =
        new LinkedBlockingQueue<>(
            List.of(ImmutableList.of(MISSING), ImmutableList.of(MISSING), ImmutableList.of()));
    BlockingQueue<ImmutableList<UnusableInput>> news = new LinkedBlockingQueue<>();

    try (InputWatch _ = InputWatch.start(checks::remove, news::add, Duration.ofMillis(1))) {
      assertThat(news.poll(10, TimeUnit.SECONDS)).containsExactly(MISSING);
      assertThat(news.poll(10, TimeUnit.SECONDS)).isEmpty();
    }
    assertThat(checks).isEmpty();
    assertThat(news).isEmpty();
  }
}
