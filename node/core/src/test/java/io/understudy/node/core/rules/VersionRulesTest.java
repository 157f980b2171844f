package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.TermResults;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with version 10.50 of IBKR's program fails to log in, and b is ready. */
class VersionRulesTest {
  private static final NodeId B = new NodeId("b");
  private static final Duration MOMENT = Duration.ofSeconds(2);

  @ParameterizedTest
  @CsvSource({
    "CREDENTIALS_REFUSED, 10.45, true, CEDING",
    "VERSION_REFUSED, 10.45, true, CEDING",
    "PAGE_UNRECOGNISED, 10.45, true, CEDING",
    "FACTOR_UNSUPPORTED, 10.45, true, STANDBY",
    "CREDENTIALS_REFUSED, 10.50, true, LOGGING_IN",
    "FACTOR_UNSUPPORTED, 10.50, true, NEEDS_OPERATOR",
    "CREDENTIALS_REFUSED, 10.45, false, LOGGING_IN"
  })
  void itHandsBackOnlyAfterASwitchoverFromAnotherVersion(
      LoginResult.Kind failure, String other, boolean switchedOver, Phase expected)
      throws DriverException {
    FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    OneNode node = OneNode.begun(ensemble, SecondFactorKind.NONE);
    FakeCoordination b = ensemble.driver();
    b.start(
        withVersion(node.standbyRecord(B, true, Optional.empty()), other),
        new DrilledNode.Deaf(),
        MOMENT);
    b.join(OneNode.LIVE);
    node.standsBy();
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.programIs("10.50");
    node.ends(Effect.StartGateway.class);
    if (switchedOver) {
      Directives.Switchover order =
          new Directives.Switchover(B, OneNode.A, Epoch.NONE, false, "r", node.now().wall());
      node.isOrdered(Directives.NONE.withSwitchover(Optional.of(order)));
    }
    b.leave(OneNode.LIVE);
    b.join(OneNode.LIVE);
    node.waits(MOMENT);
    node.ends(Effect.StartGateway.class);

    node.loginEnds(failure);
    node.waits(MOMENT);
    if (node.phase() == Phase.NEEDS_OPERATOR) {
      node.ends(Effect.FenceGateway.class);
    }
    node.waits(MOMENT);

    assertThat(node.phase()).as("%s", node.transcript()).isEqualTo(expected);
    assertThat(node.records().ledger().value().attempts()).hasSize(1);
  }

  private static NodeRecord withVersion(NodeRecord node, String version) {
    CellRecord cell = node.cells().getFirst();
    return OneNode.with(
        node,
        new CellRecord(
            cell.gateway(),
            cell.phase(),
            cell.epoch(),
            cell.phaseSince(),
            cell.reason(),
            cell.ready(),
            cell.gateOpen(),
            cell.process(),
            cell.session(),
            cell.gatewayDetail(),
            cell.reconciliation(),
            cell.access(),
            cell.relay(),
            TermResults.NONE
                .withProgram(new ProgramReport(version, ImmutableList.of()).ifAny())
                .ifAny(),
            cell.compliance(),
            cell.engine()));
  }
}
