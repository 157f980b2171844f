package io.understudy.bundle.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.OnStop;
import io.understudy.settings.gateway.SecondFactor;
import org.junit.jupiter.api.Test;

final class OnStopTest {
  private static ClusterFile with(String keys) throws ConfigException {
    return ClusterDevices.check(
        """
        cluster: main
        tunnel: {subnet: 10.77.0.0/24}
        hosts: {alpha: {role: primary, address: 10.77.0.1}}
        gateways:
          live: {driver: web-api, mode: live, relay-port: 4001%s}
        operators: {anna: {role: operator, host: alpha}}
        """
            .formatted(keys),
        "");
  }

  @Test
  void anEngineWithoutTheKeyRestartsAndIsWarnedOfARestore() throws ConfigException {
    ClusterFile older = with(", engine: {units: [bot.service]}");

    assertThat(older.gateways().values().asList().getFirst().values().get(GatewayKeys.ON_STOP))
        .isEqualTo(OnStop.RESTART);
    assertThat(older.warnings()).singleElement().asString().contains("half-restored database");
    assertThat(with(", engine: {units: [bot.service]}, on-stop: restart").warnings()).isEmpty();
    assertThat(with("").warnings()).isEmpty();
  }

  @Test
  void aNewFileKeepsTheOwnersGatewayStopped() {
    assertThat(GatewayDraft.of("live", Driver.EXTERNAL, Mode.LIVE, SecondFactor.NONE).text())
        .contains("on-stop: stay-stopped");
    assertThat(GatewayDraft.of("live", Driver.WEB_API, Mode.LIVE, SecondFactor.NONE).text())
        .doesNotContain("on-stop");
  }
}
