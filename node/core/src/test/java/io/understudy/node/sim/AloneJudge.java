package io.understudy.node.sim;

import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.GatewaySight;
import io.understudy.node.core.peers.PeerReport;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * AloneOnRecord. A node uses the right to serve without a lease only while it is on record, and no
 * other node claims meanwhile unless an operator forces it. A single node, and a leader with manual
 * takeover, never stop for want of a lease.
 *
 * <p>SingleGate. A leader that was replaced may keep its session until it learns that, but passes
 * no order.
 */
final class AloneJudge {
  private record Place(Daemon daemon, GatewayId gateway) {}

  private final Cluster cluster;
  private final Judge judge;

  /** Running leaders that an operator has replaced, and when by their clock, until they stop. */
  private final Map<Place, MonotonicTime> replaced = new HashMap<>();

  /** Those of them whose probe a successor has answered. */
  private final Set<Place> heardSuccessor = new HashSet<>();

  /** Leaders in doubt, until the ensemble has shown at some moment that no standby can claim. */
  private final Set<Place> unconfirmed = new HashSet<>();

  AloneJudge(Cluster cluster, Judge judge) {
    this.cluster = cluster;
    this.judge = judge;
  }

  private static PromiseBroken broken(String sentence) {
    return new PromiseBroken(Promise.ALONE_ON_RECORD, sentence);
  }

  /** Whether this run of the daemon has the right, by what the ensemble has stored. */
  boolean onRecord(Daemon daemon, GatewayId gateway) {
    return (daemon.settings().alone() || manual(daemon, gateway))
        && cluster
            .ensemble()
            .custody(gateway)
            .filter(c -> c.alone() && c.instance().equals(daemon.settings().instance()))
            .isPresent();
  }

  private static boolean manual(Daemon daemon, GatewayId gateway) {
    return daemon.settings().cells().stream()
        .anyMatch(cell -> cell.gateway().equals(gateway) && cell.manualTakeover());
  }

  boolean replaced(Daemon daemon, GatewayId gateway) {
    return !replaced.isEmpty() && replaced.containsKey(new Place(daemon, gateway));
  }

  /** Whether that run need not have stopped its gateway when its lease ended. */
  boolean keepsSession(Daemon daemon, GatewayId gateway) {
    return onRecord(daemon, gateway) || replaced(daemon, gateway);
  }

  /** After every event. */
  void check(Daemon daemon, GatewayId gateway) {
    if (daemon.alone(gateway) && !keepsSession(daemon, gateway)) {
      throw broken(daemon.id() + " serves " + gateway + " alone, and has no such right");
    }
    if (replaced(daemon, gateway) && daemon.edges().forwards(gateway)) {
      throw new PromiseBroken(
          Promise.SINGLE_GATE,
          daemon.id() + " was replaced, and lets orders of " + gateway + " pass");
    }
    if (!unconfirmed.isEmpty()) {
      mustStayShut(new Place(daemon, gateway));
    }
    if (daemon.alone(gateway) && namesStandby(daemon, gateway)) {
      throw broken(daemon.id() + " serves alone, and its orders wait for a standby");
    }
  }

  private void mustStayShut(Place place) {
    Daemon daemon = place.daemon();
    GatewayId gateway = place.gateway();
    boolean safe =
        cluster.ensemble().elected(gateway).equals(Optional.of(daemon.id()))
            && overruling(cluster.ensemble().directives(gateway))
                .filter(order -> !order.target().equals(daemon.id()))
                .isEmpty();
    if (safe || !daemon.alone(gateway)) {
      unconfirmed.remove(place);
    } else if (unconfirmed.contains(place) && daemon.edges().forwards(gateway)) {
      throw new PromiseBroken(
          Promise.SINGLE_GATE, daemon.id() + " opens its gate while a standby could replace it");
    }
  }

  private static Optional<Directives.Switchover> overruling(Directives directives) {
    return directives.switchover().filter(Directives.Switchover::overrules);
  }

  private boolean namesStandby(Daemon daemon, GatewayId gateway) {
    return cluster
        .ensemble()
        .engine(gateway)
        .filter(engine -> !engine.inStep().isEmpty())
        .filter(engine -> engine.epoch().equals(daemon.cell(gateway).epoch()))
        .isPresent();
  }

  void claimed(NodeId node, GatewayId gateway, GatewayRecords before) {
    judge.checks(Promise.ALONE_ON_RECORD);
    Optional<Custody> held =
        before.custody().value().filter(c -> c.alone() && !c.node().equals(node));
    if (held.isEmpty()) {
      return;
    }
    boolean forced =
        cluster.manualTakeover()
            && overruling(before.directives().value())
                .filter(order -> order.target().equals(node))
                .isPresent();
    if (!forced) {
      throw broken(node + " claims despite " + held.orElseThrow());
    }
    judge.checks(Promise.SINGLE_GATE);
    Machine former = cluster.machine(held.orElseThrow().node());
    former
        .daemon()
        .filter(
            daemon -> onRecord(daemon, gateway) && daemon.cell(gateway).phase() != Phase.STANDBY)
        .ifPresent(
            daemon -> replaced.putIfAbsent(new Place(daemon, gateway), former.now().monotonic()));
  }

  /** Whether a write of custody only withdraws the writer's own right. */
  static boolean withdraws(NodeId node, GatewayRecords before, Optional<Custody> next) {
    return next.isPresent()
        && before
            .custody()
            .value()
            .filter(c -> c.alone() && c.node().equals(node))
            .map(Custody::withoutAlone)
            .equals(next);
  }

  void decided(Daemon daemon, Decision.Transition transition) {
    boolean stops = transition.signal() == Signal.LEASE_ENDING && transition.from() != Phase.CEDING;
    if (stops && daemon.settings().alone() && cluster.machines().size() == 1) {
      throw broken(daemon.id() + " is the only node, and stops: " + transition.reason());
    }
    GatewayId gateway = transition.gateway();
    if (stops && manual(daemon, gateway) && !replaced(daemon, gateway)) {
      throw broken(daemon.id() + " has a manual takeover, and stops: " + transition.reason());
    }
    if (transition.to() == Phase.STANDBY) {
      replaced.remove(new Place(daemon, gateway));
      heardSuccessor.remove(new Place(daemon, gateway));
    }
  }

  /** A peer has answered this daemon's probe. */
  void heard(Daemon daemon, PeerReport report) {
    for (GatewaySight sight : report.gateways()) {
      if (replaced(daemon, sight.gateway())
          && sight.actsUnder().isAfter(daemon.cell(sight.gateway()).epoch())) {
        heardSuccessor.add(new Place(daemon, sight.gateway()));
      }
    }
  }

  /** After each pass. */
  void passed(Daemon daemon, Decision decision) {
    for (NodeRecord.CellRecord cell : decision.self().cells()) {
      if (cell.reason().is(ReasonCode.CUSTODY_IN_DOUBT)
          && !cell.gateOpen()
          && !daemon.leaseRuns()) {
        unconfirmed.add(new Place(daemon, cell.gateway()));
      }
    }
    replaced.forEach((place, at) -> {
      if (place.daemon() == daemon
          && (daemon.hasReadSince(at) || (heardSuccessor.contains(place) && !daemon.knowsOfLease()))
          && decision.self().cell(place.gateway()).orElseThrow().phase().mayAct()) {
        throw new PromiseBroken(
            Promise.SELF_FENCE,
            daemon.id() + " has learnt that it was replaced, and does not stop");
      }
    });
  }
}
