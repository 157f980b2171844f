package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;

/** A halt, logout or pause ends by itself only when the time of each one in force is over. */
@ComputeTier
final class ExpiryMutantsTest {
  private static final String EXPIRY = "core/rules/commands/ExpiryRules.java";
  private static final long SEEDS = Long.getLong("expiry.seeds", 4);

  @Test
  void theRealRuleHolds() {
    assertThat(Search.EXPIRY.firstFailure(SEEDS)).isEmpty();
  }

  @Test
  void eachEndsOnTimeAmongHundreds() {
    assertThat(Search.CROWD.firstFailure(Math.max(1, SEEDS / 4))).isEmpty();
  }

  @Test
  void theSearchFindsAnEndThatIsForgotten() throws Exception {
    Mutant mutant =
        new Mutant(
            "later requests push a timed end out of the record",
            Promise.LIVENESS,
            1,
            "core/leadership/Directives.java",
            "whole.inForce(kind).limit(1)",
            "whole.inForce(kind).limit(0)");
    assertThat(Workshop.find(Search.CROWD, mutant)).contains("pause has not ended on time");
  }

  @Test
  void theSearchFindsALongHaltThatIsForgottenAmongShortOnes() throws Exception {
    Mutant mutant =
        new Mutant(
            "a new request does not take over the time that is left",
            Promise.STOP_MEANS_STOP,
            1,
            "core/rules/commands/CommandRules.java",
            "Comparators.max(time, left)",
            "time");
    assertThat(Workshop.find(Search.CROWD, mutant)).contains("has ended early");
  }

  @Test
  void theSearchFindsACountThatIsAhead() throws Exception {
    Mutant mutant =
        new Mutant(
            "the recorded count is ahead, so a halt ends early",
            Promise.STOP_MEANS_STOP,
            3,
            EXPIRY,
            "Comparators.min(passed, lasts)",
            "Comparators.min(passed.plusSeconds(10), lasts)");
    assertThat(Workshop.find(Search.EXPIRY, mutant)).contains("has ended early");
  }

  @Test
  void theSearchFindsAnEndByTheWallClock() throws Exception {
    Mutant mutant =
        new Mutant(
            "the wall clock ends a halt",
            Promise.STOP_MEANS_STOP,
            4,
            EXPIRY,
            "cell.due(endOf(one, ends))",
            "cell.reached(one.at().plus(one.lasts().orElseThrow()))");
    assertThat(Workshop.find(Search.EXPIRY, mutant)).contains("has ended early");
  }

  @Test
  void theSearchFindsAHaltThatShortensAnother() throws Exception {
    Mutant mutant =
        new Mutant(
            "a timed halt shortens another",
            Promise.STOP_MEANS_STOP,
            1,
            EXPIRY,
            ".allMatch(",
            ".anyMatch(");
    assertThat(Workshop.find(Search.EXPIRY, mutant)).contains("has ended early");
  }

  @Test
  void theSearchFindsAnEndWithoutATime() throws Exception {
    Mutant mutant =
        new Mutant(
            "a halt without a time ends with a timed one",
            Promise.STOP_MEANS_STOP,
            2,
            "core/rules/commands/CommandRules.java",
            ".flatMap(_ -> meta.lasts())",
            ".flatMap(kind -> meta.lasts().or(() ->"
                + " now.inForce(kind).findFirst().flatMap(one -> one.lasts())))");
    assertThat(Workshop.find(Search.EXPIRY, mutant)).contains("has no time");
  }
}
