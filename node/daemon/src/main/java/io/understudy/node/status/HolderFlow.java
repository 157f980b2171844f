package io.understudy.node.status;

import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.loop.Holder;
import io.understudy.node.loop.NodeStatus;
import java.util.Optional;

/**
 * The orders of a leader that needs no lease, while no record says what it does. No directive
 * changes this verdict, because the leader may not know of it. Pure.
 */
final class HolderFlow {
  static final String ALERT = "TakeoverNeeded";

  private HolderFlow() {}

  static Optional<Holder> unseen(GatewayView view, NodeStatus status) {
    return Holder.of(status, view.gateway()).filter(Holder::unseen);
  }

  static OrderFlow of(Holder holder, GatewayView view, NodeStatus status) {
    if (holder.answers()) {
      return heard(holder);
    }
    NodeId node = holder.node();
    String because =
        "the leader, node %s, gives no sign of life, and may still be trading%s"
            .formatted(node, despite(view.directives()));
    String toDo = "no takeover will happen by itself: ";
    if (!status.connected()) {
      return new OrderFlow(
          Level.CRITICAL,
          OrderFlow.NOT_KNOWN,
          because,
          toDo
              + "ask node %s itself, or bring a second ZooKeeper server back; without a quorum, node %s cannot be forced to take over"
                  .formatted(node, status.self().node()));
    }
    if (holder.registered()) {
      return new OrderFlow(
          Level.WARNING,
          OrderFlow.NOT_KNOWN,
          because,
          toDo + "you can force one if node " + node + " stays silent for the session timeout");
    }
    String force =
        GatewayCommands.of(view.gateway(), status)
            .command("failover --to " + status.self().node() + " --force");
    return new OrderFlow(
        Level.CRITICAL,
        OrderFlow.NOT_KNOWN,
        because,
        toDo
            + "switch the host of node %s off at its provider, or confirm that it cannot reach IBKR (a failed ssh or ping proves nothing); then force the takeover on the status page, or with %s"
                .formatted(node, force));
  }

  /** Named only while an operator can force the takeover. */
  static Attention explained(Attention advice, Holder holder, NodeStatus status) {
    if (holder.answers()) {
      return advice.withRunbookOf("ServingWithoutCoordination");
    }
    return status.connected() && !holder.registered()
        ? advice.named(ALERT)
        : advice.withRunbookOf(ALERT);
  }

  /** A probe's answer says whether the node leads, but nothing of its gate. */
  private static OrderFlow heard(Holder holder) {
    NodeId node = holder.node();
    String toDo =
        "no other node can take over while node %s answers: `understudy cluster doctor` on its host finds the cause"
            .formatted(node);
    return holder.acts()
        ? new OrderFlow(
            Level.CRITICAL,
            OrderFlow.MAY_PASS,
            "node " + node + " answers and still leads, but has lost contact with coordination",
            "its own status page says whether they do; " + toDo)
        : new OrderFlow(
            Level.CRITICAL,
            OrderFlow.STOPPED,
            "node "
                + node
                + " answers and no longer leads, but needs coordination to give up its custody",
            toDo);
  }

  private static String despite(Directives directives) {
    if (directives.loggedOut()) {
      return " unless the logout has reached it";
    }
    return directives.tradingHalted() ? " unless the halt has reached it" : "";
  }
}
