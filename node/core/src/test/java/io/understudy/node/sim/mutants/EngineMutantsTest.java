package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.testing.LongTier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The engine's rules have a search of their own, because {@link MutantsTest} runs no engine. */
@LongTier
final class EngineMutantsTest {
  private static final long SEEDS_MAX = 200;
  private static final String STEP = "core/rules/engine/EngineStepRules.java";
  private static final String CHOICE = "core/rules/engine/StateChoice.java";
  private static final String ROUTE = "core/rules/phases/RouteRules.java";

  /** Each with the seed that found it, which is tried first. */
  static ImmutableList<Arguments> mutants() {
    return ImmutableList.of(
        Arguments.of(
            new Mutant(
                "a standby passes its old engine on to the leader",
                ImmutableList.of(
                    new Mutant.Edit(ROUTE, "&& cell.settings.engine().isEmpty()", ""))),
            5),
        Arguments.of(
            new Mutant(
                "the gate opens while an old instance runs",
                "core/rules/engine/EngineRules.java",
                "&& engine.term().cleared()",
                ""),
            40),
        Arguments.of(
            new Mutant(
                "a switchover does not wait for the last copy",
                "core/rules/engine/EngineHandoverRules.java",
                "stopped(engine) && copied(engine)",
                "stopped(engine)"),
            5),
        Arguments.of(
            new Mutant(
                "a former leader takes its own folders for the newest",
                CHOICE,
                "if (engine.holds()) {",
                "if (engine.holds() || folders.live().isPresent()) {"),
            5),
        Arguments.of(
            new Mutant(
                "an operator starts it on empty folders without force",
                "core/rules/engine/EngineRules.java",
                "!command.force()",
                "false"),
            15),
        Arguments.of(
            new Mutant(
                "a standby that was not in step starts it",
                CHOICE,
                "engine.inStep() && best.equals(folders.copy())",
                "best.isPresent()"),
            25),
        Arguments.of(
            new Mutant(
                "orders pass unheld before the record says so",
                STEP,
                "if (namesNobody(engine)) {",
                "if (namesNobody(engine) || engine.leads()) {"),
            65),
        Arguments.of(
            new Mutant(
                "a standby is named before it has confirmed the state",
                STEP,
                "engine.cell.succeeded(holding.hold().orElseThrow())",
                "holding.hold().isPresent()"),
            5),
        Arguments.of(
            new Mutant(
                "it starts on folders that have lost their files",
                CHOICE,
                "if (engine.holds() && engine.copier().emptied().isPresent()) {",
                "if (engine.holds() && engine.copier().pausedPerMille() < 0) {"),
            5));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSimulationFindsEveryMutant(Mutant mutant, long likely) throws Exception {
    String found = Workshop.hunt("EngineHunt", mutant, likely, SEEDS_MAX);
    System.out.println("Mutant: " + mutant + ". Found: " + found);
    assertThat(found).containsAnyOf("SingleEngine", "NewestState", "NoWorseThanReboot");
  }
}
