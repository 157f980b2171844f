package io.understudy.node.loop;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.api.InProcessApi;
import io.understudy.node.api.Received;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Progress;
import io.understudy.v1.Result;
import io.understudy.v1.Result.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A script that uses one request id twice, against two real loops. */
class RepeatedRequestsTest extends LivePair {
  RepeatedRequestsTest() {
    super(SecondFactorKind.NONE);
  }

  private static MutationRequest.Builder request(String id) {
    return MutationRequest.newBuilder().setGateway("live").setRequestId(id).setReason("risk");
  }

  private static Received<Progress> halt(InProcessApi api, MutationRequest.Builder request) {
    Received<Progress> received = new Received<>();
    ControlPlaneGrpc.newStub(api.operator()).haltTrading(request.build(), received);
    return received;
  }

  private static Received<Progress> unhalt(InProcessApi api, String id) {
    Received<Progress> received = new Received<>();
    ControlPlaneGrpc.newStub(api.operator()).resumeTrading(request(id).build(), received);
    return received;
  }

  private static void isDone(Received<Progress> received) {
    Result result = received.untilResult();
    assertThat(result.getOutcome()).as(result.getSentence()).isEqualTo(Outcome.OUTCOME_DONE);
  }

  /** In the first message, which is all that a caller reads that does not wait. */
  private static void fails(Received<Progress> received, String sentence) {
    Result result = received.take().getResult();
    assertThat(result.getOutcome()).isEqualTo(Outcome.OUTCOME_FAILED);
    assertThat(result.getSentence()).contains(sentence);
  }

  @Test
  void aHaltOrUnhaltIsDoneOnlyWhileItIsInEffectAtEitherNodeAndAfterARestart() {
    try (InProcessApi leader = new InProcessApi(a.loop);
        InProcessApi standby = new InProcessApi(b.loop);
        InProcessApi restarted = new InProcessApi(a.loop)) {
      isDone(halt(leader, request("kill-switch")));
      // More than a node names in its confirmation.
      for (int i = 0; i < 9; i++) {
        isDone(halt(leader, request("more-" + i)));
      }
      isDone(halt(leader, request("kill-switch")));
      isDone(halt(standby, request("kill-switch")));
      isDone(unhalt(leader, "morning"));
      await().until(a.relay::isOpen);

      for (InProcessApi api : List.of(standby, leader, restarted)) {
        fails(halt(api, request("kill-switch")), "Trading on live is NOT halted");
      }
      MutationRequest.Builder timed = request("kill-switch");
      timed.getLastsBuilder().setSeconds(60);
      assertThat(halt(leader, timed).refusal())
          .hasMessageContainingAll("another duration", "NOT halted");
      assertThat(a.relay.isOpen()).isTrue();

      isDone(halt(leader, request("evening")));
      for (InProcessApi api : List.of(leader, restarted)) {
        fails(unhalt(api, "morning"), "a later halt of live is in force");
      }
      assertThat(a.relay.isOpen()).isFalse();
    }
  }
}
