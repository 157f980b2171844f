package io.understudy.node.sim.mutants;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A relay that is open for reads passes no order, and a switchover waits for orders. */
@ComputeTier
final class GateMutantsTest {
  private static final String GATE = "core/rules/phases/GateRules.java";

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "the relay that opens during a halt passes orders",
            Promise.STOP_MEANS_STOP,
            1,
            GATE,
            "halted || comparing",
            "comparing"),
        new Mutant(
            "a halt leaves the relay as it is",
            Promise.STOP_MEANS_STOP,
            11,
            GATE,
            "cell.gateShut() || cell.gate().readsOnly()",
            "true"),
        new Mutant(
            "programs read in a halt although it should shut the relay",
            Promise.STOP_MEANS_STOP,
            3,
            GATE,
            "cell.settings.readsInHalt() &&",
            ""),
        new Mutant(
            "orders stay refused after the halt",
            Promise.LIVENESS,
            46,
            GATE,
            "open.readsOnly() && !readsOnly",
            "false"),
        new Mutant(
            "the relay that opens during a comparison passes orders",
            Promise.GATE_AFTER_RECONCILE,
            3,
            GATE,
            "halted || comparing",
            "halted"),
        new Mutant(
            "programs read before the verdict although a difference should shut the relay",
            Promise.GATE_AFTER_RECONCILE,
            1,
            GATE,
            "&& cell.settings.readsInComparison()",
            ""),
        new Mutant(
            "a switchover does not wait for orders",
            Promise.NO_SILENT_LOSS,
            5,
            "core/rules/phases/DrainRules.java",
            "cell.finished(draining.effect())",
            "true"),
        new Mutant(
            "a switchover does not wait for a backlog",
            Promise.NO_SILENT_LOSS,
            5,
            "core/rules/phases/DrainRules.java",
            "cell.due(wait.since().plus(left))",
            "true"));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSimulationFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.GATE, mutant);
  }
}
