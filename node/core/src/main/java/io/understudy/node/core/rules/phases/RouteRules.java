package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Route;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.RelayRecord;
import java.util.Optional;

/** Finds the node that a standby passes trading clients on to. */
public final class RouteRules {
  private RouteRules() {}

  /**
   * Empty unless this cell stands by and knows a leader whose relay is open. Without a lease of its
   * own, what the node knows of the others may be of any age. SingleEngine: an instance that still
   * runs here must not reach the leader.
   *
   * <p>The route lasts until the very end of the lease. A standby renews less often than the
   * leader, and must not reset its clients in an outage of ZooKeeper that the leader survives.
   */
  public static Optional<Route> route(CellPass cell) {
    boolean standsBy =
        cell.phase() == Phase.STANDBY
            && cell.settings.engine().isEmpty()
            && cell.gateShut()
            && !cell.seen.stopRequested();
    return standsBy
        ? cell.records()
            .flatMap(records -> records.election().elected())
            .filter(leader -> !leader.equals(cell.node.self()))
            .flatMap(leader -> to(cell, leader))
            .filter(_ -> cell.leaseHeld() || !cell.leaseEnd().map(cell::due).orElse(true))
        : Optional.empty();
  }

  /** What this cell's record says of its relay. */
  public static RelayRecord announcement(CellPass cell) {
    return new RelayRecord(
        cell.settings.relay(),
        cell.seen.refusals().getOrDefault(cell.gateway(), RelayRecord.Refusals.NONE),
        cell.refusesOrders(),
        (cell.gate() instanceof CellState.Open open && open.readsOnly())
            || (cell.gate() instanceof CellState.Opening opening && opening.afterReads()),
        Optional.ofNullable(cell.seen.relayUse().get(cell.gateway())),
        cell.cutOffOrders());
  }

  private static Optional<Route> to(CellPass cell, NodeId leader) {
    return cell.seen
        .snapshot()
        .flatMap(snapshot -> Optional.ofNullable(snapshot.nodes().get(leader)))
        .flatMap(record -> record.cell(cell.gateway()))
        .filter(other ->
            (other.phase() == Phase.SERVING && other.gateOpen()) || other.relay().readsOnly())
        .flatMap(other -> to(leader, other));
  }

  private static Optional<Route> to(NodeId leader, CellRecord serving) {
    RelayRecord relay = serving.relay();
    return relay.address().map(address -> new Route(leader, serving.epoch(), address));
  }
}
