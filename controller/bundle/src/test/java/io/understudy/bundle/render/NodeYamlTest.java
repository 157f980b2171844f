package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Log;
import org.junit.jupiter.api.Test;

final class NodeYamlTest {
  private static String config(ClusterFile cluster) {
    return Rendered.file(
        Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA), NodeYaml.CONFIG);
  }

  @Test
  void howTheDaemonLogsIsToldToEveryNode() {
    assertThat(config(Clusters.with(new Log(Log.Format.JSON, Log.Level.WARN))))
        .contains("\nlog:\n  format: json\n  level: warn\n");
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
        .contains("\n      columns:\n        account: \"the \\\"account\\\"\"\n")
        .contains("\n      tolerance:\n        default: 0\n        \"CASH\": 0.01\n");
  }

  @Test
  void ibGatewayHasASectionOfItsOwn() {
    assertThat(config(Clusters.withGateway(Clusters.IB_GATEWAY + ", ib-gateway: {device: IB Key}")))
        .contains("    driver: ib-gateway\n")
        .contains(
            """
                ib-gateway:
                  program: /opt/ibgateway
                  listen-port: 5000
                  device: "IB Key"
                  node-addresses:
                    alpha: "198.51.100.1"
                    beta: "2001:db8::2"
            """)
        .doesNotContain("client-portal");
  }

  @Test
  void keysTakeThePlaceOfAProgram() {
    assertThat(config(Clusters.withGateway(Clusters.WEB_API)))
        .contains("    driver: web-api\n")
        .contains(
            """
                web-api:
                  keys: /run/credentials/understudyd.service/live-keys
                  listen-port: 5000
                  certificate: /etc/understudy/tls/relay.crt
                  key: /etc/understudy/tls/relay.key
                  client-token-file: /run/credentials/understudyd.service/live-client-token
                  public-address: "198.51.100.1"
                relay:
            """)
        .doesNotContain("password-file", "second-factor", "sign-query", "client-portal");
  }

  @Test
  void theClientPortalAsksForATokenOnlyWhereThatIsWanted() {
    assertThat(config(Clusters.MAIN)).doesNotContain("client-token", "orders-once");
    assertThat(
            config(
                Clusters.withGateway("second-factor: totp, client-portal: {client-token: true}")))
        .contains("client-token-file: /run/credentials/understudyd.service/live-client-token")
        .doesNotContain("web-api");
  }

  @Test
  void aRelayAlsoListensOnLoopbackAndKnowsThoseOfTheOtherNodes() {
    assertThat(config(Clusters.MAIN))
        .contains(
            """
                relay:
                  listen: "10.77.0.1:4001"
                  loopback: true
                  peers:
                    beta: "10.77.0.2:4001"
            """);
  }

  @Test
  void aNodeNeverFallsBackToHtmlUnit() {
    assertThat(config(Clusters.withGateway("second-factor: totp")))
        .contains("\n      browser:\n        engine: chromium\n");
  }

  @Test
  void aNodeGetsOnlyItsOwnValue() {
    String keys =
        "driver: web-api, web-api: {local-address: {alpha: 192.0.2.1}, public-address: {beta: 192.0.2.9}}";

    assertThat(config(Clusters.withGateway(keys)))
        .contains("local-address: \"192.0.2.1\"\n", "public-address: \"198.51.100.1\"\n")
        .doesNotContain("192.0.2.9");
  }
}
