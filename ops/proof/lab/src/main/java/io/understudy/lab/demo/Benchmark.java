package io.understudy.lab.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.understudy.lab.cluster.BrokerJournal;
import io.understudy.lab.cluster.ClusterView;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabDirectory;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.LoopbackRun;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.Handovers;
import io.understudy.lab.trading.TakeoverFigures;
import io.understudy.lab.trading.TradingClients;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what the project promises to be fast, with the settings of an installed cluster. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = "Figures of a cluster of real processes on this machine.")
public final class Benchmark implements Callable<Integer> {
  private static final int LOAD_SAMPLES = 20;
  private static final Duration LOAD_PAUSE = Duration.ofSeconds(1);
  private static final int STATUS_RUNS = 10;
  private static final int SCRAPE_RUNS = 50;

  @Option(names = "--switchovers", description = "How many to measure. Default: 3")
  private int switchovers = 3;

  @Option(names = "--crashes", description = "How many of each kind to measure. Default: 3")
  private int crashes = 3;

  @Option(
      names = "--gateways",
      description = "Instead: the loss of a host on which so many gateways serve, with codes.")
  private int gateways;

  @Option(
      names = "--driver",
      paramLabel = "DRIVER",
      description = "The gateway program: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}")
  private Driver driver = Driver.CLIENT_PORTAL;

  private final FigureTable table = new FigureTable(System.out);

  private Benchmark() {}

  public static void main(String[] arguments) {
    System.exit(new picocli.CommandLine(new Benchmark()).execute(arguments));
  }

  @Override
  public Integer call() {
    return LoopbackRun.of(System.out, this::measure);
  }

  private void measure(LabProcesses processes, LabDirectory directory) {
    Installation installation = Installation.find();
    if (gateways > 0) {
      LabSettings many = LabSettings.loopback(gateways);
      try (LabCluster cluster = LabCluster.start(processes, installation, directory.path(), many)) {
        table.head(cluster.differences());
        new LoadRun(cluster, table).measure();
        judge(cluster);
      }
      return;
    }
    LabSettings one = LabSettings.asInstalled(driver);
    try (LabCluster cluster = LabCluster.start(processes, installation, directory.path(), one);
        TradingClients clients = TradingClients.start(cluster)) {
      table.head(cluster.differences());
      cluster.logIn();
      measure(cluster, clients);
      judge(cluster);
    }
  }

  /** Figures that were had by breaking a promise are worth nothing. */
  private void judge(LabCluster cluster) {
    JsonNode report = cluster.broker().report();
    report
        .path("violationsByPromise")
        .properties()
        .forEach(
            entry -> table.row("violations of " + entry.getKey(), entry.getValue().asText(), "0"));
    table.row("calls that IBKR refused (429)", report.path("pacingAnswers").asText(), "0");
    if (report.path("violations").asInt(-1) != 0) {
      throw new LabException("The broker saw a promise broken: " + report.path("violationList"));
    }
  }

  private void measure(LabCluster cluster, TradingClients clients) {
    Narrator silent = Narrator.silent();
    Operator operator = new Operator(cluster.commandLine(), silent);
    Handovers handovers = new Handovers(cluster, clients, operator, silent);
    LabNode leader = awaitPair(cluster, operator);
    commandLine(cluster);
    scrape(leader);
    load(cluster, leader);
    List<TakeoverFigures> handedOver = new ArrayList<>();
    for (int i = 0; i < switchovers; i++) {
      LabNode to = cluster.other(leader);
      awaitTimeStep();
      handedOver.add(handovers.switchover(leader, to, "benchmark"));
      leader = awaitPair(cluster, operator);
    }
    takeover(
        "switchover, last to first byte, median of " + switchovers,
        handedOver,
        Duration.ofMillis(500));
    crashes(
        "host lost, no undertaker, median of " + crashes,
        cluster,
        operator,
        handovers::crash,
        cluster.sessionTimeout().plusMillis(500));
    crashes(
        "living host with undertaker, median of " + crashes,
        cluster,
        operator,
        handovers::crashAndBury,
        Duration.ofSeconds(1));
  }

  /** What a pair costs while it serves a trading client. */
  private void load(LabCluster cluster, LabNode leader) {
    ListMultimap<LabNode, Long> kilobytes = ArrayListMultimap.create();
    long begin = System.nanoTime();
    List<Duration> before = cluster.nodes().stream().flatMap(Benchmark::used).toList();
    for (int i = 0; i < LOAD_SAMPLES; i++) {
      Waiting.pause(LOAD_PAUSE);
      cluster.nodes().forEach(node -> kilobytes.put(node, node.daemon().residentKilobytes()));
    }
    List<Duration> after = cluster.nodes().stream().flatMap(Benchmark::used).toList();
    long nanos = System.nanoTime() - begin;
    for (LabNode node : cluster.nodes()) {
      table.row(
          "resident memory of " + role(node, leader) + ", median of " + LOAD_SAMPLES,
          median(kilobytes.get(node)) / 1024 + " MB",
          "200 MB");
    }
    List<String> names =
        cluster.nodes().stream()
            .map(node -> role(node, leader))
            .flatMap(name -> Stream.of("processor time of " + name, "  its gateway program"))
            .toList();
    for (int i = 0; i < names.size(); i++) {
      double share = (double) after.get(i).minus(before.get(i)).toNanos() / nanos;
      table.row(names.get(i), String.format(Locale.ROOT, "%.1f %%", 100 * share), "");
    }
  }

  private static String role(LabNode node, LabNode leader) {
    return node == leader ? "the leader" : "the standby";
  }

  /** The processor time of the daemon, and of all that it has started. */
  private static Stream<Duration> used(LabNode node) {
    return Stream.of(
        node.daemon().processorTime(),
        node.daemon().children().stream()
            .flatMap(child -> child.info().totalCpuDuration().stream())
            .reduce(Duration.ZERO, Duration::plus));
  }

  /** Beside a command that people know, taken in turns, so that both meet the same machine. */
  private void commandLine(LabCluster cluster) {
    Optional<Patronictl> patronictl = Patronictl.find(cluster, Waiting.PATIENCE);
    List<Duration> own = new ArrayList<>();
    List<Duration> other = new ArrayList<>();
    for (int i = 0; i < STATUS_RUNS; i++) {
      own.add(cluster.commandLine().asTyped().run(Waiting.PATIENCE, "status").wall());
      patronictl.ifPresent(known -> other.add(known.list(Waiting.PATIENCE)));
    }
    table.row("understudy status, median of " + STATUS_RUNS, median(own), Duration.ofMillis(500));
    table.row("  the quickest", Collections.min(own), "");
    if (other.isEmpty()) {
      table.row("patronictl list, to compare with", "-", "");
      table.note(Patronictl.HINT);
      return;
    }
    table.row("patronictl list, median of " + STATUS_RUNS, median(other), "");
    table.row("  the quickest", Collections.min(other), "");
    table.row(
        "understudy status / patronictl list",
        String.format(
            Locale.ROOT, "%.2f", (double) median(own).toNanos() / median(other).toNanos()),
        "1.50");
  }

  private void scrape(LabNode node) {
    List<Duration> scrapes = new ArrayList<>();
    for (int i = 0; i < SCRAPE_RUNS; i++) {
      long begin = System.nanoTime();
      // One that a busy machine answers late is asked again, and shows in the median.
      if (!Waiting.until(Waiting.PATIENCE, () -> node.answers("/metrics"))) {
        throw new LabException("Node " + node.id() + " does not show its metrics");
      }
      scrapes.add(Duration.ofNanos(System.nanoTime() - begin));
    }
    table.row(
        "scrape of the leader's metrics, median of " + SCRAPE_RUNS,
        median(scrapes),
        Duration.ofMillis(20));
  }

  /** A way of losing the leader. */
  private interface Loss {
    TakeoverFigures of(LabNode leader, LabNode successor);
  }

  private void crashes(
      String name, LabCluster cluster, Operator operator, Loss loss, Duration goal) {
    List<TakeoverFigures> figures = new ArrayList<>();
    for (int i = 0; i < crashes; i++) {
      LabNode leader = awaitPair(cluster, operator);
      // After three sessions that were lost soon the cluster would wait for an operator.
      var _ = operator.types(0, Waiting.PATIENCE, "unlock", "--reason", "benchmark", "--yes");
      awaitTimeStep();
      figures.add(loss.of(leader, cluster.other(leader)));
      leader.restart();
      leader.awaitReady();
    }
    takeover(name, figures, goal);
  }

  /**
   * A user name gets one code in each time step. A takeover that begins with a new step need not
   * wait for the next one, so this wait comes before the measurement.
   */
  private void awaitTimeStep() {
    if (driver != Driver.WEB_API) {
      Instant now = Instant.now();
      Waiting.pause(
          Duration.between(now, BrokerJournal.stepStart(now).plus(BrokerJournal.TIME_STEP)));
    }
  }

  /**
   * Shows the median run with its phases. The goal leaves out the login, whose length IBKR decides.
   */
  private void takeover(String name, List<TakeoverFigures> runs, Duration goal) {
    if (runs.isEmpty()) {
      return;
    }
    List<TakeoverFigures> sorted =
        runs.stream().sorted(Comparator.comparing(TakeoverFigures::withoutTimeStep)).toList();
    TakeoverFigures median = sorted.get(sorted.size() / 2);
    table.row(name, median.withoutTimeStep(), "");
    table.row("  the quickest", sorted.getFirst().withoutTimeStep(), "");
    table.row("  the slowest", sorted.getLast().withoutTimeStep(), "");
    table.row("  without the login", median.withoutLogin(), goal);
    median
        .phases()
        .forEach((phase, duration) ->
            table.row(
                "    " + phase + (phase.equals(TakeoverFigures.TIME_STEP) ? ", not counted" : ""),
                duration,
                ""));
  }

  /** Waits until one node serves and the other could take over; returns the one that serves. */
  private static LabNode awaitPair(LabCluster cluster, Operator operator) {
    ClusterView view =
        operator.waits(
            Waiting.PATIENCE,
            "A leader that serves with a standby that is ready",
            each ->
                each.leader().filter(each::serves).isPresent()
                    && cluster.nodes().stream().anyMatch(node -> each.standsBy(node.id())));
    return cluster.node(view.leader().orElseThrow());
  }

  private static <T extends Comparable<T>> T median(List<T> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }
}
