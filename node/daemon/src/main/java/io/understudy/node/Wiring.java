package io.understudy.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.understudy.node.api.ApiServer;
import io.understudy.node.command.Version;
import io.understudy.node.config.ConfiguredSecrets;
import io.understudy.node.config.CoordinationConfig;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.config.PageCertificate;
import io.understudy.node.config.PrivateDirectory;
import io.understudy.node.config.ProgramCertificate;
import io.understudy.node.config.SecretFile;
import io.understudy.node.config.TlsFiles;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.driver.engine.AgentEngine;
import io.understudy.node.driver.engine.CopierState;
import io.understudy.node.driver.fault.LocalFaultInjector;
import io.understudy.node.driver.journal.FileJournal;
import io.understudy.node.driver.monitoring.HttpMonitoring;
import io.understudy.node.driver.peer.GrpcPeerClient;
import io.understudy.node.driver.prohibitions.ProhibitionFiles;
import io.understudy.node.driver.relay.NettyRelays;
import io.understudy.node.driver.systemd.NotifySocket;
import io.understudy.node.driver.totp.TotpCodeSource;
import io.understudy.node.driver.totp.TotpVerify;
import io.understudy.node.driver.undertaker.DaemonRecordFile;
import io.understudy.node.driver.wireguard.TunnelSocket;
import io.understudy.node.driver.wireguard.WireGuardTunnels;
import io.understudy.node.driver.zookeeper.ServerProbes;
import io.understudy.node.driver.zookeeper.ZooKeeperCoordination;
import io.understudy.node.driver.zookeeper.ZooKeeperSettings;
import io.understudy.node.http.HttpEndpoints;
import io.understudy.node.input.InputCheck;
import io.understudy.node.input.PositionSources;
import io.understudy.node.loop.CellDrivers;
import io.understudy.node.loop.ControlLoop;
import io.understudy.node.loop.EngineDrivers;
import io.understudy.node.loop.Installation;
import io.understudy.node.loop.KnownBooks;
import io.understudy.node.loop.LoopPulse;
import io.understudy.node.metrics.NodeMetrics;
import io.understudy.node.page.PageServer;
import io.understudy.node.spi.CodeSource;
import io.understudy.node.spi.CoordinationDriver;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.EngineState;
import io.understudy.node.spi.FaultInjector;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.SecretSource;
import io.understudy.node.spi.SessionRecord;
import io.understudy.node.spi.Supervisor;
import io.understudy.node.spi.TradingRelay;
import io.understudy.node.spi.Tunnels;
import io.understudy.node.tls.ExpiryWarning;
import io.understudy.node.tls.FileWatch;
import io.understudy.node.tls.Reloaded;
import io.understudy.node.tls.TlsMaterial;
import io.understudy.node.tls.Watched;
import io.understudy.settings.gateway.GatewayKeys;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Constructs all drivers, those of gateways through {@link GatewayDrivers}, and passes them to the
 * loop.
 */
final class Wiring {
  private static final Duration PEER_WARM_UP_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration STOP_SLACK = Duration.ofSeconds(3);

  private final NodeConfig config;
  private final ImmutableMap<GatewayId, CellSettings> cellOf;
  private final StateLock lock;
  private final ZooKeeperCoordination coordination;
  private final Reloaded<TlsMaterial> apiTls;
  private final PageCertificate pageTls;
  private final Optional<Reloaded<TlsMaterial>> coordinationTls;

  /** What trading programs are shown, where the daemon answers them and that is not apiTls. */
  private final ImmutableMap<GatewayId, Reloaded<TlsMaterial>> relayTls;

  private final Reloaded<ImmutableSet<BigInteger>> revoked;
  private final Optional<Reloaded<Optional<Secret>>> viewerToken;
  private final FileWatch files;
  private final GrpcPeerClient peers;
  private final ControlLoop loop;
  private Optional<NettyRelays> relays = Optional.empty();
  private final GatewayDrivers gatewayDrivers;
  private volatile ImmutableMap<GatewayId, TradingRelay> relayOf = ImmutableMap.of();
  private final Map<GatewayId, KnownBooks> booksOf = new ConcurrentHashMap<>();
  private final Map<GatewayId, EngineState> stateOf = new ConcurrentHashMap<>();
  private final Map<GatewayId, EngineSettings> engineOf = new ConcurrentHashMap<>();

  /** The loop, for endpoints, which are opened before it is made. */
  private volatile Optional<ControlLoop> madeLoop = Optional.empty();

  private Wiring(NodeConfig config) throws DriverException {
    this.config = config;
    this.cellOf =
        ImmutableMap.copyOf(
            Maps.transformValues(config.gateways(), gateway -> cellSettings(gateway, config)));
    Path state = PrivateDirectory.prepare(config.stateDirectory());
    lock = StateLock.take(state);
    gatewayDrivers = new GatewayDrivers(config.stateDirectory(), this::leads);
    Path journal = state.resolve("journal");
    InstantSource clock = InstantSource.system();
    Instant addressSince =
        AddressFile.since(
            state.resolve("address"),
            config.publicAddress(),
            Files.exists(journal),
            clock.instant());
    NodeSettings settings =
        new NodeSettings(
            config.node(),
            new InstanceId(UUID.randomUUID().toString()),
            config.api().advertise().toString(),
            config.page().map(page -> page.advertised(config.api().advertise()).toString()),
            Version.text(),
            config.lease(),
            cellOf.values().asList(),
            config.coordination().alone(),
            Optional.of(addressSince));
    apiTls = config.api().tls().reloaded("api", clock);
    pageTls = new PageCertificate(config.api().tls(), clock);
    revoked = config.api().revokedSerials();
    viewerToken =
        config.page().isPresent()
            ? Optional.of(config.page().get().viewerToken())
            : Optional.empty();
    coordinationTls =
        config.coordination().tls().isPresent()
            ? Optional.of(config.coordination().tls().get().reloaded("coordination", clock))
            : Optional.empty();
    relayTls = relayTls(config, clock);
    coordination = new ZooKeeperCoordination(zooKeeper(config), lifeRecord(config, state));
    for (GatewayConfig gateway : config.gateways().values()) {
      CopierState.of(gateway).ifPresent(folders -> stateOf.put(gateway.id(), folders));
      gateway.engine().ifPresent(engine -> engineOf.put(gateway.id(), engine));
      SecretSource username =
          () -> SecretFile.readUsername(gateway.path(GatewayKeys.USERNAME_FILE));
      gatewayDrivers.openEndpoint(
          gateway,
          gate(gateway.id()),
          coordination.choices(gateway.id(), username),
          coordination.relayedOrders(gateway.id()));
    }
    peers = GrpcPeerClient.create(config.node(), apiTls, revoked::current);
    files = FileWatch.start(watched());
    loop =
        new ControlLoop(
            config.cluster(),
            settings,
            coordination,
            new ControlLoop.Watching(
                configuredPeers(config),
                peers,
                tunnels(config),
                ServerProbes.of(config.coordination().connect(), coordinationTls),
                this::installation),
            this::cells,
            new ProhibitionFiles(config.node(), state, clock),
            new FileJournal(journal),
            this::stopTimeout);
    loop.recordInterruptionsIn(coordination::interruptions);
    madeLoop = Optional.of(loop);
  }

  private boolean leads(GatewayId gateway) {
    return madeLoop.filter(made -> made.leads(gateway)).isPresent();
  }

  private RelayGate gate(GatewayId gateway) {
    return new RelayGate(
        gateway,
        () -> Optional.ofNullable(relayOf.get(gateway)),
        () -> madeLoop.map(ControlLoop::status),
        hold(gateway));
  }

  private OrderHold hold(GatewayId gateway) {
    return () -> state(gateway).flatMap(OrderHold::hold);
  }

  private Optional<EngineState> state(GatewayId gateway) {
    return Optional.ofNullable(stateOf.get(gateway));
  }

  /** Empty if each engine has state. */
  Optional<Watched> firstStateWatch(Path file) throws DriverException {
    ImmutableSet<GatewayId> withoutState =
        config.gateways().values().stream()
            .filter(gateway -> gateway.engine().isPresent() && state(gateway.id()).isEmpty())
            .map(GatewayConfig::id)
            .collect(ImmutableSet.toImmutableSet());
    return withoutState.isEmpty()
        ? Optional.empty()
        : Optional.of(new FirstStateWatch(file, withoutState, this::addState));
  }

  private void addState(GatewayConfig gateway, EngineState state) {
    EngineSettings engine = gateway.engine().orElseThrow();
    stateOf.put(gateway.id(), state);
    engineOf.put(gateway.id(), engine);
    loop.stateAdded(gateway.id(), engine.state().orElseThrow());
  }

  private static ImmutableMap<GatewayId, Reloaded<TlsMaterial>> relayTls(
      NodeConfig config, InstantSource clock) throws DriverException {
    ImmutableMap.Builder<GatewayId, Reloaded<TlsMaterial>> byGateway = ImmutableMap.builder();
    for (GatewayConfig gateway : config.gateways().values()) {
      Optional<ProgramCertificate> certificate =
          gateway.certificate(GatewayKeys.WEB_CERTIFICATE, GatewayKeys.WEB_KEY);
      if (certificate.isPresent()) {
        ProgramCertificate own = certificate.get();
        TlsFiles files = new TlsFiles(own.certificate(), own.key(), config.api().tls().authority());
        byGateway.put(gateway.id(), files.reloaded("relay-" + gateway.id(), clock));
      }
    }
    return byGateway.buildOrThrow();
  }

  /** The settings, with the faults that this node can inject in a drill. */
  private static CellSettings cellSettings(GatewayConfig gateway, NodeConfig config) {
    boolean supervised =
        switch (config.supervision()) {
          case SYSTEMD -> !System.getenv().getOrDefault("NOTIFY_SOCKET", "").isEmpty();
          case OTHER -> true;
        };
    return gateway
        .cellSettings()
        .withDrill(gateway.drill().withMeans(supervised, config.tunnelSocket().isPresent()))
        .withRelay(relayForNodes(gateway, config));
  }

  /**
   * Where other nodes reach the relay. They reach none on a loopback address, unless the whole
   * cluster runs on one machine.
   */
  private static Optional<String> relayForNodes(GatewayConfig gateway, NodeConfig config) {
    HostAndPort relay = relayAddress(gateway, config);
    boolean forThisMachine =
        isLoopback(relay.getHost()) && !isLoopback(config.api().advertise().getHost());
    return forThisMachine ? Optional.empty() : Optional.of(relay.toString());
  }

  private static boolean isLoopback(String host) {
    return host.equals("localhost")
        || (InetAddresses.isInetAddress(host) && InetAddresses.forString(host).isLoopbackAddress());
  }

  /** Where trading clients reach this node: at its own address where a relay listens at all. */
  private static HostAndPort relayAddress(GatewayConfig gateway, NodeConfig config) {
    HostAndPort listen = gateway.get(GatewayKeys.RELAY_LISTEN);
    boolean everywhere =
        InetAddresses.isInetAddress(listen.getHost())
            && InetAddresses.forString(listen.getHost()).isAnyLocalAddress();
    return everywhere
        ? HostAndPort.fromParts(config.api().advertise().getHost(), listen.getPort())
        : listen;
  }

  private static FaultInjector faults(NodeConfig config) {
    return new LocalFaultInjector(
        config
            .tunnelSocket()
            .map(TunnelSocket::new)
            .map(socket ->
                lasting -> {
                  var _ = socket.ask("cut " + Math.max(1, lasting.toSeconds()));
                }));
  }

  private static ImmutableSet<NodeId> configuredPeers(NodeConfig config) {
    return config.gateways().values().stream()
        .flatMap(gateway -> gateway.get(GatewayKeys.RELAY_PEERS).keySet().stream())
        .map(NodeId::new)
        .collect(ImmutableSet.toImmutableSet());
  }

  private static Tunnels tunnels(NodeConfig config) {
    return config
        .tunnelSocket()
        .map(path -> WireGuardTunnels.through(new TunnelSocket(path)))
        .orElseGet(() -> WireGuardTunnels.through("wg"));
  }

  static Wiring of(NodeConfig config) throws DriverException {
    return new Wiring(config);
  }

  ControlLoop loop() {
    return loop;
  }

  KnownBooks books(GatewayId gateway) {
    return Objects.requireNonNull(booksOf.get(gateway));
  }

  CoordinationDriver coordination() {
    return coordination;
  }

  /** The service manager of this process, according to its environment. */
  Supervisor supervisor() {
    return NotifySocket.of(System.getenv());
  }

  /** How long a clean stop may take: the slowest gateway's engine, logout and fence. */
  Duration stopTimeout() {
    return config.gateways().values().stream()
        .map(gateway ->
            gateway
                .get(GatewayKeys.LOGOUT_TIMEOUT)
                .plus(gateway.get(GatewayKeys.FENCE_TIMEOUT))
                .plus(
                    Optional.ofNullable(engineOf.get(gateway.id()))
                        .map(EngineSettings::handoverMax)
                        .orElse(Duration.ZERO)))
        .max(Duration::compareTo)
        .orElse(Duration.ZERO)
        .plus(STOP_SLACK);
  }

  ApiServer startApi() throws DriverException {
    ApiServer api =
        ApiServer.start(
            new ApiServer.Settings(
                ImmutableList.of(address(config.api().listen())),
                apiTls,
                revoked::current,
                ApiServer.Settings.OPERATION_TIMEOUT_DEFAULT,
                relayAddresses(),
                HttpMonitoring.namedIn(
                    config.monitoringFile(), config.node(), HttpMonitoring.PATIENCE)),
            loop);
    String own = config.api().listen().toString();
    Thread.ofVirtual().name("peer-warm-up").start(() -> peers.warmUp(own, PEER_WARM_UP_TIMEOUT));
    return api;
  }

  /**
   * Where a drill asks the relays of this node. Without those of IB Gateway: a drill would send
   * HTTP there, and versions of that program were reported to answer nobody after a greeting that
   * is not of its API. And without those that have an engine: they refuse a drill that runs on
   * another node, and the drill measures the engine instead.
   */
  private ImmutableMap<GatewayId, HostAndPort> relayAddresses() {
    return config.gateways().values().stream()
        .filter(gateway -> !gateway.driver().speaksTws())
        .filter(gateway -> gateway.find(GatewayKeys.ENGINE_SOCKET).isEmpty())
        .collect(
            ImmutableMap.toImmutableMap(
                GatewayConfig::id, gateway -> relayAddress(gateway, config)));
  }

  /** Whether the port of that relay is open in this process. */
  boolean relayListens(GatewayId gateway) {
    TradingRelay relay = relayOf.get(gateway);
    return relay != null && relay.listens();
  }

  HttpEndpoints startHttp(ApiServer api) throws DriverException {
    ImmutableMap.Builder<GatewayId, Supplier<TradingRelay.Traffic>> traffic =
        ImmutableMap.builder();
    relayOf.forEach((gateway, relay) -> traffic.put(gateway, relay::traffic));
    NodeMetrics metrics =
        new NodeMetrics(
            loop,
            cellOf.values().asList(),
            traffic.buildOrThrow(),
            certificateEnds(),
            config.stateDirectory(),
            InstantSource.system());
    metrics.watch(gatewayDrivers::requests);
    metrics.watchSilences(api::silencedAlerts);
    relayOf.forEach(
        (gateway, relay) -> relay.onWait(metrics.watchOrders(gateway, relay::undelivered)));
    gatewayDrivers.orderIdEvents().forEach(metrics::watchOrderIds);
    for (GatewayId gateway : config.gateways().keySet()) {
      metrics.watchCancellations(gateway, outcome -> loop.cancellations(gateway, outcome));
    }
    return HttpEndpoints.start(
        config.http().listen().stream()
            .map(Wiring::address)
            .collect(ImmutableList.toImmutableList()),
        loop,
        metrics,
        new LoopPulse(LoopPulse.SILENCE_MAX_DEFAULT));
  }

  /** The status page; empty where none is configured. */
  Optional<PageServer> startPage(ApiServer api) throws DriverException {
    if (config.page().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        PageServer.start(
            new PageServer.Settings(
                address(config.page().get().listen()),
                pageTls.shown(),
                revoked::current,
                () -> viewerToken.flatMap(Reloaded::current),
                config.stateDirectory().resolve("sign-ins")),
            loop,
            api.desk()));
  }

  /**
   * Closes everything that the loop does not own; called after the loop has ended.
   *
   * @param fenced whether every gateway is known to have stopped; if not, the coordination session
   *     is left to its timeout or to the undertaker, since its end lets another node log in
   */
  void close(boolean fenced) {
    files.close();
    peers.close();
    relays.ifPresent(NettyRelays::close);
    gatewayDrivers.close();
    if (fenced) {
      coordination.close();
    }
    lock.close();
  }

  private static InetSocketAddress address(HostAndPort hostAndPort) {
    return new InetSocketAddress(hostAndPort.getHost(), hostAndPort.getPort());
  }

  private ImmutableList<Watched> watched() {
    return ImmutableList.<Watched>builder()
        .add(apiTls, pageTls, revoked)
        .addAll(coordinationTls.stream().toList())
        .addAll(relayTls.values())
        .addAll(viewerToken.stream().toList())
        .add(new ExpiryWarning(certificateEnds()))
        .build();
  }

  private Installation installation() {
    return new Installation(
        config.coordination().hosts(),
        ImmutableMap.copyOf(Maps.transformValues(certificateEnds(), Supplier::get)),
        gatewayDrivers.unadopted(),
        gatewayDrivers.orderIds(),
        cellOf);
  }

  /** When each certificate in effect expires, by name. */
  private ImmutableMap<String, Supplier<Instant>> certificateEnds() {
    ImmutableMap.Builder<String, Supplier<Instant>> ends = ImmutableMap.builder();
    ends.put("api", () -> apiTls.current().ends());
    ends.put("api-authority", () -> apiTls.current().authorityEnds());
    config.page().ifPresent(_ -> ends.put("page", pageTls::ends));
    coordinationTls.ifPresent(tls -> {
      ends.put("coordination", () -> tls.current().ends());
      ends.put("coordination-authority", () -> tls.current().authorityEnds());
    });
    relayTls.forEach((gateway, tls) -> ends.put("relay-" + gateway, () -> tls.current().ends()));
    return ends.buildOrThrow();
  }

  private ZooKeeperSettings zooKeeper(NodeConfig config) {
    CoordinationConfig coordination = config.coordination();
    return ZooKeeperSettings.of(
        coordination.connect(),
        config.cluster(),
        coordination.sessionTimeout(),
        config.gateways().keySet().asList(),
        coordinationTls);
  }

  private SessionRecord lifeRecord(NodeConfig config, Path state) {
    CoordinationConfig coordination = config.coordination();
    return new DaemonRecordFile(
        state.toAbsolutePath(),
        coordination.connect(),
        coordination.sessionTimeout(),
        coordination.tls(),
        config.gateways().values().stream()
            .map(gatewayDrivers::traces)
            .collect(ImmutableList.toImmutableList()));
  }

  private ImmutableList<CellDrivers> cells(LeaseGuard guard) {
    NettyRelays made = new NettyRelays(guard);
    relays = Optional.of(made);
    ImmutableMap.Builder<GatewayId, TradingRelay> byGateway = ImmutableMap.builder();
    ImmutableList.Builder<CellDrivers> cells = ImmutableList.builder();
    for (GatewayConfig gateway : config.gateways().values()) {
      CellDrivers cell = cell(gateway, made, guard);
      byGateway.put(gateway.id(), cell.relay());
      cells.add(cell);
    }
    relayOf = byGateway.buildOrThrow();
    return cells.build();
  }

  private CellDrivers cell(GatewayConfig gateway, NettyRelays made, LeaseGuard guard) {
    Optional<CodeSource> codes =
        gateway
            .findPath(GatewayKeys.TOTP_SECRET_FILE)
            .map(file -> new TotpCodeSource(() -> SecretFile.readText(file)));
    ConfiguredSecrets secrets =
        new ConfiguredSecrets(gateway, TotpVerify::remark, codes, config.api().tls());
    TradingRelay relay =
        made.relay(
            gateway,
            gatewayDrivers.relayTarget(gateway),
            gatewayDrivers.tap(
                gateway, coordination.orderIds(gateway.id()), guard, hold(gateway.id())),
            secrets::seal);
    KnownBooks books =
        new KnownBooks(
            gateway.id(),
            config.node(),
            coordination.books(gateway.id()),
            guard,
            InstantSource.system(),
            System::nanoTime);
    booksOf.put(gateway.id(), books);
    return new CellDrivers(
        gateway.id(),
        gatewayDrivers.driver(gateway, guard, relayTls.getOrDefault(gateway.id(), apiTls), relay),
        gateway.secondFactor(),
        codes,
        PositionSources.of(gateway.positions()).map(source -> source),
        gateway.positions().tolerances(),
        gateway.positions().scope(),
        relay,
        gateway.get(GatewayKeys.LOGOUT_TIMEOUT),
        gateway.get(GatewayKeys.FENCE_TIMEOUT),
        faults(config),
        secrets,
        books,
        AgentEngine.of(gateway, relay)
            .map(engine -> new EngineDrivers(engine, () -> state(gateway.id()))),
        new CellDrivers.Standby(
            gateway.cellSettings().warm(),
            () -> {
              InputCheck.require(gateway, relay::listens);
              InputCheck.requireWritable(config.stateDirectory(), gateway.id());
            }));
  }
}
