package io.understudy.lab.fault;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.cluster.LabWorld;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabDirectory;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Signals;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.TradingClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * One cluster on the hosts of the network, for scenarios: supervised daemons, small disks, an
 * operator, and a trading client at each relay, both on the operator's host. The primary leads and
 * serves when the constructor returns, and the standby is ready. Closing ends all.
 */
final class ScenarioWorld implements AutoCloseable {
  private static final ImmutableSet<String> NODES =
      ImmutableSet.of(LabNetwork.PRIMARY, LabNetwork.STANDBY);

  /** Often enough to meet each moment that matters; each request passes four programs. */
  private static final Duration CLIENTS_PAUSE = Duration.ofMillis(25);

  private static final Duration QUIET = Duration.ofSeconds(1);
  private static final String DISK_SIZE = "size=32m,mode=700";

  private final LabNetwork network;
  private final ImmutableList<Path> disks;
  private final ImmutableMap<String, StandInTunnels> tunnels;
  private final LabCluster cluster;
  private final SupervisedHosts hosts;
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
    this.hosts = new SupervisedHosts(network, cluster);
  }

  private static LabSettings settings(Scenario scenario, LabNetwork network, Path directory) {
    return new LabSettings(
        ImmutableList.of(network.host(LabNetwork.PRIMARY), network.host(LabNetwork.STANDBY)),
        network.host(LabNetwork.WITNESS),
        network.host(LabNetwork.BROKER),
        LabSettings.SecondFactor.TOTP,
        scenario.sessionTimeout(),
        scenario.timing(),
        Optional.of(scenario.ensembleLeader()),
        scenario.reach(),
        LabSettings.Start.FIRST_LEADS,
        scenario.drivers(),
        LabSettings.DrillMeans.ALL,
        scenario.watchdog(),
        LabSettings.Shortcuts.ALL,
        LabSettings.Books.SHARED,
        LabSettings.Windows.NONE,
        LabSettings.Desktop.QUICK,
        LabSettings.Account.LIVE,
        LabSettings.OnHalt.REFUSE_ORDERS,
        LabSettings.Owner.ABSENT,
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

  SupervisedHosts hosts() {
    return hosts;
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

  /** Stops processes of that host, and takes the time. */
  void freeze(String host, ImmutableList<Long> pids) {
    Signals.send("STOP", pids);
    frozenAt.put(host, System.nanoTime());
  }

  /** When processes of that host were stopped the last time, by {@link System#nanoTime}. */
  Optional<Long> frozenAt(String host) {
    return Optional.ofNullable(frozenAt.get(host));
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
    hosts.close();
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
}
