package io.understudy.node.desk;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.holdings.Holdings;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.rules.commands.DeskRules;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What an operator reads and cancels at the broker, for one gateway. No decision of the core
 * depends on it. The lease, the epoch and the phase are checked before each request, so it ends
 * when the cell cedes or is fenced. Any thread; blocks.
 */
public final class OrderDesk {
  private static final Logger log = LoggerFactory.getLogger(OrderDesk.class);

  /** However often operators ask, the trading programs keep most of IBKR's limits. */
  private static final Duration READING_LIFETIME = Duration.ofSeconds(15);

  /** The Web API takes a request for each order, and about five of them in a second. */
  private static final Duration CANCELLING_MAX = Duration.ofMinutes(5);

  private record Kept(Holdings holdings, Epoch epoch, MonotonicTime until) {}

  private final GatewayId id;
  private final GatewayDriver gateway;
  private final CallQueue action;
  private final Supplier<Now> clock;
  private final Lock reading = new ReentrantLock();
  private final ReentrantLock cancelling = new ReentrantLock();
  private final AtomicReference<@Nullable Kept> kept = new AtomicReference<>();
  private final Multiset<Cancellation.Outcome> outcomes = ConcurrentHashMultiset.create();

  public OrderDesk(GatewayId id, GatewayDriver gateway, CallQueue action, Supplier<Now> clock) {
    this.id = id;
    this.gateway = gateway;
    this.action = action;
    this.clock = clock;
  }

  /**
   * A reading that has just ended, or the one under way, or a new one.
   *
   * @throws DriverException if this node has no session to ask
   */
  public Holdings holdings(Supplier<Optional<CellRecord>> leased) throws DriverException {
    reading.lock();
    try {
      Epoch epoch = epoch(leased);
      Kept last = kept.get();
      if (last != null
          && last.epoch().equals(epoch)
          && clock.get().monotonic().isBefore(last.until())) {
        return last.holdings();
      }
      int cancelled = outcomes.size();
      Holdings read =
          new HoldingsReader(gateway, action, clock, () -> obstacle(leased, epoch)).read();
      if (cancelled == outcomes.size()) {
        kept.set(new Kept(read, epoch, clock.get().monotonic().plus(READING_LIFETIME)));
      }
      return read;
    } finally {
      reading.unlock();
    }
  }

  /**
   * Cancels all open orders, for as long as trading is halted.
   *
   * @param history takes a line when it begins, and one with the result
   * @throws DriverException if nothing was asked of the broker
   */
  public Cancellation cancel(
      Supplier<Optional<CellRecord>> leased,
      BooleanSupplier isHalted,
      String reason,
      BiConsumer<Epoch, String> history)
      throws DriverException {
    if (!cancelling.tryLock()) {
      throw DriverException.transientError("the orders are being cancelled already");
    }
    try {
      Epoch epoch = epoch(leased);
      MonotonicTime end = clock.get().monotonic().plus(CANCELLING_MAX);
      Supplier<Optional<String>> obstacle =
          () ->
              DeskRules.againstCancelling(leased.get(), isHalted.getAsBoolean())
                  .or(() ->
                      clock.get().monotonic().isBefore(end)
                          ? obstacle(leased, epoch)
                          : Optional.of(
                              "cancelling took more than " + CANCELLING_MAX.toMinutes() + " min"));
      requireNone(obstacle.get());
      history.accept(epoch, "cancel orders: " + reason);
      Cancellation result =
          action.call(
              () ->
                  new Canceller(gateway::orders, gateway::cancel, obstacle)
                      .run(() -> clock.get().monotonic(), Uninterruptibles::sleepUninterruptibly),
              CANCELLING_MAX);
      result.entries().forEach(entry -> outcomes.add(entry.outcome()));
      kept.set(null);
      log.info(
          "Cancelled orders gateway={} epoch={} outcome={} orders={}",
          id,
          epoch,
          result.outcome(),
          result.entries().size());
      history.accept(epoch, "result of cancelling orders: " + result.sentence());
      return result;
    } finally {
      cancelling.unlock();
    }
  }

  public boolean isCancelling() {
    return cancelling.isLocked();
  }

  /** How many orders came to this, in this run. */
  public int count(Cancellation.Outcome outcome) {
    return outcomes.count(outcome);
  }

  /** The epoch under which this node holds the session. */
  private Epoch epoch(Supplier<Optional<CellRecord>> leased) throws DriverException {
    Epoch epoch = leased.get().map(CellRecord::epoch).orElse(Epoch.NONE);
    requireNone(obstacle(leased, epoch));
    return epoch;
  }

  private Optional<String> obstacle(Supplier<Optional<CellRecord>> leased, Epoch epoch) {
    return DeskRules.againstAsking(id, leased.get(), epoch);
  }

  private static void requireNone(Optional<String> obstacle) throws DriverException {
    if (obstacle.isPresent()) {
      throw DriverException.transientError(obstacle.get());
    }
  }
}
