package io.understudy.node.sim.mutants;

import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;

/** No two drills overlap. */
@ComputeTier
final class DrillMutantsTest {
  @Test
  void theSearchFindsASecondDrill() throws Exception {
    Mutant mutant =
        new Mutant(
            "a drill begins while another one is under way",
            Promise.DRILL_BOUNDED,
            4,
            "core/rules/drill/DrillPreflight.java",
            "last.underWay().isEmpty(),",
            "last.readable(),");
    var _ = Workshop.find(Search.DRILLS, mutant);
  }
}
