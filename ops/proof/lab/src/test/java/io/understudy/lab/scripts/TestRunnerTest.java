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
      run_part() { begin_stages "$1" '' "$RESULTS/$1.log"; stage "$1" "$1"; }
      all() { (set -euo pipefail; run_parts $(unfinished "$@")); echo "status $?"; }
      tier() { (set -euo pipefail; begin_stages run '' "$ROOT/target/whole.log"; eval "$1"; await_stages); echo "status $?"; }
      good() { :; }
      skips() { echo 'SKIPPED a check'; }
      """;

  /** {@code tests NAME CASE...} plays Maven, which writes a report as Surefire does. */
  private static final String TESTS =
      """
      report() {
        mkdir -p ../node/daemon/target/surefire-reports
        printf '%s\\n' '<testsuite>' "${@:2}" '</testsuite>' >"../node/daemon/target/surefire-reports/TEST-io.understudy.SomeTest-$1.xml"
      }
      tests() { expect_reports "$1"; report "$@"; echo '[INFO] Tests run: 77, Failures: 0, Errors: 0, Skipped: 0'; [[ $* != *'<failure'* ]]; }
      PASSES='  <testcase name="passes" classname="io.understudy.SomeTest" time="0.1"/>'
      SKIPS='  <testcase name="skips" classname="io.understudy.SomeTest" time="0">
          <skipped message="no browser"/>
        </testcase>'
      FAILS='  <testcase name="fails" classname="io.understudy.SomeTest(system)" time="0.1">
          <failure message="&#10;Expecting 1" type="java.lang.AssertionError"><![CDATA[java.lang.AssertionError:
      Expecting 1 to be 2
      \tat org.junit.Runner.run(Runner.java:1)
      \tat io.understudy.SomeTest.fails(SomeTest.java:37)
      ]]></failure>
          <system-out><![CDATA[what it printed
        <testcase name="quoted"/>
      ]]></system-out>
        </testcase>'
      BREAKS='  <testcase name="breaks" classname="io.understudy.SomeTest" time="0.1">
          <error message="no file" type="java.io.IOException"/>
        </testcase>'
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

  @Test
  void aLabOfHostsWaitsForAnotherWhileALightLabRunsBesideThem() {
    String script =
        """
        kind_of() { case $1 in light) echo lab ;; *) echo hosts ;; esac; }
        mkfifo meeting
        one() { cat meeting; }
        two() { grep -q '^one.passed' test-results/results.tsv; }
        light() { echo >meeting; }
        all one two light
        """;
    assertThat(run(script)).contains("3 passed, 0 failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stage", "stage_in_background"})
  void aSkippedCheckFailsOnlyWhereSkipsMustFail(String stage) {
    assertThat(run("for SKIPS_FAIL in false true; do tier '%s lab skips'; done".formatted(stage)))
        .containsSubsequence("SKIPPED a check", "run passed", "but SKIPPED", "status 0")
        .containsSubsequence("status 0", "SKIPPED a check", "run FAILED", "status 1");
  }

  @Test
  void aRunThatPassesPrintsALineForEachStageAndTheCountsOfItsOwnTests() {
    String script =
        """
        report former "$FAILS"; report quick "$FAILS"
        tier 'stage_in_background Second tests compute "$PASSES" "$SKIPS"; stage First tests quick "$PASSES" "$PASSES"'
        """;
    assertThat(run(TESTS + script))
        .matches(
            """
            The whole output goes to target/whole.log
            passed .* First
            passed .* Second

            Tests run: 4, Failures: 0, Errors: 0, Skipped: 1
            3 passed, 0 failed, 1 skipped
            run passed in \\d+ s.
            status 0\\s*\
            """);
    assertThat(folder.resolve("target/whole.log"))
        .content()
        .containsSubsequence("== First", "Tests run: 77", "== Second", "Tests run: 77");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stage", "stage_in_background"})
  void failedTestsAreNamedWithTheirMessagesAndCounted(String stage) {
    String script =
        """
        tier 'stage First tests quick "$PASSES"; %s Second tests system "$FAILS" "$BREAKS" "$PASSES"'
        """
            .formatted(stage);
    assertThat(run(TESTS + script))
        .containsSubsequence(
            "FAILED SomeTest.fails\n",
            "Expecting 1 to be 2",
            "SomeTest.java:37",
            "FAILED SomeTest.breaks\n",
            "IOException: no file",
            "\nTests run: 4, Failures: 1, Errors: 1, Skipped: 0\n2 passed, 2 failed, 0 skipped\n",
            "in this stage: Second",
            "status 1")
        .containsOnlyOnce("Tests run")
        .doesNotContain("org.junit", "what it printed");
  }

  @Test
  void aFailureIsShownInBoundsAndEndsTheRunWithItsStatus() {
    String script =
        """
        bad() { echo 'first FAILED: why'; seq 5000; printf '\\033[31mred\\033[0m %09000d\\n' 0; (exit 7); echo 'went on'; }
        slow() { echo 'still busy'; echo >begun; exec sleep 60; }
        mkfifo begun
        tier 'stage_in_background Slow slow; read -r <begun; stage Bad bad; stage Later good'
        """;
    assertThat(run(script))
        .containsSubsequence("first FAILED: why", "5000", "red 000", "stage: Bad", "status 7")
        .doesNotContain("\033", "went on", "Later", "still busy")
        .hasSizeLessThan(2500);
    assertThat(folder.resolve("target/whole.log")).content().contains("\n2500\n", "still busy");
  }

  @Test
  void aFailureDoesNotHideOneInTheBackground() {
    String script =
        """
        bad() { echo "because of $1"; false; }
        tier 'stage_in_background Behind bad one; wait $! || :; stage Front bad two'
        """;
    assertThat(run(script))
        .containsPattern("FAILED .* Behind\n +because of one\nFAILED .* Front\n +because of two\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stage", "stage_in_background"})
  void aLongStageGivesSignsOfLife(String stage) {
    String script =
        """
        SIGN_OF_LIFE_SECONDS=0.05
        signs() { grep -c 'so far' shown || :; }
        long() { local before=$(signs); until [ "$(signs)" -gt "$before" ]; do sleep 0.05; done; }
        tier '%s Long long' >shown; cat shown
        """
            .formatted(stage);
    assertThat(run(script)).containsSubsequence("so far", "passed", "status 0");
  }

  @Test
  void partsShowWhatFailedAndAddTheirCounts() {
    String script =
        """
        one() { tests quick "$PASSES" "$PASSES"; }
        two() { tests system "$FAILS"; }
        all one two
        """;
    assertThat(run(TESTS + script))
        .containsSubsequence(
            "two FAILED", "Expecting 1 to be 2", "Tests run: 3, Failures: 1,", "1 passed, 1 failed")
        .containsOnlyOnce("Tests run");
    assertThat(folder.resolve("target/test-results/one.log")).content().contains("Tests run: 77");
  }

  @Test
  void anInterruptedStageCanCleanUp() {
    String script =
        """
        mkfifo begun
        lab() { bash -c 'trap "echo ending; touch cleaned" EXIT; trap "exit 130" TERM; sh -c "echo >begun; exec sleep 60"; :'; }
        set -m; (set -euo pipefail; begin_stages run '' "$PWD/whole.log"; stage lab lab) & set +m
        read -r <begun; end_groups $!; ls
        """;
    assertThat(run(script)).contains("ending", "was interrupted");
    assertThat(folder.resolve("target/cleaned")).exists();
  }
}
