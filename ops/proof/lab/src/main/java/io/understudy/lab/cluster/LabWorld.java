package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.Pace;
import io.understudy.lab.process.PrivateFiles;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * What nodes need around them, in one private directory: bundles, certificates, secrets, three
 * ZooKeeper servers, the simulated broker, and a gateway program for each of the nodes. Starts no
 * node. Its processes end with the {@link LabProcesses} given.
 */
public final class LabWorld {
  static final String OPERATOR = "alice";
  static final Pki.Validity VALIDITY = Pki.Validity.lasting(Duration.ofDays(365));

  private static final Duration INSTALL_LIMIT = Duration.ofMinutes(2);

  /** A machine on which the three servers need more than this for their start is slow. */
  private static final Duration ENSEMBLE_START = Duration.ofSeconds(8);

  private final LabProcesses processes;
  private final Installation installation;
  private final Path directory;
  private final Pki pki = Pki.create("understudy-lab");
  private final ImmutableMap<String, Identity> identities;
  private final ImmutableMap<String, Identity> coordinationIdentities;
  private final Identity operator;
  private final LabSettings settings;
  private final LabSecrets secrets;
  private final SimulatedBroker broker;
  private final InstalledCluster installed;
  private final ZooKeeperEnsemble zookeeper;
  private final Pace pace;

  private LabWorld(
      LabProcesses processes,
      Installation installation,
      Installation daemons,
      Path directory,
      LabSettings settings) {
    this.processes = processes;
    this.installation = installation;
    this.directory = directory;
    this.settings = settings;
    this.secrets =
        LabSecrets.write(
            directory.resolve("secrets"),
            settings.gateways(),
            settings.secondFactor(),
            new SecureRandom());
    for (Host node : settings.nodes()) {
      if (node.equals(settings.nodes().getFirst())) {
        PrivateFiles.write(expectedPositions(node.name()), LabPositions.expected(settings));
      } else if (settings.books() != LabSettings.Books.SHARED) {
        LabPositions.writeOutdated(expectedPositions(node.name()), settings.books());
      }
    }
    // All at once, since each takes seconds.
    broker =
        SimulatedBroker.launch(
            processes,
            settings.broker(),
            daemons,
            directory,
            LabPositions.users(secrets, settings.gateways(), settings.account()));
    List<LabProcess> installers =
        settings.nodes().stream()
            .flatMap(host ->
                settings.drivers().stream()
                    .distinct()
                    .map(driver -> installGateway(host.name(), driver, daemons)))
            .toList();
    installed =
        InstalledCluster.render(
            daemons, directory.resolve("installed"), settings, broker.uri(), expectedPositions());
    this.identities =
        issue(host -> pki.issue(home(host.name()), host.name(), Pki.Role.NODE, VALIDITY, host));
    this.coordinationIdentities =
        issue(host ->
            pki.issue(home(host.name()), "coordination", Pki.Role.COORDINATION, VALIDITY, host));
    this.operator = pki.issue(directory.resolve("operator"), OPERATOR, Pki.Role.OPERATOR, VALIDITY);
    long begun = System.nanoTime();
    ZooKeeperEnsemble.Timing timing = settings.timing().orElseGet(installed::serverTiming);
    zookeeper =
        ZooKeeperEnsemble.start(
            processes, daemons, directory, timing, installed.serverMemory(), machines());
    pace = Pace.of(ENSEMBLE_START, Duration.ofNanos(System.nanoTime() - begun));
    settings.ensembleLeader().ifPresent(zookeeper::placeLeader);
    installers.forEach(LabWorld::checkInstalled);
    broker.awaitReady();
  }

  /** Starts everything and waits until each part answers. */
  static LabWorld start(
      LabProcesses processes, Installation installation, Path directory, LabSettings settings) {
    return start(processes, installation, installation, directory, settings);
  }

  /**
   * The same for daemons of another build.
   *
   * @param daemons that build, which also renders their configuration, has the ZooKeeper servers
   *     and plays IBKR
   */
  static LabWorld start(
      LabProcesses processes,
      Installation installation,
      Installation daemons,
      Path directory,
      LabSettings settings) {
    return new LabWorld(
        processes, installation, daemons, PrivateFiles.directory(directory), settings);
  }

  LabSettings settings() {
    return settings;
  }

  LabProcesses processes() {
    return processes;
  }

  Installation installation() {
    return installation;
  }

  Path directory() {
    return directory;
  }

  Pki pki() {
    return pki;
  }

  LabSecrets secrets() {
    return secrets;
  }

  SimulatedBroker broker() {
    return broker;
  }

  InstalledCluster installed() {
    return installed;
  }

  ZooKeeperEnsemble zookeeper() {
    return zookeeper;
  }

  /** How fast the machine was when the servers were started. */
  public Pace pace() {
    return pace;
  }

  /** Stretches the nodes' time limits. With {@code LAB_STRETCH=no} they stay as installed. */
  Pace paceOfLimits() {
    return "no".equals(System.getenv("LAB_STRETCH")) ? new Pace(1) : pace;
  }

  /** T, as the bundles have it, however slow the machine is. */
  public Duration sessionTimeout() {
    return installed.sessionTimeout();
  }

  /** For a node's configuration. */
  String zookeeperConnectString(String node) {
    return switch (settings.reach()) {
      case ALL_SERVERS -> zookeeper.connectStringFrom(node);
      case LOCAL_SERVER -> zookeeper.connectString(node);
    };
  }

  /** The certificate that both the daemon and the ZooKeeper server of a node show. */
  Identity identity(String node) {
    return Objects.requireNonNull(identities.get(node));
  }

  /** The certificate that a node shows to ZooKeeper: own key, and the name that all nodes share. */
  Identity coordinationIdentity(String node) {
    return Objects.requireNonNull(coordinationIdentities.get(node));
  }

  Identity operator() {
    return operator;
  }

  /** Where everything of a node lies. */
  Path home(String node) {
    return PrivateFiles.directory(directory.resolve("node-" + node));
  }

  /** Where the daemon of a node keeps what it must not forget. */
  public static Path stateDirectory(Path directory, String node, String cluster) {
    return directory.resolve("node-" + node).resolve("state-" + cluster);
  }

  /** Where the daemon of a node asks about the tunnels. */
  public static Path tunnelSocket(Path directory, String node) {
    return directory.resolve("tunnel-" + node + ".socket");
  }

  /** Where a gateway program of a node is installed. */
  Path gatewayProgram(String node, Driver driver) {
    return home(node).resolve(driver.program().folder());
  }

  /** The file that stands for the trading engine's own books. */
  Path expectedPositions() {
    return directory.resolve("expected-positions.json");
  }

  /** The file in which that node reads them. */
  Path expectedPositions(String node) {
    return switch (settings.books()) {
      case SHARED -> expectedPositions();
      case ON_EACH_NODE, COMPARED_OFTEN -> home(node).resolve(expectedPositions().getFileName());
      case FIRST_DAY -> home(node).resolve("expected-positions.csv");
    };
  }

  /** Writes a file of contexts for the command line: one with all nodes, and one for each alone. */
  Path writeContexts(ImmutableList<LabNode.Endpoints> nodes) {
    StringBuilder text = new StringBuilder("current-context: all\ncontexts:\n");
    text.append(
        context("all", operator, nodes.stream().map(LabNode.Endpoints::apiAddress).toList()));
    // To watch the node that stays while the other one goes.
    for (LabNode.Endpoints node : nodes) {
      text.append(context("node-" + node.id(), operator, List.of(node.apiAddress())));
    }
    return PrivateFiles.write(directory.resolve("contexts.yaml"), text.toString());
  }

  private ImmutableMap<String, Identity> issue(Function<Host, Identity> issuer) {
    return settings.nodes().stream().collect(ImmutableMap.toImmutableMap(Host::name, issuer));
  }

  /** Where the ZooKeeper servers run, in the order of their ids. */
  private ImmutableMap<Host, Identity> machines() {
    Host witness = settings.witness();
    Map<Host, Identity> machines = new LinkedHashMap<>();
    settings.nodes().forEach(host -> machines.put(host, identity(host.name())));
    machines.put(
        witness,
        pki.issue(
            directory.resolve("witness"), witness.name(), Pki.Role.WITNESS, VALIDITY, witness));
    // Among servers that know the same, the one with the highest id is elected.
    String last = settings.ensembleLeader().orElse(witness.name());
    return ImmutableMap.<Host, Identity>builder()
        .putAll(Maps.filterKeys(machines, host -> !host.name().equals(last)))
        .putAll(Maps.filterKeys(machines, host -> host.name().equals(last)))
        .buildOrThrow();
  }

  private static String context(String name, Identity operator, List<String> endpoints) {
    return """
      %s:
        endpoints: ["%s"]
        certificate: %s
        key: %s
        authority: %s
    """
        .formatted(
            name,
            String.join("\", \"", endpoints),
            operator.certificate(),
            operator.key(),
            operator.authority());
  }

  private LabProcess installGateway(String node, Driver driver, Installation simulator) {
    ImmutableList<String> installer =
        driver.program().installer(gatewayProgram(node, driver), node, broker);
    if (driver == Driver.IB_GATEWAY) {
      installer = IbGatewayProgram.behaving(settings.desktop(), installer, directory);
    }
    ImmutableList<String> command =
        JavaCommand.of()
            .program(
                simulator,
                Installation.BROKER,
                installer.getFirst(),
                installer.stream().skip(1).toArray(String[]::new));
    return processes.start(
        "the installation of the " + driver + " program of node " + node,
        command,
        home(node).resolve("install-" + driver + ".log"));
  }

  private static void checkInstalled(LabProcess installer) {
    int status = installer.awaitExit(INSTALL_LIMIT);
    if (status != 0) {
      throw new LabException(installer.name() + " failed" + installer.last());
    }
  }
}
