package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** FreshOrderIds has a search of its own, because the simulation has no trading clients. */
@ComputeTier
final class OrderIdMutantsTest {
  private static final String IDS = "core/account/OrderIds.java";
  private static final long SEEDS = 300;

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "an order passes before its reservation is written",
            Promise.FRESH_ORDER_IDS,
            1,
            IDS,
            "id <= reserved.of(client)",
            "id <= wanted.of(client)"),
        new Mutant(
            "a node that leads again relies on what it read before",
            Promise.FRESH_ORDER_IDS,
            2,
            IDS,
            "new OrderIds(epoch, false,",
            "new OrderIds(epoch, read,"),
        new Mutant(
            "an answer from a former term counts as a reading",
            Promise.FRESH_ORDER_IDS,
            117,
            IDS,
            "if (!asked.equals(term)) {",
            "if (false) {"),
        new Mutant(
            "a client that is dropped from the record is forgotten",
            Promise.FRESH_ORDER_IDS,
            20,
            "core/account/OrderIdMarks.java",
            "ImmutableSortedMap.copyOf(listed), rest)",
            "ImmutableSortedMap.copyOf(listed), 0)"));
  }

  @Test
  void theRealRulesHold() {
    assertThat(Search.ORDER_IDS.firstFailure(SEEDS)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant) throws Exception {
    assertThat(Workshop.find(Search.ORDER_IDS, mutant)).contains("was given");
  }
}
