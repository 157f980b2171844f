package io.understudy.node.supervisor.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.api.RunStatus.Activity;
import io.understudy.node.supervisor.api.RunStatus.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines of version 0.4.0 keep their form, and no sentence changes a decision. */
final class LinesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "look | stopped",
        "look | running failing: trader has ended with status 1 [Stopped 7 0 -]",
        "look | starting recovering: a has ended [Stopped 7 99 a,b.timer] [Compose busy 7 0]",
        "look | running [Stopped 7 99 a]",
        "look | running [Checks db,web - trader]",
        "look | running failing: a has ended [Checks - b -] [Stopped 7 99 a] [Compose busy 7 0]",
        "look | running [Preparing] [Compose busy 7 0]",
        "look | failed gw has ended at once with status 1 [NotStarted] [Compose restarted 7 99]",
        "look | error: the supervisor has a bug (X)",
        "start 7 unclean | error: its previous run has not ended yet",
        "stop | ok",
        "stop 29500 | ok killed",
        "hold 1 | ok",
        "lead yes | ok",
        "leave 99 a,b.timer | ok",
        "jobs_ran 0 | ok 4102444800",
        "finish | busy",
        "undeclared | unknown",
        "ready | ok, but /srv/settings is missing",
        "deploy | ok",
        "deploy trader,web | ok"
      })
  void aLineIsReadAndWrittenUnchanged(String requestLine, String answerLine) {
    Request request = RequestLines.parse(requestLine).orElseThrow();
    assertThat(RequestLines.format(request)).isEqualTo(requestLine);
    assertThat(AnswerLines.format(AnswerLines.parse(request, answerLine))).isEqualTo(answerLine);
  }

  @Test
  void theCodesOfAStatusAreNoPartOfItsDetail() {
    String line =
        "starting failing: a is new [Checks c,d - e] [Stopped 7 99 a,b] [Compose busy 7 0]";
    assertThat(AnswerLines.parse(Request.Verb.STATUS, line))
        .isEqualTo(
            new RunStatus(
                Activity.STARTING,
                Condition.FAILING,
                "a is new",
                new RunStatus.Checks(List.of("c", "d"), List.of(), List.of("e")),
                Optional.of(new RunStatus.Stopped(7, Instant.ofEpochSecond(99), List.of("a", "b"))),
                Optional.of(OwnerAction.busy(7))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Compose said [NotStarted]",
        "[Preparing]",
        "x [Compose down 7 99]",
        "x [Checks a b c]",
        "x [Stopped 7 99 trader]",
        "failing: x",
        " recovering: x",
        "x\nstopped"
      })
  void noSentenceReadsAsACode(String sentence) {
    for (Condition condition : Condition.values()) {
      RunStatus sent = RunStatus.of(Activity.FAILED, condition, sentence);
      assertThat(AnswerLines.parse(Request.Verb.STATUS, AnswerLines.format(sent)))
          .usingRecursiveComparison()
          .ignoringFields("detail")
          .isEqualTo(sent);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "look ", "start 0 clean", "start $(id) clean", "hold -1", "leave 1 a b"})
  void anyOtherLineIsNoRequest(String line) {
    assertThat(RequestLines.parse(line)).isEmpty();
  }

  @Test
  void manyHealthyServicesHideNoUnhealthyOneAndKeepTheLineShort() {
    List<String> many = Collections.nCopies(1_000, "service");
    RunStatus sent =
        RunStatus.of(Activity.RUNNING)
            .withChecks(new RunStatus.Checks(many, many, List.of("odd\nname")));

    String line = AnswerLines.format(sent);

    assertThat(line).hasSizeLessThan(1_000).doesNotContain(", ");
    assertThat(RunStatus.from(AnswerLines.parse(Request.Verb.STATUS, line)).checks().unhealthy())
        .containsExactly("odd_name");
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", ",", ";"})
  void aLongListEndsAfterAWholeItem(String separator) {
    for (int length = 1; length < 40; length++) {
      String item = "w".repeat(length) + "=0a1b2c3d";
      String line =
          AnswerLines.format(new Answer.Ok(String.join(separator, Collections.nCopies(99, item))));

      assertThat(line).hasSizeBetween(350, 400);
      assertThat(line.substring("ok ".length()).split(separator, -1)).containsOnly(item);
    }
  }

  @Test
  void aPathIsNotCutAtItsSpace() {
    String first = "/" + "a".repeat(385);

    assertThat(AnswerLines.format(new Answer.Ok(first + ",/srv/my data"))).isEqualTo("ok " + first);
  }

  @Test
  void anItemThatIsTooLongIsCutButNotLeftOut() {
    assertThat(AnswerLines.format(new Answer.Ok("/" + "a".repeat(999) + ",/b")))
        .startsWith("ok /aaa")
        .hasSize(400);
  }

  @Test
  void anEngineTakesNoGraceAndNoHold() {
    assertThat(new Request.Stop(Optional.empty()).isTakenBy(false)).isTrue();
    assertThat(new Request.Stop(Optional.of(Duration.ZERO)).isTakenBy(false)).isFalse();
    assertThat(new Request.Hold(Duration.ZERO).isTakenBy(false)).isFalse();
  }
}
