package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.io.Resources;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The story first-day/external: a user trades with one compose file that holds a gateway and an
 * engine, keeps both, and leaves again.
 */
record KeptGateway(FirstDay day, Dashboards dashboards) {
  static final String HOME = "/opt/trading";
  private static final String GATEWAY = "algo-trader-ib-gateway-1";
  private static final String ENGINE = "algo-trader-engine-1";
  private static final String TOOL_RUNS = "pgrep -f 'desktop[.]LoginTool'";
  private static final String BYPASS = "bypass";
  private static final Duration CODE_STEP = Duration.ofSeconds(30);
  private static final Duration ADOPTION_MAX = Duration.ofSeconds(15);
  private static final String SQL =
      "docker exec algo-trader-db-1 sh -c '/usr/lib/postgresql/*/bin/psql -h /tmp -Atc \"$0\"' ";

  /** What the owner has: restart policies, ports, commands and files. */
  private static final String STACK =
      """
      docker inspect -f '{{.Name}} {{.State.Status}} {{.HostConfig.RestartPolicy.Name}} {{.HostConfig.PortBindings}} {{.HostConfig.ExtraHosts}} {{.HostConfig.CgroupParent}}' $(docker ps -aq) | sort
      cd /opt/trading; ls -A; sha256sum compose.yaml .env
      """;

  private static final String FIREWALL =
      "ufw status verbose; cat /etc/ufw/user*.rules /etc/default/ufw | sha256sum; nft list tables | sort";

  /** In each step, the dashboards must answer, and the broker must see no number twice. */
  static String tell(FirstDay day, Function<KeptGateway, String> step) {
    try (Dashboards dashboards = new Dashboards(day)) {
      KeptGateway story = new KeptGateway(day, dashboards);
      String note = step.apply(story);
      Set<String> numbers = new HashSet<>();
      for (String order : story.orders("engine", Instant.EPOCH)) {
        require(
            numbers.add(order.split("-", -1)[2]),
            "The broker has seen the number of " + order + " twice");
      }
      return note;
    }
  }

  String byHand() {
    DebianHost first = day.first();
    world().nodes().parallelStream().forEach(this::prepare);
    var _ =
        first.shell(
            """
            printf 'Host %s\\n  Port 2222\\n' >/home/anna/.ssh/config
            ufw logging off; ufw allow 2222/tcp; ufw allow 8050/tcp; ufw --force enable
            cd /opt/trading; mkdir logs; yes 'a tick of last month' | head -c 20M >logs/trader.log
            docker compose up --detach
            """
                .formatted(world().host("standby").publicAddress()));
    awaitOrders(first, Instant.now());
    Duration start = Duration.between(Instant.parse(startOf(first, GATEWAY)), times().first());
    var _ = first.shell("(%s) >/root/stack; (%s) >/root/firewall".formatted(STACK, FIREWALL));
    return "played: the images, and a tool that needs %s to install and log in"
        .formatted(Narrator.seconds(start));
  }

  String setUp() {
    DebianHost first = day.first();
    String started = starts(first);
    var _ = day.types("cd ~/debs");
    EngineSights.expect(reader().types("--dry-run"), "ufw gets the cluster's rules");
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
    require(starts(first).equals(started), "setup has restarted a container");
    return "its containers, their policies and their ports are untouched";
  }

  String serve() {
    DebianHost first = day.first();
    CompletableFuture<Instant> loggedIn =
        CompletableFuture.supplyAsync(() -> {
          require(
              Waiting.until(FirstDay.LIMIT, Duration.ofMillis(200), () -> day.scene().logins() > 1),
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
        day.scene().logins() == 2 && day.scene().logouts() == 1,
        "The adoption must cost one logout and one login");
    EngineCluster.await("the service on port 5000", () -> dashboards.answers(first, 5000));
    var _ = first.says("curl", "--silent", "--fail", "--max-time", "30", "http://127.0.0.1:6080");
    day.expectHealth(List.of(first));
    return note;
  }

  /** As docs/connect/engine.md says. Afterwards both nodes have the same image again. */
  String deploy() {
    DebianHost first = day.first();
    String started = startOf(first, GATEWAY);
    for (String build :
        List.of(
            "docker commit -c 'ENV VERSION=2' algo-trader-web-1 trader",
            "docker tag played trader")) {
      var _ = first.shell("%s && cd %s && docker compose stop engine".formatted(build, HOME));
      awaitOrders(first, Instant.now());
      require(
          first
              .shell("docker inspect -f '{{.Image}}' " + ENGINE)
              .equals(first.shell("docker image inspect -f '{{.Id}}' trader")),
          "The engine runs its former image");
    }
    require(startOf(first, GATEWAY).equals(started), "The gateway was started again");
    return "the new image trades through the same session";
  }

  String grow() {
    int logouts = day.scene().logouts();
    var _ = reader().types("cluster grow");
    var _ = reader().types("cluster apply");
    DebianHost leader = leader();
    awaitOrders(leader, Instant.now());
    require(day.scene().logouts() == logouts + 1, "The former leader's gateway has not logged out");
    require(
        !world().host("witness").shell("nft list table inet understudy").contains("own-ports"),
        "The bare witness was left open");
    day.expectHealth(world().hosts());
    return leader.id() + " serves";
  }

  /** After the two takeovers that follow, the removal has to fetch the state from that node. */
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
    EngineSights.expect(reader().types(line), "client 1 up to");
    EngineSights.expect(day.types(line), "an earlier run has started");
    awaitOrders(first, Instant.now());
    expectAsBefore("stack", STACK);
    expectAsBefore("firewall", FIREWALL);
    EngineSights.expect(first.shell(SQL + "'table last_word'"), "4711");
    EngineSights.expect(first.shell("head -n 1 /opt/trading/logs/trader.log"), "last month");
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
    return ImmutableSortedSet.copyOf(
        orders("engine", Instant.EPOCH).stream()
            .map(
                order -> Instant.ofEpochMilli(Long.parseLong(order.substring(order.length() - 13))))
            .toList());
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
    var _ = standby.shell("cd %s && docker compose up --detach ib-gateway".formatted(HOME));
    EngineCluster.await(
        "the end of the standby's gateway",
        () -> standby.says("docker", "ps", "--quiet").isEmpty());
    EngineSights.expect(
        day.operatorOn(standby).types(0, FirstDay.LIMIT, "history").output(), "StraySession");
    return "it was stopped after %d logins".formatted(day.scene().logins() - logins);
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
    DebianHost from = leader();
    awaitNextCode();
    String dockerd = "$(systemctl show -P MainPID docker)";
    var _ = from.shell("kill -STOP " + dockerd);
    var _ = world().plumbing("cut_off", from.id(), "tunnel");
    // By then its lease has ended.
    Instant fenced = Instant.now().plus(world().sessionTimeout(from));
    awaitOrders(world().other(from), fenced);
    awaitOrders(world().other(from), Instant.now().plusSeconds(5));
    boolean engineRuns = from.succeeds("pgrep", "-f", "trader.cjs");
    if (!orders("engine-" + from.id(), fenced).isEmpty() || from.succeeds("sh", "-c", TOOL_RUNS)) {
      throw new LabException(
          "An order of %s has passed, or its gateway still runs".formatted(from.id()));
    }
    var _ = from.shell("kill -CONT " + dockerd);
    var _ = world().plumbing("heal", from.id());
    var _ = leader();
    return "its gateway was stopped without Docker; its engine "
        + (engineRuns ? "ran on, and placed nothing" : "too");
  }

  /** What the user has on each node. */
  private void prepare(DebianHost node) {
    Path home = node.disk(HOME + "/played");
    Path secrets = HostsSecrets.credentials(world());
    try {
      Files.createDirectories(home);
      for (String name :
          List.of("compose.yaml", "set-up.sh", "trader.cjs", "gateway.sh", "page.cjs")) {
        Files.write(
            home.resolve(name),
            Resources.toByteArray(Resources.getResource(KeptGateway.class, "trading/" + name)));
      }
      Files.writeString(
          home.resolveSibling(".env"),
          "NODE=%s\nNAME=%s\nPASSWORD=%sCODE=%s"
              .formatted(
                  node.id(),
                  LabCluster.USER,
                  Files.readString(secrets.resolve("live-password")),
                  Files.readString(secrets.resolve("live-totp"))));
      try (var packages =
          Files.newDirectoryStream(world().packages(), "understudy-runtime_*.deb")) {
        Files.copy(packages.iterator().next(), home.resolve("runtime.deb"));
      }
    } catch (IOException e) {
      throw new LabException("Cannot write " + home, e);
    }
    world().simulates("InstallIbGateway", home.resolve("tool").toString());
    var _ = node.shell("cd %s && chmod -R a+rX . && cd played && sh set-up.sh".formatted(HOME));
  }

  /** The tool does not know which one-time code was used last. */
  private static void awaitNextCode() {
    Waiting.pause(CODE_STEP.minusSeconds(Instant.now().getEpochSecond() % CODE_STEP.toSeconds()));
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

  private PageReader reader() {
    return new PageReader(day);
  }

  private HostsWorld world() {
    return day.scene().world();
  }
}
