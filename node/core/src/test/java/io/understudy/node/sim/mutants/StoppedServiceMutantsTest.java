package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A service that its owner has stopped stays stopped, on whichever node the engine starts. */
@ComputeTier
final class StoppedServiceMutantsTest {
  private static final long SEEDS = Long.getLong("stopped.seeds", 2);

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "a stopped service is started after a takeover",
            Promise.STOP_MEANS_STOP,
            1,
            "core/rules/engine/EngineStops.java",
            ".or(() -> engine.holder().flatMap(EngineHolder::stopped))",
            ".or(() -> engine.holder().flatMap(EngineHolder::stopped).filter(_ -> engine.admitted()))"));
  }

  @Test
  void theRealRulesHold() {
    assertThat(Search.STOPPED_SERVICE.firstFailure(SEEDS)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSimulationFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.STOPPED_SERVICE, mutant);
  }
}
