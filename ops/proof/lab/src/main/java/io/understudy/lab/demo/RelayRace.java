package io.understudy.lab.demo;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ListMultimap;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The relay, with the daemon's JVM options, and HAProxy with one thread, measured in turns. */
record RelayRace(LabProcesses processes, Installation installation, Path directory) {
  private static final String MAIN = "io.understudy.node.driver.relay.BareRelay";
  private static final Path HAPROXY = Path.of("/usr/sbin/haproxy");
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final Duration START_LIMIT = Duration.ofMinutes(1);
  private static final int ROUNDS = 5;

  private record Forwarder(String column, LabProcess process, int port) {}

  /** Traffic between clients and their server. */
  interface Load {
    /** Runs for that long through the forwarder at that port; returns the messages that passed. */
    long run(int port, int connections, Duration time) throws IOException;
  }

  /**
   * One kind of traffic.
   *
   * @param tap as {@code BareRelay} names it
   * @param many the number of connections in its second race
   * @param unit what a thousand messages are called
   */
  private record Traffic(
      String name, String tap, int many, String unit, Function<ServerSocketChannel, Load> load) {}

  void measure(String column, Results results) {
    measure(new Traffic("echo", "plain", 50, "1,000 trips", EchoLoad::new), column, results);
    // IB Gateway takes 32 clients, and the node is one of them.
    measure(new Traffic("market data", "tws", 31, "1,000 ticks", TickLoad::new), column, results);
  }

  private void measure(Traffic traffic, String column, Results results) {
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      server.socket().setSoTimeout((int) START_LIMIT.toMillis());
      int target = server.socket().getLocalPort();
      List<Forwarder> all = new ArrayList<>(List.of(relay(column, target, traffic.tap())));
      if (Files.isExecutable(HAPROXY)) {
        all.add(haproxy(target));
      } else {
        results.note("HAProxy is missing (Debian: apt-get install haproxy)");
      }
      Load load = traffic.load().apply(server);
      for (Forwarder each : all) {
        each.process().awaitReady(START_LIMIT, () -> warmedUp(load, traffic.many(), each));
      }
      race(traffic, load, all, 1, results);
      race(traffic, load, all, traffic.many(), results);
      all.forEach(each -> each.process().kill());
    } catch (IOException e) {
      throw new LabException("The relay could not be measured: " + e, e);
    }
  }

  private static boolean warmedUp(Load load, int connections, Forwarder forwarder) {
    try {
      return load.run(forwarder.port(), connections, ROUND) > 0;
    } catch (ConnectException _) {
      return false;
    } catch (IOException e) {
      throw new LabException(forwarder.process().name() + " does not forward: " + e, e);
    }
  }

  private static void race(
      Traffic traffic, Load load, List<Forwarder> all, int connections, Results results)
      throws IOException {
    ListMultimap<Forwarder, Double> rates = ArrayListMultimap.create();
    ListMultimap<Forwarder, Double> costs = ArrayListMultimap.create();
    for (int i = 0; i < ROUNDS; i++) {
      for (Forwarder each : all) {
        Duration before = each.process().processorTime();
        double thousands = load.run(each.port(), connections, ROUND) / 1e3;
        rates.put(each, thousands / Results.seconds(ROUND));
        costs.put(
            each, 1e6 * Results.seconds(each.process().processorTime().minus(before)) / thousands);
      }
    }
    String row =
        "relay, %s, %d connection%s: "
            .formatted(traffic.name(), connections, connections == 1 ? "" : "s");
    for (Forwarder each : all) {
      results.put(
          row + traffic.unit() + " a second", each.column(), Results.spread(rates.get(each), 1));
      results.put(
          row + "µs of processor time for " + traffic.unit(),
          each.column(),
          Results.spread(costs.get(each), 0));
    }
    if (all.size() > 1) {
      results.put(
          row + "rate / HAProxy's",
          all.getFirst().column(),
          Results.ratio(
              Results.median(rates.get(all.getFirst())), Results.median(rates.get(all.getLast()))));
    }
  }

  /**
   * The daemon's script starts it: a main class among the options comes before the script's own.
   */
  private Forwarder relay(String column, int target, String tap) {
    Path classes = PrivateFiles.directory(directory.resolve("relay"));
    String libraries = installation.classPath("node/daemon");
    Path source =
        installation
            .root()
            .resolve("node/daemon/src/test/java/" + MAIN.replace('.', '/') + ".java");
    Path javac = Path.of(System.getProperty("java.home"), "bin", "javac");
    var _ =
        Finished.outputOf(
            List.of(
                javac.toString(),
                "-proc:none",
                "-cp",
                libraries,
                "-d",
                classes.toString(),
                source.toString()));
    int port = FreePorts.next();
    ImmutableList<String> options =
        ImmutableList.of(
            "-cp",
            libraries + ":" + classes,
            MAIN,
            Integer.toString(port),
            Integer.toString(target),
            tap);
    ImmutableList<String> command =
        JavaCommand.script(installation.daemon(), "UNDERSTUDYD_JAVA_OPTIONS", options);
    return new Forwarder(
        column, processes.start("the relay", command, directory.resolve("relay.log")), port);
  }

  private Forwarder haproxy(int target) {
    int port = FreePorts.next();
    Path config =
        PrivateFiles.write(
            directory.resolve("haproxy.cfg"),
            """
            global
              nbthread 1
              maxconn 256
            listen echo
              mode tcp
              timeout connect 5s
              timeout client 1m
              timeout server 1m
              bind 127.0.0.1:%d
              server echo 127.0.0.1:%d
            """
                .formatted(port, target));
    List<String> command = List.of(HAPROXY.toString(), "-db", "-f", config.toString());
    return new Forwarder(
        Results.PEER, processes.start("HAProxy", command, directory.resolve("haproxy.log")), port);
  }
}
