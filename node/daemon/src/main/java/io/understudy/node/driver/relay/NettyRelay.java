package io.understudy.node.driver.relay;

import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.ports.Route;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.RelayTap;
import io.understudy.node.spi.TradingRelay;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.GatewayKeys;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TCP forwarder that passes bytes only while its gate permits. It leads to this node's gateway
 * while the node serves, and otherwise to the relay of the node that does, whose gate decides. This
 * class opens and shuts the ports; an {@link Opening} has the clients.
 *
 * <p>The lease is checked in three places: before bytes that were read are passed on, before each
 * write to a socket ({@link GuardedSocketChannel}), and when the lease is due to end or is
 * withdrawn, which also closes connections without traffic. The first "no" resets every connection
 * and closes the port.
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
  private static final Duration PORT_WAIT_MAX = Duration.ofSeconds(1);
  private static final Duration PORT_PAUSE = Duration.ofMillis(20);
  private static final int ACCEPT_BACKLOG = 1_024;

  /** How many checks of the gate pass between two attempts to get a port that was taken. */
  private static final int CHECKS_PER_BIND = 50;

  /** For connections that another node's relay, or the gateway's endpoint, admits or refuses. */
  private static final LeaseGuard OTHER_DECIDES = (_, _) -> true;

  private static final int ADDRESS_SHOWN_MAX = 100;

  private final RelaySettings settings;
  private final GatewayId gateway;
  private final LeaseGuard guard;
  private final RelayTap tap;
  private final LostPeers lostPeers;
  private final SingleThreadEventLoop loop;
  private final ClientLog clients;
  private final RelayOrders orders;

  private final AtomicLong shuts = new AtomicLong();
  private final AtomicLong openings = new AtomicLong();
  private final Counters served = new Counters();
  private final Counters passedOn = new Counters();

  /** Counts the clients that are told that this node does not serve. */
  private final Counters turnedAway = new Counters();

  private volatile @Nullable Opening opening;

  /** Held while it opens, when it is not known yet who has the port. */
  private final Object binding = new Object();

  private volatile boolean peersMissed;

  // The ports and timers of the current opening.
  private final List<Channel> servers = new ArrayList<>();
  private @Nullable Future<?> timer;
  private @Nullable Future<?> nextBind;

  /** Completes when the connections of all former openings have ended. */
  private CompletableFuture<Void> formerConnections = CompletableFuture.completedFuture(null);

  private boolean loopbackTaken;

  NettyRelay(
      RelaySettings settings,
      LeaseGuard guard,
      RelayTap tap,
      LostPeers lostPeers,
      SingleThreadEventLoop loop) {
    this.settings = settings;
    this.gateway = settings.gateway();
    this.guard = guard;
    this.tap = tap;
    this.lostPeers = lostPeers;
    this.loop = loop;
    clients =
        new ClientLog(
            gateway,
            task -> {
              var _ = loop.schedule(task, ClientLog.PERIOD.toMillis(), TimeUnit.MILLISECONDS);
            });
    orders = new RelayOrders(loop, clients, () -> servingOpening() != 0);
    guard.onWithdrawal(() -> withOwnOpening(this::check));
  }

  @Override
  public void open(Epoch epoch) throws DriverException {
    if (isOpen(toGateway(), epoch)) {
      orders.readsOnly(false);
    } else {
      openToGateway(epoch, /* readsOnly= */ false);
    }
  }

  @Override
  public void openForReads(Epoch epoch) throws DriverException {
    openToGateway(epoch, /* readsOnly= */ true);
  }

  private void openToGateway(Epoch epoch, boolean readsOnly) throws DriverException {
    orders.readsOnly(readsOnly);
    open(new Gate(gateway, epoch, guard, orders), toGateway());
  }

  private Opening.Way toGateway() {
    return new Opening.ToGateway(program(), served, tap);
  }

  @Override
  public CompletableFuture<Void> awaitBacklog() {
    return orders.awaitBacklog();
  }

  @Override
  public int cutOffByDrain() {
    return orders.cutOffByDrain();
  }

  @Override
  public CompletableFuture<Void> drain() {
    return orders.drain();
  }

  @Override
  public OrderIntake intake() {
    return orders;
  }

  @Override
  public long undelivered(OrderIntake.Undelivered reason) {
    return orders.count(reason);
  }

  @Override
  public void onWait(Consumer<Duration> listener) {
    orders.onWait(listener);
  }

  private InetSocketAddress program() {
    return new InetSocketAddress(settings.target().getHost(), settings.target().getPort());
  }

  @Override
  public void passOn(Optional<Route> route) throws DriverException {
    if (route.isEmpty() || settings.fenced()) {
      passOnNoLonger();
      return;
    }
    Route next = route.orElseThrow();
    Opening.Way way;
    try {
      way = new Opening.ToNode(relayOf(next), passedOn, next);
    } catch (DriverException e) {
      passOnNoLonger();
      throw e;
    }
    if (!isOpen(way, next.epoch())) {
      open(new Gate(gateway, next.epoch(), OTHER_DECIDES, OrderIntake.NONE), way);
    }
  }

  private void passOnNoLonger() throws DriverException {
    Opening before = opening;
    if (before != null && before.way instanceof Opening.ToNode) {
      shut();
    }
    if (settings.explains() && opening == null) {
      open(
          new Gate(gateway, Epoch.NONE, OTHER_DECIDES, OrderIntake.NONE),
          new Opening.ToExplanation(program(), turnedAway));
    }
  }

  private boolean isOpen(Opening.Way way, Epoch epoch) {
    Opening now = opening;
    return now != null
        && now.way.equals(way)
        && now.gate.epoch().equals(epoch)
        && now.gate.permits();
  }

  private void open(Gate gate, Opening.Way way) throws DriverException {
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
    synchronized (binding) {
      bind(gate, way, shutsSeen);
    }
  }

  private void bind(Gate gate, Opening.Way way, long shutsSeen) throws DriverException {
    InetSocketAddress address = resolved(settings.listen());
    Opening next = new Opening(openings.incrementAndGet(), gate, way, settings, clients, lostPeers);
    ChannelFuture bound = bindWhenFree(next, address);
    if (!bound.isSuccess()) {
      gate.close();
      bound.channel().close().awaitUninterruptibly(LOOP_ANSWER_MAX.toMillis());
      throw DriverException.transientError(
          "Relay of gateway " + gateway + ": " + bindProblem(settings.listen(), bound.cause()),
          bound.cause());
    }
    Promise<Boolean> begun = loop.newPromise();
    loop.execute(() -> begin(next, bound.channel(), shutsSeen, begun));
    await(begun);
    if (!begun.getNow()) {
      throw DriverException.transientError(
          "Relay of gateway " + gateway + ": shut while it opened, so it stays shut");
    }
  }

  /**
   * A child that the daemon is just starting holds a copy of each socket until it runs its own
   * program. So the port can stay in use for a moment after the relay has closed it.
   */
  private ChannelFuture bindWhenFree(Opening next, InetSocketAddress address) {
    long begun = System.nanoTime();
    while (true) {
      ChannelFuture bound = server(next).bind(address);
      var _ = bound.awaitUninterruptibly(LOOP_ANSWER_MAX.toMillis());
      if (!isInUse(bound.cause()) || System.nanoTime() - begun > PORT_WAIT_MAX.toNanos()) {
        return bound;
      }
      Uninterruptibles.sleepUninterruptibly(PORT_PAUSE);
    }
  }

  private static boolean isInUse(@Nullable Throwable cause) {
    return cause instanceof BindException && String.valueOf(cause.getMessage()).contains("in use");
  }

  @Override
  public void shut() {
    shuts.incrementAndGet();
    orders.shutting();
    Opening before = opening;
    if (before != null) {
      before.gate.close();
    }
    Promise<Boolean> done = loop.newPromise();
    try {
      loop.execute(() -> {
        endCurrent();
        var _ =
            formerConnections.thenRun(() -> {
              orders.endDrain();
              Selections.afterNext(loop, () -> done.setSuccess(true));
            });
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
    return now != null && now.way instanceof Opening.ToGateway && now.gate.permits()
        ? now.number
        : 0;
  }

  @Override
  public boolean refusesOrders() {
    return orders.readsOnly() || guard.refusesOrders(gateway);
  }

  @Override
  public boolean listens() {
    synchronized (binding) {
      return opening != null;
    }
  }

  @Override
  public void lendPort(Duration time) {
    withOwnOpening(current -> {
      if (!servers.isEmpty()
          && servers.getFirst().localAddress() instanceof InetSocketAddress own) {
        closePorts();
        listenAgain(current, own, time, /* warned= */ false);
      }
    });
  }

  @Override
  public Traffic traffic() {
    return new Traffic(
        served.accepted.get(),
        served.bytesToGateway.get(),
        served.bytesToClients.get(),
        served.openConnections,
        passedOn.openConnections,
        served.refusedAsFull.get() + passedOn.refusedAsFull.get(),
        served.refusedAsSilent.get() + passedOn.refusedAsSilent.get(),
        served.lost.get() + passedOn.lost.get(),
        served.refusedAsFenced.get());
  }

  @Override
  public void close() {
    shut();
    try {
      await(loop.submit(clients::endPeriod));
    } catch (RejectedExecutionException _) {
      // The event loop has ended.
    }
  }

  // ---- on the event loop

  /** Starts to accept, unless the relay was shut since {@link #open} was called. */
  private void begin(Opening next, Channel server, long shutsSeen, Promise<Boolean> begun) {
    if (shuts.get() != shutsSeen) {
      next.gate.close();
      Connection.close(server);
      begun.setSuccess(false);
      return;
    }
    opening = next;
    if (next.way instanceof Opening.ToGateway) {
      tap.opened(next.gate.epoch(), orders);
      // Only this way depends on the lease. The others end when they are shut.
      scheduleCheck(next);
    }
    servers.add(server);
    accept(next, server, () -> begun.setSuccess(true));
  }

  private void accept(Opening current, Channel server, Runnable begun) {
    server.config().setAutoRead(true);
    if (settings.loopback() && !coversLoopback((InetSocketAddress) server.localAddress())) {
      listenOnLoopback(current, begun);
    } else {
      begun.run();
    }
  }

  /** Tries for as long as the relay is open. */
  private void listenAgain(Opening current, InetSocketAddress own, Duration pause, boolean warned) {
    Runnable bind =
        () -> {
          ChannelFuture binds = server(current).bind(own);
          Channel server = binds.channel();
          servers.add(server);
          binds.addListener(bound -> {
            if (servers.contains(server) && bound.isSuccess()) {
              accept(current, server, () -> {});
            } else if (servers.remove(server)) {
              Connection.close(server);
              if (!warned) {
                String problem = bindProblem(settings.listen(), bound.cause());
                log.warn(
                    "Could not open the relay again gateway={} reason=\"{}\"", gateway, problem);
              }
              listenAgain(current, own, pause, /* warned= */ true);
            }
          });
        };
    nextBind = loop.schedule(bind, pause.toNanos(), TimeUnit.NANOSECONDS);
  }

  private static boolean coversLoopback(InetSocketAddress bound) {
    return bound.getAddress().isAnyLocalAddress()
        || bound.getAddress().getHostAddress().equals(RelaySettings.LOOPBACK);
  }

  /**
   * Another program may have the port on loopback. That must not stop trading on the relay's own
   * address, so the relay warns, and tries again for as long as it is open.
   */
  private void listenOnLoopback(Opening current, Runnable tried) {
    int port = settings.listen().getPort();
    ChannelFuture binds = server(current).bind(RelaySettings.LOOPBACK, port);
    Channel server = binds.channel();
    servers.add(server);
    binds.addListener(bound -> {
      if (servers.contains(server) && bound.isSuccess()) {
        server.config().setAutoRead(true);
        if (loopbackTaken) {
          log.info("Opened the relay on 127.0.0.1 gateway={} port={}", gateway, port);
        }
        loopbackTaken = false;
      } else if (servers.remove(server)) {
        Connection.close(server);
        warnOfLoopback(bound.cause());
        nextBind =
            loop.schedule(
                () -> listenOnLoopback(current, () -> {}),
                settings.limits().checkInterval().toMillis() * CHECKS_PER_BIND,
                TimeUnit.MILLISECONDS);
      }
      tried.run();
    });
  }

  private void warnOfLoopback(Throwable cause) {
    if (!loopbackTaken) {
      log.warn(
          "Could not open the relay on 127.0.0.1 gateway={} reason=\"{}. Local programs must connect to {}\"",
          gateway,
          bindProblem(
              HostAndPort.fromParts(RelaySettings.LOOPBACK, settings.listen().getPort()), cause),
          settings.listen());
    }
    loopbackTaken = true;
  }

  /** Any thread. Does nothing unless the relay leads to this node's gateway. */
  private void withOwnOpening(Consumer<Opening> task) {
    try {
      loop.execute(() -> {
        Opening current = opening;
        if (current != null && current.way instanceof Opening.ToGateway) {
          task.accept(current);
        }
      });
    } catch (RejectedExecutionException _) {
      // The event loop is ending, and closes every channel by itself.
    }
  }

  private void scheduleCheck(Opening current) {
    Duration left = guard.left(gateway);
    // The permission may have been withdrawn before there was an opening to check.
    Duration wait =
        left.isPositive() && current.gate.permits() ? left : settings.limits().checkInterval();
    cancel(timer);
    timer = loop.schedule(() -> check(current), wait.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void check(Opening current) {
    if (current.gate.permits()) {
      scheduleCheck(current);
    } else {
      // The timer may be quicker than an order to shut.
      if (!current.gate.shutOnPurpose()) {
        log.warn(
            "Shut the relay by itself gateway={} epoch={} reason=LeaseEnded",
            gateway,
            current.gate.epoch());
      }
      endCurrent();
    }
  }

  /** Closes everything of the opening, if there is one. */
  private void endCurrent() {
    Opening current = opening;
    if (current == null) {
      return;
    }
    orders.shutting();
    current.gate.close();
    cancel(timer);
    closePorts();
    formerConnections = CompletableFuture.allOf(formerConnections, current.end());
    opening = null;
  }

  private void closePorts() {
    cancel(nextBind);
    List<Channel> closing = List.copyOf(servers);
    servers.clear();
    closing.forEach(Connection::close);
  }

  private static void cancel(@Nullable Future<?> task) {
    if (task != null) {
      task.cancel(false);
    }
  }

  // ---- set-up

  private ServerBootstrap server(Opening owner) {
    return new ServerBootstrap()
        .group(loop)
        .channelFactory(() -> new GuardedServerChannel(owner.gate))
        .option(ChannelOption.SO_REUSEADDR, true)
        .option(ChannelOption.SO_BACKLOG, ACCEPT_BACKLOG)
        // Accepts no client before the opening is complete.
        .option(ChannelOption.AUTO_READ, false)
        .childHandler(
            new ChannelInitializer<SocketChannel>() {
              @Override
              protected void initChannel(SocketChannel client) {
                owner.accept(client);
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

  /**
   * Every voter can rewrite the records that a route comes from. So a route only chooses among the
   * configured nodes, and the address in it counts only where none is configured.
   */
  private InetSocketAddress relayOf(Route route) throws DriverException {
    if (settings.peers().isEmpty()) {
      return announced(route);
    }
    InetSocketAddress configured = settings.peers().get(route.node());
    if (configured == null) {
      throw DriverException.transientError(
          "Relay of gateway %s: node %s serves, but is not among the nodes that this daemon was started with (%s, and restart the daemon)"
              .formatted(
                  gateway,
                  route.node(),
                  settings.dialect() == Dialect.CLUSTER
                      ? "if it is yours, install the newest bundle"
                      : "if it is yours, add it to " + GatewayKeys.RELAY_PEERS));
    }
    return configured;
  }

  private InetSocketAddress announced(Route route) throws DriverException {
    if (!peersMissed) {
      peersMissed = true;
      log.warn(
          "Followed a route without checking it gateway={} reason=\"The configuration names no other node, so trading clients go wherever a record in ZooKeeper says ({}, and restart the daemon)\"",
          gateway,
          settings.dialect() == Dialect.CLUSTER
              ? "run `understudy cluster apply`"
              : "set " + GatewayKeys.RELAY_PEERS);
    }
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
            + "', which is not an address that this node knows (check "
            + addressSetting()
            + " there)");
  }

  private String bindProblem(HostAndPort listen, @Nullable Throwable cause) {
    String portKey = settings.dialect().name(GatewayKeys.RELAY_LISTEN);
    String where = "port " + listen.getPort();
    String message = cause == null ? "" : String.valueOf(cause.getMessage());
    if (isInUse(cause)) {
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
    return settings.dialect() == Dialect.CLUSTER
        ? "the tunnel and hosts.NAME.address"
        : settings.dialect().name(GatewayKeys.RELAY_LISTEN);
  }

  private void await(Future<?> done) {
    if (!done.awaitUninterruptibly(LOOP_ANSWER_MAX.toMillis()) || !done.isSuccess()) {
      throw new IllegalStateException(
          "relay of gateway " + gateway + ": its event loop did not answer", done.cause());
    }
  }
}
