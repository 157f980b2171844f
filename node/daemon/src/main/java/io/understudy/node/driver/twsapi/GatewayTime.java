package io.understudy.node.driver.twsapi;

import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks the gateway for its time. Since version 10.16, the gateway ignores this request within a
 * second of the last one (https://github.com/erdewit/ib_insync/issues/604). Whether it counts those
 * of other clients is not known, so a request without an answer is repeated. Any thread.
 */
final class GatewayTime {
  private static final Duration SPACING = Duration.ofMillis(1100);

  private final TwsConnection connection;
  private @Nullable Instant last;
  private long answeredAt;

  GatewayTime(TwsConnection connection) {
    this.connection = connection;
  }

  /** The last answer, unless the gateway would give another one by now. */
  synchronized Instant recent() throws DriverException {
    connection.checkOpen();
    return last != null && nanosToWait() > 0 ? last : fresh();
  }

  /** The answer to a new request, which may have to wait for its turn. */
  synchronized Instant fresh() throws DriverException {
    try {
      TimeUnit.NANOSECONDS.sleep(nanosToWait());
    } catch (InterruptedException _) {
      // The request below reports it.
      Thread.currentThread().interrupt();
    }
    Instant told =
        connection.ask(
            "the time",
            TwsRequest.time(),
            SPACING,
            answer ->
                answer instanceof TwsResponse.Time(Instant time)
                    ? Optional.of(time)
                    : Optional.empty());
    last = told;
    answeredAt = System.nanoTime();
    return told;
  }

  private long nanosToWait() {
    return last == null ? 0 : SPACING.toNanos() - (System.nanoTime() - answeredAt);
  }
}
