package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A planned handover needs a fresh answer of a successor whose trial has succeeded. */
@ComputeTier
final class HandoverMutantsTest {
  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "an answer from before the command counts",
            Promise.ANSWERED_HANDOVER,
            2,
            "core/cell/Successor.java",
            "!at.isBefore(time)",
            "true"),
        new Mutant(
            "a switchover goes on when its successor falls silent",
            Promise.ANSWERED_HANDOVER,
            6,
            "core/rules/phases/CedingRules.java",
            "(failure.isEmpty() && goesOn)",
            "true"),
        new Mutant(
            "a standby is ready after a failed trial",
            Promise.ANSWERED_HANDOVER,
            5,
            "core/rules/phases/GateRules.java",
            "cell.status().obstacle().isEmpty()",
            "true"));
  }

  @Test
  void theRealRulesHold() {
    assertThat(Search.HANDOVER.firstFailure(6)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSimulationFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.HANDOVER, mutant);
  }
}
