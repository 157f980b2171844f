package io.understudy.node.driver.engine;

import com.google.common.base.Ticker;
import io.understudy.node.spi.TradingRelay.Traffic;
import java.time.Duration;
import java.util.function.Supplier;

/** Without a health URL, only the relay can show that an engine trades beside a failing service. */
final class RelayUse {
  /** A program that asks the Web API now and then has no connection in between. */
  private static final Duration QUIET_MAX = Duration.ofMinutes(2);

  /** A service counts as recovering for so long, so an older connection is not its own. */
  private static final Duration RECOVERY = Duration.ofMinutes(1);

  private final Supplier<Traffic> traffic;
  private final Ticker ticker;
  private long bytes;
  private long connections;
  private boolean wasRecovering;
  private long connectedNanos;
  private long usedNanos;

  RelayUse(Supplier<Traffic> traffic, Ticker ticker) {
    this.traffic = traffic;
    this.ticker = ticker;
    connectedNanos = ticker.read();
    usedNanos = connectedNanos - QUIET_MAX.toNanos();
  }

  /**
   * Whether another program than the failing service has used it lately. Called at each probe.
   *
   * @param recovering that service runs again, so the traffic may be its own
   */
  boolean used(boolean recovering) {
    Traffic seen = traffic.get();
    long now = ticker.read();
    if (seen.connections() != connections) {
      connectedNanos = now;
    }
    boolean open = seen.openConnections() > 0;
    boolean older = open && now - connectedNanos > RECOVERY.toNanos();
    boolean any = open || seen.bytesToGateway() != bytes;
    if (older || (any && !recovering && !wasRecovering)) {
      usedNanos = now;
    }
    bytes = seen.bytesToGateway();
    connections = seen.connections();
    wasRecovering = recovering;
    return now - usedNanos < QUIET_MAX.toNanos();
  }
}
