package io.understudy.node.loop;

import com.google.common.collect.Comparators;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.peers.PeerView;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The other node that may serve a gateway without a lease, as this node perceives it. Its silence
 * does not mean that it has stopped, and only an operator can replace it. Pure.
 *
 * @param registered as last read
 * @param answers whether it answers this node's probes
 * @param acts whether its last answer says that it leads
 * @param unheardFor since its last record or answer; empty if this run has had neither
 */
@Immutable
public record Holder(
    NodeId node, boolean registered, boolean answers, boolean acts, Optional<Duration> unheardFor) {
  /** Longer than the time between two renewals, whatever the session timeout. */
  public static final Duration SILENCE_MAX = Duration.ofSeconds(6);

  /** Empty once a forced takeover has begun. */
  public static Optional<Holder> of(NodeStatus status, GatewayId gateway) {
    return status
        .custody(gateway)
        .filter(Custody::alone)
        .map(Custody::node)
        .filter(node -> !node.equals(status.self().node()))
        .filter(node ->
            status.cells(gateway).entrySet().stream()
                .noneMatch(
                    cell -> !cell.getKey().equals(node) && cell.getValue().phase().entitled()))
        .map(node -> of(status, gateway, node));
  }

  private static Holder of(NodeStatus status, GatewayId gateway, NodeId node) {
    Optional<PeerView> link = Optional.ofNullable(status.peers().get(node));
    // A contact needs a lease, so the answers of a holder without one do not count there.
    Optional<Duration> unheardFor =
        Stream.concat(
                Stream.ofNullable(status.lastContact().get(node)),
                link.map(peer -> unanswered(peer, status)).stream())
            .reduce(Comparators::min);
    return new Holder(
        node,
        status.cells(gateway).containsKey(node),
        link.filter(PeerView::reachable).isPresent(),
        link.stream()
            .flatMap(peer -> peer.gateways().stream())
            .anyMatch(sight -> sight.gateway().equals(gateway) && sight.acts()),
        unheardFor);
  }

  private static Duration unanswered(PeerView peer, NodeStatus status) {
    return peer.reachable() ? Duration.ZERO : Duration.between(peer.since(), status.at()).abs();
  }

  /** Whether it gives no sign of life, neither through coordination nor directly. */
  public boolean silent() {
    return !answers
        && (!registered || unheardFor.filter(time -> time.compareTo(SILENCE_MAX) <= 0).isEmpty());
  }

  /** Whether no record says what it does now. */
  public boolean unseen() {
    return !registered || silent();
  }
}
