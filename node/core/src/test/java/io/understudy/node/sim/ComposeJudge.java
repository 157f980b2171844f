package io.understudy.node.sim;

import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * StopMeansStop, for the owner's `docker compose down` on the leader: no login follows until `up`
 * or an operator's login. Only a leader that is lost within seconds may take the decision with it.
 */
final class ComposeJudge {
  private final Cluster cluster;

  /** The leader's epoch at the last `down`, until that has ended. */
  private final Map<GatewayId, Epoch> downUnder = new HashMap<>();

  private final Set<GatewayId> bindsAllNodes = new HashSet<>();
  private final Set<GatewayId> broughtUp = new HashSet<>();
  private final Set<GatewayId> onlyStopped = new HashSet<>();
  private final Set<String> logins = new HashSet<>();

  ComposeJudge(Cluster cluster) {
    this.cluster = cluster;
  }

  static boolean isDown(String id, Directives directives) {
    return directives
        .inForce(Prohibition.Kind.LOGOUT)
        .anyMatch(
            one -> one.requestId().equals(id) && one.operator().equals(Directives.COMPOSE_DOWN));
  }

  void down(GatewayId gateway, Epoch epoch) {
    downUnder.put(gateway, epoch);
    onlyStopped.remove(gateway);
    bindsAllNodes.remove(gateway);
    broughtUp.remove(gateway);
  }

  /** Beside an engine, such a stop is no logout, so any later login of an operator ends it. */
  void stopped(GatewayId gateway, Epoch epoch) {
    down(gateway, epoch);
    onlyStopped.add(gateway);
  }

  void up(GatewayId gateway) {
    downUnder.remove(gateway);
    broughtUp.add(gateway);
  }

  /** An operator has ended a logout. */
  void loginOrdered(GatewayId gateway) {
    downUnder.remove(gateway);
  }

  void written(GatewayId gateway, Directives after) {
    for (Directives.CompletedRequest request : after.completed()) {
      if (request.command().equals(Prohibition.Kind.LOGOUT.opposite())
          && logins.add(request.requestId())
          && onlyStopped.contains(gateway)) {
        loginOrdered(gateway);
      }
    }
    if (after.takenDown()) {
      leaderHadTime(gateway);
    }
  }

  /** Unless another node has claimed since the `down`, each later one must know of it. */
  void leaderHadTime(GatewayId gateway) {
    if (cluster
        .ensemble()
        .claim(gateway)
        .filter(claim -> claim.epoch().equals(downUnder.get(gateway)))
        .isPresent()) {
      bindsAllNodes.add(gateway);
    }
  }

  void mustBeUp(GatewayId gateway, String id) {
    if (!broughtUp.contains(gateway)) {
      throw new PromiseBroken(Promise.STOP_MEANS_STOP, id + " has ended without `up` or a login");
    }
  }

  void submits(Daemon daemon, GatewayId gateway, Epoch epoch) {
    Epoch down = downUnder.get(gateway);
    if (down != null && (down.equals(epoch) || bindsAllNodes.contains(gateway))) {
      throw new PromiseBroken(
          Promise.STOP_MEANS_STOP,
          "%s logs in under epoch %s after `down` under %s".formatted(daemon.id(), epoch, down));
    }
  }
}
