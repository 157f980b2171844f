package io.understudy.node.supervisor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Part;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RestartsTest {
  private static final Part TRADER =
      Part.down(Part.Remedy.RESTART_CONTAINER, "trader", "has ended with status 1");
  private static final Part WEB =
      Part.down(Part.Remedy.RESTART_CONTAINER, "web", "has ended with status 1");

  private Restarts restarts = Restarts.NONE;
  private Duration now = Duration.ofHours(1);

  private List<List<Part>> due(Part... down) {
    Restarts.Due due = restarts.schedule(List.of(down), _ -> false, now);
    restarts = due.next();
    return due.commands();
  }

  /** Returns how many seconds pass until the trader, which has just ended, is restarted. */
  private int pause() {
    int seconds = 0;
    while (seconds < 100 && due(TRADER).isEmpty()) {
      now = now.plusSeconds(1);
      seconds++;
    }
    restarts = restarts.ended(List.of("trader"), Optional.empty());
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

    restarts = restarts.ended(List.of("trader", "web"), Optional.of("no such image"));
    assertThat(due(TRADER, WEB)).isEmpty();
    now = now.plusSeconds(2);

    assertThat(due(TRADER, WEB)).containsExactly(List.of(TRADER), List.of(WEB));
    assertThat(restarts.sentenceOf(TRADER))
        .isEqualTo("trader has ended with status 1: no such image");
  }
}
