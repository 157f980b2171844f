package io.understudy.node.driver.relay;

import static io.understudy.node.driver.relay.Sockets.assertEndOfStream;
import static io.understudy.node.testing.DriverWaits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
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
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The relay of a standby in front of the relay of the node that serves. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class PassingOnTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final NodeId A = new NodeId("a");
  private static final Epoch SEVEN = new Epoch(7);
  private static final int DEADLINE_MILLIS = 10_000;
  private static final ConditionFactory SOON = await().atMost(Duration.ofMillis(DEADLINE_MILLIS));
  private static final int CONNECTIONS_MAX = 4;
  private static final byte[] MARK = "\r\n\r\n\0\r\nQUIT\n!\0\0\0".getBytes(UTF_8);

  private final AtomicBoolean aLeads = new AtomicBoolean(true);
  private final NettyRelays relays = new NettyRelays((gateway, epoch) -> aLeads.get());
  private final List<Socket> clients = new ArrayList<>();
  private final List<String> read = new CopyOnWriteArrayList<>();
  private ImmutableMap<NodeId, InetSocketAddress> peers = ImmutableMap.of();
  private FakeGateway gateway;
  private HostAndPort atA;
  private HostAndPort atB;
  private NettyRelay a;
  private NettyRelay b;

  @BeforeEach
  void aServesAndBStandsBy() throws IOException {
    gateway = new FakeGateway();
    atA = HostAndPort.fromParts("127.0.0.1", FreePorts.next());
    atB = HostAndPort.fromParts("127.0.0.1", FreePorts.next());
    a = relay(atA, Duration.ofMinutes(1), this::readAlong);
    b = relay(atB, Duration.ofMinutes(1), RelayTap.NONE);
  }

  @AfterEach
  void closeAll() throws IOException {
    a.close();
    b.close();
    relays.close();
    gateway.close();
    for (Socket client : clients) {
      client.close();
    }
  }

  @Test
  void aClientOfTheStandbyReachesTheGatewayAndIsCountedThereOnly() throws Exception {
    a.open(SEVEN);
    b.passOn(to(atA));
    Socket client = connect(atB);
    client.getOutputStream().write("order".getBytes(UTF_8));
    Socket server = gateway.nextConnection();

    assertThat(server.getInputStream().readNBytes(5)).asString(UTF_8).isEqualTo("order");
    server.getOutputStream().write("filled".getBytes(UTF_8));
    assertThat(client.getInputStream().readNBytes(6)).asString(UTF_8).isEqualTo("filled");

    SOON.until(() -> a.traffic().bytesToGateway() == 5 && a.traffic().bytesToClients() == 6);
    assertThat(String.join("", read)).isEqualTo("order");
    assertThat(b.traffic().connections()).isZero();
    assertThat(b.traffic().passedOn()).isEqualTo(1);
  }

  @Test
  void anAnswerThatComesAfterTheLastRequestArrivesWhole() throws Exception {
    a.open(SEVEN);
    b.passOn(to(atA));
    Socket client = connect(atB);
    client.getOutputStream().write("last request".getBytes(UTF_8));
    client.shutdownOutput();
    try (Socket server = gateway.nextConnection()) {
      assertThat(server.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("last request");
      server.getOutputStream().write(new byte[100_000]);
    }
    assertThat(client.getInputStream().readAllBytes()).hasSize(100_000);
    SOON.until(() -> b.traffic().passedOn() == 0);
  }

  @Test
  void theLeaderLearnsThatAClientOfTheStandbyHasGone() throws Exception {
    CompletableFuture<Void> gone = new CompletableFuture<>();
    a =
        relay(
            atA,
            Duration.ofMinutes(1),
            () ->
                new RelayTap.Conversation() {
                  @Override
                  public void clientGone() {
                    gone.complete(null);
                  }
                });
    a.open(SEVEN);
    b.passOn(to(atA));
    try (Socket client = connect(atB)) {
      client.getOutputStream().write("order".getBytes(UTF_8));
    }

    try (Socket server = gateway.nextConnection()) {
      assertThat(server.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("order");
      SOON.until(() -> {
        server.getOutputStream().write("status".getBytes(UTF_8));
        return gone.isDone();
      });
    }
  }

  @Test
  void twoStandbysThatTakeEachOtherForTheLeaderPassNothingOnTwice() throws Exception {
    a.passOn(to(atB));
    b.passOn(to(atA));

    Socket client = connect(atB);
    client.getOutputStream().write("order".getBytes(UTF_8));

    assertEndOfStream(client);
    SOON.until(() -> a.traffic().passedOn() == 0 && b.traffic().passedOn() == 0);
    assertThat(gateway.accepted()).isZero();
  }

  @Test
  void whenTheServingNodeLosesItsLeaseTheClientOfTheStandbySeesTheEndToo() throws Exception {
    a.open(SEVEN);
    b.passOn(to(atA));
    Socket client = connect(atB);
    client.getOutputStream().write("order".getBytes(UTF_8));
    assertThat(gateway.nextConnection().getInputStream().readNBytes(5)).hasSize(5);

    aLeads.set(false);

    assertEndOfStream(client);
    Socket late = connect(atB);
    late.getOutputStream().write("late".getBytes(UTF_8));
    assertEndOfStream(late);
    assertThat(a.traffic().connections()).isEqualTo(1);
  }

  @Test
  void withoutARouteThePortIsShutAndItsClientsAreReset() throws Exception {
    a.open(SEVEN);
    b.passOn(to(atA));
    Socket client = connect(atB);
    client.getOutputStream().write("order".getBytes(UTF_8));
    var _ = gateway.nextConnection();

    b.passOn(Optional.empty());

    assertEndOfStream(client);
    assertThatThrownBy(() -> connect(atB)).isInstanceOf(ConnectException.class);
  }

  @Test
  void aNodeThatTakesOverServesOnThePortThatItPassedClientsOnFrom() throws Exception {
    b.passOn(to(atA));
    b.open(new Epoch(8));
    b.passOn(Optional.empty());

    connect(atB).getOutputStream().write("order".getBytes(UTF_8));

    assertThat(gateway.nextConnection().getInputStream().readNBytes(5))
        .asString(UTF_8)
        .isEqualTo("order");
    assertThat(b.traffic().connections()).isEqualTo(1);
  }

  @Test
  void aSilentClientCostsTheServingNodeNothingAndEndsSoon() throws Exception {
    b = relay(atB, Duration.ofMillis(100), RelayTap.NONE);
    a.open(SEVEN);
    b.passOn(to(atA));

    assertEndOfStream(connect(atB));
    assertThat(a.traffic().connections()).isZero();
    assertThat(b.traffic().refusedAsSilent()).isEqualTo(1);
  }

  @Test
  void aLostServingNodeCostsNoPlace() throws Exception {
    b.passOn(to(atA));
    for (int i = 0; i < 3 * CONNECTIONS_MAX; i++) {
      Socket client = connect(atB);
      client.getOutputStream().write(1);
      assertEndOfStream(client);
    }
    SOON.until(() -> b.traffic().passedOn() == 0);
    assertThat(b.traffic().refusedAsFull() + b.traffic().refusedAsSilent())
        .as("a shut gate is no refusal")
        .isZero();
  }

  @Test
  void theNumberOfConnectionsIsLimitedAtTheStandbyToo() throws Exception {
    a.open(SEVEN);
    b.passOn(to(atA));
    for (int i = 0; i < CONNECTIONS_MAX; i++) {
      connect(atB).getOutputStream().write(1);
    }
    SOON.until(() -> b.traffic().passedOn() == CONNECTIONS_MAX);
    Socket surplus = connect(atB);
    surplus.getOutputStream().write(1);
    assertEndOfStream(surplus);
    assertThat(b.traffic().refusedAsFull()).isEqualTo(1);
  }

  @Test
  void theMarkIsTakenOffHoweverItArrives() throws Exception {
    a.open(SEVEN);
    Socket client = connect(atA);
    client.setTcpNoDelay(true);
    for (byte part : MARK) {
      client.getOutputStream().write(part);
    }
    client.getOutputStream().write("order".getBytes(UTF_8));
    client.shutdownOutput();
    Socket server = gateway.nextConnection();
    assertThat(server.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("order");
  }

  @Test
  void whatOnlyLooksLikeTheMarkReachesTheGateway() throws Exception {
    a.open(SEVEN);
    Socket client = connect(atA);
    client.getOutputStream().write("\r\n\rx".getBytes(UTF_8));
    client.shutdownOutput();
    assertThat(gateway.nextConnection().getInputStream().readAllBytes())
        .asString(UTF_8)
        .isEqualTo("\r\n\rx");
  }

  @Test
  void anAddressThatIsNoneIsNamed() {
    assertThatThrownBy(() -> b.passOn(Optional.of(new Route(A, SEVEN, "nowhere"))))
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("node a announces its relay at 'nowhere'");
  }

  @Test
  void aRouteLeadsToTheConfiguredAddressWhateverItsRecordSays() throws Exception {
    peers = ImmutableMap.of(A, new InetSocketAddress(atA.getHost(), atA.getPort()));
    b = relay(atB, Duration.ofMinutes(1), RelayTap.NONE);
    a.open(SEVEN);
    try (FakeGateway elsewhere = new FakeGateway()) {
      b.passOn(to(elsewhere.address()));
      connect(atB).getOutputStream().write("order".getBytes(UTF_8));

      assertThat(gateway.nextConnection().getInputStream().readNBytes(5))
          .asString(UTF_8)
          .isEqualTo("order");
      assertThat(elsewhere.accepted()).isZero();
    }
  }

  @Test
  void aRouteToANodeThatIsNotConfiguredLeadsNowhere() throws Exception {
    peers = ImmutableMap.of(A, new InetSocketAddress(atA.getHost(), atA.getPort()));
    b = relay(atB, Duration.ofMinutes(1), RelayTap.NONE);
    b.passOn(to(atA));
    Route strange = new Route(new NodeId("witness"), SEVEN, atA.toString());

    assertThatThrownBy(() -> b.passOn(Optional.of(strange)))
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("node witness serves, but is not among the nodes");
    assertThatThrownBy(() -> connect(atB)).isInstanceOf(ConnectException.class);
  }

  @Test
  void theHeaderNamesTheClientInTheFormThatReleasedRelaysRead() throws Exception {
    b.passOn(to(gateway.address()));
    Socket client = connect(atB);
    client.getOutputStream().write('A');

    assertThat(HexFormat.of().formatHex(gateway.nextConnection().getInputStream().readNBytes(29)))
        .matches(
            "0d0a0d0a000d0a515549540a2111000c7f000001.{8}%04x.{4}41"
                .formatted(client.getLocalPort()));
  }

  private RelayTap.Conversation readAlong() {
    return new RelayTap.Conversation() {
      @Override
      public RelayTap.Passage toGateway(ByteBuffer bytes) {
        read.add(UTF_8.decode(bytes.duplicate()).toString());
        return RelayTap.Conversation.super.toGateway(bytes);
      }
    };
  }

  private NettyRelay relay(HostAndPort listen, Duration firstByteMax, RelayTap tap) {
    return relay(listen, firstByteMax, tap, /* explains= */ false);
  }

  private NettyRelay relay(
      HostAndPort listen, Duration firstByteMax, RelayTap tap, boolean explains) {
    return relays.relay(
        new RelaySettings(
            LIVE,
            listen,
            /* loopback= */ false,
            gateway.address(),
            peers,
            new Limits(CONNECTIONS_MAX, Duration.ofMillis(20), Duration.ofMinutes(1), firstByteMax),
            explains,
            /* fenced= */ false,
            Dialect.DAEMON,
            String::hashCode),
        tap);
  }

  @Test
  void aGatewayThatSpeaksForItselfIsReachedWhileNobodyServes() throws Exception {
    b.close();
    b = relay(atB, Duration.ofMinutes(1), RelayTap.NONE, /* explains= */ true);
    b.passOn(Optional.empty());
    Socket client = connect(atB);
    client.getOutputStream().write("order".getBytes(UTF_8));
    Socket told = gateway.nextConnection();
    assertThat(told.getInputStream().readNBytes(MARK.length)).isEqualTo(MARK);
    assertThat(told.getInputStream().readNBytes(5)).asString(UTF_8).isEqualTo("order");
    assertThat(b.traffic().connections()).isZero();
    assertThat(b.listens()).isTrue();
    assertThat(b.servingOpening()).isZero();

    aLeads.set(false);
    assertThatThrownBy(() -> b.open(SEVEN)).isInstanceOf(DriverException.class);
    b.passOn(Optional.empty());
    aLeads.set(true);
    b.open(SEVEN);
    b.passOn(Optional.empty());
    assertThat(b.servingOpening()).isPositive();
    connect(atB).getOutputStream().write("order".getBytes(UTF_8));
    var _ = gateway.nextConnection();
    SOON.until(() -> b.traffic().connections() == 1);
  }

  private static Optional<Route> to(HostAndPort relay) {
    return Optional.of(new Route(A, SEVEN, relay.toString()));
  }

  private Socket connect(HostAndPort relay) throws IOException {
    Socket client = new Socket(relay.getHost(), relay.getPort());
    clients.add(client);
    client.setSoTimeout(DEADLINE_MILLIS);
    return client;
  }
}
