package io.understudy.node.supervisor.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** {@code -Dfence.seed} and {@code -Dfence.seeds} choose other seeds. */
final class FenceSimulationTest {
  private static final long FIRST = Long.getLong("fence.seed", 1);
  private static final long COUNT = Long.getLong("fence.seeds", 40);

  @Test
  void noSeedBreaksAPromise() {
    Optional<String> failure =
        LongStream.range(FIRST, FIRST + COUNT)
            .parallel()
            .mapToObj(Search::explain)
            .flatMap(Optional::stream)
            .findFirst();
    assertThat(failure).isEmpty();
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    assertThat(traceOf(3)).hasSizeGreaterThan(20).isEqualTo(traceOf(3));
  }

  private static List<String> traceOf(long seed) {
    List<String> trace = new ArrayList<>();
    new World(Scenario.of(seed), trace::add).run();
    return trace;
  }
}
