package io.understudy.bundle.render;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.Timings;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Units, as systemd's own tools see them. */
class SystemdUnitsTest {
  private static final Pattern MEMORY_MAX = Pattern.compile("(?m)^MemoryMax=(\\d+)M$");
  private static final String UNITS = "/etc/systemd/system/";
  private static final Pattern PROGRAM = Pattern.compile("(?m)^Exec\\w+=(/\\S+)");

  @TempDir private Path root;

  private static Bundle everything(Host host) {
    return Rendered.bundle(Clusters.ALERTING, Materials.STEADY, host);
  }

  private static ImmutableList<RenderedFile> units(Host host) {
    return everything(host).files().stream()
        .filter(file -> file.target().startsWith(UNITS) && !file.target().endsWith(".conf"))
        .collect(toImmutableList());
  }

  private static String node(Timings timings) {
    return Rendered.file(
        Rendered.bundle(Clusters.with(timings), Materials.STEADY, Clusters.ALPHA),
        UNITS + "understudyd.service");
  }

  /** A root with the host's files, systemd's own units, and programs that exist. */
  private void prepareRoot(Host host) throws IOException {
    Rendered.install(everything(host), root);
    Path own = Path.of("/usr/lib/systemd/system");
    Path copy = Files.createDirectories(root.resolve("usr/lib/systemd/system"));
    try (var files = Files.list(own)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    for (RenderedFile unit : units(host)) {
      for (MatchResult program : PROGRAM.matcher(unit.content()).results().toList()) {
        Path stub = root.resolve(program.group(1).substring(1));
        Files.createDirectories(stub.getParent());
        Files.writeString(stub, "#!/bin/sh\n");
        Files.setPosixFilePermissions(stub, PosixFilePermissions.fromString("rwxr-xr-x"));
      }
    }
  }

  @Test
  @SystemTier
  void systemdFindsNothingToSayAboutAnyUnit() throws IOException {
    Tool.assumeInstalled("systemd-analyze", "systemd");
    prepareRoot(Clusters.ALPHA);
    for (RenderedFile unit : units(Clusters.ALPHA)) {
      Tool.Ended ended =
          Tool.run("systemd-analyze", "verify", "--man=no", "--root=" + root, unit.target());
      assertThat(ended.output()).as(unit.target()).isEmpty();
      assertThat(ended.status()).as(unit.target()).isZero();
    }
  }

  @Test
  @SystemTier
  void systemdFindsNothingToSayAboutTheUnitsOfRootsAgents() throws IOException {
    Tool.assumeInstalled("systemd-analyze", "systemd");
    ClusterFile cluster =
        Clusters.withGateway(
            "container-network: br-engine, engine: {units: [trader.service], compose: /opt/engine/compose.yaml},"
                + " driver: external, external: {compose: /opt/engine/compose.yaml}");
    List<String> units = new ArrayList<>();
    for (RenderedFile file : EngineUnits.of(new Place(cluster, Materials.STEADY, Clusters.ALPHA))) {
      if (file.target().matches(".*\\.(service|socket)")) {
        Path unit = root.resolve(file.target().substring(UNITS.length()));
        Files.writeString(
            unit, file.content().replace("/etc/understudy/engine-agent.sh", "/bin/true"));
        units.add(unit.toString());
      }
    }
    assertThat(units).hasSize(5);

    assertThat(
            Tool.run(
                ImmutableList.<String>builder()
                    .add("systemd-analyze", "verify", "--man=no")
                    .addAll(units)
                    .build()))
        .isEqualTo(new Tool.Ended(0, ""));
  }

  @Test
  @SystemTier
  void theDiskMetricsOfAWitnessAreAsSoundAndAsLittleExposed() throws IOException {
    Tool.assumeInstalled("systemd-analyze", "systemd");
    prepareRoot(Clusters.GAMMA);
    String unit = UNITS + MonitoringUnits.DISK_METRICS;
    Tool.Ended verified = Tool.run("systemd-analyze", "verify", "--man=no", "--root=" + root, unit);
    assertThat(verified.output()).isEmpty();
    assertThat(verified.status()).isZero();
    Tool.Ended rated =
        Tool.run(
            "systemd-analyze",
            "security",
            "--no-pager",
            "--offline=true",
            "--threshold=20",
            root + unit);
    assertThat(rated.status()).as("%s", rated.output()).isZero();
  }

  @Test
  void nobodyStopsTheFirewallAndDebiansOwnServiceDoesNotLeaveTheHostOpen() {
    Bundle bundle = Rendered.bundle(Clusters.DESK);
    assertThat(Rendered.file(bundle, UNITS + FirewallUnit.NAME)).contains("RefuseManualStop=yes\n");
    assertThat(Rendered.file(bundle, UNITS + FirewallUnit.NFTABLES))
        .contains("ExecStartPost=-/usr/bin/systemctl --no-block reload understudy-firewall.service")
        .contains("ExecStopPost=-/usr/bin/systemctl --no-block reload understudy-firewall.service");
  }

  @Test
  @SystemTier
  void everyServiceIsExposedByTwoPointsAtMost() {
    Tool.assumeInstalled("systemd-analyze", "systemd");
    for (RenderedFile unit : units(Clusters.ALPHA)) {
      if (!unit.target().endsWith(".service")) {
        continue;
      }
      Rendered.install(everything(Clusters.ALPHA), root);
      Tool.Ended ended =
          Tool.run(
              "systemd-analyze",
              "security",
              "--no-pager",
              "--offline=true",
              "--threshold=20",
              root + unit.target());
      assertThat(ended.status()).as("%s", ended.output()).isZero();
    }
  }

  @Test
  @SystemTier
  void drillsAreDueOnASaturdayOnceAQuarter() {
    Tool.assumeInstalled("systemd-analyze", "systemd");
    Tool.Ended ended =
        Tool.run(
            "env", "TZ=UTC", "systemd-analyze", "calendar", "--iterations=8", DrillUnits.CALENDAR);
    assertThat(ended.status()).isZero();
    ImmutableList<String> months =
        Pattern.compile("Sat \\d{4}-(\\d\\d)-(?:0[89]|1[0-4]) 15:00:00 UTC")
            .matcher(ended.output())
            .results()
            .map(match -> match.group(1))
            .collect(toImmutableList());
    assertThat(months).hasSize(8);
    for (int i = 1; i < months.size(); i++) {
      int step = Integer.parseInt(months.get(i)) - Integer.parseInt(months.get(i - 1));
      assertThat(Math.floorMod(step, 12)).isEqualTo(3);
    }
  }

  @Test
  void theWatchdogBitesWithinHalfOfTheSessionTimeout() {
    assertThat(node(Timings.DEFAULT)).contains("WatchdogSec=15s\n");
    assertThat(node(new Timings(Duration.ofSeconds(15), Duration.ofMillis(500))))
        .contains("WatchdogSec=7500ms\n");
  }

  /** No watchdog runs then. */
  @Test
  void aDaemonThatFreezesBeforeItIsReadyOrWhileItStopsIsKilledAllTheSame() {
    assertThat(node(Timings.DEFAULT)).contains("TimeoutStartSec=60s\n", "TimeoutStopSec=22500ms\n");
  }

  @Test
  void theDaemonIsHandedEachCredentialOfEachGateway() {
    assertThat(node(Timings.DEFAULT))
        .contains(
            "LoadCredential=live-username:/etc/understudy/credentials/live-username\n",
            "LoadCredential=live-password:/etc/understudy/credentials/live-password\n",
            "LoadCredential=live-totp:/etc/understudy/credentials/live-totp\n",
            "LoadCredential=paper-positions-user:",
            "LoadCredential=paper-positions-password:")
        .doesNotContain("paper-totp");
  }

  @Test
  void allUnitsOfAHostFitTheSizeThatTheManualNames() throws IOException {
    assertThat(allowed(Clusters.ONE_GATEWAY_WITH_ALERTS, Clusters.ALPHA))
        .isBetween(1500, available("node with the Client Portal Gateway"));
    assertThat(allowed(Clusters.withGateway(Clusters.IB_GATEWAY), Clusters.ALPHA))
        .isBetween(2000, available("node with IB Gateway"));
    assertThat(allowed(Clusters.withGateway(Clusters.WEB_API), Clusters.ALPHA))
        .isBetween(1000, available("node with the Web API"));
    assertThat(allowed(Clusters.MAIN, Clusters.GAMMA)).isBetween(300, available("witness"));
  }

  /** MiB of all limits together, with alerts. */
  private static int allowed(ClusterFile cluster, Host host) {
    ClusterFile alerting =
        new ClusterFile(
            cluster.name(),
            cluster.tunnel(),
            cluster.hosts(),
            cluster.ports(),
            cluster.timings(),
            cluster.gateways(),
            cluster.operators(),
            Clusters.ALERTING.alerts(),
            cluster.log(),
            cluster.drills());
    return Rendered.bundle(alerting, Materials.STEADY, host).files().stream()
        .flatMap(file -> MEMORY_MAX.matcher(file.content()).results())
        .mapToInt(limit -> Integer.parseInt(limit.group(1)))
        .sum();
  }

  /** Linux leaves about 950 MiB of each GB. */
  private static int available(String host) throws IOException {
    return Pattern.compile("\\| " + host + " \\| (\\d+) GB")
        .matcher(Files.readString(Path.of("../../docs/install/installation.md")))
        .results()
        .mapToInt(size -> 950 * Integer.parseInt(size.group(1)))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aDeadDaemonsGatewayDiesWithItAndTheUndertakerFollows() {
    assertThat(node(Timings.DEFAULT))
        .contains("Type=notify\n", "WatchdogSignal=SIGKILL\n")
        .contains("KillMode=control-group\n", "KillSignal=SIGKILL\n")
        .contains("ExecStopPost=/opt/understudy/node/bin/undertaker --state /var/lib/understudy\n")
        .contains("Restart=always\n", "LimitCORE=0\n");
  }

  @Test
  void ibGatewayMayCloseByItselfAndNothingIsLeftInTheEnd() {
    String unit =
        Rendered.file(
            Rendered.bundle(
                Clusters.withGateway(Clusters.IB_GATEWAY), Materials.STEADY, Clusters.ALPHA),
            UNITS + "understudyd.service");
    assertThat(unit)
        .contains("KillMode=process\n", "KillSignal=SIGKILL\n")
        .doesNotContain("KillMode=control-group")
        .containsSubsequence(
            " grep -qsF /var/lib/understudy/client-portal/ ",
            "ExecStopPost=-/opt/understudy/node/bin/undertaker --state /var/lib/understudy\n",
            "ExecStopPost=-/bin/sh -c 'for pid in $$(cat ");
  }

  /** Xvfb calls it before it compiles its keymap. */
  @Test
  void theDisplayOfADesktopProgramMaySetItsOwnUser() {
    assertThat(node(Timings.DEFAULT)).contains("SystemCallFilter=chroot capset seccomp setuid\n");
  }

  @Test
  void theDaemonAndItsUndertakerSeeTheProcessesOfThoseBefore() {
    assertThat(node(Timings.DEFAULT))
        .contains("ProtectProc=default\n", "ProcSubset=all\n")
        .doesNotContain("ProtectProc=invisible");
  }
}
