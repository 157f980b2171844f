package io.understudy.node.sim;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.failover.Effect;
import io.understudy.node.core.positions.Assessment;
import io.understudy.node.core.positions.Assessor;
import io.understudy.node.core.positions.Comparison;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.Execution;
import io.understudy.node.core.positions.Executions;
import io.understudy.node.core.positions.Fills;
import io.understudy.node.core.positions.Instrument;
import io.understudy.node.core.positions.Position;
import io.understudy.node.core.positions.Reconciliation;
import io.understudy.node.core.positions.Tolerances;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One holding at IBKR and in the engine's books. It changes while the engine cannot see it, and the
 * books catch up some time later. The real core assesses the difference; this class knows the
 * truth.
 */
final class Portfolio {
  /** The difference in another holding that the nemesis plants, and that operators may accept. */
  static final Discrepancy PLANTED =
      new Discrepancy("d1", "U1", "8314", "STK", BigDecimal.ONE, BigDecimal.TWO, BigDecimal.ZERO);

  private static final String CONID = "265598";

  private final World world;
  private final Chance chance;
  private final List<Execution> executions = new ArrayList<>();
  private boolean trading;
  private long held;
  private long booked;
  private Instant bookedAt;
  private long catchUpAt;
  private boolean unexplained;
  private int changes;

  Portfolio(World world, Chance chance) {
    this.world = world;
    this.chance = chance;
    trading = chance.of(0.3);
    bookedAt = world.wall();
  }

  /** Perhaps an order fills, or something else changes the holding. */
  void mayChange(double probability) {
    catchUp();
    if (!trading || unexplained || !chance.of(probability)) {
      return;
    }
    int kind = chance.below(6);
    Execution.Origin origin =
        kind == 0
            ? Execution.Origin.OTHER
            : kind == 1 ? Execution.Origin.UNKNOWN : Execution.Origin.API;
    long quantity = 10L * (1 + chance.below(3));
    executions.add(
        new Execution(
            "e" + changes,
            world.wall().truncatedTo(ChronoUnit.SECONDS),
            "U1",
            CONID,
            "STK",
            BigDecimal.valueOf(quantity),
            BigDecimal.TEN,
            "o" + changes,
            "",
            origin,
            Instrument.UNKNOWN));
    // One share more than the fill, which no execution shows.
    held += kind == 2 ? quantity + 1 : quantity;
    unexplained = kind <= 2;
    catchUpAt =
        world.now() + chance.millis(2_000, unexplained && chance.of(0.3) ? 180_000 : 20_000);
    changes++;
    world.note(() -> "holding " + held + ", booked " + booked + ", unexplained " + unexplained);
  }

  /** No more trades, and the books are right. */
  void mend() {
    trading = false;
    catchUpAt = world.now();
  }

  private void catchUp() {
    if (held != booked && world.now() >= catchUpAt) {
      booked = held;
      bookedAt = world.wall();
      unexplained = false;
      changes++;
    }
  }

  boolean differs() {
    catchUp();
    return held != booked;
  }

  /** Whether fills of API orders do not account for the difference. */
  boolean unexplained() {
    return differs() && unexplained;
  }

  /** Grows whenever either side changes. */
  int changes() {
    catchUp();
    return changes;
  }

  Assessment assess(Effect.ComparePositions compare, boolean planted) {
    catchUp();
    Comparison found =
        Reconciliation.compare(
            holding(booked),
            OptionalInt.empty(),
            holding(held),
            0,
            Tolerances.EXACT,
            compare.accepted());
    boolean accepted = compare.accepted().contains(PLANTED.id());
    Executions listed =
        new Executions(ImmutableList.copyOf(executions), Optional.of(Instant.EPOCH));
    return Assessor.assess(
        new Comparison(
            found.report(),
            withPlanted(found.discrepancies(), planted && !accepted),
            withPlanted(found.accepted(), planted && accepted)),
        compare.allowances(),
        compare.leniency(),
        Fills.of(listed, bookedAt, world.wall(), compare.leniency()),
        ImmutableList.of());
  }

  private static ImmutableList<Discrepancy> withPlanted(
      ImmutableList<Discrepancy> all, boolean add) {
    return add ? ImmutableList.<Discrepancy>builder().addAll(all).add(PLANTED).build() : all;
  }

  private static ImmutableList<Position> holding(long quantity) {
    return ImmutableList.of(new Position("U1", CONID, "STK", BigDecimal.valueOf(quantity)));
  }
}
