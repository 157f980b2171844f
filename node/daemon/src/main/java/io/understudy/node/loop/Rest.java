package io.understudy.node.loop;

import com.google.common.collect.Comparators;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * How long the loop may rest if it sees nothing and the core asks for no earlier pass. No decision
 * and no lease depends on this. The published status and the reports to the watchdog do. A calm
 * node then publishes the status with new times, and makes no pass.
 */
final class Rest {
  /** While something is under way: callers follow the status, and a stop has a time limit. */
  static final Duration SHORT = Duration.ofMillis(250);

  /** The status shows times, health checks watch them, and the wall clock may be stepped. */
  static final Duration LONG = Duration.ofSeconds(1);

  private Rest() {}

  /**
   * The longest rest after the pass that published the status.
   *
   * @param aliveIn the time until the next sign of life is due; it waits for another pass for at
   *     most {@link #SHORT}
   */
  static Duration max(NodeStatus status, boolean stopping, Optional<Duration> aliveIn) {
    if (stopping || !steady(status)) {
      return SHORT;
    }
    return aliveIn.map(due -> Comparators.min(due.plus(SHORT), LONG)).orElse(LONG);
  }

  private static boolean steady(NodeStatus status) {
    return status.connected()
        && status.loginProgress().isEmpty()
        && status.self().cells().stream()
            .allMatch(cell -> cell.phase() == Phase.STANDBY || cell.phase() == Phase.SERVING)
        && status
            .cluster()
            .filter(cluster -> cluster.gateways().values().stream().noneMatch(Rest::prohibited))
            .isPresent();
  }

  private static boolean prohibited(GatewayRecords records) {
    return Arrays.stream(Prohibition.Kind.values()).anyMatch(records.directives().value()::forbids);
  }
}
