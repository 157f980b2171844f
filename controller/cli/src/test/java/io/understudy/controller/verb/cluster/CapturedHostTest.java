package io.understudy.controller.verb.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.controller.Harness;
import io.understudy.controller.client.ExitCode;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What each verb sends to a witness or trading host that asks for a node's secret. The command line
 * runs in a process of its own, so that it finds the played ssh of {@code hosts.sh}.
 */
@SystemTier
final class CapturedHostTest {
  private static final ImmutableList<String> HOSTS =
      ImmutableList.of("first", "second", "witness", "trading");
  private static final String SECRET = "password-at-ibkr";
  private static final String LACKS = "@Differs Secret live-password\tdiffers: file motd\n";

  @TempDir private Path top;

  /** Types another password at each prompt. */
  static final class Operator {
    private Operator() {}

    public static void main(String[] arguments) {
      Harness harness = new Harness(Path.of("home").toAbsolutePath());
      harness.terminal.types("typed-1", "typed-2", "typed-3", "typed-4");
      Harness.Run run = harness.runAsIs(arguments);
      System.out.println(run.err() + run.out());
      System.exit(run.exitCode());
    }
  }

  @BeforeEach
  void fourInstalledHosts() throws IOException {
    Path file =
        Files.writeString(
            top.resolve("cluster.yaml"),
            """
            cluster: main
            tunnel: {subnet: 10.77.0.0/24}
            hosts:
              first: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
              second: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
              witness: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
              trading: {role: trading, address: 10.77.0.4}
            gateways:
              live: {driver: client-portal, mode: live, second-factor: totp, relay-port: 4001,
                engine: {compose: /opt/t/compose.yaml, state: []}}
            operators:
              anna: {role: operator, host: first}
            """);
    try (Harness harness = new Harness(Files.createDirectory(top.resolve("home")))) {
      Harness.Run run =
          harness.runAsIs("cluster", "render", "--file=" + file, "--out=" + top + "/bundles");
      assertThat(run.exitCode()).as(run.err()).isZero();
    }
    Path player = Path.of("src/test/resources/io/understudy/controller/apply/hosts.sh");
    Path bin = Files.createDirectory(top.resolve("bin"));
    for (String program : List.of("ssh", "setsid")) {
      Files.setPosixFilePermissions(
          Files.copy(player, bin.resolve(program)), PosixFilePermissions.fromString("rwx------"));
    }
    Files.writeString(top.resolve("ssh_config"), "ForwardAgent yes\n");
    Files.writeString(top.resolve("first.secret"), SECRET);
  }

  @ParameterizedTest
  @CsvSource({"apply, witness", "replace witness 198.51.100.9, trading"})
  void aHostThatAsksForANodesSecretStopsTheRun(String verb, String host) throws Exception {
    Files.writeString(top.resolve(host + ".says"), LACKS);

    assertThat(onHosts(1, verb))
        .contains(host + " asks for the secret live-password", "--skip " + host);

    assertGotNothingOfANode(host);
  }

  @Test
  void aPlaceInAStandbysCheckoutStopsTheRunUnlessAnUpgradeInheritsIt() throws Exception {
    String place = "@Agent live\tPlace\tdb db\t/opt/t/db\tnew\t/data\n";
    Files.writeString(top.resolve("second.says"), place);
    assertThat(onHosts(ExitCode.REFUSED.number(), "apply")).contains("state: [\"/opt/t/db\"]");

    Files.writeString(top.resolve("second.says"), place + "@Differs Inherit\tdiffers: file x\n");
    assertThat(onHosts(0, "apply")).contains("local: [\"/opt/t/db\"]");
    assertThat(top.resolve("cluster.yaml")).content().doesNotContain("/opt/t/db");
  }

  @Test
  void withoutThatHostANodeGetsItsSecretAndEachHostCanBeAsked() throws Exception {
    Files.writeString(top.resolve("witness.says"), LACKS);
    Files.writeString(top.resolve("second.says"), LACKS);

    assertThat(onHosts(0, "apply --skip=witness --ask-each-host")).doesNotContain("also tried");

    assertThat(got("second")).contains(SECRET);
    assertThat(lines("second.sudo")).containsOnly("typed-2");
    assertGotNothingOfANode("trading");
  }

  @Test
  void aRemovalSendsEachHostOnlyItsOwnBundleAndPassword() throws Exception {
    bothAskForTheSecret();

    assertThat(onHosts(0, "remove"))
        .contains("sudo on first (also tried on the other nodes): ", "sudo on witness: ");

    assertThat(lines("second.sudo")).containsOnly("typed-1");
    assertThat(lines("witness.sudo")).containsOnly("typed-2");
    assertThat(lines("trading.sudo")).containsOnly("typed-3");
    assertGotNothingOfANode("witness");
    assertGotNothingOfANode("trading");
  }

  @Test
  void aProjectGoesOnlyToNodes() throws Exception {
    bothAskForTheSecret();

    var _ = onHosts(0, "sync --from=first");

    assertThat(got("second")).contains(SECRET);
    assertThat(top).isDirectoryNotContaining("glob:**/{witness,trading}.{got,sudo}");
  }

  @Test
  void aRecoveryOnTheWitnessFetchesNothingFromANode() throws Exception {
    Files.writeString(top.resolve("local.says"), LACKS);

    assertThat(cluster(1, "recover --host-file=bundles/witness/files/etc/understudy/host.json"))
        .contains("witness has no copy");

    assertThat(got("local")).isEmpty();
    assertThat(top.resolve("forwarding")).as("no ssh was started").doesNotExist();
  }

  @Test
  void aBackupForwardsNoAgent() throws Exception {
    var _ = cluster(0, "backup --file=cluster.yaml --to=vault:backup.tar");

    assertThat(lines("forwarding")).containsOnly("forwardagent no");
  }

  private void bothAskForTheSecret() throws IOException {
    Files.writeString(top.resolve("witness.says"), LACKS);
    Files.writeString(top.resolve("trading.says"), LACKS);
  }

  private void assertGotNothingOfANode(String host) throws IOException {
    List<String> keys = new ArrayList<>(List.of(SECRET));
    for (String each : HOSTS) {
      keys.add(tunnelKey(each));
    }
    assertThat(keys).filteredOn(got(host)::contains).containsExactly(tunnelKey(host));
    assertThat(lines(host + ".sudo")).doesNotContainAnyElementsOf(lines("first.sudo"));
    assertThat(lines("forwarding")).containsOnly("forwardagent no");
  }

  private String tunnelKey(String host) throws IOException {
    return lines("bundles/" + host + "/files/etc/wireguard/wg0.conf").stream()
        .filter(line -> line.startsWith("PrivateKey"))
        .findFirst()
        .orElseThrow();
  }

  private String got(String host) throws IOException {
    return Files.readString(top.resolve(host + ".got"), ISO_8859_1);
  }

  private List<String> lines(String file) throws IOException {
    return Files.readAllLines(top.resolve(file));
  }

  private String onHosts(int status, String verb) throws IOException, InterruptedException {
    StringBuilder words = new StringBuilder(verb + " --file=cluster.yaml --yes");
    HOSTS.forEach(host -> words.append(" --ssh=%s=%1$s".formatted(host)));
    return cluster(status, words.toString());
  }

  private String cluster(int status, String words) throws IOException, InterruptedException {
    ProcessBuilder java =
        new ProcessBuilder(
            ImmutableList.<String>builder()
                .add(System.getProperty("java.home") + "/bin/java")
                .add("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .add("-cp", System.getProperty("java.class.path"), Operator.class.getName())
                .add(("cluster " + words).split(" ", -1))
                .build());
    java.environment().put("PATH", top + "/bin:" + System.getenv("PATH"));
    Process process = java.directory(top.toFile()).redirectErrorStream(true).start();
    String shown = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(shown).isEqualTo(status);
    return shown;
  }
}
