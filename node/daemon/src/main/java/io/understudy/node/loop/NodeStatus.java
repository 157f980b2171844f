package io.understudy.node.loop;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.cell.Observations.AccountSnapshot;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What this node knows, published by the loop after each pass and each rest; immutable, read by any
 * thread. Everything that the API, the HTTP endpoints and the metrics show comes from here, never
 * from a call to the broker.
 *
 * @param at when it was published
 * @param self this node's own record as of the pass (fresher than the one in {@code cluster})
 * @param connected whether coordination answers (not suspended, not expired)
 * @param cluster the last snapshot of coordination, whose directives also forbid what this node
 *     holds; empty before the first
 * @param clusterAge how old the snapshot was at {@code at}
 * @param lastContact per node: time since its record last changed or a probe found its lease
 * @param mayLeadIn per gateway: what is left of the leader's lease as seen here; no other node can
 *     lead before that has passed; absent where no lease is known to run
 * @param codeRequested per gateway: the login waits for a one-time code from an operator (only such
 *     gateways are present)
 * @param loginProgress per gateway: what the login says of itself (only while one runs)
 * @param peers what the probes of the other nodes say; a node that was never probed is absent
 * @param configuredPeers the other nodes; empty if the configuration does not name them
 * @param servers the coordination servers as last asked, in the order of the connect string; empty
 *     before the first time
 * @param accounts per gateway: the last reading of its account in this run, however old
 * @param unusableInputs what this node cannot use of all that its configuration refers to
 * @param savedHalts the gateways that this node last saw halted in coordination, also before its
 *     restart
 * @param failuresMax the login budget's limit of failed submissions in a row
 * @param lastPass how long the loop's former pass took, from what was seen to effects handed out
 * @param passes how many passes the loop has made
 * @param timelines per gateway: the phases of its leading cell up to this pass
 */
@Immutable
public record NodeStatus(
    Instant at,
    String clusterName,
    NodeRecord self,
    boolean connected,
    Optional<CoordinationSnapshot> cluster,
    Duration clusterAge,
    ImmutableMap<NodeId, Duration> lastContact,
    ImmutableMap<GatewayId, Duration> mayLeadIn,
    ImmutableMap<GatewayId, Boolean> codeRequested,
    ImmutableMap<GatewayId, String> loginProgress,
    ImmutableMap<NodeId, PeerView> peers,
    ImmutableSet<NodeId> configuredPeers,
    ImmutableList<ServerView> servers,
    Installation installation,
    ImmutableMap<GatewayId, AccountSnapshot> accounts,
    ImmutableList<UnusableInput> unusableInputs,
    ImmutableSet<GatewayId> savedHalts,
    int failuresMax,
    Duration lastPass,
    long passes,
    ImmutableMap<GatewayId, PhaseTimeline> timelines) {
  /** This status, with what it shows added to the timelines of the former one. */
  public NodeStatus continuing(NodeStatus former) {
    ImmutableMap<GatewayId, PhaseTimeline> next =
        Maps.toMap(gateways(), gateway -> former.timeline(gateway).after(this));
    return new NodeStatus(
        at,
        clusterName,
        self,
        connected,
        cluster,
        clusterAge,
        lastContact,
        mayLeadIn,
        codeRequested,
        loginProgress,
        peers,
        configuredPeers,
        servers,
        installation,
        accounts,
        unusableInputs,
        savedHalts,
        failuresMax,
        lastPass,
        passes,
        next);
  }

  /** A calm node publishes many statuses between two passes. */
  public boolean isNewerThan(NodeStatus other) {
    return passes > other.passes || (passes == other.passes && at.isAfter(other.at));
  }

  public PhaseTimeline timeline(GatewayId gateway) {
    PhaseTimeline known = timelines.get(gateway);
    return known == null ? new PhaseTimeline(gateway, ImmutableList.of()) : known;
  }

  /** All gateways that this node or coordination knows. */
  public ImmutableSortedSet<GatewayId> gateways() {
    ImmutableSortedSet.Builder<GatewayId> gateways = ImmutableSortedSet.naturalOrder();
    self.cells().forEach(cell -> gateways.add(cell.gateway()));
    cluster.ifPresent(snapshot -> gateways.addAll(snapshot.gateways().keySet()));
    return gateways.build();
  }

  /** The gateway's cells: this node's as of the pass, the others from their last records. */
  NavigableMap<NodeId, NodeRecord.CellRecord> cells(GatewayId gateway) {
    NavigableMap<NodeId, NodeRecord.CellRecord> cells = new TreeMap<>();
    cluster
        .map(CoordinationSnapshot::nodes)
        .ifPresent(nodes ->
            nodes.forEach(
                (node, record) -> record.cell(gateway).ifPresent(cell -> cells.put(node, cell))));
    cells.remove(self.node());
    self.cell(gateway).ifPresent(cell -> cells.put(self.node(), cell));
    return cells;
  }

  /** Empty before the first snapshot of coordination. */
  public Optional<GatewayRecords> records(GatewayId gateway) {
    return cluster.map(snapshot -> snapshot.gateways().get(gateway));
  }

  /** As last read. */
  Optional<Custody> custody(GatewayId gateway) {
    return records(gateway).flatMap(records -> records.custody().value());
  }

  /**
   * Whether only an operator can replace the gateway's leader. Nodes may differ in the key, so
   * custody decides while there is one. The right of a single node is no such choice.
   */
  public boolean manualTakeover(GatewayId gateway) {
    boolean chosen = installation.hasManualTakeover(gateway);
    return custody(gateway)
        .map(custody -> custody.alone() && (chosen || !custody.node().equals(self.node())))
        .orElse(chosen);
  }

  /** The former leader that did not give up custody: the recorded node, if its epoch is another. */
  public Optional<NodeId> formerHolder(GatewayId gateway, Epoch epoch) {
    return custody(gateway).filter(custody -> !custody.epoch().equals(epoch)).map(Custody::node);
  }

  /** Whether coordination, as last read, records this cell's right to serve without a lease. */
  public boolean alone(NodeRecord.CellRecord cell) {
    return custody(cell.gateway())
        .filter(custody -> custody.alone() && custody.instance().equals(self.instance()))
        .filter(custody -> custody.epoch().equals(cell.epoch()))
        .isPresent();
  }

  /** Whether the cell serves only by that right, so that it could not log in again. */
  public boolean servesWithoutCoordination(NodeRecord.CellRecord cell) {
    return cell.phase() == Phase.SERVING
        && alone(cell)
        && (!connected || self.leaseRemaining().isEmpty());
  }
}
