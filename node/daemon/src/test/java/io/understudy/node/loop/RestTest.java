package io.understudy.node.loop;

import static io.understudy.node.testing.ClusterScript.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.ClusterScript;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestTest {
  private static Duration rest(ClusterScript cluster) {
    return Rest.max(cluster.status(), /* stopping= */ false, Optional.empty());
  }

  private static Duration restWithAliveIn(long millis) {
    return Rest.max(
        new ClusterScript().status(),
        /* stopping= */ false,
        Optional.of(Duration.ofMillis(millis)));
  }

  @Test
  void onlyAStandbyOrAServingLeaderRestsLong() {
    for (Phase phase : Phase.values()) {
      assertThat(rest(new ClusterScript().cell(A, phase, 1)))
          .as("%s", phase)
          .isEqualTo(phase == Phase.STANDBY || phase == Phase.SERVING ? Rest.LONG : Rest.SHORT);
    }
  }

  @Test
  void theRestIsShortWithoutCoordinationAndDuringALoginOrAStop() {
    assertThat(rest(new ClusterScript().connected(false))).isEqualTo(Rest.SHORT);
    assertThat(rest(new ClusterScript().withoutSnapshot())).isEqualTo(Rest.SHORT);
    assertThat(rest(new ClusterScript().loginSays("submitted"))).isEqualTo(Rest.SHORT);
    assertThat(Rest.max(new ClusterScript().status(), /* stopping= */ true, Optional.empty()))
        .isEqualTo(Rest.SHORT);
  }

  @Test
  void theRestIsShortUnderAProhibition() {
    for (Prohibition.Kind kind : Prohibition.Kind.values()) {
      Prohibition given =
          new Prohibition(ClusterScript.LIVE, kind, "r", "olga", "why", Instant.EPOCH);
      assertThat(rest(new ClusterScript().prohibited(given))).as("%s", kind).isEqualTo(Rest.SHORT);
    }
  }

  @Test
  void aSignOfLifeIsAtMostAQuarterOfASecondLate() {
    assertThat(restWithAliveIn(0)).isEqualTo(Duration.ofMillis(250));
    assertThat(restWithAliveIn(333)).isEqualTo(Duration.ofMillis(583));
    assertThat(restWithAliveIn(10_000)).isEqualTo(Rest.LONG);
  }
}
