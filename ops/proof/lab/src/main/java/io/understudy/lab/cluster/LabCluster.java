package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.Pace;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A whole cluster: a {@link LabWorld} with its nodes in it, and the command line. Closing ends the
 * nodes.
 */
public final class LabCluster implements AutoCloseable {
  public static final String NAME = "demo";
  public static final String GATEWAY = "live";
  public static final String USER = "demo-trader";
  public static final String ACCOUNT = "U7654321";

  private static final Duration LOGIN_LIMIT = Duration.ofMinutes(5);
  private static final Duration STATUS_LIMIT = Duration.ofSeconds(60);
  private static final Duration POLL_PAUSE = Duration.ofMillis(200);

  private final LabWorld world;
  private final Installation daemons;
  private final ImmutableMap<String, DeclaredEngine> engines;
  private final ImmutableList<LabNode> nodes;
  private final CommandLine commandLine;
  private final Differences differences;

  private LabCluster(LabWorld world, Installation daemons) {
    this.world = world;
    this.daemons = daemons;
    ImmutableList<LabNode.Endpoints> endpoints =
        world.settings().nodes().stream()
            .map(host -> LabNode.Endpoints.choose(host, settings().gateways()))
            .collect(ImmutableList.toImmutableList());
    this.commandLine =
        CommandLine.of(world.installation(), world.writeContexts(endpoints)).at(world.pace());
    this.engines =
        endpoints.stream()
            .filter(_ -> settings().owner() == LabSettings.Owner.DECIDES)
            .collect(
                ImmutableMap.toImmutableMap(
                    LabNode.Endpoints::id, own -> new DeclaredEngine(world, own)));
    this.nodes =
        endpoints.stream()
            .map(own -> startNode(own, endpoints))
            .collect(ImmutableList.toImmutableList());
    this.differences = Differences.of(world, nodes);
    nodes.forEach(LabNode::awaitReady);
  }

  /** The name of the gateway of that number, from 0. */
  public static String gateway(int index) {
    return index == 0 ? GATEWAY : GATEWAY + "-" + (index + 1);
  }

  /** The key of that gateway's section, in a cluster file and in a daemon's configuration. */
  static String section(int index) {
    return "gateways." + gateway(index);
  }

  /** The brokerage user of the gateway of that number, from 0. */
  public static String user(int index) {
    return index == 0 ? USER : USER + "-" + (index + 1);
  }

  /**
   * How the broker knows the program of the gateway of that number on a node. It takes programs of
   * one name for one, and so ends their sessions together.
   */
  public static String source(String node, int gateway) {
    return gateway == 0 ? node : node + "/" + gateway(gateway);
  }

  /** The node of a program that the broker knows by that name. */
  public static String nodeOf(String source) {
    return source.split("/", 2)[0];
  }

  /** Starts everything and waits until each part answers. */
  public static LabCluster start(
      LabProcesses processes, Installation installation, Path directory, LabSettings settings) {
    return start(processes, installation, installation, directory, settings);
  }

  /**
   * The same with daemons of another build than the rest. That build renders their configuration
   * and plays IBKR and its program, too: a former version may not cope with what this one knows of
   * them.
   */
  public static LabCluster start(
      LabProcesses processes,
      Installation installation,
      Installation daemons,
      Path directory,
      LabSettings settings) {
    return new LabCluster(
        LabWorld.start(processes, installation, daemons, directory, settings), daemons);
  }

  /** Only daemons and undertakers are of the other build, so it must accept today's settings. */
  public static LabCluster startWithDaemons(
      LabProcesses processes, Installation daemons, Path directory, LabSettings settings) {
    return new LabCluster(
        LabWorld.start(processes, Installation.find(), directory, settings), daemons);
  }

  public LabSettings settings() {
    return world.settings();
  }

  /** How this cluster differed from an installed one when it was started. */
  public Differences differences() {
    return differences;
  }

  /** How fast the machine was when the cluster was started. */
  public Pace pace() {
    return world.pace();
  }

  /** T, as the bundles have it, however slow the machine is. */
  public Duration sessionTimeout() {
    return world.sessionTimeout();
  }

  /** With {@link LabSettings.Windows#WEEKLY_NOW}. */
  public Instant weeklyWindowEnd() {
    return world.installed().weeklyWindowEnd();
  }

  public ZooKeeperEnsemble zookeeper() {
    return world.zookeeper();
  }

  /** The certificate that the daemon of a node shows to ZooKeeper. */
  public Identity coordinationIdentity(String node) {
    return world.coordinationIdentity(node);
  }

  public SimulatedBroker broker() {
    return world.broker();
  }

  public Path directory() {
    return world.directory();
  }

  /** The file of the trading engine's books, which all nodes read. */
  public Path expectedPositions() {
    return world.expectedPositions();
  }

  /** The file in which that node reads them. */
  public Path expectedPositions(LabNode node) {
    return world.expectedPositions(node.id());
  }

  /** The certificate of the cluster's authority. */
  public Path authority() {
    return world.identity(nodes.getFirst().id()).authority();
  }

  /** The alert rules in the bundle of that node. */
  public Path alertRules(LabNode node) {
    return world.installed().alertRules(node.id());
  }

  /** MiB that its unit allows a daemon without its gateways. */
  public int daemonMemory() {
    return world.installed().daemonMemory();
  }

  /** MiB that its unit allows a ZooKeeper server. */
  public int serverMemory() {
    return world.installed().serverMemory();
  }

  public LabProcesses processes() {
    return world.processes();
  }

  public LabSecrets secrets() {
    return world.secrets();
  }

  /** Opens the status pages of all nodes. */
  public Path viewerTokenFile() {
    return world.secrets().viewerTokenFile();
  }

  /** Opens that node's status page, and signs in as the operator. */
  public String signInLink(LabNode node) {
    return "https://" + node.endpoints().pageAddress() + "/#" + world.operator().pass();
  }

  /** The file from which {@code understudy cluster pass} makes the operator's pass. */
  public Path operatorKey() {
    return world.operator().key();
  }

  public CommandLine commandLine() {
    return commandLine;
  }

  public ImmutableList<LabNode> nodes() {
    return nodes;
  }

  public LabNode node(String id) {
    return nodes.stream()
        .filter(node -> node.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new LabException("There is no node " + id));
  }

  public LabNode other(LabNode node) {
    return nodes.stream().filter(each -> each != node).findFirst().orElseThrow();
  }

  /** With {@link LabSettings.Owner#DECIDES}. */
  public DeclaredEngine engine(LabNode node) {
    return Objects.requireNonNull(engines.get(node.id()));
  }

  /** The pids of the units of root's agents on that node. They outlive its daemon. */
  public ImmutableList<Long> agents(LabNode node) {
    return Stream.concat(
            node.agent().map(GatewayAgent::pid).stream(),
            Stream.ofNullable(engines.get(node.id())).map(DeclaredEngine::agentPid))
        .collect(ImmutableList.toImmutableList());
  }

  /** Starts what a node's host has besides daemon and ZooKeeper server, after a power cut. */
  public void boot(LabNode node) {
    node.agent().ifPresent(GatewayAgent::boot);
    Optional.ofNullable(engines.get(node.id())).ifPresent(DeclaredEngine::boot);
  }

  @Override
  public void close() {
    // Nodes first and in peace, so that they can log out.
    nodes.forEach(node -> {
      if (node.daemon().isAlive()) {
        var _ = node.stop();
      }
      node.agent().ifPresent(GatewayAgent::close);
    });
    engines.values().forEach(DeclaredEngine::close);
  }

  /**
   * Types the first `login` of each gateway that waits for one, and returns when it was accepted.
   */
  public void logIn() {
    if (!Waiting.until(LOGIN_LIMIT, POLL_PAUSE, this::orderedLogins)) {
      throw new LabException("No node was elected that could log in");
    }
  }

  private boolean orderedLogins() {
    ImmutableList<ClusterView.Standing> gateways =
        ClusterView.standings(commandLine.run(STATUS_LIMIT, "status", "-o", "json").output());
    gateways.stream()
        .filter(gateway -> gateway.elected() && gateway.loggedOut())
        .forEach(gateway -> {
          var _ =
              commandLine.run(
                  STATUS_LIMIT,
                  "--gateway",
                  gateway.id(),
                  "login",
                  "--no-wait",
                  "--reason",
                  "first day",
                  "--yes");
        });
    return !gateways.isEmpty()
        && gateways.stream().allMatch(gateway -> gateway.elected() && !gateway.loggedOut());
  }

  private LabNode startNode(LabNode.Endpoints endpoints, ImmutableList<LabNode.Endpoints> all) {
    LabNode node = launchNode(endpoints, all);
    if (settings().start() == LabSettings.Start.FIRST_LEADS
        && endpoints.host().equals(settings().nodes().getFirst())) {
      node.awaitReady();
      logIn();
      node.awaitServing();
    }
    return node;
  }

  private LabNode launchNode(LabNode.Endpoints endpoints, ImmutableList<LabNode.Endpoints> all) {
    Path config =
        PrivateFiles.write(
            world.home(endpoints.id()).resolve("understudyd.yaml"),
            NodeConfigFile.of(world, NAME, endpoints, all));
    Optional<GatewayAgent> agent =
        settings().drivers().contains(Driver.EXTERNAL)
            ? Optional.of(GatewayAgent.start(world, endpoints))
            : Optional.empty();
    return LabNode.start(
        agent,
        world.processes(),
        daemons,
        endpoints,
        world.home(endpoints.id()).resolve("understudyd.log"),
        config,
        PlayedWatchdog.launcher(world, endpoints.id()),
        LabWorld.stateDirectory(world.directory(), endpoints.id(), NAME),
        settings().daemonOptions().getOrDefault(endpoints.id(), ImmutableList.of()));
  }
}
