package io.understudy.node.driver.relay;

import static io.understudy.node.testing.DriverWaits.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.protobuf.UnknownFieldSet;
import io.understudy.node.core.account.OrderIdEvent;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.twsapi.OrderIdKeeper;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.driver.twsapi.TwsTap;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.OrderHold;
import io.understudy.settings.gateway.Dialect;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The relay and its tap between a client of the TWS API and a gateway, while positions differ. */
@Timeout(60)
final class RefusedOrdersTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final Path CLIENTS = Path.of("../target/clients").toAbsolutePath().normalize();
  private static final String READ_ONLY = "The API interface is currently in Read-Only mode.";
  private static final String ORDER = "3|41|265598|AAPL|STK|";
  private static final String POSITIONS = "61|1|";

  private volatile boolean refuses = true;
  private volatile CompletableFuture<Void> reserved = CompletableFuture.completedFuture(null);
  private final CompletableFuture<Void> reserving = new CompletableFuture<>();
  private final List<Socket> sockets = new ArrayList<>();
  private final OrderWatch orders = new OrderWatch();
  private final OrderIdKeeper ids =
      new OrderIdKeeper(
          LIVE,
          marks -> {
            if (!reserved.isDone()) {
              reserving.complete(null);
            }
            reserved.join();
            return marks;
          },
          () -> false);
  private final NettyRelays relays =
      new NettyRelays(
          new LeaseGuard() {
            @Override
            public boolean permits(GatewayId id, Epoch epoch) {
              return true;
            }

            @Override
            public boolean refusesOrders(GatewayId id) {
              return refuses;
            }
          });
  private final int port = FreePorts.next();
  private FakeGateway gateway;
  private NettyRelay relay;

  private record Ends(Socket client, Socket server) {}

  @BeforeEach
  void open() throws Exception {
    gateway = new FakeGateway();
    relay =
        relays.relay(
            new RelaySettings(
                LIVE,
                HostAndPort.fromParts("127.0.0.1", port),
                /* loopback= */ false,
                gateway.address(),
                ImmutableMap.of(),
                Limits.of(16),
                /* explains= */ false,
                /* fenced= */ false,
                Dialect.DAEMON),
            new TwsTap(orders, ids, () -> refuses, OrderHold.NONE));
    relay.open(new Epoch(1));
  }

  @AfterEach
  void close() throws IOException {
    reserved.complete(null);
    relay.close();
    relays.close();
    ids.close();
    gateway.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "144, 3|45|41|265598|, 4\\|2\\|41\\|321\\|[^|]+\\|",
    "165, 3|41|265598|, 4\\|2\\|41\\|321\\|[^|]+\\|",
    "187, 4|1|41||, 4\\|2\\|41\\|321\\|[^|]+\\|\\|",
    "193, 4|41||||, 4\\|2\\|41\\|321\\|[^|]+\\|\\|",
    "187, 21|2|41|265598|, 4\\|2\\|41\\|321\\|[^|]+\\|\\|",
    "200, 58|||, 4\\|-1\\|321\\|[^|]+\\|\\|\\d{13}\\|",
    "200, 19|1|1|<xml/>|, 4\\|-1\\|321\\|[^|]+\\|\\|\\d{13}\\|",
    "200, 110|1|, 4\\|-1\\|321\\|[^|]+\\|\\|\\d{13}\\|",
    "200, 3|x|, 4\\|-1\\|321\\|[^|]+\\|\\|\\d{13}\\|"
  })
  void whatMayTradeIsAnsweredAndReadsPass(int version, String request, String answer)
      throws Exception {
    Ends ends = connect(version);

    send(ends.client, frame(request), frame(request), frame(POSITIONS));

    assertThat(next(ends.client)).matches(answer).contains(READ_ONLY);
    assertThat(next(ends.client)).matches(answer);
    assertThat(next(ends.server)).isEqualTo(POSITIONS);
    assertThat(orders.counts().submitted()).isZero();

    refuses = false;
    send(ends.client, frame(request));
    assertThat(next(ends.server)).isEqualTo(request);
  }

  @ParameterizedTest
  @CsvSource({"3, 41", "4, 41", "21, 41", "58, -1", "109, -1"})
  void aRequestInProtobufIsAnsweredInProtobuf(int kind, long id) throws Exception {
    Ends ends = connect(225);
    byte[] positions = binary(261);

    send(ends.client, binary(200 + kind, (byte) 8, (byte) 41), positions);

    byte[] answer = nextBytes(ends.client);
    assertThat(Ints.fromByteArray(answer)).isEqualTo(204);
    UnknownFieldSet fields =
        UnknownFieldSet.parseFrom(Arrays.copyOfRange(answer, 4, answer.length));
    assertThat(fields.getField(1).getVarintList()).containsExactly(id);
    assertThat(fields.getField(3).getVarintList()).containsExactly(321L);
    assertThat(fields.getField(4).getLengthDelimitedList().getFirst().toStringUtf8())
        .contains(READ_ONLY);
    assertThat(ends.server.getInputStream().readNBytes(8)).isEqualTo(positions);

    send(ends.client, binary(3, bytes("42|265598|")));
    assertThat(next(ends.client)).startsWith("|||\u000442|321|");
  }

  @ParameterizedTest
  @ValueSource(strings = {ORDER, "4|1|41||"})
  void aMessageThatIsHalfSentAtTheChangeIsRefusedAsAWhole(String request) throws Exception {
    refuses = false;
    Ends ends = connect(187);
    byte[] whole = frame(request);
    send(ends.client, frame(POSITIONS), Arrays.copyOf(whole, 10));
    assertThat(next(ends.server)).isEqualTo(POSITIONS);

    refuses = true;
    send(ends.client, Arrays.copyOfRange(whole, 10, whole.length), frame("49|1|"));

    assertThat(next(ends.client)).startsWith("4|2|41|321|");
    assertThat(next(ends.server)).isEqualTo("49|1|");
  }

  @Test
  void anOrderThatWaitsForItsIdAtTheChangeIsRefused() throws Exception {
    refuses = false;
    reserved = new CompletableFuture<>();
    Ends ends = connect(187);
    send(ends.client, frame(ORDER), frame(POSITIONS));
    reserving.join();
    await("the order waits").until(() -> ids.counted(OrderIdEvent.WAITED) == 1);

    refuses = true;
    reserved.complete(null);

    assertThat(next(ends.client)).startsWith("4|2|41|321|");
    assertThat(next(ends.server)).isEqualTo(POSITIONS);
  }

  @Test
  void aRefusalWaitsForTheEndOfTheGatewaysMessage() throws Exception {
    Ends ends = connect(187);
    byte[] tick = frame("1|6|7|4|180.25|100|0|");
    send(ends.server, Arrays.copyOf(tick, 12));
    assertThat(ends.client.getInputStream().readNBytes(12)).hasSize(12);
    send(ends.client, frame(POSITIONS), frame(ORDER));
    assertThat(next(ends.server)).isEqualTo(POSITIONS);

    send(ends.server, Arrays.copyOfRange(tick, 12, tick.length));

    assertThat(ends.client.getInputStream().readNBytes(tick.length - 12))
        .isEqualTo(Arrays.copyOfRange(tick, 12, tick.length));
    assertThat(next(ends.client)).startsWith("4|2|41|321|");
  }

  @Test
  void aHugeOrderIsRefusedOrNeverCompleted() throws Exception {
    Ends ends = connect(187);
    byte[] huge = frame(ORDER + "x".repeat(100_000));
    send(ends.client, huge, frame(POSITIONS));
    assertThat(next(ends.client)).startsWith("4|2|41|321|");
    assertThat(next(ends.server)).isEqualTo(POSITIONS);

    refuses = false;
    send(ends.client, Arrays.copyOf(huge, 70_000));
    assertThat(ends.server.getInputStream().readNBytes(70_000)).hasSize(70_000);
    refuses = true;
    send(ends.client, Arrays.copyOfRange(huge, 70_000, 70_010));

    assertReset(ends.server);
  }

  @Test
  void whatCannotBeClassifiedIsReset() throws Exception {
    Ends broken = connect(187);
    send(broken.client, Ints.toByteArray(-1), frame(ORDER));
    assertReset(broken.server);

    Socket early = client();
    send(early, bytes("API|"), frame("v100..187"), frame(ORDER));
    assertReset(early);
    gateway.nextConnection().close();

    refuses = false;
    Socket old = client();
    send(old, bytes("63|"));
    Socket server = gateway.nextConnection();
    sockets.add(server);
    assertThat(server.getInputStream().readNBytes(3)).isEqualTo(bytes("63|"));
    refuses = true;
    send(old, bytes(ORDER));
    assertReset(server);
  }

  /** The library reports each message that is longer or shorter than its version allows. */
  @SystemTier
  @ParameterizedTest
  @ValueSource(ints = {151, 187, 193})
  void aForeignLibraryShowsItsUserTheRefusal(int version) throws Exception {
    assumeTrue(
        Files.isDirectory(CLIENTS.resolve("node_modules/@stoqey/ib")),
        "skipped without the client: npm install --prefix " + CLIENTS + " @stoqey/ib@1.6.10");
    String program =
        """
        const { IBApi } = require('@stoqey/ib');
        const ib = new IBApi({ host: '127.0.0.1', port: %d, clientId: 7 });
        ib.on('error', (e, code, id) => console.log('error', id, code, e.message));
        ib.on('positionEnd', () => { console.log('positions'); ib.disconnect(); });
        ib.once('nextValidId', () => {
          const stock = { symbol: 'AAPL', secType: 'STK', exchange: 'SMART', currency: 'USD' };
          ib.placeOrder(41, stock, { action: 'BUY', totalQuantity: 10, orderType: 'MKT' });
          ib.cancelOrder(40);
          ib.reqPositions();
        });
        ib.connect();
        """
            .formatted(port);
    Process node =
        new ProcessBuilder("node", "-e", program)
            .directory(CLIENTS.toFile())
            .redirectErrorStream(true)
            .start();
    try (Socket server = gateway.nextConnection()) {
      assertThat(server.getInputStream().readNBytes(4)).isEqualTo(bytes("API|"));
      assertThat(next(server)).startsWith("v100..");
      send(server, frame(version + "|20260102 10:00:00 GMT|"));
      assertThat(next(server)).startsWith("71|");
      send(server, frame("9|1|1|"));
      assertThat(next(server)).isEqualTo(POSITIONS);
      send(server, frame("62|1|"));
      assertThat(node.inputReader().lines().limit(3))
          .satisfiesExactly(
              line -> assertThat(line).startsWith("error 41 321 ").contains(READ_ONLY, "positions"),
              line -> assertThat(line).startsWith("error 40 321 "),
              line -> assertThat(line).isEqualTo("positions"));
    } finally {
      node.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
    }
  }

  private Socket client() throws IOException {
    Socket client = new Socket(InetAddress.getLoopbackAddress(), port);
    client.setSoTimeout(20_000);
    sockets.add(client);
    return client;
  }

  private Ends connect(int version) throws Exception {
    Socket client = client();
    send(client, bytes("API|"), frame("v100..225"));
    Socket server = gateway.nextConnection();
    sockets.add(server);
    assertThat(server.getInputStream().readNBytes(4)).isEqualTo(bytes("API|"));
    assertThat(next(server)).isEqualTo("v100..225");
    send(server, frame(version + "|20260102 10:00:00 GMT|"));
    assertThat(next(client)).startsWith(version + "|");
    send(client, frame("71|2|7||"));
    assertThat(next(server)).isEqualTo("71|2|7||");
    return new Ends(client, server);
  }

  private static void assertReset(Socket socket) {
    assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketException.class);
  }

  private static void send(Socket socket, byte[]... parts) throws IOException {
    socket.getOutputStream().write(Bytes.concat(parts));
  }

  private static byte[] nextBytes(Socket socket) throws IOException {
    InputStream in = socket.getInputStream();
    return in.readNBytes(Ints.fromByteArray(in.readNBytes(4)));
  }

  private static String next(Socket socket) throws IOException {
    return new String(nextBytes(socket), ISO_8859_1).replace('\0', '|');
  }

  private static byte[] bytes(String text) {
    return text.replace('|', '\0').getBytes(ISO_8859_1);
  }

  private static byte[] frame(String message) {
    return Bytes.concat(Ints.toByteArray(message.length()), bytes(message));
  }

  private static byte[] binary(int kind, byte... body) {
    return Bytes.concat(Ints.toByteArray(4 + body.length), Ints.toByteArray(kind), body);
  }
}
