package io.understudy.controller.apply;

import static com.google.common.util.concurrent.Uninterruptibles.awaitUninterruptibly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.controller.client.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class BackgroundTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final CountDownLatch begun = new CountDownLatch(3);

  private boolean meetsTheOthers() {
    begun.countDown();
    return awaitUninterruptibly(begun, PATIENCE);
  }

  @Test
  void allHostsAreAskedAtOnceAndTheAnswersKeepTheirOrder() {
    assertThat(Background.forEach(List.of("a", "b", "c"), host -> host + " " + meetsTheOthers()))
        .containsExactly("a true", "b true", "c true");
  }

  @Test
  void theFirstHostsFailureIsThrownWhenAllHaveEnded() {
    Set<String> ended = ConcurrentHashMap.newKeySet();

    assertThatThrownBy(() ->
            Background.forEach(
                List.of("a", "b", "c"),
                host -> {
                  ended.add(host + " " + meetsTheOthers());
                  throw Failure.usage(host + " fails");
                }))
        .isInstanceOf(Failure.class)
        .hasMessage("a fails");
    assertThat(ended).containsExactlyInAnyOrder("a true", "b true", "c true");
  }
}
