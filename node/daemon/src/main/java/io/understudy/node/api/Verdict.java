package io.understudy.node.api;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.v1.Result.Outcome;
import java.time.Duration;
import java.util.Optional;

/** The state of an accepted command, judged by one status. */
@Immutable
sealed interface Verdict {
  Verdict RUNNING = new Running();

  /** The goal is not reached yet. */
  @Immutable
  record Running() implements Verdict {}

  /** Over. */
  @Immutable
  record Reached(Ending ending) implements Verdict {}

  /**
   * Over if this has not changed after the grace period, since the records of other nodes arrive
   * late.
   */
  @Immutable
  record Settling(Ending ending, Duration grace) implements Verdict {}

  /** How an operation ended. */
  @Immutable
  record Ending(
      Outcome outcome,
      String sentence,
      Epoch epoch,
      Optional<ReconciliationReport> reconciliation) {
    public Ending {
      reconciliation = reconciliation.map(ReconciliationReport::withoutPendingOrders);
    }
  }
}
