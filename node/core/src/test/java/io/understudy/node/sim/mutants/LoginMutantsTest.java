package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A fault that meets every login causes no stream of them. */
@ComputeTier
final class LoginMutantsTest {
  private static final long SEEDS = 8;

  @Test
  void theRealRulesHold() {
    assertThat(Search.LOGIN.firstFailure(SEEDS)).isEmpty();
  }

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "a lost answer is believed to be no submission",
            Promise.LOGIN_BUDGET,
            3,
            "core/gateway/LoginResult.java",
            "NO_ANSWER(Verdict.UNKNOWN,",
            "NO_ANSWER(Verdict.NOT_SUBMITTED,"),
        new Mutant(
            "a start of the user's tool counts as one login",
            Promise.LOGIN_BUDGET,
            7,
            "core/login/LoginAttempt.java",
            "byTool ? ofTool(toolSubmissions)",
            "byTool ? 1"),
        new Mutant(
            "a permit does not say how often the tool can submit",
            Promise.LOGIN_BUDGET,
            7,
            "core/rules/phases/LoginRules.java",
            "cell.settings.loginBudget().toolSubmissions()",
            "1"),
        new Mutant(
            "a permit is asked for without the budget",
            Promise.LOGIN_BUDGET,
            8,
            "core/login/LoginLedger.java",
            ".filter(LoginAttempt::counts).count();",
            ".filter(LoginAttempt::counts).limit(0).count();"),
        new Mutant(
            "logins that lead to no stable service go on",
            Promise.ALLOWED_PACE,
            6,
            "core/rules/phases/LoginObstacles.java",
            "LoginPauses.afterLoginsInVain(logins.size())",
            "LoginPauses.afterLoginsInVain(0)"),
        new Mutant(
            "an address that waits for a person logs in again by itself",
            Promise.ALLOWED_PACE,
            65,
            "core/rules/phases/OperatorRules.java",
            "cell.loginOrdered() || AddressRules.confirmed(cell)",
            "cell.loginOrdered() || cell.harmless()"));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.LOGIN, mutant);
  }

  @Test
  void theSearchFindsNodesThatSpendTheDaysLoginsOnTheirOwnFailures() throws Exception {
    assertThat(Search.OWN_FAILURES.firstFailure(4)).isEmpty();
    var _ =
        Workshop.find(
            Search.OWN_FAILURES,
            new Mutant(
                "no pause follows a node's own failure, however many there were",
                Promise.LOGIN_BUDGET,
                4,
                "core/rules/phases/OutageRules.java",
                "failure.node().equals(cell.node.self())",
                "false"));
  }

  @Test
  void theSearchFindsACodeWhoseStepGotLost() throws Exception {
    var _ =
        Workshop.find(
            Search.LOST_WRITES,
            new Mutant(
                "a step whose write got no answer is believed to be on record",
                Promise.ONE_CODE_PER_STEP,
                4,
                "core/rules/phases/CodeRules.java",
                ".filter(ledger.steps()::contains);",
                ";"));
  }
}
