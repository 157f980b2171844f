package io.understudy.node.sim;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.Assessment;
import io.understudy.node.core.positions.Assessor;
import io.understudy.node.core.positions.BooksChoice;
import io.understudy.node.core.positions.BooksVersion;
import io.understudy.node.core.positions.Comparison;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.Fills;
import io.understudy.node.core.positions.InterimExplanations;
import io.understudy.node.core.positions.Learned;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.Moments;
import io.understudy.node.core.positions.Reconciliation;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.core.positions.TrustCheck;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The engine's holding at IBKR and in its books, beside the owner's {@link Savings}. It changes
 * while the engine cannot see it, and the books catch up some time later. The real core assesses
 * the difference; this class knows the truth.
 */
final class Portfolio {
  /** The difference in another holding that the nemesis plants, and that operators may accept. */
  static final Discrepancy PLANTED =
      new Discrepancy("d1", "U1", "8314", "STK", BigDecimal.ONE, BigDecimal.TWO, BigDecimal.ZERO);

  private static final String CONID = "265598";

  /** The manual asks an engine to book a fill within this time. */
  private static final long UNBOOKED_MAX = 120 * World.SECOND;

  /** A reading of the account must explain a fill of this age. */
  private static final Duration SETTLED = Duration.ofSeconds(20);

  /**
   * The books as the engine wrote them.
   *
   * @param fills how many of the executions they contain
   */
  private record Written(long quantity, Instant at, int fills) {
    long identity() {
      return (quantity << Integer.SIZE) + fills;
    }

    BooksVersion version() {
      return new BooksVersion(quantity, at, at);
    }
  }

  final Savings savings;

  private final World world;
  private final Chance chance;
  private final Chance lots;
  private final boolean namesLastExecution;

  /** The engine writes only on the leader. The cluster's copy is what it wrote last. */
  private final Map<NodeId, Written> files = new HashMap<>();

  /** What the cluster's copy carries from one leader to the next. */
  private Learned learned = Learned.NOTHING;

  private Optional<NodeId> leader = Optional.empty();
  private final List<Execution> executions = new ArrayList<>();

  /** IBKR no longer lists so many executions. */
  private int beforeMidnight;

  private Instant midnight = Instant.EPOCH;

  /** So many there were when a leader could last explain them. */
  private int explainedFills;

  /** How many comparisons in a row have seen the books agree. */
  private int agreements;

  private boolean trading;
  private long held;
  private Written books;
  private long behindSince;
  private long catchUpAt;
  private boolean unexplained;
  private boolean changedWithoutFill;

  /** A later fill has made the sums equal, and the books know neither change. */
  private boolean hidden;

  /** The last comparison had to stop orders for the engine's holding. */
  private boolean stopped;

  private boolean plantedAccepted;
  private int changes;

  /** Only a search changes it. */
  private boolean scripted;

  /** When the engine last wrote its books without a change. */
  private Instant writtenAgain = Instant.EPOCH;

  /** A comparison has found a difference overdue, and the books have not caught up since. */
  private boolean overdue;

  /**
   * @param runs the share of runs in which anything changes
   */
  Portfolio(World world, GatewayId gateway, double runs) {
    this.world = world;
    chance = world.chance("portfolio", gateway.hashCode());
    lots = world.chance("lots", gateway.hashCode());
    trading = chance.of(runs);
    savings = new Savings(world, world.chance("savings", gateway.hashCode()), trading ? 0.5 : 0);
    namesLastExecution = lots.of(0.5);
    fill(10, Execution.Origin.API, world.wall().minusSeconds(1));
    books = new Written(held, world.wall(), executions.size());
  }

  /** Perhaps orders fill, or something else changes a holding. */
  void mayChange(double probability) {
    if (scripted) {
      return;
    }
    savings.mayChange(probability);
    catchUp();
    Instant second = world.wall().truncatedTo(ChronoUnit.SECONDS);
    if (!trading || unexplained || !second.isAfter(books.at())) {
      return;
    }
    boolean explained = differs() && explainedFills == executions.size();
    if (explained && second.isAfter(executions.getLast().time()) && lots.of(0.4)) {
      beforeMidnight = executions.size();
      midnight = second;
      world.note(() -> "IBKR's list of fills begins again");
    }
    if (chance.of(probability)) {
      change();
    }
  }

  void followScript() {
    scripted = true;
  }

  /** An order fills, and only {@link #correct} books that. */
  void fillUnseen(long quantity) {
    fill(quantity, Execution.Origin.API, world.wall());
    catchUpAt = Long.MAX_VALUE;
    changes++;
  }

  void writeAgain() {
    writtenAgain = world.wall();
  }

  boolean wasOverdue() {
    return overdue;
  }

  private void change() {
    boolean current = !differs();
    behindSince = current ? world.now() : behindSince;
    int kind = chance.below(6);
    Execution.Origin origin =
        kind == 0
            ? Execution.Origin.OTHER
            : kind == 1 ? Execution.Origin.UNKNOWN : Execution.Origin.API;
    fill(10L * (1 + chance.below(3)), origin, world.wall());
    held += kind == 2 ? withoutFill() : 0;
    unexplained = kind <= 2;
    changedWithoutFill = kind == 2;
    if (!unexplained && lots.of(0.3)) {
      twoMoreFills(current && agreements >= 2);
    }
    catchUpAt = world.now() + chance.millis(2_000, chance.of(0.3) ? 180_000 : 20_000);
    catchUpAt = unexplained ? catchUpAt : Math.min(catchUpAt, behindSince + UNBOOKED_MAX);
    changes++;
    world.note(
        () -> "holding " + held + ", booked " + books.quantity() + ", unexplained " + unexplained);
  }

  /** After a change without a fill, a resting order fills by the opposite of the difference. */
  boolean hideDifference() {
    if (!differs() || !unexplained || !changedWithoutFill || hidden) {
      return false;
    }
    fill(books.quantity() - held, Execution.Origin.API, world.wall());
    hidden = true;
    changes++;
    return true;
  }

  /** The engine corrects its books at once. */
  void correct() {
    catchUpAt = world.now();
    catchUp();
  }

  /** In the same second. An engine that has kept up so far still books the first of them. */
  private void twoMoreFills(boolean keepsUp) {
    fill(10L * (1 + lots.below(3)), Execution.Origin.API, world.wall());
    if (keepsUp) {
      write(world.wall());
    }
    fill(10L * (1 + lots.below(3)), Execution.Origin.API, world.wall());
  }

  /** The ids say nothing about the order. */
  private void fill(long quantity, Execution.Origin origin, Instant at) {
    String id = "e" + lots.below(10) + "-" + executions.size();
    executions.add(execution(id, CONID, quantity, origin, at));
    held += quantity;
  }

  static Execution execution(
      String id, String conid, long quantity, Execution.Origin origin, Instant at) {
    return new Execution(
        id,
        at.truncatedTo(ChronoUnit.SECONDS),
        "U1",
        conid,
        "STK",
        BigDecimal.valueOf(quantity),
        BigDecimal.TEN,
        "o" + id,
        "",
        origin,
        Instrument.UNKNOWN);
  }

  private long withoutFill() {
    // The hardest case looks like the fill before, which the books may or may not have.
    long before = executions.get(executions.size() - 2).quantity().longValueExact();
    long lot = lots.of(0.6) ? before : -10L * (1 + lots.below(3));
    Set<Long> mayPass = mayPass();
    // A fill that has hidden an odd share makes one share look like a lag too.
    long odd = 1;
    while (mayPass.contains(odd)) {
      odd++;
    }
    return lots.of(0.2) || mayPass.contains(lot) ? odd : lot;
  }

  /**
   * The changes without a fill that the promise leaves out. They equal fills that either side may
   * or may not contain, or cancel out those that the books lack.
   */
  private Set<Long> mayPass() {
    Instant recently = world.wall().minusSeconds(10);
    Set<Long> sums = new HashSet<>(Set.of(0L));
    for (int i = 0; i < executions.size(); i++) {
      long quantity = executions.get(i).quantity().longValueExact();
      boolean booked = i < books.fills();
      boolean unsure = i < beforeMidnight ? !booked : isBesideBooks(i);
      if (unsure) {
        sums.addAll(sums.stream().map(sum -> booked ? sum + quantity : sum - quantity).toList());
      }
      if (!executions.get(i).time().isBefore(recently)) {
        sums.addAll(sums.stream().map(sum -> sum - quantity).toList());
      }
    }
    sums.add(books.quantity() - held);
    return sums;
  }

  /** Whether the books leave open if they contain that fill. */
  private boolean isBesideBooks(int fill) {
    Instant time = executions.get(fill).time();
    int last = books.fills() - 1;
    if (namesLastExecution && last >= beforeMidnight) {
      return fill != last && time.equals(executions.get(last).time());
    }
    return !time.isBefore(books.at().minusSeconds(30)) && time.isBefore(books.at().plusSeconds(10));
  }

  /** No more trades, and the books are right. */
  void mend() {
    trading = false;
    catchUpAt = world.now();
    savings.mend();
  }

  private void catchUp() {
    if ((hidden || held != books.quantity()) && world.now() >= catchUpAt) {
      write(world.wall().minusNanos(world.now() - catchUpAt));
      unexplained = false;
      hidden = false;
      overdue = false;
      changes++;
    }
  }

  private void write(Instant at) {
    books = new Written(held, at, executions.size());
    leader.ifPresent(node -> files.put(node, books));
  }

  private boolean differs() {
    catchUp();
    return hidden || held != books.quantity();
  }

  /** Whether a holding of the engine differs, and fills of API orders do not account for that. */
  boolean unexplained() {
    return (differs() && unexplained) || savings.stopsOrders();
  }

  /**
   * Whether the comparison that was just made must stop orders.
   *
   * @param explainedOpens whether fills of API orders may explain a difference
   */
  boolean stopsOrders(boolean planted, boolean explainedOpens) {
    return (planted && !plantedAccepted) || unexplained() || (differs() && !explainedOpens);
  }

  /** Grows whenever either side changes. */
  int changes() {
    catchUp();
    return changes + savings.changes();
  }

  Assessment assess(NodeId node, Effect.ComparePositions compare, boolean planted) {
    agreements = differs() ? 0 : agreements + 1;
    explainedFills = compare.leniency() == Leniency.EXPLAINED ? executions.size() : explainedFills;
    stopped = compare.leniency() != Leniency.IN_FLIGHT && differs() && unexplained;
    leader = Optional.of(node);
    Written used = chosenBy(node);
    boolean accepts = compare.accepted().contains(PLANTED.id());
    plantedAccepted = planted && (accepts || plantedAccepted);
    boolean acceptsSavings = savings.compared(compare.epoch(), accepts);

    ImmutableList<Position> rows = beside(used.quantity(), savings.rows());
    Comparison found = comparedWith(rows);
    Predicate<Discrepancy> accepted =
        one ->
            one.equals(PLANTED)
                ? accepts
                : acceptsSavings && one.instrument().equals(Savings.CONID);
    List<Discrepancy> all = new ArrayList<>(found.discrepancies());
    if (planted) {
      all.add(PLANTED);
    }
    ImmutableList<Allowance> earlier = learned.besides(compare.allowances());
    Comparison sorted =
        new Comparison(
            found.report(),
            all.stream().filter(accepted.negate()).collect(toImmutableList()),
            all.stream().filter(accepted).collect(toImmutableList()));
    Assessment assessed =
        Assessor.assess(
            sorted,
            rows,
            compare.leniency() != Leniency.IN_FLIGHT
                ? learned.interim().addedTo(earlier, used.identity())
                : earlier,
            compare.leniency(),
            listed(used, compare.leniency()),
            ImmutableList.of(),
            compare.accepted());
    Instant written = Comparators.max(used.at(), writtenAgain);
    Assessment checked =
        TrustCheck.apply(
            assessed,
            sorted,
            earlier,
            compare.leniency(),
            listed(),
            moments(used),
            Optional.of(written));
    learned = learned.after(checked.allowances());
    if (compare.leniency() == Leniency.IN_FLIGHT
        && checked.allowances().stream().anyMatch(one -> one.stop().isPresent())) {
      foundOverdue();
    }
    return checked;
  }

  /** Without a script, the engine books each of its fills in time. */
  private void foundOverdue() {
    if (!scripted && !unexplained()) {
      throw new PromiseBroken(Promise.GATE_AFTER_RECONCILE, "a sound engine's fill is overdue");
    }
    overdue = true;
    unexplained |= scripted;
  }

  /** The leader reads the account. Midnight may follow without a comparison. */
  void read() {
    catchUp();
    if (!stopped && executions.getLast().time().plus(SETTLED).isBefore(world.wall())) {
      explainedFills = executions.size();
    }
    ImmutableList<Position> rows = beside(books.quantity(), savings.rows());
    ImmutableList<Allowance> earlier =
        learned.interim().addedTo(learned.allowances(), books.identity());
    Fills fills = listed(books, Leniency.EXPLAINED);
    learned =
        learned.with(
            InterimExplanations.of(
                books.identity(), Assessor.explain(comparedWith(rows), rows, earlier, fills)));
  }

  private Comparison comparedWith(ImmutableList<Position> rows) {
    return Reconciliation.compare(
        rows,
        OptionalInt.empty(),
        beside(held, savings.positions()),
        0,
        Tolerances.EXACT,
        ImmutableList.of());
  }

  private Written chosenBy(NodeId node) {
    Optional<Written> own = Optional.ofNullable(files.get(node));
    BooksChoice choice =
        BooksChoice.of(own.map(Written::version), Optional.of(books.version()), false);
    Written used = choice == BooksChoice.COPY ? books : own.orElseThrow();
    if (used.quantity() != books.quantity()) {
      throw new PromiseBroken(
          Promise.GATE_AFTER_RECONCILE, node + " compares with books that are outdated");
    }
    // Of equal rows, a node takes the times from the copy.
    return books;
  }

  private Fills listed(Written used, Leniency leniency) {
    return Fills.of(listed(), moments(used), leniency);
  }

  private Executions listed() {
    return new Executions(
        ImmutableList.sortedCopyOf(
            Comparator.comparing(Execution::time).thenComparing(Execution::id),
            Iterables.concat(Iterables.skip(executions, beforeMidnight), savings.executions())),
        Optional.of(midnight));
  }

  private Moments moments(Written used) {
    Optional<String> last =
        Optional.of(executions.get(used.fills() - 1).id()).filter(_ -> namesLastExecution);
    return new Moments(used.at(), last, world.wall(), world.wall());
  }

  private static ImmutableList<Position> beside(long quantity, ImmutableList<Position> others) {
    Position own = new Position("U1", CONID, "STK", BigDecimal.valueOf(quantity));
    return ImmutableList.<Position>builder().add(own).addAll(others).build();
  }
}
