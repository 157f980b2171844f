package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.gateway.Mode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Import never turns paper into live, or a read-only API into one that passes orders. */
@SuppressWarnings("NullAway.Init")
final class ImportModeTest {
  private static final String PASSWORD = "TWS_PASSWORD: " + Folder.PASSWORD;
  private static final String LIVE = PASSWORD + ", TRADING_MODE: live";
  private static final String MOUNT = "volumes: ['./config.ini:/home/ibgateway/ibc/config.ini']";

  @TempDir Path root;
  private Folder folder;

  @BeforeEach
  void makeFolder() throws Exception {
    folder = new Folder(root);
  }

  private List<Mode> modes(String... files) throws Exception {
    return folder.imported(files).gateways().stream().map(GatewayDraft::mode).toList();
  }

  private void override(String variables) throws Exception {
    folder.file("compose.override.yml", "services: {gateway: {environment: {" + variables + "}}}");
  }

  @Test
  void theOverrideFileCountsWithoutBeingNamed() throws Exception {
    folder.gateway(LIVE);
    override("TRADING_MODE: paper, READ_ONLY_API: 'yes'");

    Import taken = folder.imported("compose.yml");

    assertThat(taken.gateways().getFirst().mode()).isEqualTo(Mode.PAPER);
    assertThat(taken.gateways().getFirst().readOnly()).isTrue();
    assertThat(taken.files().getLast()).hasFileName("compose.override.yml");
    assertThat(modes("compose.override.yml", "compose.yml")).containsExactly(Mode.PAPER);
  }

  @Test
  void anOverrideFromPaperToLiveNeedsTheOption() throws Exception {
    folder.gateway("TRADING_MODE: paper, READ_ONLY_API: 'yes'");
    override("TRADING_MODE: live, READ_ONLY_API: 'no'");

    assertThat(folder.refusal("compose.yml"))
        .contains("says live, but TRADING_MODE in compose.yml says paper", "--mode");
    Import taken = folder.mode(Mode.LIVE).imported("compose.yml");
    assertThat(taken.gateways().getFirst().mode()).isEqualTo(Mode.LIVE);
    assertThat(taken.checks().get("TRADING_MODE")).contains("but --mode chose live");
    assertThat(taken.checks().get("READ_ONLY_API")).contains("orders pass");
  }

  @Test
  void aVariableOfAnotherServiceDoesNotCount() throws Exception {
    folder
        .file(".env", "TRADING_MODE=live")
        .file(
            "compose.yml",
            "services:",
            "  gateway: {image: gnzsnz/ib-gateway, environment: {TWS_USERID: trader01}}",
            "  engine: {env_file: .env}");

    assertThat(modes(".env", "compose.yml")).containsExactly(Mode.PAPER);
  }

  @Test
  void theComposeFileBesideTheNamedFileDecides() throws Exception {
    folder.file(".env", "TWS_USERID=trader01", "TRADING_MODE=live").gateway("TRADING_MODE: paper");

    assertThat(modes(".env")).containsExactly(Mode.PAPER);
    folder.file("compose.yml", "services: {database: {image: postgres}}");
    assertThat(modes(".env")).containsExactly(Mode.LIVE);
  }

  @Test
  void aTradingProgramCannotChooseLiveForALoginInAnotherFile() throws Exception {
    folder
        .file(".env", "TWS_USERID=trader01")
        .file("compose.yml", "services: {engine: {environment: {TRADING_MODE: live}}}");

    assertThat(folder.refusal(".env", "compose.yml")).contains("TRADING_MODE: is not set");
  }

  @Test
  void aDefaultThatAFileReplacesSaysNothing() throws Exception {
    folder.file(".env", "TRADING_MODE=live").gateway("TRADING_MODE: '${TRADING_MODE:-paper}'");

    assertThat(modes(".env", "compose.yml")).containsExactly(Mode.LIVE);
  }

  @Test
  void aFileThatComposeMayOrMayNotGetAsItsEnvFileIsRefused() throws Exception {
    folder
        .file("gateway.env", "TRADING_MODE=live")
        .gateway("TRADING_MODE: '${TRADING_MODE:-paper}'", "env_file: gateway.env");

    assertThat(folder.refusal("gateway.env", "compose.yml")).contains("TRADING_MODE", "--env-file");
    assertThat(modes("compose.yml")).containsExactly(Mode.PAPER);
  }

  @Test
  void theStartScriptOfIbcWinsOverItsFile() throws Exception {
    folder
        .file("config.ini", "IbLoginId=trader01", "IbPassword=Pw7-x.y", "TradingMode=live")
        .file("start.env", "TRADING_MODE=paper");

    assertThat(modes("config.ini", "start.env")).containsExactly(Mode.PAPER);
    assertThat(modes("start.env", "config.ini")).containsExactly(Mode.PAPER);
    assertThat(folder.imported("config.ini").checks().get("TradingMode")).contains("start script");
  }

  @Test
  void paperUnderTheNameOfAnotherImageNeverBecomesLive() throws Exception {
    folder.file(".env", "IB_USERNAME=trader01", "IB_PASSWORD=Pw7-x.y", "TRADING_MODE=paper");

    assertThat(folder.refusal(".env")).contains("TRADING_MODE in .env says paper", "--mode");
    folder.mode(Mode.PAPER);
    assertThat(modes(".env")).containsExactly(Mode.PAPER);
  }

  @Test
  void paperInACommandOrInAnotherGatewayStopsLive() throws Exception {
    folder.gateway(LIVE, "command: [run.sh, --mode=paper]");
    assertThat(folder.refusal("compose.yml")).contains("command in compose.yml says paper");

    folder.file(
        "compose.yml",
        "services:",
        "  engine: {environment: {TWS_USERID: a, TRADING_MODE: live}}",
        "  gateway: {image: ghcr.io/extrange/ibkr, environment: {IBC_TradingMode: paper}}");
    assertThat(folder.refusal("compose.yml")).contains("IBC_TradingMode in compose.yml says paper");
  }

  @Test
  void theOptionSettlesAMissingMode() throws Exception {
    for (String login : List.of("IB_USERNAME=a", "IBEAM_ACCOUNT=a", "IbLoginId=a\nTradingMode=")) {
      folder = new Folder(root).file("e", login);

      assertThat(folder.refusal("e")).contains("does not guess live", "--mode");
      for (Mode mode : Mode.values()) {
        folder.mode(mode);
        assertThat(modes("e")).containsExactly(mode);
      }
    }
  }

  @Test
  void theOptionDoesNotOverrideAStatedMode() throws Exception {
    folder.file("paper", "TWS_USERID=a", "TRADING_MODE=paper");
    folder.file("live", "TWS_USERID=a", "TRADING_MODE=live");

    assertThat(folder.mode(Mode.LIVE).refusal("paper")).contains("not agree with --mode live");
    assertThat(modes("live")).containsExactly(Mode.LIVE);
    assertThat(folder.mode(Mode.PAPER).refusal("live")).contains("not agree with --mode paper");
  }

  @Test
  void dualModeRunsBothLogins() throws Exception {
    folder.file("e", "TWS_USERID=a", "TWS_USERID_PAPER=b", "TRADING_MODE=live", "DUAL_MODE=yes");

    assertThat(folder.imported("e").secrets())
        .containsEntry("live-username", "a")
        .containsEntry("paper-username", "b");
  }

  @Test
  void paperNeverGainsALiveLoginBesideIt() throws Exception {
    String refusal = "runs a live login too, but TRADING_MODE in paper says paper";
    folder.file("paper", "TWS_USERID=a", "TRADING_MODE=paper");

    assertThat(folder.file("e", "TRADING_MODE=both").refusal("paper", "e")).contains(refusal);
    assertThat(folder.file("e", "DUAL_MODE=yes").refusal("paper", "e")).contains(refusal);
    assertThat(
            folder
                .file("e", "TWS_USERID=a", "TRADING_MODE=both", "BOT=paper")
                .imported("e")
                .gateways())
        .hasSize(2);
  }

  @Test
  void theOrderOfTheArgumentsDoesNotChooseTheMode() throws Exception {
    folder.file("live", "TWS_USERID=a", "TRADING_MODE=live").file("paper", "TRADING_MODE=paper");

    assertThat(folder.refusal("live", "paper")).contains("TRADING_MODE in live", "--mode");
    assertThat(folder.refusal("paper", "live")).contains("TRADING_MODE in paper", "--mode");
    for (Mode mode : Mode.values()) {
      folder.mode(mode);
      assertThat(modes("live", "paper")).containsExactly(mode);
      assertThat(modes("paper", "live")).containsExactly(mode);
    }
  }

  @Test
  void withACustomConfigTheMountedFileDecides() throws Exception {
    folder.file(
        "config.ini",
        "IbLoginId=trader02",
        "IbPassword=Other-9",
        "TradingMode=live",
        "ReadOnlyApi=yes");
    for (String mount :
        List.of(MOUNT, MOUNT.replace("./", "${PWD}/"), "volumes: ['.:/home/ibgateway/ibc/:ro']")) {
      Import taken = folder.gateway(LIVE + ", CUSTOM_CONFIG: 'yes'", mount).imported("compose.yml");

      assertThat(taken.secrets())
          .containsEntry("live-username", "trader02")
          .containsEntry("live-password", "Other-9");
      assertThat(taken.gateways().getFirst().readOnly()).isTrue();
    }
  }

  @Test
  void aConfigThatCannotBeReadIsRefused() throws Exception {
    String custom = LIVE + ", CUSTOM_CONFIG: 'yes'";

    assertThat(folder.gateway(custom, MOUNT).refusal("compose.yml")).contains("cannot find");
    assertThat(folder.gateway(custom).refusal("compose.yml")).contains("CUSTOM_CONFIG: is yes");
    assertThat(folder.gateway(LIVE, MOUNT.replace(".ini", ".ini.tmpl")).refusal("compose.yml"))
        .contains("is a template");
    folder.file("e", "TWS_USERID=a", "CUSTOM_CONFIG=yes").file("copy.ini", "IbLoginId=b");
    assertThat(folder.refusal("e")).contains("CUSTOM_CONFIG: is yes");
    assertThat(folder.gateway(custom, MOUNT).imported("compose.yml", "copy.ini").secrets())
        .containsEntry("live-username", "b");
  }

  @Test
  void whatBringsOtherSettingsIsRefusedByName() throws Exception {
    assertThat(folder.gateway(LIVE, "extends: {file: b.yml, service: b}").refusal("compose.yml"))
        .contains("line 5: uses extends", "docker compose config");
    assertThat(folder.gateway(LIVE, "profiles: [live]").refusal("compose.yml"))
        .contains("uses profiles");
    assertThat(folder.file("compose.yml", "include: [b.yml]").refusal("compose.yml"))
        .contains("uses include");
    folder.gateway(LIVE);
    override("TRADING_MODE: !reset null");
    assertThat(folder.refusal("compose.yml")).contains("uses !reset for TRADING_MODE");
  }

  @Test
  void theFilesThatComposeFileChoosesMustBeNamed() throws Exception {
    folder.gateway(LIVE).file("b.yml", "services: {gateway: {environment: [TRADING_MODE=paper]}}");
    folder.file(".env", "COMPOSE_FILE=compose.yml:b.yml");

    assertThat(folder.refusal("compose.yml")).contains("COMPOSE_FILE");
    assertThat(modes("compose.yml", "b.yml")).containsExactly(Mode.PAPER);
    assertThat(folder.file(".env").shell("COMPOSE_FILE", "b.yml").refusal("compose.yml"))
        .contains("COMPOSE_FILE");
  }

  @Test
  void aSettingThatOnlyTheShellSuppliesIsRefused() throws Exception {
    for (String name : List.of("READ_ONLY_API", "CUSTOM_CONFIG", "TRADING_MODE")) {
      for (String value : List.of("'${X}'", "'${X:?}'", "null")) {
        assertThat(folder.gateway(name + ": " + value).refusal("compose.yml"))
            .contains(name + ": depends on the variable");
      }
    }
    folder.mode(Mode.LIVE);
    assertThat(modes("compose.yml")).containsExactly(Mode.LIVE);
    assertThat(folder.gateway(LIVE, "ports: ['${PORT}:4003']").refusal("compose.yml"))
        .contains("variable PORT");
    assertThat(folder.gateway(LIVE, "env_file: ${STAGE}.env").refusal("compose.yml"))
        .contains("variable STAGE");
  }

  @Test
  void aShellThatContradictsTheFilesIsRefused() throws Exception {
    folder.file(".env", "MODE=live").gateway("TRADING_MODE: '${MODE:-live}'");

    assertThat(folder.shell("MODE", "paper").refusal("compose.yml")).contains("variable MODE");
    folder.shell("MODE", "live");
    assertThat(modes("compose.yml")).containsExactly(Mode.LIVE);
  }

  @Test
  void filesThatDisagreeAreRefused() throws Exception {
    folder.file(
        "a", "TWS_USERID=a", "TWS_PASSWORD=Pw7-x.y", "TRADING_MODE=paper", "READ_ONLY_API=yes");

    for (String line :
        List.of("IbLoginId=b", "TWS_PASSWORD=b", "TRADING_MODE=live", "READ_ONLY_API=no")) {
      assertThat(folder.file("b", line).refusal("a", "b")).contains(" in a", "make them agree");
    }
    assertThat(folder.file("b", "READ_ONLY_API=").imported("a", "b").gateways())
        .allMatch(GatewayDraft::readOnly);
  }
}
