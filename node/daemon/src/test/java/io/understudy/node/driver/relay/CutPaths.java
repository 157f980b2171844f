package io.understudy.node.driver.relay;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.RelayTap;
import io.understudy.settings.gateway.Dialect;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The real relay with clients whose packets are dropped, and with living ones. {@link
 * LostPeersTest} runs it in a new network namespace. Prints when the gateway saw each cut
 * connection end.
 */
final class CutPaths {
  private static final Duration NEVER = Duration.ofDays(1);
  private static final Duration TICK = Duration.ofMillis(1);

  /** A connection, and when the gateway saw it end. */
  private record Path(String name, Socket client, Socket server, CompletableFuture<Long> end) {}

  private final ServerSocket gateway;
  private int clients;

  private CutPaths(ServerSocket gateway) {
    this.gateway = gateway;
  }

  public static void main(String[] arguments) throws Exception {
    assertThat(NetworkInterface.getByName("lo")).as("an address in a new namespace").isNull();
    run("ip", "link", "set", "lo", "up");
    try (ServerSocket gateway = new ServerSocket(5000, 8, InetAddress.getLoopbackAddress());
        NettyRelays relays = new NettyRelays((_, _) -> true);
        NettyRelay relay =
            relays.relay(
                new RelaySettings(
                    new GatewayId("live"),
                    HostAndPort.fromParts("127.0.0.1", 4001),
                    false,
                    HostAndPort.fromParts("127.0.0.1", 5000),
                    ImmutableMap.of(),
                    Limits.of(16),
                    false,
                    /* fenced= */ false,
                    Dialect.DAEMON,
                    String::hashCode),
                RelayTap.NONE)) {
      relay.open(new Epoch(1));
      new CutPaths(gateway).play();
      assertThat(relay.traffic().lost()).isEqualTo(4);
    }
  }

  private void play() throws Exception {
    // These two never read. Their windows close at once, and bit by bit.
    Path flooded = connect("flooded", Duration.ZERO, TICK, 65_536);
    Path ticked = connect("ticked", Duration.ZERO, TICK, 40);
    Path idle = connect("idle", NEVER, NEVER, 1);
    Path healed = connect("healed", Duration.ZERO, Duration.ofMillis(100), 40);
    List<Path> lost =
        List.of(
            connect("quiet", NEVER, NEVER, 1),
            connect("one message a second", Duration.ZERO, Duration.ofSeconds(1), 40),
            connect("a stream", Duration.ofSeconds(1), TICK, 4_096),
            connect("quiet, then data", Duration.ofSeconds(18), Duration.ofSeconds(1), 40));
    long cut = System.nanoTime();
    drop("lost", lost);
    drop("healed", List.of(healed));
    Thread.sleep(Duration.ofSeconds(8));
    run("nft", "delete table ip healed");
    for (Path path : lost) {
      long end = path.end().get(2, TimeUnit.MINUTES);
      System.out.printf("%s: ended after %.1f s%n", path.name(), (end - cut) / 1e9);
    }
    // As long again as it took to find the lost ones.
    Thread.sleep(Duration.ofNanos(System.nanoTime() - cut));
    for (Path living : List.of(flooded, ticked, idle, healed)) {
      assertThat(living.end()).as(living.name()).isNotDone();
    }
    assertThat(flooded.client().getInputStream().readNBytes(20 << 20)).hasSize(20 << 20);
  }

  /** The gateway sends messages of that size, the first after a pause. */
  private Path connect(String name, Duration first, Duration interval, int size)
      throws IOException {
    Socket client = new Socket("127.0.0.1", 4001, InetAddress.ofLiteral("127.0.1." + ++clients), 0);
    client.getOutputStream().write('A');
    Socket server = gateway.accept();
    server.setTcpNoDelay(true);
    Path path = new Path(name, client, server, new CompletableFuture<>());
    untilTheEnd(path, () -> server.getInputStream().readAllBytes());
    untilTheEnd(
        path,
        () -> {
          for (Duration pause = first; ; pause = interval) {
            Uninterruptibles.sleepUninterruptibly(pause);
            server.getOutputStream().write(new byte[size]);
          }
        });
    return path;
  }

  private interface Talking {
    void run() throws IOException;
  }

  private static void untilTheEnd(Path path, Talking talking) {
    Thread.startVirtualThread(() -> {
      try {
        talking.run();
      } catch (IOException _) {
        // The relay has reset the connection.
      }
      path.end().complete(System.nanoTime());
    });
  }

  private static void drop(String table, List<Path> paths) throws Exception {
    StringBuilder rules =
        new StringBuilder(
            "add table ip T; add chain ip T c { type filter hook input priority 0; };");
    for (Path path : paths) {
      String address = path.client().getLocalAddress().getHostAddress();
      rules.append("add rule ip T c ip saddr %s drop;".formatted(address));
      rules.append("add rule ip T c ip daddr %s drop;".formatted(address));
    }
    run("nft", rules.toString().replace("T", table));
  }

  private static void run(String... command) throws Exception {
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }
}
