package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the import supplies to a tool, and what it believes of it. */
final class KnownToolsTest {
  @TempDir private Path root;

  private Owner keeping(String image, String variables) throws Exception {
    return new Owner(root)
        .keeps(true)
        .services("gw: {image: %s, environment: {%s}}".formatted(image, variables));
  }

  private Owner keeping() throws Exception {
    return new Owner(root).keeps(true);
  }

  private static GatewayDraft gateway(Owner owner) throws Exception {
    return owner.imports().gateways().getFirst();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gnzsnz/ib-gateway | TWS_USERID: a                                   | RELOGIN_AFTER_TWOFA_TIMEOUT=no   | CCP_LOCKOUT
          gnzsnz/ib-gateway | TWS_USERID: a, RELOGIN_AFTER_TWOFA_TIMEOUT: "no" | TWOFA_TIMEOUT_ACTION=exit        | RELOGIN
          gnzsnz/ib-gateway | TWS_USERID: a, IBC_USERID: a                    | TWS_MASTER_CLIENT_ID=10007       | CCP_LOCKOUT
          gnzsnz/ib-gateway | IBC_USERID: a, IBC_RESTART_CAP: 1               | IBC_MFA_TIMEOUT_ACTION=exit      | RESTART_CAP
          gnzsnz/ib-gateway | IBC_USERID: a, CUSTOM_CONFIG: "yes"             | IBC_RESTART_CAP=2                | TWS_
          gnzsnz/ib-gateway | IBC_USERID: a                                   | IBC_TRADING_MODE=paper           | "TRADING_MODE
          x/ibg-controller  | TWS_USERID: a, RELOGIN_AFTER_TWOFA_TIMEOUT: 1   | RELOGIN_AFTER_TWOFA_TIMEOUT=no   | IBC_
          x/ibg-controller  | TWS_USERID: a, IBC_USERID: a                    | CCP_LOCKOUT_MAX_JVM_RESTARTS=0   | IBC_RESTART_CAP
          x/ibg-controller  | TWS_USERID: a, USE_IBG_CONTROLLER: "yes", CUSTOM_CONFIG: "yes" | ACTION=primaryoverride | IBC_
          """)
  void eachSettingThatTheToolReadsIsSuppliedUnlessItIsRight(
      String image, String variables, String supplied, String omitted) throws Exception {
    assertThat(
            gateway(keeping(image, variables).chooses(Mode.PAPER)).programKeys().get("environment"))
        .contains(supplied)
        .doesNotContain(omitted);
  }

  @Test
  void ibcsOwnFileLeavesTheOneSettingThatIsAnArgument() throws Exception {
    Owner owner =
        keeping()
            .sets("CUSTOM_CONFIG: 'yes'")
            .file("config.ini", "IbLoginId=anna")
            .names("compose.yml", "config.ini");

    assertThat(gateway(owner).programKeys())
        .containsEntry("environment", "[\"TWOFA_TIMEOUT_ACTION=exit\"]");
    assertThat(owner.imports().checks().get("safety settings")).contains("only some");
  }

  @Test
  void ibcTypesNoCodeAndIsNoOtherToolWhateverTheVariablesSay() throws Exception {
    GatewayDraft kept =
        gateway(keeping().sets("TWOFACTOR_CODE: JBSWY3DP, USE_IBG_CONTROLLER: 'yes'"));

    assertThat(kept.secondFactor()).isEqualTo(SecondFactor.PUSH);
    assertThat(kept.programKeys()).containsEntry("tool", "ibc");
  }

  @Test
  void theUserNameAndTheModeOfAnotherToolDoNotCount() throws Exception {
    String shared = "TWS_USERID: other, TRADING_MODE: live, CUSTOM_CONFIG: 'yes', ";
    Import ibeam =
        keeping("voyz/ibeam", "TWS_USERID: other, IBEAM_ACCOUNT: anna, IBEAM_USE_PAPER_ACCOUNT: 1")
            .keeps(false)
            .imports();
    Import ibga =
        keeping("heshiming/ibga", shared + "IB_USERNAME: anna, IB_LOGINTYPE: paper")
            .keeps(false)
            .imports();

    assertThat(ibeam.gateways().getFirst().driver()).isEqualTo(Driver.CLIENT_PORTAL);
    assertThat(ibga.secrets()).containsEntry("paper-username", "anna");
    assertThat(gateway(keeping("gnzsnz/ib-gateway", "IBC_USERID: a, TRADING_MODE: live")).mode())
        .isEqualTo(Mode.PAPER);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "command: my-start",
        "entrypoint: [sh, -c, 'bot & run.sh']",
        "volumes: ['./run.sh:/home/ibgateway/scripts/run.sh']",
        "env_file: hooks.env"
      })
  void anImageIsUnknownOnceItsServiceChangesWhatItRuns(String key) throws Exception {
    Import kept = keeping().file("hooks.env", "IBC_SCRIPTS=mine").adds(key).imports();

    assertThat(kept.gateways().getFirst().programKeys()).containsEntry("tool", "other");
    assertThat(kept.checks().get("image")).contains("is not known because of its");
    assertThat(kept.checks()).containsKeys("external.tool", "safety settings", "api-port");
  }

  @Test
  void theImagesOwnCommandIsNoChange() throws Exception {
    assertThat(gateway(keeping().adds("command: /home/ibgateway/scripts/run.sh")).programKeys())
        .containsEntry("tool", "ibc");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gnzsnz/ib-gateway | TWS_USERID: a                      | READ_ONLY_API
          gnzsnz/ib-gateway | IBC_USERID: a, READ_ONLY_API: "no" | IBKR_READ_ONLY_API
          extrange/ibkr     | USERNAME: a                        | IBC_ReadOnlyApi
          """)
  void aReadOnlyApiThatNoVariableSetsIsNamed(String image, String variables, String name)
      throws Exception {
    Owner owner = keeping(image, variables).chooses(Mode.LIVE);

    assertThat(owner.imports().checks().get(name)).endsWith("set " + name + "=no");
    assertThat(owner.sets(name + ": 'no'").imports().checks()).doesNotContainKey(name);
  }

  @Test
  void aJobWithTheGatewaysImageIsNoSecondGateway() throws Exception {
    Owner owner =
        keeping()
            .services(
                "prepare: {image: gnzsnz/ib-gateway, entrypoint: [chown, a, b]}", Owner.GATEWAY);

    assertThat(gateway(owner).programKeys()).containsEntry("service", "\"gw\"");
  }

  @Test
  void twoProjectsThatWereMergedAreNamed() throws Exception {
    Owner owner =
        keeping()
            .file("paper/compose.yml", "services:", "  " + Owner.GATEWAY.replace("live", "paper"));

    assertThat(owner.imports().checks()).doesNotContainKey("several files");
    assertThat(
            owner.names("compose.yml", "paper/compose.yml").imports().checks().get("several files"))
        .contains("live-beside-paper");
  }

  @Test
  void whatRestartsContainersIsNamedAlsoInAnotherProject() throws Exception {
    String socket = "volumes: ['/var/run/docker.sock:/var/run/docker.sock']";
    Import kept =
        keeping()
            .services(
                Owner.GATEWAY,
                "heal: {image: willfarrell/autoheal}",
                "cron: {image: own, %s}".formatted(socket),
                "logs: {image: amir20/dozzle, %s}".formatted(socket))
            .runsImage("containrrr/watchtower", "", "tools", "tools/compose.yml")
            .imports();

    assertThat(kept.checks().keySet())
        .filteredOn(name -> name.startsWith("restarts by"))
        .containsExactly("restarts by cron", "restarts by heal", "restarts by tools-gw-1");
    assertThat(kept.checks().get("restarts by heal")).contains("failed login", "understudy logout");
  }
}
