package io.understudy.node.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.loop.LeadingCell;
import io.understudy.node.loop.NodeStatus;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One gateway as this node sees it: its cells on all nodes (this node's as of the last pass, the
 * others from their last records) and its records in coordination. Pure.
 *
 * @param records empty before the first snapshot of coordination
 */
@Immutable
public record GatewayView(
    GatewayId gateway,
    ImmutableSortedMap<NodeId, CellRecord> cells,
    Optional<GatewayRecords> records) {

  /** A cell and its node. */
  @Immutable
  public record LocatedCell(NodeId node, CellRecord cell) {}

  public static GatewayView of(NodeStatus status, GatewayId gateway) {
    ImmutableSortedMap.Builder<NodeId, CellRecord> cells = ImmutableSortedMap.naturalOrder();
    nodes(status)
        .values()
        .forEach(node -> node.cell(gateway).ifPresent(cell -> cells.put(node.node(), cell)));
    return new GatewayView(gateway, cells.buildOrThrow(), status.records(gateway));
  }

  /** The records of all nodes, with the latest of this node. */
  public static ImmutableSortedMap<NodeId, NodeRecord> nodes(NodeStatus status) {
    ImmutableSortedMap.Builder<NodeId, NodeRecord> nodes = ImmutableSortedMap.naturalOrder();
    Stream<NodeRecord> others =
        status.cluster().stream()
            .map(CoordinationSnapshot::nodes)
            .flatMap(all -> all.values().stream())
            .filter(record -> !record.node().equals(status.self().node()));
    Stream.concat(Stream.of(status.self()), others)
        .forEach(record -> nodes.put(record.node(), record));
    return nodes.buildOrThrow();
  }

  public Optional<NodeId> elected() {
    return records.flatMap(all -> all.election().elected());
  }

  public Directives directives() {
    return records.map(all -> all.directives().value()).orElse(Directives.NONE);
  }

  /** The node that needs no lease and has no record, so that it may serve unseen. */
  public Optional<NodeId> absentHolder() {
    return records
        .flatMap(all -> all.custody().value())
        .filter(Custody::alone)
        .map(Custody::node)
        .filter(node -> !cells.containsKey(node));
  }

  /** Whether this view includes the acceptance of the request. */
  public boolean accepted(String requestId) {
    return directives().request(requestId).isPresent();
  }

  /**
   * The cell to judge by: the one that acts under the highest epoch, else one that fences itself,
   * else the elected node's.
   */
  public Optional<LocatedCell> leading() {
    return LeadingCell.among(cells, elected()).flatMap(this::cell);
  }

  public Optional<LocatedCell> cell(NodeId node) {
    return Optional.ofNullable(cells.get(node)).map(cell -> new LocatedCell(node, cell));
  }

  /** Those of all nodes. A single node leaves nothing behind. */
  public ImmutableList<String> places(Function<EngineStatus, ImmutableList<String>> which) {
    return cells.values().stream()
        .filter(_ -> cells.size() > 1)
        .flatMap(cell -> cell.engine().stream())
        .flatMap(engine -> which.apply(engine.status()).stream())
        .distinct()
        .collect(ImmutableList.toImmutableList());
  }

  public Stream<LocatedCell> located() {
    return cells.entrySet().stream()
        .map(entry -> new LocatedCell(entry.getKey(), entry.getValue()));
  }
}
