package io.understudy.node.driver.relay;

import io.netty.channel.SingleThreadEventLoop;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.RelayTap;
import io.understudy.node.spi.TradingRelay;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Creates relays, which share one event loop thread. Close it after the relays. */
public final class NettyRelays implements AutoCloseable {
  private static final Duration END_MAX = Duration.ofSeconds(2);

  private final NioEventLoopGroup group =
      new NioEventLoopGroup(1, new DefaultThreadFactory("relay", true));
  private final LeaseGuard guard;

  public NettyRelays(LeaseGuard guard) {
    this.guard = guard;
  }

  /**
   * Creates a relay that is shut.
   *
   * @param heldBack how long a client that connects now must wait: until the broker would answer
   *     what this node has just asked
   * @param tap reads along, on the thread that all relays share
   */
  public TradingRelay relay(GatewayConfig gateway, Supplier<Duration> heldBack, RelayTap tap) {
    return relay(RelaySettings.of(gateway), heldBack, tap);
  }

  NettyRelay relay(RelaySettings settings, Supplier<Duration> heldBack, RelayTap tap) {
    return new NettyRelay(settings, guard, heldBack, tap, (SingleThreadEventLoop) group.next());
  }

  @Override
  public void close() {
    group
        .shutdownGracefully(0, END_MAX.toMillis(), TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(END_MAX.toMillis());
  }
}
