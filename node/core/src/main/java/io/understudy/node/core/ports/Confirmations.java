package io.understudy.node.core.ports;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.peers.GatewaySight;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How far one prohibition has spread, as one node sees it. It is certain in two ways. Either every
 * node obeys it and has saved it. Or it is on record and the node that has custody obeys it: any
 * other node must write and read back custody before it acts, and finds the record then. The record
 * alone is not enough, because a leader that is cut off acts until its lease ends, and one that
 * serves alone acts even after its session has expired.
 *
 * @param nodes every node that could lead, as far as it is known
 * @param awaited the nodes that may still act, and have not confirmed
 */
@Immutable
public record Confirmations(
    boolean recorded, ImmutableSortedMap<NodeId, State> nodes, ImmutableSortedSet<NodeId> awaited) {

  /** What a node has said of the prohibition, from worst to best. */
  public enum State {
    SILENT,
    /** It knows it, and is shutting its gate or logging out. */
    STOPPING,
    /** It obeys it, but would forget it in a restart. */
    UNSAVED,
    CONFIRMED
  }

  /** What a node knows of the cluster: its own record, coordination, and its probes. */
  @Immutable
  public record Knowledge(
      NodeRecord self,
      Optional<CoordinationSnapshot> cluster,
      ImmutableMap<NodeId, PeerView> peers) {

    /** What that node has said of the gateway, directly and in its record. */
    public Stream<Compliance> saidBy(NodeId node, GatewayId gateway) {
      Stream<Compliance> probed =
          Optional.ofNullable(peers.get(node)).stream()
              .flatMap(peer -> peer.gateways().stream())
              .filter(sight -> sight.gateway().equals(gateway))
              .map(GatewaySight::compliance)
              .flatMap(Optional::stream);
      return Stream.concat(
          probed, cell(node, gateway).flatMap(NodeRecord.CellRecord::compliance).stream());
    }

    /** This node's cell, or that of another node which is registered. */
    public Optional<NodeRecord.CellRecord> cell(NodeId node, GatewayId gateway) {
      return (node.equals(self.node())
              ? Optional.of(self)
              : cluster.map(snapshot -> snapshot.nodes().get(node)))
          .flatMap(record -> record.cell(gateway));
    }
  }

  /**
   * The state of a command that forbids something.
   *
   * @param members nodes that could lead; those that are registered are added
   */
  public static Confirmations of(Command command, Knowledge known, Collection<NodeId> members) {
    GatewayId gateway = command.meta().gateway();
    String requestId = command.meta().requestId();
    Prohibition.Kind kind = command.forbids().orElseThrow();
    Optional<GatewayRecords> records = known.cluster().map(all -> all.gateways().get(gateway));
    boolean recorded =
        records.filter(all -> all.directives().value().records(kind, requestId)).isPresent();
    // A node names only the newest ones in force, and obeying one of them obeys this one.
    ImmutableList<String> inForce =
        records.stream()
            .flatMap(all -> all.directives().value().inForce(kind))
            .map(Directives.CompletedRequest::requestId)
            .collect(ImmutableList.toImmutableList());
    ImmutableList<String> newer = inForce.subList(0, Math.max(0, inForce.indexOf(requestId)));
    Optional<Custody> custody = records.flatMap(all -> all.custody().value());
    Optional<NodeId> custodian = custody.map(Custody::node);
    // A pause forbids only logins and takeovers, which need ZooKeeper on every node.
    Optional<NodeId> withoutLease =
        custody.filter(held -> held.alone() && kind != Prohibition.Kind.PAUSE).map(Custody::node);
    ImmutableSortedSet.Builder<NodeId> all = ImmutableSortedSet.naturalOrder();
    all.add(known.self().node()).addAll(members);
    known.cluster().ifPresent(snapshot -> all.addAll(snapshot.nodes().keySet()));
    withoutLease.ifPresent(all::add);
    ImmutableSortedMap.Builder<NodeId, State> nodes = ImmutableSortedMap.naturalOrder();
    ImmutableSortedSet.Builder<NodeId> awaited = ImmutableSortedSet.naturalOrder();
    for (NodeId node : all.build()) {
      State state =
          known
              .saidBy(node, gateway)
              .map(said ->
                  newer.stream().anyMatch(said.obeyed()::contains)
                      ? State.CONFIRMED
                      : state(said, requestId, recorded))
              .max(State::compareTo)
              .orElse(State.SILENT);
      nodes.put(node, state);
      boolean mayAct =
          withoutLease.equals(Optional.of(node))
              || known
                  .cell(node, gateway)
                  .filter(cell -> custodian.equals(Optional.of(node)) || acts(kind, cell))
                  .isPresent();
      if (mayAct && state != State.CONFIRMED) {
        awaited.add(node);
      }
    }
    return new Confirmations(recorded, nodes.buildOrThrow(), awaited.build());
  }

  private static State state(Compliance said, String requestId, boolean recorded) {
    if (!said.obeyed().contains(requestId)) {
      return said.known().contains(requestId) ? State.STOPPING : State.SILENT;
    }
    return recorded || said.remembers(requestId) ? State.CONFIRMED : State.UNSAVED;
  }

  /** Whether the cell shows what that kind forbids. */
  private static boolean acts(Prohibition.Kind kind, NodeRecord.CellRecord cell) {
    return switch (kind) {
      case HALT -> cell.gateOpen();
      case LOGOUT ->
          switch (cell.phase()) {
            case LOGGING_IN,
                VERIFYING,
                RECONCILING,
                SERVING,
                CEDING,
                SELF_FENCING,
                NEEDS_OPERATOR ->
                true;
            case STANDBY, CLAIMING, FENCING -> false;
          };
      case PAUSE -> false;
    };
  }

  /** It is on record, and each node obeys it or will read it before it acts. */
  public boolean certainByRecord() {
    return recorded && awaited.isEmpty();
  }

  /** Each node obeys it, also after a restart. */
  public boolean certainByNodes() {
    return in(State.CONFIRMED).size() == nodes.size();
  }

  public ImmutableSortedSet<NodeId> in(State state) {
    return nodes.keySet().stream()
        .filter(node -> nodes.get(node) == state)
        .collect(ImmutableSortedSet.toImmutableSortedSet(NodeId::compareTo));
  }
}
