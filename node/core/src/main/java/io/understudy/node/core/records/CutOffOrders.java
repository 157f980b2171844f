package io.understudy.node.core.records;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.NodeId;

/**
 * The orders and cancellations that a node's last switchover has cut off.
 *
 * @param request the id of the switchover
 */
@Immutable
public record CutOffOrders(String request, int count) {
  /** The same words for the history, a command's result and a drill's verdict. */
  public static String sentence(NodeId node, int count) {
    return "node %s cut off %d %s, which may not have reached IBKR"
        .formatted(node, count, count == 1 ? "order or cancellation" : "orders or cancellations");
  }
}
