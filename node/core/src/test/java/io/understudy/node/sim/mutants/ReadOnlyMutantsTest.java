package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;

/** A {@code read-only} that could not be set keeps the gate shut. */
@ComputeTier
final class ReadOnlyMutantsTest {
  private static final long SEEDS = 3;

  @Test
  void theRealRuleHolds() {
    assertThat(Search.READ_ONLY.firstFailure(SEEDS)).isEmpty();
  }

  @Test
  void theSearchFindsAGateThatIgnoresIt() throws Exception {
    Mutant mutant =
        new Mutant(
            "the gate opens although read-only is not as declared",
            Promise.GATE_AFTER_RECONCILE,
            3,
            "core/rules/phases/GateRules.java",
            "!cell.status().settings().objects()",
            "true");
    assertThat(Workshop.find(Search.READ_ONLY, mutant)).contains("a wrong read-only");
  }
}
