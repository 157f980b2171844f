package io.understudy.node.loop;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.Assessor;
import io.understudy.node.core.positions.ClosedNames;
import io.understudy.node.core.positions.Comparison;
import io.understudy.node.core.positions.Fills;
import io.understudy.node.core.positions.Learned;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.Moments;
import io.understudy.node.core.positions.Reconciliation;
import io.understudy.node.core.positions.Symbols;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/**
 * Explains what the books lack while the gateway still lists the fills, for a comparison after
 * midnight. It raises no alert and stops no order. On the action lane; it uses the last known
 * books, so that no logout waits behind a database.
 */
final class ExplanationKeeper {
  /** An engine that has just written its books keeps up, and its day's fills may be many. */
  private static final Duration BOOKS_AGE_MIN = Duration.ofSeconds(15);

  /** The last comparison's differences stay in memory meanwhile. */
  private static final int HOLDINGS_MAX = 10_000;

  /**
   * Both sides, compared.
   *
   * @param identified the rows of the books, by conid where that was found
   */
  private record Sides(ImmutableList<Position> identified, Comparison found) {}

  private final CellDrivers cell;
  private final InstantSource wall;

  /** The hash code of the last reading's differences. */
  private int differences = ImmutableList.of().hashCode();

  /** Whether another list of fills could not explain more of those. */
  private boolean settled = true;

  ExplanationKeeper(CellDrivers cell, InstantSource wall) {
    this.cell = cell;
    this.wall = wall;
  }

  /** Does nothing unless the gateway forgets its fills. */
  void update(BooleanSupplier mayGoOn) throws DriverException {
    if (!cell.account().forgetsExecutionsAtMidnight()
        || cell.expected().isEmpty()
        || cell.books().remembered().isEmpty()
        || !mayGoOn.getAsBoolean()) {
      return;
    }
    Instant at = wall.instant();
    ImmutableList<Position> held = cell.account().positions(mayGoOn);
    Optional<KnownBooks.Newest> books = cell.books().remembered();
    if (books.isPresent() && held.size() <= HOLDINGS_MAX && mayGoOn.getAsBoolean()) {
      KnownBooks.Newest known = books.orElseThrow();
      explain(
          cell.scope().ofBooks(known.expected().positions(), held),
          held,
          new Moments(known.version().asOf(), known.expected().lastExecution(), at, wall.instant()),
          mayGoOn);
    }
  }

  private void explain(
      ImmutableList<Position> written,
      ImmutableList<Position> held,
      Moments moments,
      BooleanSupplier mayGoOn)
      throws DriverException {
    Learned learned = cell.books().learned();
    Executions listed = Executions.UNKNOWN;
    Sides sides = compared(written, held, listed);
    int before = differences;
    differences = sides.found().discrepancies().hashCode();
    settled &= differences == before;
    boolean lists = !settled && moments.booksAsOf().plus(BOOKS_AGE_MIN).isBefore(moments.heldAt());
    if (lists) {
      Instant since = Fills.since(moments.booksAsOf(), moments.heldAt(), Leniency.EXPLAINED);
      listed = cell.account().executions(since, mayGoOn);
      sides = compared(written, held, listed);
    }
    Fills fills = Fills.of(listed, moments, Leniency.EXPLAINED);
    // The first list after a change may lag behind the positions.
    settled |= lists && differences == before && !fills.busy();
    ImmutableList<Allowance> allowances =
        Assessor.explain(sides.found(), sides.identified(), learned.allowances(), fills);
    ClosedNames closed = ClosedNames.of(written, sides.identified(), allowances);
    // A node that no longer leads may have learnt from its successor meanwhile.
    cell.books()
        .learn(known -> known.equals(learned) ? known.with(closed).after(allowances) : known);
  }

  private Sides compared(
      ImmutableList<Position> written, ImmutableList<Position> held, Executions listed)
      throws DriverException {
    Symbols.Resolved resolved = Comparer.byConid(written, held, listed);
    ImmutableList<Position> identified =
        cell.books().learned().closed().resolve(resolved.positions());
    ImmutableList<Position> rows = cell.scope().ofBooks(identified, held);
    return new Sides(
        identified,
        Reconciliation.compare(
            rows,
            OptionalInt.empty(),
            cell.scope().ofBroker(held, rows),
            0,
            cell.tolerances(),
            ImmutableList.of()));
  }
}
