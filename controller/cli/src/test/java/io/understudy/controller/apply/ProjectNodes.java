package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.controller.Harness;
import io.understudy.settings.ConfigException;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import io.understudy.v1.HistoryEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real agent, tar and rsync on two nodes, each in namespaces with its own /etc, /run, /srv and
 * /var/lib. Docker is played.
 */
abstract class ProjectNodes implements Control {
  private static final String SSH =
      """
      top=$0 host=$1 bundles=$2 players=$3 line=$4
      [ -d "$top/$host" ] || (
        mkdir -p "$top/$host"/{etc/alternatives,run,srv,var/{lib,cache},bin} && cd "$top/$host"
        cp -aL /etc/{passwd,group} etc; cp -L /usr/bin/awk etc/alternatives; cp -a "$bundles/$host/files/etc/understudy" etc
        install "$players/docker.sh" bin/docker; install "$players/project.sh" bin/project; install "$players/kill-step.sh" bin/kill-step
        echo 'jq "$1" compose.yaml >/run/next && cat /run/next >compose.yaml' >bin/edit; chmod +x bin/edit
        echo 'docker tag "$(echo "$*" | docker load | cut -d" " -f4)" "$1"' >bin/build; chmod +x bin/build)
      [ "$(id -u)" = 0 ] || root=--map-root-user
      cd "$top/$host" && exec unshare $root --mount --net sh -c '
        for folder in etc run srv var/lib var/cache; do mount --no-canonicalize --bind $folder /$folder || exit; done
        mount --no-canonicalize --bind bin /usr/local/sbin && cd / && PATH=/usr/local/sbin:$PATH exec sh -c "$0"' "$line"
      """;
  static final String AGENT = "bash /etc/understudy/engine-agent.sh live ";
  static final String EVERYTHING =
      "find . -type f -exec sha256sum {} + -o -printf '%p %m %l\\n' | sort; cat /var/lib/docker/names/*";

  @TempDir private static Path folder;
  @TempDir Path top;
  final List<String> told = new ArrayList<>();
  final Gateway.Builder gateway = Gateway.newBuilder().setId("live").setLeader("a");
  Shell a;
  Shell b;

  @BeforeAll
  static void render() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            cluster: main
            tunnel: {subnet: 10.77.0.0/24}
            hosts:
              a: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
              b: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
              c: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
            gateways:
              live:
                {driver: external, mode: live, relay-port: 4001, container-network: br-engine,
                 external: {compose: /srv/trading/compose.yaml},
                 engine: {compose: /srv/trading/compose.yaml, state: [/srv/trading/state, trading_db],
                   code: [/srv/trading/app], local: [/srv/trading/app/fills.json, /srv/trading/logs, /srv/trading/backups]}}
            operators:
              anna: {role: operator, host: a}
            """);
    try (Harness harness = new Harness(folder)) {
      Harness.Run run =
          harness.runAsIs("cluster", "render", "--file=" + file, "--out=" + folder.resolve("out"));
      assertThat(run.exitCode()).as(run.err()).isZero();
    }
  }

  @BeforeEach
  void onlyTheFirstHasTheProject() {
    a = open("a");
    b = open("b");
    var _ = on(a, "project");
  }

  @AfterEach
  void close() {
    a.close();
    b.close();
  }

  private Shell open(String host) {
    Path players = Path.of("src/test/resources/io/understudy/controller/apply").toAbsolutePath();
    return new SshShell(
            host,
            ImmutableList.of(
                "bash",
                "-c",
                Checkout.exports(top) + SSH,
                "" + top,
                host,
                folder + "/out",
                "" + players),
            ImmutableList.of())
        .open(_ -> "");
  }

  static String on(Shell host, String script) {
    Shell.Reply reply = host.run("set -e; [ ! -d /srv/trading ] || cd /srv/trading; " + script);
    assertThat(reply.status()).as(reply.output()).isZero();
    return reply.output();
  }

  static ClusterFile cluster() throws ConfigException {
    return ClusterFile.load(folder.resolve("cluster.yaml"));
  }

  ProjectSync compare() throws ConfigException {
    return compare(a, Choices.NONE);
  }

  ProjectSync compare(Shell source, Choices choices) throws ConfigException {
    List<SyncHost> nodes = source.equals(a) ? nodes() : nodes().reversed();
    return new ProjectSync(
        cluster(), Project.of(cluster()), nodes.getFirst(), nodes.subList(1, 2), this, choices);
  }

  List<SyncHost> nodes() throws ConfigException {
    return List.of(SyncHost.installed(cluster(), "a", a), SyncHost.installed(cluster(), "b", b));
  }

  ProjectRollback planRollback() throws ConfigException {
    return new ProjectRollback(cluster(), nodes(), this, Choices.NONE, List.of());
  }

  /** All of a rollback but the restarts. Returns its plan. */
  List<String> goBack() throws ConfigException, InterruptedException {
    ProjectRollback rollback = planRollback();
    rollback.goBack(told::add);
    carryOut(rollback.compare(told::add));
    return rollback.plan();
  }

  /** The node begins to lead. A run ends with its connection, so that stays open until then. */
  static void start(Shell host) {
    var _ =
        on(
            host,
            """
            coproc %sserve
            echo 'start 7 clean' >&"${COPROC[1]}" && read -r -u "${COPROC[0]}"
            while [ -e /run/understudy-engine/live/starting ]; do sleep 0.05; done
            exec {COPROC[1]}>&- && wait
            """
                .formatted(AGENT));
  }

  /** As after a deployment by hand on both. */
  void bothHaveTheProjectAndTheFirstANewVersion() {
    var _ = on(b, "project");
    var _ =
        on(
            a,
            """
            echo PASSWORD=hunter3 >.env; echo 2 >app/main.py; rm 'strategy/old one.py'
            mkdir strategy/new; echo 2 >strategy/new/one.py; build me/trader 2
            """);
  }

  void carryOut(ProjectSync sync) throws InterruptedException {
    sync.carryOut(told::add, _ -> {});
  }

  static void hook(Shell host, String verb, String script) {
    var _ =
        on(
            host,
            "echo %s | install /dev/stdin /var/lib/docker/before-%s"
                .formatted(Shell.quote(script), verb));
  }

  @Override
  public Cluster status() {
    return Cluster.newBuilder().addGateways(gateway).build();
  }

  @Override
  public Optional<Cluster> statusOn(String node) {
    return Optional.empty();
  }

  @Override
  public List<HistoryEntry> history(String id) {
    return List.of();
  }

  @Override
  public void recordDeployment(String id, String sentence) {}

  @Override
  public boolean switchOver(String id, String to) {
    throw new AssertionError("that would cost a login");
  }
}
