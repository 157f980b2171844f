package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.cell.WatchedPeer;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import java.util.Optional;

/**
 * AloneOnRecord: the only node of a cluster, and a leader with manual takeover, keep their session
 * without a lease, because no other node can claim unless an operator forces it.
 *
 * <p>The right is part of custody, so it is on record before it is used. It ends in the reverse
 * order: the cell stops using it, for the rest of its run, and then withdraws it from the record. A
 * restart cannot bring it back, since each run fences its gateway and takes custody again. Other
 * nodes do not claim while the record stands, whether its holder is registered or not.
 *
 * <p>The right only keeps an existing session. A login still needs the lease and the ledger.
 */
public final class AloneRules {
  private AloneRules() {}

  // ---- the holder

  /** Only the configuration grants the right. */
  static boolean wanted(CellPass cell) {
    return cell.settings.manualTakeover() || isOnlyNode(cell);
  }

  /**
   * Another node that shows itself proves that the configuration is outdated, however long that
   * node stays away afterwards.
   */
  static boolean isOnlyNode(CellPass cell) {
    return cell.node.alone() && !cell.sawAnotherNode();
  }

  /** Ends the use of the right where it must end. Comes before every other rule of the cell. */
  public static void review(CellPass cell) {
    if (!cell.alone()) {
      return;
    }
    if (cell.records().filter(records -> onRecord(cell, records)).isEmpty()) {
      loseCustody(cell, "coordination no longer records this node's custody");
    } else if (!cell.leaseHeld() && hearsSuccessor(cell)) {
      loseCustody(cell, "another node answers that it has taken over");
    } else if (canDoWithout(cell)) {
      cell.stopBeingAlone();
    }
  }

  private static void loseCustody(CellPass cell, String evidence) {
    cell.transition(
        Signal.LEASE_ENDING,
        Stage.SelfFencing.from(cell.now.monotonic()),
        "CustodyLost",
        evidence + "; stopping the gateway");
  }

  /**
   * When a dead line returns, a probe is answered seconds before a new session of coordination can
   * be read. Meanwhile the gateway could take its session back from the successor. With a lease,
   * only the records count, because epochs begin anew when coordination has lost its data.
   */
  private static boolean hearsSuccessor(CellPass cell) {
    return cell.peers().values().stream()
        .flatMap(peer -> peer.watch().answer().stream())
        .flatMap(answer -> answer.report().sight(cell.gateway()).stream())
        .anyMatch(sight -> sight.actsUnder().isAfter(cell.epoch()));
  }

  private static boolean onRecord(CellPass cell, GatewayRecords records) {
    return cell.claimIsOurs(records)
        && records
            .custody()
            .value()
            .filter(custody -> custody.alone() && custody.epoch().equals(cell.epoch()))
            .isPresent();
  }

  /**
   * There is another node, and this one can go on as any leader does. Its lease must cover the time
   * that it has given itself, because an agent in the gateway program may still rely on that.
   */
  private static boolean canDoWithout(CellPass cell) {
    MonotonicTime promised = ownLeaseEnd(cell);
    return !wanted(cell)
        && cell.mayAct()
        && cell.membership().isEmpty()
        && cell.freshRecords().filter(records -> records.election().ownFirst()).isPresent()
        && cell.leaseEnd().filter(end -> !end.isBefore(promised)).isPresent();
  }

  /**
   * The lease that the cell gives itself in each pass. It is short, so that the edges still stop
   * when the daemon is dead or stuck.
   */
  public static Optional<MonotonicTime> ownLease(CellPass cell) {
    if (!cell.alone()) {
      return Optional.empty();
    }
    cell.wakeUnlessCalmIn(cell.node.lease().renewInterval());
    return Optional.of(ownLeaseEnd(cell));
  }

  private static MonotonicTime ownLeaseEnd(CellPass cell) {
    return cell.now.monotonic().plus(cell.node.lease().leftMin());
  }

  /** Takes a right that is no longer used off the record, also one that an earlier run has left. */
  public static void withdraw(CellPass cell) {
    cell.freshRecords().ifPresent(records -> withdraw(cell, records));
  }

  private static void withdraw(CellPass cell, GatewayRecords records) {
    Optional<Custody> own = ownRight(cell, records);
    boolean unused =
        switch (cell.phase()) {
          case STANDBY -> cell.harmless() && cell.gateShut();
          case LOGGING_IN, VERIFYING, RECONCILING, SERVING, NEEDS_OPERATOR -> true;
          case CLAIMING, FENCING, CEDING, SELF_FENCING -> false;
        };
    if (own.isEmpty() || !unused) {
      return;
    }
    Optional<Custody> shared = own.map(Custody::withoutAlone);
    var write =
        cell.write(
            records,
            ImmutableList.of(),
            ImmutableList.of(new GuardedWrite.CustodyUpdate(shared, records.custody().version())),
            Optional.of(
                cell.history("AloneEnded", "gave up the right to serve without coordination")));
    if (write.isPresent()) {
      // The cell does not wait for this write. It repeats it until a later read shows it.
      cell.needNewRecords();
    }
  }

  /** Such a node must stand in the election, because it can withdraw its right only from there. */
  static boolean keepsOthersOut(CellPass cell) {
    return cell.records().flatMap(records -> ownRight(cell, records)).isPresent();
  }

  private static Optional<Custody> ownRight(CellPass cell, GatewayRecords records) {
    return records.custody().value().filter(c -> c.alone() && c.node().equals(cell.node.self()));
  }

  // ---- the other nodes

  /**
   * The other node that may serve without coordination, as last read. While it is elected, it is a
   * leader like any other, and this node stands behind it.
   */
  private static Optional<NodeId> holder(CellPass cell) {
    return cell.records()
        .flatMap(records ->
            records
                .custody()
                .value()
                .filter(Custody::alone)
                .map(Custody::node)
                .filter(node -> !node.equals(cell.node.self()))
                .filter(node -> !records.election().elected().equals(Optional.of(node))));
  }

  private static boolean registered(CellPass cell, NodeId node) {
    return cell.seen.snapshot().filter(all -> all.nodes().containsKey(node)).isPresent();
  }

  private static boolean heardHere(CellPass cell, NodeId node) {
    WatchedPeer peer = cell.peers().get(node);
    return registered(cell, node) || (peer != null && peer.watch().reachable());
  }

  /**
   * The holder must be elected again, so the others leave the election once it stands. Until then
   * they keep their places: a read during its handover can show its custody and no candidacy.
   */
  static boolean makesWay(CellPass cell) {
    return holder(cell)
        .filter(node -> cell.records().orElseThrow().election().candidates().contains(node))
        .isPresent();
  }

  /** Only an operator can know whether such a holder is dead or still serves. */
  public static boolean holderAbsent(CellPass cell) {
    return holder(cell).isPresent() && whoHearsHolder(cell).isEmpty();
  }

  private static Optional<NodeId> whoHearsHolder(CellPass cell) {
    return holder(cell)
        .flatMap(node ->
            heardHere(cell, node)
                ? Optional.of(cell.node.self())
                : cell.elsewhere(other -> other.reason().is(ReasonCode.HOLDER_HEARD)).findFirst());
  }

  /** Why an operator must not overrule the holder now. */
  public static Optional<String> obstacleToForce(CellPass cell) {
    return whoHearsHolder(cell)
        .map(listener ->
            "node %s still hears node %s, which may be trading: wait for its return, or switch its host off and try again"
                .formatted(listener, holder(cell).orElseThrow()));
  }

  /** Whether an operator has told this node to replace the holder. */
  public static boolean overruled(CellPass cell) {
    return holderAbsent(cell)
        && cell.switchover()
            .filter(s -> s.overrules() && s.target().equals(cell.node.self()))
            .isPresent();
  }

  /** Why this node must not claim. */
  static Optional<Reason> obstacleToLead(CellPass cell) {
    return holder(cell)
        .filter(_ -> !overruled(cell))
        .map(node ->
            heardHere(cell, node)
                ? new Reason(
                    ReasonCode.HOLDER_HEARD,
                    "waiting for node " + node + ", which still answers and may serve alone")
                : new Reason(
                    ReasonCode.HELD_ALONE,
                    ("node %s may still serve alone: start its daemon, or switch its host off and"
                            + " run `understudy failover --to %s --force`")
                        .formatted(node, cell.node.self())));
  }
}
