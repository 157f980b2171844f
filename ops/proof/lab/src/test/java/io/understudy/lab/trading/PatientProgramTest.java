package io.understudy.lab.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.lab.trading.PatientProgram.Experience;
import io.understudy.lab.trading.TradingClient.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PatientProgramTest {
  @Test
  void whatHappenedBeforeTheBeginningDoesNotCount() {
    List<Answer> answers = List.of(answer(1, 1), answer(50, 2), answer(60, 2), answer(61, 2));

    assertThat(Experience.since(51, Map.of("a", answers)))
        .isEqualTo(new Experience(Duration.ofNanos(10), 0));
  }

  @Test
  void anotherConnectionOrAnotherHostIsALostConnection() {
    Map<String, List<Answer>> answers =
        Map.of("a", List.of(answer(1, 1), answer(5, 2)), "b", List.of(answer(45, 2)));

    assertThat(Experience.since(2, answers)).isEqualTo(new Experience(Duration.ofNanos(40), 2));
  }

  private static Answer answer(long at, int connection) {
    return new Answer(at - 1, at, connection);
  }
}
