package io.understudy.node.driver.relay;

import com.google.common.net.HostAndPort;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.understudy.node.core.failover.Route;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.RelayTap;
import io.understudy.node.spi.TradingRelay;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.GatewayKeys;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TCP forwarder that passes bytes only while its gate permits. It leads to this node's gateway
 * while the node serves, and otherwise to the relay of the node that does, whose gate decides.
 *
 * <p>The lease is checked in three places: before bytes that were read are passed on, before each
 * write to a socket ({@link GuardedSocketChannel}), and by a timer, which also closes connections
 * without traffic. The first "no" resets every connection and closes the port.
 *
 * <p>Threads: all state except the counters belongs to the event loop. The public methods give it a
 * task and wait for its end. Shutting also waits for the next selection: until then the JDK keeps a
 * closed channel's socket open, the kernel continues to send, and the port stays in use. Only
 * afterwards can no byte pass. Shutting at any moment, also from another thread, wins over an
 * opening in progress.
 */
final class NettyRelay implements TradingRelay {
  private static final Logger log = LoggerFactory.getLogger(NettyRelay.class);
  private static final Duration LOOP_ANSWER_MAX = Duration.ofSeconds(5);
  private static final int CONNECT_MILLIS_MAX = 3_000;
  private static final int ACCEPT_BACKLOG = 128;

  /** For connections that another node's relay, or the gateway's endpoint, admits or refuses. */
  private static final LeaseGuard OTHER_DECIDES = (_, _) -> true;

  private static final RelayTap.Conversation NO_TAP = RelayTap.NONE.begin();
  private static final int ADDRESS_SHOWN_MAX = 100;

  /** A client that returns within this time is not new: some programs connect for each request. */
  private static final Duration AWAY_MAX = Duration.ofMinutes(1);

  private final GatewayId gateway;
  private final HostAndPort listen;
  private final HostAndPort target;
  private final Limits limits;
  private final LeaseGuard guard;
  private final Supplier<Duration> heldBack;
  private final RelayTap tap;
  private final boolean explains;
  private final Dialect dialect;
  private final SingleThreadEventLoop loop;

  private final AtomicLong shuts = new AtomicLong();
  private final AtomicLong openings = new AtomicLong();
  private final Counters served = new Counters();
  private final Counters passedOn = new Counters();

  /** Of clients that are told that this node does not serve. */
  private final Counters turnedAway = new Counters();

  private volatile Optional<Long> lastEnd = Optional.empty();
  private volatile @Nullable Opening opening;

  /** While it opens, the port is taken before there is an opening. */
  private volatile boolean binding;

  NettyRelay(
      GatewayId gateway,
      HostAndPort listen,
      HostAndPort target,
      Limits limits,
      LeaseGuard guard,
      Supplier<Duration> heldBack,
      RelayTap tap,
      boolean explains,
      Dialect dialect,
      SingleThreadEventLoop loop) {
    this.gateway = gateway;
    this.listen = listen;
    this.target = target;
    this.limits = limits;
    this.guard = guard;
    this.heldBack = heldBack;
    this.tap = tap;
    this.explains = explains;
    this.dialect = dialect;
    this.loop = loop;
  }

  /**
   * Where an opening leads.
   *
   * @param route to another node; empty for this node's gateway
   */
  private record Way(InetSocketAddress target, Optional<Route> route, Counters counters) {}

  /** The state of an open relay. Event loop only, except for the gate and the way. */
  private static final class Opening {
    final long number;
    final Gate gate;
    final Way way;
    final Channel server;
    final Set<Connection> connections = new LinkedHashSet<>();
    @Nullable Future<?> timer;
    boolean refusalLogged;

    /** Until when clients wait, on the nano clock. */
    long free = System.nanoTime();

    Optional<Long> lastEnd = Optional.empty();

    Opening(long number, Gate gate, Way way, Channel server) {
      this.number = number;
      this.gate = gate;
      this.way = way;
      this.server = server;
    }
  }

  @Override
  public void open(Epoch epoch) throws DriverException {
    if (isOpen(Optional.empty(), epoch)) {
      return;
    }
    open(new Gate(gateway, epoch, guard), new Way(program(), Optional.empty(), served));
  }

  private InetSocketAddress program() {
    return new InetSocketAddress(target.getHost(), target.getPort());
  }

  @Override
  public void passOn(Optional<Route> route) throws DriverException {
    if (route.isEmpty()) {
      Opening before = opening;
      if (before != null && before.way.route().isPresent()) {
        shut();
      }
      if (explains && opening == null) {
        open(
            new Gate(gateway, Epoch.NONE, OTHER_DECIDES),
            new Way(program(), Optional.empty(), turnedAway));
      }
      return;
    }
    Route next = route.orElseThrow();
    if (!isOpen(route, next.epoch())) {
      open(new Gate(gateway, next.epoch(), OTHER_DECIDES), new Way(relayOf(next), route, passedOn));
    }
  }

  private boolean isOpen(Optional<Route> route, Epoch epoch) {
    Opening now = opening;
    return now != null
        && now.way.route().equals(route)
        && now.gate.epoch().equals(epoch)
        && now.gate.permits();
  }

  private void open(Gate gate, Way way) throws DriverException {
    shut();
    long shutsSeen = shuts.get();
    if (!gate.permits()) {
      throw DriverException.transientError(
          "Relay of gateway "
              + gateway
              + ": no lease for epoch "
              + gate.epoch()
              + ", so it stays shut");
    }
    binding = true;
    try {
      bind(gate, way, shutsSeen);
    } finally {
      binding = false;
    }
  }

  private void bind(Gate gate, Way way, long shutsSeen) throws DriverException {
    ChannelFuture bound = server(gate).bind(resolved(listen));
    if (!bound.awaitUninterruptibly(LOOP_ANSWER_MAX.toMillis()) || !bound.isSuccess()) {
      gate.close();
      bound.channel().close().awaitUninterruptibly(LOOP_ANSWER_MAX.toMillis());
      throw DriverException.transientError(bindSentence(bound.cause()), bound.cause());
    }
    Promise<Boolean> begun = loop.newPromise();
    loop.execute(() ->
        begun.setSuccess(
            begin(new Opening(openings.incrementAndGet(), gate, way, bound.channel()), shutsSeen)));
    await(begun);
    if (!begun.getNow()) {
      throw DriverException.transientError(
          "Relay of gateway " + gateway + ": shut while it opened, so it stays shut");
    }
  }

  @Override
  public void shut() {
    shuts.incrementAndGet();
    Opening before = opening;
    if (before != null) {
      before.gate.close();
    }
    Promise<Boolean> done = loop.newPromise();
    try {
      loop.execute(() -> {
        endCurrent();
        afterNextSelection(() -> done.setSuccess(true));
      });
    } catch (RejectedExecutionException e) {
      // The event loop is ending, and closes every channel by itself.
      await(loop.terminationFuture());
      return;
    }
    await(done);
  }

  @Override
  public long servingOpening() {
    Opening now = opening;
    return now != null && now.way.counters() == served && now.gate.permits() ? now.number : 0;
  }

  @Override
  public boolean listens() {
    return binding || opening != null;
  }

  @Override
  public boolean usedWithin(Duration time) {
    return served.openConnections > 0
        || lastEnd.filter(end -> System.nanoTime() - end < time.toNanos()).isPresent();
  }

  @Override
  public Traffic traffic() {
    return new Traffic(
        served.accepted.get(),
        served.bytesToGateway.get(),
        served.bytesToClients.get(),
        served.openConnections,
        passedOn.openConnections);
  }

  @Override
  public void close() {
    shut();
  }

  // ---- on the event loop

  /** Starts to accept, unless the relay was shut since {@link #open} was called. */
  private boolean begin(Opening next, long shutsSeen) {
    if (shuts.get() != shutsSeen) {
      end(next);
      return false;
    }
    opening = next;
    next.timer =
        loop.scheduleAtFixedRate(
            () -> check(next),
            limits.checkInterval().toMillis(),
            limits.checkInterval().toMillis(),
            TimeUnit.MILLISECONDS);
    next.server.config().setAutoRead(true);
    return true;
  }

  private void endCurrent() {
    Opening current = opening;
    if (current != null) {
      end(current);
    }
  }

  private void check(Opening current) {
    if (!current.gate.permits()) {
      // The timer may be quicker than an order to shut.
      if (!current.gate.shutOnPurpose()) {
        log.warn(
            "Shut the relay by itself gateway={} epoch={} reason=LeaseEnded",
            gateway,
            current.gate.epoch());
      }
      end(current);
    }
  }

  /** Closes everything of an opening. */
  private void end(Opening current) {
    current.gate.close();
    if (current.timer != null) {
      current.timer.cancel(false);
    }
    Connection.close(current.server);
    new ArrayList<>(current.connections).forEach(Connection::reset);
    if (opening == current) {
      opening = null;
    }
  }

  /**
   * An iteration of the loop selects, handles ready channels, runs tasks, then tail tasks. A task
   * that a tail task submits therefore runs after a selection.
   */
  private void afterNextSelection(Runnable task) {
    loop.executeAfterEventLoopIteration(() -> loop.execute(task));
  }

  private void accept(Channel client, Gate gate) {
    Opening current = opening;
    if (current == null || current.gate != gate || !gate.permits()) {
      Connection.close(client);
      return;
    }
    if (current.connections.size() >= limits.connectionsMax()) {
      if (!current.refusalLogged) {
        current.refusalLogged = true;
        log.warn(
            "Refused a trading client gateway={} epoch={} reason=ConnectionsMax max={}",
            gateway,
            gate.epoch(),
            limits.connectionsMax());
      }
      Connection.close(client);
      return;
    }
    Counters counters = current.way.counters();
    counters.accepted.incrementAndGet();
    boolean isAtWork = isAtWork(current);
    Connection connection = new Connection(gate, client, limits, ended -> forget(current, ended));
    current.connections.add(connection);
    counters.openConnections = current.connections.size();
    if (current.way.route().isPresent()) {
      passOn(current, connection, client);
      return;
    }
    if (!isAtWork) {
      // Asked only now: from here on, this node's own requests take the client into account.
      current.free = System.nanoTime() + heldBack.get().toNanos();
    }
    connectWhenFree(current, connection, client);
  }

  private void forget(Opening current, Connection ended) {
    current.connections.remove(ended);
    current.way.counters().openConnections = current.connections.size();
    current.lastEnd = Optional.of(System.nanoTime());
    if (current.way.counters() == served) {
      lastEnd = current.lastEnd;
    }
  }

  /** This node's requests do not delay a program that is already at work. */
  private static boolean isAtWork(Opening current) {
    return !current.connections.isEmpty()
        || current.lastEnd.filter(end -> System.nanoTime() - end < AWAY_MAX.toNanos()).isPresent();
  }

  private void connectWhenFree(Opening current, Connection connection, Channel client) {
    long pause = current.free - System.nanoTime();
    Runnable connect =
        () -> {
          if (current.connections.contains(connection)) {
            connect(
                current,
                connection,
                upstream -> serve(connection, client, upstream, current.way.counters()));
          }
        };
    if (pause <= 0) {
      connect.run();
    } else {
      var _ = loop.schedule(connect, pause, TimeUnit.NANOSECONDS);
    }
  }

  /** To this node's gateway. */
  private void serve(Connection connection, Channel client, Channel upstream, Counters counters) {
    if (counters == turnedAway) {
      // So that no other program on that port takes it for a client of its own.
      var _ = upstream.writeAndFlush(Beginning.marked(new byte[0]));
    }
    RelayTap.Conversation talk = tap.begin();
    upstream.closeFuture().addListener(closed -> talk.end());
    client.pipeline().addLast(new Beginning(NettyRelay::withoutMark));
    join(connection, client, upstream, counters, talk);
    client.read();
  }

  private static void withoutMark(
      ChannelHandlerContext context, Beginning.Sender sender, ByteBuf rest) {
    if (rest.isReadable()) {
      context.fireChannelRead(rest);
    } else {
      rest.release();
      if (sender == Beginning.Sender.RELAY) {
        var _ = context.channel().read();
      }
    }
  }

  /**
   * To the relay of the node that serves, which hears of a client only when that has sent
   * something. Both kinds of gateway programs wait for their client's first word, too.
   */
  private void passOn(Opening current, Connection connection, Channel client) {
    Future<?> silence =
        loop.schedule(connection::reset, limits.firstWordMax().toMillis(), TimeUnit.MILLISECONDS);
    client
        .closeFuture()
        .addListener(closed -> {
          silence.cancel(false);
          connection.reset();
        });
    client.pipeline().addLast(new Brief(connection));
    client
        .pipeline()
        .addLast(
            new Beginning((_, sender, rest) -> {
              silence.cancel(false);
              byte[] first = ByteBufUtil.getBytes(rest);
              rest.release();
              if (sender != Beginning.Sender.CLIENT) {
                connection.reset();
                return;
              }
              connect(
                  current,
                  connection,
                  upstream -> {
                    join(connection, client, upstream, passedOn, NO_TAP);
                    client.pipeline().fireChannelRead(Beginning.marked(first));
                  });
            }));
    client.read();
  }

  /** A client that is gone before it has said anything, such as the check of a load balancer. */
  private static final class Brief extends ChannelInboundHandlerAdapter {
    private final Connection connection;

    Brief(Connection connection) {
      this.connection = connection;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      connection.reset();
    }
  }

  /** Leads each side's bytes to the other. */
  private static void join(
      Connection connection,
      Channel client,
      Channel upstream,
      Counters counters,
      RelayTap.Conversation talk) {
    upstream
        .pipeline()
        .addLast(
            new Forwarding(connection, upstream, client, counters.bytesToClients, talk::toClient));
    client
        .pipeline()
        .addLast(
            new Forwarding(connection, client, upstream, counters.bytesToGateway, talk::toGateway));
    upstream.read();
  }

  private void connect(Opening current, Connection connection, Consumer<Channel> onConnected) {
    Gate gate = current.gate;
    ChannelFuture connecting =
        new Bootstrap()
            .group(loop)
            .channelFactory(() -> new GuardedSocketChannel(gate))
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
            .handler(new ChannelInboundHandlerAdapter())
            .connect(current.way.target());
    Channel upstream = connecting.channel();
    connection.leadsTo(upstream);
    connecting.addListener((ChannelFuture connected) -> {
      if (!connected.isSuccess() || !gate.permits()) {
        connection.reset();
        return;
      }
      onConnected.accept(upstream);
    });
  }

  // ---- set-up

  private ServerBootstrap server(Gate gate) {
    return new ServerBootstrap()
        .group(loop)
        .channelFactory(() -> new GuardedServerChannel(gate))
        .option(ChannelOption.SO_REUSEADDR, true)
        .option(ChannelOption.SO_BACKLOG, ACCEPT_BACKLOG)
        // Accepts no client before the opening is complete.
        .option(ChannelOption.AUTO_READ, false)
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel client) {
                accept(client, gate);
              }
            });
  }

  private InetSocketAddress resolved(HostAndPort address) throws DriverException {
    InetSocketAddress socketAddress = new InetSocketAddress(address.getHost(), address.getPort());
    if (socketAddress.isUnresolved()) {
      throw DriverException.transientError(
          "Relay: host " + address.getHost() + " is unknown (check " + addressSetting() + ")");
    }
    return socketAddress;
  }

  private InetSocketAddress relayOf(Route route) throws DriverException {
    try {
      HostAndPort relay = HostAndPort.fromString(route.relay());
      InetSocketAddress address = new InetSocketAddress(relay.getHost(), relay.getPort());
      if (!address.isUnresolved()) {
        return address;
      }
    } catch (IllegalArgumentException | IllegalStateException _) {
      // Without a port, or no address at all.
    }
    throw DriverException.transientError(
        "Relay of gateway "
            + gateway
            + ": node "
            + route.node()
            + " announces its relay at '"
            + Sentence.cut(route.relay(), ADDRESS_SHOWN_MAX)
            + "', which is no address that this node knows (check "
            + addressSetting()
            + " there)");
  }

  private String bindSentence(@Nullable Throwable cause) {
    String portKey = dialect.name(GatewayKeys.RELAY_LISTEN);
    String where = "Relay of gateway " + gateway + ": port " + listen.getPort();
    String message = cause == null ? "" : String.valueOf(cause.getMessage());
    if (cause instanceof BindException && message.contains("in use")) {
      return where + " is in use by another program (stop it, or change " + portKey + ")";
    }
    if (cause instanceof BindException && message.contains("assign")) {
      return where
          + ": "
          + listen.getHost()
          + " is not an address of this machine (check "
          + addressSetting()
          + ")";
    }
    return where + " on " + listen.getHost() + " cannot be opened (check " + portKey + ")";
  }

  /** In a cluster, a relay listens on its host's address in the tunnel. */
  private String addressSetting() {
    return dialect == Dialect.CLUSTER
        ? "the tunnel and hosts.NAME.address"
        : dialect.name(GatewayKeys.RELAY_LISTEN);
  }

  private void await(Future<?> done) {
    if (!done.awaitUninterruptibly(LOOP_ANSWER_MAX.toMillis()) || !done.isSuccess()) {
      throw new IllegalStateException(
          "relay of gateway " + gateway + ": its event loop did not answer", done.cause());
    }
  }
}
