package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets and ports arrive as the other program had them. */
@SuppressWarnings("NullAway.Init")
final class ImportValuesTest {
  private static final String FROM_ENV = "TWS_PASSWORD: '${TWS_PASSWORD}'";

  @TempDir Path root;
  private Folder folder;

  @BeforeEach
  void makeFolder() throws Exception {
    folder = new Folder(root);
  }

  @Test
  void thePasswordIsTheOneThatComposeReads() throws Exception {
    Map<String, String> passwords =
        Map.of(
            "TWS_PASSWORD=Ab1$$cd", "Ab1$cd",
            "IBKR_PASSWORD=Zz9other\nTWS_PASSWORD=${IBKR_PASSWORD}", "Zz9other",
            "TWS_PASSWORD=#Ab1cd", "#Ab1cd",
            "TWS_PASSWORD=Pw7-x.y\nNOTE=\"first line\nsecond line\"", "Pw7-x.y");
    for (Map.Entry<String, String> each : passwords.entrySet()) {
      Import taken =
          folder.file(".env", each.getKey()).gateway(FROM_ENV).imported(".env", "compose.yml");

      assertThat(taken.secrets()).containsEntry("paper-password", each.getValue());
      assertThat(taken.checks()).isEmpty();
    }
  }

  @Test
  void aLoneFileWithTwoReadingsGivesNoPassword() throws Exception {
    folder.mode(Mode.PAPER);
    for (String written : List.of("a$$b", "a$b", "'ab'", "\"ab\"", "a #b", "ab ", "\"ab", "a${b")) {
      Import taken = folder.file("e", "TWS_USERID=a", "TWS_PASSWORD=" + written).imported("e");

      assertThat(taken.missing()).as(written).containsExactly("paper-password");
      assertThat(taken.remarks().get("TWS_PASSWORD")).contains("docker run --env-file");
    }
    for (String written : List.of("a#b", "#ab", "a\"b", "ab$", "a=b c")) {
      assertThat(
              folder.file("e", "TWS_USERID='a'", "TWS_PASSWORD=" + written).imported("e").secrets())
          .containsEntry("paper-username", "a")
          .containsEntry("paper-password", written);
    }
  }

  @Test
  void aPasswordInDoubtIsNeitherWrittenNorShown() throws Exception {
    for (String written : List.of("Ab1$hunter2", "\"hunter2\\nx\"", "${hunter2:?}")) {
      Import taken =
          folder.file(".env", "TWS_PASSWORD=" + written).gateway(FROM_ENV).imported("compose.yml");

      assertThat(taken.missing()).as(written).containsExactly("paper-password");
      assertThat(taken.remarks()).containsOnlyKeys("TWS_PASSWORD");
      assertThat(taken.remarks().toString() + taken.checks()).doesNotContain("hunter2");
    }
  }

  @Test
  void aQuoteThatSwallowsASettingIsRefused() throws Exception {
    folder.file("e", "TWS_USERID=a", "A=\"x", "READ_ONLY_API=yes", "B=y\"");

    assertThat(folder.refusal("e")).contains("READ_ONLY_API: is inside the quotes");
  }

  @Test
  void variablesThatGrowWithoutEndAreRefused() throws Exception {
    folder.gateway(FROM_ENV);

    assertThat(folder.file(".env", "A=x", "A=$A$A\n".repeat(60)).refusal("compose.yml"))
        .contains("too many nested variables");
    assertThat(folder.file(".env", "A=" + "${B:-".repeat(5000) + "}".repeat(5000)).refusal(".env"))
        .contains("too many nested variables");
  }

  @Test
  void whatEditorsAndPeopleAddIsReadOrNamed() throws Exception {
    folder.mode(Mode.PAPER);
    GatewayDraft saved = gateway("TWS_USERID=a\r# note\rAUTO_RESTART_TIME=11:59\u00A0PM");
    Import commented = folder.file("e", "IbLoginId=a # me", "TradingMode=paper").imported("e");

    assertThat(saved.restartTime()).contains(LocalTime.of(23, 59));
    assertThat(commented.checks().get("IbLoginId")).contains("comment");
  }

  @Test
  void aSecretFileIsFoundThroughItsMount() throws Exception {
    folder.file("private/word", Folder.PASSWORD);
    String variable = "TWS_PASSWORD_FILE: /keys/word";

    assertThat(
            folder
                .gateway(variable, "volumes: ['./private:/keys']")
                .imported("compose.yml")
                .secrets())
        .containsEntry("paper-password", Folder.PASSWORD);
    assertThat(
            folder
                .gateway(variable, "volumes: ['private:/keys']")
                .imported("compose.yml")
                .remarks())
        .containsOnlyKeys("TWS_PASSWORD_FILE");
  }

  @Test
  void ibgaOnPaperWithAZone() throws Exception {
    Import taken =
        folder
            .file(".env", "IBKR_USERNAME=trader01", "IBKR_PASSWORD=Pw7-x.y")
            .file(
                "compose.yml",
                "services:",
                "  gateway:",
                "    image: heshiming/ibga",
                "    environment:",
                "      - IB_USERNAME=${IBKR_USERNAME}",
                "      - IB_PASSWORD=${IBKR_PASSWORD}",
                "      - IB_LOGINTYPE=paper",
                "      - IB_LOGOFF=11:55 PM Europe/Berlin")
            .imported(".env", "compose.yml");

    assertThat(taken.secrets()).containsEntry("paper-password", Folder.PASSWORD);
    assertThat(taken.gateways().getFirst().restartTime()).contains(LocalTime.of(23, 55));
    assertThat(taken.checks().get("IB_LOGOFF")).contains("Europe/Berlin");
    assertThat(taken.remarks()).isEmpty();
  }

  @Test
  void ibgaKnowsSingleLetters() throws Exception {
    for (String letter : List.of("n", "y")) {
      Import taken =
          folder
              .file(".env", "IB_USERNAME=a", "IB_LOGINTYPE=Live Trading", "IB_READONLY=" + letter)
              .imported(".env");

      assertThat(taken.gateways().getFirst().readOnly()).isEqualTo(letter.equals("y"));
      assertThat(taken.checks()).isEmpty();
    }
  }

  @Test
  void theKeyOfIbeamHasTwoNames() throws Exception {
    Import taken =
        folder
            .file(
                "env.list",
                "IBEAM_ACCOUNT=a",
                "IBEAM_TWO_FA_HANDLER=TOTP",
                "IBEAM_TOTP_SECRET=GEZD")
            .mode(Mode.LIVE)
            .imported("env.list");

    assertThat(taken.gateways().getFirst().secondFactor()).isEqualTo(SecondFactor.TOTP);
    assertThat(taken.secrets()).containsEntry("live-totp", "GEZD");
    assertThat(taken.remarks()).isEmpty();
  }

  @Test
  void codesWithoutTheirKeyLeaveTheKeyMissing() throws Exception {
    folder.mode(Mode.PAPER);
    Import taken = folder.file("e", "TWS_USERID=a", "IBKR_2FA_MODE=totp").imported("e");

    assertThat(taken.gateways().getFirst().secondFactor()).isEqualTo(SecondFactor.TOTP);
    assertThat(taken.missing()).contains("paper-totp");
  }

  private GatewayDraft gateway(String... lines) throws Exception {
    return folder.file("e", lines).imported("e").gateways().getFirst();
  }

  @Test
  void theRelayGetsThePortOfTheProgram() throws Exception {
    assertThat(gateway("IbLoginId=a", "TradingMode=paper", "OverrideTwsApiPort=4001").relayPort())
        .isEqualTo(4001);
    assertThat(gateway("IbLoginId=a", "TradingMode=paper").relayPort()).isEqualTo(4002);
    assertThat(gateway("TWS_USERID=a", "TRADING_MODE=paper").relayPort()).isEqualTo(4002);
    assertThat(gateway("IB_USERNAME=a", "IB_LOGINTYPE=paper").relayPort()).isEqualTo(4000);
    assertThat(gateway("IB_USERNAME=a", "IB_LOGINTYPE=paper", "IBG_PORT=4100").relayPort())
        .isEqualTo(4100);
    assertThat(gateway("IBEAM_ACCOUNT=a", "IBEAM_USE_PAPER_ACCOUNT=yes"))
        .extracting(GatewayDraft::relayPort, GatewayDraft::programPort)
        .containsExactly(5000, 5002);
  }

  @Test
  void theRelayGetsThePortThatLeadsToTheContainer() throws Exception {
    Map<String, Integer> ports =
        Map.of(
            "ports: ['5900:5900', '4101:4003', '4102:4004']", 4102,
            "ports: ['7497:7499']", 7497,
            "ports: ['4202:4002']", 4202,
            "ports: ['${ADDRESS}:4302:4004']", 4302,
            "network_mode: host", 4002,
            "restart: always", 4004);
    for (Map.Entry<String, Integer> each : ports.entrySet()) {
      assertThat(folder.gateway("", each.getKey()).imported("compose.yml").gateways())
          .as(each.getKey())
          .extracting(GatewayDraft::relayPort)
          .containsExactly(each.getValue());
    }
  }
}
