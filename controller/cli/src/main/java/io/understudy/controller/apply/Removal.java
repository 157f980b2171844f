package io.understudy.controller.apply;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.protobuf.util.Timestamps;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.bundle.cluster.StateCopies;
import io.understudy.bundle.cluster.TradingEngine;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.ManifestJson;
import io.understudy.bundle.foreign.HostTools;
import io.understudy.controller.apply.RemovalRecord.Entry;
import io.understudy.controller.apply.RemovalRecord.Stage;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Pause;
import io.understudy.controller.output.ProjectWarning;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.v1.Cluster;
import io.understudy.v1.EngineSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One run of {@code cluster remove}, as {@link RemovalRules} allows it. The bundles' {@code
 * remove.sh} has the steps, and each can be repeated.
 */
public final class Removal {
  private static final int WAIT_SECONDS_MAX = 300;
  private static final String REVISIONS = "/etc/understudy/revisions";
  private static final String NO_START = "you gave --no-start";
  private static final String UNTOUCHED = "your containers were never stopped";

  private final ClusterFile cluster;
  private final String home;
  private final Map<String, Shell> shells;
  private final RemovalRecord record;
  private final Control control;
  private final Consumer<String> progress;
  private final RemovalLeftovers leftovers;
  private boolean noStart;

  /**
   * Prepares a run.
   *
   * @param home the node that gets the state, and runs the project afterwards
   * @param shells of that node, and of the other hosts that can be reached
   */
  public Removal(
      ClusterFile cluster,
      String home,
      Map<String, Shell> shells,
      RemovalRecord record,
      Control control,
      Consumer<String> progress) {
    this.cluster = cluster;
    this.home = home;
    this.shells = shells;
    this.record = record;
    this.control = control;
    this.progress = progress;
    this.leftovers = new RemovalLeftovers(cluster, home, control);
  }

  /** Leaves the project stopped, also in the runs that continue this one. */
  public void startNothing() {
    noStart = true;
  }

  /** Refuses a run that could not end. It only sends the bundles, to folders that disappear. */
  public List<String> plan(Path bundles) throws IOException {
    for (String host : hosts()) {
      requireKnown(host, bundles);
    }
    for (String host : Sets.union(Set.of(home), Set.copyOf(hosts()))) {
      require(host, Target.sendBundle(shell(host), bundles, host));
    }
    Cluster status = status();
    if (status.getGatewaysList().stream()
            .filter(each -> Rules.cell(home, each).getEngine().hasFolders())
            .count()
        > withState().size()) {
      throw Failure.usage(
          "Nothing was changed, because an engine has state that the cluster file does not name: put engine.state back.");
    }
    List<String> plan = new ArrayList<>();
    boolean settled = isSettled(status);
    if (!settled) {
      for (TradingEngine engine : withState()) {
        Optional<String> obstacle =
            RemovalRules.obstacle(home, nodes().size(), Rules.gateway(engine.gateway(), status));
        if (obstacle.isPresent()) {
          throw Failure.usage(
              "Nothing was changed, because the newest state of %s cannot be brought here: %s. Let the engine run on %s first; `understudy status` says how."
                  .formatted(engine.gateway(), obstacle.get(), home));
        }
      }
      plan.add(
          "log out: no order passes through the cluster from then on"
              + (withState().isEmpty() ? "" : "; bring the engine's newest state to " + home));
    }
    (settled ? record.every(Stage.NOTE).stream() : leftovers.orderIds(status)).forEach(plan::add);
    hosts()
        .forEach(host ->
            plan.add(host + ": remove services, tunnel and firewall rules; keep data and secrets"));
    for (String node : nodes().stream().filter(hosts()::contains).toList()) {
      plan.addAll(
          leftovers.on(
              node,
              words ->
                  shell(node).run(step(node, words.getFirst(), words.subList(1, words.size())))));
    }
    List<String> held = settled ? recordedHolds(ordered(status)) : foreseenHolds(status);
    if (held.isEmpty()) {
      requireStartable();
      plan.add(home + ": start your project as it ran before");
      status.getGatewaysList().stream()
          .flatMap(each -> ProjectWarning.of(each).stream())
          .forEach(difference ->
              plan.add("Warning: that is the version of " + home + ", and " + difference));
    } else {
      plan.add(home + ": start nothing, because " + String.join(", and ", held));
    }
    return plan;
  }

  private void requireStartable() {
    Shell.Reply reply = shell(home).run(step(home, "startable", agents()));
    if (reply.status() != 0) {
      throw Failure.usage(
          "Nothing was changed, because %s cannot start your project. %s. Fix that, or copy the project with `understudy cluster sync --from NODE`. Or add --no-start to remove the cluster and leave the project stopped."
              .formatted(home, reply.lastLine().replaceFirst("\\.$", "")));
    }
  }

  /** After {@link #settle}: removes the cluster, and returns what its owner has to know. */
  public List<String> uninstall() throws IOException {
    if (noStart) {
      record.add(List.of(Stage.HELD.with(NO_START)));
    }
    for (String host : hosts()) {
      if (!record.every(Stage.STOPPED).contains(host)) {
        // An operator may halt for as long as a daemon answers.
        record.add(ordered(status()).map(Stage.HELD::with).toList());
        run(host, "stop", List.of());
        record.add(List.of(Stage.STOPPED.with(host)));
      }
    }
    for (String host : hosts()) {
      progress.accept(host + ": uninstalling");
      // This command may run from those packages, and again.
      boolean keeps =
          host.equals(home) || cluster.voters().stream().map(Host::id).noneMatch(host::equals);
      run(host, "uninstall", keeps ? List.of("--keep-packages") : List.of());
      record.add(List.of(Stage.REMOVED.with(host)));
    }
    List<String> report = new ArrayList<>(List.of(start()));
    report.addAll(record.every(Stage.NOTE));
    cluster.hosts().keySet().stream()
        .filter(host -> !record.removed(host))
        .forEach(host ->
            report.add(
                host
                    + " was not reached: run this command again when it is, or remove its files there."));
    report.add(
        "What remains on the hosts: your files, volumes and containers; records, keys and state that was set aside, in /var/lib/understudy-removed; secrets in /etc/understudy; IBKR's programs, Debian's packages and the users understudy*. On the other nodes, no container of the project starts by itself.");
    report.add(
        "Here, the cluster's folder and the packages remain too: `sudo apt-get remove understudy-runtime` removes those.");
    return report;
  }

  /** An outdated folder may lack the node that has the newest state. */
  private void requireKnown(String host, Path bundles) throws IOException {
    HostTools there = shell(host).tools();
    if (there
        .output("cat", HostManifest.TARGET)
        .filter(text -> !ManifestJson.describes(text, cluster.name(), host))
        .isPresent()) {
      throw Failure.usage(
          "Nothing was changed, because ssh leads to another machine than "
              + host
              + ": name it with --ssh.");
    }
    Optional<String> revision = there.output("tail", "-n1", REVISIONS);
    if (revision.isPresent()
        && !Files.readAllLines(bundles.resolve(host + "/files" + REVISIONS))
            .contains(revision.get())) {
      throw Failure.usage(
          "Nothing was changed, because "
              + host
              + " has changes that this folder lacks. Use the folder that was applied last, or rebuild it with `understudy cluster recover`.");
    }
  }

  /**
   * Ends when all is logged out, and the newest state is at home.
   *
   * @param logOut logs a gateway out under a request id
   */
  public void settle(BiConsumer<String, String> logOut, Pause pause)
      throws IOException, InterruptedException {
    Cluster status = status();
    if (isSettled(status)) {
      return;
    }
    record.forget();
    status.getGatewaysList().stream()
        .filter(each -> !each.getDirectives().getLoggedOut())
        .forEach(each -> logOut.accept(each.getId(), RemovalRules.REQUEST + UUID.randomUUID()));
    Set<EngineSnapshot> placed = new HashSet<>();
    List<TradingEngine> engines = nodes().size() == 1 ? List.of() : withState();
    int gateways = status.getGatewaysCount();
    for (int seconds = 0;
        status.getGatewaysCount() < gateways || !hasArrived(engines, status, placed);
        seconds++) {
      if (seconds == WAIT_SECONDS_MAX) {
        throw stopped(
            home,
            "the logout has not ended, or the newest state has not arrived, so nothing was uninstalled. `understudy status` says why, and `understudy login` trades on");
      }
      pause.take(Duration.ofSeconds(1));
      status = status();
    }
    List<Entry> entries = new ArrayList<>(List.of(Stage.SETTLED.with(RemovalRules.mark(status))));
    if (isUntouched(status)) {
      entries.add(Stage.UNTOUCHED.with(""));
    } else {
      forbidden(status).forEach(why -> entries.add(Stage.HELD.with(why)));
    }
    leftovers.orderIds(status).forEach(ids -> entries.add(Stage.NOTE.with(ids)));
    record.add(entries);
  }

  /** Puts a last copy in place when it has come. */
  private boolean hasArrived(
      List<TradingEngine> engines, Cluster status, Set<EngineSnapshot> placed) {
    boolean rests = status.getGatewaysList().stream().allMatch(RemovalRules::rests);
    List<TradingEngine> awaited =
        engines.stream()
            .filter(engine -> !RemovalRules.hasState(home, Rules.gateway(engine.gateway(), status)))
            .toList();
    for (TradingEngine engine : awaited) {
      RemovalRules.lastCopy(home, Rules.gateway(engine.gateway(), status))
          .filter(copy -> rests && placed.add(copy))
          .ifPresent(copy -> {
            progress.accept(
                home + ": putting the newest state in place, and setting its own aside");
            run(
                home,
                "place",
                List.of(
                    engine.stateSocket(),
                    "" + copy.getEpoch(),
                    "" + copy.getSequence(),
                    "" + Timestamps.toMillis(copy.getBegunAt())));
          });
    }
    return rests && awaited.isEmpty();
  }

  private String start() throws IOException {
    List<String> held = recordedHolds(Stream.empty());
    if (record.has(Stage.UNTOUCHED) || record.has(Stage.STARTED)) {
      return "Nothing was started, because " + held.getFirst() + ".";
    }
    Set<String> commands = new LinkedHashSet<>();
    List<String> units = new ArrayList<>();
    for (OwnGateway own : cluster.ownGateways()) {
      Optional<TradingEngine> engine = engineOf(own);
      units.addAll(own.units());
      engine.ifPresent(each -> units.addAll(each.units()));
      Stream.concat(own.compose().stream(), engine.flatMap(TradingEngine::compose).stream())
          .forEach(file ->
              commands.add(
                  "`cd %s && sudo %s compose up -d --force-recreate`"
                      .formatted(
                          Path.of(file).getParent(),
                          String.join(
                              " ",
                              Iterables.concat(
                                  own.compose().equals(Optional.of(file))
                                      ? own.composeVariables()
                                      : List.of(),
                                  List.of("docker"))))));
    }
    String enable = "`sudo systemctl enable --now " + String.join(" ", units) + "`";
    if (!held.isEmpty()) {
      commands.addAll(units.isEmpty() ? List.of() : List.of(enable));
      return "Nothing was started, because %s. When it shall trade, %s."
          .formatted(
              String.join(", and ", held),
              commands.isEmpty()
                  ? "start a gateway of your own, and connect your engine to it"
                  : "type on " + home + ": " + String.join(", then ", commands));
    }
    run(home, "start", agents());
    record.add(List.of(Stage.STARTED.with("")));
    return "Your project was started on "
        + home
        + "."
        + (units.isEmpty() ? "" : " For the next boot, type " + enable + ".");
  }

  private Optional<TradingEngine> engineOf(OwnGateway own) {
    return requireNonNull(cluster.gateways().get(own.gateway())).engine();
  }

  /** Those that run the owner's project; a gateway's comes before that of its engine. */
  private List<String> agents() {
    List<String> agents = new ArrayList<>();
    for (OwnGateway own : cluster.ownGateways()) {
      agents.add(own.agent());
      engineOf(own).ifPresent(engine -> agents.add(engine.gateway()));
    }
    return agents;
  }

  /** Before its first login, the cluster leaves the owner's containers alone. */
  private boolean isUntouched(Cluster status) {
    return !cluster.ownGateways().isEmpty()
        && status.getGatewaysList().stream().allMatch(each -> each.getEpoch() == 0)
        && cluster.ownGateways().stream()
            .allMatch(own ->
                shell(home).run("test -e " + GatewayKeys.UNADOPTED + own.gateway()).status() == 0);
  }

  private List<String> forbidden(Cluster status) {
    if (cluster.ownGateways().isEmpty()) {
      return List.of("the gateway was the cluster's own");
    }
    if (status.getGatewaysCount() == 0) {
      return List.of("no node says whether trading is halted");
    }
    return Stream.concat(
            ordered(status),
            status.getGatewaysList().stream()
                .filter(each ->
                    nodes().size() > 1
                        && each.getCellsList().stream()
                            .anyMatch(cell -> !cell.getEngine().getUndeclared().isEmpty()))
                .map(each ->
                    each.getId()
                        + " can write to a place that the cluster file does not name, so another node may have newer files"))
        .toList();
  }

  private static Stream<String> ordered(Cluster status) {
    return status.getGatewaysList().stream().flatMap(each -> RemovalRules.forbidden(each).stream());
  }

  /** Why nothing will start, before the record says so. */
  private List<String> foreseenHolds(Cluster status) {
    return isUntouched(status) ? List.of(UNTOUCHED) : holds(forbidden(status).stream());
  }

  /** Why nothing starts, by the record and by what was ordered since. */
  private List<String> recordedHolds(Stream<String> ordered) {
    if (record.has(Stage.UNTOUCHED)) {
      return List.of(UNTOUCHED);
    }
    if (record.has(Stage.STARTED)) {
      return List.of("an earlier run has started your project");
    }
    return holds(Stream.concat(record.every(Stage.HELD).stream(), ordered));
  }

  /** Adds the reasons that this run has of its own. */
  private List<String> holds(Stream<String> forbidden) {
    Set<String> holds = new LinkedHashSet<>(forbidden.toList());
    if (noStart) {
      holds.add(NO_START);
    }
    cluster.nodes().stream()
        .map(Host::id)
        .filter(node -> !shells.containsKey(node) && !record.removed(node))
        .forEach(node -> holds.add(node + " could still log in"));
    return List.copyOf(holds);
  }

  /** Without those that the file names, and that were never installed. */
  private List<String> nodes() {
    return cluster.nodes().stream()
        .map(Host::id)
        .filter(node ->
            node.equals(home)
                || !shells.containsKey(node)
                || shell(node).run("test -d /etc/understudy").status() != 1)
        .toList();
  }

  /** Those that are left, with the home last. */
  private List<String> hosts() {
    return shells.keySet().stream()
        .filter(host -> !record.removed(host))
        .sorted(Comparator.comparing(home::equals))
        .toList();
  }

  private List<TradingEngine> withState() {
    return StateCopies.engines(cluster);
  }

  /** A daemon that is only silent may have traded since the record was written. */
  private boolean isSettled(Cluster status) {
    return record.begun()
        && (status.getGatewaysCount() == 0
            ? shell(home).run("! systemctl is-enabled --quiet understudyd.service").status() == 0
            : record.every(Stage.SETTLED).contains(RemovalRules.mark(status)));
  }

  /** Without gateways unless a node with a quorum answers. */
  private Cluster status() {
    return Optional.of(control.statusIfAny())
        .filter(status -> !status.getStale())
        .orElse(Cluster.getDefaultInstance());
  }

  private Shell shell(String host) {
    return requireNonNull(shells.get(host));
  }

  private static String step(String host, String verb, List<String> arguments) {
    return "bash %s/%s/remove.sh %s %s"
        .formatted(Shell.PRIVATE, host, verb, Shell.words(arguments));
  }

  private void run(String host, String verb, List<String> arguments) {
    require(host, shell(host).run(step(host, verb, arguments), Shell.LONG, _ -> {}, _ -> {}));
  }

  private static void require(String host, Shell.Reply reply) {
    if (reply.status() != 0) {
      throw stopped(host, reply.lastLine());
    }
  }

  private static Failure stopped(String host, String why) {
    return new Failure(
        ExitCode.DEGRADED,
        "REMOVAL_STOPPED",
        "Stopped at %s: %s. `understudy cluster remove` continues from here.".formatted(host, why));
  }
}
