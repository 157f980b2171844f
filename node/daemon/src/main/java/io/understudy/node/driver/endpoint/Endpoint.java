package io.understudy.node.driver.endpoint;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.understudy.node.config.ProgramCertificate;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.driver.rest.Sessions;
import io.understudy.node.spi.ChoiceStore;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.OrderIntake;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTPS server on loopback to which a gateway's relay leads. It outlives sessions and gateway
 * programs, so that it can tell trading programs why they are not served. Any thread.
 *
 * <p>It checks the gate itself, so a program that finds its port gains nothing by that.
 */
public final class Endpoint implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Endpoint.class);
  private static final String LOOPBACK = "127.0.0.1";
  private static final int CHUNK_BYTES_MAX = 8 << 10;
  private static final int CLOSE_MAX_MILLIS = 500;

  /** The trading gate, as the endpoint sees it. Never blocks. */
  public interface Gate {
    /** The number of the relay's opening to this node; 0 while it is shut or the lease is over. */
    long opening();

    /** Whether programs may only read at this instant. */
    boolean refusesOrders();

    /** Whether an operator has halted trading, whichever node serves. */
    default boolean isHalted() {
      return false;
    }

    /** What an order waits for. */
    OrderHold orders();

    /** Where orders are accounted for. */
    OrderIntake intake();

    /** Why programs are not served now: a sentence without its full stop. */
    String reason();
  }

  private final EndpointSettings settings;
  private final Gate gate;
  private final Endpoints shared;
  private final Sessions sessions = new Sessions();
  private final ChannelGroup channels;
  private final Connections connections;
  private final LastValidation validation;
  private final Forwarder forwarder;

  private volatile Supplier<Optional<ProgramCertificate.Pair>> certificate = Optional::empty;
  private volatile Supplier<Optional<Upstream>> upstream = Optional::empty;
  private volatile Optional<InetSocketAddress> address = Optional.empty();

  // Event loop only.
  private Optional<ProgramCertificate.Pair> shown = Optional.empty();
  private Optional<SslContext> tls = Optional.empty();

  Endpoint(EndpointSettings settings, Gate gate, ChoiceStore choices, Endpoints shared) {
    this.settings = settings;
    this.gate = gate;
    this.shared = shared;
    this.channels = new DefaultChannelGroup(shared.events.next(), /* stayClosed= */ true);
    this.connections = new Connections(settings.places());
    RequestStage exchange = new GuardedExchange(this::upstream, gate, shared.answers);
    RequestPipeline stages =
        new RequestPipeline(exchange, settings, gate, choices, sessions, shared);
    sessions.watch(stages);
    this.validation = new LastValidation(new LastScannerParameters(stages), shared.nanoTime);
    this.forwarder = new Forwarder(settings, this::upstream, validation, sessions);
  }

  /**
   * Connects the endpoint with its driver.
   *
   * @param certificate asked for each connection; without one, connections are closed
   * @param upstream asked for each request; empty while the driver can have no session
   */
  public void attach(
      Supplier<Optional<ProgramCertificate.Pair>> certificate,
      Supplier<Optional<Upstream>> upstream) {
    this.certificate = certificate;
    this.upstream = upstream;
  }

  /** Listens until it is closed, or throws one clear sentence. Idempotent. */
  public synchronized void listen() throws DriverException {
    if (address.isPresent()) {
      return;
    }
    ChannelFuture bound =
        new ServerBootstrap()
            .group(shared.events)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    accept(channel);
                  }
                })
            .bind(LOOPBACK, settings.port().map(EndpointSettings.Port::number).orElse(0))
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw DriverException.permanentError(
          settings
              .port()
              .map(port ->
                  "Port %d is in use by another program (stop it, or change %s)"
                      .formatted(port.number(), port.key()))
              .orElse("The endpoint for trading programs found no free port on " + LOOPBACK),
          bound.cause());
    }
    channels.add(bound.channel());
    long pause = Connections.SWEEP_EVERY.toMillis();
    var sweeps =
        shared.events.scheduleWithFixedDelay(
            connections::sweep, pause, pause, TimeUnit.MILLISECONDS);
    bound.channel().closeFuture().addListener(_ -> sweeps.cancel(false));
    address = Optional.of((InetSocketAddress) bound.channel().localAddress());
  }

  /** Where it listens; empty while it does not. */
  public Optional<InetSocketAddress> address() {
    return address;
  }

  /** The driver tells of each new brokerage session here. */
  public Sessions sessions() {
    return sessions;
  }

  /**
   * Closes all WebSockets, so that programs subscribe again: a new session has no subscriptions.
   */
  public void closeStreams() {
    for (Channel channel : channels) {
      if (channel.pipeline().get(StreamBridge.class) != null) {
        var _ = channel.close();
      }
    }
  }

  /** The daemon has used the turn of {@code /sso/validate}, so programs get its answer. */
  public void validated(Reply reply) {
    if (reply instanceof Reply.Answered answered) {
      validation.note(answered.status(), answered.text());
    }
  }

  /** Whether the gate is open, or only a halt keeps it shut while programs read. */
  public boolean isServing() {
    return gate.opening() != 0 && (!gate.intake().readsOnly() || gate.isHalted());
  }

  /** Whether trading programs have sent requests to IBKR within the last minute. */
  public boolean isInUse() {
    return forwarder.usedWithin(Duration.ofMinutes(1));
  }

  /** Before a verdict, programs must not catch up on a paper account in place of the live one. */
  private Optional<Upstream> upstream() {
    return upstream.get().filter(_ -> !gate.intake().readsOnly() || !sessions.accounts().isEmpty());
  }

  private void accept(SocketChannel channel) {
    channels.add(channel);
    Optional<SslContext> context = currentTls();
    if (context.isEmpty() || connections.isOverrun()) {
      var _ = channel.close();
      return;
    }
    ConnectionHandler handler =
        new ConnectionHandler(channel, forwarder, gate, shared, connections);
    channel
        .pipeline()
        .addLast(
            new FirstBytes(
                handler::turnAway, () -> handler.isAdmitted() && upstream.get().isPresent()))
        .addLast(context.get().newHandler(channel.alloc(), shared.handshakes))
        .addLast(
            new HttpServerCodec(
                RequestReader.LINE_BYTES_MAX, RequestReader.HEADER_BYTES_MAX, CHUNK_BYTES_MAX))
        .addLast(handler);
    connections.add(handler);
    channel.closeFuture().addListener(_ -> connections.remove(handler));
  }

  /** With the certificate that is in effect now. */
  private Optional<SslContext> currentTls() {
    Optional<ProgramCertificate.Pair> latest = certificate.get();
    if (latest.isPresent() && !latest.equals(shown)) {
      shown = latest;
      try {
        tls =
            Optional.of(
                SslContextBuilder.forServer(
                        latest.get().key(), latest.get().chain().toArray(new X509Certificate[0]))
                    .sslProvider(SslProvider.JDK)
                    .protocols("TLSv1.3", "TLSv1.2")
                    .build());
      } catch (SSLException | IllegalArgumentException _) {
        LOG.warn(
            "Could not use a certificate gateway={} reason=\"Trading programs cannot be shown the"
                + " {}: issue one with an EC or RSA key\"",
            settings.gateway(),
            latest.get());
      }
    }
    return tls;
  }

  /** Ends all connections, and frees the port. */
  @Override
  public synchronized void close() {
    address = Optional.empty();
    var _ = channels.close().awaitUninterruptibly(CLOSE_MAX_MILLIS);
  }
}
