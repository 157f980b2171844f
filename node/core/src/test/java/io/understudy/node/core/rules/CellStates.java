package io.understudy.node.core.rules;

import static java.util.Objects.requireNonNull;

import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.model.GatewayId;

/** What the simulation's judges may see of a cell's own state. */
public final class CellStates {
  private CellStates() {}

  /** The last request to reconcile for which the cell began a comparison. */
  public static String handledReconcile(NodeState state, GatewayId gateway) {
    return requireNonNull(state.cells().get(gateway)).handledReconcile();
  }
}
