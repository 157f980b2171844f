package io.understudy.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.Timings;
import io.understudy.node.core.leadership.LeaseTimings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The cluster file's checks assume the lease that a node really has. */
final class ClusterFileLeaseTest {
  @Test
  void everySessionTimeoutOfAClusterFileHasALease() {
    for (long millis = Timings.SESSION_TIMEOUT_MIN.toMillis();
        millis <= Timings.SESSION_TIMEOUT_MAX.toMillis();
        millis += Timings.TICK_MIN.toMillis()) {
      Duration sessionTimeout = Duration.ofMillis(millis);
      assertThat(LeaseTimings.of(sessionTimeout).selfFenceLead())
          .as(sessionTimeout.toString())
          .isEqualTo(Timings.selfFenceLead(sessionTimeout));
    }
  }
}
