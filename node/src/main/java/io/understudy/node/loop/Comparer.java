package io.understudy.node.loop;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.failover.Effect;
import io.understudy.node.core.positions.Comparison;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.OrderListing;
import io.understudy.node.core.positions.Position;
import io.understudy.node.core.positions.Reconciliation;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PositionSource;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Reads what the engine expects and what the broker has, and compares both. On the action lane. */
final class Comparer {
  private final CellDrivers cell;

  /** What the last comparison found, in full; only the first of them are published. */
  private volatile ImmutableList<Discrepancy> discrepancies = ImmutableList.of();

  Comparer(CellDrivers cell) {
    this.cell = cell;
  }

  /** Any thread. */
  ImmutableList<Discrepancy> discrepancies() {
    return discrepancies;
  }

  /**
   * Reads the expected positions first: without them there is no need to ask IBKR.
   *
   * @param mayWait whether, with this result, to go on waiting for orders that are only listed
   */
  ReconciliationReport report(
      Effect.ComparePositions compare, Predicate<ReconciliationReport> mayWait)
      throws DriverException {
    // Before the next ones are made: together they may need more memory than there is.
    discrepancies = ImmutableList.of();
    ReconciliationReport report =
        cell.expected().isEmpty()
            ? ReconciliationReport.unchecked(cell.gateway().positions().size())
            : compared(compare, cell.expected().orElseThrow());
    return compare.strict() && report.orders().isEmpty() && cell.gateway().listsOrders()
        ? report.with(listing(() -> mayWait.test(report)))
        : report;
  }

  /** A list that is only shown never keeps the gate shut. */
  private OrderListing listing(BooleanSupplier mayWait) {
    try {
      return OrderListing.of(cell.gateway().openOrders(mayWait));
    } catch (DriverException e) {
      return OrderListing.failed(
          mayWait.getAsBoolean()
              ? String.valueOf(e.getMessage())
              : "IBKR did not list them in time");
    }
  }

  /** Reads the source again before it reports a difference: the engine may have been writing. */
  private ReconciliationReport compared(Effect.ComparePositions compare, PositionSource source)
      throws DriverException {
    FirstTry first = firstTry(compare, source);
    if (first.report().clean()) {
      return first.report();
    }
    discrepancies = ImmutableList.of();
    return compared(compare, source.expected(), first.actual(), first.orders());
  }

  /** Without the expected positions: two readings together may need more memory than there is. */
  private record FirstTry(
      ReconciliationReport report, ImmutableList<Position> actual, Optional<OrderListing> orders) {}

  private FirstTry firstTry(Effect.ComparePositions compare, PositionSource source)
      throws DriverException {
    PositionSource.Expected expected = source.expected();
    ImmutableList<Position> actual = cell.gateway().positions();
    Optional<OrderListing> orders =
        compare.strict() && expected.openOrders().isPresent()
            ? Optional.of(OrderListing.of(cell.gateway().openOrders(() -> true)))
            : Optional.empty();
    return new FirstTry(compared(compare, expected, actual, orders), actual, orders);
  }

  /**
   * @param orders at the broker; empty where they are not to be compared
   */
  private ReconciliationReport compared(
      Effect.ComparePositions compare,
      PositionSource.Expected expected,
      ImmutableList<Position> actual,
      Optional<OrderListing> orders) {
    Comparison comparison =
        Reconciliation.compare(
            expected.positions(),
            orders.isPresent() ? expected.openOrders() : OptionalInt.empty(),
            actual,
            orders.map(OrderListing::count).orElse(0),
            cell.tolerances(),
            compare.accepted());
    discrepancies = comparison.discrepancies();
    return orders.map(comparison.report()::with).orElse(comparison.report());
  }
}
