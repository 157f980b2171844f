package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.require;

import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/**
 * The steps of first-day/external in which the owner goes on typing Compose's commands on the first
 * machine, and the standby has to follow.
 */
record Habits(KeptGateway stack) {
  private static final int USAGE = 1;
  private static final int REFUSED = 2;
  private static final String DIFFERS = "has another version of the project";
  private static final Duration DOWN = Duration.ofMinutes(1);

  String up() {
    DebianHost first = day().first();
    stack.leadOnFirst();
    int logins = day().scene().logins();
    String gateway = KeptGateway.gatewayStart(first);

    int version = stack.project().nextVersion();
    String alone = resumes("up -d --build --no-deps engine", order -> order.version() == version);
    require(
        day().scene().logins() == logins && KeptGateway.gatewayStart(first).equals(gateway),
        "A new trader alone has cost a login");

    int next = stack.project().nextVersion();
    int risk = stack.project().nextRisk();
    String all = resumes("up -d --build", order -> order.version() == next && order.risk() == risk);
    require(
        day().scene().logins() == logins && KeptGateway.gatewayStart(first).equals(gateway),
        "`up` has cost a login, although the gateway is unchanged");
    return "orders of the new version after %s for the trader alone, and after %s for all"
        .formatted(alone, all);
  }

  String down() {
    var _ = stack.leader();
    int logins = day().scene().logins();
    stack.project().compose("down");
    Instant down = Instant.now();
    require(
        !Waiting.until(
            DOWN,
            Duration.ofSeconds(5),
            () -> day().scene().logins() != logins || !stack.orders("", down).isEmpty()),
        "A login or an order has followed `down`");
    for (DebianHost node : world().nodes()) {
      require(node.says("docker", "ps", "--quiet").isEmpty(), "A container runs on " + node.id());
    }
    require(!CutOffWatch.saysOk(day()), "status says OK while the project is down");

    String gap = resumes("up -d", order -> order.sent().isAfter(down));
    require(day().scene().logins() == logins + 1, "`up` after `down` must cost one login");
    return "a minute without a login or an order; orders pass again %s after `up`".formatted(gap);
  }

  /** The standby still has the project from before {@link #up}. */
  String drill() {
    DebianHost leader = stack.leader();
    EngineCluster.await(
        "both differences in the status",
        () -> status().matches("(?s).*" + DIFFERS + " than \\w+ \\(settings, images, files\\).*"));
    int logins = day().scene().logins();
    EngineSights.expect(
        refused(REFUSED, "drill run --kind switchover --reason story --overrule RECENT_TAKEOVER"),
        "PROJECT_DIFFERS");
    EngineSights.expect(
        refused(REFUSED, "switchover --reason story --yes"), "--overrule PROJECT_DIFFERS");
    stack.awaitOrders(leader, Instant.now());
    require(day().scene().logins() == logins, "A refused command has cost a login");
    return "status names the difference, and neither a drill nor a switchover begins";
  }

  String sync() {
    DebianHost first = day().first();
    DebianHost standby = world().other(first);
    String started = KeptGateway.starts(first);
    String former = standby.says("grep", "^RISK=", KeptGateway.HOME + "/.env");

    EngineSights.expect(
        day().types("understudy cluster sync"), "replace .env", "copying the image", "Done");

    require(!status().contains(DIFFERS), "The status still shows a difference");
    require(KeptGateway.starts(first).equals(started), "sync has restarted a container");
    require(standby.says("docker", "ps", "--quiet").isEmpty(), "sync has started a container");
    var _ = standby.says("grep", "-rqxF", former, "/var/lib/understudy-sync");
    require(
        !world().host("witness").succeeds("test", "-e", KeptGateway.HOME),
        "The witness has got the project");
    return "the standby has the new version and its former .env, and nothing was restarted";
  }

  /** The standby has led before, so its stopped containers name these networks. */
  String pruneNetworks() {
    DebianHost standby = world().other(stack.leader());
    String pruned = standby.says("docker", "network", "prune", "--force");
    EngineSights.expect(pruned, "algo-trader_default", "understudy");
    EngineSights.expect(standby.says("docker", "ps", "--all"), KeptGateway.GATEWAY);
    return "its containers remain without their networks";
  }

  /** After the power cut, the first machine is the standby. */
  String prune() {
    DebianHost leader = stack.leader();
    require(!leader.equals(day().first()), "The first machine must be the standby");
    String started = KeptGateway.starts(leader);
    var _ = day().first().says("docker", "system", "prune", "--all", "--force");

    EngineSights.expect(
        refused(USAGE, "cluster remove --yes"), "Nothing was changed", "image", "--no-start");

    stack.awaitOrders(leader, Instant.now());
    for (DebianHost host : world().hosts()) {
      require(host.active("understudy-zookeeper"), host.id() + " was uninstalled");
    }
    var _ = day().types("understudy cluster sync --from " + leader.id());
    var _ = stack.leader();
    require(KeptGateway.starts(leader).equals(started), "The leader has restarted a container");
    return "remove refuses while the leader trades on, and sync brings the images back";
  }

  private String refused(int status, String verb) {
    return day().types(day().terminal(), status, "understudy " + verb);
  }

  private String status() {
    return KeptGateway.status(day().first());
  }

  /** Returns the time from the command's end to the first such order of this machine. */
  private String resumes(String command, Predicate<TraderOrder> wanted) {
    stack.project().compose(command);
    Instant ended = Instant.now();
    TraderOrder order =
        stack.awaitOrder(
            "the trader after `" + command + "`", wanted.and(each -> each.sent().isAfter(ended)));
    Duration gap = Duration.between(ended, order.sent());
    require(order.node().equals(day().first().id()), "`" + command + "` has caused a takeover");
    require(
        gap.compareTo(stack.awayMax()) <= 0,
        "Trading resumed %s after `%s`, and may take %s"
            .formatted(Narrator.seconds(gap), command, Narrator.seconds(stack.awayMax())));
    KeptGateway.expectOverride(day().first());
    return Narrator.seconds(gap);
  }

  private HostsWorld world() {
    return day().scene().world();
  }

  private FirstDay day() {
    return stack.day();
  }
}
