package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.HOME;
import static io.understudy.lab.hosts.KeptGateway.require;

import io.understudy.lab.hosts.ProjectFigures.Column;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What the owner of a compose project waits for, for {@code ops/bench --only project}. The twin is
 * the first machine while it has no cluster. A large project has ten times the files, services,
 * image and history.
 */
record ProjectBench(KeptGateway stack, Column column) {
  static final String CURRENT = "external/bench";
  static final String FORMER = "external/former-bench";

  private static final Duration SETTLED = Duration.ofMinutes(10);
  private static final int ROUNDS = 3;

  /** Their lines fill the history, which keeps 200. */
  private static final int HALTS = 60;

  private static final String APPLY = "understudy cluster apply --yes";
  private static final String DEPLOY = "understudy cluster sync --deploy --yes";

  /** They follow the installation of the command line. */
  static Stream<HostStory> steps(String variant) {
    Stream<HostStory> former =
        Stream.of(
            step(FORMER + "/by-hand", "a stack trades", Column.FORMER, ProjectBench::begin),
            step(
                FORMER + "/setup",
                "the last release adopts it",
                Column.FORMER,
                ProjectBench::adopt),
            step(FORMER + "/grow", "it grows to three hosts", Column.FORMER, ProjectBench::grow),
            step(FORMER + "/idle", "its units at rest", Column.FORMER, ProjectBench::idle),
            step(FORMER + "/apply", "its apply", Column.FORMER, ProjectBench::applyUnchanged));
    Stream<HostStory> current =
        Stream.of(
            step("by-hand", "a stack trades", Column.TWIN, ProjectBench::begin),
            step("twin", "it restarts and deploys by itself", Column.TWIN, ProjectBench::twin),
            step("setup", "this version adopts it", Column.USUAL, ProjectBench::adopt),
            step("grow", "it grows to three hosts", Column.USUAL, ProjectBench::grow),
            step("switchovers", "planned takeovers", Column.USUAL, ProjectBench::switchovers),
            step("commands", "what changes no project", Column.USUAL, ProjectBench::commands),
            step("idle", "the units at rest", Column.USUAL, ProjectBench::idle),
            step("deploy", "sync, deployment and way back", Column.USUAL, ProjectBench::deploy),
            step("lost", "each node is lost once", Column.USUAL, ProjectBench::loseEachNode),
            step("large", "the same with a large project", Column.LARGE, ProjectBench::large),
            step("large-twin", "and without a cluster", Column.LARGE_TWIN, ProjectBench::leave),
            step("large-setup", "its adoption", Column.LARGE, ProjectBench::adopt),
            FirstDayStory.step(
                "first-day/" + CURRENT + "/figures", "the tables", ProjectBench::tables));
    return variant.equals(FORMER) ? former : current;
  }

  private static HostStory step(
      String name, String purpose, Column column, Consumer<ProjectBench> measuring) {
    return FirstDayStory.step(
        "first-day/" + (name.contains("/") ? name : CURRENT + "/" + name),
        purpose,
        day ->
            KeptGateway.tellWithStop(
                day,
                stack -> {
                  measuring.accept(new ProjectBench(stack, column));
                  return "";
                }));
  }

  private static ProjectFigures figures(HostsWorld world) {
    return new ProjectFigures(world.installation().root().resolve("target/lab/bench/project.tsv"));
  }

  private static String tables(FirstDay day) {
    HostsWorld world = day.scene().world();
    return "\n\n" + figures(world).tables(world.sessionTimeout(day.first())) + "\n";
  }

  private int rounds() {
    return column == Column.LARGE || column == Column.LARGE_TWIN ? 1 : ROUNDS;
  }

  private void repeat(Runnable round) {
    for (int i = 0; i < rounds(); i++) {
      round.run();
    }
  }

  // ---- without a cluster

  private void begin() {
    var _ =
        stack.byHand(
            TradingProject.PREINSTALLED, TradingProject.NUMBERS_IN_DB, TradingProject.FROM_GIT);
    for (DebianHost host : stack.world().hosts()) {
      var _ =
          host.shell(
              "echo '%s ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/bench".formatted(FirstDay.USER));
    }
    stack.project().edit("enlarge.sh", "200 10 0");
    stack.project().compose("up -d --build");
    stack.awaitOrders(first(), Instant.now());
  }

  private void twin() {
    repeat(takeovers()::restartTwin);
    DebianHost second = stack.world().other(first());
    String transfer =
        "docker save algo-trader-engine | gzip -1 | ssh -oStrictHostKeyChecking=accept-new %s sudo docker load"
            .formatted(second.publicAddress());
    // As a node has the former version's layers.
    var _ = types(transfer);
    repeat(() -> {
      changeTrader();
      time(ProjectFigures.DEPLOYMENT, "cd %s && docker compose up -d".formatted(HOME));
      time(ProjectFigures.TRANSFER, transfer);
    });
    var _ = second.says("docker", "image", "prune", "--all", "--force");
  }

  private void leave() {
    stack.leadOnFirst();
    KeptGateway.awaitNextCode();
    var _ = stack.day().types("understudy cluster remove");
    stack.awaitOrders(first(), Instant.now());
    var _ = types("mv %s ~/removed".formatted(FirstDay.FOLDER));
    twin();
  }

  // ---- with one

  private void adopt() {
    var _ = stack.day().types("cd ~/debs");
    timeWithAnswers("`setup`", "sudo understudy setup --import %s/compose.yaml".formatted(HOME));
    stack.awaitUnusedCode(first());
    var _ = types("understudy login --reason bench --yes");
    stack.awaitOrders(first(), Instant.now());
  }

  private void grow() {
    var _ = stack.day().types(Readme.in(stack.world().installation().root()).toThree().getFirst());
    timeWithAnswers("`apply` that adds two hosts", "understudy cluster apply");
    stack.awaitOrders(stack.leader(), Instant.now());
  }

  private void switchovers() {
    repeat(takeovers()::switchOver);
  }

  private void loseEachNode() {
    stack.world().nodes().forEach(_ -> takeovers().loseLeader());
  }

  private void applyUnchanged() {
    repeat(() -> time(ProjectFigures.UNCHANGED, APPLY));
  }

  private void commands() {
    applyUnchanged();
    var _ =
        types(
            "sed -i 's,^ *local: \\[,&\"%s/cache-%s\"\\, ,' %s"
                .formatted(HOME, column, FirstDay.CLUSTER_FILE));
    time("`apply` with a change that restarts nothing", APPLY);
    String operator = "/etc/understudy/operators/%1$s/%1$s".formatted(FirstDay.USER);
    String page =
        "curl -fsSk --cert %1$s.crt --key %1$s.key https://%2$s:7481/{,status.json,interruptions.json}"
            .formatted(operator, first().tunnelAddress());
    repeat(() -> {
      time("`status`", "understudy status");
      time("`halt`", "understudy halt --reason bench --yes");
      var _ = types("understudy unhalt --reason bench --yes");
      time("`interruptions`", "understudy interruptions");
      time("`history`", "understudy history --limit 200");
      time("`doctor`", "sudo understudy cluster doctor");
      time("the page with its data, by curl", page);
    });
  }

  /** From the standby. */
  private void deploy() {
    var _ = stack.switchover();
    repeat(() -> {
      changeTrader();
      time(ProjectFigures.DEPLOYMENT, DEPLOY);
    });
    changeTrader();
    time("`sync` of one changed service", "understudy cluster sync --yes");
    var _ = types(DEPLOY);
    time("`rollback`", "understudy cluster rollback --yes");
    var _ = types("cd %s && git checkout .".formatted(HOME));
  }

  private void large() {
    var _ = stack.switchover();
    stack.project().edit("enlarge.sh", "3600 90 36");
    stack.project().compose("build engine");
    var _ = types(DEPLOY);
    for (int i = 0; i < HALTS; i++) {
      var _ =
          types("understudy halt --reason bench --yes && understudy unhalt --reason bench --yes");
    }
    commands();
    deploy();
    switchovers();
    addCost("with an order each second");
  }

  private void idle() {
    Duration youngest =
        stack.world().nodes().stream()
            .map(node -> node.says("ps", "-o", "etimes=", node.property("understudyd", "MainPID")))
            .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
            .min(Duration::compareTo)
            .orElseThrow();
    DebianHost leader = stack.leader();
    Waiting.pause(youngest.compareTo(SETTLED) < 0 ? SETTLED.minus(youngest) : Duration.ZERO);
    addCost("with an order each second");
    var _ = leader.says("pkill", "-STOP", "-f", "trader[.]cjs");
    addCost("idle");
    var _ = leader.says("pkill", "-CONT", "-f", "trader[.]cjs");
    stack.awaitOrders(leader, Instant.now());
  }

  private void addCost(String load) {
    DebianHost leader = stack.leader();
    List<InstalledCost.Cost> costs =
        InstalledCost.ofAllUnits(List.of(leader, stack.world().other(leader)));
    for (int i = 0; i < costs.size(); i++) {
      String role = i == 0 ? "leader" : "standby";
      String row = load.equals("idle") ? "idle " + role : role + " " + load;
      figures(stack.world()).add(row + ": all units, % of a core", column, costs.get(i).percent());
      figures(stack.world())
          .add(row + ": all units, resident MB", column, (double) costs.get(i).rssMegabytes());
    }
  }

  // ---- as the owner

  private void changeTrader() {
    var _ =
        types(
            "cd %s && date +%%s%%N >trader/strategy && git -c user.name=owner -c user.email=owner@localhost commit -qam change"
                .formatted(HOME));
    stack.project().compose("build engine");
  }

  private void time(String row, String line) {
    figures(stack.world()).add(row, column, types(line));
  }

  private void timeWithAnswers(String row, String line) {
    Instant begun = Instant.now();
    var _ = stack.day().types(line);
    figures(stack.world()).add(row, column, Duration.between(begun, Instant.now()));
  }

  /** Without a terminal. Returns how long it took. */
  private Duration types(String line) {
    Finished finished =
        first().run(FirstDay.LIMIT, "runuser", "--login", FirstDay.USER, "-c", line);
    require(finished.exitCode() == 0, "`" + line + "` failed: " + finished.output());
    return finished.wall();
  }

  private ProjectTakeovers takeovers() {
    return new ProjectTakeovers(stack, figures(stack.world()), column);
  }

  private DebianHost first() {
    return stack.day().first();
  }
}
