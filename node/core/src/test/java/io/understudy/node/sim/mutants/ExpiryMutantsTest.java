package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.sim.CrowdHunt;
import io.understudy.node.sim.ExpiryHunt;
import io.understudy.testing.LongTier;
import org.junit.jupiter.api.Test;

/** A halt, logout or pause ends by itself only when the time of each one in force is over. */
@LongTier
final class ExpiryMutantsTest {
  private static final String EXPIRY = "core/rules/commands/ExpiryRules.java";
  private static final long SEEDS = Long.getLong("expiry.seeds", 4);
  private static final long SEEDS_MAX = 300;

  private static String found(Mutant mutant, long firstSeed) throws Exception {
    String found = Workshop.hunt("ExpiryHunt", mutant, firstSeed, firstSeed + SEEDS_MAX);
    System.out.println("Mutant: " + mutant + ". Found: " + found);
    return found;
  }

  @Test
  void theRealRuleHolds() {
    assertThat(ExpiryHunt.hunt(1, SEEDS)).isEmpty();
  }

  @Test
  void eachEndsOnTimeAmongHundreds() {
    assertThat(CrowdHunt.hunt(1, Math.max(1, SEEDS / 4))).isEmpty();
  }

  @Test
  void theSearchFindsAnEndThatIsForgotten() throws Exception {
    Mutant mutant =
        new Mutant(
            "later requests push a timed end out of the record",
            "core/leadership/Directives.java",
            "whole.inForce(kind).limit(1)",
            "whole.inForce(kind).limit(0)");
    assertThat(Workshop.hunt("CrowdHunt", mutant, 1, 1)).contains("pause has not ended on time");
  }

  @Test
  void theSearchFindsALongHaltThatIsForgottenAmongShortOnes() throws Exception {
    Mutant mutant =
        new Mutant(
            "a new request does not take over the time that is left",
            "core/rules/commands/CommandRules.java",
            "Comparators.max(time, left)",
            "time");
    assertThat(Workshop.hunt("CrowdHunt", mutant, 1, 1)).contains("has ended early");
  }

  @Test
  void theSearchFindsACountThatIsAhead() throws Exception {
    Mutant mutant =
        new Mutant(
            "the recorded count is ahead, so a halt ends early",
            EXPIRY,
            "Comparators.min(passed, lasts)",
            "Comparators.min(passed.plusSeconds(10), lasts)");
    assertThat(found(mutant, 3)).contains("has ended early");
  }

  @Test
  void theSearchFindsAnEndByTheWallClock() throws Exception {
    Mutant mutant =
        new Mutant(
            "the wall clock ends a halt",
            EXPIRY,
            "cell.due(endOf(one, ends))",
            "cell.reached(one.at().plus(one.lasts().orElseThrow()))");
    assertThat(found(mutant, 4)).contains("has ended early");
  }

  @Test
  void theSearchFindsAHaltThatShortensAnother() throws Exception {
    Mutant mutant = new Mutant("a timed halt shortens another", EXPIRY, ".allMatch(", ".anyMatch(");
    assertThat(found(mutant, 1)).contains("has ended early");
  }

  @Test
  void theSearchFindsAnEndWithoutATime() throws Exception {
    Mutant mutant =
        new Mutant(
            "a halt without a time ends with a timed one",
            "core/rules/commands/CommandRules.java",
            ".flatMap(_ -> meta.lasts())",
            ".flatMap(kind -> meta.lasts().or(() ->"
                + " now.inForce(kind).findFirst().flatMap(one -> one.lasts())))");
    assertThat(found(mutant, 2)).contains("has no time");
  }
}
