package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class GrowthTest {
  @Test
  void oneThreadThatStaysAfterEachTermIsFound() {
    assertThat(findings(Resource.THREADS, 40, 41, 42, 43, 44, 45, 46))
        .containsExactly("threads of a, rise: 5 (expected: at most 3)");
  }

  @Test
  void aSampleThatCatchesATrialIsNoGrowth() {
    assertThat(findings(Resource.CHILDREN, 1, 1, 1, 1, 1, 1, 9)).isEmpty();
  }

  @Test
  void anEarlyTrialHidesNoGrowth() {
    assertThat(findings(Resource.CHILDREN, 9, 1, 1, 1, 2, 2, 2)).hasSize(1);
  }

  @Test
  void aLogIsJudgedByItsGrowthInAnHour() {
    assertThat(findings(Resource.LOG, 9_000, 9_100, 9_200, 9_300)).isEmpty();
    assertThat(findings(Resource.LOG, 0, 500, 1_000, 1_500))
        .singleElement()
        .asString()
        .contains("an hour: 3000");
  }

  @Test
  void dataMustKeepItsLimitBeforeAPurgeToo() {
    assertThat(findings(Resource.DATA, 1, Resource.DATA.limit + 1, 1, 1)).hasSize(1);
  }

  @Test
  void eachPeakIsJudgedByTheLimitOfItsOwnUnit() {
    Growth growth = new Growth();
    growth.addPeak("node a", 378, 384);
    growth.addPeak("ZooKeeper a", 378, 320);

    assertThat(growth.findings())
        .containsExactly("peak resident memory, MB of ZooKeeper a: 378 (its unit allows 320)");
  }

  /** The samples are ten minutes apart. */
  private static List<String> findings(Resource resource, long... samples) {
    Growth growth = new Growth();
    for (int i = 0; i < samples.length; i++) {
      growth.add("a", Duration.ofMinutes(10L * i), Map.of(resource, samples[i]));
    }
    return growth.findings();
  }
}
