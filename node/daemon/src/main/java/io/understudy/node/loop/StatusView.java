package io.understudy.node.loop;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.leadership.Lease;
import io.understudy.node.core.login.HeldSecrets;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.PeerAnswer;
import io.understudy.node.core.peers.PeerProbe;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.PeerWatch;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.rules.Routine;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes the published status from what the loop holds. Pure. */
final class StatusView {
  private StatusView() {}

  static NodeStatus of(
      String cluster,
      Observations seen,
      NodeState state,
      Routine routine,
      NodeRecord self,
      Map<GatewayId, String> loginProgress,
      ImmutableSet<NodeId> configuredPeers,
      ImmutableList<ServerView> servers,
      Installation installation,
      int failuresMax,
      Duration lastPass,
      long passes,
      Now now) {
    ImmutableMap<NodeId, PeerWatch> watches = routine.peers(now);
    ImmutableMap<NodeId, Duration> contacts = contacts(seen, routine, self, now);
    Optional<CoordinationSnapshot> records =
        seen.snapshot().map(_ -> withLeases(seen, routine, watches, self, now).withHeldBy(self));
    MonotonicTime confirmedAt =
        routine
            .lease()
            .filter(_ -> routine.upToDate())
            .map(Lease::lastSent)
            .orElse(seen.snapshotStartedAt());
    return new NodeStatus(
        now.wall(),
        cluster,
        self,
        seen.connected(),
        records,
        now.monotonic().since(Comparators.max(confirmedAt, seen.snapshotStartedAt())),
        contacts,
        records.map(all -> mayLeadIn(all, contacts, self)).orElse(ImmutableMap.of()),
        codeRequested(self),
        ImmutableMap.copyOf(loginProgress),
        peers(watches, now),
        configuredPeers,
        servers,
        installation,
        seen.accounts(),
        unusableInputs(seen, self, now),
        ImmutableSet.copyOf(
            Maps.filterValues(state.holdings(), held -> !held.recordedHalts().isEmpty()).keySet()),
        failuresMax,
        lastPass,
        passes,
        /* timelines= */ ImmutableMap.of());
  }

  /** A leader keeps its session with an outdated secret, but could not log in again. */
  private static ImmutableList<UnusableInput> unusableInputs(
      Observations seen, NodeRecord self, Now now) {
    ImmutableList.Builder<UnusableInput> all = ImmutableList.builder();
    all.addAll(seen.allUnusableInputs());
    for (NodeRecord.CellRecord cell : self.cells()) {
      if (cell.phase() == Phase.SERVING) {
        seen.snapshot()
            .map(snapshot -> snapshot.gateways().get(cell.gateway()))
            .flatMap(records ->
                seen.secrets()
                    .getOrDefault(cell.gateway(), HeldSecrets.NONE)
                    .outdated(records.ledger().value(), self.node(), now.wall()))
            .ifPresent(sentence -> all.add(new UnusableInput(cell.gateway(), sentence)));
      }
    }
    return all.build();
  }

  /** Those that were probed; before the first probe there is nothing to say. */
  private static ImmutableMap<NodeId, PeerView> peers(
      ImmutableMap<NodeId, PeerWatch> watches, Now now) {
    return ImmutableMap.copyOf(
        Maps.transformValues(
            Maps.filterValues(watches, PeerWatch::known), watch -> watch.view(now.wall())));
  }

  private static ImmutableMap<NodeId, Duration> contacts(
      Observations seen, Routine routine, NodeRecord self, Now now) {
    return ImmutableMap.copyOf(
        Maps.transformEntries(
            seen.contacts(),
            (node, contact) ->
                now.monotonic()
                    .since(
                        newerThanRecord(seen, routine, node, self)
                            .map(PeerProbe::sentAt)
                            .orElse(contact.seenAt()))));
  }

  /**
   * A calm node does not write its record, so its answers to probes show its lease. Only nodes of
   * one version are calm together.
   */
  private static Optional<PeerProbe> newerThanRecord(
      Observations seen, Routine routine, NodeId node, NodeRecord self) {
    Observations.Contact contact = seen.contacts().get(node);
    return routine
        .lastLeased(node)
        .filter(probe -> contact != null && probe.sentAt().isAfter(contact.seenAt()))
        .filter(probe -> probe.answer().orElseThrow().report().version().equals(self.version()));
  }

  /** The records with the leases that the nodes had at their last contact. */
  private static CoordinationSnapshot withLeases(
      Observations seen,
      Routine routine,
      ImmutableMap<NodeId, PeerWatch> watches,
      NodeRecord self,
      Now now) {
    CoordinationSnapshot snapshot = seen.snapshot().orElseThrow();
    Map<NodeId, NodeRecord> nodes =
        Maps.transformValues(
            snapshot.nodes(),
            record ->
                newerThanRecord(seen, routine, record.node(), self)
                    .map(probe ->
                        record.asOf(record.at(), lease(probe, watches.get(record.node()), now)))
                    .orElse(record));
    return new CoordinationSnapshot(ImmutableMap.copyOf(nodes), snapshot.gateways());
  }

  /**
   * Until a probe says otherwise, the node has gone on renewing: a short lease may end in between.
   */
  private static Optional<Duration> lease(PeerProbe probe, @Nullable PeerWatch watch, Now now) {
    boolean latest =
        watch != null
            && watch.answering()
            && watch.answeredAt().equals(Optional.of(probe.sentAt()));
    Duration renewed = latest ? now.monotonic().since(probe.sentAt()) : Duration.ZERO;
    return probe.answer().flatMap(PeerAnswer::leaseRemaining).map(renewed::plus);
  }

  /**
   * While the leader's lease runs no other node can lead: our own lease where we lead, else the
   * leader's word less the age of that word.
   */
  private static ImmutableMap<GatewayId, Duration> mayLeadIn(
      CoordinationSnapshot records, ImmutableMap<NodeId, Duration> contacts, NodeRecord self) {
    ImmutableMap.Builder<GatewayId, Duration> waits = ImmutableMap.builder();
    for (NodeRecord.CellRecord cell : self.cells()) {
      Optional.ofNullable(records.gateways().get(cell.gateway()))
          .flatMap(gateway -> gateway.election().elected())
          .map(records.nodes()::get)
          .flatMap(leader ->
              leader.node().equals(self.node())
                  ? self.leaseRemaining()
                  : leaseLeft(leader, contacts))
          .ifPresent(left -> waits.put(cell.gateway(), left));
    }
    return waits.buildOrThrow();
  }

  private static Optional<Duration> leaseLeft(
      NodeRecord leader, ImmutableMap<NodeId, Duration> contacts) {
    return Optional.ofNullable(contacts.get(leader.node()))
        .flatMap(age -> leader.leaseRemaining().map(left -> left.minus(age)))
        .filter(left -> !left.isNegative());
  }

  private static ImmutableMap<GatewayId, Boolean> codeRequested(NodeRecord self) {
    ImmutableMap.Builder<GatewayId, Boolean> waiting = ImmutableMap.builder();
    for (NodeRecord.CellRecord cell : self.cells()) {
      if (cell.reason().is(ReasonCode.CODE_AWAITED)) {
        waiting.put(cell.gateway(), true);
      }
    }
    return waiting.buildOrThrow();
  }
}
