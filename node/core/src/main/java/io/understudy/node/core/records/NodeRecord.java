package io.understudy.node.core.records;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.positions.ReconciliationReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a node says of itself: its ephemeral record in coordination, written with every renewal.
 *
 * @param peerAddress host:port of its gRPC endpoint, for peers and operators
 * @param at its wall clock when the record was made
 * @param leaseRemaining until its lease ends; empty while it has none
 * @param readingBug the task that a bug has lately failed, as in "read the account"
 * @param pageAddress host:port of its status page; empty without one, and from an older version
 */
@Immutable
public record NodeRecord(
    NodeId node,
    InstanceId instance,
    String peerAddress,
    String version,
    Instant at,
    Optional<Duration> leaseRemaining,
    ImmutableList<CellRecord> cells,
    Optional<String> readingBug,
    Optional<String> pageAddress) {
  /** The record of a node that has met no bug, and has no page. */
  public NodeRecord(
      NodeId node,
      InstanceId instance,
      String peerAddress,
      String version,
      Instant at,
      Optional<Duration> leaseRemaining,
      ImmutableList<CellRecord> cells) {
    this(
        node,
        instance,
        peerAddress,
        version,
        at,
        leaseRemaining,
        cells,
        Optional.empty(),
        Optional.empty());
  }

  /**
   * One cell of the node. {@code ready}: it could take over now; otherwise {@code reason} says why
   * not. {@code gateOpen}: until its shutting is confirmed. {@code compliance}: empty from a
   * version that does not report it. {@code engine}: empty if none is declared.
   */
  @Immutable
  @RecordBuilder
  public record CellRecord(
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
      Optional<ReconciliationReport> reconciliation,
      Access access,
      RelayRecord relay,
      Optional<TermResults> results,
      Optional<Compliance> compliance,
      Optional<EngineRecord> engine)
      implements NodeRecordCellRecordBuilder.With {
    /**
     * Whether it is ready, or would be but for its expected positions or its engine. That is still
     * better than a leader that cannot log in: the source may be back at any moment.
     */
    public boolean couldLogIn() {
      return ready || allowsLogin(reason);
    }

    public static boolean allowsLogin(Reason obstacle) {
      return obstacle.is(ReasonCode.UNUSABLE_INPUT) || obstacle.is(ReasonCode.ENGINE_NOT_READY);
    }

    /** The prohibitions that the cell has not yet seen in coordination. */
    public ImmutableList<Prohibition> held() {
      return compliance.map(Compliance::held).orElse(ImmutableList.of());
    }

    /** Whether it serves, but only reads, because positions differ. */
    public boolean refusesOrders() {
      return phase == Phase.SERVING && relay.refusesOrders();
    }

    /** Whether it serves, and its gateway takes no new connection. */
    public boolean admitsNobody() {
      return reason.is(ReasonCode.NO_NEW_CONNECTIONS) || turnsProgramsAway();
    }

    public boolean turnsProgramsAway() {
      return reason.is(ReasonCode.PROGRAMS_TURNED_AWAY);
    }

    /** Whether it lets orders pass although positions differ. */
    public boolean drifts() {
      return phase == Phase.SERVING
          && !refusesOrders()
          && reconciliation.filter(report -> !report.clean()).isPresent();
    }

    /** What the cell has done under its epoch. */
    public TermResults recorded() {
      return results.orElse(TermResults.NONE);
    }

    public CellRecord withReconciliation(ReconciliationReport value) {
      return withReconciliation(Optional.of(value));
    }

    public CellRecord withEngine(EngineRecord value) {
      return withEngine(Optional.of(value));
    }

    /** The cell as a standby that could not take over. */
    public CellRecord notReady(Reason why) {
      return with().phase(Phase.STANDBY).reason(why).ready(false).gateOpen(false).build();
    }
  }

  /**
   * How IBKR treats logins and requests that come from this node.
   *
   * @param shutOutUntil until when it refuses all of them; empty when it does not
   * @param lastLogin when a login from here last succeeded, if one is known
   * @param untried no login from this standby has succeeded for so long, if ever, that it may not
   *     be able to take over
   * @param reachesIbkr what its probe finds; empty if it has none, or from an older version
   */
  @Immutable
  public record Access(
      Optional<Instant> shutOutUntil,
      Optional<Instant> lastLogin,
      boolean untried,
      Optional<Boolean> reachesIbkr) {
    public static final Access PLAIN =
        new Access(Optional.empty(), Optional.empty(), false, Optional.empty());
  }

  /** The same record at another time. */
  public NodeRecord asOf(Instant time, Optional<Duration> lease) {
    return new NodeRecord(
        node, instance, peerAddress, version, time, lease, cells, readingBug, pageAddress);
  }

  public Optional<CellRecord> cell(GatewayId gateway) {
    for (CellRecord cell : cells) {
      if (cell.gateway().equals(gateway)) {
        return Optional.of(cell);
      }
    }
    return Optional.empty();
  }
}
