package io.understudy.node.driver.journal;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.ports.Observation;

/** One line of the journal. */
sealed interface JournalLine {
  /** A run begins, with the initial state and no observations. */
  record Begin(Now now, NodeSettings settings) implements JournalLine {
    /** What the core knows before the first pass. */
    Resume start() {
      return new Resume(
          settings, Observations.none(now.monotonic()), NodeState.initial(settings, now));
    }
  }

  /**
   * The complete state before the next pass, from which a replay can start. Written at the
   * beginning of each further file, and after lost lines.
   */
  record Resume(NodeSettings settings, Observations seen, NodeState state) implements JournalLine {
    /** What the core has seen once these observations are added. */
    Observations seeing(ImmutableList<Observation> observations, Now now) {
      Observations all = seen;
      for (Observation observation : observations) {
        all = all.with(observation, now);
      }
      return all;
    }

    Resume after(Observations all, Decision decision) {
      return new Resume(settings, all.after(decision), decision.next());
    }
  }

  /**
   * The observations of a pass, and the decision on them.
   *
   * @param unchanged gateways whose records did not change in the pass's reads of coordination;
   *     they are left out, see {@link UnchangedRecords}
   */
  record Pass(
      Now now,
      ImmutableList<Observation> observations,
      ImmutableList<GatewayId> unchanged,
      ImmutableList<Effect> effects,
      ImmutableList<Decision.Transition> transitions)
      implements JournalLine {}

  /** The observations of a pass, and the bug that kept the core from deciding. */
  record Failure(Now now, ImmutableList<Observation> observations, String bug)
      implements JournalLine {}
}
