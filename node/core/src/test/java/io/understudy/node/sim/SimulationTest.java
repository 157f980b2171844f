package io.understudy.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import io.understudy.testing.ComputeTier;
import io.understudy.testing.LongTier;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * The core in a world that misbehaves: fixed seeds that take every transition; {@code ops/simulate}
 * makes the long ones, and repeats a seed with its trace.
 */
final class SimulationTest {
  /**
   * Fixed, so that the coverage is too. {@code ops/test} adds seeds that follow from the sources.
   */
  private static final long SEEDS_MIN = 200;

  private static final long SEEDS_MAX = 500;

  /** Too rare for so few seeds: {@code NodeDeciderTest} takes them on purpose. */
  private static final ImmutableSet<String> TAKEN_ELSEWHERE =
      ImmutableSet.of("NEEDS_OPERATOR on OPERATOR_NEEDED", "NEEDS_OPERATOR on SESSION_REOPENING");

  @Test
  @LongTier
  void everyPromiseHoldsInEverySeedAndEveryTransitionIsTaken() throws InterruptedException {
    Coverage coverage = new Coverage();
    run(1, SEEDS_MIN, coverage);
    if (!TAKEN_ELSEWHERE.containsAll(coverage.missing())) {
      run(SEEDS_MIN + 1, SEEDS_MAX - SEEDS_MIN, coverage);
    }
    assertThat(coverage.missing()).as("transitions that no test takes").isSubsetOf(TAKEN_ELSEWHERE);
  }

  private static void run(long first, long seeds, Coverage coverage) throws InterruptedException {
    Simulate.Batch batch = new Simulate.Batch(options(first, seeds));
    batch
        .run()
        .ifPresent(failure -> {
          throw failure;
        });
    System.out.print(batch.text());
    assertThat(batch.figures().seeds()).isEqualTo(seeds);
    coverage.add(batch.figures().coverage());
  }

  @Test
  @ComputeTier
  void theSameSeedGivesTheSameRun() {
    for (long seed = 1; seed <= 3; seed++) {
      Plan plan = Plan.of(seed).withTrace();
      assertThat(new Simulation(plan, new Coverage()).run())
          .isEqualTo(new Simulation(plan, new Coverage()).run());
    }
  }

  private static Simulate.Options options(long seed, long seeds) {
    return new Simulate.Options(
        OptionalLong.of(seed),
        seeds,
        OptionalLong.empty(),
        OptionalLong.empty(),
        OptionalInt.empty(),
        OptionalInt.empty());
  }
}
