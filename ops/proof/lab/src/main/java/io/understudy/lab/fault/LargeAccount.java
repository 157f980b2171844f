package io.understudy.lab.fault;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.ClusterView;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabPositions;
import io.understudy.lab.cluster.PhaseLog;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.time.Duration;

/** An account with very many positions, all different from the expected ones. */
final class LargeAccount {
  /** IBKR returns a hundred positions at a time, and a node asks at most four times a second. */
  private static final Duration COMPARE_LIMIT = Duration.ofMinutes(10);

  private static final Duration POLL_PAUSE = Duration.ofSeconds(1);

  private static final String SERVING = "SERVING";
  private static final JsonMapper JSON = new JsonMapper();

  private final ScenarioWorld world;
  private final Expectations expectations;

  LargeAccount(ScenarioWorld world, Expectations expectations) {
    this.world = world;
    this.expectations = expectations;
  }

  void disagree(int count) {
    set(LabPositions.manyAtBroker(count), LabPositions.manyExpectedOtherwise(count));
  }

  void agree() {
    set(LabPositions.atBroker(LabPositions.expectedShares()).toString(), LabPositions.expected());
  }

  /** The daemon that runs now compares them all. */
  void expectFound(String host, int count) {
    LabNode node = world.node(host);
    LabProcess daemon = node.daemon();
    long begun = System.nanoTime();
    boolean over =
        Waiting.until(
            COMPARE_LIMIT,
            POLL_PAUSE,
            () -> !daemon.isAlive() || PhaseLog.entries(node, SERVING) > 0);
    String found = count + " of " + count + " positions differ";
    if (!over || !daemon.isAlive() || !daemon.said(found)) {
      throw new LabException(host + " did not find that " + found + daemon.last());
    }
    expectations.note(
        found + " after " + Narrator.seconds(Duration.ofNanos(System.nanoTime() - begun)));
  }

  /** The command line gets each of them once, page by page, and the daemon has borne all that. */
  void expectListed(String host, int count) {
    CommandLine.Ran ran =
        world.cluster().commandLine().run(Waiting.PATIENCE, "discrepancies", "-o", "json");
    ImmutableList<Integer> listed = instruments(ran);
    if (!listed.equals(LabPositions.manyInstruments(count).boxed().toList())) {
      throw new LabException(
          "%s listed %d differences (expected: each of the %d once)"
              .formatted(ran.shown(), listed.size(), count));
    }
    LabNode node = world.node(host);
    long begun = PhaseLog.entries(node, SERVING);
    if (begun != 1) {
      throw new LabException(host + " began to serve " + begun + " times (expected: once)");
    }
    var _ =
        world
            .operator()
            .waits(
                Waiting.PATIENCE,
                "That " + host + " refuses orders",
                view -> view.cell(host).filter(ClusterView.Cell::refusesOrders).isPresent());
    long memory = node.daemon().residentKilobytesMax() / 1024;
    int limit = world.cluster().daemonMemory();
    if (memory > limit) {
      throw new LabException(
          "The daemon of %s took %d MiB (expected: at most %d)".formatted(host, memory, limit));
    }
    expectations.note(
        "all listed in %s, the daemon took at most %d MiB"
            .formatted(Narrator.seconds(ran.wall()), memory));
  }

  private static ImmutableList<Integer> instruments(CommandLine.Ran ran) {
    if (ran.exitCode() != 0) {
      throw new LabException(
          ran.shown() + " ended with status " + ran.exitCode() + ": " + ran.output().strip());
    }
    try {
      return JSON.readTree(ran.output())
          .path("discrepancies")
          .valueStream()
          .map(discrepancy -> discrepancy.path("instrument").asInt())
          .sorted()
          .collect(ImmutableList.toImmutableList());
    } catch (IOException e) {
      throw new LabException(ran.shown() + " printed no JSON", e);
    }
  }

  private void set(String atBroker, String expected) {
    world.cluster().broker().setPositions(LabCluster.USER, LabCluster.ACCOUNT, atBroker);
    var _ = PrivateFiles.write(world.cluster().expectedPositions(), expected);
  }
}
