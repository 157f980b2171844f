package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.FirewallMode;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.doctor.machine.ListeningSocket;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostUseTest {
  @ParameterizedTest
  @CsvSource({
    "tcp 0.0.0.0:22, inactive, NFTABLES",
    "tcp 127.0.0.1:8080, inactive, NFTABLES",
    "udp 198.51.100.1%eth0:68, inactive, NFTABLES",
    "tcp 10.77.0.1:2281, inactive, NFTABLES",
    "tcp [::]:2222, inactive, OWN_PORTS",
    "tcp 172.17.0.1:8089, inactive, OWN_PORTS",
    "udp 0.0.0.0:41641, inactive, OWN_PORTS",
    "tcp *:2222, active deny (incoming), UFW",
    "tcp *:22, active allow (incoming), OWN_PORTS"
  })
  void onlyABareMachineIsClosed(String socket, String ufw, FirewallMode mode) {
    HostUse use =
        new HostUse(ListeningSocket.parse(socket.replace(" ", " LISTEN 0 9 ")), "Status: " + ufw);
    assertThat(use.firewall(new Host("a", HostRole.PRIMARY, Optional.empty(), "10.77.0.1")))
        .isEqualTo(mode);
    assertThat(
            use.firewall(
                new Host(
                    "a",
                    HostRole.PRIMARY,
                    Optional.empty(),
                    "10.77.0.1",
                    Optional.of(FirewallMode.NONE))))
        .isEqualTo(FirewallMode.NONE);
  }
}
