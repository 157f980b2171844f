package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.DriverNeeds;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys of a gateway that work only if the unit, the container and the doctor follow them. */
final class GatewayNeedsTest {
  private static final ClusterFile OWN_PROGRAMS =
      Clusters.withGateway(
          """
          second-factor: totp, client-portal: {java: /srv/jre/bin/java,
            browser: {binary: /opt/google/chrome/chrome, driver: /opt/chromedriver}}
          """);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-Xmx2g | 1280",
        "-Xmx4g, -Xmx1024M | 256",
        "-Xmx1048576k | 256",
        "-Xmx1073741824 | 256",
        "-Xmx512m | 0",
        "-Da=-Xmx2g | 0"
      })
  void aLargerHeapRaisesTheMemoryLimit(String options, int more) {
    ClusterFile cluster =
        Clusters.withGateway(
            Clusters.IB_GATEWAY + ", ib-gateway: {java-options: [" + options + "]}");

    assertThat(NodeUnit.memory(cluster))
        .isEqualTo(NodeUnit.memory(Clusters.withGateway(Clusters.IB_GATEWAY)) + more);
  }

  @Test
  void systemdWaitsForALongLogout() {
    assertThat(NodeUnit.stop(Clusters.MAIN)).isEqualTo(Duration.ofMillis(22_500));
    assertThat(
            NodeUnit.stop(
                Clusters.withGateway("second-factor: totp, timings: {logout-timeout: 1m}")))
        .isEqualTo(Duration.ofMillis(72_500));
  }

  @Test
  void onlyAPasskeyOpensSecurityKeysToTheUnit() {
    ClusterFile totp = Clusters.withGateway(Clusters.IB_GATEWAY);
    ClusterFile passkey = Clusters.withGateway("driver: ib-gateway, second-factor: passkey");

    assertThat(unit(totp)).contains("PrivateDevices=yes\n").doesNotContain("DeviceAllow");
    assertThat(unit(passkey))
        .contains("DevicePolicy=closed\n", "DeviceAllow=char-hidraw rw\n")
        .doesNotContain("PrivateDevices");
    assertThat(NodeUnit.memory(passkey)).isEqualTo(NodeUnit.memory(totp) + 600);
    assertThatThrownBy(() -> Clusters.withGateway("second-factor: passkey"))
        .hasMessageContaining("passkey needs the driver ib-gateway");
  }

  @ParameterizedTest
  @CsvSource({"totp", "passkey"})
  void ibGatewayGetsAVncServer(String factor) {
    ClusterFile cluster = Clusters.withGateway("driver: ib-gateway, second-factor: " + factor);

    assertThat(DriverNeeds.of(cluster.gateways().values().asList().getFirst()).programs())
        .contains(DriverNeeds.VNC_SERVER);
  }

  private static String unit(ClusterFile cluster) {
    return Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA).files().stream()
        .filter(file -> file.target().endsWith("/" + NodeUnit.NAME))
        .findFirst()
        .orElseThrow()
        .content();
  }

  @Test
  void theOperatorsOwnProgramsAreCheckedButNotInstalled() {
    assertThat(DriverNeeds.of(OWN_PROGRAMS.gateways().values().asList().getFirst()).programs())
        .containsExactly(
            new DriverNeeds.Program("/opt/google/chrome/chrome", ""),
            new DriverNeeds.Program("/opt/chromedriver", ""),
            new DriverNeeds.Program("/srv/jre/bin/java", ""));
  }

  @Test
  void aContainerSeesTheOperatorsOwnPrograms() {
    assertThat(OWN_PROGRAMS.gateways().values().stream().flatMap(ComposeFile::folders))
        .containsExactly(
            "/opt/clientportal.gw", "/opt/google/chrome", "/opt/chromedriver", "/srv/jre");
    assertThat(
            Clusters.withGateway(Clusters.IB_GATEWAY).gateways().values().stream()
                .flatMap(ComposeFile::folders))
        .containsExactly("/opt/ibgateway", "/usr/local/i4j_jres");
  }

  @Test
  void aDollarSignInAPathIsNoVariableOfCompose() {
    ClusterFile cluster =
        Clusters.withGateway(Clusters.IB_GATEWAY + ", ib-gateway: {java: /srv/$HOME/bin/java}");

    assertThat(Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA).compose())
        .contains("- \"/srv/$$HOME:/srv/$$HOME:ro\"\n");
  }
}
