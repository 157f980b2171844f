package io.understudy.node.driver.relay;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.RelayTap;
import io.understudy.node.spi.TradingRelay;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** Creates relays, which share one event loop thread. Close it after the relays. */
public final class NettyRelays implements AutoCloseable {
  private static final Duration END_MAX = Duration.ofSeconds(2);

  private final MultiThreadIoEventLoopGroup group =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("relay", true), NioIoHandler.newFactory());
  private final LostPeers lostPeers = new LostPeers(group.next());
  private final LeaseGuard guard;

  public NettyRelays(LeaseGuard guard) {
    this.guard = guard;
  }

  /**
   * Creates a relay that is shut.
   *
   * @param port on loopback, where the gateway program or its endpoint listens
   * @param tap sees what passes, on the thread that all relays share
   */
  public TradingRelay relay(
      GatewayConfig gateway, int port, RelayTap tap, ToLongFunction<String> seal) {
    return relay(RelaySettings.of(gateway, port, seal), tap);
  }

  NettyRelay relay(RelaySettings settings, RelayTap tap) {
    return new NettyRelay(settings, guard, tap, lostPeers, (SingleThreadEventLoop) group.next());
  }

  @Override
  public void close() {
    group
        .shutdownGracefully(0, END_MAX.toMillis(), TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(END_MAX.toMillis());
    lostPeers.close();
  }
}
