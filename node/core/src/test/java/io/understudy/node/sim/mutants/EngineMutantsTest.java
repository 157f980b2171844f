package io.understudy.node.sim.mutants;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The engine's rules have a search of their own, because {@link MutantsTest} runs no engine. */
@ComputeTier
final class EngineMutantsTest {
  private static final String STEP = "core/rules/engine/EngineStepRules.java";
  private static final String CHOICE = "core/rules/engine/StateChoice.java";
  private static final String DOWN = "core/rules/engine/EngineDown.java";
  private static final String ROUTE = "core/rules/phases/RouteRules.java";

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "a standby passes its old engine on to the leader",
            Promise.SINGLE_ENGINE,
            5,
            ImmutableList.of(new Mutant.Edit(ROUTE, "&& cell.settings.engine().isEmpty()", ""))),
        new Mutant(
            "the gate opens while an old instance runs",
            Promise.SINGLE_ENGINE,
            40,
            "core/rules/engine/EngineRules.java",
            "&& engine.term().cleared()",
            ""),
        new Mutant(
            "a switchover does not wait for the last copy",
            Promise.NEWEST_STATE,
            5,
            "core/rules/engine/EngineHandoverRules.java",
            "stopped(engine) && copied(engine)",
            "stopped(engine)"),
        new Mutant(
            "a former leader takes its own folders for the newest",
            Promise.NEWEST_STATE,
            5,
            CHOICE,
            "if (engine.holds()) {",
            "if (engine.holds() || folders.live().isPresent()) {"),
        new Mutant(
            "an operator starts it on empty folders without force",
            Promise.NEWEST_STATE,
            15,
            "core/rules/engine/EngineRules.java",
            "!command.force()",
            "false"),
        new Mutant(
            "a standby that was not in step starts it",
            Promise.NO_WORSE_THAN_REBOOT,
            40,
            CHOICE,
            "engine.inStep() && best.equals(folders.copy())",
            "best.isPresent()"),
        new Mutant(
            "orders pass unheld before the record says so",
            Promise.NO_WORSE_THAN_REBOOT,
            80,
            STEP,
            "if (namesNobody(engine)) {",
            "if (namesNobody(engine) || engine.leads()) {"),
        new Mutant(
            "a standby is named before it has confirmed the state",
            Promise.NO_WORSE_THAN_REBOOT,
            35,
            STEP,
            "engine.cell.succeeded(holding.hold().orElseThrow())",
            "holding.hold().isPresent()"),
        new Mutant(
            "a leader that has rebooted starts it on its own disk",
            Promise.NO_WORSE_THAN_REBOOT,
            65,
            CHOICE,
            "standbys.isEmpty() || !engine.holds()",
            "standbys.isEmpty() || engine.holds()"),
        new Mutant(
            "a holder that has rebooted offers its own disk",
            Promise.NO_WORSE_THAN_REBOOT,
            10,
            "core/rules/engine/EnginePass.java",
            "holds() && betterCopies().isEmpty()",
            "holds()"),
        new Mutant(
            "the leader restarts an engine that its owner has taken down",
            Promise.STOP_MEANS_STOP,
            95,
            DOWN,
            "&& engine.leads()",
            "&& !engine.leads()"),
        new Mutant(
            "the next leader starts an engine that its owner has taken down",
            Promise.STOP_MEANS_STOP,
            95,
            DOWN,
            "EngineHolder::downAt)",
            "EngineHolder::downAt).filter(_ -> engine.admitted())"),
        new Mutant(
            "an engine runs on when it gets its first state",
            Promise.NO_WORSE_THAN_REBOOT,
            25,
            "core/rules/engine/EngineRules.java",
            "start, engine.settings.state().isEmpty()",
            "start, false"),
        new Mutant(
            "it starts on folders that have lost their files",
            Promise.NO_WORSE_THAN_REBOOT,
            110,
            CHOICE,
            "if (engine.holds() && engine.copier().emptied().isPresent()) {",
            "if (engine.holds() && engine.copier().pausedPerMille() < 0) {"));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSimulationFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.ENGINE, mutant);
  }
}
