package io.understudy.lab.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.ClusterView;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.trading.TradingEngine.Reach;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** What the stories of the Debian hosts have in common: the hosts, the operator, the traders. */
final class HostsScene implements AutoCloseable {
  static final String OPERATOR = "anna";
  static final String VIEWER = "watch";

  /** The nodes' port on their tunnel addresses; the default of a cluster file. */
  static final int API_PORT = 7443;

  /** Likewise, of health and metrics. */
  static final int HTTP_PORT = 7480;

  /** A cold node starts a JVM, a gateway program, and may wait for a time step. */
  static final Duration SERVICE_LIMIT = Duration.ofMinutes(4);

  private final HostsWorld world;
  private final Narrator narrator;
  private final LabProcesses processes = new LabProcesses();
  private Optional<HostsTrading> trading = Optional.empty();
  private Optional<Terminal> terminal = Optional.empty();

  HostsScene(HostsWorld world, Narrator narrator) {
    this.world = world;
    this.narrator = narrator;
  }

  /** The command line as the operator of that name has it on the operator host. */
  static CommandLine commandLine(HostsWorld world, String operator) {
    return commandLine(world, Path.of("/etc/understudy/operators", operator, "config.yaml"));
  }

  static CommandLine commandLine(HostsWorld world, Path contexts) {
    return new CommandLine(
        world.host("operator").prefix(),
        Path.of("/usr/bin/understudy"),
        contexts,
        Path.of("/nonexistent"));
  }

  HostsWorld world() {
    return world;
  }

  Operator operator() {
    return new Operator(commandLine(world, OPERATOR), narrator);
  }

  /** The operator of a cluster that began on this machine alone. */
  Operator operatorOn(DebianHost host) {
    return new Operator(
        new CommandLine(
            host.prefix(),
            Path.of("/usr/bin/understudy"),
            Path.of("/etc/understudy/operators", OPERATOR, "config.yaml"),
            Path.of("/nonexistent")),
        narrator);
  }

  Narrator narrator() {
    return narrator;
  }

  /** The terminal that is open, or else a new one. */
  Terminal terminal(Supplier<Terminal> opening) {
    terminal = terminal.filter(Terminal::isOpen).or(() -> Optional.of(opening.get()));
    return terminal.orElseThrow();
  }

  /** They start with the first question. */
  HostsTrading trading() {
    if (trading.isEmpty()) {
      trading =
          Optional.of(
              HostsTrading.start(
                  processes,
                  world,
                  world.host("trading"),
                  world.nodes(),
                  relayPort(),
                  Reach.THIS_NODE));
    }
    return trading.orElseThrow();
  }

  /** A trading client that runs on a node, and knows only the relay there. */
  HostsTrading tradingBeside(DebianHost node) {
    return HostsTrading.start(
        processes, world, node, ImmutableList.of(node), relayPort(), Reach.LEADER);
  }

  /** The node that serves now. */
  DebianHost leader() {
    return world.byId(serving().leader().orElseThrow());
  }

  /** Waits until a node serves and the other one could take over. */
  ClusterView settled() {
    return operator()
        .waits(
            SERVICE_LIMIT,
            "A leader that serves, and a standby that is ready,",
            view ->
                view.leader().filter(view::serves).isPresent()
                    && world.nodes().stream().anyMatch(node -> view.standsBy(node.id())));
  }

  /** How often credentials were submitted so far. */
  int logins() {
    return world.broker().report().path("submissions").asInt();
  }

  /** How often a gateway logged out so far. */
  int logouts() {
    return world.broker().report().path("logouts").asInt();
  }

  /** Fails when the broker saw a promise broken. */
  void judge() {
    JsonNode report = world.broker().report();
    if (report.path("violations").asInt(-1) != 0) {
      throw new LabException(
          "The broker counted %s violations: %s"
              .formatted(report.path("violations"), report.path("violationList")));
    }
  }

  @Override
  public void close() {
    terminal.ifPresent(Terminal::close);
    processes.close();
  }

  /** The relay port of the only gateway. */
  int relayPort() {
    JsonNode sockets = world.manifest(world.host("primary").id()).path("sockets");
    for (JsonNode socket : sockets) {
      if (socket.path("program").asText().startsWith("relay of")) {
        return socket.path("port").asInt();
      }
    }
    throw new LabException("The bundle of the primary has no relay");
  }

  private ClusterView serving() {
    return operator()
        .waits(
            SERVICE_LIMIT,
            "A leader that serves",
            view -> view.leader().filter(view::serves).isPresent());
  }
}
