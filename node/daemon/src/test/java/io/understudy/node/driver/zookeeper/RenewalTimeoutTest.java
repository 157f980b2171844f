package io.understudy.node.driver.zookeeper;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

final class RenewalTimeoutTest {
  /** Whether the server is left after a call that fails once its deadline is in that state. */
  private static boolean leaves(Duration sessionTimeout, Predicate<Deadline> end) {
    RenewalTimeout timeout =
        new RenewalTimeout(
            ZooKeeperSettings.of(
                "127.0.0.1:1",
                "test",
                sessionTimeout,
                ImmutableList.of(new GatewayId("live")),
                Optional.empty()));
    AtomicBoolean left = new AtomicBoolean();
    assertThatThrownBy(() ->
            timeout.await(
                () -> left.set(true),
                deadline -> {
                  await().until(() -> end.test(deadline));
                  throw DriverException.transientError("no answer");
                }))
        .hasMessage("no answer");
    return left.get();
  }

  @Test
  void aServerThatDoesNotAnswerInTimeIsLeft() {
    assertThat(leaves(Duration.ofSeconds(16), Deadline::passed)).isTrue();
  }

  @Test
  void aServerIsNotBlamedForAPauseOfThisProcess() {
    assertThat(leaves(Duration.ofSeconds(2), Deadline::passedLongAgo)).isFalse();
  }
}
