package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.Probe;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One node of the lab: its configuration, and the daemon while it runs. A supervisor would restart
 * a daemon that died; here the story does that. One thread.
 */
public final class LabNode {
  /** The environment variable with further options for the daemon's JVM. */
  static final String OPTIONS = "UNDERSTUDYD_JAVA_OPTIONS";

  private static final Duration STOP_LIMIT = Duration.ofMinutes(1);
  private static final Duration READY_LIMIT = Duration.ofMinutes(3);
  private static final Duration SERVING_LIMIT = Duration.ofMinutes(5);

  /** A node logs in for one gateway after the other. */
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(30);

  private static final Duration BURY_LIMIT = Duration.ofMinutes(1);

  private final Optional<GatewayAgent> agent;
  private final LabProcesses processes;
  private final Endpoints endpoints;
  private final Path log;
  private final Path config;
  private final ImmutableList<String> launcher;
  private final Path stateDirectory;
  private final ImmutableList<String> options;
  private volatile Installation installation;
  private volatile LabProcess daemon;

  /** Where the parts of a node listen. */
  public record Endpoints(
      Host host, int api, int http, int page, ImmutableList<GatewayPorts> gateways) {
    static Endpoints choose(Host host, int gateways) {
      return new Endpoints(
          host,
          FreePorts.next(),
          FreePorts.next(),
          FreePorts.next(),
          Stream.generate(() -> new GatewayPorts(FreePorts.next(), FreePorts.next()))
              .limit(gateways)
              .collect(ImmutableList.toImmutableList()));
    }

    String id() {
      return host.name();
    }

    public String apiAddress() {
      return at(api);
    }

    public String httpAddress() {
      return at(http);
    }

    public String pageAddress() {
      return at(page);
    }

    /** The relay of the lab's first gateway. */
    public int relay() {
      return relay(0);
    }

    /** The relay of the gateway of that number, from 0. */
    public int relay(int gateway) {
      return gateways.get(gateway).relay();
    }

    /** The port of the lab's first gateway program. */
    int program() {
      return gateways.getFirst().program();
    }

    public String relayAddress() {
      return at(relay());
    }

    String at(int port) {
      return host.address() + ":" + port;
    }
  }

  /** The relay of one gateway for trading clients, and the program behind it. */
  record GatewayPorts(int relay, int program) {}

  private LabNode(
      Optional<GatewayAgent> agent,
      LabProcesses processes,
      Installation installation,
      Endpoints endpoints,
      Path log,
      Path config,
      ImmutableList<String> launcher,
      Path stateDirectory,
      ImmutableList<String> options) {
    this.agent = agent;
    this.processes = processes;
    this.installation = installation;
    this.endpoints = endpoints;
    this.log = log;
    this.config = config;
    this.launcher = launcher;
    this.stateDirectory = stateDirectory;
    this.options = options;
    this.daemon = launch();
  }

  static LabNode start(
      Optional<GatewayAgent> agent,
      LabProcesses processes,
      Installation installation,
      Endpoints endpoints,
      Path log,
      Path config,
      ImmutableList<String> launcher,
      Path stateDirectory,
      ImmutableList<String> options) {
    return new LabNode(
        agent, processes, installation, endpoints, log, config, launcher, stateDirectory, options);
  }

  public String id() {
    return endpoints.id();
  }

  public Host host() {
    return endpoints.host();
  }

  public Endpoints endpoints() {
    return endpoints;
  }

  public LabProcess daemon() {
    return daemon;
  }

  /** The last line may end in the middle of a character. */
  public Stream<String> logLines() {
    try {
      return Files.readString(daemon().log(), StandardCharsets.ISO_8859_1).lines();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + daemon().log(), e);
    }
  }

  public Path config() {
    return config;
  }

  ImmutableList<String> options() {
    return options;
  }

  /** Whether the path is answered by plain HTTP. */
  public boolean answers(String path) {
    return Probe.answers(host(), endpoints.http(), path);
  }

  /** Waits until the daemon says by HTTP that it is alive. */
  public void awaitReady() {
    daemon.awaitReady(READY_LIMIT, () -> answers("/livez"));
  }

  /** Waits until the daemon says that it leads and serves the lab's first gateway. */
  public void awaitServing() {
    int others = endpoints.gateways().size() - 1;
    daemon.awaitReady(
        SERVING_LIMIT.plus(LOGIN_LIMIT.multipliedBy(others)),
        () -> answers("/leader/" + LabCluster.GATEWAY));
  }

  /** Ends daemon and gateway at once, as a crash of the machine would. */
  public void kill() {
    agent.ifPresent(GatewayAgent::killGateway);
    daemon.kill();
  }

  /** Empty unless the driver is external. */
  public Optional<GatewayAgent> agent() {
    return agent;
  }

  /** Ends the daemon alone, as a crash of it would; its gateway lives on. */
  public void killDaemon() {
    daemon.killAlone();
  }

  /**
   * Runs the undertaker after the daemon has ended, as systemd would ({@code ExecStopPost}), and
   * returns its exit status.
   */
  public int bury() {
    LabProcess undertaker =
        processes.start(
            "the undertaker of node " + id(),
            host(),
            ImmutableList.of(
                installation.undertaker().toString(), "--state", stateDirectory.toString()),
            log);
    return undertaker.awaitExit(BURY_LIMIT);
  }

  /** Starts the daemon again after it has ended. */
  public void restart() {
    if (daemon.isAlive()) {
      throw new IllegalStateException("Node " + id() + " runs");
    }
    daemon = launch();
  }

  /**
   * Puts another build in place of the present one. What runs goes on; undertaker and daemon are of
   * the new one from their next start on.
   */
  public void install(Installation other) {
    installation = other;
  }

  public LabProcess.Stopped stop() {
    return daemon.stop(STOP_LIMIT);
  }

  private LabProcess launch() {
    ImmutableList<String> command =
        JavaCommand.script(installation.daemon(), OPTIONS, options, "--config", config.toString());
    return processes.start(
        "node " + id(),
        host(),
        ImmutableList.<String>builder().addAll(launcher).addAll(command).build(),
        log);
  }
}
