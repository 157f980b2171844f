package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.settings.ConfigException;
import io.understudy.v1.Cluster;
import io.understudy.v1.Custody;
import io.understudy.v1.Directives;
import io.understudy.v1.Gateway;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TakeoverRulesTest {
  private static ClusterFile cluster(String takeover) throws ConfigException {
    return ClusterFileEditor.check(
        """
        cluster: main
        tunnel: {subnet: 10.77.0.0/24}
        hosts:
          a: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
          b: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
          c: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
        gateways:
          live: {mode: live, second-factor: push, relay-port: 4001, takeover: %s}
        operators:
          anna: {role: operator, host: a}
        """
            .formatted(takeover),
        "");
  }

  @ParameterizedTest
  @CsvSource({
    "manual,    a,  false, true",
    "manual,    b,  false, false",
    "manual,    '', false, false",
    "manual,    a,  true,  true",
    "automatic, a,  false, false",
  })
  void aNodeThatMayStillServeIsNotReplaced(
      String takeover, String holder, boolean loggedOut, boolean refused) throws ConfigException {
    Cluster status =
        Cluster.newBuilder()
            .addGateways(
                Gateway.newBuilder()
                    .setId("live")
                    .setCustody(Custody.newBuilder().setNode(holder))
                    .setDirectives(Directives.newBuilder().setLoggedOut(loggedOut)))
            .build();

    assertThat(TakeoverRules.obstacleToReplace(cluster(takeover), "a", status).isPresent())
        .isEqualTo(refused);
  }
}
