package io.understudy.node.supervisor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Part;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RestartsTest {
  private static final Part TRADER = new Part(Part.State.DOWN, "trader", "has ended with status 1");
  private static final Part WEB = new Part(Part.State.DOWN, "web", "has ended with status 1");

  private final Restarts restarts = new Restarts();
  private Duration now = Duration.ofHours(1);

  private List<List<Part>> due(Part... down) {
    return restarts.next(List.of(down), _ -> false, now).restarts();
  }

  /** Returns how many seconds pass until the trader, which has just ended, is restarted. */
  private int pause() {
    int seconds = 0;
    while (seconds < 100 && due(TRADER).isEmpty()) {
      now = now.plusSeconds(1);
      seconds++;
    }
    restarts.ended(List.of(TRADER), Optional.empty());
    return seconds;
  }

  @Test
  void thePauseOfAServiceGrowsUpToItsLimitAndBeginsAgainAfterARun() {
    assertThat(Stream.generate(this::pause).limit(8)).containsExactly(0, 2, 4, 8, 16, 32, 45, 45);

    now = now.plusSeconds(21);

    assertThat(pause()).isZero();
  }

  @Test
  void servicesThatHaveEndedTogetherReturnTogetherOnceAndThenEachByItself() {
    assertThat(due(TRADER, WEB)).containsExactly(List.of(TRADER, WEB));
    now = now.plusSeconds(10);
    assertThat(due(TRADER, WEB)).as("while that command runs").isEmpty();

    restarts.ended(List.of(TRADER, WEB), Optional.of("no such image"));
    assertThat(due(TRADER, WEB)).isEmpty();
    now = now.plusSeconds(2);

    assertThat(due(TRADER, WEB)).containsExactly(List.of(TRADER), List.of(WEB));
    assertThat(restarts.backoffs().getFirst().sentence())
        .isEqualTo("trader has ended with status 1: no such image");
  }
}
