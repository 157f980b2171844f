package io.understudy.node.core.records;

import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;

/** All of coordination that the core needs, read after a sync. Keys in natural order. */
@Immutable
public record CoordinationSnapshot(
    ImmutableMap<NodeId, NodeRecord> nodes, ImmutableMap<GatewayId, GatewayRecords> gateways) {

  /** The same snapshot, whose directives also forbid what that node holds. For showing only. */
  public CoordinationSnapshot withHeldBy(NodeRecord node) {
    if (node.cells().stream().allMatch(cell -> cell.held().isEmpty())) {
      return this;
    }
    ImmutableMap.Builder<GatewayId, GatewayRecords> all = ImmutableMap.builder();
    gateways.forEach((gateway, records) ->
        all.put(
            gateway,
            node.cell(gateway).map(cell -> records.withHeld(cell.held())).orElse(records)));
    return new CoordinationSnapshot(nodes, all.buildOrThrow());
  }

  /** The same snapshot, in which new gateways are logged out. */
  public CoordinationSnapshot withFirstLoginsOnRequest() {
    ImmutableMap.Builder<GatewayId, GatewayRecords> all = ImmutableMap.builder();
    gateways.forEach((gateway, records) -> all.put(gateway, records.withFirstLoginOnRequest()));
    return new CoordinationSnapshot(nodes, all.buildOrThrow());
  }

  /**
   * The same snapshot, with at least the time steps of an earlier one. A recorded step goes back
   * only if the servers have lost their data, and its code may be used up all the same.
   */
  public CoordinationSnapshot rememberingStepsOf(CoordinationSnapshot earlier) {
    ImmutableMap.Builder<GatewayId, GatewayRecords> remembered = ImmutableMap.builder();
    gateways.forEach((gateway, records) -> {
      GatewayRecords before = earlier.gateways.get(gateway);
      remembered.put(
          gateway, before == null ? records : records.withSteps(before.ledger().value().steps()));
    });
    return new CoordinationSnapshot(nodes, remembered.buildOrThrow());
  }
}
