package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.ENGINE;
import static io.understudy.lab.hosts.KeptGateway.GATEWAY;
import static io.understudy.lab.hosts.KeptGateway.HOME;
import static io.understudy.lab.hosts.KeptGateway.require;

import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/** The steps of first-day/external/owner that have no twin: what must not start, does not. */
record OwnersStop(KeptGateway stack) {
  /** Longer than a node needs to restart a service, and than a gateway needs to log in. */
  private static final Duration QUIET = Duration.ofSeconds(20);

  private static final Duration STATUS_MAX = Duration.ofSeconds(30);

  /** The name of the trader's service is in every status, so the story stops this one too. */
  private static final Pattern WEB = Pattern.compile("\\bweb\\b");

  String powerCut() {
    stack.leadOnFirst();
    DebianHost from = stack.day().first();
    DebianHost to = stack.world().other(from);
    var _ = stack.day().types("understudy cluster sync");
    var _ = stack.leader();
    stack.awaitUnusedCode(from);
    awaitStatus(to, false);
    int logins = logins();
    try {
      stack.project().compose("stop engine web");
      Instant stopped = Instant.now();
      awaitStatus(to, true);
      takeOver(from, to);
      stack.expectNoTrader(QUIET, stopped, "the takeover");
      awaitStatus(to, true);
    } catch (LabException e) {
      // The next step needs a trader. A standby refuses this.
      for (DebianHost node : stack.world().nodes()) {
        var _ = node.succeeds("sh", "-c", "cd " + HOME + " && docker compose start");
      }
      throw e;
    }
    new TradingProject(stack.world(), to).compose("start");
    stack.awaitOrders(to, Instant.now());
    awaitStatus(to, false);
    require(
        logins() == logins + 1,
        "The takeover and `start` have cost %d logins".formatted(logins() - logins));
    return "%s took over without the trader, until `start`".formatted(to.id());
  }

  private void takeOver(DebianHost from, DebianHost to) {
    stack.dashboards().leave(from);
    var _ = stack.world().plumbing("power_off", from.id());
    try {
      require(EngineCluster.leader(stack.world()).equals(to), to.id() + " has not taken over");
      EngineCluster.await(
          "the database on " + to.id(), () -> KeptGateway.runs(to, "algo-trader-db-1"));
    } finally {
      var _ = stack.world().plumbing("power_on", from.id());
    }
    stack.dashboards().watch(from);
    require(stack.leader().equals(to), to.id() + " has lost the lead");
  }

  private static void awaitStatus(DebianHost node, boolean namesStop) {
    String[] seen = {""};
    boolean shown =
        Waiting.until(
            STATUS_MAX,
            Duration.ofSeconds(1),
            () -> {
              seen[0] = KeptGateway.status(node);
              return namesStop == (WEB.matcher(seen[0]).find() && seen[0].contains("stopped"));
            });
    require(
        shown,
        "The status on %s must %s the service web as stopped:\n%s"
            .formatted(node.id(), namesStop ? "name" : "not name", seen[0]));
  }

  String standby() {
    DebianHost leader = stack.leader();
    DebianHost standby = stack.world().other(leader);
    stack.awaitOrders(leader, Instant.now());
    String started = KeptGateway.starts(leader);
    int logins = logins();

    for (String line :
        List.of("docker restart " + GATEWAY, "docker start " + ENGINE, "docker compose up -d")) {
      new OverrideLink(standby, HOME).expectRefusal(line);
    }
    TradingProject project = new TradingProject(stack.world(), standby);
    project.compose("config --quiet");
    project.compose("logs --tail 1");
    // The lab has no registry, so this shows only that Compose accepts the command here.
    project.compose("pull --ignore-buildable engine");
    project.compose("build");

    require(
        !Waiting.until(
            QUIET,
            Duration.ofSeconds(1),
            () -> logins() != logins || !standby.says("docker", "ps", "--quiet").isEmpty()),
        "A login or a container has followed the refusals on " + standby.id());
    stack.awaitOrders(leader, Instant.now());
    require(KeptGateway.starts(leader).equals(started), "The leader has restarted a container");
    return "Docker has refused all three, and said why";
  }

  private int logins() {
    return stack.day().scene().logins();
  }
}
