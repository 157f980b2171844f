package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoginServerTest {
  @Test
  void aProbeThatAlwaysFailsObjectsToOneLoginOnly() {
    HostAndPort closed = HostAndPort.fromParts("127.0.0.1", FreePorts.next());
    LoginServer server = new LoginServer(() -> Optional.of(closed), () -> Reachability.UP);

    assertThat(server.objection().map(LoginResult::kind)).contains(LoginResult.Kind.IBKR_AWAY);
    assertThat(server.objection()).isEmpty();
    assertThat(server.objection()).isEmpty();
  }

  @Test
  void anAcceptedLoginReplacesTheProbeForAWhileButNotBeforeTheNextLogin() {
    HostAndPort closed = HostAndPort.fromParts("127.0.0.1", FreePorts.next());
    LoginServer server = new LoginServer(() -> Optional.of(closed), () -> Reachability.UP);
    assertThat(server.objection()).isPresent();

    server.acceptedLogin(Duration.ofHours(1));
    assertThat(server.reach()).isEqualTo(Reachability.UP);
    assertThat(server.objection().map(LoginResult::kind)).contains(LoginResult.Kind.IBKR_AWAY);

    server.acceptedLogin(Duration.ZERO);
    assertThat(server.reach()).isEqualTo(Reachability.UNREACHABLE);
  }

  @Test
  void aServerOutOfReachFailsWithoutDisconnecting() {
    HostAndPort closed = HostAndPort.fromParts("127.0.0.1", FreePorts.next());
    LoginServer server = new LoginServer(() -> Optional.of(closed), () -> Reachability.UP);

    assertThat(server.fails()).isTrue();
    assertThat(server.disconnects()).isFalse();

    server.acceptedLogin(Duration.ofHours(1));
    assertThat(server.fails()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"UP, false", "OUTAGE, true", "UNREACHABLE, false"})
  void theWebApiStandsInUntilTheProgramHasNamedItsServer(Reachability webApi, boolean objects) {
    LoginServer server = new LoginServer(Optional::empty, () -> webApi);

    assertThat(server.reach()).isEqualTo(webApi);
    assertThat(server.objection().isPresent()).isEqualTo(objects);
    assertThat(server.objection()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"UP, UP", "OUTAGE, OUTAGE", "UNREACHABLE, UP"})
  void theWebApiShowsAnOutageInWhichTheServerAcceptsConnections(
      Reachability webApi, Reachability seen) throws IOException {
    try (ServerSocket open = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      HostAndPort address =
          HostAndPort.fromParts(open.getInetAddress().getHostAddress(), open.getLocalPort());
      LoginServer server = new LoginServer(() -> Optional.of(address), () -> webApi);

      assertThat(server.reach()).isEqualTo(seen);
      assertThat(server.objection()).isEmpty();
    }
  }
}
