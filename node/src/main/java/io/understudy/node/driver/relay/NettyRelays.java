package io.understudy.node.driver.relay;

import com.google.common.net.HostAndPort;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.RelayTap;
import io.understudy.node.spi.TradingRelay;
import io.understudy.settings.gateway.Dialect;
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
   * @param listen where trading clients connect to
   * @param target where the gateway's API listens
   * @param heldBack how long a client that connects now must wait: until the broker would answer
   *     what this node has just asked
   * @param tap reads along, on the thread that all relays share
   * @param explains whether the target itself tells clients that this node does not serve; the
   *     relay leads there, too, while no node is known to serve, and such a connection begins with
   *     an empty header of the PROXY protocol, version 2
   * @param dialect the file that the operator edits, whose spelling messages use
   */
  public TradingRelay relay(
      GatewayId gateway,
      HostAndPort listen,
      HostAndPort target,
      int connectionsMax,
      Supplier<Duration> heldBack,
      RelayTap tap,
      boolean explains,
      Dialect dialect) {
    return relay(
        gateway, listen, target, Limits.of(connectionsMax), heldBack, tap, explains, dialect);
  }

  NettyRelay relay(
      GatewayId gateway,
      HostAndPort listen,
      HostAndPort target,
      Limits limits,
      Supplier<Duration> heldBack,
      RelayTap tap,
      boolean explains,
      Dialect dialect) {
    return new NettyRelay(
        gateway,
        listen,
        target,
        limits,
        guard,
        heldBack,
        tap,
        explains,
        dialect,
        (SingleThreadEventLoop) group.next());
  }

  @Override
  public void close() {
    group
        .shutdownGracefully(0, END_MAX.toMillis(), TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(END_MAX.toMillis());
  }
}
