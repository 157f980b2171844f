package io.understudy.node.driver.relay;

import static io.understudy.node.driver.relay.Sockets.assertEndOfStream;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import com.google.common.primitives.Bytes;
import io.netty.buffer.ByteBufUtil;
import io.understudy.node.config.ConfigFixture;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Route;
import io.understudy.node.spi.RelayTap;
import io.understudy.settings.gateway.Dialect;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An old instance of the engine on a standby tries each address that it may have kept. Addresses of
 * loopback stand for those of the tunnel. With {@code rest}, a standby's relay stays open to
 * explain.
 */
@Timeout(60)
final class EngineFenceTest {
  private static final String LEADER = "127.0.0.11";
  private static final String STANDBY = "127.0.0.12";
  private static final String TRADING_HOST = "127.0.0.20";
  private static final String CONTAINER = "127.0.18.2";
  private static final NodeId OTHER = new NodeId("other");
  private static final Epoch SEVEN = new Epoch(7);
  private static final byte[] ORDER = "order".getBytes(UTF_8);
  private static final byte[] MARKED =
      Bytes.concat(ByteBufUtil.getBytes(ProxyHeader.empty()), ORDER);

  private final NettyRelays relays = new NettyRelays((_, _) -> true);
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final FakeGateway gateway = new FakeGateway();
  private final FakeGateway standbysEndpoint = new FakeGateway();
  private final int leaderPort = FreePorts.next();
  private final int standbyPort = FreePorts.next();

  EngineFenceTest() throws IOException {}

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
    relays.close();
    gateway.close();
    standbysEndpoint.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noAddressOfAStandbyLeadsToTheLeaderEvenWithARoute(boolean rest) throws Exception {
    NettyRelay leader = leader(LEADER, STANDBY, rest);
    standby(rest, /* fenced= */ true);

    for (String from : List.of(STANDBY, CONTAINER)) {
      for (String to : List.of(STANDBY, RelaySettings.LOOPBACK)) {
        for (byte[] first : List.of(ORDER, MARKED)) {
          if (rest) {
            var _ = send(from, to, standbyPort, first);
            assertThat(standbysEndpoint.nextConnection().getInputStream().readNBytes(MARKED.length))
                .isEqualTo(MARKED);
          } else {
            assertThatThrownBy(() -> send(from, to, standbyPort, first))
                .isInstanceOf(ConnectException.class);
          }
        }
      }
    }

    assertThat(leader.traffic().connections() + leader.traffic().refusedAsFenced()).isZero();
  }

  /** The header names a host that may trade. A masqueraded container has its node's address. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLeaderResetsWhatComesFromTheOtherNodesHost(boolean rest) throws Exception {
    NettyRelay leader = leader(LEADER, STANDBY, rest);
    InetSocketAddress named = new InetSocketAddress(TRADING_HOST, 50_000);
    byte[] forged =
        Bytes.concat(ByteBufUtil.getBytes(ProxyHeader.naming(named, String::hashCode)), ORDER);

    for (byte[] first : List.of(ORDER, MARKED, forged)) {
      assertEndOfStream(send(STANDBY, LEADER, leaderPort, first));
    }

    assertThat(leader.traffic().refusedAsFenced()).isEqualTo(3);
    assertThat(leader.traffic().connections()).isZero();
  }

  @Test
  void theLeaderResetsWhatAStandbyWithAnOlderConfigurationPassesOn() throws Exception {
    NettyRelay leader = leader(LEADER, STANDBY, /* rest= */ false);
    standby(/* rest= */ false, /* fenced= */ false);

    assertEndOfStream(send(STANDBY, STANDBY, standbyPort, ORDER));

    assertThat(leader.traffic().refusedAsFenced()).isEqualTo(1);
    assertThat(leader.traffic().connections()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {LEADER, RelaySettings.LOOPBACK, CONTAINER, TRADING_HOST})
  void theLeadersOwnEngineAndATradingHostPass(String from) throws Exception {
    var _ = leader(LEADER, STANDBY, /* rest= */ false);

    var _ = send(from, LEADER, leaderPort, ORDER);

    assertThat(gateway.nextConnection().getInputStream().readNBytes(5)).isEqualTo(ORDER);
  }

  @ParameterizedTest
  @ValueSource(strings = {LEADER, RelaySettings.LOOPBACK})
  void nodesThatShareAnAddressDoNotRefuseTheirOwnEngine(String address) throws Exception {
    var _ = leader(address, address, /* rest= */ false);

    var _ = send(address, address, leaderPort, ORDER);

    assertThat(gateway.nextConnection().getInputStream().readNBytes(5)).isEqualTo(ORDER);
  }

  @Test
  void onlyAGatewayThatDeclaresAnEngineIsFenced(@TempDir Path folder) throws Exception {
    ConfigFixture files = ConfigFixture.create(folder);
    assertThat(fenced(files.load(ConfigFixture.MINIMAL))).isFalse();
    assertThat(fenced(files.load(ConfigFixture.MINIMAL + "    engine: {socket: engine.socket}\n")))
        .isTrue();
  }

  private static boolean fenced(NodeConfig config) {
    return RelaySettings.of(
            Iterables.getOnlyElement(config.gateways().values()), 5000, String::hashCode)
        .fenced();
  }

  private NettyRelay leader(String own, String other, boolean rest) throws Exception {
    NettyRelay relay =
        relay(
            HostAndPort.fromParts(own, leaderPort),
            new InetSocketAddress(other, standbyPort),
            gateway,
            rest,
            /* fenced= */ true);
    relay.open(SEVEN);
    return relay;
  }

  private void standby(boolean rest, boolean fenced) throws Exception {
    relay(
            HostAndPort.fromParts(STANDBY, standbyPort),
            new InetSocketAddress(LEADER, leaderPort),
            standbysEndpoint,
            rest,
            fenced)
        .passOn(Optional.of(new Route(OTHER, SEVEN, LEADER + ":" + leaderPort)));
  }

  private NettyRelay relay(
      HostAndPort listen,
      InetSocketAddress peer,
      FakeGateway target,
      boolean rest,
      boolean fenced) {
    NettyRelay relay =
        relays.relay(
            new RelaySettings(
                new GatewayId("live"),
                listen,
                /* loopback= */ true,
                target.address(),
                ImmutableMap.of(OTHER, peer),
                Limits.of(16),
                /* explains= */ rest,
                fenced,
                Dialect.CLUSTER,
                String::hashCode),
            RelayTap.NONE);
    opened.add(relay);
    return relay;
  }

  private Socket send(String from, String to, int port, byte[] first) throws IOException {
    Socket client = new Socket(InetAddresses.forString(to), port, InetAddresses.forString(from), 0);
    opened.add(client);
    client.setSoTimeout(10_000);
    client.getOutputStream().write(first);
    return client;
  }
}
