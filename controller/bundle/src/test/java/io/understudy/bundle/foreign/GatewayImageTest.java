package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class GatewayImageTest {
  private static final String KNOWN = "image: ghcr.io/gnzsnz/ib-gateway:stable";
  private static final String LOGIN = "TWS_USERID: trader01, TRADING_MODE: paper";

  @TempDir private Path root;

  private Import kept(String gateway, String... more) throws Exception {
    return new Folder(root)
        .file("all.env", "TWS_USERID=trader01", "TRADING_MODE=paper", "TBOT_IBKR_IPADDR=gateway")
        .file("config.ini", "IbLoginId=trader01", "TradingMode=paper")
        .file("compose.yml", "services:", "  gateway: {" + gateway + "}", String.join("\n", more))
        .kept("compose.yml");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TBOT_IBKR_IPADDR", "TBOT_IBKR_PORT", "TBOT_IBKR_CLIENTID"})
  void aGatewayWithTheVariableOfABotIsRefused(String name) {
    assertThatThrownBy(() -> kept("build: ., environment: {%s, %s: 1}".formatted(LOGIN, name)))
        .hasMessageContainingAll(name, "would trade on during a halt", "a service of its own");
  }

  @Test
  void aSharedFileOfVariablesCountsOnlyForAnImageThatMayHoldTheBot() throws Exception {
    String bot = "  bot: {image: tbot, env_file: all.env}";

    assertThat(kept(KNOWN + ", env_file: all.env", bot).checks()).doesNotContainKey("image");
    assertThatThrownBy(() -> kept("build: ., env_file: all.env", bot))
        .hasMessageContaining("TBOT_IBKR_IPADDR");
  }

  @Test
  void healthChecksAndTheToolsOwnSettingsAreNoBot() throws Exception {
    Import kept =
        kept(
            KNOWN
                + ", healthcheck: {test: 'nc -z 127.0.0.1 4002'}, environment: {"
                + LOGIN
                + ", HEALTHCHECK_CLIENTID: 7, IBGW_PORT: 4002, TWS_MASTER_CLIENT_ID: 10007,"
                + " TrustedTwsApiClientIPs: 127.0.0.1}");

    assertThat(kept.checks()).doesNotContainKeys("image", "safety settings");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          image: manhinhang/ib-gateway-docker | IB_ACCOUNT: a, TRADING_MODE: paper | is not known  | none of them. Make
          build: .                            | TWS_USERID: a, TRADING_MODE: paper | is built here | none of them, unless
          """)
  void thePreviewSaysWhatAnUnknownImageEscapes(
      String image, String variables, String why, String settings) throws Exception {
    Import kept = kept("%s, environment: {%s}".formatted(image, variables));

    assertThat(kept.checks().get("image")).contains(why, "a halt stops no program inside it");
    assertThat(kept.checks().get("safety settings"))
        .contains(settings, "primaryoverride", "10007", "Timeout=no", "ACTION=exit");
  }

  @Test
  void aKnownImageWithItsOwnFileForIbcGetsNoSettingEither() throws Exception {
    Import kept =
        kept(
            KNOWN
                + ", environment: {TRADING_MODE: paper, CUSTOM_CONFIG: 'yes'},"
                + " volumes: ['./config.ini:/home/ibgateway/ibc/config.ini']");

    assertThat(kept.checks()).containsKey("safety settings").doesNotContainKey("image");
  }

  @Test
  void aTunnelToAWebServerInTheContainerIsNotSentToTheRelay() throws Exception {
    Import kept =
        kept(
            KNOWN + ", environment: {" + LOGIN + "}",
            "  tunnel: {image: some-tunnel, command: [http, 'gateway:5000']}");

    assertThat(kept.checks()).doesNotContainKey("service tunnel");
    assertThat(kept.checks().get("gateway:5000")).startsWith("will no longer answer tunnel");
  }
}
