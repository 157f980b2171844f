package io.understudy.bundle.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import org.junit.jupiter.api.Test;

final class OnStopTest {
  private static final String ENGINE = ", engine: {units: [bot.service]}";

  private static ClusterFile with(String keys) throws ConfigException {
    return ClusterFileEditor.check(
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
  void aFileOpensWithStayStoppedOrWithoutTheKey() throws ConfigException {
    assertThat(with(ENGINE).warnings()).isEmpty();
    assertThat(with(ENGINE + ", on-stop: stay-stopped").warnings()).isEmpty();
  }

  @Test
  void restartIsRefusedWithTheReason() {
    assertThatThrownBy(() -> with(ENGINE + ", on-stop: restart"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("on-stop", "repeat orders during a restore", "Remove the key");
  }

  @Test
  void aNewFileLacksTheKey() {
    assertThat(GatewayDraft.of("live", Driver.EXTERNAL, Mode.LIVE, SecondFactor.NONE).text())
        .doesNotContain("on-stop");
  }
}
