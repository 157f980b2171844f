package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A difference that passed the gate on trust stops an engine that never books it, and no other. */
@ComputeTier
final class TrustMutantsTest {
  private static final String RULES = "core/rules/positions/RecheckRules.java";
  private static final String CHECK = "core/positions/TrustCheck.java";

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        mutant("an overdue difference only alerts", 2, RULES, "if (overdue || (", "if (("),
        mutant("the engine's time runs in a halt", 2, RULES, "&& cell.gateOpen()", ""),
        mutant(
            "the engine's time runs before it connects",
            24,
            RULES,
            "use.connections() > 0",
            "true"),
        mutant(
            "books that were not written again stop orders",
            1,
            CHECK,
            ".map(at -> at.minus(Fills.IN_FLIGHT))",
            ".map(_ -> moments.heldAt().minus(Fills.IN_FLIGHT))"),
        mutant(
            "books that were written before the engine had its time stop orders",
            2,
            CHECK,
            ".map(at -> at.minus(Fills.IN_FLIGHT))",
            ""),
        mutant(
            "a fill just before the books were written is overdue",
            37,
            CHECK,
            "|| mayLack(found, inFlight, byHand)",
            ""),
        mutant(
            "the explanation ends the stop of an overdue difference",
            2,
            "core/positions/Assessor.java",
            "stop.isStillOverdue(now)",
            "false"));
  }

  private static Mutant mutant(String name, long seed, String file, String from, String to) {
    return new Mutant(name, Promise.GATE_AFTER_RECONCILE, seed, file, from, to);
  }

  @Test
  void theRealCoreKeepsThePromise() {
    assertThat(Search.TRUST.firstFailure(30)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.TRUST, mutant);
  }
}
