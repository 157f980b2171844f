package io.understudy.node.loop;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.node.api.InProcessApi;
import io.understudy.node.api.Received;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.core.ports.ComparisonSettings.OnDifference;
import io.understudy.v1.CancelOrdersRequest;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Progress;
import io.understudy.v1.ReconcileRequest;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The refusal of orders concerns the programs, not an operator's cancellation. */
class CancelWhileRefusingTest extends LivePair {
  CancelWhileRefusingTest() {
    super(SecondFactorKind.NONE, Duration.ofSeconds(12));
  }

  @Override
  ComparisonSettings comparisons() {
    return new ComparisonSettings(false, OnDifference.REFUSE_ORDERS, Duration.ZERO);
  }

  @Test
  void aHaltedLeaderCancels() throws Exception {
    a.gateway.lists(
        Optional.of(
            ImmutableList.of(
                new WorkingOrder("7", "U1", "1", "BUY", "1", "", "", Instrument.UNKNOWN))));
    a.expects(ImmutableList.of(new Position("U1", "265598", "STK", BigDecimal.TEN)));
    CancelOrdersRequest cancel =
        CancelOrdersRequest.newBuilder().setGateway("live").setReason("runaway").build();
    try (InProcessApi api = new InProcessApi(a.loop)) {
      var leader = ControlPlaneGrpc.newBlockingV2Stub(api.operator());
      Received<Progress> compared = new Received<>();
      ControlPlaneGrpc.newStub(api.operator())
          .reconcile(ReconcileRequest.newBuilder().setMutation(request()).build(), compared);
      var _ = compared.untilResult();
      await().until(() -> a.cell().refusesOrders() && a.cell().gateOpen());
      assertThatThrownBy(() -> leader.cancelOrders(cancel)).hasMessageContaining("is not halted");

      Received<Progress> halt = new Received<>();
      ControlPlaneGrpc.newStub(api.operator()).haltTrading(request(), halt);
      var _ = halt.untilResult();
      // Nor does a comparison hold it up.
      a.gateway.delaysPositions();
      ControlPlaneGrpc.newStub(api.operator())
          .reconcile(
              ReconcileRequest.newBuilder().setMutation(request()).build(), new Received<>());
      await().until(() -> a.gateway.waitsForLists() > 0);

      assertThat(
              leader.withDeadlineAfter(Duration.ofSeconds(10)).cancelOrders(cancel).getSentence())
          .isEqualTo("1 cancelled");
      assertThat(a.cell().refusesOrders()).isTrue();
    }
  }

  private static MutationRequest request() {
    return MutationRequest.newBuilder()
        .setGateway("live")
        .setRequestId(UUID.randomUUID().toString())
        .setReason("runaway")
        .build();
  }
}
