package io.understudy.node.testing;

import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.NodeRecord.Access;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.RelayRecord;
import java.time.Instant;
import java.util.Optional;

/** What a node might say of a cell. */
public final class SampleCell {
  private SampleCell() {}

  /** A cell on a node that IBKR neither refuses nor distrusts, with a relay for this node alone. */
  public static CellRecord plain(
      GatewayId gateway,
      Phase phase,
      Epoch epoch,
      Instant phaseSince,
      Reason reason,
      boolean ready,
      boolean gateOpen,
      GatewayStatus.ProcessState process,
      GatewayStatus.SessionState session,
      String gatewayDetail,
      Optional<ReconciliationReport> reconciliation) {
    return new CellRecord(
        gateway,
        phase,
        epoch,
        phaseSince,
        reason,
        ready,
        gateOpen,
        process,
        session,
        gatewayDetail,
        reconciliation,
        Access.PLAIN,
        RelayRecord.LOCAL,
        Optional.empty(),
        Optional.of(Compliance.NONE),
        Optional.empty());
  }
}
