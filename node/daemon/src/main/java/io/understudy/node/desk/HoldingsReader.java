package io.understudy.node.desk;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Holdings;
import io.understudy.node.core.holdings.Holdings.Part;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.Now;
import io.understudy.node.spi.AccountSource;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Reads positions, orders and executions for an operator, once. Each list is a task on the action
 * lane, which gives way as soon as another task waits there, and begins again after it.
 */
public final class HoldingsReader {
  private static final Duration DAY = Duration.ofDays(1);

  /** The Web API may take half a minute to load the orders. */
  private static final Duration LIST_MAX = Duration.ofSeconds(45);

  private static final Comparator<Position> BY_SYMBOL =
      Comparator.comparing(Position::account)
          .thenComparing(position -> position.description().symbol())
          .thenComparing(Position::instrument);

  private final AccountSource account;
  private final CallQueue action;
  private final Supplier<Now> clock;
  private final Supplier<Optional<String>> obstacle;
  private Instant since = Instant.EPOCH;

  /**
   * @param obstacle why nothing more may be read
   */
  public HoldingsReader(
      AccountSource account,
      CallQueue action,
      Supplier<Now> clock,
      Supplier<Optional<String>> obstacle) {
    this.account = account;
    this.action = action;
    this.clock = clock;
    this.obstacle = obstacle;
  }

  public Holdings read() {
    Instant now = clock.get().wall();
    since = now.minus(DAY);
    Part<Position> positions = part(this::positions);
    Part<WorkingOrder> orders = part(this::orders);
    Part<Execution> executions = part(this::executions);
    return new Holdings(now, positions, orders, executions, since);
  }

  private Part<Position> positions(BooleanSupplier mayGoOn) throws DriverException {
    return Part.of(ImmutableList.sortedCopyOf(BY_SYMBOL, account.positions(mayGoOn)), "");
  }

  private Part<WorkingOrder> orders(BooleanSupplier mayGoOn) throws DriverException {
    Orders orders = account.orders(ImmutableSet.of(), mayGoOn);
    Part<WorkingOrder> all = Part.of(orders.all(), orders.doubt());
    return new Part<>(all.shown(), orders.open().size(), all.doubt());
  }

  private Part<Execution> executions(BooleanSupplier mayGoOn) throws DriverException {
    Executions listed = account.executions(since, mayGoOn);
    since = Comparators.max(since, listed.completeSince().orElse(since));
    return Part.of(
        listed.all().reverse().stream()
            .filter(execution -> !execution.time().isBefore(since))
            .collect(ImmutableList.toImmutableList()),
        listed.completeSince().isPresent() && listed.unlisted().isEmpty()
            ? ""
            : "IBKR's list may be incomplete");
  }

  private interface Reading<T> {
    Part<T> read(BooleanSupplier mayGoOn) throws DriverException;
  }

  private <T> Part<T> part(Reading<T> reading) {
    MonotonicTime end = clock.get().monotonic().plus(LIST_MAX);
    Supplier<Optional<String>> stop =
        () ->
            clock.get().monotonic().isBefore(end)
                ? obstacle.get()
                : Optional.of("IBKR did not list them in time");
    while (true) {
      AtomicBoolean gaveWay = new AtomicBoolean();
      BooleanSupplier mayGoOn =
          () -> {
            gaveWay.compareAndSet(false, action.hasWaiting());
            return !gaveWay.get() && stop.get().isEmpty();
          };
      try {
        return action.call(
            () -> {
              if (!mayGoOn.getAsBoolean()) {
                throw DriverException.transientError("IBKR was not asked");
              }
              return reading.read(mayGoOn);
            },
            LIST_MAX);
      } catch (DriverException e) {
        Optional<String> reason = stop.get();
        if (reason.isPresent() || !gaveWay.get()) {
          return Part.of(ImmutableList.of(), reason.orElse(String.valueOf(e.getMessage())));
        }
      }
    }
  }
}
