package io.understudy.lab.week;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabPositions;
import io.understudy.lab.process.LabException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The storm's two programs with their books and a market, for the benchmark. Owns one thread, which
 * keeps the books; closing ends it and the programs. Thread-safe.
 */
public final class Traders implements AutoCloseable {
  private static final int SEED = 1;

  /** No order is larger. */
  private static final int WHOLE_ORDER = 3 * Market.Flow.BUSY.lot();

  /** Small enough for the resting orders to outlast any gap. */
  private static final int SMALL_LOT = 10;

  private final LabCluster cluster;
  private final Programs programs;
  private final Market wholeOrders;
  private final Market smallLots;
  private final Books books = new Books();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> ticking;
  private boolean busy;
  private int booked;

  public Traders(LabCluster cluster) {
    this.cluster = cluster;
    Engine.checkLibrary(cluster.settings().drivers().getFirst());
    cluster.broker().addFault(Trading.FORGETFUL);
    // The benchmark leaves out IBKR's own times, with every driver.
    cluster.broker().addFault(Trading.INSTANT_ORDERS);
    LabPositions.atBroker(LabPositions.expectedShares())
        .forEach(row -> books.add(row, row.path("position").asLong()));
    programs = new Programs(cluster, SEED);
    wholeOrders = market(WHOLE_ORDER);
    smallLots = market(SMALL_LOT);
    ticking = clock.scheduleAtFixedRate(this::tick, 1, 1, TimeUnit.SECONDS);
  }

  /** One for each program. */
  public synchronized ImmutableList<EngineLog> logs() {
    if (ticking.state() == Future.State.FAILED) {
      throw new LabException("Market or books have failed: " + ticking.exceptionNow());
    }
    return programs.logs();
  }

  public synchronized boolean tradeSince(Instant moment) {
    return logs().stream().allMatch(log -> log.tradesAfter(moment) >= Trading.TRADES_MIN);
  }

  public synchronized void fillOneOrder() {
    wholeOrders.fill();
  }

  public synchronized void fillEachSecond() {
    busy = true;
  }

  /** How many fills the broker has made. */
  public int fills() {
    return cluster.broker().book(LabCluster.USER).path("executions").size();
  }

  /** How many fills the programs had booked when the books were last written. */
  public synchronized int booked() {
    return booked;
  }

  /** Fails if an order was doubled or lost. */
  public synchronized void checkOrders() {
    Trading.expectNone(audit().ofOrders());
  }

  @Override
  public void close() {
    clock.close();
    programs.close();
  }

  private synchronized void tick() {
    if (busy) {
      smallLots.fill();
    }
    Audit audit = audit();
    books.follow(audit);
    books.deliverTo(cluster.expectedPositions());
    booked = audit.engine().of("booked").size();
  }

  private Audit audit() {
    return new Audit(programs.log(), cluster.broker().book(LabCluster.USER));
  }

  private Market market(int lot) {
    return new Market(cluster.broker(), SEED, new Market.Flow(Duration.ZERO, lot, 1, 0));
  }
}
