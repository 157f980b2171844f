package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.bundle.cluster.FirewallMode;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.doctor.machine.ListeningSocket;
import io.understudy.settings.ConfigException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostUseTest {
  private static final String FILE =
      """
      cluster: main
      tunnel: {subnet: 10.77.0.0/24}
      hosts: {a: {role: primary, endpoint: "192.0.2.1:51820", address: 10.77.0.1}}
      gateways: {live: {driver: web-api, mode: live, relay-port: 4001}}
      operators: {anna: {role: operator, host: a}}
      """;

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
        new HostUse(
            ListeningSocket.parse(socket.replace(" ", " LISTEN 0 9 ")),
            "Status: " + ufw,
            ImmutableMap.of(),
            ImmutableList.of());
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

  /**
   * @param own the port of the interface wg0
   */
  private static List<String> conflicts(String file, String sockets, String files, String own)
      throws ConfigException {
    ClusterFile cluster = ClusterFileEditor.check(file, "");
    HostTools host =
        command ->
            switch (String.join(" ", command).replaceFirst(" -.*", "")) {
              case "ss" -> Optional.of(sockets);
              case "test" -> Optional.of("").filter(_ -> files.contains(command[2]));
              case "sh" -> Optional.of(files);
              case "wg show wg0 listen-port" -> Optional.of(own).filter(port -> !port.isEmpty());
              default -> Optional.empty();
            };
    return HostUse.of(host).conflicts(cluster, cluster.nodes().getFirst());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          udp UNCONN 0 0 0.0.0.0:51820 *:*                            | ''                                          | 51820, which another tunnel
          udp UNCONN 0 0 *:51820 *:* users:(("wireguard-go",pid=7))   | ''                                          | 51820, which wireguard-go
          udp UNCONN 0 0 [::]:51821 *:* users:(("docker-proxy",pid=7)) | ''                                         | 51821, which docker-proxy
          ''                                                          | /etc/wireguard/home.conf:ListenPort = 51820 | 51820, which /etc/wireguard/home.conf
          """)
  void aTakenPortOfWireGuardIsNamedWithAnEndpointThatIsFree(
      String sockets, String files, String named) throws Exception {
    assertThat(conflicts(FILE, sockets, files, ""))
        .singleElement()
        .asString()
        .contains("UDP port " + named, "hosts.a.endpoint in cluster.yaml to \"192.0.2.1:51822\"");

    assertThat(conflicts(FILE.replace("51820", "51822"), sockets, files, "")).isEmpty();
  }

  @Test
  void theTunnelOfAnInterruptedInstallationHidesOnlyItsOwnPort() throws Exception {
    String ours = "/etc/wireguard/wg0.conf:ListenPort = 51820";
    String socket = "udp UNCONN 0 0 0.0.0.0:51820 *:*";

    assertThat(conflicts(FILE, socket, ours, "51820")).isEmpty();
    assertThat(conflicts(FILE, "", ours, "")).isEmpty();
    assertThat(conflicts(FILE, socket, ours, "")).hasSize(1);
  }

  @Test
  void aTunnelWhoseFileAloneWasRenamedIsNotTakenOver() throws Exception {
    assertThat(conflicts(FILE, "", "/etc/wireguard/home.conf:ListenPort=4500", "4500"))
        .singleElement()
        .asString()
        .startsWith("your tunnel still runs as wg0");
  }
}
