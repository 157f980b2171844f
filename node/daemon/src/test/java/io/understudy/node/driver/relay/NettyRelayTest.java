package io.understudy.node.driver.relay;

import static io.understudy.node.driver.relay.Sockets.assertEndOfStream;
import static io.understudy.node.driver.relay.Sockets.assertReset;
import static io.understudy.node.testing.DriverWaits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.RelayTap;
import io.understudy.node.spi.TradingRelay.Traffic;
import io.understudy.settings.gateway.Dialect;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class NettyRelayTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final Epoch SEVEN = new Epoch(7);
  private static final Epoch EIGHT = new Epoch(8);
  private static final Duration CHECK_SOON = Duration.ofMillis(20);
  private static final Duration CHECK_NEVER = Duration.ofHours(1);
  private static final int CONNECTIONS_MAX = 16;
  private static final int GREETING = 'A';
  private static final int DEADLINE_MILLIS = 10_000;
  private static final ConditionFactory SOON = await().atMost(Duration.ofMillis(DEADLINE_MILLIS));

  /** The epoch that holds the lease; 0 for none. */
  private final AtomicLong entitled = new AtomicLong(SEVEN.number());

  /** Runs once, the next time that the lease is asked for. */
  private final AtomicReference<Runnable> whenAsked = new AtomicReference<>(() -> {});

  private RelayTap tap = RelayTap.NONE;

  private final NettyRelays relays =
      new NettyRelays((gateway, epoch) -> {
        boolean holds = entitled.get() == epoch.number();
        whenAsked.getAndSet(() -> {}).run();
        return holds;
      });
  private final List<Socket> clients = new ArrayList<>();
  private FakeGateway gateway;
  private HostAndPort target;
  private HostAndPort listen;
  private NettyRelay relay;
  private Dialect dialect = Dialect.DAEMON;

  @BeforeEach
  void relayBeforeAGateway() throws IOException {
    gateway = new FakeGateway();
    target = gateway.address();
    listen = HostAndPort.fromParts("127.0.0.1", FreePorts.next());
    relay = relay(CHECK_SOON);
  }

  @AfterEach
  void closeAll() throws IOException {
    relay.close();
    relays.close();
    gateway.close();
    for (Socket client : clients) {
      client.close();
    }
  }

  @Test
  void bytesPassBothWaysAndAreCounted() throws Exception {
    relay.open(SEVEN);
    Socket client = connect();
    client.getOutputStream().write("order".getBytes(UTF_8));
    Socket server = gateway.nextConnection();
    assertThat(server.getInputStream().readNBytes(5)).asString(UTF_8).isEqualTo("order");
    server.getOutputStream().write("filled".getBytes(UTF_8));
    assertThat(client.getInputStream().readNBytes(6)).asString(UTF_8).isEqualTo("filled");

    SOON.until(() -> relay.traffic().bytesToClients() == 6);
    assertThat(relay.traffic().bytesToGateway()).isEqualTo(5);
    assertThat(relay.traffic().connections()).isEqualTo(1);
    assertThat(relay.traffic().openConnections()).isEqualTo(1);
  }

  @Test
  void aTapChangesAndDelaysOneDirectionWhileTheOtherPasses() throws Exception {
    CompletableFuture<Void> pause = new CompletableFuture<>();
    List<String> events = new CopyOnWriteArrayList<>();
    tap = pausingAfterOneByte(pause, events);
    relay = relay(CHECK_SOON);
    relay.open(SEVEN);
    Socket client = connect();
    client.getOutputStream().write("order".getBytes(UTF_8));
    Socket server = gateway.nextConnection();
    assertThat(server.getInputStream().read()).isEqualTo('O');
    client.getOutputStream().write("s".getBytes(UTF_8));
    client.shutdownOutput();
    server.getOutputStream().write("filled".getBytes(UTF_8));
    assertThat(client.getInputStream().readNBytes(6)).asString(UTF_8).isEqualTo("filled");
    assertThat(server.getInputStream().available()).isZero();

    pause.complete(null);
    assertThat(server.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("RDERS");
    server.close();
    SOON.untilAsserted(() -> assertThat(events).containsExactly("opened 7", "end"));
  }

  @Test
  void whatATapHasDelayedDoesNotPassAfterTheLeaseHasEnded() throws Exception {
    CompletableFuture<Void> pause = new CompletableFuture<>();
    tap = pausingAfterOneByte(pause, new CopyOnWriteArrayList<>());
    relay = relay(CHECK_NEVER);
    relay.open(SEVEN);
    connect().getOutputStream().write("order".getBytes(UTF_8));
    Socket server = gateway.nextConnection();
    assertThat(server.getInputStream().read()).isEqualTo('O');

    entitled.set(0);
    pause.complete(null);
    assertThatThrownBy(() -> server.getInputStream().read()).isInstanceOf(SocketException.class);
  }

  @Test
  void aBugInTheTapResetsTheConnectionAndPassesNothing() throws Exception {
    tap =
        () ->
            new RelayTap.Conversation() {
              @Override
              public RelayTap.Passage toClient(ByteBuffer bytes) {
                throw new IllegalStateException("a bug");
              }
            };
    relay = relay(CHECK_SOON);
    relay.open(SEVEN);
    Socket client = greeting();
    greeted().getOutputStream().write("filled".getBytes(UTF_8));

    assertEndOfStream(client);
    SOON.until(() -> relay.traffic().openConnections() == 0);
  }

  /** Otherwise the kernel would take orders meanwhile, which nobody counts. */
  @Test
  void aClientsSocketIsClosedBeforeTheTapReportsWhatAShutGateHasCutOff() throws Exception {
    AtomicReference<Socket> client = new AtomicReference<>();
    CompletableFuture<Throwable> seenDuringReport = new CompletableFuture<>();
    tap =
        () ->
            new RelayTap.Conversation() {
              @Override
              public void end() {
                seenDuringReport.complete(
                    catchThrowable(() -> client.get().getOutputStream().write(new byte[64 << 20])));
              }
            };
    relay = relay(CHECK_NEVER);
    relay.open(SEVEN);
    client.set(greeting());
    var _ = greeted();

    relay.shut();

    assertThat(seenDuringReport).isCompletedWithValueMatching(SocketException.class::isInstance);
  }

  /** A socket without TCP_NODELAY keeps small writes back until the last one is acknowledged. */
  @Test
  void theTapLearnsOfWhatAClientsSocketHasKeptBack() throws Exception {
    AtomicLong seen = new AtomicLong();
    tap =
        () ->
            new RelayTap.Conversation() {
              @Override
              public RelayTap.Passage toGateway(ByteBuffer bytes) {
                seen.addAndGet(bytes.remaining());
                return RelayTap.Conversation.super.toGateway(bytes);
              }

              @Override
              public void cutOff(Supplier<ByteBuffer> unread) {
                seen.addAndGet(unread.get().remaining());
              }
            };
    relay = relay(CHECK_NEVER);
    relay.open(SEVEN);
    Socket client = greeting();
    client.setTcpNoDelay(false);
    Socket server = greeted();
    // Once a connection has requests and answers, the kernel delays its acknowledgements.
    for (int request = 0; request < 30; request++) {
      server.getOutputStream().write('a');
      assertThat(client.getInputStream().read()).isEqualTo('a');
      client.getOutputStream().write('r');
      assertThat(server.getInputStream().read()).isEqualTo('r');
    }
    long before = seen.get();

    for (int order = 0; order < 4; order++) {
      client.getOutputStream().write('o');
    }
    relay.shut();

    assertThat(seen.get() - before).isEqualTo(4);
  }

  /** Passes the client's bytes on in capitals. */
  private static RelayTap pausingAfterOneByte(CompletableFuture<Void> pause, List<String> events) {
    return new RelayTap() {
      @Override
      public void opened(Epoch epoch, OrderIntake intake) {
        events.add("opened " + epoch.number());
      }

      @Override
      public Conversation begin() {
        return new Conversation() {
          @Override
          public Passage toGateway(ByteBuffer bytes) {
            boolean pauses = !pause.isDone();
            byte[] taken = new byte[pauses ? 1 : bytes.remaining()];
            bytes.get(taken);
            return new Passage(
                UTF_8.encode(new String(taken, UTF_8).toUpperCase(Locale.ROOT)),
                pauses ? Optional.of(pause) : Optional.empty());
          }

          @Override
          public void end() {
            events.add("end");
          }
        };
      }
    };
  }

  @Test
  void aClientThatFinishedSendingStillGetsItsWholeAnswer() throws Exception {
    relay.open(SEVEN);
    Socket client = greeting();
    Socket server = greeted();
    byte[] answer = randomBytes(1 << 20);

    client.getOutputStream().write("last request".getBytes(UTF_8));
    client.shutdownOutput();
    assertThat(server.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("last request");
    CompletableFuture<Void> answering =
        CompletableFuture.runAsync(() -> writeAndClose(server, answer));

    assertThat(client.getInputStream().readAllBytes()).isEqualTo(answer);
    answering.get(DEADLINE_MILLIS, TimeUnit.MILLISECONDS);
    SOON.until(() -> relay.traffic().openConnections() == 0);
  }

  @Test
  void aBigStreamArrivesWhole() throws Exception {
    relay.open(SEVEN);
    Socket client = greeting();
    Socket server = greeted();
    byte[] sent = randomBytes(32 << 20);

    CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> writeAndClose(client, sent));
    byte[] received = server.getInputStream().readAllBytes();
    sending.get(DEADLINE_MILLIS, TimeUnit.MILLISECONDS);

    assertThat(Arrays.equals(received, sent)).isTrue();
  }

  @Test
  void aSlowGatewaySlowsItsClientDownAndLosesNothing() throws Exception {
    relay.open(SEVEN);
    try (SocketChannel client = SocketChannel.open(socketAddress())) {
      long sent = writeUntilStuck(client);
      Socket server = gateway.nextConnection();
      long passed = relay.traffic().bytesToGateway();
      assertThat(passed).isLessThanOrEqualTo(sent);

      client.shutdownOutput();
      assertThat(server.getInputStream().readAllBytes()).hasSize((int) sent);
    }
  }

  @Test
  void connectionsWithoutTrafficAreResetWhenTheLeaseEnds() throws Exception {
    relay.open(SEVEN);
    Socket client = greeting();
    Socket server = greeted();

    entitled.set(0);

    assertEndOfStream(client);
    assertReset(server);
    SOON.until(() -> relay.traffic().openConnections() == 0);
    SOON.until(this::refused);
  }

  @Test
  void nothingPassesAfterTheLeaseEndedEvenBeforeTheTimerSeesIt() throws Exception {
    relay = relay(CHECK_NEVER);
    relay.open(SEVEN);
    Socket client = connect();
    client.getOutputStream().write("before".getBytes(UTF_8));
    Socket server = gateway.nextConnection();
    assertThat(server.getInputStream().readNBytes(6)).asString(UTF_8).isEqualTo("before");

    entitled.set(0);
    client.getOutputStream().write("after".getBytes(UTF_8));

    assertReset(server);
    assertEndOfStream(client);
    assertThat(relay.traffic().bytesToGateway()).isEqualTo(6);
  }

  @Test
  void aFirstByteThatComesAfterTheLeaseEndedTakesNoPlace() throws Exception {
    relay = relay(CHECK_NEVER);
    relay.open(SEVEN);
    Socket client = waiting();

    entitled.set(0);
    client.getOutputStream().write(GREETING);

    assertEndOfStream(client);
    assertThat(relay.traffic().connections()).isZero();
  }

  @Test
  void aClientThatHasSentNothingDoesNotOutliveItsEpoch() throws Exception {
    relay = relay(CHECK_NEVER);
    relay.open(SEVEN);
    Socket client = waiting();

    entitled.set(EIGHT.number());
    relay.open(EIGHT);

    assertEndOfStream(client);
    assertThat(relay.traffic().refusedAsSilent()).isZero();
  }

  @Test
  void nothingPassesToClientsAfterTheLeaseEnded() throws Exception {
    relay = relay(CHECK_NEVER);
    relay.open(SEVEN);
    Socket client = greeting();
    Socket server = greeted();

    entitled.set(0);
    server.getOutputStream().write("after".getBytes(UTF_8));

    assertEndOfStream(client);
    assertThat(relay.traffic().bytesToClients()).isZero();
  }

  @Test
  void whatASlowGatewayHasNotTakenYetIsNotWrittenAfterTheLeaseEnded() throws Exception {
    relay = relay(CHECK_NEVER);
    relay.open(SEVEN);
    try (SocketChannel client = SocketChannel.open(socketAddress())) {
      long sent = writeUntilStuck(client);
      Socket server = gateway.nextConnection();
      long passed = relay.traffic().bytesToGateway();

      entitled.set(0);

      assertThat(readUntilReset(server)).isLessThan(sent);
      assertThat(relay.traffic().bytesToGateway()).isEqualTo(passed);
    }
  }

  @Test
  void shuttingEndsEveryConnectionAndClosesThePort() throws Exception {
    relay.open(SEVEN);
    Socket client = greeting();
    Socket server = greeted();

    relay.shut();

    assertThat(relay.traffic().openConnections()).isZero();
    assertEndOfStream(client);
    assertReset(server);
    assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
    relay.shut();
  }

  @Test
  void aClientWithUnreadRequestsSeesTheEndOfTheStreamToo() throws Exception {
    relay.open(SEVEN);
    try (SocketChannel client = SocketChannel.open(socketAddress())) {
      var _ = writeUntilStuck(client);
      relay.shut();
      client.configureBlocking(true);
      assertEndOfStream(client.socket());
    }
  }

  @Test
  void aClientThatReadsLateSeesTheEndOfTheStreamBehindItsAnswers() throws Exception {
    relay.open(SEVEN);
    Socket client = greeting();
    greeted().getOutputStream().write(new byte[256 << 10]);
    SOON.until(() -> relay.traffic().bytesToClients() == 256 << 10);

    relay.shut();

    assertThat(client.getInputStream().readAllBytes()).hasSize(256 << 10);
  }

  @Test
  void nothingPassesOnceShuttingHasReturned() throws Exception {
    relay.open(SEVEN);
    Socket client = greeting();
    Socket server = greeted();
    CompletableFuture<Void> sending =
        CompletableFuture.runAsync(() -> writeAndClose(client, new byte[64 << 20]));
    assertThat(server.getInputStream().readNBytes(1 << 20)).hasSize(1 << 20);

    relay.shut();
    long passed = relay.traffic().bytesToGateway();

    assertThat(readUntilReset(server) + (1 << 20)).isLessThan(64 << 20);
    assertThat(relay.traffic().bytesToGateway()).isEqualTo(passed);
    assertThatThrownBy(() -> sending.get(DEADLINE_MILLIS, TimeUnit.MILLISECONDS))
        .hasRootCauseInstanceOf(SocketException.class);
  }

  @Test
  void thePortIsFreeTheMomentShuttingHasReturned() throws Exception {
    for (int i = 0; i < 100; i++) {
      relay.open(SEVEN);
      Socket client = greeting();
      var _ = greeted();
      relay.shut();
      assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
      assertEndOfStream(client);
    }
  }

  @Test
  void shuttingWhileItOpensBeatsTheOpening() {
    whenAsked.set(relay::shut);

    assertThatThrownBy(() -> relay.open(SEVEN))
        .hasMessage("Relay of gateway live: shut while it opened, so it stays shut");
    SOON.until(this::refused);
  }

  @Test
  void shuttingAfterTheEventLoopHasEndedIsNoError() throws Exception {
    relay.open(SEVEN);
    Socket client = waiting();
    relays.close();

    relay.shut();

    assertEndOfStream(client);
  }

  @Test
  void openingTwiceUnderOneEpochDisturbsNobody() throws Exception {
    relay.open(SEVEN);
    Socket client = greeting();
    Socket server = greeted();

    relay.open(SEVEN);

    client.getOutputStream().write(1);
    assertThat(server.getInputStream().read()).isEqualTo(1);
  }

  @Test
  void aNewEpochResetsTheConnectionsOfTheOldOne() throws Exception {
    relay.open(SEVEN);
    Socket old = greeting();
    var _ = greeted();
    entitled.set(EIGHT.number());

    relay.open(EIGHT);

    assertEndOfStream(old);
    Socket client = connect();
    client.getOutputStream().write(1);
    assertThat(gateway.nextConnection().getInputStream().read()).isEqualTo(1);
  }

  @Test
  void withoutALeaseItDoesNotOpen() {
    assertThatThrownBy(() -> relay.open(EIGHT))
        .isInstanceOf(DriverException.class)
        .hasMessage("Relay of gateway live: no lease for epoch 8, so it stays shut");
    assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
  }

  @ParameterizedTest
  @CsvSource({"DAEMON, relay.listen", "CLUSTER, relay-port"})
  void aBusyPortIsNamedAndTriedAgainLater(Dialect file, String key) throws Exception {
    dialect = file;
    relay = relay(CHECK_SOON);
    try (ServerSocket _ =
        new ServerSocket(listen.getPort(), 1, InetAddress.getByName(listen.getHost()))) {
      assertThatThrownBy(() -> relay.open(SEVEN))
          .isInstanceOfSatisfying(
              DriverException.class,
              e -> assertThat(e.kind()).isEqualTo(DriverException.Kind.TRANSIENT))
          .hasMessage(
              "Relay of gateway live: port "
                  + listen.getPort()
                  + " is in use by another program (stop it, or change "
                  + key
                  + ")");
    }

    relay.open(SEVEN);

    assertThat(connect().isConnected()).isTrue();
  }

  /** Until a new child runs its own program, it holds a copy of each socket of this process. */
  @Test
  @SystemTier
  void itOpensAgainWhileProgramsAreBeingStarted() throws Exception {
    FutureTask<Void> programs =
        new FutureTask<>(() -> {
          for (int i = 0; i < 200; i++) {
            assertThat(new ProcessBuilder("true").start().waitFor()).isZero();
          }
          return null;
        });
    Thread starter = Thread.ofPlatform().start(programs);
    try {
      while (!programs.isDone()) {
        relay.open(SEVEN);
        relay.shut();
      }
    } finally {
      starter.join();
    }
    programs.get();
  }

  @Test
  void anAddressOfAnotherMachineIsNamed() {
    listen = HostAndPort.fromParts("192.0.2.1", listen.getPort());
    relay = relay(CHECK_SOON);

    assertThatThrownBy(() -> relay.open(SEVEN))
        .hasMessageContaining("192.0.2.1 is not an address of this machine (check relay.listen)");
  }

  @Test
  void whileTheGatewayDoesNotListenClientsAreReset() throws Exception {
    // It holds the port without listening, so that no other test can take it.
    try (Socket holder = new Socket()) {
      holder.bind(new InetSocketAddress(target.getHost(), 0));
      target = HostAndPort.fromParts(target.getHost(), holder.getLocalPort());
      AtomicLong notConnected = new AtomicLong();
      tap =
          new RelayTap() {
            @Override
            public Conversation begin() {
              return RelayTap.NONE.begin();
            }

            @Override
            public void notConnected(ByteBuffer first) {
              notConnected.incrementAndGet();
            }
          };
      relay = relay(CHECK_SOON);
      relay.open(SEVEN);

      assertEndOfStream(greeting());
      SOON.until(() -> notConnected.get() == 1);
      SOON.until(() -> relay.traffic().openConnections() == 0);
      assertThat(relay.traffic().connections()).isEqualTo(1);
    }
  }

  @Test
  void aThousandQuickConnectionsStayWithinTheLimit() throws Exception {
    relay.open(SEVEN);
    int most = 0;
    for (int i = 0; i < 1000; i++) {
      try (Socket client = new Socket()) {
        client.connect(socketAddress(), DEADLINE_MILLIS);
        client.getOutputStream().write(GREETING);
      }
      most = Math.max(most, relay.traffic().openConnections());
    }
    assertThat(most).isBetween(1, CONNECTIONS_MAX);
    SOON.until(() -> {
      gateway.closeAccepted();
      Traffic traffic = relay.traffic();
      return traffic.connections() + traffic.refusedAsFull() == 1000
          && traffic.openConnections() == 0;
    });

    for (int i = 0; i < CONNECTIONS_MAX; i++) {
      var _ = greeting();
    }
    SOON.until(() -> relay.traffic().openConnections() == CONNECTIONS_MAX);
    assertEndOfStream(greeting());
    assertThat(relay.traffic().openConnections()).isEqualTo(CONNECTIONS_MAX);
  }

  @Test
  void aClientThatWentAwayDoesNotHoldItsPlaceForEver() throws Exception {
    relay =
        relay(
            new Limits(CONNECTIONS_MAX, CHECK_SOON, Duration.ofMillis(50), Duration.ofMinutes(1)));
    relay.open(SEVEN);
    greeting().close();
    Socket server = greeted();

    assertThat(server.getInputStream().read()).isEqualTo(-1);
    SOON.until(() -> relay.traffic().openConnections() == 0);
  }

  private NettyRelay relay(Duration checkInterval) {
    return relay(
        new Limits(CONNECTIONS_MAX, checkInterval, Duration.ofMinutes(1), Duration.ofMinutes(1)));
  }

  private NettyRelay relay(Limits limits) {
    return relays.relay(
        new RelaySettings(
            LIVE,
            listen,
            /* loopback= */ false,
            target,
            ImmutableMap.of(),
            limits,
            /* explains= */ false,
            /* fenced= */ false,
            dialect,
            String::hashCode),
        tap);
  }

  private InetSocketAddress socketAddress() {
    return new InetSocketAddress(listen.getHost(), listen.getPort());
  }

  private Socket connect() throws IOException {
    Socket client = new Socket();
    clients.add(client);
    client.setSoTimeout(DEADLINE_MILLIS);
    client.connect(socketAddress(), DEADLINE_MILLIS);
    return client;
  }

  /** A client that the relay has accepted, and that has sent nothing. Needs CHECK_NEVER. */
  private Socket waiting() throws IOException {
    CompletableFuture<Void> asked = new CompletableFuture<>();
    whenAsked.set(() -> asked.complete(null));
    Socket client = connect();
    SOON.until(asked::isDone);
    return client;
  }

  /** A client that has sent its first byte. */
  private Socket greeting() throws IOException {
    Socket client = connect();
    client.getOutputStream().write(GREETING);
    return client;
  }

  /** The gateway's end of such a client, after that byte. */
  private Socket greeted() throws IOException, InterruptedException {
    Socket server = gateway.nextConnection();
    assertThat(server.getInputStream().read()).isEqualTo(GREETING);
    return server;
  }

  /** Sends as long as the other side accepts data; returns how many bytes it accepted. */
  private static long writeUntilStuck(SocketChannel client) throws IOException {
    client.configureBlocking(false);
    ByteBuffer chunk = ByteBuffer.allocate(1 << 16);
    long sent = 0;
    try (Selector selector = Selector.open()) {
      SelectionKey key = client.register(selector, SelectionKey.OP_WRITE);
      while (selector.select(500) > 0) {
        selector.selectedKeys().clear();
        sent += client.write(chunk.clear());
        assertThat(sent).as("bytes taken though nobody reads").isLessThan(256 << 20);
      }
      key.cancel();
    }
    return sent;
  }

  private boolean refused() {
    try {
      connect().close();
      return false;
    } catch (ConnectException e) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static long readUntilReset(Socket socket) {
    byte[] chunk = new byte[1 << 16];
    long received = 0;
    try {
      for (int n = 0; n >= 0; n = socket.getInputStream().read(chunk)) {
        received += n;
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("reset");
    }
    return received;
  }

  private static void writeAndClose(Socket socket, byte[] bytes) {
    try (socket) {
      socket.getOutputStream().write(bytes);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private static byte[] randomBytes(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  @Test
  void aBusyPortDoesNotCountAsItsOwnWhileItTriesToOpen() throws Exception {
    relay = relay(CHECK_SOON);
    try (ServerSocket _ =
        new ServerSocket(listen.getPort(), 1, InetAddress.getByName(listen.getHost()))) {
      Thread opening =
          Thread.ofPlatform()
              .start(
                  () -> assertThatThrownBy(() -> relay.open(SEVEN)).hasMessageContaining("in use"));
      while (!opening.join(Duration.ofMillis(10))) {
        assertThat(relay.listens()).isFalse();
      }
    }
  }
}
