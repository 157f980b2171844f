package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Without force, no engine starts on empty folders while another node may have its state. */
@ComputeTier
final class EmptyFoldersMutantsTest {
  private static final String CHOICE = "core/rules/engine/StateChoice.java";

  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        new Mutant(
            "a start on empty folders ignores the standby's copy",
            Promise.NEWEST_STATE,
            4,
            CHOICE,
            "|| !own.liveEmpty()",
            "|| true"),
        new Mutant(
            "a start on empty folders ignores a standby that only the records name",
            Promise.NEWEST_STATE,
            30,
            CHOICE,
            "onRecord(engine))",
            "onRecord(engine).limit(0))"),
        new Mutant(
            "a start on empty folders ignores a former leader that only the ledger names",
            Promise.NEWEST_STATE,
            30,
            CHOICE,
            ".map(LoginAttempt::node)",
            ".map(LoginAttempt::node).limit(0)"));
  }

  @Test
  void theRealRulesHold() {
    assertThat(Search.EMPTY_FOLDERS.firstFailure(6)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.EMPTY_FOLDERS, mutant);
  }
}
