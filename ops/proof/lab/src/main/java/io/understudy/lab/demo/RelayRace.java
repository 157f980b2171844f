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

/** The relay, with the daemon's JVM options, and HAProxy with one thread, measured in turns. */
record RelayRace(LabProcesses processes, Installation installation, Path directory) {
  private static final String MAIN = "io.understudy.node.driver.relay.BareRelay";
  private static final Path HAPROXY = Path.of("/usr/sbin/haproxy");
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final Duration START_LIMIT = Duration.ofMinutes(1);
  private static final int ROUNDS = 5;
  private static final int MANY = 50;

  private record Forwarder(String column, LabProcess process, int port) {}

  void measure(String column, Results results) {
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      server.socket().setSoTimeout((int) START_LIMIT.toMillis());
      int target = server.socket().getLocalPort();
      List<Forwarder> all = new ArrayList<>(List.of(relay(column, target)));
      if (Files.isExecutable(HAPROXY)) {
        all.add(haproxy(target));
      } else {
        results.note("HAProxy is missing (Debian: apt-get install haproxy)");
      }
      EchoLoad load = new EchoLoad(server);
      for (Forwarder each : all) {
        each.process().awaitReady(START_LIMIT, () -> warmedUp(load, each));
      }
      race(load, all, 1, results);
      race(load, all, MANY, results);
      all.forEach(each -> each.process().kill());
    } catch (IOException e) {
      throw new LabException("The relay could not be measured: " + e, e);
    }
  }

  private static boolean warmedUp(EchoLoad load, Forwarder forwarder) {
    try {
      return load.run(forwarder.port(), MANY, ROUND) > 0;
    } catch (ConnectException _) {
      return false;
    } catch (IOException e) {
      throw new LabException(forwarder.process().name() + " does not forward: " + e, e);
    }
  }

  private static void race(EchoLoad load, List<Forwarder> all, int connections, Results results)
      throws IOException {
    ListMultimap<Forwarder, Double> rates = ArrayListMultimap.create();
    ListMultimap<Forwarder, Double> costs = ArrayListMultimap.create();
    for (int i = 0; i < ROUNDS; i++) {
      for (Forwarder each : all) {
        Duration before = each.process().processorTime();
        long trips = load.run(each.port(), connections, ROUND);
        rates.put(each, trips / Results.seconds(ROUND) / 1000);
        costs.put(
            each, 1e6 * Results.seconds(each.process().processorTime().minus(before)) / trips);
      }
    }
    String row = "relay, " + connections + (connections == 1 ? " connection: " : " connections: ");
    for (Forwarder each : all) {
      results.put(
          row + "1,000 round trips a second", each.column(), Results.spread(rates.get(each), 1));
      results.put(
          row + "µs of processor time a trip", each.column(), Results.spread(costs.get(each), 1));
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
  private Forwarder relay(String column, int target) {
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
            Integer.toString(target));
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
