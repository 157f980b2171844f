package io.understudy.lab.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code ops/test} runs stages and parts. */
@SystemTier
final class TestRunnerTest {
  /** Each part is a function. {@code all} runs those that have not passed. */
  private static final String RUNNER =
      """
      git init -q && git add . && git -c user.name=test -c user.email=test@localhost -c commit.gpgSign=false commit -qm scripts
      . ops/lib/java.sh; . ops/lib/stages.sh; . ops/lib/parts.sh
      mkdir target && cd target
      kind_of() { echo lab; }
      seed_of() { echo "$2"; }
      run_part() { begin_stages "$1" ''; stage "$1" "$1"; }
      all() { (set -euo pipefail; run_parts $(unfinished "$@")); echo "status $?"; }
      good() { :; }
      skips() { echo 'SKIPPED a check'; }
      """;

  @TempDir private Path folder;

  private String run(String script) {
    return ScriptCopy.run(folder, RUNNER + script).output();
  }

  @Test
  void itGoesOnAfterAFailureAndResumesWithTheSameSeed() {
    String script =
        """
        bad() { echo "$SEED" >>seeds; test -e fixed; true; }
        all bad skips good; touch fixed; all bad good; uniq -c seeds
        """;
    assertThat(run(script))
        .containsSubsequence(
            "bad FAILED", "1 passed, 1 failed, 1 skipped", "status 1", "bad passed", "status 0")
        .containsOnlyOnce("good began")
        .containsPattern("good +passed +\\d+ +\\p{XDigit}{8} +\\d+")
        .containsPattern("\n +2 \\d+\\s*$");
  }

  @Test
  void aResultCountsOnlyForItsSources() {
    assertThat(run("all good; echo >>../pom.xml; echo \"left: $(unfinished good)\""))
        .contains("good passed", "left: good");
  }

  @Test
  void twoLabsRunAtOnceAndAThirdWaits() {
    String script =
        """
        mkfifo meeting
        one() { echo "$LAB_SLOT" >meeting; }
        two() { [ "$(cat meeting)" != "$LAB_SLOT" ]; }
        three() { grep -q passed test-results/results.tsv; }
        all one two three
        """;
    assertThat(run(script)).contains("3 passed, 0 failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stage", "stage_in_background"})
  void aSkippedCheckFailsOnlyWhereSkipsMustFail(String stage) {
    assertThat(
            run(
                "for SKIPS_FAIL in false true; do (set -euo pipefail; begin_stages run ''; %s lab skips; await_stages); echo \"status $?\"; done"
                    .formatted(stage)))
        .containsSubsequence("run passed", "but SKIPPED", "status 0", "run FAILED", "status 1");
  }

  @Test
  void anInterruptedStageCanCleanUp() {
    String script =
        """
        mkfifo begun
        lab() { bash -c 'trap "echo ending; touch cleaned" EXIT; trap "exit 130" TERM; sh -c "echo >begun; exec sleep 60"; :'; }
        set -m; (set -euo pipefail; begin_stages run ''; stage lab lab) & set +m
        read -r <begun; end_groups $!; ls
        """;
    assertThat(run(script)).contains("ending", "was interrupted");
    assertThat(folder.resolve("target/cleaned")).exists();
  }
}
