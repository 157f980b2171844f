package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.sim.ReadOnlyHunt;
import io.understudy.testing.DefaultTier;
import org.junit.jupiter.api.Test;

/** A {@code read-only} that could not be set keeps the gate shut. */
@DefaultTier
final class ReadOnlyMutantsTest {
  private static final long SEEDS = 3;

  @Test
  void theRealRuleHolds() {
    assertThat(ReadOnlyHunt.hunt(1, SEEDS)).isEmpty();
  }

  @Test
  void theSearchFindsAGateThatIgnoresIt() throws Exception {
    Mutant mutant =
        new Mutant(
            "the gate opens although read-only is not as declared",
            "core/rules/phases/GateRules.java",
            "!cell.status().settings().objects()",
            "true");
    assertThat(Workshop.hunt("ReadOnlyHunt", mutant, 1, SEEDS)).contains("a wrong read-only");
  }
}
