package io.understudy.node.sim;

import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.Phase;
import java.util.Optional;

/**
 * AloneOnRecord. A node uses the right to serve without a lease only while it is on record, and no
 * other node claims meanwhile. Until the cluster grows, the node never stops for want of a lease.
 */
final class AloneJudge {
  private final Cluster cluster;
  private final Judge judge;

  AloneJudge(Cluster cluster, Judge judge) {
    this.cluster = cluster;
    this.judge = judge;
  }

  private static PromiseBroken broken(String sentence) {
    return new PromiseBroken(Promise.ALONE_ON_RECORD, sentence);
  }

  /** Whether this run of the daemon has the right, by what the ensemble has stored. */
  boolean onRecord(Daemon daemon, GatewayId gateway) {
    return daemon.settings().alone()
        && cluster
            .ensemble()
            .custody(gateway)
            .filter(c -> c.alone() && c.instance().equals(daemon.settings().instance()))
            .isPresent();
  }

  /** After every event. */
  void check(Daemon daemon, GatewayId gateway) {
    if (daemon.alone(gateway) && !onRecord(daemon, gateway)) {
      throw broken(daemon.id() + " serves " + gateway + " alone, and has no such right");
    }
  }

  void claimed(NodeId node, GatewayRecords before) {
    judge.checks(Promise.ALONE_ON_RECORD);
    Optional<Custody> held =
        before.custody().value().filter(c -> c.alone() && !c.node().equals(node));
    if (held.isPresent()) {
      throw broken(node + " claims despite " + held.orElseThrow());
    }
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
  }
}
