package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Decides which differences of a comparison may pass; mutable inside, pure outside. */
public final class Assessor {
  /** They are part of the node's state. One that does not fit is assessed again each time. */
  private static final int ALLOWANCES_MAX = 1_000;

  /** Orders stay stopped for any one of them. */
  static final int STOPS_MAX = 20;

  /** After this time, IBKR should list a fill. */
  public static final Duration LIST_LAG = Duration.ofSeconds(5);

  private final ImmutableList<Position> rows;
  private final ImmutableListMultimap<String, Allowance> earlier;
  private final Leniency leniency;
  private final Fills fills;
  private final ImmutableList<WorkingOrder> open;
  private final Supplier<Assessor> atGate;
  private final ImmutableList.Builder<Discrepancy> remaining = ImmutableList.builder();
  private final List<Allowance> allowances = new ArrayList<>();
  private final Set<Execution> unbooked = new LinkedHashSet<>();
  private final List<Stop> stops = new ArrayList<>();
  private int passed;
  private int held;
  private String obstacle = "";
  private String ownersChange = "";
  private boolean awaitsFills;

  /**
   * The fills that explain a difference.
   *
   * @param doubt present if one side must lag for that
   * @param until the time of the last one, unless there is nothing new to remember
   * @param base the allowance that they add to
   */
  private record Explaining(
      ImmutableList<Execution> fills,
      Optional<Doubt> doubt,
      Optional<Instant> until,
      Optional<Allowance> base) {}

  private Assessor(
      ImmutableList<Position> rows,
      ImmutableList<Allowance> earlier,
      Leniency leniency,
      Fills fills,
      ImmutableList<WorkingOrder> open) {
    this.rows = rows;
    this.earlier = Multimaps.index(earlier, Allowance::instrument);
    this.leniency = leniency;
    this.fills = fills;
    this.open = open;
    this.atGate =
        Suppliers.memoize(
            () -> new Assessor(rows, earlier, Leniency.EXPLAINED, fills.atGate(), open));
  }

  /**
   * Assesses each difference.
   *
   * @param rows the books, by conid
   * @param earlier the allowances of the last assessment
   * @param open the orders at the broker, if the comparison has counted them
   * @param accepted the ids of the differences that an operator accepts
   */
  public static Assessment assess(
      Comparison found,
      ImmutableList<Position> rows,
      ImmutableList<Allowance> earlier,
      Leniency leniency,
      Fills fills,
      ImmutableList<WorkingOrder> open,
      ImmutableList<String> accepted) {
    return new Assessor(rows, earlier, leniency, fills, open).assess(found, accepted);
  }

  private Assessment assess(Comparison found, ImmutableList<String> accepted) {
    found.accepted().forEach(this::accept);
    earlier.values().stream()
        .flatMap(one -> one.stop().stream())
        .filter(stop -> leniency != Leniency.IN_FLIGHT && !accepted.contains(stop.found().id()))
        .filter(stop -> in(found.accepted(), stop.found()).isEmpty())
        .forEach(stop -> review(stop, in(found.discrepancies(), stop.found())));
    ImmutableList<Discrepancy> standing = remaining.build();
    // The number of open orders comes last, after the fills that it depends on.
    found.discrepancies().stream().filter(one -> in(standing, one).isEmpty()).forEach(this::assess);
    stops.stream().limit(STOPS_MAX).map(Allowance::stopped).forEach(allowances::add);
    if (found.report().expectedOpenOrders() < 0) {
      // Books that have caught up with the fills know which orders those have ended.
      boolean behind = allowances.stream().anyMatch(Allowance::explained);
      earlier.get(Reconciliation.OPEN_ORDERS).stream()
          .filter(one -> one.accepted() || behind)
          .forEach(allowances::add);
    }
    ImmutableList<Discrepancy> all = remaining.build();
    noteObstacle(ownersChange);
    ImmutableList<String> first =
        unbooked.stream()
            .limit(ReconciliationReport.SHOWN_MAX)
            .map(Explanation::words)
            .collect(toImmutableList());
    return new Assessment(
        found
            .report()
            .assessed(all, new Explanation(passed, held, unbooked.size(), first, obstacle)),
        all,
        allowances.stream().limit(ALLOWANCES_MAX).collect(toImmutableList()),
        awaitsFills ? LIST_LAG : Duration.ZERO,
        ImmutableList.of());
  }

  /** Finds the {@link InterimExplanations}. A holding that has stopped orders gets none. */
  public static ImmutableList<Allowance> explain(
      Comparison found,
      ImmutableList<Position> rows,
      ImmutableList<Allowance> earlier,
      Fills fills) {
    Assessor assessor = new Assessor(rows, earlier, Leniency.EXPLAINED, fills, ImmutableList.of());
    found.discrepancies().forEach(assessor::explain);
    return assessor.allowances.stream().limit(ALLOWANCES_MAX).collect(toImmutableList());
  }

  /** While fills arrive, IBKR's lists may lag, and a real change could pass for that. */
  private void explain(Discrepancy found) {
    ImmutableList<Allowance> own = own(found);
    if (own.stream().allMatch(one -> one.stop().isEmpty())) {
      keep(found, own, fills.busy(found) ? Optional.empty() : explaining(found, own));
    }
  }

  private static Optional<Discrepancy> in(ImmutableList<Discrepancy> all, Discrepancy holding) {
    return all.stream()
        .filter(one ->
            one.instrument().equals(holding.instrument())
                && one.account().equals(holding.account()))
        .findFirst();
  }

  /**
   * A stop stands while fills do not explain its reading, and nothing but fills has followed.
   *
   * @param now empty if the sums agree
   */
  private void review(Stop stop, Optional<Discrepancy> now) {
    Discrepancy found = stop.found();
    BigDecimal expected =
        rowsOf(found.account(), found.instrument())
            .map(Position::quantity)
            .reduce(BigDecimal.ZERO, BigDecimal::add);
    Assessor then =
        new Assessor(rows, earlier.get(found.instrument()), leniency, fills.at(stop), open);
    boolean overdue = stop.isStillOverdue(now);
    if (!overdue
        && (!fills.leadFrom(stop, expected, now.map(Discrepancy::actual).orElse(expected))
            || then.explaining(found, own(found)).isPresent())) {
      // The list may still lack the fill that has moved one side.
      awaitsFills = true;
      return;
    }
    own(found).stream().filter(one -> one.stop().isEmpty()).forEach(allowances::add);
    stops.add(fills.upheld(stop));
    remaining.add(now.orElse(found));
    noteObstacle(
        now.map(one -> overdue ? stop.whyOverdue() : fills.obstacle(one))
            .orElse(
                "only later fills make " + found.named() + " agree, so its difference remains"));
  }

  private void noteObstacle(String why) {
    obstacle = obstacle.isEmpty() ? why : obstacle;
  }

  /** An operator's command holds for the whole epoch, and does not renew its acceptance. */
  private void accept(Discrepancy found) {
    allowances.add(
        acceptance(found, own(found))
            .orElseGet(() -> claimedIfUsed(Allowance.acceptance(found, fills.surelyHeld()))));
  }

  private ImmutableList<Allowance> own(Discrepancy found) {
    return earlier.get(found.instrument()).stream()
        .filter(allowance -> allowance.holdsFor(found))
        .map(this::claimedIfUsed)
        .collect(toImmutableList());
  }

  private Allowance claimedIfUsed(Allowance one) {
    return one.owners() && (isNamed(one) || fills.tradedSince(one)) ? one.claim() : one;
  }

  private boolean isNamed(Allowance one) {
    return rowsOf(one.account(), one.instrument()).findAny().isPresent();
  }

  private Stream<Position> rowsOf(String account, String instrument) {
    return rows.stream()
        .filter(row -> row.instrument().equals(instrument) && row.account().equals(account));
  }

  private void assess(Discrepancy found) {
    ImmutableList<Allowance> own = own(found);
    own.stream().filter(Allowance::accepted).forEach(allowances::add);
    if (acceptance(found, own).isPresent()) {
      return;
    }
    if (leniency != Leniency.IN_FLIGHT && own.stream().anyMatch(Allowance::owners)) {
      // The doubt brings a periodic comparison at once, which alerts and stops no order.
      allowances.add(Allowance.doubted(found, Doubt.first(found.difference(), 0)));
      ownersChange =
          "the accepted holding %s has changed to %s, which stops no order"
              .formatted(found.named(), found.actual().toPlainString());
      return;
    }
    Optional<Explaining> fitting = explaining(found, own);
    awaitsFills |= mayLackFills(fitting);
    Optional<Doubt> doubt = doubt(found, own, fitting);
    doubt.ifPresent(kept -> allowances.add(Allowance.doubted(found, kept)));
    Optional<Explaining> explaining = fitting.filter(_ -> doubt.filter(Doubt::proven).isEmpty());
    keep(found, own, lasting(found, own, explaining));
    explaining.ifPresent(one -> unbooked.addAll(listedFills(found, one)));
    if (explaining.isEmpty()) {
      remaining.add(found);
      noteObstacle(fills.obstacle(found));
      if (leniency != Leniency.IN_FLIGHT && !found.account().isEmpty()) {
        stops.add(fills.stop(found));
      }
    } else if (leniency == Leniency.NONE) {
      remaining.add(found);
      held++;
    } else {
      passed++;
    }
  }

  /**
   * The explanation that a later login may need, when IBKR no longer lists its fills. A periodic
   * comparison leaves one for the fills that it reports as overdue, unless that takes a lag.
   */
  private Optional<Explaining> lasting(
      Discrepancy found, ImmutableList<Allowance> own, Optional<Explaining> explaining) {
    return switch (leniency) {
      case NONE -> Optional.empty();
      case EXPLAINED -> explaining;
      case IN_FLIGHT ->
          explaining.isPresent() || found.account().isEmpty()
              ? Optional.empty()
              : atGate.get().explaining(found, own).filter(one -> one.doubt().isEmpty());
    };
  }

  /** The history and the count of open orders also need the fills of an earlier explanation. */
  private ImmutableList<Execution> listedFills(Discrepancy found, Explaining explaining) {
    return explaining
        .base()
        .filter(Allowance::explained)
        .flatMap(_ -> explaining(found, Optional.empty()))
        .orElse(explaining)
        .fills();
  }

  /** The earlier explanations stay unless there is a newer one. */
  private void keep(Discrepancy found, ImmutableList<Allowance> own, Optional<Explaining> newer) {
    newer
        .filter(one -> one.until().isPresent())
        .ifPresentOrElse(
            one -> remember(found, one),
            () -> own.stream().filter(Allowance::explained).forEach(allowances::add));
  }

  /** One in doubt may lack a fill of its last second, so the one that it builds on stays too. */
  private void remember(Discrepancy found, Explaining explaining) {
    explaining
        .base()
        .filter(base -> base.explained() && explaining.doubt().isPresent())
        .ifPresent(allowances::add);
    Allowance explanation = Allowance.explanation(found, explaining.until().orElseThrow());
    allowances.add(explanation.withListedAtEnd(fills.listedAtEndOf(explanation)));
  }

  /** Before orders stop, the list must be whole even if it shows no sign of trading. */
  private boolean mayLackFills(Optional<Explaining> fitting) {
    return leniency != Leniency.NONE
        && fitting
            .map(one -> one.doubt().isPresent() && fills.lackTheLast() && fills.busy())
            .orElseGet(() -> leniency == Leniency.EXPLAINED || fills.busy());
  }

  /** Evidence is gathered only while the engine can catch up. */
  private Optional<Doubt> doubt(
      Discrepancy found, ImmutableList<Allowance> own, Optional<Explaining> fitting) {
    Optional<Doubt> before = own.stream().flatMap(one -> one.doubt().stream()).findFirst();
    if (leniency != Leniency.IN_FLIGHT) {
      return before.filter(
          _ -> fitting.map(one -> one.doubt().filter(Doubt::hasRest).isPresent()).orElse(true));
    }
    if (fitting.isPresent()) {
      return fitting.get().doubt().map(now -> before.map(seen -> seen.then(now)).orElse(now));
    }
    BigDecimal accepted =
        own.stream()
            .filter(Allowance::accepted)
            .map(Allowance::difference)
            .findFirst()
            .orElse(BigDecimal.ZERO);
    return fills.busy(found)
        ? Optional.of(Doubt.proof(fills.rest(found, found.difference().subtract(accepted))))
        : before.filter(Doubt::proven);
  }

  /**
   * The fills that explain all of the difference, or what an allowance leaves of it. An earlier
   * explanation is not needed while IBKR lists all fills since the last one of the books.
   */
  private Optional<Explaining> explaining(Discrepancy found, ImmutableList<Allowance> own) {
    boolean remembers = leniency != Leniency.IN_FLIGHT && !fills.pinned();
    Stream<Optional<Explaining>> beyondAllowances =
        own.stream()
            .filter(allowance -> allowance.accepted() || (allowance.explained() && remembers))
            .filter(allowance -> !fills.missedBy(allowance))
            .map(allowance -> explaining(found, Optional.of(allowance)));
    return Stream.concat(beyondAllowances, Stream.of(explaining(found, Optional.empty())))
        .flatMap(Optional::stream)
        .min(Comparator.comparing(one -> one.doubt().isPresent()));
  }

  private Optional<Explaining> explaining(Discrepancy found, Optional<Allowance> base) {
    Fills unused = base.map(fills::beyond).orElse(fills);
    BigDecimal difference =
        found.difference().subtract(base.map(Allowance::difference).orElse(BigDecimal.ZERO));
    if (found.account().isEmpty()) {
      BigDecimal filled = BigDecimal.valueOf(unused.ordersFilled(unbooked, open));
      return Optional.of(
              new Explaining(ImmutableList.of(), Optional.empty(), unused.newest(), base))
          .filter(_ -> difference.add(filled).signum() == 0);
    }
    // A position that is behind the books catches up within seconds, which needs no memory.
    return unused
        .explaining(found, difference)
        .map(run ->
            new Explaining(
                run.fills(),
                unused.doubt(found, difference, run),
                run.length() > 0 ? Optional.of(run.fills().getLast().time()) : Optional.empty(),
                base));
  }

  private static Optional<Allowance> acceptance(Discrepancy found, ImmutableList<Allowance> own) {
    return own.stream()
        .filter(Allowance::accepted)
        .filter(one ->
            Reconciliation.agrees(found.difference().subtract(one.difference()), found.tolerance()))
        .findFirst();
  }
}
