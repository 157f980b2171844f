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
import io.understudy.node.driver.rest.Turn;
import io.understudy.node.driver.twsapi.AdmissionWatch;
import io.understudy.node.driver.twsapi.BacklogMemory;
import io.understudy.node.driver.twsapi.OrderIdKeeper;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.driver.twsapi.RequestAllowance;
import io.understudy.node.driver.twsapi.TwsTap;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.RelayTap;
import io.understudy.node.testing.LogLines;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.Driver;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.SystemTier;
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
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends the same traffic to a gateway directly and through the relay, and compares what arrives at
 * both ends. A gateway of the TWS API takes 50 requests a second, also in a halt. {@code
 * -Drelay.minutes=M} plays fresh seeds for so long, and {@code -Drelay.seed=N} begins with that
 * seed.
 */
final class NoSilentLossTest {
  /** Each protocol, and two of them with halts. */
  private static final int CASES = Protocol.values().length + 2;

  private static final int SEEDS = 16;
  private static final int HALTED_SEEDS = 8;
  private static final int PER_SECOND = 50;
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
  @SystemTier
  void bothEndsGetWhatTheyGetWithoutTheRelay(Protocol protocol) {
    forSeeds(
        protocol,
        SEEDS,
        seed -> {
          try (SeededTraffic direct = new SeededTraffic(protocol, seed);
              SeededTraffic relayed = new SeededTraffic(protocol, seed)) {
            assertThatCode(() -> compare(direct, relayed))
                .as("%s", relayed)
                .doesNotThrowAnyException();
          }
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"TWS_TEXT", "TWS_PROTOBUF"})
  void aHaltReportsAllThatTheGatewayHasNotTaken(Protocol protocol) {
    forSeeds(
        protocol,
        HALTED_SEEDS,
        seed -> {
          try (SeededTraffic traffic = new SeededTraffic(protocol, seed, 90, 120)) {
            // Few enough are left for a line each in the log.
            int haltAfter = new SplittableRandom(seed).nextInt(30, 60);
            assertThatCode(() -> halt(traffic, haltAfter))
                .as("%s", traffic)
                .doesNotThrowAnyException();
          }
        });
  }

  private void forSeeds(Protocol protocol, int seeds, LongConsumer judge) {
    var _ =
        threads.submit(() -> {
          while (true) {
            Socket socket = gateway.accept();
            connections.incrementAndGet();
            var _ = threads.submit(() -> serve(protocol, socket));
          }
        });
    Duration time = Duration.ofMinutes(Long.getLong("relay.minutes", 0)).dividedBy(CASES);
    long first = Long.getLong("relay.seed", time.isZero() ? 1 : new Random().nextInt(1 << 30));
    Stopwatch played = Stopwatch.createStarted();
    long seed = first;
    for (; seed < first + seeds || played.elapsed().compareTo(time) < 0; seed++) {
      judge.accept(seed);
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
        SeededTraffic traffic = Objects.requireNonNull(playing);
        if (protocol.isTws()) {
          traffic.pace.awaitTurn();
        }
        endpoint.passForLimits(Duration.ofMillis(protocol == Protocol.REST ? 1_000 : 0));
        traffic.answer(request, socket.getOutputStream());
      }
    } finally {
      connections.decrementAndGet();
    }
  }

  private void compare(SeededTraffic direct, SeededTraffic relayed) throws Exception {
    play(direct, gateway.getLocalPort(), false);
    await("all arrives directly").until(() -> direct.atGateway.size() == direct.kinds.size());
    boolean tws = relayed.protocol.isTws();
    try (OrderIdKeeper ids = orderIds();
        LogLines log = LogLines.of(ClientLog.class);
        NettyRelay leader =
            tws ? tapped(ids, relayed) : relay(leadersPort, endpoint.port(), RelayTap.NONE);
        NettyRelay standby = relay(standbysPort, 1, RelayTap.NONE)) {
      endpoint.gate().holdWith(relayed::copy);
      endpoint.gate().accountIn(leader.intake());
      endpoint.passForLimits(Duration.ofMinutes(2));
      leader.open(EPOCH);
      standby.passOn(Optional.of(new Route(new NodeId("a"), EPOCH, "127.0.0.1:" + leadersPort)));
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

  private void halt(SeededTraffic traffic, int haltAfter) throws Exception {
    playing = traffic;
    try (OrderIdKeeper ids = orderIds();
        LogLines log = LogLines.of(ClientLog.class);
        NettyRelay leader = tapped(ids, traffic)) {
      leader.open(EPOCH);
      Socket socket = new Socket(LOOPBACK, leadersPort);
      Stopwatch open = Stopwatch.createStarted();
      Future<?> program =
          threads.submit(() -> {
            traffic.send(socket, socket, () -> {});
            return null;
          });
      await("the halt is due")
          .until(() -> traffic.written.isDone() && traffic.atGateway.size() >= haltAfter);
      leader.shut();
      long takenByThen = PER_SECOND + open.elapsed().multipliedBy(PER_SECOND).toSeconds();
      await("both ends see the end").until(() -> program.isDone() && connections.get() == 0);

      List<Integer> arrived = traffic.atGateway.stream().map(traffic::id).toList();
      assertThat(arrived)
          .as("in order, and none left in the gateway's socket")
          .isEqualTo(IntStream.rangeClosed(1, arrived.size()).boxed().toList())
          .hasSizeLessThanOrEqualTo((int) takenByThen);
      assertThat(traffic.uncopied).isEmpty();
      List<String> reports =
          log.warnings().stream().filter(line -> !line.contains("Delayed an order")).toList();
      expectReportsBeyond(arrived.size(), traffic, reports);
      assertThat(leader.undelivered(OrderIntake.Undelivered.GATE_SHUT)).isEqualTo(reports.size());
    }
  }

  /** A request that has arrived may be reported too, but only as one in doubt. */
  private static void expectReportsBeyond(int arrived, SeededTraffic traffic, List<String> lines) {
    List<Integer> lost =
        IntStream.rangeClosed(arrived + 1, traffic.kinds.size())
            .filter(id -> traffic.kinds.get(id - 1) != Protocol.Kind.READ)
            .boxed()
            .toList();
    assertThat(lines)
        .filteredOn(line -> !line.endsWith(OrderIntake.MAY_HAVE_ARRIVED) || orderId(line) > arrived)
        .map(NoSilentLossTest::orderId)
        .as("the reported requests")
        .isEqualTo(lost);
  }

  private static int orderId(String line) {
    return Integer.parseInt(line.replaceFirst(".* order_id=(\\d+).*", "$1"));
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
            : plain,
        () -> {
          if (tls && traffic.isCrowdedOut()) {
            useUpTheLimit();
          }
        });
    // The endpoint keeps its own connections for REST.
    await("the gateway sees the end")
        .until(() -> traffic.protocol == Protocol.REST || connections.get() == 0);
  }

  /** For about a second, or until the gateway gets a request. */
  private void useUpTheLimit() {
    String page = "/v1/api/iserver/account/U1/order/1";
    // A request that would have to wait is given up.
    while (endpoint
            .limits()
            .await(PlayedEndpoint.GATEWAY, "DELETE", page, Optional.empty(), () -> true)
        instanceof Turn.Granted granted) {
      granted.close();
    }
  }

  private static OrderIdKeeper orderIds() {
    return new OrderIdKeeper(PlayedEndpoint.GATEWAY, marks -> marks, () -> false, false);
  }

  private NettyRelay tapped(OrderIdKeeper ids, SeededTraffic traffic) {
    return relay(
        leadersPort,
        gateway.getLocalPort(),
        new TwsTap(
            new OrderWatch(),
            ids,
            () -> false,
            traffic::copy,
            new RequestAllowance(PER_SECOND),
            new BacklogMemory(),
            new AdmissionWatch()));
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
