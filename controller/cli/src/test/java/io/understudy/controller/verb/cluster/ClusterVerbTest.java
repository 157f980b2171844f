package io.understudy.controller.verb.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.controller.Golden;
import io.understudy.controller.Harness;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verbs that make and check a cluster file. */
final class ClusterVerbTest {
  private Harness harness;
  private Path file;

  @BeforeEach
  void start(@TempDir Path folder) {
    harness = new Harness(folder);
    file = folder.resolve("cluster.yaml");
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  private Harness.Run init(String... options) {
    String[] arguments = new String[options.length + 3];
    arguments[0] = "cluster";
    arguments[1] = "init";
    arguments[2] = file.toString();
    System.arraycopy(options, 0, arguments, 3, options.length);
    return harness.runAsIs(arguments);
  }

  private Harness.Run initThree() {
    return init(
        "--primary=alpha=198.51.100.1",
        "--standby=beta=198.51.100.2:51900",
        "--witness=gamma=vps3.example.org",
        "--operator=anna");
  }

  @Test
  void optionsMakeAFileThatPassesTheCheck() throws Exception {
    Harness.Run run = initThree();

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).contains("Next: understudy cluster check " + file);
    ClusterFile cluster = ClusterFile.load(file);
    assertThat(cluster.name()).isEqualTo("main");
    assertThat(cluster.hosts().values())
        .extracting(Host::id, Host::role, Host::address)
        .containsExactly(
            tuple("alpha", HostRole.PRIMARY, "10.77.0.1"),
            tuple("beta", HostRole.STANDBY, "10.77.0.2"),
            tuple("gamma", HostRole.WITNESS, "10.77.0.3"),
            tuple("desk", HostRole.OPERATOR, "10.77.0.10"));
    assertThat(cluster.operators()).containsOnlyKeys("anna");
  }

  @ParameterizedTest
  @CsvSource({
    "client-portal, totp, 30",
    "external, totp, 30",
    "ib-gateway, push, 60",
    "external, push, 60",
    "client-portal, operator, 60"
  })
  void aLoginThatNeedsAPersonGetsALongerSessionTimeout(String driver, String factor, int seconds)
      throws Exception {
    Harness.Run run =
        init(
            "--single=alpha", "--operator=anna", "--driver=" + driver, "--second-factor=" + factor);

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(ClusterFile.load(file).sessionTimeout()).hasSeconds(seconds);
  }

  @ParameterizedTest
  @CsvSource({"12, true", "20, false"})
  void aShortSessionTimeoutIsKeptWithAdvice(int seconds, boolean advised) throws Exception {
    assertThat(init("--single=alpha", "--operator=anna").exitCode()).isZero();
    Files.writeString(
        file, Files.readString(file) + "timings: {session-timeout: " + seconds + "s}\n");

    ClusterFile cluster = ClusterFile.load(file);

    assertThat(cluster.sessionTimeout()).hasSeconds(seconds);
    assertThat(cluster.warnings().toString().contains("costs a login")).isEqualTo(advised);
  }

  @Test
  void oneMachineGrowsToThree() throws Exception {
    Harness.Run run = init("--single=alpha", "--operator=anna");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(ClusterFile.load(file).hosts()).containsOnlyKeys("alpha");
    assertThat(ClusterFile.load(file).sessionTimeout()).hasSeconds(30);

    Harness.Run grown = grow("--standby=beta=198.51.100.2", "--witness=gamma=198.51.100.3");

    assertThat(grown.exitCode()).as(grown.err()).isZero();
    assertThat(grown.out())
        .contains("Added beta, gamma to " + file)
        .contains("Next: understudy cluster apply");
    assertThat(ClusterFile.load(file).hosts().values())
        .extracting(Host::id, Host::role, Host::address)
        .containsExactly(
            tuple("alpha", HostRole.PRIMARY, "10.77.0.1"),
            tuple("beta", HostRole.STANDBY, "10.77.0.2"),
            tuple("gamma", HostRole.WITNESS, "10.77.0.3"));

    assertThat(ClusterFile.load(file).sessionTimeout()).hasSeconds(30);

    Harness.Run again = grow("--standby=delta=198.51.100.4", "--witness=eps=198.51.100.5");
    assertThat(again.exitCode()).isEqualTo(1);
    assertThat(again.err()).contains("already describes 3 voting hosts");
  }

  @Test
  void settingsOfAnotherProgramBecomeAClusterAndSecretsThatNobodySees() throws Exception {
    Path env =
        Files.writeString(
            file.resolveSibling("env.list"),
            "IBEAM_ACCOUNT=trader\nIBEAM_PASSWORD=hunter2\nIBEAM_MAX_FAILED_AUTH=3\n");
    Path secrets = file.resolveSibling("secrets");

    Harness.Run refused =
        harness.runAsIs(
            "cluster", "import", env.toString(), "--out=" + file, "--secrets=" + secrets);

    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("Nothing was written", "add --mode live or --mode paper");
    assertThat(file).doesNotExist();
    assertThat(secrets).doesNotExist();

    Harness.Run run =
        harness.runAsIs(
            "cluster",
            "import",
            env.toString(),
            "--mode=live",
            "--out=" + file,
            "--secrets=" + secrets,
            "--operator=anna");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out() + run.err())
        .contains("live with client-portal on port 5000", "live-username, live-password")
        .contains("  IBEAM_MAX_FAILED_AUTH: a budget limits logins")
        .contains("Next: understudy cluster check " + file + "\n")
        .doesNotContain("hunter2");
    assertThat(secrets.resolve("live-password")).hasContent("hunter2\n");
    assertThat(Files.getPosixFilePermissions(secrets)).hasSize(3);
    assertThat(Files.getPosixFilePermissions(secrets.resolve("live-password"))).hasSize(2);
    assertThat(ClusterFile.load(file).gateways()).containsOnlyKeys("live");
  }

  @Test
  void anImportThatFailsLeavesNothing() throws Exception {
    Path env =
        Files.writeString(
            file.resolveSibling("env.list"), "TRADING_MODE=paper\nTWS_USERID=trader\n");
    Path secrets = file.resolveSibling("secrets");
    String nowhere = file.resolveSibling("missing").resolve("cluster.yaml").toString();
    String[] command = {
      "cluster", "import", env.toString(), "--secrets=" + secrets, "-o", "json", "--out", nowhere
    };

    Harness.Run failed = harness.runAsIs(command);

    assertThat(failed.exitCode()).isEqualTo(1);
    assertThat(failed.err()).contains("cannot be written");
    assertThat(secrets).doesNotExist();

    command[command.length - 1] = file.toString();
    Harness.Run again = harness.runAsIs(command);
    assertThat(again.exitCode()).as(again.err()).isZero();
    assertThat(again.out()).contains("\"missing\": [\"paper-password\"]");
  }

  @Test
  void aStandbyAloneIsNoMajority() throws Exception {
    var _ = init("--single=alpha", "--operator=anna");
    String before = Files.readString(file);

    Harness.Run run = grow("--standby=beta=198.51.100.2");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("Nothing was written", "2 voters", "add a witness");
    assertThat(file).hasContent(before);
  }

  private Harness.Run growToThree(String options) {
    return grow(("--standby=beta=198.51.100.2 --witness=gamma=198.51.100.3 " + options).split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    // The login, the options of grow, what is typed or - without a terminal, asked, manual.
    "--second-factor=push,                   '',                   manual, true,  true",
    "--second-factor=operator,               '',                   '',     true,  false",
    "--second-factor=push --driver=external, '',                   manual, true,  true",
    "--second-factor=push,                   '',                   -,      false, false",
    "--second-factor=push,                   --yes,                manual, false, false",
    "--second-factor=push,                   --takeover=automatic, manual, false, false",
    "--second-factor=push,                   --takeover=manual,    -,      false, true",
    "--second-factor=totp,                   '',                   manual, false, false",
    "--second-factor=totp --driver=external, '',                   manual, false, false",
    "--driver=web-api,                       --takeover=automatic, manual, false, false",
  })
  void growthAsksForTheTakeoverWhereALoginNeedsAPerson(
      String login, String options, String typed, boolean asked, boolean manual) throws Exception {
    assertThat(init(("--single=alpha --operator=anna " + login).split(" ")).exitCode()).isZero();
    if (!typed.equals("-")) {
      harness.terminal.types(typed);
    }

    Harness.Run run = growToThree(options);

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.err().contains("Takeover of live: automatic or manual [automatic]: "))
        .isEqualTo(asked);
    assertThat(run.err().contains("price")).isEqualTo(asked);
    assertThat(ClusterFile.load(file).gateways().values())
        .extracting(Gateway::manualTakeover)
        .containsExactly(manual);
    assertThat(Files.readString(file).contains("takeover:")).isEqualTo(manual);
  }

  @ParameterizedTest
  @CsvSource({
    "totp, '    mode:',                          --takeover=manual,    this cluster has none",
    "push, '    mode:',                          --takeover=never,     'automatic, manual'",
    "push, '    takeover: manual\n    mode:',    --takeover=automatic, another takeover",
    "push, '    takeover: automatic\n    mode:', --takeover=manual,    another takeover",
  })
  void aTakeoverThatCannotApplyChangesNothing(String factor, String keys, String option, String why)
      throws Exception {
    var _ = init("--single=alpha", "--operator=anna", "--second-factor=" + factor);
    String before = Files.readString(file).replace("    mode:", keys);
    Files.writeString(file, before);

    Harness.Run run = growToThree(option);

    assertThat(run.exitCode()).isOne();
    assertThat(run.err()).contains(why);
    assertThat(file).hasContent(before);
  }

  @Test
  void growthAsksForEachGatewayThatHasNotChosenAndKeepsItsLayout() throws Exception {
    String gateways =
        """
        gateways:  # mine
          # the first
          chosen:
            takeover: automatic
            mode: live
            relay-port: 4001
            second-factor: push
            positions:
              explained: open
          positions:  # named like a key

              # of the account
              mode: live
              relay-port: 4002
              program-port: 5002
              second-factor: push
          paper: {mode: paper, relay-port: 4003, program-port: 5003, second-factor: none}
          short: {mode: live, relay-port: 4004, program-port: 5004, second-factor: operator}
        """;
    Files.writeString(
        file,
        """
        cluster: main
        tunnel: {subnet: 10.77.0.0/24}
        operators: {anna: {role: operator, host: alpha}}
        hosts:
          alpha: {role: primary, address: 10.77.0.1}
        """
            + gateways);
    harness.terminal.types("yes", "manual", "manual");

    Harness.Run run = growToThree("");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(file)
        .content()
        .endsWith(
            gateways
                .replace("account\n", "account\n      takeover: manual\n")
                .replace("short: {", "short: {takeover: manual, "));
    assertThat(ClusterFile.load(file).warnings())
        .filteredOn(warning -> warning.contains("needs a person"))
        .singleElement()
        .asString()
        .contains("gateways.chosen", "or set takeover: manual");
  }

  @Test
  void aSingleHostHasNoOthers() {
    Harness.Run run = init("--single=alpha", "--standby=beta=198.51.100.2");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("--single is for a cluster of one machine");
  }

  private Harness.Run grow(String... options) {
    String[] arguments = new String[options.length + 4];
    arguments[0] = "cluster";
    arguments[1] = "grow";
    arguments[2] = "--file";
    arguments[3] = file.toString();
    System.arraycopy(options, 0, arguments, 4, options.length);
    return harness.runAsIs(arguments);
  }

  @Test
  void tradingHostsAndTheDriverAreOptions() throws Exception {
    Harness.Run run =
        init(
            "--primary=alpha=198.51.100.1",
            "--standby=beta=198.51.100.2",
            "--witness=gamma=198.51.100.3",
            "--operator=anna",
            "--trading=engine",
            "--trading=backup",
            "--driver=ib-gateway");

    assertThat(run.exitCode()).as(run.err()).isZero();
    ClusterFile cluster = ClusterFile.load(file);
    assertThat(cluster.hosts().values())
        .filteredOn(host -> host.role() == HostRole.TRADING)
        .extracting(Host::id, Host::address)
        .containsExactly(tuple("engine", "10.77.0.20"), tuple("backup", "10.77.0.21"));
    assertThat(cluster.gateways().values())
        .extracting(Gateway::driver)
        .containsExactly(Driver.IB_GATEWAY);
  }

  @Test
  void answersMakeAFileAndAWrongOneIsAskedForAgain() throws Exception {
    harness.variables.put("USER", "anna");
    harness.terminal.types(
        "",
        "alpha 198.51.100.1",
        "alpha=198.51.100.1",
        "beta=198.51.100.2",
        "gamma=198.51.100.3",
        "10.99.0.0/24",
        "",
        "",
        "paper",
        "paper",
        "none");

    Harness.Run run = init();

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.err())
        .contains(
            "Name of the cluster [main]: ",
            "Primary, as NAME=ADDRESS: alpha 198.51.100.1 (expected: NAME=ADDRESS or",
            "Name of the first operator [anna]: ");
    ClusterFile cluster = ClusterFile.load(file);
    assertThat(cluster.operators()).containsOnlyKeys("anna");
    assertThat(cluster.gateways()).containsOnlyKeys("paper");
    assertThat(cluster.gateways().values())
        .extracting(Gateway::mode, Gateway::relayPort)
        .containsExactly(tuple(Mode.PAPER, 4002));
    assertThat(cluster.tunnel().subnet()).hasToString("10.99.0.0/24");
  }

  @Test
  void whatIsThereIsNotOverwritten() throws Exception {
    Files.writeString(file, "mine\n");

    Harness.Run run = initThree();

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains(file + " already exists and was not changed.");
    assertThat(file).hasContent("mine\n");
  }

  @Test
  void nothingIsWrittenThatWouldBeWrong() {
    Harness.Run run = init("--primary=alpha=198.51.100.1", "--standby=beta=198.51.100.2");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err())
        .contains("Nothing was written, because the file would be invalid: ")
        .contains("2 voters (expected: an odd number")
        .contains("add a witness");
    assertThat(file).doesNotExist();
  }

  @Test
  void withoutHostsAndTerminalItSaysWhatIsMissing() {
    Harness.Run run = init();

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("--primary HOST=ADDRESS is missing");
    assertThat(file).doesNotExist();
  }

  @Test
  void anOptionThatCannotBeUsedIsNamed() {
    Harness.Run run = init("--primary=alpha=198.51.100.1", "--mode=demo");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("--mode: demo (expected: live, paper)");
  }

  @Test
  void aGoodFileIsShownAsTwoTables() {
    var _ = initThree();

    Harness.Run run = harness.runAsIs("cluster", "check", file.toString());

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).isEqualTo(Golden.text("cluster.txt"));
  }

  @Test
  void aGoodFileIsADocumentForPrograms() {
    var _ = initThree();

    Harness.Run run = harness.runAsIs("cluster", "check", file.toString(), "-o", "json");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .contains("\"cluster\": \"main\"", "\"endpoint\": \"198.51.100.2:51900\"")
        .contains("\"relay-port\": 4001,", "\"problems\": []");
  }

  @Test
  void allProblemsAreListedForPeopleAndForPrograms() throws Exception {
    Files.writeString(file, "cluster: main\ntunnel: {subnet: 10.77.0.0/24, mtu: 1}\nquantum: 1\n");

    Harness.Run people = harness.runAsIs("cluster", "check", file.toString());
    Harness.Run programs = harness.runAsIs("cluster", "check", file.toString(), "-o", "json");

    assertThat(people.exitCode()).isEqualTo(1);
    assertThat(people.out()).isEmpty();
    assertThat(people.err())
        .startsWith("understudy: " + file + ": 5 problems\n")
        .contains("  tunnel.mtu (line 2): 1 (expected: 1200 to 9000)\n");
    assertThat(programs.exitCode()).isEqualTo(1);
    assertThat(programs.out())
        .contains(
            "\"line\": 2,",
            "\"key\": \"tunnel.mtu\"",
            "\"sentence\": \"1 (expected: 1200 to 9000)\"");
  }

  @Test
  void theGroupAloneIsAUsageError() {
    Harness.Run run = harness.runAsIs("cluster");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).startsWith("understudy: `cluster` needs a verb.\n");
  }
}
