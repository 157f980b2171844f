package io.understudy.bundle.foreign;

import static io.understudy.settings.gateway.Mode.LIVE;
import static io.understudy.settings.gateway.Mode.PAPER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewayValues;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeptLoginTest {
  private static final String INI = "volumes: ['./config.ini:/opt/ibc/config.ini']";

  @TempDir private Path root;

  private Owner owner(String gateway, String trader) throws IOException {
    return new Owner(root)
        .services("ib-gateway: {" + gateway + "}", "bot: {image: bot, " + trader + "}")
        .file("config.ini", "IbLoginId=", "AutoRestartTime=05:05 PM", "ColdRestartTime=04:00 AM")
        .keeps(true)
        .chooses(LIVE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          build: ., ports: ['127.0.0.1:5001:5000']            | tty: true
          build: .                                            | command: bot https://ib-gateway:5055/v1/api
          image: me/ib-gateway, ports: ['5000:5000']          | tty: true
          build: ., ports: ['5000:5000'], environment: {IB_USERNAME: a} | tty: true
          """)
  void aClientPortalGatewayIsNotKept(String gateway, String trader) throws Exception {
    assertThatThrownBy(owner(gateway, trader).chooses()::imports)
        .hasMessageContainingAll("a Client Portal Gateway", "setup --driver client-portal");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          build: ., ports: ['5000:5000', '4001:4001']     | tty: true
          build: ., ports: ['5000:5000']                  | environment: {PORT: 4001}
          image: gnzsnz/ib-gateway, ports: ['5000:5000']  | tty: true
          """)
  void aWebServerBesideIbGatewayIsNoClientPortal(String gateway, String trader) throws Exception {
    assertThat(owner(gateway, trader).cluster().ownGateways()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          build: ., ports: ['5900:5900']  | a gateway without a known login tool | none that import knows | Read-Only API
          image: gnzsnz/ib-gateway        | ib-gateway-docker                    | no user name           | READ_ONLY_API
          image: extrange/ibkr            | IBC                                  | no user name           | IBC_ReadOnlyApi
          """)
  void aLoginByHandIsNamed(String gateway, String program, String lack, String readOnly)
      throws Exception {
    Import kept = owner(gateway, "tty: true").imports();

    assertThat(kept.program()).isEqualTo(program);
    assertThat(kept.checks()).containsKey(readOnly).doesNotContainKey("ReadOnlyApi");
    assertThat(kept.checks().get("login tool")).startsWith("IMPORTANT: " + lack);
  }

  @Test
  void aToolThatLogsInGetsNoAdviceForALoginByHand() throws Exception {
    assertThat(new Owner(root).keeps(true).imports().checks()).doesNotContainKey("login tool");
    assertThat(owner("image: extrange/ibkr, environment: {USERNAME: a}", "").imports().checks())
        .doesNotContainKey("login tool");
  }

  @Test
  void theFileOfIbcShowsIbc() throws Exception {
    assertThat(owner("build: ., " + INI, "").imports().program()).isEqualTo("IBC");
  }

  @ParameterizedTest
  @CsvSource({"build: .", "image: gnzsnz/ib-gateway"})
  void theClusterFileTakesTheAdviceForALoginByHand(String gateway) throws Exception {
    Owner owner = owner(gateway, "").chooses(PAPER);
    assertThat(owner.imports().checks().get("login tool"))
        .contains("`external.unattended: false` and `timings.login-timeout: 5m`");

    String followed =
        owner
            .draft()
            .text()
            .replace(
                "    external:\n",
                "    timings: {login-timeout: 5m}\n    external:\n      unattended: false\n");

    GatewayValues values =
        ClusterFileEditor.check(followed, "").gateways().values().asList().getFirst().values();
    assertThat(values.get(GatewayKeys.LOGIN_TIMEOUT)).isEqualTo(Duration.ofMinutes(5));
    assertThat(values.get(GatewayKeys.EXTERNAL_ENVIRONMENT)).contains("TRADING_MODE=paper");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          image: gnzsnz/ib-gateway, environment: {TWS_COLD_RESTART: '04:00'}     | set TWS_COLD_RESTART to
          image: extrange/ibkr, environment: {IBC_ColdRestartTime: '04:00'}      | set ColdRestartTime to
          image: gnzsnz/ib-gateway, environment: {TWS_COLD_RESTART: '04:00'}, %s | set TWS_COLD_RESTART and ColdRestartTime to
          image: gnzsnz/ib-gateway, environment: {TWS_COLD_RESTART: ''}          | Set its daily restart to
          """)
  void theAdviceOnSundayNamesTheRestartThatAsks(String gateway, String advice) throws Exception {
    assertThat(owner(gateway.replace("%s", INI), "").imports().checks().get("Sunday"))
        .contains(advice + " a time when you are awake");
  }
}
