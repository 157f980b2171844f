package io.understudy.node.driver.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.twsapi.AdmissionWatch;
import io.understudy.node.driver.twsapi.BacklogMemory;
import io.understudy.node.driver.twsapi.OrderIdKeeper;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.driver.twsapi.RequestAllowance;
import io.understudy.node.driver.twsapi.TwsTap;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.OrderHold;
import io.understudy.settings.gateway.Dialect;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The real relay and its tap, between a client and a gateway that a test plays. */
abstract class TappedRelay {
  static final GatewayId LIVE = new GatewayId("live");
  static final int PER_SECOND = 50;

  volatile OrderHold hold = OrderHold.NONE;
  volatile boolean refuses;
  volatile CompletableFuture<Void> reserved = CompletableFuture.completedFuture(null);
  final CompletableFuture<Void> reserving = new CompletableFuture<>();
  final List<Socket> sockets = new ArrayList<>();
  final OrderWatch orders = new OrderWatch();
  final OrderIdKeeper ids =
      new OrderIdKeeper(
          LIVE,
          marks -> {
            if (!reserved.isDone()) {
              reserving.complete(null);
            }
            reserved.join();
            return marks;
          },
          () -> false,
          false);
  final NettyRelays relays =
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
  final int port = FreePorts.next();
  FakeGateway gateway;
  NettyRelay relay;

  record Ends(Socket client, Socket server) {}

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
                Dialect.DAEMON,
                String::hashCode),
            new TwsTap(
                orders,
                ids,
                () -> refuses,
                () -> hold.hold(),
                new RequestAllowance(PER_SECOND),
                new BacklogMemory(),
                new AdmissionWatch()));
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

  Socket client() throws IOException {
    Socket client = new Socket(InetAddress.getLoopbackAddress(), port);
    client.setSoTimeout(20_000);
    sockets.add(client);
    return client;
  }

  Ends connect(int version) throws Exception {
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

  static void send(Socket socket, byte[]... parts) throws IOException {
    socket.getOutputStream().write(Bytes.concat(parts));
  }

  static byte[] nextBytes(Socket socket) throws IOException {
    InputStream in = socket.getInputStream();
    return in.readNBytes(Ints.fromByteArray(in.readNBytes(4)));
  }

  static String next(Socket socket) throws IOException {
    return new String(nextBytes(socket), ISO_8859_1).replace('\0', '|');
  }

  static byte[] bytes(String text) {
    return text.replace('|', '\0').getBytes(ISO_8859_1);
  }

  static byte[] frame(String message) {
    return Bytes.concat(Ints.toByteArray(message.length()), bytes(message));
  }

  static byte[] status(int id, String word) {
    return frame("3|" + id + "|" + word + "|0|1|0|900|0|0|7||0|");
  }

  static byte[] binary(int kind, byte... body) {
    return Bytes.concat(Ints.toByteArray(4 + body.length), Ints.toByteArray(kind), body);
  }
}
