package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A stop under way.
 *
 * @param firstTask the first probe or scan that can show the end
 * @param asked the processes of IB Gateway that were asked to log out
 * @param isKernelQuiet the last scan has found no process, and nothing was seen alive since
 * @param isHostQuiet the same for Docker and systemd
 * @param obstacle what the last probe has found alive, or why it has failed
 * @param removesContainers Docker may still complete a start of the gateway
 * @param isOwnersLogout it ends a gateway that its owner had started before the node did anything
 * @param hadStarted the run's start was over, so its timers may have run
 */
@RecordBuilder
record Stop(
    Duration begunAt,
    Duration killAt,
    Step step,
    long firstTask,
    List<Long> asked,
    boolean isKernelQuiet,
    boolean isHostQuiet,
    Optional<String> obstacle,
    boolean wasKilled,
    boolean removesContainers,
    boolean isOwnersLogout,
    boolean hadStarted)
    implements StopBuilder.With {
  enum Step {
    SEARCHING,
    /** It has its signal, and the time until {@code killAt}. */
    ASKED,
    KILLING,
    /** What was killed has not ended, or nobody confirms that. */
    OVERDUE
  }

  boolean kills() {
    return step == Step.KILLING || step == Step.OVERDUE;
  }
}
