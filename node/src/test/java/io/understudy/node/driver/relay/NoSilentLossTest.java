package io.understudy.node.driver.relay;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.common.base.Stopwatch;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Route;
import io.understudy.node.driver.endpoint.PlayedEndpoint;
import io.understudy.node.driver.twsapi.OrderIdKeeper;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.driver.twsapi.TwsTap;
import io.understudy.node.spi.RelayTap;
import io.understudy.node.testing.LogLines;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.Driver;
import io.understudy.simulator.ports.FreePorts;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends the same traffic to a gateway directly and through the relay, and compares what arrives at
 * both ends. {@code -Drelay.minutes=M} plays fresh seeds for so long, and {@code -Drelay.seed=N}
 * begins with that seed.
 */
final class NoSilentLossTest {
  private static final int SEEDS = 16;
  private static final Epoch EPOCH = new Epoch(1);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final NettyRelays relays = new NettyRelays((_, _) -> true);
  private final AtomicInteger connections = new AtomicInteger();
  private final int leadersPort = FreePorts.next();
  private final int standbysPort = FreePorts.next();
  private ServerSocket gateway;
  private PlayedEndpoint endpoint;
  private volatile @Nullable SeededTraffic playing;

  @BeforeEach
  void start() throws Exception {
    gateway = new ServerSocket(0, 50, LOOPBACK);
    endpoint =
        PlayedEndpoint.before(
            URI.create("http://127.0.0.1:" + gateway.getLocalPort()),
            Driver.CLIENT_PORTAL,
            PlayedEndpoint.SETTINGS);
  }

  @AfterEach
  void stop() throws IOException {
    relays.close();
    endpoint.close();
    gateway.close();
    threads.close();
  }

  @ParameterizedTest
  @EnumSource
  void bothEndsGetWhatTheyGetWithoutTheRelay(Protocol protocol) {
    var _ =
        threads.submit(() -> {
          while (true) {
            Socket socket = gateway.accept();
            connections.incrementAndGet();
            var _ = threads.submit(() -> serve(protocol, socket));
          }
        });
    Duration time =
        Duration.ofMinutes(Long.getLong("relay.minutes", 0)).dividedBy(Protocol.values().length);
    long first = Long.getLong("relay.seed", time.isZero() ? 1 : new Random().nextInt(1 << 30));
    Stopwatch played = Stopwatch.createStarted();
    long seed = first;
    for (; seed < first + SEEDS || played.elapsed().compareTo(time) < 0; seed++) {
      try (SeededTraffic direct = new SeededTraffic(protocol, seed);
          SeededTraffic relayed = new SeededTraffic(protocol, seed)) {
        assertThatCode(() -> compare(direct, relayed)).as("%s", relayed).doesNotThrowAnyException();
      }
    }
    System.out.printf("%s: seeds %d to %d passed%n", protocol, first, seed - 1);
  }

  /** Ends with the connection, by an exception. */
  private Void serve(Protocol protocol, Socket socket) throws Exception {
    try (socket) {
      socket.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      protocol.welcome(in, socket.getOutputStream());
      while (true) {
        String request = protocol.read(in);
        endpoint.passForLimits(Duration.ofMillis(protocol == Protocol.REST ? 1_000 : 0));
        Objects.requireNonNull(playing).answer(request, socket.getOutputStream());
      }
    } finally {
      connections.decrementAndGet();
    }
  }

  private void compare(SeededTraffic direct, SeededTraffic relayed) throws Exception {
    play(direct, gateway.getLocalPort(), false);
    await("all arrives directly").until(() -> direct.atGateway.size() == direct.kinds.size());
    boolean tws = relayed.protocol.isTws();
    try (OrderIdKeeper ids =
            new OrderIdKeeper(PlayedEndpoint.GATEWAY, marks -> marks, () -> false);
        LogLines log = LogLines.of(ClientLog.class);
        NettyRelay leader =
            tws
                ? relay(
                    leadersPort,
                    gateway.getLocalPort(),
                    new TwsTap(new OrderWatch(), ids, () -> false, relayed::copy))
                : relay(leadersPort, endpoint.port(), RelayTap.NONE);
        NettyRelay standby = relay(standbysPort, 1, RelayTap.NONE)) {
      endpoint.gate().holdWith(relayed::copy);
      endpoint.gate().accountIn(leader.intake());
      endpoint.passForLimits(Duration.ofMinutes(2));
      leader.open(EPOCH);
      standby.passOn(
          Optional.of(new Route(new NodeId("a"), EPOCH, "127.0.0.1:" + leadersPort, true)));
      play(relayed, relayed.throughStandby ? standbysPort : leadersPort, !tws);
      if (relayed.protocol == Protocol.REST && relayed.leavesEarly()) {
        expectOnlyReportedOrdersToBeDropped(direct, relayed, log);
      } else {
        assertThat(relayed.atGateway).isEqualTo(direct.atGateway);
        assertThat(log.warnings()).isEmpty();
      }
      assertThat(relayed.atProgram.equals(direct.atProgram)).as("the same answers").isTrue();
      assertThat(relayed.uncopied).isEmpty();
      await("no place stays taken")
          .until(() -> leader.traffic().openConnections() + standby.traffic().passedOn() == 0);
    }
  }

  /** The one intended difference here: a REST program that has gone may repeat its orders. */
  private static void expectOnlyReportedOrdersToBeDropped(
      SeededTraffic direct, SeededTraffic relayed, LogLines log) {
    List<String> sent = trading(direct);
    await("each order is delivered or reported")
        .until(() -> trading(relayed).size() + log.warnings().size() >= sent.size());
    List<String> arrived = trading(relayed);
    assertThat(arrived)
        .isEqualTo(
            sent.stream()
                .filter(request ->
                    arrived.contains(request) || direct.kind(request) == Protocol.Kind.CANCELLATION)
                .toList());
    assertThat(log.warnings())
        .hasSize(sent.size() - arrived.size())
        .allMatch(line -> line.contains("reason=ProgramGone request=order"));
  }

  private static List<String> trading(SeededTraffic traffic) {
    return traffic.atGateway.stream()
        .filter(request -> traffic.kind(request) != Protocol.Kind.READ)
        .toList();
  }

  private void play(SeededTraffic traffic, int port, boolean tls) throws IOException {
    playing = traffic;
    Socket plain = new Socket(LOOPBACK, port);
    traffic.send(
        plain,
        tls
            ? endpoint.trust().getSocketFactory().createSocket(plain, "127.0.0.1", port, false)
            : plain);
    // The endpoint keeps its own connections for REST.
    await("the gateway sees the end")
        .until(() -> traffic.protocol == Protocol.REST || connections.get() == 0);
  }

  private NettyRelay relay(int port, int target, RelayTap tap) {
    return relays.relay(
        new RelaySettings(
            PlayedEndpoint.GATEWAY,
            HostAndPort.fromParts("127.0.0.1", port),
            /* loopback= */ false,
            HostAndPort.fromParts("127.0.0.1", target),
            ImmutableMap.of(new NodeId("a"), new InetSocketAddress(LOOPBACK, leadersPort)),
            Limits.of(16),
            /* explains= */ false,
            /* fenced= */ false,
            Dialect.DAEMON,
            String::hashCode),
        tap);
  }
}
