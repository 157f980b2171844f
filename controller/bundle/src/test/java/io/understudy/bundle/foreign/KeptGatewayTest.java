package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.MaintenanceRegion;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import java.nio.file.Path;
import java.time.LocalTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class KeptGatewayTest {
  private static final String LIVE = "TWS_PASSWORD: secret, TRADING_MODE: live";

  @TempDir private Path root;

  @Test
  void aGatewayAloneKeepsItsPublishedPortAndItsSecrets() throws Exception {
    Import kept =
        new Folder(root).gateway(LIVE, "ports: ['127.0.0.1:4101:4003']").kept("compose.yml");

    GatewayDraft gateway = kept.gateways().getFirst();
    assertThat(gateway.driver()).isEqualTo(Driver.EXTERNAL);
    assertThat(gateway.relayPort()).isEqualTo(4101);
    assertThat(gateway.programKeys()).containsEntry("api-port", "4003");
    assertThat(gateway.engine()).isEmpty();
    assertThat(gateway.secondFactor()).isEqualTo(SecondFactor.PUSH);
    assertThat(kept.secrets()).isEmpty();
    assertThat(kept.missing()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "11:45 PM, America/New_York, weekly",
    "02:59 AM, America/New_York, weekly",
    "03:00 AM, America/New_York,",
    "10:59 PM, America/New_York,",
    "11:45 PM, Etc/UTC,",
    // It is 23:30 in New York only in summer.
    "03:30 AM, Etc/UTC, weekly",
    "07:00 AM, Europe/Zurich, weekly",
    "08:30 PM, Asia/Hong_Kong, nightly"
  })
  void aRestartInAMaintenanceWindowIsNamed(String time, String zone, @Nullable String window)
      throws Exception {
    String server = zone.startsWith("Asia") ? "hdc1" : "ndc1";
    Folder folder =
        new Folder(root)
            .gateway(
                "%s, AUTO_RESTART_TIME: '%s', TIME_ZONE: %s, TWS_SERVER: %s.ibllc.com"
                    .formatted(LIVE, time, zone, server));
    String kept = folder.kept("compose.yml").checks().get("daily restart");
    String replaced = folder.imported("compose.yml").checks().get("daily restart");

    if (window == null) {
      assertThat(kept).isNull();
      assertThat(replaced).isNull();
    } else {
      assertThat(kept).contains(zone, "IBKR's " + window, "set AUTO_RESTART_TIME");
      assertThat(replaced).contains(zone, "IBKR's " + window, "set ib-gateway.restart-time");
    }
  }

  @Test
  void theDefaultRestartCountsOnlyWhereTheNodeSetsIt() throws Exception {
    Folder folder = new Folder(root).gateway(LIVE + ", TIME_ZONE: America/New_York");

    assertThat(folder.imported("compose.yml").checks().get("daily restart")).startsWith("at 23:45");
    assertThat(folder.kept("compose.yml").checks()).doesNotContainKey("daily restart");
  }

  @Test
  void anEngineWithTheSameVariablesFindsTheRelayWhereItsGatewayWas() throws Exception {
    Import kept =
        new Folder(root)
            .file("ib.env", "TWS_USERID=trader01", "TRADING_MODE=live", "TWOFACTOR_CODE=JBSWY3DP")
            .file(
                "compose.yml",
                "services:",
                "  gw: {image: ibg-controller, env_file: ib.env, ports: ['4001:4003']}",
                "  bot: {image: bot, env_file: ib.env, depends_on: [gw]}")
            .kept("compose.yml");

    GatewayDraft gateway = kept.gateways().getFirst();
    assertThat(gateway.relayPort()).isEqualTo(4003);
    assertThat(gateway.programKeys()).containsEntry("service", "\"gw\"");
    assertThat(gateway.engine()).contains(gateway.programKeys().get("compose"));
    assertThat(gateway.secondFactor()).isEqualTo(SecondFactor.TOTP);
    assertThat(kept.changes()).anyMatch(change -> change.contains("(bot)"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ghcr.io/gnzsnz/ib-gateway:stable | TWS_USERID: a, TRADING_MODE: live                           | ibc            | 300
          ghcr.io/gnzsnz/ib-gateway:stable | TWS_USERID: a, TRADING_MODE: paper                          | ibc            | 120
          ghcr.io/extrange/ibkr:stable     | IBC_TradingMode: paper                                      | ibc            | 120
          ghcr.io/gnzsnz/ib-gateway:latest | IBC_USERID: a, IBC_TRADING_MODE: live                       | ibcontroller   | 300
          ghcr.io/x/ibg-controller:v0.16   | TWS_USERID: a, TRADING_MODE: live, TWOFACTOR_CODE: JBSWY3DP | ibg-controller | 120
          own                              | TWS_USERID: a, TRADING_MODE: live, USE_IBG_CONTROLLER: "yes" | ibg-controller | 300
          heshiming/ibga                   | IB_USERNAME: a, IB_LOGINTYPE: paper                         | ibga           | 120
          ibctl                            | TWS_USERID: a, TRADING_MODE: paper                          | other          | 40
          manhinhang/ib-gateway-docker     | TWS_USERID: a, TRADING_MODE: live                           | other          | 60
          """)
  void thePreviewNamesTheToolsLimitAndWhatSundayNeeds(
      String image, String variables, String tool, int seconds) throws Exception {
    Import kept =
        new Folder(root)
            .file(
                "compose.yml",
                "services:",
                "  gw: {image: '%s', environment: {%s}}".formatted(image, variables))
            .kept("compose.yml");

    assertThat(kept.gateways().getFirst().programKeys()).containsEntry("tool", tool);
    assertThat(kept.changes()).anyMatch(each -> each.contains("after " + seconds + " s"));
    assertThat(kept.checks().containsKey("Sunday")).isEqualTo(seconds == 300 || seconds == 60);
    if (tool.equals("other")) {
      assertThat(kept.checks().get("external.tool")).contains("timings.login-timeout", "may lock");
    } else {
      assertThat(kept.checks()).doesNotContainKey("external.tool");
    }
  }

  @Test
  void twoLoginsInOneContainerAreNotKept() throws Exception {
    Folder both = new Folder(root).gateway("TRADING_MODE: both");

    assertThatThrownBy(() -> both.kept("compose.yml"))
        .hasMessageContainingAll("two logins", "market data");
    assertThat(both.imported("compose.yml").checks().get("market data")).contains("second user");
  }

  @Test
  void anUnusualPortOfTheApiDoesNotStayPublished() throws Exception {
    Import kept =
        stack(
            "image: extrange/ibkr, environment: {IBC_TradingMode: paper}, ports: ['8888:8888', '6080:6080']",
            "tty: true");

    assertThat(kept.gateways().getFirst().programKeys())
        .containsEntry("api-port", "8888")
        .containsEntry("other-ports", "[6080]");
  }

  @Test
  void thePreviewNamesThePortsThatMoveWithTheEngine() throws Exception {
    Import kept =
        stack(
            "ports: ['5900:5900']",
            "ports: ['8443:443', '127.0.0.1:7000-7001:80-81', {target: 53, published: 5353, protocol: udp}]",
            "  db: {image: postgres}",
            "  page: {image: page, network_mode: host}");

    assertThat(String.join("\n", kept.changes()))
        .contains(
            "only on the leader: 8443 7000-7001 5353/udp (bot), any (page). After a takeover");
    assertThat(stack("tty: true", "tty: true").changes())
        .noneMatch(change -> change.contains("published ports"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"image: ibctl", "image: ghcr.io/x/ibg-controller", "build: ."})
  void anotherImageWithTheSameVariablesIsNotTakenForPaper(String image) throws Exception {
    Folder folder =
        new Folder(root)
            .file(
                "compose.yml", "services:", "  gw: {" + image + ", environment: {TWS_USERID: a}}");

    assertThatThrownBy(() -> folder.kept("compose.yml")).hasMessageContaining("add --mode live");
    assertThat(folder.refusal("compose.yml")).contains("TRADING_MODE", "add --mode live");
    assertThat(folder.mode(Mode.LIVE).kept("compose.yml").gateways().getFirst().mode())
        .isEqualTo(Mode.LIVE);
  }

  @ParameterizedTest
  @CsvSource({
    "./ibcontroller/:/home/ibgateway/ibcontroller, true",
    "./my.toml:/etc/ibcontroller.toml:ro, true",
    "./tws_settings:/home/ibgateway/tws_settings, false"
  })
  void theFileOfIbcontrollerIsNamedAndLeavesTheModeOpen(String mount, boolean named)
      throws Exception {
    Folder folder =
        new Folder(root)
            .file(
                "compose.yml",
                "services:",
                "  gw: {image: gnzsnz/ib-gateway, environment: {IBC_USERID: a}, volumes: ['%s']}"
                    .formatted(mount));
    if (named) {
      assertThat(folder.refusal("compose.yml")).contains("ibcontroller.toml", "--mode");
      folder.mode(Mode.LIVE);
    }

    assertThat(folder.kept("compose.yml").checks().containsKey("ibcontroller.toml"))
        .isEqualTo(named);
    assertThat(folder.imported("compose.yml").checks().containsKey("ibcontroller.toml"))
        .isEqualTo(named);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "IBKR_READ_ONLY_API: 'true'",
        "IBKR_READ_ONLY_API_FILE: /run/secrets/mode",
        "IBC_READ_ONLY_LOGIN: 'true'",
        "IBC_READ_ONLY_API: 'no', IBKR_READ_ONLY_API: 'YES'"
      })
  void aReadOnlyGatewayStaysSo(String variables) throws Exception {
    Folder folder = new Folder(root).gateway(LIVE + ", " + variables);

    assertThat(folder.imported("compose.yml").gateways().getFirst().readOnly()).isTrue();
    assertThat(folder.kept("compose.yml").gateways().getFirst().readOnly()).isTrue();
  }

  @Test
  void theNamesOfIbcontrollerAreKnown() throws Exception {
    GatewayDraft gateway =
        new Folder(root)
            .gateway(
                LIVE
                    + ", IBKR_AUTO_RESTART_TIME: '05:05 PM', IBKR_MASTER_API_CLIENT_ID: '1',"
                    + " IBC_TIME_ZONE: Europe/Zurich, IBKR_API_PRECAUTIONS_BYPASS_BOND_WARNING: 'true'")
            .imported("compose.yml")
            .gateways()
            .getFirst();

    assertThat(gateway.restartTime()).contains(LocalTime.of(17, 5));
    assertThat(gateway.programKeys())
        .containsEntry("master-client-id", "1")
        .containsEntry("time-zone", "Europe/Zurich")
        .containsEntry("bypass-precautions", "[bond]");
  }

  @ParameterizedTest
  @CsvSource({
    "IB_REGION: Europe, EUROPE",
    "IB_REGION: China, ASIA_PACIFIC",
    "TWS_SERVER: hdc1.ibllc.com, ASIA_PACIFIC",
    "TWS_SERVER: cdc1.ibllc.com, NORTH_AMERICA"
  })
  void theRegionIsThatOfTheAccount(String variable, MaintenanceRegion region) throws Exception {
    Import taken = new Folder(root).gateway(LIVE + ", " + variable).imported("compose.yml");

    assertThat(taken.gateways().getFirst().region()).isEqualTo(region);
  }

  private Import stack(String gateway, String trader, String... more) throws Exception {
    return new Folder(root)
        .file(".env", "TWS_USERID=trader01", "TRADING_MODE=paper")
        .file(
            "compose.yml",
            "services:",
            "  gw: {"
                + (gateway.contains("image") ? "" : "image: gnzsnz/ib-gateway, env_file: .env, ")
                + gateway
                + "}",
            "  bot: {image: ibkr-bot, " + trader + "}",
            String.join("\n", more))
        .kept("compose.yml");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          profiles: [broker]                         | env_file: .env                                   | 4004 | COMPOSE_PROFILES=broker
          ports: ['6080:6080', '4001:4003']          | ports: ['5000:80']                               | 4004 | programPort=5001
          ports: ['6080:6080', '4001:4003']          | tty: true                                        | 4004 | other-ports=[6080]
          network_mode: host                         | network_mode: host, environment: {PORT: 4004}    | 4004 | port 4002=is no longer
          ports: ['7497:4004']                       | network_mode: host                               | 7497 | other machines=
          ports: ['4002:4004']                       | command: bot host.docker.internal:4002           | 4004 | service bot=may call
          ports: ['4002:4004']                       | network_mode: 'service:gw'                       | 4004 | service bot=shares
          tty: true                                  | command: novnc gw:5900                           | 4004 | gw:5900=will no longer answer bot
          tty: true                                  | command: bot gw:4002 --was 4004                  | 4004 | service bot=names another port
          networks: [shared]                         | networks: [shared, default]                      | 4004 | service bot=reaches the relay only
          networks: [shared]                         | tty: true                                        | 4004 | network shared=containers of other
          networks: {default: {ipv4_address: 1.2.3.4}} | tty: true                                      | 4004 | ipv4_address=
          environment: {TWS_MASTER_CLIENT_ID: 1}     | tty: true                                        | 4004 | no longer the master client
          image: extrange/ibkr, environment: {IBC_TradingMode: paper} | env_file: .env                  | 8888 | IBC_OverrideTwsMasterClientID=10007
          image: heshiming/ibga, ports: ['4002:4002'], environment: {IB_USERNAME: a, IB_LOGINTYPE: paper} | tty: true | 4000 | /home/ibg=is no volume
          image: own, ports: ['4003:4003'], environment: {TRADING_MODE: paper} | tty: true              | 4003 | api-port=is a guess
          """)
  void eachWayLeadsToTheRelayOrIsNamed(String gateway, String trader, int relay, String said)
      throws Exception {
    Import kept = stack(gateway, trader, "networks: {shared: {external: true}}");
    assertThat(kept.gateways().getFirst().relayPort()).isEqualTo(relay);
    assertThat(kept.gateways() + " " + kept.checks()).contains(said);
  }

  @Test
  void aSecondGatewayNeverBecomesAPartOfTheEngine() {
    assertThatThrownBy(() -> stack("", "", "  live: {image: heshiming/ibga}"))
        .hasMessageContaining("each of [gw, live]");
  }
}
