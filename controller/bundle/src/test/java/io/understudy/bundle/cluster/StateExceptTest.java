package io.understudy.bundle.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.settings.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StateExceptTest {
  private static ClusterFile excluding(String pattern) throws ConfigException {
    return ClusterFileEditor.check(
        """
        cluster: main
        tunnel: {subnet: 10.77.0.0/24}
        hosts: {alpha: {role: primary, address: 10.77.0.1}}
        gateways:
          live: {driver: web-api, mode: live, relay-port: 4001,
            engine: {compose: /opt/t/compose.yaml, state: [/opt/t/data, t_db], state-except: [%s]}}
        operators: {anna: {role: operator, host: alpha}}
        """
            .formatted(pattern),
        "");
  }

  @ParameterizedTest
  @CsvSource({
    "/app/data/ticks, true",
    "/opt/t/data, true",
    "/opt/t/database/ticks, true",
    "/opt/t/*.log, true",
    "/app/**/ticks, true",
    "/opt/t/data/ticks, false",
    "/opt/*/dat?/ticks, false",
    "/opt/**/ticks, false",
    "/var/lib/docker/volumes/t_db/_data/log, false",
    "*.log, false"
  })
  void aPatternThatCanMatchNothingGetsAWarning(String pattern, boolean warned) throws Exception {
    Gateway gateway = excluding('"' + pattern + '"').gateways().values().asList().getFirst();

    assertThat(GatewayWarnings.of(gateway, 1))
        .hasSize(warned ? 1 : 0)
        .allMatch(warning -> warning.contains(pattern + " lies in no folder of engine.state"));
  }

  @Test
  void aStarWithoutQuotesGetsItsRemedy() {
    assertThatThrownBy(() -> excluding("*.log")).hasMessageContaining("begins with * in quotes");
  }
}
