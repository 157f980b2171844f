package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Nobody is woken for nothing, and a leader that cannot trade makes way. */
@ComputeTier
final class LivenessMutantsTest {
  private static final String MAKE_WAY = "core/rules/phases/MakeWayRules.java";
  private static final String COMPETING = "core/rules/phases/CompetingRules.java";

  /** Each with what is found. */
  static Stream<Arguments> mutants() {
    return Stream.of(
        arguments(
            new Mutant(
                "a leader that cannot trade keeps its place",
                Promise.LIVENESS,
                2,
                MAKE_WAY,
                " PATIENCE = Duration.ofMinutes(2)",
                " PATIENCE = Duration.ofDays(2)"),
            "no orders pass"),
        arguments(
            new Mutant(
                "lists that fall silent are no trouble",
                Promise.LIVENESS,
                2,
                MAKE_WAY,
                "if (cell.accountPoll().silent()) {",
                "if (cell.accountPoll().silent() && !cell.gateOpen()) {"),
            "after NO_LISTS"),
        arguments(
            new Mutant(
                "a node that alone is cut off waits as in an outage",
                Promise.LIVENESS,
                15,
                "core/rules/phases/ReachRules.java",
                "if (!own.failed() ||",
                "if (own != Reachability.OUTAGE ||"),
            "alone cannot reach IBKR"),
        arguments(
            new Mutant(
                "a leader makes way during a competing session",
                Promise.LIVENESS,
                7,
                MAKE_WAY,
                "&& !CompetingRules.competes(cell)",
                ""),
            "has made way"),
        arguments(
            new Mutant(
                "a retry takes the session from the other program",
                Promise.LIVENESS,
                7,
                "core/rules/phases/LoginRules.java",
                "CompetingRules.yields(cell)",
                "false"),
            "has displaced the person"),
        arguments(
            new Mutant(
                "a competing session waits for a person",
                Promise.LIVENESS,
                7,
                COMPETING,
                "cell.settings.secondFactor().needsOperator()",
                "!sentence.isEmpty()"),
            "without need"),
        arguments(
            new Mutant(
                "an unknown page waits for a person",
                Promise.LIVENESS,
                6,
                "core/rules/phases/FailedLoginRules.java",
                "case PAGE_NOT_LOADED, PAGE_UNRECOGNISED -> {",
                "case PAGE_UNRECOGNISED -> needOperator(cell, result); case PAGE_NOT_LOADED -> {"),
            "without need"));
  }

  @Test
  void theRealRulesHold() {
    assertThat(Search.LIVENESS.firstFailure(7)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant, String finding) throws Exception {
    assertThat(Workshop.find(Search.LIVENESS, mutant)).contains(finding);
  }
}
