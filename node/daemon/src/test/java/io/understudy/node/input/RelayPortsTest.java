package io.understudy.node.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import io.understudy.simulator.ports.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class RelayPortsTest {
  @Test
  void aPortIsTakenWhileAnotherProgramListensOnIt() throws Exception {
    HostAndPort address = HostAndPort.fromParts("127.0.0.1", FreePorts.next());
    try (ServerSocket _ =
        new ServerSocket(address.getPort(), 1, InetAddress.getLoopbackAddress())) {
      assertThat(RelayPorts.isTaken(address)).isTrue();
    }
    assertThat(RelayPorts.isTaken(address)).isFalse();
  }

  @Test
  void anAddressOfATunnelThatIsDownIsNotTaken() {
    assertThat(RelayPorts.isTaken(HostAndPort.fromParts("198.51.100.1", 4001))).isFalse();
  }
}
