package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.drill.DrillKind;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader whose standby cannot read its expected positions. */
final class FailingBooksElsewhereTest extends DrilledNode {
  private static final Duration MOMENT = Duration.ofSeconds(2);

  @BeforeEach
  void theSourceFailsOnB() throws DriverException {
    NodeRecord was = recordOfB(true);
    Reason why = new Reason(ReasonCode.UNUSABLE_INPUT, "the database is not reachable");
    b.renew(
        new NodeRecord(
            B,
            was.instance(),
            was.peerAddress(),
            was.version(),
            was.at(),
            was.leaseRemaining(),
            ImmutableList.of(was.cells().getFirst().notReady(why))));
    node.waits(MOMENT);
  }

  @Test
  void aFailoverIsRefusedWithTheReasonUnlessItIsForced() throws DriverException {
    assertThat(refused(asks(new Command.Failover(meta("plain"), Optional.empty(), false))))
        .isEqualTo(
            new Rejection.Precondition(
                "NOT_READY",
                "node b is not ready: the database is not reachable; fix that first, or use --force",
                Optional.empty()));
    assertThat(node.phase()).isEqualTo(Phase.SERVING);

    assertThat(asks(new Command.Failover(meta("forced"), Optional.empty(), true)))
        .isInstanceOf(CommandAnswer.Accepted.class);
    assertThat(directives().switchover().orElseThrow().target()).isEqualTo(B);
  }

  @Test
  void noDrillBegins() {
    CommandAnswer answer = starts(DrillKind.SWITCHOVER);

    assertThat(code(answer)).isEqualTo("STANDBY_NOT_READY");
    assertThat(refused(answer)).asString().contains("the database is not reachable");
  }

  @Test
  void aSourceThatFailsOnBothNodesMovesNothing() {
    node.sees(new Observation.BooksRead(OneNode.LIVE, new BooksState.Unusable("away", false)));
    node.waits(Duration.ofSeconds(20));
    assertThat(node.record().gateOpen()).isTrue();

    theGatewayEnds();
    node.ends(Effect.StartGateway.class);
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.waits(MOMENT);
    for (int i = 0; i < 60; i++) {
      if (node.asks(Effect.ComparePositions.class)) {
        node.cannotCompare();
      }
      node.waits(MOMENT);
      assertThat(node.phase()).isEqualTo(Phase.RECONCILING);
    }
  }

  @Test
  void aLeaderThatCannotLogInStillHandsOver() {
    theGatewayEnds();
    node.failsForGood(Effect.StartGateway.class, "no such program");

    assertThat(node.phase()).isEqualTo(Phase.CEDING);
  }

  private void theGatewayEnds() {
    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.waits(Duration.ofSeconds(5));
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
  }
}
