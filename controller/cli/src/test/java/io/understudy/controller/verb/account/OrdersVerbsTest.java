package io.understudy.controller.verb.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.CancelOrdersRequest;
import io.understudy.v1.Cancellation;
import io.understudy.v1.Holding;
import io.understudy.v1.Holdings;
import io.understudy.v1.InstrumentDescription;
import io.understudy.v1.ListExtent;
import io.understudy.v1.Result.Outcome;
import io.understudy.v1.WorkingOrder;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code positions} and {@code halt --cancel-orders}. */
@Timeout(60)
final class OrdersVerbsTest {
  private Harness harness;
  private FakeControlPlane node;

  @BeforeEach
  void start(@TempDir Path folder) {
    harness = new Harness(folder);
    node = harness.node("127.0.0.1:7101", Clusters.serving());
    node.end(Outcome.OUTCOME_DONE, "the gate is shut");
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  private void orderEnds(Cancellation.Outcome outcome) {
    Cancellation.Entry.Builder entry =
        Cancellation.Entry.newBuilder()
            .setOrder(WorkingOrder.newBuilder().setId("4711"))
            .setOutcome(outcome)
            .setSentence("IBKR's words");
    node.cancellation =
        Optional.of(Cancellation.newBuilder().setOutcome(outcome).addEntries(entry).build());
  }

  @Test
  void aListThatIsNotKnownIsNeverShownAsZero() {
    InstrumentDescription.Builder option =
        InstrumentDescription.newBuilder().setSymbol("SPY").setExpiry("20261120").setRight("C");
    node.holdings =
        Optional.of(
            Holdings.newBuilder()
                .addPositions(Holding.newBuilder().setInstrument("756733").setDescription(option))
                .setPositionsExtent(ListExtent.newBuilder().setCount(3000))
                .setOrdersExtent(ListExtent.newBuilder().setUnknown("it is read-only"))
                .setExecutionsExtent(ListExtent.newBuilder().setCount(0))
                .build());

    Harness.Run run = harness.run("positions");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .contains("Positions: 3000, 1 are shown", "756733", "SPY 20261120 C")
        .contains("Open orders: unknown: it is read-only");
    assertThat(harness.run("positions", "-o", "json").out().replaceAll("\\s", ""))
        .contains("\"ordersExtent\":{\"unknown\":\"itisread-only\"}", "{\"count\":0}");
  }

  @ParameterizedTest
  @CsvSource({
    "OUTCOME_CANCELLED, 0, cancelled",
    "OUTCOME_INACTIVE, 0, inactive: IBKR's words",
    "OUTCOME_FILLED, 3, filled meanwhile",
    "OUTCOME_STILL_OPEN, 3, still open: IBKR's words",
    "OUTCOME_UNSPECIFIED, 4, unknown: IBKR's words"
  })
  void theExitStatusSaysWhetherAllIsCancelled(Cancellation.Outcome outcome, int exit, String row) {
    orderEnds(outcome);

    Harness.Run run = harness.run("halt", "--cancel-orders", "-y", "-m", "runaway");

    assertThat(run.exitCode()).isEqualTo(exit);
    assertThat(run.out()).containsSubsequence("the gate is shut", "4711", row);
    assertThat(node.requests)
        .endsWith(CancelOrdersRequest.newBuilder().setGateway("live").setReason("runaway").build());
  }

  @Test
  void aDryRunAndAPlainHaltCancelNothing() {
    orderEnds(Cancellation.Outcome.OUTCOME_CANCELLED);

    var _ = harness.run("halt", "-y", "-m", "r");
    node.end(Outcome.OUTCOME_DRY_RUN, "the gate would be shut");
    var _ = harness.run("halt", "--cancel-orders", "--dry-run");

    assertThat(node.mutations).hasSize(2);
    assertThat(node.requests).noneMatch(CancelOrdersRequest.class::isInstance);
  }
}
