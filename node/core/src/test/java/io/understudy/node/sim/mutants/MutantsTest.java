package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A mutant that survives is a hole in the judge or in the nemesis: fix those. */
@ComputeTier
final class MutantsTest {
  static ImmutableList<Mutant> mutants() {
    return Mutants.ALL;
  }

  @ParameterizedTest
  @MethodSource("mutants")
  @Execution(ExecutionMode.CONCURRENT)
  void theSimulationFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.GENERAL, mutant);
  }

  @Test
  void everyNameIsThereOnce() {
    assertThat(Mutants.ALL.stream().map(Mutant::name)).doesNotHaveDuplicates();
  }

  @Test
  void anExceptionIsNoFinding() {
    Mutant crash =
        new Mutant(
            "the simulation's own code throws",
            Promise.SELF_FENCE,
            1,
            "sim/CoordinationLanes.java",
            "if (written.isEmpty()) {",
            "if (Integer.parseInt(\"x\") > 0) {");
    assertThatThrownBy(
            () -> Workshop.find(Search.GENERAL, crash, new long[0], _ -> Optional.empty()))
        .hasMessageContainingAll("no seed breaks SelfFence", "NumberFormatException");
  }

  @Test
  void anotherPromiseIsNoFinding() {
    Mutant listed = Mutants.ALL.getLast();
    Mutant misnamed =
        new Mutant("misnamed", Promise.FRESH_ORDER_IDS, listed.seed(), listed.edits());
    assertThatThrownBy(
            () -> Workshop.find(Search.GENERAL, misnamed, new long[0], _ -> Optional.empty()))
        .hasMessageContaining("no seed breaks FreshOrderIds");
  }

  @Test
  void aSeedThatAlsoFailsWithoutTheMutantIsNoFinding() {
    assertThatThrownBy(() ->
            Workshop.find(
                Search.GENERAL,
                Mutants.ALL.getLast(),
                Search.GENERAL.seeds().toArray(),
                _ -> Optional.of("it fails")))
        .hasMessageContaining("without the mutant");
  }
}
