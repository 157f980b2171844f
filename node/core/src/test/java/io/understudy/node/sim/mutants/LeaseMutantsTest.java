package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A lease ends before its session, also after a late renewal and on a calm node. */
@ComputeTier
final class LeaseMutantsTest {
  private static final String LEASE = "core/leadership/Lease.java";
  private static final String ROUTINE = "core/rules/Routine.java";

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "renewals are spaced from send to send",
            Promise.SELF_FENCE,
            1,
            ImmutableList.of(
                new Mutant.Edit(
                    LEASE, "sentAt.since(lease.lastWritten)", "sentAt.since(lease.lastSent)"),
                new Mutant.Edit(LEASE, "return lastWritten.plus", "return lastSent.plus"))),
        new Mutant(
            "a calm node waits for its next pass although no renewal succeeds",
            Promise.SELF_FENCE,
            6,
            ImmutableList.of(
                new Mutant.Edit(ROUTINE, "      default -> false;", "      default -> true;"),
                new Mutant.Edit(
                    ROUTINE,
                    "Comparators.min(overdue, decision.calmUntil().orElseThrow())",
                    "decision.calmUntil().orElseThrow()"))));
  }

  @Test
  void theRealRulesHold() {
    assertThat(Search.LEASE.firstFailure(6)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.LEASE, mutant);
  }
}
