package io.understudy.node.sim;

import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.Phase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Each lost lease costs a login. So a node that has lost one while it served must not lead again
 * with the same entry in the election, while another node has been ready all the time.
 */
final class SuccessionJudge {
  private record Place(Daemon daemon, GatewayId gateway) {}

  /**
   * A lost lease, until its node is elected again.
   *
   * @param directives when the node began to serve; one that came later may justify its election
   * @param ready the other nodes that have been ready ever since
   */
  private record Loss(
      MonotonicTime at, Election.Ticket ticket, Directives directives, Set<NodeId> ready) {}

  private final Cluster cluster;
  private final Judge judge;
  private final Map<Place, Directives> serving = new HashMap<>();
  private final Map<Place, Loss> losses = new HashMap<>();

  SuccessionJudge(Cluster cluster, Judge judge) {
    this.cluster = cluster;
    this.judge = judge;
  }

  /** After each pass of any node. */
  void passed() {
    if (!losses.isEmpty()) {
      losses.entrySet().removeIf(loss -> excused(loss.getKey(), loss.getValue()));
    }
  }

  private boolean excused(Place place, Loss loss) {
    Ensemble ensemble = cluster.ensemble();
    loss.ready().retainAll(ensemble.ready(place.gateway()));
    return loss.ready().isEmpty()
        || !loss.directives().equals(ensemble.directives(place.gateway()))
        || !firstTicket(place).equals(Optional.of(loss.ticket()));
  }

  void decided(Daemon daemon, Decision.Transition transition) {
    Place place = new Place(daemon, transition.gateway());
    Directives served = serving.remove(place);
    if (transition.to() == Phase.SERVING) {
      serving.put(place, cluster.ensemble().directives(place.gateway()));
    } else if (served != null && transition.reason().code().equals("LeaseEnding")) {
      lost(place, served);
    } else if (transition.signal() == Signal.ELECTED) {
      elected(place);
    }
  }

  private void lost(Place place, Directives directives) {
    if (directives.paused() || directives.switchover().isPresent()) {
      return;
    }
    Set<NodeId> ready = new HashSet<>(cluster.ensemble().ready(place.gateway()));
    ready.remove(place.daemon().id());
    MonotonicTime now = place.daemon().machine().now().monotonic();
    firstTicket(place).ifPresent(own -> losses.put(place, new Loss(now, own, directives, ready)));
  }

  private void elected(Place place) {
    judge.checks(Promise.LOGIN_BUDGET);
    Loss loss = losses.remove(place);
    if (loss != null && place.daemon().hasReadSince(loss.at())) {
      throw new PromiseBroken(
          Promise.LOGIN_BUDGET,
          place.daemon().id() + " leads again after a lost lease, with " + loss.ready() + " ready");
    }
  }

  private Optional<Election.Ticket> firstTicket(Place place) {
    return cluster.ensemble().firstTicket(place.gateway(), place.daemon().id());
  }
}
