package io.understudy.node.api;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer.Accepted;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.TermResults;
import io.understudy.node.status.GatewayView;
import io.understudy.node.testing.ClusterScript;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A command succeeds only on what is recorded for its own request id. Each row is judged from one
 * status alone, as a slow reader sees it, and as a node does that gets the request again.
 */
class OwnResultTest {
  private static final Command.Meta META =
      new Command.Meta(LIVE, "r1", Epoch.NONE, "why", "olga", false);
  private static final Command LOGIN = new Command.Login(META);
  private static final Command FAILOVER = new Command.Failover(META, Optional.empty(), false);
  private static final Command RECONCILE = new Command.Reconcile(META, ImmutableList.of());
  private static final Command ACCEPT = new Command.Reconcile(META, ImmutableList.of("d1"));
  private static final Command RESUME = new Command.SetAutomation(META, false);
  private static final Command UNHALT = new Command.ResumeTrading(META);
  private static final Command UNLOCK = new Command.UnlockLogins(META);
  private static final String RUNNING = "RUNNING";

  private static Arguments row(
      String name, Command command, String expected, Consumer<ClusterScript> change) {
    return Arguments.of(name, command, expected, change);
  }

  private static TermResults differing(TermResults before, String request, int differing) {
    return before.compared(
        request,
        new ReconciliationReport(3, differing, ImmutableList.of(), 0, -1, false, Optional.empty()));
  }

  private static TermResults agreed(String request) {
    return differing(TermResults.NONE, request, 0);
  }

  private static TermResults failed(String request) {
    return TermResults.NONE.notCompared(
        request, new TermResults.Failure(Instant.EPOCH, "no such file"));
  }

  private static ClusterScript leads(ClusterScript cluster, NodeId node, long epoch) {
    NodeId other = node.equals(A) ? B : A;
    return cluster
        .cell(other, Phase.STANDBY, 0)
        .cell(node, Phase.SERVING, epoch)
        .elected(node, other)
        .claimed(epoch);
  }

  static Stream<Arguments> rows() {
    return Stream.of(
        // The state was already true, and the request is not on record yet.
        row("login, unrecorded", LOGIN, RUNNING, _ -> {}),
        row("resume, unrecorded", RESUME, RUNNING, _ -> {}),
        row("unhalt, unrecorded", UNHALT, RUNNING, _ -> {}),
        row("unlock, unrecorded", UNLOCK, RUNNING, _ -> {}),
        row("login, recorded", LOGIN, "DONE: node a serves", c -> c.accepted("r1")),
        row("resume, recorded", RESUME, "DONE: Automation", c -> c.accepted("r1")),
        row("unhalt, recorded", UNHALT, "DONE: Trading", c -> c.accepted("r1")),
        row("unlock, recorded", UNLOCK, "DONE: Logins", c -> c.accepted("r1")),
        row(
            "login, while the node obeys a later logout",
            LOGIN,
            "FAILED: A logout",
            c -> c.accepted("r1").directives(d -> d.withLoggedOut(true))),
        row(
            "login, when a later login has led to the service",
            LOGIN,
            "FAILED: A logout",
            c -> c.accepted("r1").accepted("r2", "logout").accepted("r3", "login")),
        row(
            "login, after an earlier logout",
            LOGIN,
            "DONE: node a serves",
            c -> c.accepted("r0", "logout").accepted("r1")),
        row(
            "login, gate stays shut",
            LOGIN,
            "DEGRADED: node a",
            c -> c.accepted("r1").gate(A, false)),
        row(
            "login, session is lost",
            LOGIN,
            "DEGRADED: node a",
            c -> c.accepted("r1").session(A, SessionState.LOGGED_OUT)),
        row(
            "failover, taken over for it",
            FAILOVER,
            "DONE: node b serves",
            c -> leads(c.accepted("r1"), B, 8).results(B, TermResults.claimedFor("r1"))),
        row(
            "failover, the same node has claimed again",
            FAILOVER,
            "FAILED: No completed switchover",
            c -> leads(c.accepted("r1"), A, 8)),
        row(
            "failover, the target has handed back",
            FAILOVER,
            "FAILED: The switchover of live failed: node b was too slow; node a serves",
            c ->
                leads(c.accepted("r1").switchover(A, B, 7, "r1"), A, 9)
                    .directives(all -> all.abortingSwitchover("node b was too slow"))),
        row(
            "failover, taken over after a later crash",
            FAILOVER,
            "FAILED: No completed switchover",
            c -> leads(c.accepted("r1"), B, 8)),
        row(
            "failover, taken over for another request",
            FAILOVER,
            "FAILED: No completed switchover",
            c -> leads(c.accepted("r1"), B, 8).results(B, TermResults.claimedFor("r2"))),
        row("reconcile, not compared yet", RECONCILE, RUNNING, c -> c.accepted("r1")),
        row(
            "reconcile, only an earlier request was compared",
            RECONCILE,
            RUNNING,
            c -> c.accepted("r0").accepted("r1").results(A, agreed("r0"))),
        row(
            "reconcile, agreed",
            RECONCILE,
            "DONE: node a serves",
            c -> c.accepted("r1").results(A, agreed("r1"))),
        row(
            "reconcile, failed",
            RECONCILE,
            "FAILED: Positions were not compared: no such file",
            c -> c.accepted("r1").results(A, failed("r1"))),
        row(
            "reconcile, failed before a later request agreed",
            RECONCILE,
            "FAILED: Positions were not compared: no such file",
            c -> c.accepted("r1").accepted("r2").results(A, differing(failed("r1"), "r2", 0))),
        row(
            "reconcile, differed before a later request accepted that",
            RECONCILE,
            "DEGRADED: 2 of the positions differed",
            c ->
                c.accepted("r1")
                    .accepted("r2")
                    .results(A, differing(differing(TermResults.NONE, "r1", 2), "r2", 0))),
        row(
            "reconcile, agreed before the session was lost",
            RECONCILE,
            "DEGRADED: No position differed",
            c -> c.accepted("r1").cell(A, Phase.LOGGING_IN, 7).results(A, agreed("r1"))),
        row(
            "accept, replaced by a later request",
            ACCEPT,
            "FAILED: No comparison is recorded",
            c -> c.accepted("r1").accepted("r2").results(A, agreed("r2"))),
        row(
            "accept, while the old difference is still shown",
            ACCEPT,
            RUNNING,
            c ->
                c.accepted("r1").cell(A, Phase.NEEDS_OPERATOR, 7).reason(A, "PositionsDiffer", "")),
        row(
            "reconcile, the session went to another program",
            RECONCILE,
            "FAILED: Positions were not compared: node a: taken",
            c ->
                c.accepted("r1")
                    .cell(A, Phase.NEEDS_OPERATOR, 7)
                    .reason(A, "CompetingSession", "taken")),
        row(
            "reconcile, logged out meanwhile",
            RECONCILE,
            "FAILED: Positions were not compared",
            c -> c.accepted("r1").cell(A, Phase.STANDBY, 0).directives(d -> d.withLoggedOut(true))),
        row(
            "reconcile, a new leader has no result",
            RECONCILE,
            RUNNING,
            c -> leads(c.accepted("r1"), B, 8)),
        row(
            "reconcile, a new leader has compared for it",
            RECONCILE,
            "DONE: node b serves",
            c -> leads(c.accepted("r1"), B, 8).results(B, agreed("r1"))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void theAnswerIsTheRequestsOwn(
      String name, Command command, String expected, Consumer<ClusterScript> change) {
    ClusterScript cluster = leads(new ClusterScript(), A, 7);
    GatewayView before = GatewayView.of(cluster.status(), LIVE);
    change.accept(cluster.after(Duration.ofSeconds(1)));
    GatewayView now = GatewayView.of(cluster.status(), LIVE);

    assertThat(answer(command, /* repeated= */ false, before, now)).as(name).startsWith(expected);
    assertThat(answer(command, /* repeated= */ true, now, now)).as(name).startsWith(expected);
  }

  /** The answer if the status stays as it is. */
  private static String answer(
      Command command, boolean repeated, GatewayView before, GatewayView now) {
    Accepted accepted = new Accepted(command, new Epoch(7), repeated, "accepted");
    return switch (Goals.judge(new Goals.Facts(accepted, before, now, Optional.empty()))) {
      case Verdict.Running _ -> RUNNING;
      case Verdict.Reached(Verdict.Ending ending) -> text(ending);
      case Verdict.Settling(Verdict.Ending ending, _) -> text(ending);
    };
  }

  private static String text(Verdict.Ending ending) {
    return ending.outcome().name().replace("OUTCOME_", "") + ": " + ending.sentence();
  }
}
