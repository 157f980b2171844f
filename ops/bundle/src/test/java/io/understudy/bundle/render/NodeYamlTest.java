package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.Log;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NodeYamlTest {
  private static String config(ClusterFile cluster) {
    return Rendered.file(
        Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA), NodeYaml.CONFIG);
  }

  @Test
  void howTheDaemonLogsIsToldToEveryNode() {
    assertThat(config(Clusters.with(new Log(Log.Format.JSON, Log.Level.WARN))))
        .contains("\nlog: {format: json, level: warn}\n");
  }

  @Test
  void theServerOnItsOwnHostIsTheFirstForEachNode() {
    assertThat(
            Rendered.file(
                Rendered.bundle(Clusters.MAIN, Materials.STEADY, Clusters.BETA), NodeYaml.CONFIG))
        .contains("connect: \"10.77.0.2:2281,10.77.0.1:2281,10.77.0.3:2281\"\n");
  }

  @Test
  void whatTheDaemonDoesByItselfIsNotTold() {
    assertThat(config(Clusters.with(Log.DEFAULT))).doesNotContain("log:");
  }

  @Test
  void columnsAndTolerancesAreToldWhereTheyAreNamed() {
    assertThat(config(Clusters.MAIN))
        .containsOnlyOnce("columns:")
        .containsOnlyOnce("tolerance:")
        .contains("\n      columns: {\"account\": \"the \\\"account\\\"\"}\n")
        .contains("\n      tolerance: {\"default\": 0, \"CASH\": 0.01}\n");
  }

  @Test
  void ibGatewayHasASectionOfItsOwn() {
    assertThat(
            config(
                Clusters.with(
                    new Gateway.IbGateway(
                        "/opt/ibgateway",
                        Optional.empty(),
                        Optional.of("IB Key"),
                        false,
                        Optional.empty(),
                        Optional.empty()))))
        .contains("    driver: ib-gateway\n")
        .contains("\n    ib-gateway:\n      program: \"/opt/ibgateway\"\n")
        .contains("\n      display: /usr/bin/Xvfb\n      listen-port: 5000\n")
        .contains("\n      device: \"IB Key\"\n")
        .contains("\n      node-addresses: {\"alpha\": \"")
        .doesNotContain("client-portal");
  }

  @Test
  void keysTakeThePlaceOfAProgram() {
    assertThat(config(Clusters.with(new Gateway.WebApi(Optional.empty(), true, true, true))))
        .contains("    driver: web-api\n")
        .contains(
            """
                web-api:
                  keys: /run/credentials/understudyd.service/live-keys
                  listen-port: 5000
                  client-token-file: /run/credentials/understudyd.service/live-client-token
                  public-address: "198.51.100.1"
                  certificate: /etc/understudy/tls/relay.crt
            """)
        .doesNotContain("password-file", "second-factor", "sign-query", "client-portal");
  }
}
