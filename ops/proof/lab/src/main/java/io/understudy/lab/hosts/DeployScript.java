package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.HOME;
import static io.understudy.lab.hosts.KeptGateway.require;

import com.google.common.collect.Comparators;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Narrator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The steps of first-day/external/owner/deployment: the owner's script runs on the first machine,
 * without a terminal, whichever node leads.
 */
record DeployScript(KeptGateway stack) {
  private static final int USAGE = 1;
  private static final int DEGRADED = 3;
  private static final int REPLACEMENTS = 10;
  private static final Duration QUIET = Duration.ofSeconds(10);
  private static final String SETTINGS = "/var/lib/docker/volumes/algo-trader_settings/_data";
  private static final String DIFFERS = "has another version of the project";

  /** The played gateway does not start without the file that was made through VNC. */
  String reboot() {
    var _ = first().says("test", "-e", SETTINGS + "/autorestart");
    stack.leadOnFirst();
    stack.awaitUnusedCode(first());
    stack.dashboards().leave(first());
    // A terminal that the lab has opened from outside would keep the host from ending.
    stack.day().terminal().close();
    Instant begun = Instant.now();
    var _ = first().says("systemctl", "reboot");
    var _ = stack.world().plumbing("boot_again", first().id());
    stack.awaitOrders(second(), begun);
    require(stack.leader().equals(second()), "The second node must lead");
    stack.dashboards().watch(first());
    EngineSights.expect(second().says("stat", "-c", "%u:%g", SETTINGS), "1000:1234");
    require(
        !second().says("cat", SETTINGS + "/autorestart").contains(first().id()),
        "The token of the first node's session was copied");
    return "%s leads, with the gateway's settings and its own session".formatted(second().id());
  }

  String withoutSudo() {
    String before = second().says("cat", HOME + "/.env", HOME + "/trader/version");
    var _ = push();
    var _ = stack.project().nextRisk();

    EngineSights.expect(script(USAGE), "wants a password", "no terminal");

    require(
        second().says("cat", HOME + "/.env", HOME + "/trader/version").equals(before),
        "The leader was changed");
    EngineCluster.await(
        "the direction in the status",
        () -> KeptGateway.status(first()).contains("sync --deploy --from " + first().id()));
    for (DebianHost node : stack.world().nodes()) {
      var _ =
          node.shell(
              "echo '%s ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/deploy".formatted(FirstDay.USER));
    }
    return "it says so and changes nothing; status names the first machine as the one changed last";
  }

  String deploy() {
    int logins = logins();
    String others = starts("ib-gateway", "db", "web");
    int version = push();
    int risk = stack.project().nextRisk();
    Instant begun = Instant.now();

    EngineSights.expect(script(0), "started engine", "the new version trades");

    Instant ended = Instant.now();
    TraderOrder next = stack.awaitOrder("the leader", order -> order.sent().isAfter(ended));
    require(
        next.version() == version && next.risk() == risk && next.node().equals(second().id()),
        "The next order is " + next);
    require(logins() == logins, "The script has cost a login");
    require(starts("ib-gateway", "db", "web").equals(others), "An unchanged service was restarted");
    require(!KeptGateway.status(first()).contains(DIFFERS), "The status shows a difference");

    String trader = starts("engine");
    var _ = script(0);
    require(
        starts("engine").equals(trader) && starts("ib-gateway", "db", "web").equals(others),
        "A second run has restarted a service");
    return "it took %s, and no login; a second run restarts nothing"
        .formatted(Narrator.seconds(Duration.between(begun, ended)));
  }

  String mountedFile() {
    String web = starts("web");
    String others = starts("ib-gateway", "db", "engine");
    commit("echo 2 >pages/index.html");

    var _ = script(0);

    require(!starts("web").equals(web), "The service with the changed file runs on");
    require(starts("ib-gateway", "db", "engine").equals(others), "Another one was restarted");
    return "only the service that mounts it was restarted";
  }

  /** By the script and by {@code up -d} in turn. The races that this is after need a busy host. */
  String replaceGateway() {
    List<Thread> load =
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
            .mapToObj(_ -> Thread.ofPlatform().daemon().start(DeployScript::keepCoreBusy))
            .toList();
    Duration longest = Duration.ZERO;
    try {
      for (int round = 1; round <= REPLACEMENTS; round++) {
        longest = Comparators.max(longest, replaceGateway(round));
      }
    } finally {
      load.forEach(Thread::interrupt);
    }
    return "%d replacements, each with one login; orders came within %s"
        .formatted(REPLACEMENTS, Narrator.seconds(longest));
  }

  private static void keepCoreBusy() {
    while (!Thread.currentThread().isInterrupted()) {
      Thread.onSpinWait();
    }
  }

  private Duration replaceGateway(int round) {
    stack.awaitUnusedCode(second());
    int logins = logins();
    int logouts = stack.day().scene().logouts();
    Instant begun = Instant.now();
    if (round % 2 == 0) {
      new TradingProject(stack.world(), second())
          .compose("up -d --force-recreate --no-deps ib-gateway");
    } else {
      String region = "Region" + round;
      var _ =
          first().says("sed", "-i", "s/^REGION=.*/REGION=%s/".formatted(region), HOME + "/.env");
      var _ = script(0);
      require(
          stack.day().scene().logouts() == logouts + 1,
          "The deployment has not logged the gateway out");
      EngineSights.expect(
          second().says("docker", "inspect", "-f", "{{.Config.Env}}", KeptGateway.GATEWAY), region);
    }
    stack.awaitOrders(second(), Instant.now());
    require(
        logins() == logins + 1, "Round %d has cost %d logins".formatted(round, logins() - logins));
    return Duration.between(begun, Instant.now());
  }

  String stopAndHalt() {
    TradingProject leader = new TradingProject(stack.world(), second());
    leader.compose("stop engine");
    Instant stopped = Instant.now();
    int version = push();
    EngineSights.expect(script(DEGRADED), "engine stays stopped");
    stack.expectNoTrader(QUIET, stopped, "the deployment");
    leader.compose("start engine");
    TraderOrder next = stack.awaitOrder("the trader", order -> order.sent().isAfter(stopped));
    require(next.version() == version, "`start` has started " + next);

    var _ = asOwner(0, "understudy halt --reason story --yes");
    Instant halted = Instant.now();
    int later = push();
    EngineSights.expect(script(DEGRADED), "the halt stays");
    require(stack.orders("", halted).isEmpty(), "An order has passed the halt");
    var _ = asOwner(0, "understudy unhalt --reason story");
    next = stack.awaitOrder("the trader", order -> order.sent().isAfter(halted));
    require(next.version() == later, "After the halt came " + next);
    return "both stay, it says so with status 3, and the new version trades after them";
  }

  String powerCut() {
    TraderOrder before = stack.lastOrder().orElseThrow();
    String note = stack.powerCut();
    TraderOrder after = stack.lastOrder().orElseThrow();
    require(
        after.version() == before.version() && after.risk() == before.risk(),
        after + " follows " + before);
    return note;
  }

  String buildOnEach() {
    for (DebianHost node : List.of(first(), second())) {
      if (!stack.leader().equals(node)) {
        var _ = asOwner(0, "understudy failover --reason story --yes");
      }
      TradingProject project = new TradingProject(stack.world(), node);
      int version = project.nextVersion();
      project.compose("up -d --build");
      var _ =
          stack.awaitOrder(
              "version " + version,
              order -> order.version() == version && order.node().equals(node.id()));
      var _ = asOwner(0, "understudy cluster sync --yes --from " + node.id());
    }
    return "each has built its next version from its own sources";
  }

  /** Commits the trader's next version elsewhere, and returns it. A local edit is discarded. */
  private int push() {
    int pushed = Integer.parseInt(first().says("cat", "/srv/origin/trader/version"));
    int version = Math.max(pushed, stack.project().version()) + 1;
    var _ = asOwner(0, "git -C %s checkout trader/version".formatted(HOME));
    commit("echo %d >trader/version".formatted(version));
    return version;
  }

  private void commit(String edit) {
    var _ =
        asOwner(
            0,
            "cd /srv/origin && %s && git -c user.name=owner -c user.email=owner@localhost commit -am next"
                .formatted(edit));
  }

  /** The lab's hosts have no buildx. */
  private String script(int status) {
    return asOwner(status, "cd %s && DOCKER_BUILDKIT=0 ./deploy.sh".formatted(HOME));
  }

  private String asOwner(int status, String line) {
    Finished finished =
        first()
            .run(
                FirstDay.LIMIT,
                "setsid",
                "--wait",
                "runuser",
                "--login",
                FirstDay.USER,
                "-c",
                line + " </dev/null");
    require(
        finished.exitCode() == status,
        "`%s` ended with status %d: %s".formatted(line, finished.exitCode(), finished.output()));
    return finished.output();
  }

  private String starts(String... services) {
    return second()
        .shell(
            "for each in %s; do docker inspect -f '{{.State.StartedAt}}' algo-trader-$each-1; done"
                .formatted(String.join(" ", services)));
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
