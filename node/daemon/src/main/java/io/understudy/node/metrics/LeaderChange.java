package io.understudy.node.metrics;

import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.loop.NodeStatus;
import java.util.Optional;

/** Why this node became leader of a gateway. */
enum LeaderChange {
  /** There was no leader before. */
  FIRST,
  /** An operator ordered a switchover to this node. */
  SWITCHOVER,
  /** The former leader had handed over cleanly. */
  CEDED,
  /** The former leader was lost: its custody was still recorded. */
  LOST;

  /** The reason for the claim of an epoch, from the first status after it. */
  static LeaderChange of(NodeStatus status, GatewayId gateway, Epoch epoch) {
    boolean ordered =
        directives(status, gateway)
            .flatMap(Directives::switchover)
            .filter(s -> s.target().equals(status.self().node()) && epoch.isAfter(s.asOf()))
            .isPresent();
    if (ordered) {
      return SWITCHOVER;
    }
    if (status.formerHolder(gateway, epoch).isPresent()) {
      return LOST;
    }
    return epoch.equals(Epoch.NONE.next()) ? FIRST : CEDED;
  }

  private static Optional<Directives> directives(NodeStatus status, GatewayId gateway) {
    return status.records(gateway).map(records -> records.directives().value());
  }
}
