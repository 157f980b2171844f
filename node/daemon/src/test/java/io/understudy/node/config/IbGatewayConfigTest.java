package io.understudy.node.config;

import static io.understudy.node.config.ConfigFixture.MINIMAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.settings.gateway.GatewayKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway with the driver ib-gateway. */
final class IbGatewayConfigTest {
  private static final String IB_GATEWAY =
      MINIMAL
          .replace("driver: client-portal", "driver: ib-gateway")
          .replace("listen: 127.0.0.1:4001", "listen: 127.0.0.1:4101")
          .replace("client-portal:", "ib-gateway:\n      display: xvfb");

  @TempDir Path directory;
  private ConfigFixture fixture;

  @BeforeEach
  void files() throws IOException {
    fixture = ConfigFixture.create(directory);
    Files.createSymbolicLink(
        directory.resolve("xvfb"), Path.of(System.getProperty("java.home"), "bin/java"));
  }

  @Test
  void hasThePortOfItsModeAndTimeToStartAndToClose() throws Exception {
    GatewayConfig live = fixture.load(IB_GATEWAY).gateways().values().iterator().next();
    assertThat(live.programPort()).isEqualTo(4001);
    assertThat(live.find(GatewayKeys.IB_JAVA)).isEmpty();
    assertThat(live.get(GatewayKeys.START_TIMEOUT)).isEqualTo(Duration.ofSeconds(90));
    assertThat(live.get(GatewayKeys.LOGOUT_TIMEOUT)).isEqualTo(Duration.ofSeconds(30));

    GatewayConfig paper =
        fixture
            .load(IB_GATEWAY.replace("mode: live", "mode: paper"))
            .gateways()
            .values()
            .iterator()
            .next();
    assertThat(paper.programPort()).isEqualTo(4002);
  }

  @Test
  void theRelayLeavesOneOfItsPlacesToTheDaemon() throws Exception {
    assertThat(places(IB_GATEWAY)).isEqualTo(31);
    assertThat(places(IB_GATEWAY.replace(":4101", ":4101\n      connections-max: 5"))).isEqualTo(5);
    assertThat(places(MINIMAL)).isEqualTo(64);
  }

  private int places(String yaml) throws Exception {
    return fixture.load(yaml).gateways().values().iterator().next().relayPlaces();
  }

  @Test
  void refusesTheSectionOfTheOtherDriver() throws Exception {
    assertThat(fixture.problemsOf(IB_GATEWAY + "    client-portal:\n      program: gateway\n"))
        .containsExactly(
            "gateways.live.client-portal (line 25): not used with driver ib-gateway (remove it)");
    assertThat(fixture.problemsOf(MINIMAL + "    ib-gateway:\n      program: gateway\n"))
        .containsExactly(
            "gateways.live.ib-gateway (line 24): not used with driver client-portal (remove it)");
  }

  @Test
  void aTimeZoneIsANameAndNoOffset() throws Exception {
    assertThat(fixture.problemsOf(IB_GATEWAY.replace("xvfb", "xvfb\n      time-zone: UTC-05:00")))
        .singleElement()
        .asString()
        .contains("ib-gateway.time-zone", "(expected: a time zone like America/New_York)");
  }

  @Test
  void saysWhereNoProgramIs() throws Exception {
    assertThat(fixture.load(IB_GATEWAY).missingPrograms().values())
        .containsExactly(
            "gateways.live.ib-gateway.program: "
                + directory.resolve("gateway")
                + " holds no IB Gateway (expected: the directory with jars)");

    Files.createDirectories(directory.resolve("gateway/ibgateway/1050/jars"));
    assertThat(fixture.load(IB_GATEWAY).missingPrograms()).isEmpty();
  }
}
