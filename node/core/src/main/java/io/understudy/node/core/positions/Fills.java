package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The executions since the books were written, and which differences they explain.
 *
 * <p>The books contain a holding's fills up to some point, and IBKR's position up to another. The
 * difference is explained if the fills between the two points add up to it. Clocks and delays blur
 * both points, so each may lie anywhere within a few seconds. The books must contain every fill
 * that does not count. Books that name their last execution fix the second of the first point. An
 * explanation that needs the blur leaves a {@link Doubt}.
 *
 * <p>The list may begin later than the books, as it does after midnight: if the listed fills add up
 * exactly, the earlier ones have cancelled each other out.
 */
public final class Fills {
  /** An engine may write its books before it has heard of a fill that is this old. */
  private static final Duration ENGINE_LAG = Duration.ofSeconds(30);

  /** IBKR's clock against ours, its stamps of whole seconds, and the lag of its positions. */
  private static final Duration BLUR = Duration.ofSeconds(10);

  private static final Duration BUSY = Duration.ofSeconds(20);

  /** While it is connected, an engine should have booked a fill after this time. */
  static final Duration IN_FLIGHT = Duration.ofMinutes(2);

  private record Holding(String account, String instrument) {
    static Holding of(Execution fill) {
      return new Holding(fill.account(), fill.instrument());
    }
  }

  /** How many of a holding's fills one side contains. */
  private record Point(int min, int likely, int max) {}

  /**
   * The fills between the two points.
   *
   * @param length their number; negative if the books contain them, and the position does not
   */
  record Run(ImmutableList<Execution> fills, int length) {}

  /** Where an execution stands to the last one of the books. */
  private enum Booked {
    YES,
    PERHAPS,
    NO
  }

  /** Empty if IBKR did not answer. */
  private final Optional<ImmutableList<Execution>> listed;

  /** Those that matter for an explanation. */
  private final ImmutableList<Execution> all;

  private final ImmutableListMultimap<Holding, Execution> byHolding;

  /** Empty unless IBKR lists the execution that the books name. */
  private final Optional<Function<Execution, Booked>> booked;

  private final Moments moments;
  private final Leniency leniency;
  private final String doubt;

  private Fills(
      Optional<ImmutableList<Execution>> listed,
      Stream<Execution> fills,
      Optional<Function<Execution, Booked>> booked,
      Moments moments,
      Leniency leniency,
      String doubt) {
    this.listed = listed;
    this.all = fills.collect(toImmutableList());
    this.byHolding = Multimaps.index(all, Holding::of);
    this.booked = booked;
    this.moments = moments;
    this.leniency = leniency;
    this.doubt = doubt;
  }

  /** IBKR did not list them, for this reason. */
  public static Fills failed(Moments moments, String why) {
    return unknown(Optional.empty(), moments, why);
  }

  private static Fills unknown(
      Optional<ImmutableList<Execution>> listed, Moments moments, String why) {
    return new Fills(listed, Stream.empty(), Optional.empty(), moments, Leniency.NONE, why);
  }

  /** Those of the list that matter. */
  public static Fills of(Executions listed, Moments moments, Leniency leniency) {
    if (listed.completeSince().isEmpty()) {
      return unknown(
          Optional.of(listed.all()),
          moments,
          listed.all().isEmpty()
              ? "IBKR lists no fills"
              : "IBKR's list of fills may be incomplete");
    }
    OptionalInt last = moments.lastExecution().map(listed::place).orElse(OptionalInt.empty());
    if (last.isEmpty()) {
      Instant since = since(moments.booksAsOf(), moments.heldAt(), leniency);
      Stream<Execution> recent = listed.all().stream().filter(fill -> !fill.time().isBefore(since));
      return new Fills(Optional.of(listed.all()), recent, Optional.empty(), moments, leniency, "");
    }
    Function<Execution, Booked> booked = booked(listed.all().get(last.getAsInt()));
    Instant recently = moments.heldAt().minus(BLUR);
    // The books' time does not limit how far the engine lags. But an earlier fill that cannot
    // explain anything is no obstacle: its owner may have booked it by hand, or accepted it.
    Instant earliest = since(Instant.EPOCH, moments.heldAt(), leniency);
    Instant written = moments.booksAsOf().truncatedTo(ChronoUnit.SECONDS);
    return new Fills(
        Optional.of(listed.all()),
        listed.all().stream()
            .filter(fill -> !fill.time().isBefore(counts(fill, leniency) ? earliest : written))
            .filter(fill -> booked.apply(fill) != Booked.YES || !fill.time().isBefore(recently))
            .sorted(Comparator.comparing(booked)),
        Optional.of(booked),
        moments,
        leniency,
        "");
  }

  private static Function<Execution, Booked> booked(Execution last) {
    return fill -> {
      if (fill.time().equals(last.time())) {
        return fill.equals(last) ? Booked.YES : Booked.PERHAPS;
      }
      return fill.time().isBefore(last.time()) ? Booked.YES : Booked.NO;
    };
  }

  /** Without those that an allowance contains already. */
  Fills beyond(Allowance allowance) {
    Stream<Execution> later = all.stream().filter(fill -> isBeyond(fill, allowance));
    return new Fills(listed, later, booked, moments, leniency, doubt);
  }

  private static boolean isBeyond(Execution fill, Allowance allowance) {
    return allowance.until().map(fill.time()::isAfter).orElse(true);
  }

  /** How many fills of its holding IBKR lists for the last second of that allowance. */
  int listedAtEndOf(Allowance allowance) {
    return count(
        ofApiOrders(allowance.account(), allowance.instrument()),
        fill -> allowance.until().filter(fill.time()::equals).isPresent());
  }

  /** Whether IBKR has listed another fill for that second since. The allowance would hide it. */
  boolean missedBy(Allowance allowance) {
    return allowance.listedAtEnd() > 0 && listedAtEndOf(allowance) > allowance.listedAtEnd();
  }

  /** Whether an API order has traded that holding since. */
  boolean tradedSince(Allowance allowance) {
    return ofApiOrders(allowance.account(), allowance.instrument()).stream()
        .anyMatch(fill -> isBeyond(fill, allowance));
  }

  private ImmutableList<Execution> ofApiOrders(String account, String instrument) {
    Holding holding = new Holding(account, instrument);
    return listed.orElse(ImmutableList.of()).stream()
        .filter(fill -> fill.origin() == Execution.Origin.API && Holding.of(fill).equals(holding))
        .collect(toImmutableList());
  }

  Stop stop(Discrepancy found) {
    return new Stop(found, moments, /* unconfirmed= */ listed.isEmpty(), /* overdue= */ false);
  }

  /** One that still stands after this comparison. */
  Stop upheld(Stop stop) {
    return new Stop(
        stop.found(), stop.moments(), stop.unconfirmed() && listed.isEmpty(), stop.overdue());
  }

  /** As a login would count them. */
  Fills atGate() {
    return listed
        .filter(_ -> doubt.isEmpty())
        .map(list ->
            of(new Executions(list, Optional.of(Instant.EPOCH)), moments, Leniency.EXPLAINED))
        .orElse(this);
  }

  /** The fills of API orders up to that reading, as IBKR lists them now. */
  Fills at(Stop stop) {
    Moments then = stop.moments();
    Executions known =
        new Executions(listed.orElse(ImmutableList.of()), Optional.of(Instant.EPOCH));
    Fills whole = of(known, then, Leniency.EXPLAINED);
    Instant end = Comparators.max(then.heldUntil(), then.booksAsOf());
    Stream<Execution> earlier =
        whole.all.stream()
            .filter(fill -> counts(fill, whole.leniency) && !fill.time().isAfter(end));
    return new Fills(listed, earlier, whole.booked, then, whole.leniency, "");
  }

  /** Whether fills of API orders may be all that has brought both sides to these quantities. */
  boolean leadFrom(Stop stop, BigDecimal expected, BigDecimal actual) {
    Discrepancy found = stop.found();
    ImmutableList<Execution> fills = ofApiOrders(found.account(), found.instrument());
    Fills then = at(stop);
    BigDecimal added = inBooks(fills).subtract(then.inBooks(fills));
    if (expected.subtract(found.expected()).compareTo(added) != 0) {
      return false;
    }
    if (listed.isEmpty()) {
      // Without any list, a position that only lagged would stop orders until IBKR answers.
      return !stop.unconfirmed()
          || !Reconciliation.agrees(actual.subtract(expected), found.tolerance());
    }
    BigDecimal moved = actual.subtract(found.actual());
    NavigableMap<BigDecimal, List<Cut>> now =
        Cut.bySum(Cut.within(before(fills, surelyHeld()), fills.size(), fills));
    Point position = then.ofPosition(fills);
    return Cut.within(position.min(), position.likely(), fills).stream()
        .map(from -> from.sum().add(moved))
        .anyMatch(sum -> !Reconciliation.agreeing(now, sum, found.tolerance()).isEmpty());
  }

  private BigDecimal inBooks(ImmutableList<Execution> fills) {
    return Cut.first(ofBooks(fills).likely(), fills).sum();
  }

  /** The time of the earliest fill that can explain anything, if the books name no execution. */
  public static Instant since(Instant booksAsOf, Instant heldAt, Leniency leniency) {
    Instant from =
        leniency == Leniency.IN_FLIGHT
            ? Comparators.max(booksAsOf, heldAt.minus(IN_FLIGHT))
            : booksAsOf;
    // A large account takes long to read, so the books may be far ahead of its positions.
    return Comparators.min(from.minus(ENGINE_LAG), heldAt.minus(BLUR));
  }

  /** The fills that add up to {@code difference} in that holding. */
  Optional<Run> explaining(Discrepancy holding, BigDecimal difference) {
    return explaining(in(holding), difference, holding.tolerance());
  }

  private Optional<Run> explaining(
      ImmutableList<Execution> fills, BigDecimal difference, BigDecimal tolerance) {
    Point books = ofBooks(fills);
    Point position = ofPosition(fills);
    // Both sides must contain the first so many.
    int foreign = fills.size();
    while (foreign > 0 && counts(fills.get(foreign - 1), leniency)) {
      foreign--;
    }
    if (foreign > books.likely()) {
      return Optional.empty();
    }
    Optional<Run> best = Optional.empty();
    int least = Integer.MAX_VALUE;
    NavigableMap<BigDecimal, List<Cut>> booksCuts =
        Cut.bySum(Cut.within(Math.max(books.min(), foreign), books.max(), fills).reverse());
    for (Cut to : Cut.within(Math.max(position.min(), foreign), position.max(), fills).reverse()) {
      BigDecimal inBooks = to.sum().subtract(difference);
      for (Cut from : Iterables.concat(Reconciliation.agreeing(booksCuts, inBooks, tolerance))) {
        int lag = Math.abs(to.size() - position.likely()) + Math.abs(from.size() - books.likely());
        if (lag < least && to.inLineWith(from)) {
          least = lag;
          best = Optional.of(new Run(to.between(from, fills), to.size() - from.size()));
        }
      }
    }
    return best;
  }

  /** What is left of {@code difference} if neither side lags. */
  BigDecimal rest(Discrepancy holding, BigDecimal difference) {
    return rest(in(holding), difference);
  }

  private BigDecimal rest(ImmutableList<Execution> fills, BigDecimal difference) {
    return difference
        .subtract(Cut.first(ofPosition(fills).likely(), fills).sum())
        .add(inBooks(fills));
  }

  /** Present if these fills explain {@code difference} only if one side lags. */
  Optional<Doubt> doubt(Discrepancy holding, BigDecimal difference, Run run) {
    BigDecimal rest = rest(holding, difference);
    // A fill of the very second of the reading may have come after it.
    Instant second = moments.heldUntil().truncatedTo(ChronoUnit.SECONDS);
    if (run.fills().isEmpty()
        || (Reconciliation.agrees(rest, holding.tolerance())
            && run.fills().getLast().time().isBefore(second))) {
      return Optional.empty();
    }
    ImmutableList<Execution> fills = in(holding);
    int likely = ofPosition(fills).likely() - ofBooks(fills).likely();
    return Optional.of(Doubt.first(rest, run.length() - likely));
  }

  /**
   * Rows to add to the books, for holdings that agree with IBKR although fills have changed them
   * since the books' last execution. A change without a fill has cancelled those fills out, and
   * then shows as a difference. None at a periodic comparison: the next one finds it, when the
   * engine has caught up.
   */
  public ImmutableList<Position> coincidences(ImmutableList<Position> rows, Comparison found) {
    if (!pinned() || leniency == Leniency.IN_FLIGHT) {
      return ImmutableList.of();
    }
    Set<Holding> seen = new LinkedHashSet<>();
    Stream.concat(found.discrepancies().stream(), found.accepted().stream())
        .forEach(one -> seen.add(new Holding(one.account(), one.instrument())));
    ImmutableList.Builder<Position> missing = ImmutableList.builder();
    for (Position row : rows) {
      Holding holding = new Holding(row.account(), row.instrument());
      ImmutableList<Execution> fills = byHolding.get(holding);
      if (seen.add(holding)
          && fills.stream().allMatch(fill -> counts(fill, leniency))
          && explaining(fills, BigDecimal.ZERO, BigDecimal.ZERO).isEmpty()) {
        BigDecimal rest = rest(fills, BigDecimal.ZERO);
        missing.add(
            new Position(row.account(), row.instrument(), row.instrumentClass(), rest.negate()));
      }
    }
    return missing.build();
  }

  /** Whether IBKR lists the execution that the books name. */
  boolean pinned() {
    return booked.isPresent();
  }

  /** Whether the books name an execution that IBKR does not list. */
  boolean lackTheLast() {
    return moments.lastExecution().isPresent() && !pinned();
  }

  /** Whether any holding has just had a fill, so that more may be on their way. */
  public boolean busy() {
    return busy(all, moments);
  }

  boolean busy(Discrepancy holding) {
    return busy(in(holding), moments);
  }

  static boolean busy(ImmutableList<Execution> fills, Moments moments) {
    Instant lately = moments.heldAt().minus(BUSY);
    return fills.stream().anyMatch(fill -> fill.time().isAfter(lately));
  }

  private Point ofBooks(ImmutableList<Execution> fills) {
    if (booked.isPresent()) {
      int surely = count(fills, fill -> booked.get().apply(fill) == Booked.YES);
      int perhaps = count(fills, fill -> booked.get().apply(fill) != Booked.NO);
      return new Point(surely, perhaps, perhaps);
    }
    Instant asOf = moments.booksAsOf();
    return new Point(
        before(fills, asOf.minus(ENGINE_LAG)),
        count(fills, fill -> !fill.time().isAfter(asOf)),
        before(fills, asOf.plus(BLUR)));
  }

  private Point ofPosition(ImmutableList<Execution> fills) {
    return new Point(
        before(fills, surelyHeld()),
        count(fills, fill -> !fill.time().isAfter(moments.heldUntil())),
        fills.size());
  }

  /** IBKR's positions contain every fill before this moment. */
  Instant surelyHeld() {
    return moments.heldAt().minus(BLUR);
  }

  Optional<Instant> newest() {
    return all.stream().map(Execution::time).max(Comparator.naturalOrder());
  }

  /**
   * How many API orders have ended with a fill that the books lack.
   *
   * @param unbooked the fills that explain differences in holdings
   */
  long ordersFilled(Set<Execution> unbooked, ImmutableList<WorkingOrder> open) {
    ImmutableSet<String> working =
        open.stream()
            .flatMap(order -> Stream.of(order.id(), order.reference()))
            .collect(toImmutableSet());
    return all.stream()
        .filter(fill -> unbooked.contains(fill) || fill.time().isAfter(moments.booksAsOf()))
        .filter(fill -> fill.origin() == Execution.Origin.API)
        .map(fill -> fill.orderId().isEmpty() ? fill.reference() : fill.orderId())
        .filter(order -> !order.isEmpty() && !working.contains(order))
        .distinct()
        .count();
  }

  /** Why they do not explain this difference, where there is more to say than that. */
  String obstacle(Discrepancy holding) {
    return in(holding).stream()
        .filter(fill -> !counts(fill, leniency))
        .findFirst()
        .map(fill ->
            (fill.origin() == Execution.Origin.OTHER
                    ? "no API order made this fill: "
                    : "IBKR does not say that an API order made this fill, since the order had no cOID and is not known to have passed the relay: ")
                + Explanation.words(fill))
        .orElse(doubt);
  }

  /** Any program's fill may be in flight. Only one that is known as such may open a gate. */
  private static boolean counts(Execution fill, Leniency leniency) {
    return fill.origin() == Execution.Origin.API
        || (fill.origin() == Execution.Origin.UNKNOWN && leniency == Leniency.IN_FLIGHT);
  }

  private ImmutableList<Execution> in(Discrepancy holding) {
    return byHolding.get(new Holding(holding.account(), holding.instrument()));
  }

  private static int before(ImmutableList<Execution> fills, Instant time) {
    return count(fills, fill -> fill.time().isBefore(time));
  }

  private static int count(ImmutableList<Execution> fills, Predicate<Execution> which) {
    return (int) fills.stream().filter(which).count();
  }
}
