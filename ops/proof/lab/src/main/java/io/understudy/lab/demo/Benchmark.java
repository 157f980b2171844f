package io.understudy.lab.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabDirectory;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.LoopbackRun;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures what the project promises to be fast, with the settings of an installed cluster. Each
 * driver has a cluster. Several run at a time, because a takeover mostly waits.
 */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = "Figures of clusters of real processes on this machine.")
public final class Benchmark implements Callable<Integer> {

  private static final int STATUS_RUNS = 5;
  private static final int SCRAPE_RUNS = 20;

  enum Part {
    STATUS,
    RELAY,
    IDLE,
    TAKEOVERS
  }

  @Option(names = "--switchovers", description = "How many to measure. Default: 5")
  private int switchovers = 5;

  @Option(names = "--crashes", description = "How many of each kind to measure. Default: 5")
  private int crashes = 5;

  @Option(
      names = "--kinds",
      paramLabel = "KIND",
      split = ",",
      description =
          "Only these takeovers: switchover, daemon-killed, host-lost, and each with -busy")
  private Set<TakeoverRound.Kind> kinds = EnumSet.allOf(TakeoverRound.Kind.class);

  @Option(names = "--idle", description = "For how many seconds to measure idle cost. Default: 60")
  private int idleSeconds = 60;

  @Option(
      names = "--gateways",
      description = "Instead: the loss of a host on which so many gateways serve, with codes.")
  private int gateways;

  @Option(
      names = "--driver",
      paramLabel = "DRIVER",
      split = ",",
      description = "Only these: ${COMPLETION-CANDIDATES}")
  private Set<Driver> drivers = EnumSet.allOf(Driver.class);

  @Option(
      names = "--only",
      paramLabel = "PART",
      split = ",",
      description = "Only these: status, relay, idle, takeovers")
  private Set<Part> parts = EnumSet.allOf(Part.class);

  @Option(names = "--clusters", description = "How many run at a time. Default: 2")
  private int clustersMax = 2;

  @Option(
      names = "--before",
      paramLabel = "FOLDER",
      description = "Runs the daemons of that built checkout.")
  private Optional<Path> before = Optional.empty();

  @Option(
      names = "--session-timeout",
      paramLabel = "SECONDS",
      description = "In place of the default.")
  private Optional<Long> sessionTimeout = Optional.empty();

  private final List<String> failures = new CopyOnWriteArrayList<>();

  private Benchmark() {}

  public static void main(String[] arguments) {
    System.exit(
        new picocli.CommandLine(new Benchmark())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .registerConverter(TakeoverRound.Kind.class, TakeoverRound.Kind::parse)
            .execute(arguments));
  }

  @Override
  public Integer call() {
    if (switchovers < 0 || crashes < 0 || gateways < 0 || idleSeconds < 1 || clustersMax < 1) {
      System.err.println(
          "A count must not be negative, and --idle and --clusters must be at least 1");
      return picocli.CommandLine.ExitCode.USAGE;
    }
    before.ifPresent(root -> System.out.println("The daemons are those of " + root));
    return LoopbackRun.of(System.out, gateways > 0 ? this::manyGateways : this::oneGateway);
  }

  private Installation daemons() {
    return before.map(Path::toAbsolutePath).map(Installation::new).orElseGet(Installation::find);
  }

  private LabSettings timed(LabSettings settings) {
    return settings.withSessionTimeout(sessionTimeout.map(Duration::ofSeconds));
  }

  private void manyGateways(LabProcesses processes, LabDirectory directory) {
    FigureTable table = new FigureTable(System.out);
    try (LabCluster cluster =
        LabCluster.startWithDaemons(
            processes, daemons(), directory.path(), timed(LabSettings.loopback(gateways)))) {
      table.head(cluster.differences());
      new LoadRun(cluster, table).measure();
      judge(List.of(cluster), new Results(System.out, List.of()));
    }
  }

  private void oneGateway(LabProcesses processes, LabDirectory directory) {
    List<Driver> chosen = drivers.stream().sorted().toList();
    Results results =
        new Results(
            System.out,
            Stream.concat(chosen.stream().map(Driver::toString), Stream.of(Results.PEER)).toList());
    try {
      if (parts.contains(Part.RELAY)) {
        RelayRace race = new RelayRace(processes, daemons(), directory.path());
        attempt("relay", processes, () -> race.measure(chosen.getFirst().toString(), results));
      }
      if (!parts.equals(Set.of(Part.RELAY))) {
        for (List<Driver> together : Lists.partition(chosen, clustersMax)) {
          attempt(
              together.toString(),
              processes,
              () -> measure(together, processes, directory, results));
          // Closing a cluster leaves its ZooKeeper servers and its broker running.
          processes.stopAll();
        }
      }
    } finally {
      results.print();
    }
    if (!failures.isEmpty()) {
      throw new LabException(String.join("\n", failures));
    }
  }

  /** A failure costs only the figures that depend on it, and fails the run at its end. */
  private void attempt(String what, LabProcesses processes, Runnable measurement) {
    try {
      measurement.run();

    } catch (LabException | UncheckedIOException e) {
      if (processes.interrupted()) {
        throw e;
      }
      String failure = what + ": " + e.getMessage();
      failures.add(failure);
      System.out.println(failure);
    }
  }

  private void measure(
      List<Driver> together, LabProcesses processes, LabDirectory directory, Results results) {
    List<LabCluster> clusters = new ArrayList<>();
    try {
      for (Driver driver : together) {
        // One letter, because the path of a socket below it may have only 107 bytes.
        Path home = directory.path().resolve(driver.toString().substring(0, 1));
        LabCluster cluster =
            LabCluster.startWithDaemons(
                processes, daemons(), home, timed(LabSettings.asInstalled(driver)));
        clusters.add(cluster);
        cluster.differences().lines().forEach(line -> results.note(driver + ": " + line));
        cluster.logIn();
        var _ = TakeoverSeries.awaitPair(cluster);
      }
      List<TakeoverSeries> series =
          parts.contains(Part.TAKEOVERS) ? series(clusters, results) : List.of();
      if (parts.contains(Part.STATUS) || parts.contains(Part.IDLE)) {
        attempt("status and idle cost", processes, () -> atRest(clusters, results));
      }
      takeovers(series, processes);
      judge(clusters, results);
    } finally {
      clusters.forEach(LabCluster::close);
    }
  }

  private void atRest(List<LabCluster> clusters, Results results) {
    Optional<Patronictl> patronictl = patronictl(clusters.getFirst(), results);
    Optional<LabProcess> patroni =
        patronictl.flatMap(found -> Patroni.start(clusters.getFirst(), found));
    if (patronictl.isPresent() && patroni.isEmpty()) {
      results.note(
          "Patroni's daemon is left out: it needs PostgreSQL and, for root, user namespaces");
    }
    try {
      if (parts.contains(Part.STATUS)) {
        status(clusters, patronictl, results);
      }
      if (parts.contains(Part.IDLE)) {
        IdleCost idle = new IdleCost();
        clusters.forEach(idle::add);
        idle.measure(Duration.ofSeconds(idleSeconds), patroni, results);
      }
    } finally {
      patroni.ifPresent(process -> {
        var _ = process.stop(Waiting.PATIENCE);
      });
    }
    if (parts.contains(Part.STATUS)) {
      clusters.forEach(cluster -> scrape(cluster, results));
    }
  }

  private static Optional<Patronictl> patronictl(LabCluster cluster, Results results) {
    Optional<Patronictl> found = Patronictl.find(cluster, Waiting.PATIENCE);
    if (found.isEmpty()) {
      results.note(Patronictl.HINT);
    }
    return found;
  }

  private List<TakeoverSeries> series(List<LabCluster> clusters, Results results) {
    Path traces =
        PrivateFiles.directory(
            Installation.find()
                .root()
                .resolve(before.isEmpty() ? "target/lab/bench" : "target/lab/bench-before"));
    results.note("The table has each takeover's median (worst). The traces are in " + traces);
    Lock processors = new ReentrantLock(true);
    return clusters.stream()
        .map(cluster -> new TakeoverSeries(cluster, results, traces, processors))
        .toList();
  }

  private void takeovers(List<TakeoverSeries> all, LabProcesses processes) {
    List<CompletableFuture<Void>> runs = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (TakeoverSeries series : all) {
        Runnable measurement = () -> series.measure(kinds, switchovers, crashes);
        runs.add(
            CompletableFuture.runAsync(
                () -> attempt(series.driver() + " takeovers", processes, measurement), threads));
      }
    }
    if (processes.interrupted()) {
      throw new LabException("Interrupted");
    }
    runs.forEach(CompletableFuture::join);
  }

  /** Figures that came from breaking one of IBKR's rules are worth nothing. */
  private static void judge(List<LabCluster> clusters, Results results) {
    List<String> faults = new ArrayList<>();
    for (LabCluster cluster : clusters) {
      JsonNode report = cluster.broker().report();
      int violations = report.path("violations").asInt(-1);
      int refused = report.path("pacingAnswers").asInt(-1);
      results.put("violations", column(cluster), Integer.toString(violations));
      results.put("answers with 429", column(cluster), Integer.toString(refused));
      if (violations != 0 || refused != 0) {
        faults.add(
            column(cluster)
                + ": violations "
                + report.path("violationList")
                + ", answers with 429 "
                + report.path("pacingAnswersByCaller"));
      }
    }
    if (!faults.isEmpty()) {
      throw new LabException("The broker saw its rules broken. " + String.join("; ", faults));
    }
  }

  /** The commands take turns, so that all meet the same machine. */
  private static void status(
      List<LabCluster> clusters, Optional<Patronictl> patronictl, Results results) {
    List<Double> peer = new ArrayList<>();
    for (LabCluster cluster : clusters) {
      List<Double> bare = new ArrayList<>();
      List<Double> before = new ArrayList<>();
      List<Double> behind = new ArrayList<>();
      List<Double> halts = new ArrayList<>();
      List<Double> other = new ArrayList<>();
      for (int i = 0; i < STATUS_RUNS; i++) {
        bare.add(typed(cluster, "status"));
        before.add(typed(cluster, "-o", "json", "status"));
        behind.add(typed(cluster, "status", "-o", "json"));
        halts.add(typed(cluster, "halt", "--reason", "benchmark", "--yes"));
        var _ = typed(cluster, "unhalt", "--reason", "benchmark");
        patronictl.ifPresent(known -> other.add(Results.seconds(known.list(Waiting.PATIENCE))));
      }
      results.put("`status`, s", column(cluster), Results.spread(bare, 2));
      results.put("`halt`, s", column(cluster), Results.spread(halts, 2));
      if (!other.isEmpty()) {
        results.put(
            "`status` / `patronictl list`",
            column(cluster),
            Results.ratio(Results.median(bare), Results.median(other)));
        results.put(
            "`halt` / `patronictl list`",
            column(cluster),
            Results.ratio(Results.median(halts), Results.median(other)));
      }
      results.put(
          "`-o json status` / `status -o json`",
          column(cluster),
          Results.ratio(Results.median(before), Results.median(behind)));
      peer.addAll(other);
    }
    if (!peer.isEmpty()) {
      results.put(
          "`status`, s",
          Results.PEER,
          Results.spread(results.pool("`status`, s", Results.PEER, peer), 2));
    }
  }

  private static double typed(LabCluster cluster, String... words) {
    CommandLine.Ran ran = cluster.commandLine().asTyped().run(Waiting.PATIENCE, words);
    if (ran.exitCode() != 0) {
      throw new LabException(ran.shown() + " failed: " + ran.output());
    }
    return Results.seconds(ran.wall());
  }

  private static void scrape(LabCluster cluster, Results results) {
    LabNode node = TakeoverSeries.awaitPair(cluster);
    List<Double> millis = new ArrayList<>();
    for (int i = 0; i < SCRAPE_RUNS; i++) {
      long begin = System.nanoTime();
      // One that a busy machine answers late is asked again, and shows in the spread.
      if (!Waiting.until(Waiting.PATIENCE, () -> node.answers("/metrics"))) {
        throw new LabException("Node " + node.id() + " does not show its metrics");
      }
      millis.add((System.nanoTime() - begin) / 1e6);
    }
    results.put("scrape of the leader's metrics, ms", column(cluster), Results.spread(millis, 0));
  }

  private static String column(LabCluster cluster) {
    return cluster.settings().drivers().getFirst().toString();
  }
}
