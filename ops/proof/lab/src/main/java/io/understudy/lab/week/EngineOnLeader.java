package io.understudy.lab.week;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The week's market and audit for an engine that runs on the leader, and so is lost with its host.
 * The market moves while this class waits. One thread.
 */
public final class EngineOnLeader {
  private static final Duration POLL_PAUSE = Duration.ofMillis(500);

  private final SimulatedBroker broker;
  private final Supplier<EngineLog> log;
  private final Market market;

  /**
   * Returns when the engine has resting orders, and has booked a fill.
   *
   * @param log of all its instances
   */
  public EngineOnLeader(SimulatedBroker broker, Supplier<EngineLog> log, int seed) {
    this.broker = broker;
    this.log = log;
    this.market = new Market(broker, seed, Market.Flow.QUIET);
    broker.addFault(Trading.FORGETFUL);
    awaitTrades(Instant.EPOCH);
    await("the first fill", () -> !log.get().of("booked").isEmpty());
  }

  /** Fills an order while the engine is away. Returns the time without trading, in words. */
  public String interrupt(Runnable cause) {
    cause.run();
    Instant lost = Instant.now();
    market.fill();
    awaitTrades(lost);
    return Narrator.seconds(log.get().gapsAfter(lost).findFirst().orElseThrow().length());
  }

  public void awaitTrades(Instant after) {
    await("trading", () -> log.get().tradesAfter(after) >= Trading.TRADES_MIN);
  }

  /** Waits for something that completes the sentence "Waited in vain for …". */
  public void await(String what, BooleanSupplier condition) {
    if (!Waiting.until(
        Waiting.PATIENCE,
        POLL_PAUSE,
        () -> {
          market.move();
          return condition.getAsBoolean();
        })) {
      throw new LabException(
          "Waited in vain for %s; the engine last lost its connection with %s"
              .formatted(what, log.get().last("lost").orElse(null)));
    }
  }

  /** The market rests until the engine has booked all fills. Then everything must agree. */
  public void checkBooks() {
    Trading.expectNone(audit().ofOrders());
    if (!Waiting.until(Waiting.PATIENCE, POLL_PAUSE, () -> audit().ofBooks().isEmpty())) {
      Trading.expectNone(audit().ofBooks());
    }
  }

  private Audit audit() {
    return new Audit(log.get(), broker.book(LabCluster.USER));
  }
}
