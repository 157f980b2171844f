package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.HOME;
import static io.understudy.lab.hosts.KeptGateway.require;

import io.understudy.lab.process.Narrator;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The steps "versions": the owner deploys, goes back and adds a database from the first machine,
 * while the other node leads. The file trading/edit.sh has the edits.
 */
record Versions(KeptGateway stack) {
  private static final int REFUSED = 2;
  private static final int DEGRADED = 3;
  private static final Duration WAY_BACK_MAX = Duration.ofMinutes(1);
  private static final String DEPLOY = "understudy cluster sync --deploy --yes";
  private static final String TRADES = "Done: the new version trades";
  private static final String LIMITS = HOME + "/limits/risk.json";
  private static final String LOWERED = "{\"shares\": 10}";
  private static final String LEDGER = "algo-trader_ledger";

  /** In a list of either form. */
  private static final String ADD_STATE =
      "s/^( +state: *\\[)/${1}%1$s, /m or s/^( +state: *\\n)( *- )/$1${2}%1$s\\n$2/m or die"
          .formatted(LEDGER);

  /** They go on with a cluster of three, whose trader takes its numbers from PostgreSQL. */
  static Stream<HostStory> steps(String name) {
    return Stream.of(
        step(name + "migration", "a deployment with a migration trades", Versions::migration),
        FirstDayStory.step(name + "broken", "a broken one exits with 3", Versions::broken),
        step(name + "back", "the way back trades within a minute, after a prune", Versions::back),
        step(name + "history", "history tells all three", Versions::history),
        step(name + "limit", "the leader's limits survive a deployment", Versions::limit),
        step(name + "database", "a new database needs an answer, and no login", Versions::database),
        step(name + "reboot", "it has its rows after a reboot", Versions::reboot),
        step(name + "power-cut", "it has its rows after a power cut", Versions::powerCut));
  }

  private static HostStory step(String name, String purpose, Function<Versions, String> telling) {
    return FirstDayStory.step(
        name, purpose, day -> KeptGateway.tell(day, stack -> telling.apply(new Versions(stack))));
  }

  private String migration() {
    var _ = stack.switchover();
    int logins = logins();
    int version = build("migration");
    Instant begun = Instant.now();

    EngineSights.expect(types(0, DEPLOY + " --run migrate"), TRADES);

    Duration took = Duration.between(begun, Instant.now());
    var _ = expectNextOrder(version, logins);
    return "it took %s, and no login".formatted(Narrator.seconds(took));
  }

  /** It leaves the trader's port shut, which the other steps require to answer. */
  private static String broken(FirstDay day) {
    try (Dashboards dashboards = new Dashboards(day)) {
      return new Versions(new KeptGateway(day, dashboards)).deployBroken();
    }
  }

  private String deployBroken() {
    int logins = logins();
    int version = build("broken");

    String said = types(DEGRADED, DEPLOY + " --wait-timeout 90s");

    require(!said.contains("Done:"), "It says that it is done: " + said);
    require(
        second().says("docker", "exec", KeptGateway.ENGINE, "cat", "/version").equals("" + version),
        "The broken version does not run on the leader");
    require(lastOrder().version() < version, "The broken version has placed an order");
    require(logins() == logins, "The deployment has cost a login");
    return "it runs, places no order, and nothing rolls back by itself";
  }

  private String back() {
    int logins = logins();
    int version = lastOrder().version();
    stack.world().nodes().forEach(node -> node.says("docker", "image", "prune", "--force"));
    Instant begun = Instant.now();

    var _ = types(0, "understudy cluster rollback --yes");

    Duration gap =
        Duration.between(
            begun, stack.awaitOrder("the way back", order -> order.sent().isAfter(begun)).sent());
    require(gap.compareTo(WAY_BACK_MAX) <= 0, "The way back took " + Narrator.seconds(gap));
    var _ = expectNextOrder(version, logins);
    String trading =
        layers(
            second(), second().says("docker", "inspect", "-f", "{{.Image}}", KeptGateway.ENGINE));
    for (DebianHost node : stack.world().nodes()) {
      require(
          new TradingProject(stack.world(), node).version() == version,
          node.id() + " has the source of another version");
      require(layers(node, "algo-trader-engine").equals(trading), node.id() + " has another image");
    }
    return "orders came after %s; both nodes have the former source and image"
        .formatted(Narrator.seconds(gap));
  }

  private static String layers(DebianHost node, String image) {
    return node.says("docker", "image", "inspect", "-f", "{{.RootFS.Layers}}", image);
  }

  private String history() {
    String history =
        stack
            .day()
            .operatorOn(first())
            .types(0, FirstDay.LIMIT, "history", "--limit", "200")
            .output()
            .replaceAll("\\s+", " ");
    String good = versionAfter("deployed version", history);
    String broken = versionAfter("failed to deploy version", history);
    require(!good.equals(broken), "Both versions are called " + good);
    EngineSights.expect(
        history,
        "Deployment",
        "began to deploy version " + good,
        "began to deploy version " + broken,
        "began to go back to version " + good,
        "went back to version " + good + ":");
    if (Files.exists(first().disk(HOME + "/.git"))) {
      expectCommit(good, "migration");
      expectCommit(broken, "broken");
    }
    for (DebianHost node : stack.world().nodes()) {
      EngineCluster.await(
          "version %s in the status of %s".formatted(good, node.id()),
          () -> KeptGateway.status(node).contains(good));
    }
    return "%s was deployed, %s has failed, and status names the first".formatted(good, broken);
  }

  private static String versionAfter(String words, String history) {
    Matcher entry = Pattern.compile(words + " ([0-9a-f+]+):").matcher(history);
    require(entry.find(), "Expected '%s' in: %s".formatted(words, history));
    return entry.group(1);
  }

  private void expectCommit(String version, String message) {
    String commit = stack.project().asOwner("git rev-parse ':/^%s'".formatted(message));
    require(
        commit.startsWith(version.replaceFirst("\\+.*", "")),
        "The commit %s is called %s".formatted(commit, version));
  }

  /** One is in a mounted file, which git may track. The orders show the other one. */
  private String limit() {
    int logins = logins();
    int risk = lastOrder().risk() + 1;
    var _ =
        second()
            .shell(
                "echo '%s' >%s; sed -i 's/^RISK=.*/RISK=%d/' %s/.env"
                    .formatted(LOWERED, LIMITS, risk, HOME));
    int version = build("next");

    EngineSights.expect(types(0, DEPLOY), TRADES, second().id() + " keeps its own", "risk.json");

    TraderOrder next = expectNextOrder(version, logins);
    require(next.risk() == risk, "The leader has lost its variable: " + next);
    EngineSights.expect(
        second().says("docker", "exec", KeptGateway.ENGINE, "cat", "/limits/risk.json"), LOWERED);
    var _ = types(0, "understudy cluster sync --yes --from " + second().id());
    EngineSights.expect(first().says("cat", LIMITS), LOWERED);
    EngineSights.expect(first().says("grep", "^RISK=", HOME + "/.env"), "RISK=" + risk);
    return "the new version trades with both, and a sync from the leader brings them here";
  }

  private String database() {
    int logins = logins();
    String before = second().says("cat", HOME + "/compose.yaml");
    stack.project().edit("edit.sh", "ledger");

    EngineSights.expect(types(REFUSED, DEPLOY), LEDGER);
    require(
        second().says("cat", HOME + "/compose.yaml").equals(before),
        "The refusal has changed the leader");

    var _ =
        first()
            .says(
                "runuser",
                "-u",
                FirstDay.USER,
                "--",
                "perl",
                "-0pi",
                "-e",
                ADD_STATE,
                FirstDay.CLUSTER_FILE);
    var _ = types(0, FirstDayUse.APPLY);
    EngineSights.expect(types(0, DEPLOY), "Done: the new version");

    var _ = expectNextOrder(lastOrder().version(), logins);
    var _ = sql(second(), "create table entries (number int)");
    return "sync refuses it until engine.state names it";
  }

  private String reboot() {
    DebianHost from = stack.leader();
    require(from.equals(second()), "The second node must lead");
    var _ = sql(from, "insert into entries values (4711)");
    stack.awaitUnusedCode(from);
    Instant begun = Instant.now();

    var _ = from.says("systemctl", "reboot");
    var _ = stack.world().plumbing("boot_again", from.id());

    stack.awaitOrders(first(), begun);
    expectRows(first(), "4711");
    require(stack.leader().equals(first()), "The first node must lead");
    return first().id() + " leads with the row";
  }

  /** A copy is promised only up to the last order. */
  private String powerCut() {
    DebianHost from = stack.leader();
    Recorders.awaitInStep(from);
    var _ = sql(from, "insert into entries values (4712)");
    stack.awaitOrders(from, Instant.now());
    stack.day().terminal().close();

    String note = stack.powerCut();

    expectRows(stack.world().other(from), "4711", "4712");
    return note;
  }

  private static void expectRows(DebianHost node, String... numbers) {
    String rows = sql(node, "select number from entries order by number");
    require(
        rows.lines().toList().equals(List.of(numbers)),
        "The database on %s has the rows [%s]".formatted(node.id(), rows));
  }

  /** The trader does not wait for this database. */
  private static String sql(DebianHost node, String statement) {
    String inside = "docker exec algo-trader-ledger-1 sh -c '/usr/lib/postgresql/*/bin/%s'";
    EngineCluster.await(
        "the new database on " + node.id(),
        () -> node.succeeds("sh", "-c", inside.formatted("pg_isready -h /tmp")));
    return node.shell(inside.formatted("psql -h /tmp -Atc \"%s\"".formatted(statement)));
  }

  private TraderOrder expectNextOrder(int version, int logins) {
    Instant now = Instant.now();
    TraderOrder next = stack.awaitOrder("the leader", order -> order.sent().isAfter(now));
    require(
        next.version() == version && next.node().equals(second().id()),
        "Expected version %d on %s, and the next order is %s"
            .formatted(version, second().id(), next));
    require(logins() == logins, "It has cost %d logins".formatted(logins() - logins));
    return next;
  }

  /** Returns the trader's new version. */
  private int build(String edit) {
    int version = lastOrder().version() + 1;
    stack.project().edit("edit.sh", edit + " " + version);
    stack.project().compose("build engine");
    return version;
  }

  private String types(int status, String line) {
    return stack.day().types(stack.day().terminal(), status, line);
  }

  private TraderOrder lastOrder() {
    return stack.lastOrder().orElseThrow();
  }

  private DebianHost first() {
    return stack.day().first();
  }

  private DebianHost second() {
    return stack.world().other(first());
  }

  private int logins() {
    return stack.day().scene().logins();
  }
}
