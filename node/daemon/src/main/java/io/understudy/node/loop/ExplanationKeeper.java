package io.understudy.node.loop;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.Assessor;
import io.understudy.node.core.positions.ClosedNames;
import io.understudy.node.core.positions.Comparison;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.Fills;
import io.understudy.node.core.positions.InterimExplanations;
import io.understudy.node.core.positions.Learned;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.Moments;
import io.understudy.node.core.positions.Reconciliation;
import io.understudy.node.core.positions.Symbols;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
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

  /** The hash code of the differences that had no allowance at the last reading. */
  private int unexplained;

  /** Whether another list of fills could not explain more of those. */
  private boolean settled;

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
      explain(books.orElseThrow(), held, at, mayGoOn);
    }
  }

  private void explain(
      KnownBooks.Newest books, ImmutableList<Position> held, Instant at, BooleanSupplier mayGoOn)
      throws DriverException {
    Instant asOf = books.version().asOf();
    Moments moments = new Moments(asOf, books.expected().lastExecution(), at, wall.instant());
    ImmutableList<Position> written = cell.scope().ofBooks(books.expected().positions(), held);
    Learned learned = cell.books().learned();
    ImmutableList<Allowance> earlier =
        learned.interim().addedTo(learned.allowances(), books.identity());
    Executions listed = Executions.UNKNOWN;
    Sides sides = compared(written, held, listed);
    List<Discrepancy> open =
        sides.found().discrepancies().stream()
            .filter(found -> earlier.stream().noneMatch(one -> one.covers(found)))
            .toList();
    int before = unexplained;
    unexplained = open.hashCode();
    settled &= unexplained == before;
    boolean lists = !open.isEmpty() && !settled && asOf.plus(BOOKS_AGE_MIN).isBefore(at);
    if (lists) {
      listed = cell.account().executions(Fills.since(asOf, at, Leniency.EXPLAINED), mayGoOn);
      sides = compared(written, held, listed);
    }
    Fills fills = Fills.of(listed, moments, Leniency.EXPLAINED);
    // The first list after a change may lag behind the positions.
    settled |= lists && unexplained == before && !fills.busy();

    InterimExplanations interim =
        InterimExplanations.of(
            books.identity(), Assessor.explain(sides.found(), sides.identified(), earlier, fills));
    ClosedNames closed = ClosedNames.of(written, sides.identified(), interim.all());
    // A node that no longer leads may have learnt from its successor meanwhile.
    cell.books().learn(known -> known.equals(learned) ? known.with(closed).with(interim) : known);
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
