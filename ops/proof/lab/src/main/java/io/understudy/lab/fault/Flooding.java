package io.understudy.lab.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.RestProgram;
import io.understudy.lab.trading.RestProgram.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A trading program that reads far more often than IBKR allows, without waiting for its answers,
 * and cancels its resting orders meanwhile.
 */
final class Flooding {
  private static final int ORDERS = 10;

  private static final ImmutableSet<Integer> READ_ENDS = ImmutableSet.of(200, 503);

  private final LabCluster cluster;
  private final LabNode node;
  private final RestProgram program;

  private Flooding(LabCluster cluster, LabNode node, RestProgram program) {
    this.cluster = cluster;
    this.node = node;
    this.program = program;
  }

  /**
   * Expects that IBKR refuses no request for its pace, that reads still pass, that none loses its
   * connection, and that each cancellation succeeds at the first try. Returns the figures.
   */
  static String run(LabCluster cluster, LabNode through, int perSecond, Duration time) {
    try (RestProgram program = new RestProgram()) {
      return new Flooding(cluster, through, program).run(perSecond, time);
    }
  }

  private String run(int perSecond, Duration time) {
    List<String> orders = IntStream.range(0, ORDERS).mapToObj(_ -> place()).toList();
    CompletableFuture<List<Duration>> cancelling =
        CompletableFuture.supplyAsync(
            () -> cancelAll(orders, time), Thread.ofPlatform().daemon()::start);
    List<Answer> answers = flood(perSecond, time);
    if (cancelling.handle((_, failure) -> failure != null).join()) {
      throw new LabException(String.valueOf(cancelling.exceptionNow().getMessage()));
    }
    expectWithinLimits();
    Map<Integer, Long> byStatus =
        answers.stream()
            .collect(Collectors.groupingBy(Answer::status, TreeMap::new, Collectors.counting()));
    for (Answer answer : answers) {
      if (!READ_ENDS.contains(answer.status())) {
        throw new LabException("A read ended with " + answer + "; all, by status: " + byStatus);
      }
    }
    if (byStatus.getOrDefault(200, 0L) < time.toSeconds()) {
      throw new LabException("Not even one read a second passed; by status: " + byStatus);
    }
    List<Duration> took = cancelling.resultNow().stream().sorted().toList();
    return "%d of %d reads passed; cancellations took %s (median) and at most %s"
        .formatted(
            byStatus.get(200),
            answers.size(),
            Narrator.seconds(took.get(took.size() / 2)),
            Narrator.seconds(took.getLast()));
  }

  private String place() {
    Answer answer = program.placeWithoutId(node);
    return answer
        .orderNumber()
        .orElseThrow(() -> new LabException("An order was answered with " + answer));
  }

  private ImmutableList<Answer> flood(int perSecond, Duration time) {
    List<CompletableFuture<Answer>> reads = new ArrayList<>();
    long start = System.nanoTime();
    for (int i = 0; i < perSecond * time.toSeconds(); i++) {
      pauseUntil(start, Duration.ofSeconds(i).dividedBy(perSecond));
      reads.add(program.read(node, page(i)));
    }
    return reads.stream().map(CompletableFuture::join).collect(ImmutableList.toImmutableList());
  }

  /** Most reads differ, so that one answer cannot serve them all. */
  private static String page(int number) {
    return switch (number % 10) {
      case 0 -> "/iserver/account/orders";
      case 1 -> "/portfolio/accounts";
      case 2 -> "/iserver/marketdata/history?period=1d&bar=1h&conid=" + number;
      default -> "/iserver/marketdata/snapshot?fields=31&conids=" + number;
    };
  }

  private List<Duration> cancelAll(List<String> orders, Duration time) {
    List<Duration> took = new ArrayList<>();
    long start = System.nanoTime();
    for (String order : orders) {
      pauseUntil(start, time.multipliedBy(took.size() + 1L).dividedBy(orders.size() + 1L));
      long sent = System.nanoTime();
      Answer answer = program.cancel(node, order);
      took.add(Duration.ofNanos(System.nanoTime() - sent));
      if (answer.status() != 200 || !answer.text().contains("Request was submitted")) {
        throw new LabException("A cancellation ended with " + answer);
      }
    }
    return took;
  }

  private void expectWithinLimits() {
    JsonNode report = cluster.broker().report();
    if (report.path("pacingAnswers").asInt() > 0) {
      throw new LabException(
          "IBKR refused requests for their pace: " + report.path("pacingAnswersByCaller"));
    }
  }

  private static void pauseUntil(long startNanos, Duration since) {
    Duration left = since.minusNanos(System.nanoTime() - startNanos);
    if (left.isPositive()) {
      Waiting.pause(left);
    }
  }
}
