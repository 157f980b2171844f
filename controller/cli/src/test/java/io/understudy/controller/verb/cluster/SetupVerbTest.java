package io.understudy.controller.verb.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.doctor.check.Finding;
import io.understudy.bundle.doctor.check.Severity;
import io.understudy.bundle.doctor.check.Symptom;
import io.understudy.bundle.foreign.HostTools;
import io.understudy.controller.Harness;
import io.understudy.settings.gateway.Driver;
import io.understudy.simulator.InstallWebApiKeys;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The machine is a temporary folder, and its programs are only recorded. */
@SystemTier
class SetupVerbTest {
  private final List<String> ran = new ArrayList<>();
  private final Path top;
  private final Path folder;
  private final Harness harness;
  private String failing = "nothing";
  private boolean portalAnswers;
  private String checked = "";
  private Map<String, String> lastVariables = Map.of();
  private List<String> addresses =
      List.of("127.0.0.1", "192.168.1.4", "100.100.1.2", "2001:db8::1");

  SetupVerbTest(@TempDir Path top) {
    this.top = top;
    this.folder = top.resolve("home/understudy-cluster");
    this.harness = new Harness(top.resolve("home"));
  }

  @BeforeEach
  void aFreshDebian() throws IOException {
    write("etc/os-release", "ID=debian\nVERSION_ID=\"13\"\n");
    write("etc/passwd", "Anna.B:x:1000:1000::" + top.resolve("home") + ":/bin/bash\n");
    write("proc/sys/kernel/hostname", "VPS_7.example.org\n");
    write("proc/meminfo", "MemTotal:        1960000 kB\n");
    for (String file : List.of("home/.profile", "run/systemd/system/unit")) {
      write(file, "");
    }
    for (String name : List.of("understudy", "understudy-node", "understudy-runtime")) {
      write("var/cache/understudy/debs/" + name + "_1_all.deb", name);
    }
    harness.variables.put("SUDO_USER", "Anna.B");
  }

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void aRunAfterAFailureAsksAndFetchesNothingTwice() throws Exception {
    harness.terminal.types("?", "", "paper", "push", "yes", "10.77.0.9", "198.51.100.1");
    failing = "install.sh";
    assertThatThrownBy(this::setup).hasMessageContaining("did not finish");

    failing = "nothing";
    assertThat(setup()).isZero();

    assertThat(ran).filteredOn(line -> line.startsWith("curl")).hasSize(1);
    assertThat(ran)
        .contains(
            "chown -hR -- Anna.B: " + folder,
            "%1$s/bundles/vps-7/install.sh --debs %1$s/debs --adopt --user anna-b=Anna.B --program %1$s/programs/clientportal.gw.zip --keep-programs"
                .formatted(folder))
        .endsWith("systemctl start understudyd.service", "understudy cluster doctor");
    assertThat(folder.resolve("cluster.yaml")).content().contains("198.51.100.1", "push");
    assertThat(harness.printed())
        .contains("https://10.77.0.1:4002 (paper)", "Alerts:      none", "Next: understudy login");
    assertThatThrownBy(() -> setup("--mode", "live")).hasMessageContaining("differ from");
  }

  @Test
  void afterGrowthBothNodesHaveTheOperatorsKey() throws Exception {
    assertThat(setup("--yes")).isZero();
    assertThat(harness.runAsIs("cluster", "check").err()).contains("Only vps-7 has");

    Harness.Run grown =
        harness.runAsIs(
            "cluster", "grow", "--standby=beta=198.51.100.2", "--witness=gamma=198.51.100.3");
    assertThat(grown.exitCode()).as(grown.err()).isZero();
    assertThat(render()).containsSubsequence("bundles/beta ", "bundles/gamma ", "bundles/vps-7 ");

    assertThat(harness.runAsIs("cluster", "check").err()).doesNotContain("operator's key");
    String key = "files/etc/understudy/operators/anna-b/anna-b.key";
    assertThat(folder.resolve("bundles/vps-7/" + key)).exists();
    assertThat(folder.resolve("bundles/beta/" + key)).exists();
    assertThat(folder.resolve("bundles/gamma/" + key)).doesNotExist();
    assertThatThrownBy(this::setup).hasMessageContaining("cluster apply");
  }

  @Test
  void aLaptopIsAddedAtTheDetectedAddress() throws Exception {
    addresses = List.of("10.0.0.4", "198.51.100.7");
    assertThat(setup("--yes")).isZero();
    assertThat(doctorSays()).contains(Symptom.OPERATORS_ON_ONE_HOST);

    assertThat(grow("--device=laptop").exitCode()).isZero();
    assertThat(grow("--device=anna-b.phone").exitCode()).isZero();
    var _ = render();

    assertThat(folder.resolve("bundles/anna-b.laptop/understudy.conf"))
        .content()
        .contains("198.51.100.7:51820", "10.77.0.30");
    assertThat(folder.resolve("bundles/anna-b.phone/understudy.conf"))
        .content()
        .contains("10.77.0.31");
    assertThat(doctorSays()).doesNotContain(Symptom.OPERATORS_ON_ONE_HOST);
  }

  @Test
  void behindARouterALaptopNeedsTheAddress() throws Exception {
    assertThat(setup("--yes")).isZero();
    String before = Files.readString(folder.resolve("cluster.yaml"));
    assertThat(harness.runAsIs("cluster", "check").err()).contains("--device laptop --address");

    assertThat(grow("--device=laptop").err()).contains("add --address");
    assertThat(grow("--device=ben.laptop", "--address=home.example").err()).contains("whose");
    assertThat(grow("--device=a}b", "--address=home.example").exitCode()).isOne();
    assertThat(grow("--device=laptop", "--address=10.77.0.9").err()).contains("inside the tunnel");
    assertThat(grow().exitCode()).isOne();
    assertThat(folder.resolve("cluster.yaml")).hasContent(before);

    assertThat(grow("--device=laptop", "--address=home.example").exitCode()).isZero();
    assertThat(grow("--device=laptop").err()).contains("already");
    assertThat(harness.runAsIs("cluster", "check").err()).doesNotContain("operator's key");
  }

  @Test
  void aBackupEndsTheNoticeUntilTheAuthorityChanges() throws Exception {
    assertThat(setup("--yes", "--address=198.51.100.1")).isZero();
    harness.readerGone = true;
    assertThat(harness.runAsIs("cluster", "backup").exitCode()).isOne();
    harness.readerGone = false;
    harness.terminal.screen = true;
    assertThat(harness.runAsIs("cluster", "backup").out()).isEmpty();
    harness.terminal.screen = false;
    assertThat(doctorSays()).contains(Symptom.AUTHORITY_WITHOUT_BACKUP);

    assertThat(harness.runAsIs("cluster", "backup").out())
        .contains("cluster: main", "authority/state", "PRIVATE KEY");
    assertThat(harness.runAsIs("cluster", "backup", "--to=" + top + "/no/folder").exitCode())
        .isOne();
    assertThat(doctorSays()).contains(Symptom.AUTHORITY_WITHOUT_BACKUP);

    Path backup = top.resolve("backup.tar");
    assertThat(harness.runAsIs("cluster", "backup", "--to=" + backup).exitCode()).isZero();
    assertThat(Files.readString(backup, StandardCharsets.ISO_8859_1))
        .contains("authority/state", "debs/understudy-node_", "programs/clientportal.gw.zip");
    var _ = render();
    assertThat(doctorSays()).doesNotContain(Symptom.AUTHORITY_WITHOUT_BACKUP);
    assertThat(harness.runAsIs("cluster", "check").err()).doesNotContain("only copy");

    assertThat(harness.runAsIs("cluster", "rotate", "certificates", "--yes").exitCode()).isZero();
    var _ = render();
    assertThat(harness.runAsIs("cluster", "check").err()).contains("only copy");
  }

  @Test
  void littleMemoryAnUntestedReleaseAndASecondRuntimeAreNoObstacles() throws Exception {
    assertThat(machine().adviceFor(Driver.EXTERNAL)).isEmpty();
    write("etc/os-release", "ID=ubuntu\nVERSION_ID=\"26.04\"\n");
    write("var/cache/understudy/debs/understudy-runtime_1_arm64.deb", "");
    write("installer.sh", "#!/bin/sh");

    assertThat(setup("--yes", "--driver=ib-gateway", "--program=" + top + "/installer.sh"))
        .isZero();

    assertThat(harness.printed()).contains("1914 MiB of memory; 4 GB are advised");
    assertThat(folder.resolve("debs/understudy-runtime_1_arm64.deb")).exists();
  }

  @Test
  void rootMayBeTheUser() throws Exception {
    harness.variables.remove("SUDO_USER");
    write("etc/passwd", "root:x:0:0::" + top.resolve("home") + ":/bin/bash\n");
    write("proc/sys/kernel/hostname", "root\n");

    assertThat(setup("--yes", "--mode=live")).isZero();

    assertThat(ran).anyMatch(line -> line.contains("/debs --user root=root "));
    assertThat(folder.resolve("bundles/root/files/etc/understudy/operators/root/root.key"))
        .exists();
    assertThat(harness.printed()).contains(":4001 (live)");
  }

  @Test
  void theKeysOfTheWebApiComeBeforeTheInstallation() throws Exception {
    assertThatThrownBy(() -> setup("--yes", "--driver=web-api"))
        .hasMessageContaining("webapi keys");
    assertThatThrownBy(() -> setup("--keys=" + top)).hasMessageContaining("no such file");
    assertThat(ran).noneMatch(line -> line.contains("install.sh"));

    var _ = InstallWebApiKeys.install(top.resolve("home/keys"), "TESTCONS");
    harness.terminal.types("~/keys");
    failing = "install.sh";
    assertThatThrownBy(this::setup).hasMessageContaining("did not finish");
    assertThat(folder.resolve("secrets/paper-keys")).isNotEmptyFile();
    failing = "nothing";
    assertThat(setup()).isZero();

    assertThat(ran).anyMatch(line -> line.endsWith("--secrets " + folder + "/secrets"));
    assertThat(folder.resolve("secrets")).doesNotExist();
  }

  @Test
  void importedSecretsAreRemovedOnceTheyAreInstalled() throws Exception {
    write("old.env", "IBEAM_ACCOUNT=anna\nIBEAM_PASSWORD=secret\n");

    assertThat(setup("--yes", "--mode=paper", "--import=" + top.resolve("old.env"))).isZero();

    assertThat(ran).anyMatch(line -> line.endsWith("--secrets " + folder + "/secrets"));
    assertThat(folder.resolve("secrets")).doesNotExist();
  }

  @Test
  void ibeamIsNeverTakenForAGatewayToKeep() throws Exception {
    String service = "services: {a: {image: voyz/ibeam, environment: {IBEAM_ACCOUNT: anna}%s}}";
    write("a/compose.yaml", service.formatted(", profiles: [ibkr]"));
    write("a/copy.yaml", service.formatted(""));
    write("old.env", "IBEAM_ACCOUNT=anna");

    assertThatThrownBy(() -> setup("--yes", "--mode=live", "--import=" + top + "/a/compose.yaml"))
        .hasMessageContaining("Nothing was installed");
    assertThatThrownBy(() -> setup("--yes", "--import=" + top + "/old.env"))
        .hasMessageContaining("Nothing was installed");

    assertThat(harness.complained())
        .contains("remove the profiles", "add --mode live")
        .doesNotContain("--driver");
    assertThat(setup("--yes", "--mode=live", "--import=" + top + "/a/copy.yaml")).isZero();
  }

  @Test
  void aBrokenDownloadIsNotKept() {
    failing = "curl";
    assertThatThrownBy(() -> setup("--yes")).hasMessageContaining("--program");
    failing = "nothing";
    portalAnswers = true;
    assertThatThrownBy(this::setup).hasMessageContaining("is not IBKR's");
    assertThatThrownBy(() -> setup("--program=" + top.resolve("etc/passwd")))
        .hasMessageContaining("is not IBKR's");
    assertThat(folder.resolve("programs")).isEmptyDirectory();
  }

  @Test
  void whatCannotWorkIsRefusedBeforeAnyChange() throws IOException {

    assertThatThrownBy(() -> setup("--debs=" + top)).hasMessageContaining("understudy-node");
    write("etc/os-release", "ID=ubuntu\nVERSION_ID=\"24.04\"\n");
    assertThatThrownBy(() -> setup("--yes")).hasMessageContaining("Chromium");
    write("etc/wireguard/wg0.conf", "");
    assertThatThrownBy(this::setup).hasMessageContaining("wg0");
    write("etc/understudy/host.json", "{}");
    assertThatThrownBy(this::setup).hasMessageContaining("already belongs");
    write("etc/os-release", "ID=fedora\nVERSION_ID=42\n");
    assertThatThrownBy(this::setup).hasMessageContaining("fedora 42");

    assertThat(folder).doesNotExist();
    assertThat(ran).isEmpty();
  }

  private String project(String folder, String mode) throws IOException {
    write(
        folder + "/compose.yaml",
        "services: {gw: {image: gnzsnz/ib-gateway, environment: {TWS_USERID: anna, TWS_PASSWORD: secret, TRADING_MODE: %s}}}"
            .formatted(mode));
    return "--import=" + top.resolve(folder + "/compose.yaml");
  }

  @Test
  void aGatewayThatCannotBeKeptGetsNoOtherDriver() {
    assertThatThrownBy(() -> setup("--yes", project("both", "both")))
        .hasMessageContaining("Nothing was installed");
    assertThat(ran).isEmpty();
    assertThat(top.resolve("home").toFile().list()).containsExactly(".profile");
  }

  @Test
  void aDryRunAndANoEndAfterTheChecks() throws Exception {
    assertThat(setup("--yes", "--dry-run", project("a", "paper"))).isZero();
    assertThat(harness.printed()).contains("TWS_MASTER_CLIENT_ID=10007", "The firewall closes");
    harness.terminal.types("", "none", "no");
    assertThatThrownBy(() -> setup(project("a", "paper"))).hasMessageContaining("was not touched");

    assertThat(ran).hasSize(2).allMatch(line -> line.contains("--check"));
    assertThat(top.resolve("home").toFile().list()).containsExactly(".profile");
  }

  @Test
  void aSecondRunWithoutTheImportChecksAndAsksAgain() throws Exception {
    checked = "@Agent live.gateway\tTool\tservice=gw\tSSH_TUNNEL=yes\n";
    assertThatThrownBy(() -> setup("--yes", project("a", "live"))).hasMessageContaining("SSH_");
    assertThatThrownBy(() -> setup("--yes")).hasMessageContaining("set SSH_TUNNEL=no");

    checked = "";
    harness.terminal.types("no");
    assertThatThrownBy(this::setup).hasMessageContaining("was not touched");
    assertThat(ran).allMatch(line -> line.contains("--check") || line.startsWith("chown"));
  }

  @Test
  void aLineThatAProgramMayReadNeedsAnExplicitYes() throws Exception {
    checked = "@Agent live\tChanges\ttrader mounts .env.\tmerge your files\n";
    harness.terminal.types("", "none", "");
    assertThatThrownBy(() -> setup(project("a", "paper")))
        .hasMessageContaining(".env was not touched");
    assertThat(harness.printed()).contains("trader mounts .env. Remedy: merge your files");
    assertThat(ran).allMatch(line -> line.contains("--check"));

    harness.terminal.types("", "none", "yes", "");
    assertThat(setup(project("a", "paper"))).isZero();
    assertThat(setup("--yes")).isZero();
  }

  @Test
  void eachNoticeComesOnceAndTheWorstFirst() throws Exception {
    checked =
        """
        note: Understudy is untested here
        @Agent paper\tChanges\tIt gets a link.\t-
        @Agent paper\tEngineTimer\tA job stays.\tmove it
        @Agent paper\tEngineIncomplete\tA call fails.\tfix it
        @Agent paper.gateway\tEngineIncomplete\tA call fails.\tfix it
        @Agent paper.gateway\tTool\tservice=gw
        warning: Your firewall drops the tunnel.
        """;
    write("a/compose.yaml", "services: {ib-gateway: {build: .}}");

    assertThat(setup("--yes", "--mode=paper", "--import=" + top + "/a/compose.yaml")).isZero();

    List<String> notices =
        List.of(
            "Your firewall drops the tunnel.",
            "A call fails.",
            "A job stays.",
            "Understudy is untested here",
            "It gets a link.");
    assertThat(harness.printed())
        .containsSubsequence("login tool: IMPORTANT", "Read-Only API: ", "What will change")
        .containsSubsequence(notices)
        .containsOnlyOnce("primaryoverride");
    notices.forEach(notice -> assertThat(harness.printed()).containsOnlyOnce(notice));
    harness.variables.putAll(lastVariables);
    assertThat(ShownNotices.ofCaller(harness.environment())).containsAll(notices);
  }

  @Test
  void anObstacleComesBeforeTheAdviceAndWithoutTheChanges() {
    checked =
        "@Agent paper\tEngineTimer\tIt stops.\tend it\n@Agent paper\tEngineUnguarded\tIt starts.\tend it\n";

    assertThatThrownBy(() -> setup("--yes", "--dry-run", project("a", "paper")))
        .message()
        .containsSubsequence("It starts.", "It stops.", "A run without --dry-run writes");
    assertThat(harness.printed()).doesNotContain("On this machine", "It stops.");
  }

  @Test
  void theDraftAndTheInstallationShareOneWarning() throws Exception {
    assertThat(setup("--yes", project("a", "paper"))).isZero();
    Path file = folder.resolve("cluster.yaml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace(
                "positions:\n",
                "positions:\n      source: csv-file\n      path: /home/books.csv\n"));

    assertThat(setup("--yes")).isZero();

    assertThat(harness.complained()).containsOnlyOnce("systemd hides /home/books.csv");
  }

  @Test
  void anObstacleStopsBeforeTheInstallationAndASecondImportIsNeverIgnored() throws Exception {
    checked = "@Agent live.gateway\tTool\tservice=gw\tSSH_TUNNEL=yes\n";
    assertThatThrownBy(() -> setup("--yes", project("a", "live")))
        .hasMessageContaining("set SSH_TUNNEL=no");
    assertThat(ran).allMatch(line -> line.contains("--check") || line.startsWith("chown"));

    checked = "";
    assertThat(setup("--yes", "--firewall=own-ports", project("b", "paper"))).isZero();
    assertThat(folder.resolve("cluster.yaml"))
        .content()
        .contains("mode: paper", "firewall: own-ports");
    assertThat(folder.resolve("bundles/vps-7/files/etc/understudy/firewall-mode"))
        .hasContent("own-ports");
    write("etc/understudy/host.json", "{}");
    assertThatThrownBy(() -> setup("--yes", project("a", "live")))
        .hasMessageContaining("imports no other file");
  }

  @Test
  void setupWritesAnAnswerForEachPlaceThatTheSupervisorFinds() throws Exception {
    assertThat(setup("--yes")).isZero();
    Path file = folder.resolve("cluster.yaml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace("    on-halt", "    engine: {compose: /opt/t/compose.yaml}\n    on-halt"));
    String name = ClusterOptions.read(file).engines().getFirst().gateway();
    checked = "@Agent %s\tPlace\tjob job\t/opt/t/dumps\tnew\t/out\n".formatted(name);

    assertThat(setup("--yes")).isZero();

    assertThat(file).content().contains("local: [\"/opt/t/dumps\"]");
    assertThat(folder.resolve("bundles/vps-7/files/etc/understudy/engine-" + name + ".conf"))
        .content()
        .contains("stays='/opt/t/dumps'");
  }

  @Test
  void growthProposesTheStateAndWritesItOnlyWithConsent() throws Exception {
    assertThat(setup("--yes")).isZero();
    String text =
        Files.readString(folder.resolve("cluster.yaml"))
            .replace("    on-halt", "    engine: {units: [bot.service]}\n    on-halt");
    Gateway gateway = ClusterFileEditor.check(text, "").gateways().values().asList().getFirst();
    HostTools node =
        command ->
            Optional.of("Place\tbot.service -\t/var/lib/bot\tnew\t/var/lib/bot")
                .filter(_ -> command[0].endsWith("agent.sh"));
    harness.terminal.types("no", "");
    ClusterGrowVerb verb = new ClusterGrowVerb(harness.root());

    assertThat(verb.withState(text, gateway, node)).isEqualTo(text);
    assertThat(verb.withState(text, gateway, node))
        .contains("engine: {state: [\"/var/lib/bot\"], units:");
  }

  private int setup(String... options) throws InterruptedException {
    SetupVerb verb = new SetupVerb(harness.root(), machine());
    new CommandLine(verb).parseArgs(options);
    return verb.call();
  }

  private SetupMachine machine() {
    return new SetupMachine(
        top,
        "amd64",
        true,
        this::record,
        () -> addresses.stream().map(InetAddress::ofLiteral).toList());
  }

  /** What the doctor adds under sudo; none of it may change the exit status. */
  private List<Symptom> doctorSays() {
    List<Finding> findings = ClusterDoctorVerb.loneKeys(harness.environment(), machine(), "main");
    assertThat(findings).allMatch(each -> each.severity().compareTo(Severity.WARNING) < 0);
    return findings.stream().map(Finding::symptom).toList();
  }

  private Harness.Run grow(String... options) {
    return harness.runAsIs(
        Stream.concat(Stream.of("cluster", "grow"), Stream.of(options)).toArray(String[]::new));
  }

  private String render() {
    Harness.Run run = harness.runAsIs("cluster", "render", "--out", folder + "/bundles");
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }

  private int record(List<String> command, Map<String, String> variables) throws IOException {
    lastVariables = variables;
    ran.add(String.join(" ", command));
    if (command.getFirst().equals("sh")) {
      Files.writeString(Path.of(command.get(3)), checked);
    }
    if (command.getFirst().equals("curl")) {
      Path file = Path.of(command.get(command.indexOf("--output") + 1));
      try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
        zip.putNextEntry(new ZipEntry("bin/run.sh"));
      }
      if (portalAnswers) {
        Files.writeString(file, "<html>Log in to use this network</html>");
      }
    }
    return command.getFirst().endsWith(failing) ? 1 : 0;
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(top.resolve(path).getParent());
    Files.writeString(top.resolve(path), text);
  }
}
