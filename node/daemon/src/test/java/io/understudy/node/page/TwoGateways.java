package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.LIVE;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayView;
import java.util.Optional;

/** Joins the statuses of two scripts: the gateway of the second one becomes {@code paper}. */
final class TwoGateways {
  static final GatewayId PAPER = new GatewayId("paper");

  private TwoGateways() {}

  static NodeStatus of(NodeStatus live, NodeStatus paper) {
    CoordinationSnapshot both =
        new CoordinationSnapshot(
            ImmutableSortedMap.copyOf(
                Maps.transformValues(GatewayView.nodes(live), node -> joined(node, paper))),
            ImmutableMap.of(
                LIVE, live.records(LIVE).orElseThrow(), PAPER, paper.records(LIVE).orElseThrow()));
    return LivingLoop.with(live, live.at(), joined(live.self(), paper), Optional.of(both));
  }

  private static NodeRecord joined(NodeRecord node, NodeStatus paper) {
    ImmutableList.Builder<NodeRecord.CellRecord> cells = ImmutableList.builder();
    cells.addAll(node.cells());
    GatewayView.of(paper, LIVE)
        .cell(node.node())
        .ifPresent(located -> cells.add(located.cell().withGateway(PAPER)));
    return new NodeRecord(
        node.node(),
        node.instance(),
        node.peerAddress(),
        node.version(),
        node.at(),
        node.leaseRemaining(),
        cells.build(),
        node.readingBug(),
        node.pageAddress());
  }
}
