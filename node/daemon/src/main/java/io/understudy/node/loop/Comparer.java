package io.understudy.node.loop;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.Assessment;
import io.understudy.node.core.positions.Assessor;
import io.understudy.node.core.positions.ClosedNames;
import io.understudy.node.core.positions.Comparison;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.Expiries;
import io.understudy.node.core.positions.Fills;
import io.understudy.node.core.positions.Learned;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.Moments;
import io.understudy.node.core.positions.OrderListing;
import io.understudy.node.core.positions.Reconciliation;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.positions.ReconciliationReport.Basis;
import io.understudy.node.core.positions.Scope;
import io.understudy.node.core.positions.Symbols;
import io.understudy.node.core.positions.Trust;
import io.understudy.node.core.positions.TrustCheck;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PositionSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads what the engine expects and what the broker has, and compares both. On the action lane. */
final class Comparer {
  /** More than these are dropped before the next ones are made: memory may not hold both. */
  private static final int KEPT_MEANWHILE_MAX = 2_000;

  private static final Duration STEP = Duration.ofMillis(100);

  /**
   * Whether a comparison may go on waiting for the broker.
   *
   * @param forHoldings for what is compared
   * @param forFills for fills that decide the result; each reading gets one
   * @param forDisplay for what is only shown with that result
   */
  record WaitPolicy(
      BooleanSupplier forHoldings,
      Supplier<BooleanSupplier> forFills,
      Predicate<ReconciliationReport> forDisplay) {}

  /**
   * What the broker has.
   *
   * @param orders empty where they are not to be compared
   */
  private record Held(
      Instant at, Instant until, ImmutableList<Position> positions, Optional<Orders> orders) {}

  /**
   * The broker's executions.
   *
   * @param failure empty unless the broker did not list them
   */
  private record Listed(Executions executions, String failure, boolean asked) {
    static final Listed NOT_ASKED = new Listed(Executions.UNKNOWN, "", false);

    Listed(Executions executions, String failure) {
      this(executions, failure, true);
    }
  }

  /** Without the books: two readings together may need more memory than there is. */
  private record FirstTry(
      Held held,
      long digest,
      Instant since,
      ReconciliationReport report,
      Optional<Assessment> clean) {}

  /**
   * Without an assessment that must be repeated: memory may not hold the differences of two.
   *
   * @param fillsLag after which IBKR lists the fills that could still explain a difference
   */
  private record SecondTry(Optional<Assessment> settled, Duration fillsLag) {}

  private final CellDrivers cell;
  private final InstantSource wall;

  /** What the last comparison found, in full; only the first of them are published. */
  private volatile ImmutableList<Discrepancy> discrepancies = ImmutableList.of();

  /** The notes of the last comparison, which the history has already. */
  private ImmutableList<String> noted = ImmutableList.of();

  /** Whether the books changed while the last reading waited for the fills. */
  private boolean booksMoved;

  Comparer(CellDrivers cell, InstantSource wall) {
    this.cell = cell;
    this.wall = wall;
  }

  /** Any thread. */
  ImmutableList<Discrepancy> discrepancies() {
    return discrepancies;
  }

  /** Reads the expected positions first: without them there is no need to ask IBKR. */
  Assessment compare(Effect.ComparePositions compare, WaitPolicy policy) throws DriverException {
    if (discrepancies.size() > KEPT_MEANWHILE_MAX) {
      discrepancies = ImmutableList.of();
    }
    Assessment found;
    cell.books().comparing(true);
    try {
      found =
          cell.expected().isEmpty()
              ? unchecked()
              : confirmed(compare, cell.expected().orElseThrow(), policy);
    } finally {
      cell.books().comparing(false);
    }
    discrepancies = found.discrepancies();
    found = found.noting(news(found.notes()));
    ImmutableList<Allowance> allowances = found.allowances();
    cell.books().learn(learned -> learned.after(allowances));
    ReconciliationReport report = found.report();
    if (!compare.strict() || report.orders().isPresent() || !cell.account().listsOrders()) {
      return found;
    }
    boolean opensGate = report.clean() && compare.leniency() != Leniency.IN_FLIGHT;
    return found.with(
        report.with(
            opensGate && cell.account().listsOrdersLater()
                ? OrderListing.later()
                : listing(() -> policy.forDisplay().test(report))));
  }

  private ImmutableList<String> news(ImmutableList<String> notes) {
    ImmutableList<String> before = noted;
    noted = notes;
    return notes.stream().filter(note -> !before.contains(note)).collect(toImmutableList());
  }

  private Assessment unchecked() throws DriverException {
    Basis basis = new Basis(wall.instant(), Optional.empty(), Optional.empty(), Optional.empty());
    return new Assessment(
        ReconciliationReport.unchecked(cell.account().positions().size()).with(basis),
        ImmutableList.of(),
        ImmutableList.of(),
        Duration.ZERO,
        ImmutableList.of());
  }

  /** A list that is only shown never keeps the gate shut. */
  private OrderListing listing(BooleanSupplier mayWait) {
    try {
      return shown(cell.account().orders(ImmutableSet.of(), mayWait));
    } catch (DriverException e) {
      return OrderListing.failed(
          failure(e, mayWait) + (mayWait.getAsBoolean() ? "" : "; try `understudy positions`"));
    }
  }

  /** A list in doubt can show too many orders, but never too few. A cut one confirms nothing. */
  private static OptionalInt toCompare(KnownBooks.Newest books, Orders orders) {
    OptionalInt expected = books.expected().openOrders();
    int missing = expected.orElse(0) - orders.open().size();
    String doubt = missing == 0 ? orders.defect() : orders.doubt();
    return missing < 0 || doubt.isEmpty() ? expected : OptionalInt.empty();
  }

  /** A list that may be incomplete is not shown as the number of open orders. */
  private static OrderListing shown(Orders orders) {
    String doubt = orders.open().isEmpty() ? orders.doubt() : orders.defect();
    return doubt.isEmpty() ? OrderListing.of(orders.open()) : OrderListing.failed(doubt);
  }

  private static String failure(DriverException e, BooleanSupplier mayWait) {
    return mayWait.getAsBoolean() ? e.getMessage() : "IBKR did not list them in time";
  }

  /**
   * Programs that catch up meanwhile may get ahead of a reading. While no order passes, a second
   * one costs less than a false refusal.
   */
  private Assessment confirmed(
      Effect.ComparePositions compare, PositionSource source, WaitPolicy policy)
      throws DriverException {
    // No variable may keep the first differences while the second ones are made.
    Optional<Assessment> settled =
        Optional.of(compared(compare, source, policy))
            .filter(found ->
                found.report().clean() || !booksMoved || !cell.relay().intake().readsOnly());
    return settled.isPresent() ? settled.orElseThrow() : compared(compare, source, policy);
  }

  private static void waitOut(Duration time, WaitPolicy policy) throws DriverException {
    try {
      for (Duration left = time; left.isPositive(); left = left.minus(STEP)) {
        Thread.sleep(STEP);
        requireWanted(policy);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DriverException.transientError("the comparison was interrupted", e);
    }
  }

  /**
   * Only a difference is worth asking for executions. They are read after the positions, so that
   * they include every fill in these. Then the source is read again: the engine may have been
   * writing.
   */
  private Assessment compared(
      Effect.ComparePositions compare, PositionSource source, WaitPolicy policy)
      throws DriverException {
    FirstTry first = firstTry(compare, source, policy);
    if (first.clean().isPresent()) {
      return first.clean().orElseThrow();
    }
    requireWanted(policy);

    BooleanSupplier forFills = policy.forFills().get();
    BooleanSupplier mayWait =
        compare.leniency() == Leniency.NONE
            ? () -> policy.forDisplay().test(first.report())
            : forFills;
    Instant since = first.since();
    Instant askedAt = wall.instant();
    Listed listed = executions(since, mayWait);
    requireWanted(policy);
    KnownBooks.Newest books = cell.books().newest(source, compare.epoch());
    Instant readAt = wall.instant();
    booksMoved = books.version().digest() != first.digest();
    Instant newest = booksMoved ? readAt : first.held().until();
    Duration waited = Duration.between(newest, askedAt.plus(listed.executions().delay()));
    SecondTry second = secondTry(compare, books, first.held(), listed, waited);
    if (second.settled().isPresent()) {
      return trusted(compare, second.settled().orElseThrow(), books);
    }
    Duration lag = second.fillsLag();
    waitOut(Comparators.min(Duration.between(readAt, newest.plus(lag)), lag), policy);
    Listed later = executions(since, forFills);
    if (!later.failure().isEmpty()) {
      throw DriverException.transientError(later.failure());
    }
    Executions all = listed.executions().completedBy(later.executions(), readAt);
    return trusted(compare, assessed(compare, books, first.held(), new Listed(all, "")), books);
  }

  /**
   * Assesses with the first list of fills.
   *
   * @param waited from the newer of books and positions until that list
   */
  private SecondTry secondTry(
      Effect.ComparePositions compare,
      KnownBooks.Newest books,
      Held held,
      Listed listed,
      Duration waited)
      throws DriverException {
    Assessment found = assessed(compare, books, held, listed);
    // The last comparison has waited for the fills of the differences that it found.
    boolean known = !found.report().clean() && found.discrepancies().equals(discrepancies);
    boolean waits = !known && listed.failure().isEmpty() && !compare.onlyAlerts();
    Duration lag = waits ? found.fillsLag() : Duration.ZERO;
    boolean settled = lag.isZero() || lag.compareTo(waited) <= 0;
    return new SecondTry(Optional.of(found).filter(_ -> settled), lag);
  }

  /** A difference from the last known books may be none: another node may have a better source. */
  private static Assessment trusted(
      Effect.ComparePositions compare, Assessment found, KnownBooks.Newest books)
      throws DriverException {
    ReconciliationReport report = found.report();
    if (books.failure().isPresent()
        && !compare.lastKnownMayDiffer()
        && report.differing() > report.explanation().held()) {
      throw books.failure().get();
    }
    return found;
  }

  /** The last known books lack every fill since the source has failed. */
  private static Leniency reach(Effect.ComparePositions compare, KnownBooks.Newest books) {
    return books.failure().isPresent() ? Leniency.EXPLAINED : compare.leniency();
  }

  /** IB Gateway and a database finish a call that has begun, and a logout waits behind it. */
  private static void requireWanted(WaitPolicy policy) throws DriverException {
    if (!policy.forHoldings().getAsBoolean()) {
      throw DriverException.transientError("the comparison gave way to other work");
    }
  }

  private FirstTry firstTry(
      Effect.ComparePositions compare, PositionSource source, WaitPolicy policy)
      throws DriverException {
    KnownBooks.Newest books = cell.books().newest(source, compare.epoch());
    requireWanted(policy);
    Instant at = wall.instant();
    ImmutableList<Position> positions = cell.account().positions(policy.forHoldings());
    Instant until = wall.instant();
    Held held =
        new Held(
            at,
            until,
            positions,
            compare.strict() && books.expected().openOrders().isPresent()
                ? Optional.of(cell.account().orders(ImmutableSet.of(), policy.forHoldings()))
                : Optional.empty());
    Assessment found = assessed(compare, books, held, Listed.NOT_ASKED);
    // Books that name their last execution are checked against the fills each time.
    boolean clean =
        books.expected().lastExecution().isPresent()
            ? found.booksAreCurrent()
            : found.report().clean() && !found.doubtful();
    // Amid fills, a holding on trust may agree by chance.
    boolean checksTrust =
        compare.leniency() == Leniency.IN_FLIGHT
            && compare.allowances().stream()
                .flatMap(one -> one.trust().stream())
                .anyMatch(Trust::isRunning);

    return new FirstTry(
        held,
        books.version().digest(),
        Fills.since(books.version().asOf(), at, reach(compare, books)),
        found.report(),
        Optional.of(found).filter(_ -> clean && !checksTrust));
  }

  private Listed executions(Instant since, BooleanSupplier mayWait) {
    try {
      return new Listed(cell.account().executions(since, mayWait), "");
    } catch (DriverException e) {
      return new Listed(Executions.UNKNOWN, "the fills are not known: " + failure(e, mayWait));
    }
  }

  private Assessment assessed(
      Effect.ComparePositions compare, KnownBooks.Newest books, Held held, Listed listed)
      throws DriverException {
    ImmutableList<WorkingOrder> open = held.orders().map(Orders::open).orElse(ImmutableList.of());
    Scope scope = cell.scope();
    ImmutableList<Position> all = books.expected().positions();
    ImmutableList<Position> written = scope.ofBooks(all, held.positions());
    Symbols.Resolved resolved = byConid(written, held.positions(), listed.executions());
    Learned learned = cell.books().learned();
    ImmutableList<Position> identified = learned.closed().resolve(resolved.positions());
    ImmutableList<Position> rows = scope.ofBooks(identified, held.positions());
    Expiries expiries =
        new Expiries(
            learned.lastDays(),
            written,
            identified,
            held.positions(),
            listed.executions().all(),
            held.at());
    cell.books().learn(known -> known.with(expiries));
    Function<ImmutableList<Position>, Comparison> comparing =
        expected ->
            Reconciliation.compare(
                expected,
                held.orders().map(orders -> toCompare(books, orders)).orElse(OptionalInt.empty()),
                scope.ofBroker(held.positions(), rows),
                open.size(),
                cell.tolerances(),
                compare.accepted());
    Moments moments =
        new Moments(
            books.version().asOf(), books.expected().lastExecution(), held.at(), held.until());
    Fills fills =
        listed.failure().isEmpty()
            ? Fills.of(listed.executions(), moments, reach(compare, books))
            : Fills.failed(moments, listed.failure());
    Comparison comparison = comparing.apply(rows);
    ImmutableList<Position> missing = fills.coincidences(rows, comparison);
    if (!missing.isEmpty()) {
      comparison = comparing.apply(ImmutableList.copyOf(Iterables.concat(rows, missing)));
    }
    ImmutableList<Allowance> earlier = learned.besides(compare.allowances());
    // An interim explanation must not spare the list, which may show a later manual trade.
    if (listed.asked() && compare.leniency() != Leniency.IN_FLIGHT) {
      earlier = learned.interim().addedTo(earlier, books.identity());
    }
    Comparison current = expiries.leftOutOf(comparison);
    Assessment found =
        TrustCheck.apply(
            Assessor.assess(
                current, rows, earlier, compare.leniency(), fills, open, compare.accepted()),
            current,
            earlier,
            compare.leniency(),
            listed.executions(),
            moments,
            books.knownWritten());
    ClosedNames closed = ClosedNames.of(written, identified, found.allowances());
    cell.books().learn(known -> known.with(closed));
    if (found.booksAreCurrent()) {
      cell.books().agreed(books.version().digest(), held.at());
    }
    ReconciliationReport report =
        withUnlisted(found.report(), listed.executions())
            .with(
                new Basis(
                    held.at(),
                    Optional.of(books.version().writtenAt()),
                    books.carriedFrom(),
                    books.failure().map(e -> Sentence.cut(e.getMessage()))));
    ImmutableList.Builder<String> notes = ImmutableList.builder();
    books
        .failure()
        .ifPresent(_ -> notes.add("compared with the last known books, since their source fails"));
    if (rows.isEmpty() && !all.isEmpty()) {
      notes.add("positions.scope leaves out every row of the books (check its spelling)");
    }
    expiries.notes(comparison).forEach(notes::add);
    return found
        .with(held.orders().map(Comparer::shown).map(report::with).orElse(report))
        .noting(notes.addAll(resolved.notes()).build());
  }

  private static ReconciliationReport withUnlisted(ReconciliationReport report, Executions listed) {
    return report.explanation().obstacle().isEmpty()
            && report.discrepancies().stream()
                .anyMatch(one -> listed.unlisted().contains(one.account()))
        ? report.withExplanation(
            report.explanation().withObstacle("IBKR has listed only the fills of another account"))
        : report;
  }

  static Symbols.Resolved byConid(
      ImmutableList<Position> expected, ImmutableList<Position> held, Executions listed)
      throws DriverException {
    return switch (Symbols.resolve(expected, held, listed.all())) {
      case Symbols.Resolved resolved -> resolved;
      case Symbols.Ambiguous ambiguous ->
          throw DriverException.permanentError(ambiguous.sentence());
    };
  }
}
