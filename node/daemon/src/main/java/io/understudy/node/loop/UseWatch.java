package io.understudy.node.loop;

import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.records.RelayRecord.Use;
import io.understudy.node.spi.TradingRelay;
import java.time.Duration;
import java.util.Optional;

/**
 * Reports the use of a relay seldom, because each report writes the node's record. The loop's
 * thread.
 */
final class UseWatch {
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private Optional<Use> reported = Optional.empty();
  private MonotonicTime quietUntil;

  UseWatch(MonotonicTime start) {
    quietUntil = start;
  }

  Optional<Use> news(TradingRelay relay, MonotonicTime now) {
    Optional<Use> use =
        Optional.of(new Use(relay.traffic().openConnections(), relay.intake().lastPassed()));
    if (use.equals(reported) || now.isBefore(quietUntil)) {
      return Optional.empty();
    }
    quietUntil = now.plus(PAUSE);
    reported = use;
    return use;
  }
}
