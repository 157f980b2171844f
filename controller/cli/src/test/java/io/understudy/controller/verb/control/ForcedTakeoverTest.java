package io.understudy.controller.verb.control;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.rpc.Code;
import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.Cluster;
import io.understudy.v1.Confirmations;
import io.understudy.v1.FailoverRequest;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Phase;
import io.understudy.v1.Progress;
import io.understudy.v1.Result;
import io.understudy.v1.Result.Outcome;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node a has led under epoch 7 and is silent; b is elected. */
final class ForcedTakeoverTest {
  private static final String A = "127.0.0.1:7101";
  private static final String B = "127.0.0.1:7102";
  private static final String[] WARNINGS = {
    "Switch the host of node a off at its provider, or confirm that it cannot reach IBKR.",
    "Otherwise two engines may trade. A failed ssh or ping proves nothing.",
    "A paused or suspended VM does not count as switched off.",
    "let its line be dead for some minutes before you force",
    "The copy of the engine's state on node b is of 2026-11-20 11:59:20 (45"
  };

  private Harness harness;
  private FakeControlPlane a;
  private FakeControlPlane b;

  @BeforeEach
  void start(@TempDir Path home) {
    harness = new Harness(home);
    harness.variables.put("NO_COLOR", "1");
    a = harness.node(A, Clusters.serving().toBuilder().setStale(true).build());
    b = harness.node(B, standby("HeldAlone").build());
    harness.kill(A);
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  private static Cluster.Builder standby(String code) {
    Cluster.Builder cluster = Clusters.serving().toBuilder().setAnsweredBy("b");
    cluster.getNodesBuilder(0).clearAddress().setRegistered(false);
    cluster
        .getGatewaysBuilder(0)
        .setLeader("b")
        .removeCells(0)
        .getCellsBuilder(0)
        .setLeader(true)
        .setWhy(Clusters.why(code, "waits"))
        .getEngineBuilder()
        .setCondition("idle")
        .getFoldersBuilder()
        .setObserved(true)
        .getCopyBuilder()
        .setBegunAt(Clusters.at(Clusters.NOW.minusSeconds(45)));
    return cluster;
  }

  private void takesOver() {
    Cluster.Builder after = standby("Serving");
    Gateway.Builder live = after.getGatewaysBuilder(0).setEpoch(8);
    live.getCustodyBuilder().setNode("b");
    live.getCellsBuilder(0)
        .setPhase(Phase.PHASE_SERVING)
        .getEngineBuilder()
        .setCondition("needs_operator");
    b.reply(
            observer -> {
              b.become(after.build());
              observer.onNext(ended(Result.newBuilder().setOutcome(Outcome.OUTCOME_DEGRADED)));
              observer.onCompleted();
            })
        .end(Outcome.OUTCOME_DONE, "the engine runs");
  }

  private static Progress ended(Result.Builder result) {
    return Progress.newBuilder().setGateway("live").setResult(result).build();
  }

  private void assertForced() {
    FailoverRequest request = (FailoverRequest) b.requests.getFirst();
    assertThat(request.getTarget()).isEqualTo("b");
    assertThat(request.getForce()).isTrue();
    assertThat(request.getMutation().getExpectedEpoch()).isEqualTo(7);
  }

  @Test
  void anOperatorTypesTheNameAndThenStartsTheEngine() {
    takesOver();
    harness.terminal.types("a", "yes");
    Harness.Run run = harness.run("failover", "--force", "-m", "a is off");
    assertThat(run.err())
        .contains(WARNINGS)
        .contains("Type the name of the silent leader (a) to continue: ")
        .contains("so it could repeat them", "Start the engine now?");
    assertForced();
    assertThat(b.requests).hasSize(2).last().isEqualTo("engine start");
    MutationRequest start = b.mutations.getLast();
    assertThat(start.getExpectedEpoch()).isEqualTo(8);
    assertThat(start.getRequestId()).isNotEqualTo(b.mutations.getFirst().getRequestId());
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void theEngineStaysStoppedUnlessTheOperatorAgrees() {
    takesOver();
    harness.terminal.types("a", "");
    Harness.Run run = harness.run("failover", "--to", "b", "--force", "-m", "a is off");
    assertThat(b.requests).hasSize(1);
    assertThat(run.err()).contains("then run `understudy engine start`");
    assertThat(run.exitCode()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "y", ""})
  void anotherAnswerForcesNothing(String typed) {
    harness.terminal.types(typed);
    assertThat(harness.run("failover", "--force", "-m", "r").exitCode()).isEqualTo(130);
    assertThat(b.mutations).isEmpty();
  }

  @Test
  void aScriptConfirmsWithTheTargetAndYesAndStartsNoEngine() {
    takesOver();
    assertThat(harness.run("failover", "--to", "b", "--force", "-m", "r").exitCode()).isEqualTo(1);
    assertThat(b.mutations).isEmpty();
    Harness.Run run = harness.run("failover", "--to", "b", "--force", "--yes", "-m", "r");
    assertThat(run.err()).contains(WARNINGS).contains("`understudy engine start`");
    assertForced();
    assertThat(b.requests).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"failover", "failover --to b", "failover --force --yes"})
  void otherFailoversNameTheCommandThatHelps(String command) {
    Harness.Run run = harness.run(command.split(" ", -1));
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("Node a is silent", "`understudy failover --to b --force`");
    assertThat(b.mutations).isEmpty();
  }

  @Test
  void aLeaderThatAnswersTheCommandLineIsNotReplaced() {
    harness.start(A);
    Harness.Run run = harness.run("failover", "--to", "b", "--force", "--yes", "-m", "r");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("This command line still reaches node a");
    assertThat(a.mutations).isEmpty();
    assertThat(b.mutations).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"failover", "failover --to b --force --yes -m r --request-id x"})
  void nothingIsOfferedWhileTheStandbyHearsTheLeader(String command) {
    b.become(standby("HolderHeard").build());
    Harness.Run run = harness.run(command.split(" ", -1));
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err())
        .isEqualTo(
            "understudy: refused (LEADER_HEARD): Node b still hears node a, which may be trading:"
                + " wait for its return, or switch its host off and try again.\n");
    assertThat(b.mutations).isEmpty();
  }

  /** The epoch stays the same meanwhile, so it does not protect this request. */
  @Test
  void aForcedSwitchoverDoesNotBecomeATakeoverWhenTheLeaderFallsSilent() {
    b.become(Clusters.serving().toBuilder().setAnsweredBy("b").build());
    b.refuse(
        FakeControlPlane.error(Code.FAILED_PRECONDITION, "ALREADY_LEADER", "b leads", Map.of()));
    harness.duringPause = () -> b.become(standby("HeldAlone").build());
    Harness.Run run = harness.run("failover", "--to", "b", "--force", "--yes", "-m", "r");
    assertThat(((FailoverRequest) b.requests.getFirst()).getForce()).isFalse();
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("Node a is silent");
  }

  @Test
  void aHaltThatHasNotReachedTheLeaderIsNotDone() {
    b.tell(
        ended(
            Result.newBuilder()
                .setOutcome(Outcome.OUTCOME_DEGRADED)
                .setSentence("node a could not be reached")
                .setConfirmations(
                    Confirmations.newBuilder()
                        .setRecorded(true)
                        .setAllNodesKnown(true)
                        .addConfirmed("b")
                        .addUnconfirmed("a"))));
    Harness.Run run = harness.run("halt", "--yes", "-m", "r");
    assertThat(run.out()).isEqualTo("Not confirmed (live): node a could not be reached\n");
    assertThat(run.exitCode()).isEqualTo(3);
  }
}
