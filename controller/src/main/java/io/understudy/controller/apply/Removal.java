package io.understudy.controller.apply;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.protobuf.util.Timestamps;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.bundle.cluster.StateCopies;
import io.understudy.bundle.cluster.TradingEngine;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.foreign.HostTools;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Pause;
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
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One run of {@code cluster remove}, as {@link RemovalRules} allows it. Each step can be repeated.
 */
public final class Removal {
  private static final int WAIT_SECONDS_MAX = 300;
  private static final String UNTOUCHED = "your containers were never stopped";
  private static final String STARTED = "an earlier run has started your project";
  private static final String REVISIONS = "/etc/understudy/revisions";

  /** Every Debian has this part of Perl, and the copier of a released version knows the request. */
  private static final String PLACE =
      """
      perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new(shift) or die "the copier does not answer\\n";
        print $s "place @ARGV\\n"; while (<$s>) { exit if /^end/; die $_ if /^error/ } exit 1' \
      """;

  /** An agent's stop also takes the restart policies away. */
  private static final String STOP =
      """
      [ ! -e /etc/systemd/system/understudyd.service ] || systemctl disable --quiet --now understudyd.service || exit
      for conf in /etc/understudy/engine-*.conf; do
        [ -e "$conf" ] || continue
        name=${conf##*/engine-}
        [ -z "$(sed -n 's/^compose=//p' "$conf")" ] || command -v docker podman >/dev/null || continue
        said=$(/etc/understudy/engine-agent.sh "${name%.conf}" serve <<<stop)
        [[ $said == ok* ]] || { echo "${name%.conf}: $said"; exit 1; }
      done
      """;

  /**
   * A host that was never installed may have a tunnel of its own with our name. A later cluster
   * must not take the records and copies for its own.
   */
  private static final String UNINSTALL =
      """

      [[ -d /etc/understudy || -d /var/lib/understudy-zookeeper ]] || exit 0
      bash "$1/uninstall.sh" "${@:2}" || exit
      kept=/var/lib/understudy-removed/$(date +%F-%H%M%S)
      for folder in /var/lib/understudy{,-state,-folder,-zookeeper}; do
        [ ! -e "$folder" ] || { install -d -m 700 "$kept" && mv "$folder" "$kept"; } || exit
      done
      """;

  private final ClusterFile cluster;
  private final String home;
  private final Map<String, Shell> shells;
  private final RemovalRecord record;
  private final Control control;
  private final Consumer<String> progress;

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
  }

  /** Refuses a run that could not end. */
  public List<String> plan(Path bundles) throws IOException {
    for (String host : hosts()) {
      requireKnown(host, bundles);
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
    if (!isSettled(status)) {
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
    hosts()
        .forEach(host ->
            plan.add(host + ": remove services, tunnel and firewall rules; keep data and secrets"));
    List<String> held =
        held(
            isSettled(status)
                ? Stream.concat(record.every("held").stream(), ordered(status)).toList()
                : forbidden(status));
    plan.add(
        home
            + ": "
            + (held.isEmpty()
                ? "start your project as it ran before"
                : "start nothing, because " + String.join(", and ", held)));
    return plan;
  }

  /** After {@link #settle}: removes the cluster, and returns what its owner has to know. */
  public List<String> uninstall(Path bundles) throws IOException {
    for (String host : hosts()) {
      if (!record.every("stopped").contains(host)) {
        // An operator may halt for as long as a daemon answers.
        record.add(ordered(status()).map("held "::concat).toList());
        run(host, STOP);
        record.add(List.of("stopped " + host));
      }
    }
    shells.forEach((host, shell) -> require(host, Target.sendBundle(shell, bundles, host)));
    for (String host : hosts()) {
      progress.accept(host + ": uninstalling");
      // This command may run from those packages, and again.
      boolean keeps =
          host.equals(home) || cluster.voters().stream().map(Host::id).noneMatch(host::equals);
      run(
          host,
          "set -- " + Shell.PRIVATE + "/" + host + (keeps ? " --keep-packages" : "") + UNINSTALL);
      cluster.ownGateways().stream()
          .flatMap(own -> own.bridge().stream())
          .forEach(bridge -> run(host, "docker network rm " + bridge + " || true"));
      record.add(List.of("removed " + host));
    }
    List<String> report = new ArrayList<>(List.of(start()));
    report.addAll(record.every("note"));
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
        .filter(text -> !text.contains("\n  \"host\" : \"" + host + '"'))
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
    List<String> lines = new ArrayList<>(List.of("settled " + RemovalRules.mark(status)));
    forbidden(status).forEach(why -> lines.add("held " + why));
    for (String id :
        Maps.filterValues(cluster.gateways(), each -> each.driver().speaksTws()).keySet()) {
      Map<Integer, Integer> used = new TreeMap<>();
      status
          .getNodesList()
          .forEach(node ->
              control
                  .statusOn(node.getId())
                  .ifPresent(own -> used.putAll(Rules.gateway(id, own).getUsedOrderIdsMap())));
      lines.add(
          "note Order ids of %s: %s. A gateway may offer lower ones, so let your program go on above them."
              .formatted(
                  id,
                  used.isEmpty()
                      ? "no node knows of any since its start; see the orders at IBKR"
                      : used.entrySet().stream()
                          .map(each ->
                              "client %d up to %d".formatted(each.getKey(), each.getValue()))
                          .collect(joining(", "))));
    }
    record.add(lines);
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
                PLACE
                    + "%s %d %d %d"
                        .formatted(
                            engine.stateSocket(),
                            copy.getEpoch(),
                            copy.getSequence(),
                            Timestamps.toMillis(copy.getBegunAt())));
          });
    }
    return rests && awaited.isEmpty();
  }

  private String start() throws IOException {
    List<String> held = held(record.every("held"));
    if (held.contains(UNTOUCHED) || held.contains(STARTED)) {
      return "Nothing was started, because " + held.getFirst() + ".";
    }
    List<String> agents = new ArrayList<>();
    Set<String> commands = new LinkedHashSet<>();
    List<String> units = new ArrayList<>();
    for (OwnGateway own : cluster.ownGateways()) {
      Optional<TradingEngine> engine =
          requireNonNull(cluster.gateways().get(own.gateway())).engine();
      agents.add(own.agent());
      units.addAll(own.units());
      engine.ifPresent(each -> {
        agents.add(each.gateway());
        units.addAll(each.units());
      });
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
    agents.forEach(agent ->
        run(
            home,
            "bash %s/%s/files%s %s restore"
                .formatted(Shell.PRIVATE, home, HostManifest.ENGINE_AGENT, agent)));
    record.add(List.of("held " + STARTED));
    return "Your project was started on "
        + home
        + "."
        + (units.isEmpty() ? "" : " For the next boot, type " + enable + ".");
  }

  private List<String> forbidden(Cluster status) {
    if (cluster.ownGateways().isEmpty()) {
      return List.of("the gateway was the cluster's own");
    }
    if (status.getGatewaysList().stream().allMatch(each -> each.getEpoch() == 0)
        && cluster.ownGateways().stream()
            .allMatch(own ->
                shell(home).run("test -e " + GatewayKeys.UNADOPTED + own.gateway()).status()
                    == 0)) {
      return List.of(UNTOUCHED);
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
                    each.getId() + " has no engine.state, so another node may have newer files"))
        .toList();
  }

  private static Stream<String> ordered(Cluster status) {
    return status.getGatewaysList().stream().flatMap(each -> RemovalRules.forbidden(each).stream());
  }

  private List<String> held(List<String> forbidden) {
    return Stream.concat(
            forbidden.stream(),
            cluster.nodes().stream()
                .map(Host::id)
                .filter(node -> !shells.containsKey(node) && !record.removed(node))
                .map(node -> node + " could still log in"))
        .distinct()
        .toList();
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
            : record.every("settled").contains(RemovalRules.mark(status)));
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

  private void run(String host, String script) {
    require(host, shell(host).run(script, Shell.LONG, _ -> {}, _ -> {}));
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
