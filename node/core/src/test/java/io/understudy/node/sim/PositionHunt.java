package io.understudy.node.sim;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.Assessment;
import io.understudy.node.core.positions.Leniency;

/**
 * A {@link Portfolio} that always trades, and one leader after the other who compares it. Without a
 * cluster around it, a run meets many more differences, and takes milliseconds.
 */
final class PositionHunt {
  private static final int COMPARISONS = 100;
  private static final GatewayId LIVE = new GatewayId("live");

  private final World world;
  private final Chance chance;
  private final Chance resting;
  private final Chance takeovers;
  private final Chance readings;
  private final Portfolio portfolio;
  private Epoch epoch = new Epoch(1);
  private ImmutableList<Allowance> allowances = ImmutableList.of();

  private PositionHunt(long seed) {
    world = new World(Plan.of(seed));
    chance = world.chance("comparisons", 0);
    resting = world.chance("resting orders", 0);
    takeovers = world.chance("takeovers while stopped", 0);
    readings = world.chance("readings of the account", 0);
    portfolio = new Portfolio(world, LIVE, 1);
  }

  static void play(long seed) {
    PositionHunt hunt = new PositionHunt(seed);
    for (int i = 0; i < COMPARISONS; i++) {
      hunt.step();
    }
  }

  private void step() {
    portfolio.mayChange(0.4);
    pass(chance.millis(10, chance.of(0.5) ? 1_000 : 30_000));
    if (readings.of(0.3)) {
      portfolio.read();
      // Only midnight may pass.
      portfolio.mayChange(0);
    }
    if (chance.of(0.2)) {
      takeOver();
    }
    Leniency leniency =
        chance.of(0.6) ? Leniency.EXPLAINED : chance.of(0.8) ? Leniency.IN_FLIGHT : Leniency.NONE;
    compare(
        leniency, chance.of(0.05) ? ImmutableList.of(Portfolio.PLANTED.id()) : ImmutableList.of());
    if (leniency != Leniency.IN_FLIGHT && portfolio.unexplained() && resting.of(0.3)) {
      fillWhileStopped(leniency);
    }
  }

  /** Orders stay stopped until the books are corrected, and no longer. */
  private void fillWhileStopped(Leniency leniency) {
    pass(resting.millis(1_000, 5_000));
    if (portfolio.hideDifference()) {
      pass(resting.millis(10, 20_000));
      portfolio.read();
      if (takeovers.of(0.5)) {
        takeOver();
      }
      compare(leniency, ImmutableList.of());
      portfolio.correct();
      compare(leniency, ImmutableList.of());
    }
  }

  private void takeOver() {
    epoch = new Epoch(epoch.number() + 1);
    allowances = ImmutableList.of();
  }

  private void pass(long time) {
    var _ = world.step(world.now() + time);
  }

  private void compare(Leniency leniency, ImmutableList<String> accepted) {
    Effect.ComparePositions compare =
        new Effect.ComparePositions(
            new EffectId(1),
            LIVE,
            epoch,
            /* strict= */ false,
            /* givesWay= */ false,
            /* lastKnownMayDiffer= */ false,
            /* onlyAlerts= */ false,
            leniency,
            accepted,
            allowances);
    Assessment found = portfolio.assess(new NodeId("a"), compare, /* planted= */ false);
    PositionJudge.found(portfolio, /* planted= */ false, leniency, found.report());
    allowances = found.allowances();
  }
}
