package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.OrderIdHunt;
import io.understudy.testing.DefaultTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** FreshOrderIds has a search of its own, because the simulation has no trading clients. */
@DefaultTier
final class OrderIdMutantsTest {
  private static final String IDS = "core/account/OrderIds.java";
  private static final long SEEDS = 300;

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "an order passes before its reservation is written",
            IDS,
            "id <= reserved.of(client)",
            "id <= wanted.of(client)"),
        new Mutant(
            "a node that leads again relies on what it read before",
            IDS,
            "new OrderIds(epoch, false,",
            "new OrderIds(epoch, read,"),
        new Mutant(
            "an answer from a former term counts as a reading",
            IDS,
            "if (!asked.equals(term)) {",
            "if (false) {"),
        new Mutant(
            "a client that is dropped from the record is forgotten",
            "core/account/OrderIdMarks.java",
            "ImmutableSortedMap.copyOf(listed), rest)",
            "ImmutableSortedMap.copyOf(listed), 0)"));
  }

  @Test
  void theRealRulesHold() {
    assertThat(OrderIdHunt.hunt(1, SEEDS)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant) throws Exception {
    assertThat(Workshop.hunt("OrderIdHunt", mutant, 1, SEEDS)).contains("was given");
  }
}
