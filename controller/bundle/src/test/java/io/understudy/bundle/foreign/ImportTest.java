package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import io.understudy.settings.gateway.SessionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ImportTest {
  private static final Path FOLDER = Path.of("src/test/resources/io/understudy/bundle/foreign");

  private static Import of(String... files) throws ConfigException {
    return of(Arrays.stream(files).map(FOLDER::resolve).toList());
  }

  private static Import of(List<Path> files) throws ConfigException {
    return Import.of(files, Optional.empty(), Map.of());
  }

  @Test
  void bothLoginsOfIbGatewayDocker() throws Exception {
    Import taken = of("gnzsnz.env");

    assertThat(taken.gateways())
        .extracting(GatewayDraft::name, GatewayDraft::driver, GatewayDraft::programPort)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("live", Driver.IB_GATEWAY, 5000),
            org.assertj.core.groups.Tuple.tuple("paper", Driver.IB_GATEWAY, 5001));
    assertThat(taken.gateways().getFirst().device()).contains("IB Key");
    assertThat(taken.secrets())
        .containsEntry("live-username", "trader77")
        .containsEntry("paper-username", "paper77")
        .containsEntry("paper-password", "hunter2paper")
        .hasSize(3);
    assertThat(taken.remarks())
        .containsOnlyKeys("TWS_PASSWORD", "VNC_SERVER_PASSWORD", "TWOFA_TIMEOUT_ACTION");
    assertThat(taken.checks()).containsOnlyKeys("market data");
    assertThat(taken.gateways())
        .allSatisfy(gateway -> {
          assertThat(gateway.readOnly()).isTrue();
          assertThat(gateway.programKeys()).containsEntry("time-zone", "Europe/Zurich");
          assertThat(gateway.restartTime()).contains(LocalTime.of(23, 59));
        });
  }

  @Test
  void aComposeFileWithVariablesASecretFileAndPorts() throws Exception {
    Import taken = of("gnzsnz.env", "gnzsnz-compose.yml");

    assertThat(taken.secrets()).containsEntry("live-password", "hunter2file");
    assertThat(taken.gateways()).extracting(GatewayDraft::relayPort).containsExactly(4001, 7497);
    assertThat(taken.gateways().getFirst().competingSession())
        .isEqualTo(Optional.of(SessionPolicy.YIELD));
  }

  @Test
  void ibga() throws Exception {
    Import taken = of("ibga-compose.yml");

    assertThat(taken.program()).isEqualTo("IBGA");
    assertThat(taken.secrets())
        .containsEntry("live-password", "hunter2=$x")
        .containsEntry("live-totp", "hunter2totp");
    assertThat(taken.gateways().getFirst().relayPort()).isEqualTo(4100);
    assertThat(taken.gateways().getFirst().readOnly()).isFalse();
    assertThat(taken.gateways().getFirst().restartTime()).contains(LocalTime.of(23, 55));
    assertThat(taken.gateways().getFirst().secondFactor()).isEqualTo(SecondFactor.TOTP);
  }

  @Test
  void ibeam() throws Exception {
    Import taken = of("ibeam.env");

    assertThat(taken.gateways())
        .extracting(GatewayDraft::driver, GatewayDraft::mode)
        .containsExactly(org.assertj.core.groups.Tuple.tuple(Driver.CLIENT_PORTAL, Mode.PAPER));
    assertThat(taken.secrets()).containsOnlyKeys("paper-username", "paper-password", "paper-totp");
  }

  @Test
  void ibc() throws Exception {
    Import taken = of("ibc-config.ini");

    assertThat(taken.secrets()).containsEntry("live-password", "hunter2\\x");
    assertThat(taken.remarks()).containsKeys("ClosedownAt").doesNotContainKeys("IbDir");
    assertThat(taken.gateways().getFirst().readOnly()).isFalse();
    assertThat(taken.gateways().getFirst().restartTime()).contains(LocalTime.of(0, 5));
  }

  @Test
  void onlyAClearNoLetsOrdersPass(@TempDir Path folder) throws Exception {
    for (String start :
        List.of(
            "TWS_USERID=a\nTRADING_MODE=paper\nREAD_ONLY_API=",
            "IB_USERNAME=a\nIB_LOGINTYPE=paper\nIB_READONLY=",
            "IbLoginId=a\nTradingMode=paper\nReadOnlyApi=")) {
      for (String word : List.of("", "no", "False", "yes", "True", "yse")) {
        Import taken = of(folder, "e", start + word);

        assertThat(taken.gateways().getFirst().readOnly())
            .as(start + word)
            .isEqualTo(List.of("yes", "True", "yse").contains(word));
        assertThat(taken.checks()).as(start + word).hasSize(word.equals("yse") ? 1 : 0);
        assertThat(taken.remarks()).isEmpty();
      }
    }
  }

  @Test
  void aSecondFileMakesTheApiReadOnly(@TempDir Path folder) throws Exception {
    String service = "services:\n  a:\n    environment: [%s]\n";
    Path first =
        Files.writeString(
            folder.resolve("a.yml"), service.formatted("TWS_USERID=a, TRADING_MODE=paper"));
    Path second =
        Files.writeString(folder.resolve("b.yml"), service.formatted("READ_ONLY_API=yes"));

    assertThat(of(List.of(first, second)).gateways().getFirst().readOnly()).isTrue();
  }

  @Test
  void aRestartTimeThatCannotBeReadIsNamed(@TempDir Path folder) throws Exception {
    for (String time : List.of("11:45", "13:00 PM", "soon")) {
      Import taken = of(folder, "e", "TWS_USERID=a\nTRADING_MODE=paper\nAUTO_RESTART_TIME=" + time);

      assertThat(taken.gateways().getFirst().restartTime()).isEmpty();
      assertThat(taken.remarks().get("AUTO_RESTART_TIME")).contains("is not a time like");
    }
  }

  private static Map<String, String> keys(Import taken) {
    return taken.gateways().getFirst().programKeys();
  }

  @Test
  void ibcLiftsOnlyThePrecautionsThatSayYes(@TempDir Path folder) throws Exception {
    Import taken =
        of(
            folder,
            "config.ini",
            """
            IbLoginId=a
            TradingMode=paper
            BypassOrderPrecautions=Yes
            BypassBondWarning=no
            BypassCalledBondWarning=
            BypassRedirectOrderWarning=true
            OverrideTwsMasterClientID=0
            BYPASS_WARNING=yes
            """);

    assertThat(keys(taken))
        .isEqualTo(Map.of("bypass-precautions", "[order-precautions]", "master-client-id", "0"));
    assertThat(taken.checks())
        .containsOnlyKeys("BypassOrderPrecautions", "OverrideTwsMasterClientID");
    assertThat(taken.remarks()).containsOnlyKeys("BypassRedirectOrderWarning", "BYPASS_WARNING");
  }

  @Test
  void filesThatDisagreeLiftNoPrecaution(@TempDir Path folder) throws Exception {
    Path first =
        Files.writeString(
            folder.resolve("a"), "TWS_USERID=a\nTRADING_MODE=paper\nBYPASS_WARNING=no");
    Import taken = of(List.of(first, Files.writeString(folder.resolve("b"), "BYPASS_WARNING=yes")));

    assertThat(keys(taken)).isEmpty();
    assertThat(taken.remarks().get("BYPASS_WARNING")).contains("no precaution is lifted");
  }

  @Test
  void theStockComposeFilePassesTheProgramsSettingsOn(@TempDir Path folder) throws Exception {
    var _ = Files.writeString(folder.resolve(".env"), "BYPASS_WARNING=yes\nTIME_ZONE=Asia/Tokyo");
    Import taken =
        of(
            folder,
            "compose.yml",
            """
            services:
              ib-gateway:
                environment:
                  TWS_USERID: a
                  TRADING_MODE: paper
                  BYPASS_WARNING: ${BYPASS_WARNING:-}
                  TWS_MASTER_CLIENT_ID: ${TWS_MASTER_CLIENT_ID:-}
                  TIME_ZONE: ${TIME_ZONE:-Etc/UTC}
                  TZ: ${TIME_ZONE:-Etc/UTC}
                  JAVA_HEAP_SIZE: 1024
            """);

    assertThat(keys(taken)).containsOnlyKeys("bypass-precautions", "time-zone", "java-options");
    assertThat(taken.remarks()).isEmpty();
  }

  @Test
  void valuesThatAreNoNumberOrZoneAreNamedAndLeftOut(@TempDir Path folder) throws Exception {
    Import taken =
        of(
            folder,
            "e",
            "TWS_USERID=a\nTRADING_MODE=paper\nTWS_MASTER_CLIENT_ID=-1\nJAVA_HEAP_SIZE=2g\nTIME_ZONE=Mars");

    assertThat(keys(taken)).isEmpty();
    assertThat(taken.remarks())
        .containsOnlyKeys("TWS_MASTER_CLIENT_ID", "JAVA_HEAP_SIZE", "TIME_ZONE");
  }

  @Test
  void ibgasLogAndZoneAndAPasskeyAreTakenOver(@TempDir Path folder) throws Exception {
    String ibga = "IB_USERNAME=a\nIB_LOGINTYPE=paper\nIB_APILOG=data\nIB_TIMEZONE=America/New York";
    assertThat(keys(of(folder, "e", ibga)))
        .isEqualTo(Map.of("api-log", "true", "time-zone", "America/New_York"));
    assertThat(
            of(folder, "e", "TWS_USERID=a\nTRADING_MODE=paper\nPASSKEY_AUTHENTICATE=yes")
                .gateways())
        .extracting(GatewayDraft::secondFactor)
        .containsExactly(SecondFactor.PASSKEY);
  }

  @Test
  void theClusterFileHasWhatWasTakenOver(@TempDir Path folder) throws Exception {
    Path more =
        Files.writeString(
            folder.resolve("more"),
            "BYPASS_WARNING=yes\nTWS_MASTER_CLIENT_ID=7\nJAVA_HEAP_SIZE=1024");
    ClusterDraft draft =
        new ClusterDraft(
            "main",
            ClusterDraft.SUBNET_DEFAULT,
            ClusterDraft.SINGLE_HOST.parse("alpha"),
            ImmutableList.of(),
            ImmutableList.of(),
            "alpha",
            ImmutableList.of("anna"),
            ImmutableList.of(),
            of(List.of(FOLDER.resolve("gnzsnz.env"), more)).gateways());

    ClusterFile cluster =
        ClusterFile.load(Files.writeString(folder.resolve("cluster.yaml"), draft.text()));

    assertThat(cluster.gateways().values())
        .extracting(Gateway::values)
        .extracting(
            values -> values.get(GatewayKeys.IB_DEVICE),
            values -> values.get(GatewayKeys.IB_READ_ONLY),
            values -> values.get(GatewayKeys.IB_RESTART_TIME))
        .containsOnly(org.assertj.core.groups.Tuple.tuple("IB Key", true, LocalTime.of(23, 59)));
    assertThat(cluster.gateways().values())
        .extracting(Gateway::values)
        .allSatisfy(values -> {
          assertThat(values.get(GatewayKeys.IB_BYPASS_PRECAUTIONS)).hasSize(9);
          assertThat(values.get(GatewayKeys.IB_MASTER_CLIENT_ID)).isEqualTo(7);
          assertThat(values.get(GatewayKeys.IB_JAVA_OPTIONS)).containsExactly("-Xmx1024m");
          assertThat(values.get(GatewayKeys.IB_TIME_ZONE)).hasToString("Europe/Zurich");
        });
  }

  @Test
  void quotesAndBackslashesAreReadAsComposeDoes(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("e"),
            "export TWS_USERID=a   # me\nTWS_PASSWORD=\"a\\\"b\\\\c#\"\nTRADING_MODE=live\n");

    Import taken = of(List.of(file));

    assertThat(taken.secrets())
        .containsEntry("live-username", "a")
        .containsEntry("live-password", "a\"b\\c#");
    assertThat(taken.checks().get("TWS_PASSWORD")).contains("check live-password");
  }

  @Test
  void aPasswordThatComposeTurnsIntoAnotherNumberIsNotTaken(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("c.yml"),
            "services:\n  a:\n    environment:\n      TRADING_MODE: paper\n      TWS_USERID: yes\n      TWS_PASSWORD: 0123\n");

    Import taken = of(List.of(file));

    assertThat(taken.secrets()).containsExactly(Map.entry("paper-username", "yes"));
    assertThat(taken.remarks().get("TWS_PASSWORD")).contains("has no quotes");
  }

  @Test
  void noMistakeShowsASecret(@TempDir Path folder) throws Exception {
    Path broken = Files.writeString(folder.resolve("c.yml"), "services:\n  a: {x: [hunter2\n");
    Path line = Files.writeString(folder.resolve("e"), "TWS_USERID=a\nTWS_PASSWORD hunter2\n");
    Path nobody = Files.writeString(folder.resolve("n"), "PASSWORD=hunter2\n");

    for (Path file : new Path[] {broken, line, nobody}) {
      assertThatThrownBy(() -> of(List.of(file)))
          .isInstanceOf(ConfigException.class)
          .hasMessageContaining(file.toString())
          .hasMessageNotContaining("hunter2");
    }
    assertThat(of("gnzsnz.env").toString()).doesNotContain("hunter2");
  }

  private static Import of(Path folder, String name, String text) throws Exception {
    return of(List.of(Files.writeString(folder.resolve(name), text)));
  }

  @Test
  void onlyWordsThatTheProgramKnowsChooseTheMode(@TempDir Path folder) throws Exception {
    String ibeam = "IBEAM_ACCOUNT=a\nIBEAM_PASSWORD=b\nIBEAM_USE_PAPER_ACCOUNT=";
    for (String word : List.of("yes", "1", "on", "True")) {
      assertThat(of(folder, "e", ibeam + word).gateways())
          .extracting(GatewayDraft::mode)
          .containsExactly(Mode.PAPER);
    }
    assertThat(of(folder, "e", ibeam + "False").gateways())
        .extracting(GatewayDraft::mode)
        .containsExactly(Mode.LIVE);
    for (String word : List.of("treu", "paper")) {
      assertThatThrownBy(() -> of(folder, "e", ibeam + word))
          .isInstanceOf(ConfigException.class)
          .hasMessageContaining("IBEAM_USE_PAPER_ACCOUNT: is neither live nor paper");
    }
    assertThatThrownBy(() -> of(folder, "e", "TWS_USERID=a\nTRADING_MODE=papier\n"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("TRADING_MODE: is neither live nor paper")
        .hasMessageContaining("expected: live, paper, both)");
  }

  @Test
  void eachServiceHasSettingsOfItsOwn(@TempDir Path folder) throws Exception {
    String one =
        """
        services:
          gateway:
            environment: {TWS_USERID: a, TWS_PASSWORD: b, TRADING_MODE: paper}
          engine:
            environment: {TRADING_MODE: live, TWS_PASSWORD: c}
        """;

    Import taken = of(folder, "c.yml", one);

    assertThat(taken.gateways()).extracting(GatewayDraft::mode).containsExactly(Mode.PAPER);
    assertThat(taken.secrets()).containsEntry("paper-password", "b");
    assertThatThrownBy(
            () -> of(folder, "c.yml", one + "  other:\n    environment: [TWS_USERID=z]\n"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("the services gateway, other have different settings for IBKR");
  }

  @Test
  void aSecondFileChangesTheMode(@TempDir Path folder) throws Exception {
    Path first =
        Files.writeString(
            folder.resolve("a.yml"),
            "services:\n  a:\n    environment: {TWS_USERID: a, TRADING_MODE: live}\n");
    Path second =
        Files.writeString(
            folder.resolve("b.yml"), "services:\n  a:\n    environment: {TRADING_MODE: paper}\n");

    assertThat(of(List.of(first, second)).gateways())
        .extracting(GatewayDraft::mode)
        .containsExactly(Mode.PAPER);
  }

  @Test
  void aFileThatAServiceNeedsMustBeThere(@TempDir Path folder) throws Exception {
    String service =
        "services:\n  a:\n    environment: [TWS_USERID=a, TRADING_MODE=paper]\n    env_file:\n";

    assertThatThrownBy(() -> of(folder, "c.yml", service + "      - gone.env\n"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("gone.env");
    assertThat(
            of(folder, "c.yml", service + "      - {path: gone.env, required: false}\n").secrets())
        .containsEntry("paper-username", "a");
  }

  @Test
  void theNameOfASecretIsNoSecret(@TempDir Path folder) throws Exception {
    String ibeam =
        """
        IBEAM_ACCOUNT=%1$s
        IBEAM_PASSWORD=%1$s
        IBEAM_PYOTP_SECRET=key
        IBEAM_USE_PAPER_ACCOUNT=false
        IBEAM_SECRETS_SOURCE=%2$s
        """;

    Import cloud = of(folder, "e", ibeam.formatted("ib/versions/1", "gcp_secrets_manager"));
    Path file = Files.writeString(folder.resolve("word"), "hunter2\n");
    Import files = of(folder, "e", ibeam.formatted(file, "fs"));

    assertThat(cloud.secrets()).containsExactly(Map.entry("live-totp", "key"));
    assertThat(cloud.missing()).containsExactly("live-username", "live-password");
    assertThat(cloud.remarks()).containsOnlyKeys("IBEAM_SECRETS_SOURCE");
    assertThat(files.secrets())
        .containsEntry("live-password", "hunter2")
        .containsEntry("live-totp", "key");
    assertThat(files.remarks()).isEmpty();
  }

  @Test
  void aDeviceThatShowsCodesNeedsAnOperator(@TempDir Path folder) throws Exception {
    Import taken =
        of(
            folder,
            "e",
            "TWS_USERID=a\nTRADING_MODE=paper\nTWOFA_DEVICE=Mobile Authenticator app\n");

    assertThat(taken.gateways())
        .extracting(GatewayDraft::secondFactor)
        .containsExactly(SecondFactor.OPERATOR);
    assertThat(of("gnzsnz.env").gateways())
        .extracting(GatewayDraft::secondFactor)
        .containsOnly(SecondFactor.PUSH);
  }

  @Test
  void aPortThatTheNodeNeedsIsReplacedAndNamed(@TempDir Path folder) throws Exception {
    String service =
        "services:\n  a:\n    environment: [TWS_USERID=a, TRADING_MODE=both]\n    ports: [%s]\n";

    Import moved = of(folder, "c.yml", service.formatted("'443:4003', '7443:4004'"));
    Import kept = of(folder, "c.yml", service.formatted("'5001:4003', '5000:4004'"));

    assertThat(moved.gateways()).extracting(GatewayDraft::relayPort).containsExactly(4001, 4002);
    assertThat(moved.checks()).containsOnlyKeys("port 443", "port 7443", "market data");
    assertThat(moved.checks().get("port 443")).contains("connect to 4001 instead");
    assertThat(kept.gateways()).extracting(GatewayDraft::relayPort).containsExactly(5001, 5000);
    assertThat(kept.gateways()).extracting(GatewayDraft::programPort).containsExactly(5002, 5003);
  }

  @Test
  void theDefaultsOfIbcNeedOneCheck(@TempDir Path folder) throws Exception {
    Import taken =
        of(
            folder,
            "config.ini",
            "IbLoginId=a\nTradingMode=paper\nReadOnlyLogin=no\nExistingSessionDetectedAction=manual\n");

    assertThat(taken.checks().get("ExistingSessionDetectedAction")).contains("competing-session");
    assertThat(taken.remarks()).isEmpty();
  }
}
