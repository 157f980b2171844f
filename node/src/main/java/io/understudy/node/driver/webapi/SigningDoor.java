package io.understudy.node.driver.webapi;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.understudy.node.spi.DriverException;
import io.understudy.node.tls.Reloaded;
import io.understudy.node.tls.TlsMaterial;
import io.understudy.settings.gateway.GatewayKeys;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.security.cert.X509Certificate;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where trading programs reach IBKR's Web API without keys, over HTTPS on loopback: the relay leads
 * here while the node serves. Each request is signed and passed on.
 */
final class SigningDoor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SigningDoor.class);
  private static final int LINE_BYTES_MAX = 8 << 10;
  private static final int HEADER_BYTES_MAX = 16 << 10;
  private static final int BODY_BYTES_MAX = 1 << 20;
  private static final int CLOSE_MAX_MILLIS = 500;

  private final EventLoopGroup events =
      new NioEventLoopGroup(1, new DefaultThreadFactory("web-api-door", /* daemon= */ true));
  private final ChannelGroup open = new DefaultChannelGroup(events.next(), /* stayClosed= */ true);
  private final HttpClient client;
  private final Reloaded<TlsMaterial> material;

  /** Event loop only. */
  private TlsMaterial shown;

  private SslContext tls;

  private SigningDoor(HttpClient client, Reloaded<TlsMaterial> material) throws DriverException {
    this.client = client;
    this.material = material;
    this.shown = material.current();
    this.tls = context(shown);
  }

  /**
   * Listens, or throws one clear sentence.
   *
   * @param material renewed while the door is open
   * @param calls signs what is passed on
   * @param gate tells of a request that comes now, at any later time, whether it may go on to IBKR
   */
  static SigningDoor open(
      WebApiSettings settings,
      Reloaded<TlsMaterial> material,
      SignedCalls calls,
      Supplier<BooleanSupplier> gate)
      throws DriverException, UnknownHostException {
    SigningDoor door = new SigningDoor(SignedCalls.client(settings), material);
    Forwarder forwarder = new Forwarder(calls, door.client, gate, settings.clientToken());
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(door.events)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel accepted) {
                    door.open.add(accepted);
                    accepted
                        .pipeline()
                        .addLast(new TurnedAway())
                        .addLast(door.currentTls().newHandler(accepted.alloc()))
                        .addLast(new HttpServerCodec(LINE_BYTES_MAX, HEADER_BYTES_MAX, 8 << 10))
                        .addLast(new HttpObjectAggregator(BODY_BYTES_MAX))
                        // One request at a time, also of those that came together.
                        .addLast(new FlowControlHandler())
                        .addLast(new DoorHandler(forwarder));
                  }
                });
    ChannelFuture bound =
        bootstrap
            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.port()))
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      door.close();
      throw DriverException.permanentError(
          "Port "
              + settings.port()
              + " is in use by another program (stop it, or change "
              + settings.dialect().name(GatewayKeys.WEB_PORT)
              + ")",
          bound.cause());
    }
    Channel listener = bound.channel();
    door.open.add(listener);
    return door;
  }

  /** For a new connection: with the certificate that is in effect now. */
  private SslContext currentTls() {
    TlsMaterial latest = material.current();
    if (!latest.equals(shown)) {
      shown = latest;
      try {
        tls = context(latest);
      } catch (DriverException e) {
        LOG.warn("Trading programs are shown the former certificate reason=\"{}\"", e.getMessage());
      }
    }
    return tls;
  }

  private static SslContext context(TlsMaterial material) throws DriverException {
    try {
      return SslContextBuilder.forServer(
              material.key(), material.chain().toArray(new X509Certificate[0]))
          .sslProvider(SslProvider.JDK)
          .protocols("TLSv1.3", "TLSv1.2")
          .build();
    } catch (SSLException | IllegalArgumentException e) {
      throw DriverException.permanentError(
          "Trading programs cannot be shown the " + material + ": issue one with an EC or RSA key",
          e);
    }
  }

  /** Afterwards nothing is passed on any more, and the port is free. */
  @Override
  public void close() {
    client.shutdownNow();
    var _ = open.close().awaitUninterruptibly(CLOSE_MAX_MILLIS);
    events
        .shutdownGracefully(0, CLOSE_MAX_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(CLOSE_MAX_MILLIS);
  }
}
