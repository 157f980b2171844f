package io.understudy.controller.verb.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.controller.apply.Checkout;
import io.understudy.controller.apply.Shell;
import io.understudy.testing.SystemTier;
import io.understudy.v1.Cluster;
import io.understudy.v1.EngineFolders;
import io.understudy.v1.EngineSnapshot;
import io.understudy.v1.Gateway;
import io.understudy.v1.Phase;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * The verb with root's real scripts. Each host has namespaces and system folders of its own, with a
 * played Docker and systemd. The engine ran last on the standby, and an earlier run has logged out.
 */
@SystemTier
final class ClusterRemoveVerbTest {
  private static final ImmutableList<String> HOSTS = ImmutableList.of("home", "other", "third");
  private static final EngineSnapshot LAST =
      EngineSnapshot.newBuilder().setEpoch(2).setSequence(9).setLast(true).build();
  private static final String FILE =
      """
      cluster: main
      tunnel: {subnet: 10.77.0.0/24}
      hosts:
        home: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
        other: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
        third: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
      gateways:
        live: {mode: live, relay-port: 4001, engine: {compose: /srv/t/compose.yaml, state: [/srv/t/state],
            local: [/srv/t/reports]},
          driver: external, external: {compose: /srv/t/compose.yaml, tool: ibc}}
      operators:
        anna: {role: operator, host: home}
      """;

  /** Makes the folder of a host from its bundle. */
  private static final String INSTALL =
      """
      set -e; mkdir "$1"; cd "$1"
      mkdir -p etc bin run/understudy-apply srv/t/state var/lib/understudy{,-zookeeper,-state/live/set-aside}
      cp -L --parents /etc/{passwd,group,alternatives/awk} .; cp -r "../bundles/$1/files/." .
      install "$2/docker.sh" bin/docker
      printf '#!/bin/sh\\necho "systemctl $*" >>/srv/calls; [ "$1" != is-active ]\\n' >bin/systemctl; chmod +x bin/*
      mkdir -p etc/understudy/credentials; echo secret >etc/understudy/credentials/live-password
      echo aside >var/lib/understudy-state/live/set-aside/orders; echo own >srv/t/state/orders
      touch srv/t/compose.yaml srv/calls
      """;

  private static final String ENTER =
      """
      cd "$1" && mount --bind bin /usr/local/sbin || exit 99
      for folder in etc run srv var/lib; do mount --bind $folder /$folder || exit 99; done
      cd / && PATH=/usr/local/sbin:/usr/sbin:/usr/bin exec bash -c "$2"
      """;

  private final Path top;
  private final Harness harness;
  private final FakeControlPlane node;

  ClusterRemoveVerbTest(@TempDir Path top) {
    this.top = top;
    harness = new Harness(top.resolve("anna"));
    node = harness.node("10.77.0.1:7443", status(EngineFolders.newBuilder().setLive(LAST)));
  }

  @BeforeEach
  void threeInstalledHosts() throws IOException {
    harness.writeContext(List.of("10.77.0.1:7443"));
    Path file = Files.writeString(top.resolve("cluster.yaml"), FILE);
    Harness.Run run =
        harness.runAsIs("cluster", "render", "--file=" + file, "--out=" + top.resolve("bundles"));
    assertThat(run.exitCode()).as(run.err()).isZero();
    Path players = Path.of("src/test/resources/io/understudy/controller/remove").toAbsolutePath();
    for (String host : HOSTS) {
      Shell.Reply made = execute(_ -> {}, "bash", "-c", INSTALL, "test", host, "" + players);
      assertThat(made.status()).as(made.output()).isZero();
    }
  }

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void itBringsTheStateKeepsAllDataAndStartsTheProject() throws Exception {
    node.become(status(EngineFolders.newBuilder().setCopy(LAST)));
    try (ServerSocketChannel copier = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      // The path at which a socket is made has to be short.
      copier.bind(UnixDomainSocketAddress.of(top.resolve("s")));
      Files.move(top.resolve("s"), top.resolve("home/run/understudy-state-live.socket"));
      CompletableFuture<String> asked =
          CompletableFuture.supplyAsync(() -> place(copier), Thread.ofPlatform().daemon()::start);

      remove("--yes");

      assertThat(asked.join()).isEqualTo("place 2 9 0");
    }
    assertThat(harness.printed()).contains("Your project was started on home");
    assertThat(changes("home"))
        .containsSubsequence(
            "systemctl disable --quiet --now understudyd.service",
            "docker network rm understudy5000",
            "docker up ib-gateway",
            "docker up trader");
    assertThat(changes("other"))
        .contains("docker update --restart=no trader")
        .noneMatch(call -> call.startsWith("docker up "));
    for (String host : HOSTS) {
      Path disk = top.resolve(host);
      assertThat(disk.resolve("etc/understudy/host.json")).doesNotExist();
      assertThat(disk.resolve("etc/wireguard")).isEmptyDirectory();
      assertThat(disk.resolve("var/lib").toFile().list()).containsExactly("understudy-removed");
      assertThat(new OnHost(host).run("cat /var/lib/*/*/*-state/live/set-aside/orders").output())
          .isEqualTo("aside\n");
      assertThat(disk.resolve("etc/understudy/credentials/live-password")).hasContent("secret");
      assertThat(disk.resolve("srv/t/state/orders")).hasContent("own");
    }
  }

  @Test
  void aDryRunChangesNothingHoweverTheManifestIsIndented() throws Exception {
    Path manifest = top.resolve("other/etc/understudy/host.json");
    String text = Files.readString(manifest).replaceAll("\n *", "");
    Files.writeString(manifest, text);
    remove("--yes", "--dry-run");
    assertThat(harness.printed()).contains("home: start your project", "Dry run");

    Files.writeString(manifest, text.replace("\"main\"", "\"second\""));
    assertThatThrownBy(() -> remove("--yes")).hasMessageContaining("another machine than other");
    assertNothingHasChanged();
  }

  @Test
  void thePlanNamesWhatStaysOnTheOtherNodeAndTheCronLinesThatEnd() throws Exception {
    String prepare =
        """
        set -e; mkdir -p /etc/cron.d /srv/t/reports /srv/t/cache/empty; touch /srv/t/reports/monday
        leads='[ -e /run/understudy-engine/live/wanted ] &&'
        printf '%s\\n' "# $leads old" "0 1 * * * anna plain" "0 2 * * * anna $leads backup hunter2" >/etc/cron.d/jobs
        """;
    for (String host : List.of("home", "other")) {
      assertThat(new OnHost(host).run(prepare).status()).isZero();
    }

    remove("--dry-run");

    assertThat(harness.printed().lines().filter(line -> line.contains("Warning")))
        .satisfiesExactly(
            line -> assertThat(line).contains("on home, line 3 of /etc/cron.d/jobs", "Afterwards"),
            line -> assertThat(line).contains("other keeps its data in /srv/t/reports,"),
            line -> assertThat(line).contains("on other, line 3 of").doesNotContain("Afterwards"));
    assertThat(harness.printed()).doesNotContain("hunter2");
    assertNothingHasChanged();

    Files.writeString(top.resolve("other/bin/docker"), "#!/bin/sh\nexit 1\n");
    remove("--dry-run");
    assertThat(harness.printed()).contains("other may have data of live that home lacks");
  }

  @Test
  void aNodeThatCannotStartTheProjectIsRemovedOnlyWithoutAStart() throws Exception {
    Path lacking = Files.writeString(top.resolve("home/srv/lacking"), "trader-image");
    assertThatThrownBy(() -> remove("--yes"))
        .hasMessageContainingAll("home cannot start", "image trader-image is not on", "--no-start");
    Files.writeString(lacking, "shared");
    assertThatThrownBy(() -> remove("--yes")).hasMessageContaining("network shared is not on");
    assertNothingHasChanged();

    remove("--yes", "--no-start");

    assertThat(harness.printed()).contains("because you gave --no-start", "docker compose up");
    assertThat(top.resolve("home/etc/understudy/host.json")).doesNotExist();
    Files.delete(lacking);
    remove("--yes");
    assertThat(changes("home")).noneMatch(call -> call.startsWith("docker up "));
  }

  private void assertNothingHasChanged() throws IOException {
    assertThat(node.mutations).isEmpty();
    assertThat(top.resolve("cluster.yaml.removal")).doesNotExist();
    for (String host : HOSTS) {
      assertThat(changes(host)).isEmpty();
      assertThat(top.resolve(host + "/etc/understudy/host.json")).exists();
    }
  }

  private List<String> changes(String host) throws IOException {
    return Files.readAllLines(top.resolve(host + "/srv/calls")).stream()
        .filter(call -> !call.matches("systemctl (is-|show|cat).*"))
        .toList();
  }

  private void remove(String... options) throws InterruptedException {
    ClusterRemoveVerb verb =
        new ClusterRemoveVerb(harness.root(), (_, host) -> Optional.of(new OnHost(host.id())));
    new CommandLine(verb)
        .parseArgs(
            Stream.concat(Stream.of("--file=" + top.resolve("cluster.yaml")), Stream.of(options))
                .toArray(String[]::new));
    assertThat(verb.call()).isZero();
  }

  /** Answers one request as the copier does, and returns it. */
  private String place(ServerSocketChannel copier) {
    try (SocketChannel caller = copier.accept();
        Scanner lines = new Scanner(Channels.newInputStream(caller), UTF_8)) {
      String request = lines.nextLine();
      node.become(status(EngineFolders.newBuilder().setLive(LAST)));
      Channels.newOutputStream(caller).write("end\n".getBytes(UTF_8));
      return request;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Cluster status(EngineFolders.Builder atHome) {
    Gateway.Builder gateway = Gateway.newBuilder().setId("live").setEpoch(2);
    gateway.getDirectivesBuilder().setLoggedOut(true);
    List<EngineFolders.Builder> folders =
        List.of(atHome, EngineFolders.newBuilder().setHolder(true).setOffer(LAST));
    for (int i = 0; i < folders.size(); i++) {
      var cell = gateway.addCellsBuilder().setNode(HOSTS.get(i)).setPhase(Phase.PHASE_STANDBY);
      cell.getEngineBuilder().setActivity("stopped").setFolders(folders.get(i).setObserved(true));
    }
    gateway.getCellsBuilder(0).getComplianceBuilder().addKnown("cluster-remove-1");
    return Clusters.loggedOut().toBuilder()
        .setName("main")
        .clearNodes()
        .clearGateways()
        .addGateways(gateway)
        .build();
  }

  private Shell.Reply execute(Shell.Input input, String... command) throws IOException {
    Process process =
        new ProcessBuilder(command).directory(top.toFile()).redirectErrorStream(true).start();
    try (OutputStream stream = process.getOutputStream()) {
      input.writeTo(stream);
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Shell.Reply(process.onExit().join().exitValue(), output);
  }

  private final class OnHost implements Shell {
    private final String host;

    OnHost(String host) {
      this.host = host;
    }

    @Override
    public Reply run(String script, Duration limit, Input input, Consumer<String> lines) {
      try {
        return execute(
            input,
            "unshare",
            "--map-root-user",
            "--mount",
            "--net",
            "bash",
            "-c",
            Checkout.exports(top) + ENTER,
            "test",
            host,
            script);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public Reply copy(String script, Input input, OutputStream output) {
      throw new AssertionError("a removal copies no project");
    }

    @Override
    public void close() {}
  }
}
