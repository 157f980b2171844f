package io.understudy.node.driver.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PreferredServersTest {
  private static final int LOCAL = 1;
  private static final int SECOND = 2;
  private static final int THIRD = 3;

  private final Set<Integer> silentHosts = new HashSet<>();
  private final PreferredServers servers =
      new PreferredServers(
          "127.0.0.1:1,127.0.0.1:2,127.0.0.1:3",
          Duration.ofSeconds(6),
          server -> !silentHosts.contains(server.getPort()));

  @AfterEach
  void theClientTakesTheInterruptForTheEndOfItsPause() {
    boolean _ = Thread.interrupted();
  }

  /** As the client's thread, which takes the interrupt. */
  private int next() {
    int port = servers.next(0).getPort();
    boolean _ = Thread.interrupted();
    return port;
  }

  @Test
  void theFirstServerIsAskedFirstAndTheOthersWhenItIsNotThere() {
    assertThat(next()).isEqualTo(LOCAL);
    assertThat(next()).isEqualTo(SECOND);
    assertThat(next()).isEqualTo(THIRD);
    assertThat(next()).isEqualTo(LOCAL);
  }

  @Test
  void aServerThatEndedTheConnectionIsAskedAgainForItMayBeElecting() {
    assertThat(next()).isEqualTo(LOCAL);
    servers.onConnected();
    assertThat(next()).isEqualTo(LOCAL);
    assertThat(next()).isEqualTo(LOCAL);
  }

  @Test
  void aSilentServerIsLeftForTheNextOneAndPreferredAgainLater() {
    assertThat(next()).isEqualTo(LOCAL);
    servers.onConnected();
    servers.leave();
    assertThat(next()).isEqualTo(SECOND);
    servers.onConnected();
    servers.leave();
    assertThat(next()).isEqualTo(LOCAL);
  }

  @Test
  void aServerWhoseHostIsSilentIsPassedOver() {
    assertThat(next()).isEqualTo(LOCAL);
    servers.onConnected();
    silentHosts.add(SECOND);
    servers.leave();
    assertThat(next()).isEqualTo(THIRD);
  }

  @Test
  void whenAllOtherHostsAreSilentTheServerThatWasLeftIsAskedAgain() {
    assertThat(next()).isEqualTo(LOCAL);
    servers.onConnected();
    silentHosts.addAll(Set.of(SECOND, THIRD));
    servers.leave();
    assertThat(next()).isEqualTo(LOCAL);
  }

  @Test
  void theSilentServerThatWasLeftIsPassedOverWhileTheOthersElect() {
    assertThat(next()).isEqualTo(LOCAL);
    assertThat(next()).isEqualTo(SECOND);
    servers.onConnected();
    silentHosts.add(SECOND);
    servers.leave();
    List<Integer> asked = new ArrayList<>();
    // Each takes a pause, so the client stays with the first one for at most ten of them.
    for (int i = 0; i < 16; i++) {
      asked.add(next());
    }
    assertThat(asked).containsOnly(LOCAL, THIRD);
  }

  @Test
  void whenNoServerRespondsInTimeTheOneThatCannotBeCutOffIsAsked() {
    assertThat(next()).isEqualTo(LOCAL);
    servers.onConnected();
    silentHosts.addAll(Set.of(LOCAL, SECOND, THIRD));
    servers.leave();
    assertThat(next()).isEqualTo(LOCAL);
  }

  @Test
  @SystemTier
  void aFrozenServerIsPassedOverAlthoughItsPortOpens() throws Exception {
    try (ServerSocket frozen = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        TestingServer running = TestServers.server()) {
      PreferredServers real =
          new PreferredServers(
              "127.0.0.1:1,127.0.0.1:%d,127.0.0.1:%d"
                  .formatted(frozen.getLocalPort(), running.getPort()),
              Duration.ofSeconds(30));
      assertThat(real.next(0).getPort()).isEqualTo(LOCAL);
      real.onConnected();
      real.leave();
      int chosen = real.next(0).getPort();
      boolean _ = Thread.interrupted();
      assertThat(chosen).isEqualTo(running.getPort());
    }
  }

  @Test
  void afterALossTheClientIsHurriedAndBeforeTheFirstConnectionItIsNot() {
    assertThat(servers.next(0).getPort()).isEqualTo(LOCAL);
    assertThat(Thread.interrupted()).isFalse();
    servers.onConnected();
    assertThat(servers.next(0).getPort()).isEqualTo(LOCAL);
    assertThat(Thread.interrupted()).isTrue();
  }
}
