package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A halt survives the loss of ZooKeeper's data, unless it had ended. */
@ComputeTier
final class DataLossMutantsTest {
  private static final long SEEDS = Long.getLong("loss.seeds", 6);
  private static final String RULES = "core/rules/commands/ProhibitionRules.java";

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "a halt that coordination has lost is not held again",
            Promise.STOP_MEANS_STOP,
            1,
            RULES,
            "if (recorded.hasLost(halt)) {",
            "if (recorded.hasLost(halt) && recorded.tradingHalted()) {"),
        new Mutant(
            "the copy of a halt outlasts its end",
            Promise.STOP_MEANS_STOP,
            3,
            RULES,
            "if (!recorded.tradingHalted() && !pass.holdings().containsKey(gateway)) {",
            "if (!recorded.tradingHalted() && pass.holding(gateway).recordedHalts().stream().noneMatch(recorded::hasLost) && pass.holding(gateway).held().isEmpty()) {"));
  }

  @Test
  void theRealRulesHold() {
    assertThat(Search.DATA_LOSS.firstFailure(SEEDS)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSimulationFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.DATA_LOSS, mutant);
  }
}
