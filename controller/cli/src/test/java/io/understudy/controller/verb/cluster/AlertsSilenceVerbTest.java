package io.understudy.controller.verb.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.Silence;
import io.understudy.v1.SilenceAlertRequest;
import io.understudy.v1.SilenceChange;
import io.understudy.v1.SilenceOnNode;
import io.understudy.v1.SilenceOnNode.Outcome;
import io.understudy.v1.Silences;
import io.understudy.v1.UnsilenceAlertRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class AlertsSilenceVerbTest {
  private static final Timestamp END =
      Timestamp.newBuilder().setSeconds(Clusters.NOW.getEpochSecond() + 3600).build();

  private final Harness harness;
  private final FakeControlPlane node;

  AlertsSilenceVerbTest(@TempDir Path folder) {
    harness = new Harness(folder);
    node = harness.node("127.0.0.1:7101", Clusters.serving());
  }

  @AfterEach
  void close() {
    harness.close();
  }

  private void answers(SilenceChange.Builder change, Outcome first, Outcome second) {
    node.silenceChange =
        Optional.of(
            change.setAlert("NodeDown").addNodes(on("a", first)).addNodes(on("b", second)).build());
  }

  private static SilenceOnNode on(String node, Outcome outcome) {
    boolean failed = outcome == Outcome.OUTCOME_NOT_REACHED || outcome == Outcome.OUTCOME_UNKNOWN;
    return SilenceOnNode.newBuilder()
        .setNode(node)
        .setOutcome(outcome)
        .setFailure(failed ? "Alertmanager hangs" : "")
        .build();
  }

  private Harness.Run silences(Outcome first, Outcome second) {
    answers(
        SilenceChange.newBuilder()
            .setEndsAt(END)
            .addMade(Silence.newBuilder().setMatchers("node=\"b\""))
            .setFiring(true)
            .addFollowers("QuorumAtRisk"),
        first,
        second);
    return harness.run("alerts", "silence", "NodeDown", "--for", "2w", "-m", "new host");
  }

  @Test
  void theAnswerSaysWhenTheSilenceIsWiderThanWhatFires() {
    String[] command = {"alerts", "silence", "NodeDown", "--for", "2h", "--node", "b"};
    SilenceChange.Builder change = SilenceChange.newBuilder().setEndsAt(END);
    answers(change.clone(), Outcome.OUTCOME_DONE, Outcome.OUTCOME_DONE);
    assertThat(harness.run(command).out()).contains("covers all nodes and severities");
    assertThat(node.requests.getLast()).hasFieldOrPropertyWithValue("node", "b");

    answers(
        change.addMade(Silence.getDefaultInstance()), Outcome.OUTCOME_DONE, Outcome.OUTCOME_DONE);
    assertThat(harness.run(command).out()).contains("does not fire now");
  }

  @Test
  void doneMeansDoneOnEveryNode() {
    Harness.Run run = silences(Outcome.OUTCOME_DONE, Outcome.OUTCOME_DONE);

    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .isEqualTo(
            """
            Done: NodeDown is silenced until 2026-11-20 13:00:05
              a: silenced
              b: silenced
              only for: node="b"
              it no longer holds back: QuorumAtRisk
            """);
    assertThat(node.requests)
        .containsExactly(
            SilenceAlertRequest.newBuilder()
                .setAlert("NodeDown")
                .setLasts(Durations.fromDays(14))
                .setReason("new host")
                .build());
  }

  @Test
  void aNodeThatHasNotConfirmedChangesWordsAndExitCode() {
    Harness.Run part = silences(Outcome.OUTCOME_DONE, Outcome.OUTCOME_NOT_REACHED);
    assertThat(part.exitCode()).isEqualTo(3);
    assertThat(part.out())
        .startsWith("Done in part: on 1 of 2 nodes, NodeDown is silenced")
        .contains("b: not changed: Alertmanager hangs");

    Harness.Run unknown = silences(Outcome.OUTCOME_UNKNOWN, Outcome.OUTCOME_NOT_REACHED);
    assertThat(unknown.exitCode()).isEqualTo(4);
    assertThat(unknown.out()).startsWith("Outcome unknown").contains("a: not confirmed");

    Harness.Run none = silences(Outcome.OUTCOME_NOT_REACHED, Outcome.OUTCOME_NOT_REACHED);
    assertThat(none.exitCode()).isEqualTo(5);
    assertThat(none.out()).startsWith("Not done");
  }

  @Test
  void anEndSaysWhetherThereWasASilenceAndWhichOneRemains() {
    answers(SilenceChange.newBuilder(), Outcome.OUTCOME_DONE, Outcome.OUTCOME_NOT_SILENCED);
    assertThat(harness.run("alerts", "unsilence", "NodeDown").out())
        .startsWith("Done: the silence of NodeDown has ended");

    answers(
        SilenceChange.newBuilder()
            .setGateway("live")
            .addOthers(Silence.newBuilder().setAlert("NodeDown").setEndsAt(END)),
        Outcome.OUTCOME_NOT_SILENCED,
        Outcome.OUTCOME_NOT_SILENCED);
    assertThat(harness.run("alerts", "unsilence", "NodeDown", "-g", "live").out())
        .contains("NodeDown of live had no silence to end", "still in force: NodeDown is silenced");
    assertThat(node.requests)
        .endsWith(
            UnsilenceAlertRequest.newBuilder().setAlert("NodeDown").setGateway("live").build());
  }

  @Test
  void aTimeThatIsMissingOrTooLongIsNotSent() {
    answers(SilenceChange.newBuilder(), Outcome.OUTCOME_DONE, Outcome.OUTCOME_DONE);
    for (String time : List.of("91d", "13w", "999999999w", "0m")) {
      Harness.Run run = harness.run("alerts", "silence", "NodeDown", "--for", time);
      assertThat(run.exitCode()).as(time).isEqualTo(1);
      assertThat(run.err()).contains("at most 90d");
    }
    for (String time : List.of("9".repeat(30) + "h", "5", "")) {
      Harness.Run run = harness.run("alerts", "silence", "NodeDown", "--for", time);
      assertThat(run.exitCode()).as(time).isEqualTo(1);
      assertThat(run.err()).contains("a time such as");
    }
    assertThat(harness.run("alerts", "silence", "NodeDown").err()).contains("--for");
    assertThat(node.requests).isEmpty();
  }

  @Test
  void theStatusShowsSilencesAndStaysHealthy() {
    Silence.Builder silence =
        Silence.newBuilder().setEndsAt(END).setCreatedBy("anna").addNodes("a");
    node.become(
        Clusters.serving().toBuilder()
            .setSilences(
                Silences.newBuilder()
                    .addActive(
                        silence.clone().setAlert("NoOrders").setComment("off\033[2J").addNodes("b"))
                    .addActive(silence.clone().setMatchers("severity=\"info\""))
                    .setOmitted(3)
                    .addAllRead(List.of("a", "b"))
                    .putUnread("c", "Alertmanager hangs"))
            .build());

    Harness.Run run = harness.run("status");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .contains(
            "  alerts   NoOrders is silenced until 2026-11-20 13:00:05, by anna: off\\u001b[2J\n",
            "each alert with severity=\"info\" is silenced only on a until",
            "and 3 more silences",
            "silences on c are not known: Alertmanager hangs");
    assertThat(harness.run("status", "-o", "json").out())
        .contains("\"alert\": \"NoOrders\"", "\"endsAt\": \"2026-11-20T13:00:05Z\"");
  }
}
