package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A leader with manual takeover keeps its login, and passes no order once it was replaced. */
@ComputeTier
final class ManualTakeoverMutantsTest {
  private static final long SEEDS = Long.getLong("manual.seeds", 6);
  private static final String ALONE = "core/rules/phases/AloneRules.java";
  private static final String DOUBT = "core/rules/phases/DoubtRules.java";

  @Test
  void theRealRulesHold() {
    assertThat(Search.MANUAL_TAKEOVER.firstFailure(SEEDS)).isEmpty();
  }

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "a leader with manual takeover stops when its lease ends",
            Promise.ALONE_ON_RECORD,
            2,
            ALONE,
            "cell.settings.manualTakeover() || ",
            ""),
        new Mutant(
            "a leader without a lease and without IBKR keeps its gate open",
            Promise.SINGLE_GATE,
            27,
            DOUBT,
            "!cell.leaseHeld() && !reachesIbkr(cell)",
            "false"),
        new Mutant(
            "a single node trusts that it has got no standby while its line was dead",
            Promise.SINGLE_GATE,
            150,
            DOUBT,
            "expectsStandby || ",
            ""),
        new Mutant(
            "IBKR's return ends the doubt",
            Promise.SINGLE_GATE,
            5,
            DOUBT,
            "      resolve(cell);",
            "      cell.doubt(CustodyDoubt.NONE);"),
        new Mutant(
            "records from before the doubt end it",
            Promise.SINGLE_GATE,
            8,
            DOUBT,
            "      cell.needNewRecords();\n      cell.doubt(CustodyDoubt.READING);",
            "      cell.doubt(CustodyDoubt.NONE);"),
        new Mutant(
            "a forced takeover on record does not keep the returning leader's gate shut",
            Promise.SINGLE_GATE,
            24,
            DOUBT,
            "      resolveUnlessOverruled(cell);",
            "      cell.doubt(CustodyDoubt.NONE);"),
        new Mutant(
            "a leader that is not elected again ends its doubt",
            Promise.SINGLE_GATE,
            92,
            DOUBT,
            ".filter(records -> records.election().ownFirst())",
            ""),
        new Mutant(
            "a leader that still answers can be replaced",
            Promise.SINGLE_GATE,
            2,
            ALONE,
            " || (peer != null && peer.watch().reachable())",
            ""),
        new Mutant(
            "a replaced leader ignores its successor's answer",
            Promise.SELF_FENCE,
            73,
            ALONE,
            "sight.actsUnder().isAfter(cell.epoch())",
            "false"),
        new Mutant(
            "a standby is named as in step with a leader that needs no lease",
            Promise.ALONE_ON_RECORD,
            4,
            "core/rules/engine/EngineStepRules.java",
            "!engine.cell.alone()",
            "true"));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.MANUAL_TAKEOVER, mutant);
  }
}
