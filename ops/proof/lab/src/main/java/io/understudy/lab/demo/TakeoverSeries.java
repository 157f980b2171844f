package io.understudy.lab.demo;

import io.understudy.lab.cluster.BrokerJournal;
import io.understudy.lab.cluster.ClusterView;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.cluster.PhaseLog;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.OrderStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The takeovers of one cluster, one at a time, so that several clusters can take turns. */
final class TakeoverSeries {
  /** A later start could bring the code into the last 8 s of a time step, when none is sent. */
  private static final Duration LATEST_START = Duration.ofSeconds(16);

  /** The default {@code pre-submit-delay}, which a standby spends before a takeover. */
  private static final Duration FORM_REST = Duration.ofSeconds(5);

  /** A standby without Chromium opens no page. */
  private static final Duration LOGIN_PAGE_LIMIT = Duration.ofSeconds(30);

  private static final int ORDERS_BEFORE = 3;

  enum Kind {
    SWITCHOVER("switchover"),
    DAEMON_KILLED("daemon killed"),
    HOST_LOST("host lost");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  private final LabCluster cluster;
  private final Driver driver;
  private final Results results;
  private final Deque<Kind> open = new ArrayDeque<>();
  private Instant lastCode = Instant.now();
  private Instant readyAt = Instant.now();
  private LabNode leader;

  /** Waits until the cluster is ready. */
  TakeoverSeries(LabCluster cluster, Results results, int switchovers, int crashes) {
    this.cluster = cluster;
    this.driver = cluster.settings().drivers().getFirst();
    this.results = results;
    open.addAll(Collections.nCopies(switchovers, Kind.SWITCHOVER));
    open.addAll(Collections.nCopies(crashes, Kind.DAEMON_KILLED));
    open.addAll(Collections.nCopies(crashes, Kind.HOST_LOST));
    leader = awaitStandby();
  }

  int left() {
    return open.size();
  }

  Driver driver() {
    return driver;
  }

  /** Skips the remaining takeovers. */
  void abandon() {
    open.clear();
  }

  boolean usesCodes() {
    return driver != Driver.WEB_API && driver != Driver.EXTERNAL;
  }

  /** Whether the next takeover, if it began now, would not wait for a time step. */
  boolean due() {
    if (open.isEmpty() || !usesCodes()) {
      return !open.isEmpty();
    }
    // The login cannot begin before the session of a lost host has expired.
    Instant login =
        Instant.now()
            .plus(open.getFirst() == Kind.HOST_LOST ? cluster.sessionTimeout() : Duration.ZERO);
    Instant step = BrokerJournal.stepStart(login);
    return Instant.now().isAfter(readyAt)
        && step.isAfter(lastCode)
        && login.isBefore(step.plus(LATEST_START));
  }

  /** Returns when the cluster is quiet again. */
  void next() {
    Kind kind = open.removeFirst();
    LabNode successor = cluster.other(leader);
    Operator operator = new Operator(cluster.commandLine(), Narrator.silent());
    OrderStream.Gap gap;
    Optional<Instant> firstWithId;
    Optional<OrderStream> withIds = OrderStream.startWithIds(driver, successor);
    try (OrderStream orders = OrderStream.start(driver, successor)) {
      withIds.ifPresent(OrderStream::awaitNext);
      for (int i = 0; i < ORDERS_BEFORE; i++) {
        orders.awaitNext();
      }
      long begin = System.nanoTime();
      switch (kind) {
        case SWITCHOVER -> {
          var _ =
              operator.types(
                  0,
                  Waiting.PATIENCE,
                  "failover",
                  "--to",
                  successor.id(),
                  "--reason",
                  "benchmark",
                  "--yes");
        }
        case DAEMON_KILLED -> {
          leader.killDaemon();
          int status = leader.bury();
          if (status != 0) {
            throw new LabException("The undertaker ended with status " + status);
          }
        }
        case HOST_LOST -> leader.kill();
      }
      orders.awaitNext();
      gap = orders.longestGap(begin);
      withIds.ifPresent(OrderStream::awaitNext);
      firstWithId = withIds.map(stream -> stream.longestGap(begin).end());
    } finally {
      withIds.ifPresent(OrderStream::close);
    }
    lastCode = gap.end();
    record(kind, successor, gap, firstWithId);
    if (kind != Kind.SWITCHOVER) {
      leader.restart();
      // The pause after many sessions that were lost soon would be part of the next figure.
      var _ = operator.types(0, Waiting.PATIENCE, "unlock", "--reason", "benchmark", "--yes");
      leader.awaitReady();
    }
    leader = awaitStandby();
  }

  /** A standby counts as ready before its browser has started, which would slow the next figure. */
  private LabNode awaitStandby() {
    LabNode serving = awaitPair(cluster);
    if (driver == Driver.CLIENT_PORTAL
        && Waiting.until(
            LOGIN_PAGE_LIMIT,
            Duration.ofMillis(250),
            () -> PhaseLog.preparedLoginPage(cluster.other(serving)))) {
      readyAt = Instant.now().plus(FORM_REST);
    }
    return serving;
  }

  private void record(
      Kind kind, LabNode successor, OrderStream.Gap gap, Optional<Instant> firstWithId) {
    Duration codeWait =
        BrokerJournal.read(cluster.directory()).timeStepWait(successor.id(), gap.from(), gap.end());
    Duration taken = gap.length().minus(codeWait);
    results.note(
        "%s: %s: %d ms, and %d ms for a time step (%s)"
            .formatted(
                driver,
                kind.words,
                taken.toMillis(),
                codeWait.toMillis(),
                PhaseLog.stepsAfter(successor, gap.from()).orElse("the daemon logged no steps")));
    put(kind.words + ", s", taken);
    firstWithId.ifPresent(at ->
        put(kind.words + ", order with an id, s", taken.plus(Duration.between(gap.end(), at))));
  }

  private void put(String row, Duration taken) {
    List<Double> all = results.pool(row, driver.toString(), List.of(Results.seconds(taken)));
    results.put(row, driver.toString(), Results.spread(all, 2));
  }

  /** Waits until one node serves and the other could take over; returns the one that serves. */
  static LabNode awaitPair(LabCluster cluster) {
    ClusterView view =
        new Operator(cluster.commandLine(), Narrator.silent())
            .waits(
                Waiting.PATIENCE,
                "A leader that serves with a standby that is ready",
                each ->
                    each.leader().filter(each::serves).isPresent()
                        && cluster.nodes().stream().anyMatch(node -> each.standsBy(node.id())));
    return cluster.node(view.leader().orElseThrow());
  }
}
