package io.understudy.node.driver.relay;

import static io.understudy.node.driver.relay.Sockets.assertEndOfStream;
import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.netty.buffer.ByteBufUtil;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Route;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.RelayTap;
import io.understudy.settings.gateway.Dialect;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Where clients may connect, which of them get a place, and what the log says of them. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class ClientsTest {
  private static final GatewayId GATEWAY = new GatewayId("desk");
  private static final Epoch SEVEN = new Epoch(7);
  private static final String OWN = "127.0.0.2";
  private static final String LOOPBACK = "127.0.0.1";
  private static final String STANDBY = "127.0.0.3";
  private static final int PLACES = 2;
  private static final int WAITING_MAX = 4;
  private static final Duration LONG = Duration.ofMinutes(1);

  private final AtomicBoolean leads = new AtomicBoolean(true);
  private final NettyRelays relays = new NettyRelays((_, _) -> leads.get());
  private final List<AutoCloseable> open = new ArrayList<>();
  private final int port = FreePorts.next();
  private final Logger logger = (Logger) LoggerFactory.getLogger(Opening.class.getPackageName());
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          if (event.getFormattedMessage().contains("gateway=" + GATEWAY)) {
            log.add(event.getFormattedMessage());
          }
        }
      };
  private ImmutableMap<NodeId, InetSocketAddress> peers = ImmutableMap.of();
  private boolean explains;
  private FakeGateway gateway;

  @BeforeEach
  void listen() throws IOException {
    gateway = new FakeGateway();
    appender.start();
    logger.addAppender(appender);
    logger.setLevel(Level.INFO);
    logger.setAdditive(false);
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
    relays.close();
    gateway.close();
    logger.detachAppender(appender);
    logger.setLevel(null);
    logger.setAdditive(true);
  }

  @Test
  void loopbackHasTheSameGateAndTheSamePlaces() throws Exception {
    NettyRelay relay = serving(LONG);
    Socket local = speaking(LOOPBACK);
    assertArrives();
    var _ = speaking(OWN);
    assertArrives();
    assertEndOfStream(speaking(LOOPBACK));
    assertThat(relay.traffic().refusedAsFull()).isEqualTo(1);

    relay.shut();
    assertEndOfStream(local);
    assertThatThrownBy(() -> connect(LOOPBACK)).isInstanceOf(ConnectException.class);

    relay.open(SEVEN);
    Socket again = speaking(LOOPBACK);
    assertArrives();
    leads.set(false);
    assertEndOfStream(again);
    await("the relay has shut by itself").until(() -> !relay.listens());
  }

  @Test
  void aRestClientWaitsForAPlaceUntilOneIsFreeOrTheGateShuts() throws Exception {
    explains = true;
    NettyRelay relay = serving(LONG);
    Socket leaving = speaking(OWN);
    Socket itsEndpoint = gateway.nextConnection();
    var _ = speaking(OWN);
    assertArrives();
    var _ = speaking(OWN);
    Socket last = speaking(OWN);
    // The relay has seen the others by the time that it ends this one.
    Socket mute = connect(OWN);
    mute.shutdownOutput();
    assertEndOfStream(mute);

    leaving.setSoLinger(true, 0);
    leaving.close();
    try (itsEndpoint) {
      assertThat(itsEndpoint.getInputStream().readAllBytes()).isNotEmpty();
    }
    assertArrives();
    assertThat(relay.traffic().openConnections()).isEqualTo(PLACES);
    relay.shut();
    assertEndOfStream(last);
    assertThat(relay.traffic().refusedAsFull()).isZero();
  }

  @Test
  void aRestClientIsRefusedWhenNoPlaceBecomesFree() throws Exception {
    explains = true;
    NettyRelay relay = serving(Duration.ofMillis(500));
    for (int i = 0; i < PLACES; i++) {
      var _ = speaking(OWN);
      assertArrives();
    }

    assertEndOfStream(speaking(OWN));

    assertThat(relay.traffic().refusedAsFull()).isEqualTo(1);
  }

  @Test
  void aProgramThatHasThePortOnLoopbackCostsOnlyAWarningUntilItEnds() throws Exception {
    try (ServerSocket _ = new ServerSocket(port, 1, InetAddresses.forString(LOOPBACK))) {
      NettyRelay relay = serving(LONG);
      relay.shut();
      relay.open(SEVEN);
      assertThat(log)
          .singleElement()
          .asString()
          .contains("port " + port + " is in use", "must connect to " + OWN + ":" + port);
      var _ = speaking(OWN);
      assertArrives();
    }

    await("the relay has the port")
        .until(() -> log.getLast().startsWith("Opened the relay on 127.0.0.1"));
    var _ = speaking(LOOPBACK);
    assertArrives();
  }

  @Test
  void aPortThatWasLentComesBackWhenItIsFreeAndNotAfterTheGateHasShut() throws Exception {
    NettyRelay relay = serving(LONG);
    Socket atWork = speaking(OWN);
    Socket itsEnd = gateway.nextConnection();
    assertThat(itsEnd.getInputStream().read()).isPositive();

    relay.lendPort(Duration.ofSeconds(1));
    try (ServerSocket _ = takePort()) {
      atWork.getOutputStream().write('B');
      assertThat(itsEnd.getInputStream().read()).isEqualTo('B');
      await("the relay warns").until(() -> log.toString().contains("open the relay again"));
    }
    await("the relay has its ports").ignoreExceptions().until(() -> speaking(LOOPBACK) != null);
    assertArrives();

    relay.lendPort(Duration.ofMillis(50));
    relay.shut();
    await("the port stays free")
        .during(Duration.ofMillis(300))
        .untilAsserted(() -> new ServerSocket(port, 1, InetAddresses.forString(OWN)).close());
  }

  private ServerSocket takePort() {
    return await("the port is free")
        .pollInterval(Duration.ofMillis(10))
        .ignoreExceptions()
        .until(
            () -> new ServerSocket(port, 1, InetAddresses.forString(OWN)), ServerSocket::isBound);
  }

  @Test
  void silentConnectionsNeitherPushOutNorLockOutAClient() throws Exception {
    NettyRelay relay = serving(LONG);
    Socket atWork = speaking(OWN);
    Socket itsEnd = gateway.nextConnection();
    for (int i = 0; i < 5 * WAITING_MAX; i++) {
      var _ = connect(OWN);
    }
    await("the room is full").until(() -> relay.traffic().refusedAsSilent() == 4 * WAITING_MAX);
    assertThat(gateway.accepted()).isZero();

    var _ = speaking(OWN);
    assertArrives();
    atWork.getOutputStream().write('B');
    assertThat(itsEnd.getInputStream().readNBytes(2)).containsExactly('A', 'B');
    assertThat(relay.traffic().refusedAsFull()).isZero();
  }

  @Test
  void aSilentConnectionEndsAndOneThatIsQuietAfterItsFirstByteStays() throws Exception {
    NettyRelay relay = serving(Duration.ofMillis(300));
    Socket quiet = speaking(OWN);
    Socket itsEnd = gateway.nextConnection();
    Socket onlyAHeader = connect(OWN);
    onlyAHeader.getOutputStream().write(ByteBufUtil.getBytes(ProxyHeader.empty()));
    connect(OWN).close();

    assertEndOfStream(connect(OWN));
    assertEndOfStream(onlyAHeader);

    assertThat(relay.traffic().refusedAsSilent()).as("not the one that left").isEqualTo(2);
    assertThat(gateway.accepted()).isZero();
    quiet.getOutputStream().write('B');
    assertThat(itsEnd.getInputStream().readNBytes(2)).containsExactly('A', 'B');
  }

  @Test
  void bothNodesLogTheAddressOfAClientOfTheStandby() throws Exception {
    // The connection of the standby comes from 127.0.0.1, as all do that name no source.
    peers = peer("b", LOOPBACK);
    var _ = serving(LONG);
    peers = peer("a", OWN);
    relay(STANDBY, /* loopback= */ false, LONG)
        .passOn(Optional.of(new Route(new NodeId("a"), SEVEN, OWN + ":" + port)));

    Socket client = connect("127.0.0.9", STANDBY);
    client.getOutputStream().write('A');

    assertArrives();
    String address = "127.0.0.9:" + client.getLocalPort();
    assertThat(log)
        .containsExactly(
            "Passed a trading client on gateway=desk to=a client=" + address,
            "Accepted a trading client gateway=desk epoch=7 client=" + address + " via=b");
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.3, 10.77.0.20, true, client=10.77.0.20:50000 via=b",
    "127.0.0.3, 2001:db8::20, true, client=[2001:db8::20]:50000 via=b",
    "127.0.0.9, 10.77.0.20, true, client=127.0.0.9:",
    "127.0.0.3, 10.77.0.20, false, client=127.0.0.3:"
  })
  void onlyAConfiguredNodeMayNameAClient(
      String sender, String named, boolean knowsSeal, String logged) throws Exception {
    peers = peer("b", STANDBY);
    var _ = serving(LONG);
    InetSocketAddress claimed = new InetSocketAddress(InetAddresses.forString(named), 50_000);
    Socket client = connect(sender, OWN);
    client.setTcpNoDelay(true);

    for (byte part :
        ByteBufUtil.getBytes(
            ProxyHeader.naming(claimed, knowsSeal ? String::hashCode : String::length))) {
      client.getOutputStream().write(part);
    }
    client.getOutputStream().write('A');

    assertArrives();
    assertThat(log).singleElement().asString().contains(logged);
  }

  @Test
  void aFloodFillsNoLogAndHidesNoOtherMachine() {
    List<Runnable> periods = new ArrayList<>();
    ClientLog clients = new ClientLog(GATEWAY, periods::add);
    for (int i = 0; i < 1_000; i++) {
      clients.accepted(SEVEN, client("127.0." + i / 250 + "." + (1 + i % 250)));
    }
    clients.accepted(SEVEN, client("10.77.0.20"));
    assertThat(periods).hasSize(1);
    periods.getFirst().run();

    assertThat(log)
        .hasSize(ClientLog.LINES_MAX + 2)
        .endsWith(
            "Accepted a trading client gateway=desk epoch=7 client=10.77.0.20:50000",
            "Accepted a trading client gateway=desk epoch=7 client=127.0.0.1 more=995");

    log.clear();
    for (int i = 0; i < 1_000; i++) {
      clients.accepted(SEVEN, client("10.77." + i / 250 + "." + (1 + i % 250)));
    }
    periods.getLast().run();
    assertThat(log)
        .hasSize(ClientLog.SUBJECTS_MAX + ClientLog.LINES_MAX + 1)
        .endsWith("Accepted a trading client gateway=desk epoch=7 client=others more=895");
  }

  private ImmutableMap<NodeId, InetSocketAddress> peer(String node, String address) {
    return ImmutableMap.of(
        new NodeId(node), new InetSocketAddress(InetAddresses.forString(address), port));
  }

  private static Client client(String address) {
    return new Client(new InetSocketAddress(InetAddresses.forString(address), 50_000));
  }

  private NettyRelay serving(Duration firstByteMax) throws DriverException {
    NettyRelay relay = relay(OWN, /* loopback= */ true, firstByteMax);
    relay.open(SEVEN);
    return relay;
  }

  private NettyRelay relay(String host, boolean loopback, Duration firstByteMax) {
    NettyRelay relay =
        relays.relay(
            new RelaySettings(
                GATEWAY,
                HostAndPort.fromParts(host, port),
                loopback,
                gateway.address(),
                peers,
                new Limits(PLACES, Duration.ofMillis(2), LONG, firstByteMax, WAITING_MAX),
                explains,
                /* fenced= */ false,
                Dialect.CLUSTER,
                String::hashCode),
            RelayTap.NONE);
    open.add(relay);
    return relay;
  }

  private Socket connect(String to) throws IOException {
    return connect(LOOPBACK, to);
  }

  private Socket connect(String from, String to) throws IOException {
    Socket client = new Socket(to, port, InetAddresses.forString(from), 0);
    open.add(client);
    client.setSoTimeout(10_000);
    return client;
  }

  private Socket speaking(String to) throws IOException {
    Socket client = connect(to);
    client.getOutputStream().write('A');
    return client;
  }

  private void assertArrives() throws IOException, InterruptedException {
    Socket server = gateway.nextConnection();
    open.add(server);
    assertThat(server.getInputStream().read()).isEqualTo('A');
  }
}
