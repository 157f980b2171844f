package io.understudy.lab.week;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.fault.SupervisedHosts;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Heavy trading through many switchovers, during which daemons and ZooKeeper servers must not grow.
 * One thread.
 *
 * <p>Counting a heap finds leaks, but it collects the garbage, and so lowers the peak. Both nodes
 * do the same work in turn. So one of them is counted, and the other one's daemon and server are
 * left undisturbed.
 */
final class LongRun {
  static final int MINUTES = 90;

  /** Each begins with a switchover, and ends with samples. */
  static final int ROUNDS = 18;

  /** Each node leads twice meanwhile. */
  private static final int WARM_UP_ROUNDS = 4;

  private final LabCluster cluster;
  private final SupervisedHosts hosts;
  private final Narrator narrator;
  private final Duration round;
  private final ImmutableList<LabProcess> processes;
  private final String undisturbed;
  private final boolean rest;
  private final Growth growth = new Growth();

  LongRun(LabCluster cluster, SupervisedHosts hosts, Narrator narrator, Duration length) {
    this.cluster = cluster;
    this.hosts = hosts;
    this.narrator = narrator;
    this.round = length.dividedBy(ROUNDS);
    this.processes =
        Stream.concat(
                cluster.nodes().stream().map(LabNode::daemon),
                cluster.zookeeper().hosts().stream().map(cluster.zookeeper()::server))
            .collect(ImmutableList.toImmutableList());
    // ZooKeeper's leader can have leaks of its own, so its heap is counted.
    LabNode last = cluster.nodes().getLast();
    this.undisturbed =
        cluster.zookeeper().leader().orElseThrow().equals(last.id())
            ? cluster.other(last).id()
            : last.id();
    this.rest = !cluster.settings().speaksTws();
  }

  void run(int seed) {
    cluster.differences().lines().forEach(narrator::say);
    narrator.say("No collection is forced on " + undisturbed + ".");
    if (rest) {
      RecordWriter.fillOrders(cluster);
    }
    try (Trading trading = new Trading(cluster, seed, narrator, Trading.Load.heavy(cluster))) {
      Engine visitors = Engine.startVisitors(cluster);
      trade(trading, visitors);
      visitors.stop();
    }
    measureIdle();
    measurePeaks();
    narrator.chapter("After the warm-up");
    growth.table().forEach(narrator::say);
    Trading.expectNone(growth.findings());
    if (rest) {
      RecordWriter.expectOrdersRewritten(cluster);
    }
  }

  private void trade(Trading trading, Engine visitors) {
    EventRunner events = new EventRunner(cluster, hosts, trading, narrator);
    Instant begun = Instant.now();
    for (int number = 1; number <= ROUNDS; number++) {
      narrator.chapter("Round %d of %d".formatted(number, ROUNDS));
      var _ = events.play(Event.SWITCHOVER);
      LabNode leader = hosts.awaitService();
      Instant served = Instant.now();
      // The engine uses both relays, and the same one for all samples.
      trading.connectThrough(leader);
      trading.connectThrough(cluster.other(leader));
      trading.goOnFor(Duration.between(Instant.now(), begun.plus(round.multipliedBy(number))));
      trading.await(
          "ticks and the status page on each node",
          Waiting.PATIENCE,
          () -> wereServed(visitors.log(), served));
      narrator.say(
          String.format(
              Locale.ROOT,
              "IBKR confirmed %.1f of the engine's requests a second.",
              1e3
                  * trading.tradesAfter(served)
                  / Duration.between(served, Instant.now()).toMillis()));
      sample(trading, number, leader, Duration.between(begun, Instant.now()));
    }
    trading.checkBooks();
    narrator.chapter("The load");
    narrator.say(trading.summary());
    List<JsonNode> visits = visitors.log().of("visited");
    narrator.say(
        "%d programs came and went, and read %d ticks; %d more were refused or cut off"
            .formatted(
                visits.size(),
                visits.stream().mapToLong(visit -> visit.path("ticks").asLong()).sum(),
                visitors.log().of("lost").size()));
  }

  private boolean wereServed(EngineLog visitors, Instant after) {
    return Stream.of(
            visitors.of("shown").stream(),
            visitors.of("visited").stream().filter(visit -> visit.path("ticks").asInt() > 0))
        .map(lines -> lines.filter(line -> EngineLog.at(line).isAfter(after)))
        .allMatch(lines ->
            lines.map(line -> line.path("node")).distinct().count() == cluster.nodes().size());
  }

  private void sample(Trading trading, int number, LabNode leader, Duration at) {
    expectNoRestart();
    Path details = PrivateFiles.directory(cluster.directory().resolve("heap-" + number));
    ResourceMeter meter = new ResourceMeter(cluster, trading, details, undisturbed);
    BiConsumer<String, Map<Resource, Long>> record =
        (subject, used) -> {
          narrator.say(subject + ": " + used);
          if (number > WARM_UP_ROUNDS) {
            growth.add(subject, at, used);
          }
        };
    for (LabNode node : cluster.nodes()) {
      record.accept(inRole(node, leader), meter.ofDaemon(node));
    }
    RecordWriter.withEmptyWrites(
        cluster,
        trading,
        number,
        () -> {
          for (String host : cluster.zookeeper().hosts()) {
            record.accept("ZooKeeper " + host, meter.ofServer(host));
          }
        });
  }

  private void measurePeaks() {
    for (LabNode node : cluster.nodes()) {
      growth.addPeak(
          node.id(), node.daemon().residentKilobytesMax() / 1024, cluster.daemonMemory());
    }
    for (String host : cluster.zookeeper().hosts()) {
      growth.addPeak(
          "ZooKeeper " + host,
          cluster.zookeeper().server(host).residentKilobytesMax() / 1024,
          cluster.serverMemory());
    }
  }

  private void measureIdle() {
    narrator.chapter(
        "Idle for %d s, without client or viewer".formatted(round.dividedBy(2).toSeconds()));
    LabNode leader = hosts.awaitService();
    List<LabNode> nodes = cluster.nodes();
    List<Duration> before = nodes.stream().map(node -> node.daemon().processorTime()).toList();
    long begun = System.nanoTime();
    Waiting.pause(round.dividedBy(2));
    expectNoRestart();
    for (int i = 0; i < nodes.size(); i++) {
      LabProcess daemon = nodes.get(i).daemon();
      narrator.say(
          String.format(
              Locale.ROOT,
              "%s: %.2f %% of a core, %d MB resident, %d MB that no file backs",
              inRole(nodes.get(i), leader),
              100.0
                  * daemon.processorTime().minus(before.get(i)).toNanos()
                  / (System.nanoTime() - begun),
              daemon.residentKilobytes() / 1024,
              daemon.anonymousKilobytes() / 1024));
    }
  }

  /** The supervisor would start it again, and so hide its growth. */
  private void expectNoRestart() {
    for (LabProcess process : processes) {
      if (!process.isAlive()) {
        throw new LabException("The process of " + process.name() + " has ended" + process.last());
      }
    }
  }

  private static String inRole(LabNode node, LabNode leader) {
    return node.id() + (node == leader ? " as leader" : " as standby");
  }
}
