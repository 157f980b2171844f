package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Streams;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The story first-day/external: a user trades with one compose file that holds a gateway and an
 * engine, keeps both, and leaves again.
 */
record KeptGateway(FirstDay day, Dashboards dashboards) {
  static final String HOME = "/opt/trading";
  static final String GATEWAY = "algo-trader-ib-gateway-1";
  static final String ENGINE = "algo-trader-engine-1";
  private static final String TOOL_RUNS = "pgrep -f 'desktop[.]LoginTool'";
  private static final String TRADER_RUNS = "pgrep -f 'trader[.]cjs'";
  private static final String BYPASS = "bypass";
  private static final Duration CODE_STEP = Duration.ofSeconds(30);
  private static final Duration ADOPTION_MAX = Duration.ofSeconds(15);
  private static final Duration STAYS_STOPPED = Duration.ofSeconds(15);
  private static final Duration ENGINE_END_MAX = Duration.ofSeconds(15);
  private static final String TOOL_START = "/root/tool-start-seconds";
  private static final String SQL =
      "docker exec algo-trader-db-1 sh -c '/usr/lib/postgresql/*/bin/psql -h /tmp -Atc \"$0\"' ";

  /** What the owner has: containers with their restart policies and ports. */
  private static final String STACK =
      """
      docker inspect -f '{{.Name}} {{.State.Status}} {{.HostConfig.RestartPolicy.Name}} {{.HostConfig.PortBindings}} {{.HostConfig.ExtraHosts}} {{.HostConfig.CgroupParent}}' $(docker ps -aq) | sort
      """;

  private static final String FIREWALL =
      "ufw status verbose; cat /etc/ufw/user*.rules /etc/default/ufw | sha256sum; nft list tables | sort";

  /**
   * In each step, the dashboard must answer, and the status must not hide a trader that is cut off.
   * Afterwards the orders are judged, and the published ports.
   */
  static String tell(FirstDay day, Function<KeptGateway, String> step) {
    return tellWithStop(
        day,
        story -> {
          try (var _ =
              new CutOffWatch(
                  day, () -> story.lastOrder().map(TraderOrder::sent), story.awayMax())) {
            return step.apply(story);
          }
        });
  }

  /** The same for a step in which the owner keeps the trader stopped, so it is not cut off. */
  static String tellWithStop(FirstDay day, Function<KeptGateway, String> step) {
    try (Dashboards dashboards = new Dashboards(day)) {
      KeptGateway story = new KeptGateway(day, dashboards);
      String note = step.apply(story);
      TraderOrder.judge(story.traded());
      dashboards.expectPublishedOnlyBy(story.world().byId(story.lastOrder().orElseThrow().node()));
      return note;
    }
  }

  /** The standby has only Docker. */
  String byHand(String... traits) {
    DebianHost first = day.first();
    world().nodes().forEach(node -> node.says("systemctl", "--quiet", "enable", "--now", "docker"));
    project().create(traits);
    var _ =
        first.shell(
            """
            ufw logging off; ufw allow 2222/tcp; ufw allow 8050/tcp; ufw --force enable
            cd /opt/trading; mkdir -p logs state; yes 'a tick of last month' | head -c 20M >state/trader.log
            """);
    project().compose("up --detach --build");
    awaitOrders(first, Instant.now());
    Duration start = Duration.between(Instant.parse(startOf(first, GATEWAY)), times().first());
    var _ = first.shell("(%s) >/root/stack; (%s) >/root/firewall".formatted(STACK, FIREWALL));
    var _ = first.shell("echo %d >%s".formatted(start.toSeconds(), TOOL_START));
    project().rememberFiles();
    return "played: the images, and a tool that needs %s to install and log in"
        .formatted(Narrator.seconds(start));
  }

  /** The tool's start, as it was measured without a cluster, and a minute. */
  Duration awayMax() {
    DebianHost first = day.first();
    return Duration.ofMinutes(1)
        .plusSeconds(
            Files.exists(first.disk(TOOL_START))
                ? Long.parseLong(first.says("cat", TOOL_START))
                : 0);
  }

  String setUp() {
    DebianHost first = day.first();
    String started = starts(first);
    var _ = day.types("cd ~/debs");
    EngineSights.expect(
        reader().types("--dry-run"), "ufw gets the cluster's rules", "8000 (engine)", "5000 (web)");
    require(!Files.exists(first.disk(FirstDay.FOLDER)), "The dry run has left a folder");
    expectAsBefore("firewall", FIREWALL);
    require(!reader().types("setup --import").contains("at IBKR:"), "setup has asked for a secret");
    for (String[] line :
        List.of(
            new String[] {"status"}, new String[] {"logout", "--reason", "too early", "--yes"})) {
      EngineSights.expect(
          day.operatorOn(first).types(3, FirstDay.LIMIT, line).output(),
          "not under the cluster's control");
    }
    awaitOrders(first, Instant.now());
    expectAsBefore("stack", STACK);
    project().expectFilesAsLeft();
    require(starts(first).equals(started), "setup has restarted a container");
    return "its containers, their policies and their ports are untouched";
  }

  String serve() {
    String note = firstLogin();
    project().expectOnlyTheLink();
    expectOverride(day.first());
    return note;
  }

  String firstLogin() {
    DebianHost first = day.first();
    awaitUnusedCode(first);
    int logins = day.scene().logins();
    int logouts = day.scene().logouts();
    CompletableFuture<Instant> loggedIn =
        CompletableFuture.supplyAsync(() -> {
          require(
              Waiting.until(
                  FirstDay.LIMIT, Duration.ofMillis(200), () -> day.scene().logins() > logins),
              "No login");
          return Instant.now();
        });
    var _ = reader().types("login");
    Duration allowed = HostsSetup.paceOf(() -> reader().types("status")).stretch(ADOPTION_MAX);
    awaitOrders(first, Instant.now());
    Instant recreated = Instant.parse(startOf(first, GATEWAY));
    Duration gap =
        Duration.between(times().headSet(recreated).last(), times().tailSet(recreated).first());
    Duration tool = Duration.between(recreated, loggedIn.join());
    String note =
        "no order for %s, of which the tool's start takes %s; the rest may take %s at this machine's pace"
            .formatted(Narrator.seconds(gap), Narrator.seconds(tool), Narrator.seconds(allowed));
    require(gap.compareTo(tool.plus(allowed)) <= 0, note);
    require(
        day.scene().logins() == logins + 1 && day.scene().logouts() == logouts + 1,
        "The adoption must cost one logout and one login");
    day.expectHealth(List.of(first));
    return note;
  }

  String deploy() {
    DebianHost first = day.first();
    String started = startOf(first, GATEWAY);
    for (String ending : List.of("stop engine", "rm --stop --force engine")) {
      int version = project().nextVersion();
      project().compose("build engine");
      project().compose(ending);
      expectNoTrader(STAYS_STOPPED, Instant.now(), "`" + ending + "`");
      project().compose("up -d --no-deps engine");
      var _ = awaitOrder("version " + version, order -> order.version() == version);
    }
    require(startOf(first, GATEWAY).equals(started), "The gateway was started again");
    return "the trader stays stopped until `up`, and the new image trades through the same session";
  }

  /** For so long, its container runs on no node, and no order since that moment arrives. */
  void expectNoTrader(Duration time, Instant since, String cause) {
    BooleanSupplier trades =
        () ->
            !orders("engine-", since).isEmpty()
                || world().nodes().stream().anyMatch(node -> runs(node, ENGINE));
    require(
        !Waiting.until(time, Duration.ofSeconds(1), trades),
        "The trader runs again after %s; its orders: %s"
            .formatted(cause, orders("engine-", since)));
  }

  static boolean runs(DebianHost node, String container) {
    return node.says("docker", "ps", "--format", "{{.Names}}").lines().anyMatch(container::equals);
  }

  String grow() {
    String note = growth();
    project().expectOnlyTheLink();
    new OverrideLink(world().other(day.first()), HOME).await();
    return note;
  }

  String growth() {
    int logouts = day.scene().logouts();
    var _ = reader().types("cluster grow");
    EngineSights.expect(reader().types("cluster apply"), "8000 (engine)", "5000 (web)");
    DebianHost leader = leader();
    require(leader.equals(day.first()), "apply has not switched back to the first machine");
    awaitOrders(leader, Instant.now());
    require(
        day.scene().logouts() == logouts + 2, "Each of the two switchovers must log a gateway out");
    require(
        !world().host("witness").shell("nft list table inet understudy").contains("own-ports"),
        "The bare witness was left open");
    day.expectHealth(world().hosts());
    return leader.id() + " serves";
  }

  String switchover() {
    DebianHost second = world().other(day.first());
    if (!leader().equals(second)) {
      var _ = day.types("understudy failover --reason story");
    }
    awaitOrders(second, Instant.now());
    return second.id() + " serves";
  }

  String remove() {
    DebianHost first = day.first();
    DebianHost leader = leader();
    require(!leader.equals(first), "The newest state must be on the other node");
    var _ = leader.shell(SQL + "'create table last_word as select 4711'");
    int logins = day.scene().logins();
    String line = Readme.toLeave(world().installation().root()).getFirst();
    // The short path to the habits leaves out the page's commands before this one.
    EngineSights.expect(
        reader().isNext(line) ? reader().types(line) : day.types(line), "client 1 up to");
    EngineSights.expect(day.types(line), "an earlier run has started");
    awaitOrders(first, Instant.now());
    expectAsBefore("stack", STACK);
    project().expectFilesAsLeft();
    new OverrideLink(leader, HOME).expectAbsent();
    expectAsBefore("firewall", FIREWALL);
    EngineSights.expect(first.shell(SQL + "'table last_word'"), "4711");
    EngineSights.expect(first.shell("head -n 1 /opt/trading/state/trader.log"), "last month");
    require(day.scene().logins() == logins + 1, "Leaving must cost one login");
    String others =
        leader.shell(
            "docker inspect -f '{{.State.Running}} {{.HostConfig.RestartPolicy.Name}}' $(docker ps -aq) | sort -u");
    require(others.equals("false no"), "A container of the other node could run: " + others);
    for (DebianHost host : world().hosts()) {
      String left =
          host.shell(
              "systemctl list-units --no-legend -t service,socket --state active 'understudy*'; wg show; nft list tables | sed '/understudy/!d'");
      require(left.isEmpty(), host.id() + " still has " + left);
    }
    return "the stack trades as before; %d orders, and no number twice".formatted(times().size());
  }

  private void expectAsBefore(String name, String script) {
    var _ = day.first().shell("(%s) | diff /root/%s -".formatted(script, name));
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new LabException(otherwise);
    }
  }

  private ImmutableSortedSet<Instant> times() {
    return ImmutableSortedSet.copyOf(traded().stream().map(TraderOrder::sent).toList());
  }

  ImmutableList<TraderOrder> traded() {
    return TraderOrder.all(world().broker().orders(LabCluster.USER).keys());
  }

  Optional<TraderOrder> lastOrder() {
    return Streams.findLast(traded().stream());
  }

  /** Returns the first such order. */
  TraderOrder awaitOrder(String what, Predicate<TraderOrder> wanted) {
    EngineCluster.await("an order of " + what, () -> traded().stream().anyMatch(wanted));
    return traded().stream().filter(wanted).findFirst().orElseThrow();
  }

  /** The daemon's user shows that the attempt itself is sound. */
  String halt() {
    DebianHost leader = leader();
    var _ = day.operatorOn(leader).types(0, FirstDay.LIMIT, "halt", "--reason", "story", "--yes");
    Instant halted = Instant.now();
    String inside =
        leader
            .shell(
                "docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "
                    + GATEWAY)
            .strip();
    String published = leader.tunnelAddress() + ":5001";
    String trader = "node %s/played/trader.cjs".formatted(HOME);
    List<String> attempts = new ArrayList<>();
    for (String target :
        List.of(
            published,
            inside + ":4000",
            "127.0.0.1:5001",
            leader.publicAddress() + ":4000",
            "127.0.0.1:4000",
            "ib-gateway:4000")) {
      for (String caller :
          List.of(
              trader,
              "runuser -u nobody -- " + trader,
              "docker exec %s node /opt/trader.cjs".formatted(ENGINE),
              "docker run --rm --volumes-from algo-trader-web-1 played node /opt/trader.cjs",
              "docker run --rm --network host --volumes-from algo-trader-web-1 played node /opt/trader.cjs")) {
        attempts.add("%s %s %s-%d".formatted(caller, target, BYPASS, attempts.size()));
      }
    }
    for (int from = 0; from < attempts.size(); from += 5) {
      var _ = leader.shell(String.join(" & ", attempts.subList(from, from + 5)) + "; wait");
    }
    var _ = world().other(leader).shell("%s %s %s-standby".formatted(trader, published, BYPASS));
    Optional<String> passed = orders("", halted).stream().findFirst();
    if (passed.isPresent()) {
      throw new LabException(
          "The order %s has passed during the halt; the attempts: %s"
              .formatted(passed.get(), attempts));
    }
    var _ = leader.shell("runuser -u understudy -- %s %s daemon".formatted(trader, published));
    EngineCluster.await(
        "the order of the daemon's user", () -> !orders("daemon", halted).isEmpty());
    var _ = day.operatorOn(leader).types(0, FirstDay.LIMIT, "unhalt", "--reason", "story");
    awaitOrders(leader, Instant.now());
    return "%d attempts of users and containers placed no order".formatted(attempts.size() + 1);
  }

  String restarts() {
    DebianHost leader = leader();
    String started = startOf(leader, GATEWAY);
    String engineStarted = startOf(leader, ENGINE);
    var _ = leader.shell("docker kill " + ENGINE);
    EngineCluster.await(
        "the engine's restart", () -> !startOf(leader, ENGINE).equals(engineStarted));
    awaitOrders(leader, Instant.now());
    int submissions = world().broker().report().path("submissions").asInt();
    world().broker().tellGateway(leader.id(), "restart");
    awaitOrders(leader, Instant.now().plusSeconds(3));
    if (!startOf(leader, GATEWAY).equals(started)
        || world().broker().report().path("submissions").asInt() != submissions) {
      throw new LabException(
          "The gateway's container was started again, or has submitted a password");
    }
    return "the same container serves after a crash of the engine, and after its daily restart";
  }

  String stray() {
    DebianHost standby = world().other(leader());
    int logins = day.scene().logins();
    new OverrideLink(standby, HOME).expectRefusal("docker compose up --detach ib-gateway");
    var _ =
        standby.shell(
            "cd %s && docker compose -f compose.yaml up --detach ib-gateway".formatted(HOME));
    EngineCluster.await(
        "the end of the standby's gateway",
        () -> standby.says("docker", "ps", "--quiet").isEmpty());
    EngineSights.expect(
        day.operatorOn(standby).types(0, FirstDay.LIMIT, "history").output(), "StraySession");
    return "Docker refuses it; with -f, it was stopped after %d logins"
        .formatted(day.scene().logins() - logins);
  }

  String powerCut() {
    DebianHost from = leader();
    awaitNextCode();
    int logins = day.scene().logins();
    Instant cut = Instant.now();
    dashboards.leave(from);
    var _ = world().plumbing("power_off", from.id());
    awaitOrders(world().other(from), cut);
    Duration gap = Duration.between(cut, Instant.now());
    var _ = world().plumbing("power_on", from.id());
    dashboards.watch(from);
    var _ = leader();
    if (!from.says("docker", "ps", "--quiet").isEmpty() || day.scene().logins() != logins + 1) {
      throw new LabException("The former leader has started its gateway at boot");
    }
    return "orders pass again after " + Narrator.seconds(gap);
  }

  String hungDocker() {
    return loseLeaseWithoutDocker("");
  }

  /** Docker freezes as soon as the owner's new gateway runs, usually before it reports that. */
  String hungRestart() {
    awaitOrders(leader(), Instant.now());
    int submissions = world().broker().report().path("submissions").asInt();
    int logins = day.scene().logins();
    String note =
        loseLeaseWithoutDocker(
            """
            set -- $(docker inspect -f '{{.State.Pid}} {{.Id}}' %1$s)
            docker restart -t 0 %1$s >/dev/null 2>&1 &
            while kill -0 $! && [ -e /proc/$1 ]; do :; done 2>/dev/null
            while kill -0 $!; do
              read -r pid </sys/fs/cgroup/system.slice/docker-$2.scope/cgroup.procs && read -r name </proc/$pid/comm || continue
              case $name in docker-init | bash) break ;; esac
            done 2>/dev/null
            """
                .formatted(GATEWAY));
    int more = world().broker().report().path("submissions").asInt() - submissions;
    require(
        day.scene().logins() == logins + 1 && more == 1,
        "Only the new leader may submit a password, and %d were submitted".formatted(more));
    return note + "; only the new leader submitted a password";
  }

  private String loseLeaseWithoutDocker(String before) {
    DebianHost from = leader();
    awaitNextCode();
    String dockerd = from.property("docker", "MainPID");
    var _ = from.shell(TRADER_RUNS);
    var _ = from.shell(before + "kill -STOP " + dockerd);
    var _ = world().plumbing("cut_off", from.id(), "tunnel");
    // By then its lease has ended.
    Instant fenced = Instant.now().plus(world().sessionTimeout(from));
    awaitOrders(world().other(from), fenced);
    awaitOrders(world().other(from), Instant.now().plusSeconds(5));
    if (!orders("engine-" + from.id(), fenced).isEmpty() || from.succeeds("sh", "-c", TOOL_RUNS)) {
      throw new LabException(
          "An order of %s has passed, or its gateway still runs".formatted(from.id()));
    }
    require(
        Waiting.until(
            ENGINE_END_MAX, Duration.ofSeconds(1), () -> !from.succeeds("sh", "-c", TRADER_RUNS)),
        "The engine of %s still runs while its Docker hangs".formatted(from.id()));
    var _ = from.shell("kill -CONT " + dockerd);
    var _ = world().plumbing("heal", from.id());
    var _ = leader();
    return "its gateway and its engine were stopped without Docker";
  }

  /** The tool does not know which one-time code was used last. */
  static void awaitNextCode() {
    Waiting.pause(CODE_STEP.minusSeconds(Instant.now().getEpochSecond() % CODE_STEP.toSeconds()));
  }

  /** Waits only if the last login may have used the current one-time code. */
  void awaitUnusedCode(DebianHost trading) {
    Instant started = Instant.parse(startOf(trading, GATEWAY));
    Instant loggedIn =
        awaitOrder("the running gateway", order -> order.sent().isAfter(started)).sent();
    long step = CODE_STEP.toSeconds();
    if (loggedIn.getEpochSecond() / step == Instant.now().getEpochSecond() / step) {
      awaitNextCode();
    }
  }

  /** Moves the lead there if need be, and waits for its orders. */
  void leadOnFirst() {
    if (!leader().equals(day.first())) {
      var _ = day.types("understudy failover --reason story");
    }
    awaitOrders(day.first(), Instant.now());
  }

  /** What the user reads on that node, whatever the exit status. */
  static String status(DebianHost node) {
    return node.run(FirstDay.LIMIT, "runuser", "--login", FirstDay.USER, "-c", "understudy status")
        .output();
  }

  DebianHost leader() {
    EngineCluster.awaitWhole(world());
    return EngineCluster.leader(world());
  }

  /** When its gateway and its engine were started. */
  static String starts(DebianHost node) {
    return startOf(node, GATEWAY + " " + ENGINE);
  }

  /** Both ends of each connection that its engine has. */
  static String engineConnections(DebianHost node) {
    String connections =
        node.shell(
            "nsenter -n -t $(docker inspect -f '{{.State.Pid}}' %s) ss -Htn state established | awk '{ print $3, $4 }'"
                .formatted(ENGINE));
    require(!connections.isEmpty(), "The engine has no connection");
    return connections;
  }

  static void expectOverride(DebianHost node) {
    for (String container : List.of(GATEWAY, ENGINE)) {
      String labels = node.says("docker", "inspect", "-f", "{{json .Config.Labels}}", container);
      require(
          labels.contains("\"io.understudy.override\":"),
          "%s was made without the override; its labels: %s".formatted(container, labels));
    }
  }

  static String gatewayStart(DebianHost node) {
    return startOf(node, GATEWAY);
  }

  private static String startOf(DebianHost node, String container) {
    return node.shell("docker inspect -f '{{.State.StartedAt}}' %s || true".formatted(container));
  }

  void awaitOrders(DebianHost node, Instant since) {
    EngineCluster.await(
        "orders from " + node.id(), () -> !orders("engine-" + node.id(), since).isEmpty());
  }

  /** The references that begin so, of the orders that were sent since then and reached IBKR. */
  List<String> orders(String name, Instant since) {
    return world().broker().orders(LabCluster.USER).keySet().stream()
        .filter(reference -> reference.matches(name + ".*-[0-9]{13}"))
        .filter(reference ->
            Long.parseLong(reference.substring(reference.length() - 13)) > since.toEpochMilli())
        .toList();
  }

  TradingProject project() {
    return new TradingProject(world(), day.first());
  }

  private PageReader reader() {
    return new PageReader(day);
  }

  HostsWorld world() {
    return day.scene().world();
  }
}
