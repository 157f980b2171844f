package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.understudy.node.sim.LivenessHunt;
import io.understudy.testing.DefaultTier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Nobody is woken for nothing, and a leader that cannot trade makes way. */
@DefaultTier
final class LivenessMutantsTest {
  private static final String MAKE_WAY = "core/rules/phases/MakeWayRules.java";
  private static final String COMPETING = "core/rules/phases/CompetingRules.java";
  private static final long SEEDS_MAX = 60;

  /** Each with the seed that found it, to save time, and with what is found. */
  static Stream<Arguments> mutants() {
    return Stream.of(
        arguments(
            new Mutant(
                "a leader that cannot trade keeps its place",
                MAKE_WAY,
                " PATIENCE = Duration.ofMinutes(2)",
                " PATIENCE = Duration.ofDays(2)"),
            2L,
            "no orders pass"),
        arguments(
            new Mutant(
                "lists that fall silent are no trouble",
                MAKE_WAY,
                "if (cell.accountPoll().silent()) {",
                "if (cell.accountPoll().silent() && !cell.gateOpen()) {"),
            2L,
            "after NO_LISTS"),
        arguments(
            new Mutant(
                "a node that alone is cut off waits as in an outage",
                "core/rules/phases/ReachRules.java",
                "if (!own.failed()) {",
                "if (own != Reach.AWAY) {"),
            15L,
            "alone cannot reach IBKR"),
        arguments(
            new Mutant(
                "a leader makes way during a competing session",
                MAKE_WAY,
                "&& !CompetingRules.competes(cell)",
                ""),
            7L,
            "has made way"),
        arguments(
            new Mutant(
                "a retry takes the session from the other program",
                "core/rules/phases/LoginRules.java",
                "CompetingRules.yields(cell)",
                "false"),
            7L,
            "has displaced the person"),
        arguments(
            new Mutant(
                "a competing session waits for a person",
                COMPETING,
                "cell.settings.secondFactor().needsOperator()",
                "!sentence.isEmpty()"),
            7L,
            "without need"),
        arguments(
            new Mutant(
                "an unknown page waits for a person",
                "core/rules/phases/FailedLoginRules.java",
                "case PAGE_NOT_LOADED, PAGE_UNRECOGNISED -> {",
                "case PAGE_UNRECOGNISED -> needOperator(cell, result); case PAGE_NOT_LOADED -> {"),
            6L,
            "without need"));
  }

  @Test
  void theRealRulesHold() {
    assertThat(LivenessHunt.hunt(1, 7)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant, long firstSeed, String finding) throws Exception {
    String found = Workshop.hunt("LivenessHunt", mutant, firstSeed, SEEDS_MAX);
    System.out.println("Mutant: " + mutant + ". Found: " + found);
    assertThat(found).contains(finding);
  }
}
