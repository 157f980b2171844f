package io.understudy.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.lab.cluster.Differences.Difference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DifferencesTest {
  private static final String INSTALLED =
      """
      state-directory: /var/lib/understudy
      tunnel-socket: /run/understudy-tunnel.socket
      coordination:
        connect: "10.77.0.1:2281,10.77.0.2:2281,10.77.0.3:2281"
        session-timeout: 6s
      http: {listen: ["10.77.0.1:7480"]}
      gateways:
        live:
          password-file: /run/credentials/live-password
          client-portal:
            listen-port: 5000
            browser: {engine: chromium}
            certificate: /etc/relay.crt
        paper:
          client-portal: {listen-port: 5001}
      """;

  private final YamlTree used = YamlTree.parse(INSTALLED);

  @Test
  void otherAddressesAndPathsAreNoDifference() {
    used.set("state-directory", "/tmp/state");
    used.remove("tunnel-socket");
    used.set("coordination.connect", "127.0.0.1:1,127.0.0.1:2,127.0.0.1:3");
    used.set("gateways.live.password-file", "/tmp/password");
    used.set("gateways.live.client-portal.listen-port", 20_000);

    assertThat(differences().lines())
        .containsExactly(
            Differences.CONDITIONS,
            "The nodes have the settings of an installed cluster; only addresses and paths differ.");
    assertThat(differences().toJson()).isEmpty();
  }

  @Test
  void aChangedValueIsShownWithTheInstalledOne() {
    used.set("coordination.session-timeout", "9s");
    used.set("gateways.live.client-portal.browser.engine", "htmlunit");

    assertThat(differences().lines())
        .endsWith(
            "Besides addresses and paths, these settings differ from an installed cluster:",
            "- coordination.session-timeout: 9s (installed: 6s)",
            "- client-portal.browser.engine: htmlunit (installed: chromium)");
  }

  @Test
  void anyAddedKeyIsFound() {
    used.set("lease.renew-interval", "1s");

    assertThat(differences().toJson())
        .hasToString(
            "[{\"setting\":\"lease.renew-interval\",\"used\":\"1s\",\"installed\":\"the default\"}]");
  }

  @Test
  void aPathThatIsLeftOutIsADifference() {
    used.remove("gateways.live.client-portal.certificate");

    assertThat(differences().all())
        .containsExactly(new Difference("client-portal.certificate", "not set", "/etc/relay.crt"));
  }

  @Test
  void fewerServersAreADifference() {
    used.set("coordination.connect", "127.0.0.1:1");

    assertThat(differences().all())
        .containsExactly(new Difference("coordination.connect", "1 server", "3 servers"));
  }

  @Test
  void gatewaysThatDifferAlikeHaveOneEntry() {
    used.set("gateways.live.client-portal.pre-submit-delay", "0ms");
    used.set("gateways.paper.client-portal.pre-submit-delay", "0ms");

    assertThat(differences().all())
        .containsExactly(new Difference("client-portal.pre-submit-delay", "0ms", "the default"));
  }

  @Test
  void theTimingsOfServersAreCompared(@TempDir Path directory) throws IOException {
    Path installed =
        Files.writeString(directory.resolve("installed"), "tickTime=500\nsyncLimit=3\ndataDir=/a");
    Path other =
        Files.writeString(directory.resolve("used"), "tickTime=2000\nsyncLimit=3\ndataDir=/b");

    assertThat(Differences.ofServer(installed, other).all())
        .containsExactly(new Difference("ZooKeeper's tickTime", "2000", "500"));
  }

  /** Through the text, as the daemon gets it. */
  private Differences differences() {
    return Differences.ofDaemon(YamlTree.parse(INSTALLED), YamlTree.parse(used.text()));
  }
}
