package io.understudy.node.supervisor.core;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** SelfFence: a gateway runs no longer than its daemon says, in every stage. */
final class HoldRules {
  /** The least time for which the supervisor may hang. */
  private static final Duration HANG_MIN = Duration.ofSeconds(2);

  private HoldRules() {}

  static void renew(Pass pass, Duration time) {
    pass.run = pass.run.withHeldUntil(pass.run.heldUntil().map(_ -> pass.after(time)));
    StartRules.held(pass);
  }

  static void expire(Pass pass) {
    if (pass.run.heldUntil().filter(pass::isDue).isPresent()) {
      pass.warn("The daemon has not renewed its hold on " + pass.subject());
      pass.run.starter().ifPresent(connection -> ClientRules.close(pass, connection));
      StopRules.fence(pass, StageTable.Trigger.HOLD_EXPIRED);
    }
  }

  /** A supervisor that hangs is replaced in time for its release to keep the deadline. */
  static Duration hangLimit(Pass pass) {
    // The hold may have been set in this pass.
    pass.run.heldUntil().ifPresent(pass::isDue);
    Duration usual = pass.installation.declared().hangTimeout();
    boolean isOverdue = pass.stop.filter(stop -> stop.step() == Stop.Step.OVERDUE).isPresent();
    if (!pass.isGateway() || !pass.stage().hasRun() || pass.isForeign() || isOverdue) {
      return usual;
    }
    Duration fenceAt =
        pass.run.deadline(pass.stop).orElseThrow().minus(pass.declared().fenceTimeout());
    Duration left = Collections.min(List.of(fenceAt.minus(pass.now.monotonic()), usual));
    return Collections.max(List.of(left, HANG_MIN));
  }
}
