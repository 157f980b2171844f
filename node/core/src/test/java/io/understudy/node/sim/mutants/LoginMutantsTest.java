package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.sim.LoginHunt;
import io.understudy.testing.DefaultTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A fault that meets every login causes no stream of them. */
@DefaultTier
final class LoginMutantsTest {
  private static final long SEEDS = 8;
  private static final long SEEDS_MAX = 90;

  /** Where the search begins, if that saves time. */
  private static final ImmutableMap<String, Long> FOUND_BY =
      ImmutableMap.of("an address that waits for a person logs in again by itself", 65L);

  @Test
  void theRealRulesHold() {
    assertThat(LoginHunt.hunt(1, SEEDS)).isEmpty();
  }

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "a lost answer is believed to be no submission",
            "core/gateway/LoginResult.java",
            "NO_ANSWER(Verdict.UNKNOWN)",
            "NO_ANSWER(Verdict.NOT_SUBMITTED)"),
        new Mutant(
            "a start of the user's tool counts as one login",
            "core/login/LoginAttempt.java",
            "byTool ? LoginBudget.SUBMISSIONS_OF_A_TOOL",
            "byTool ? 1"),
        new Mutant(
            "a permit is asked for without the budget",
            "core/login/LoginLedger.java",
            ".filter(LoginAttempt::counts).count();",
            ".filter(LoginAttempt::counts).limit(0).count();"),
        new Mutant(
            "logins that lead to no stable service go on",
            "core/rules/phases/LoginObstacles.java",
            "LoginPauses.afterLoginsInVain(logins.size())",
            "LoginPauses.afterLoginsInVain(0)"),
        new Mutant(
            "an address that waits for a person logs in again by itself",
            "core/rules/phases/OperatorRules.java",
            "cell.loginOrdered() || AddressRules.confirmed(cell)",
            "cell.loginOrdered() || cell.harmless()"));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant) throws Exception {
    String found =
        Workshop.hunt("LoginHunt", mutant, FOUND_BY.getOrDefault(mutant.name(), 1L), SEEDS_MAX);
    System.out.println("Mutant: " + mutant + ". Found: " + found);
    assertThat(found).containsAnyOf("LoginBudget", "AllowedPace");
  }
}
