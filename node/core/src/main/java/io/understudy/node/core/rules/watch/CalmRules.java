package io.understudy.node.core.rules.watch;

import com.google.common.collect.Comparators;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.CustodyDoubt;
import io.understudy.node.core.cell.EngineWork;
import io.understudy.node.core.cell.HeldProhibitions;
import io.understudy.node.core.cell.NodePass;
import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.cell.WatchedPeer;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Lease;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.peers.PeerAnswer;
import io.understudy.node.core.peers.PeerWatch;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A node is calm while no rule counts or awaits an answer that says the same as the last one. Any
 * trouble on any node ends the calm of all, and so does a node of another version: that one may
 * take a record that no longer changes for a sign of silence.
 */
public final class CalmRules {
  private CalmRules() {}

  /** When a calm node wants its next pass; empty if it is not calm. After all other rules. */
  public static Optional<MonotonicTime> until(
      NodePass pass, List<CellPass> cells, NodeRecord self, NodeState.Renewals renewals) {
    boolean calm =
        pass.seen.connected()
            && !pass.seen.stopRequested()
            && pass.holdings().values().stream().allMatch(HeldProhibitions::isIdle)
            && renewals.havePublished(self)
            && pass.seen
                .lease()
                .flatMap(lease -> freshUntil(lease, pass.settings.lease(), self))
                .filter(pass.now.monotonic()::isBefore)
                .isPresent()
            && settled(self)
            && cells.stream().allMatch(CalmRules::settled)
            && pass.peers.values().stream().allMatch(peer -> settled(pass, peer));
    return calm ? pass.calmUntil() : Optional.empty();
  }

  /** How often a calm node renews its lease. */
  public static Duration renewInterval(LeaseTimings timings, NodeRecord self) {
    return self.cells().stream().anyMatch(cell -> cell.phase().entitled())
        ? timings.renewInterval()
        : timings.standbyRenewInterval();
  }

  /** When a renewal is overdue, and at the latest when self-fencing must begin. */
  public static Optional<MonotonicTime> freshUntil(
      Lease lease, LeaseTimings timings, NodeRecord self) {
    Duration ageMax = renewInterval(timings, self).multipliedBy(2).plus(timings.renewInterval());
    return lease
        .previousSent()
        .map(sent -> Comparators.min(sent.plus(ageMax), lease.selfFenceAt(timings).orElseThrow()));
  }

  private static boolean settled(NodeRecord node) {
    return node.cells().stream()
        .allMatch(cell ->
            cell.phase() == Phase.SERVING
                ? cell.session() == SessionState.ESTABLISHED
                : cell.phase() == Phase.STANDBY && cell.process() != ProcessState.STARTING);
  }

  private static boolean settled(CellPass cell) {
    EngineWork engine = cell.engine();
    return cell.probedInPhase()
        && !cell.needsNewRecords()
        && cell.command().isEmpty()
        && cell.switchover().isEmpty()
        && cell.records()
            .filter(records -> records.drill().value().underWay().isEmpty())
            .isPresent()
        && !(cell.alone() && cell.sawAnotherNode() && !cell.settings.manualTakeover())
        && cell.doubt() == CustodyDoubt.NONE
        && !engine.looks().outdated();
  }

  private static boolean settled(NodePass pass, WatchedPeer peer) {
    PeerWatch watch = peer.watch();
    NodeRecord record = pass.nodes.get(watch.node());
    return watch.unsuspected()
        && (record == null
            || (watch.answering()
                && watch.answer().filter(PeerAnswer::missesUs).isEmpty()
                && record.version().equals(pass.settings.version())
                && settled(record)));
  }
}
