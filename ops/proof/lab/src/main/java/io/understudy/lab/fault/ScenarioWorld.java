package io.understudy.lab.fault;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.understudy.lab.cluster.ClusterView;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.cluster.LabWorld;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabDirectory;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Signals;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.TradingClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * One cluster on the hosts of the network, for one run of one scenario: supervised daemons, small
 * disks, an operator, and a trading client at each relay, both on the operator's host. The primary
 * leads and serves when the constructor returns, and the standby is ready. Closing ends all.
 */
final class ScenarioWorld implements AutoCloseable {
  private static final ImmutableSet<String> NODES =
      ImmutableSet.of(LabNetwork.PRIMARY, LabNetwork.STANDBY);
  private static final Duration LOOK_PAUSE = Duration.ofMillis(200);

  /** Often enough to meet each moment that matters; each request passes four programs. */
  private static final Duration CLIENTS_PAUSE = Duration.ofMillis(25);

  private static final Duration QUIET = Duration.ofSeconds(1);
  private static final String DISK_SIZE = "size=32m,mode=700";

  private final LabNetwork network;
  private final ImmutableList<Path> disks;
  private final ImmutableMap<String, StandInTunnels> tunnels;
  private final LabCluster cluster;
  private final ImmutableMap<String, Supervisor> supervisors;
  private final ImmutableList<TradingClients> clients;
  private final Operator operator;
  private final Map<String, Long> frozenAt = new ConcurrentHashMap<>();

  ScenarioWorld(
      Scenario scenario, LabNetwork network, LabProcesses processes, LabDirectory directory) {
    this.network = network;
    LabSettings settings = settings(scenario, network, directory.path());
    this.disks =
        settings.nodes().stream()
            .map(host -> LabWorld.stateDirectory(directory.path(), host.name(), LabCluster.NAME))
            .collect(ImmutableList.toImmutableList());
    disks.forEach(disk -> {
      PrivateFiles.directory(disk);
      var _ =
          Finished.outputOf(
              List.of("mount", "-t", "tmpfs", "-o", DISK_SIZE, "tmpfs", disk.toString()));
    });
    this.tunnels =
        Maps.toMap(
            NODES,
            host ->
                StandInTunnels.answer(
                    LabWorld.tunnelSocket(directory.path(), host), network, host));
    this.cluster = LabCluster.start(processes, Installation.find(), directory.path(), settings);
    this.operator = new Operator(cluster.commandLine(), Narrator.silent());
    this.clients =
        IntStream.range(0, settings.gateways())
            .mapToObj(gateway -> TradingClients.start(cluster, gateway, CLIENTS_PAUSE))
            .collect(ImmutableList.toImmutableList());
    var _ = awaitService();
    this.supervisors =
        cluster.nodes().stream().collect(ImmutableMap.toImmutableMap(LabNode::id, this::supervise));
  }

  private static LabSettings settings(Scenario scenario, LabNetwork network, Path directory) {
    return new LabSettings(
        ImmutableList.of(network.host(LabNetwork.PRIMARY), network.host(LabNetwork.STANDBY)),
        network.host(LabNetwork.WITNESS),
        network.host(LabNetwork.BROKER),
        LabSettings.SecondFactor.TOTP,
        Optional.of(scenario.sessionTimeout()),
        scenario.timing(),
        Optional.of(scenario.ensembleLeader()),
        scenario.reach(),
        LabSettings.Start.FIRST_LEADS,
        scenario.drivers(),
        LabSettings.DrillMeans.ALL,
        LabSettings.Shortcuts.ALL,
        scenario.switchedOn(),
        scenario.stepsClocks() ? clocks(directory) : ImmutableMap.of());
  }

  private static ImmutableMap<String, ImmutableList<String>> clocks(Path directory) {
    return Maps.toMap(NODES, node -> ImmutableList.of(ClockAgent.option(clock(directory, node))));
  }

  private static Path clock(Path directory, String node) {
    return directory.resolve("clock-" + node);
  }

  LabNetwork network() {
    return network;
  }

  LabCluster cluster() {
    return cluster;
  }

  /** Those of the first gateway. */
  TradingClients clients() {
    return clients.getFirst();
  }

  /** Those of each gateway, in order. */
  ImmutableList<TradingClients> allClients() {
    return clients;
  }

  Operator operator() {
    return operator;
  }

  /** How often the daemon on that host had its tunnel cut. */
  int cuts(String host) {
    return Objects.requireNonNull(tunnels.get(host)).cuts();
  }

  LabNode node(String host) {
    return cluster.node(host);
  }

  Path disk(String host) {
    return LabWorld.stateDirectory(cluster.directory(), host, LabCluster.NAME);
  }

  /** The wall clock of the daemon on that host is that many seconds fast, or slow. */
  void stepClock(String host, long seconds) {
    ClockAgent.step(clock(cluster.directory(), node(host).id()), seconds);
  }

  /** The daemon on that host, its gateway program, or both, as far as they live. */
  ImmutableList<Long> pids(String host, boolean daemon, boolean gateway) {
    long own = node(host).daemon().pid();
    return group(host).stream()
        .filter(pid -> pid == own ? daemon : gateway && isGateway(pid))
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * What stands for the daemon's control group: every process on its host but those that the lab
   * itself started there, such as the ZooKeeper server. The gateway leads a session of its own.
   */
  private ImmutableList<Long> group(String host) {
    long daemon = node(host).daemon().pid();
    ImmutableSet<Long> started = cluster.processes().pids();
    return network.processes(host).stream()
        .filter(LabProcess::acts)
        .map(ProcessHandle::pid)
        .filter(pid -> pid == daemon || !started.contains(pid))
        .collect(ImmutableList.toImmutableList());
  }

  /** Stops processes of that host, and takes the time. */
  void freeze(String host, ImmutableList<Long> pids) {
    Signals.send("STOP", pids);
    frozenAt.put(host, System.nanoTime());
  }

  /** When processes of that host were stopped the last time, by {@link System#nanoTime}. */
  Optional<Long> frozenAt(String host) {
    return Optional.ofNullable(frozenAt.get(host));
  }

  /** Nothing starts the daemon on that host when it ends, nor ends what it has started. */
  void stopSupervisor(String host) {
    supervisor(host).powerOff();
  }

  void startSupervisor(String host) {
    supervisor(host).powerOn();
  }

  void powerOff(String host) {
    supervisor(host).powerOff();
    network.unplug(host);
    Signals.send("KILL", network.processes(host).stream().map(ProcessHandle::pid).toList());
    PrivateFiles.write(
        cluster.directory().resolve("connections-of-" + host), network.dropConnections(host));
  }

  void powerOn(String host) {
    network.plugIn(host);
    cluster.zookeeper().restart(host);
    supervisor(host).powerOn();
  }

  /** Waits until one node serves and the other could take over; returns the one that serves. */
  LabNode awaitService() {
    awaitLeader();
    var _ =
        Waiting.until(
            Waiting.PATIENCE,
            LOOK_PAUSE,
            () -> cluster.nodes().stream().allMatch(node -> node.answers("/readyz")));
    ClusterView view =
        operator.waits(
            Waiting.PATIENCE,
            "A leader that serves with a standby that is ready",
            each ->
                each.leader().filter(each::serves).isPresent()
                    && cluster.nodes().stream().anyMatch(node -> each.standsBy(node.id())));
    return node(view.leader().orElseThrow());
  }

  /**
   * Waits until a node says by plain HTTP that it serves. The command line, which has the last
   * word, is a JVM of its own each time that it is asked.
   */
  void awaitLeader() {
    var _ =
        Waiting.until(
            Waiting.PATIENCE,
            LOOK_PAUSE,
            () ->
                cluster.nodes().stream()
                    .anyMatch(node -> node.answers("/leader/" + LabCluster.GATEWAY)));
  }

  /** Trading clients are answered through this node and through no other. */
  void expectTradingOnlyAt(LabNode leader) {
    long now = System.nanoTime();
    var _ = clients().awaitFirst(leader, now);
    Waiting.pause(QUIET);
    if (clients().at(cluster.other(leader)).firstAfter(now).isPresent()) {
      throw new LabException(
          "A trading client is answered through " + cluster.other(leader).id() + " too");
    }
  }

  @Override
  public void close() {
    supervisors.values().forEach(Supervisor::close);
    clients.forEach(TradingClients::close);
    cluster.close();
    tunnels.values().forEach(StandInTunnels::close);
  }

  /** So that the directory around them can be removed. */
  static void unmount(Path directory) {
    for (String node : NODES) {
      Path disk = LabWorld.stateDirectory(directory, node, LabCluster.NAME);
      var _ =
          Finished.outputOf(
              List.of("bash", "-c", "! mountpoint -q " + disk + " || umount --lazy " + disk));
    }
  }

  private Supervisor supervise(LabNode node) {
    return Supervisor.start(
        node, () -> group(node.id()), cluster.settings().drivers().contains(Driver.IB_GATEWAY));
  }

  private Supervisor supervisor(String host) {
    return Objects.requireNonNull(supervisors.get(host));
  }

  private boolean isGateway(long pid) {
    try {
      String command = Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"));
      return cluster.settings().drivers().stream().anyMatch(driver -> driver.runs(command));
    } catch (IOException _) {
      return false;
    }
  }
}
