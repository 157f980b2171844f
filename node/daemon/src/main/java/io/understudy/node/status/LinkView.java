package io.understudy.node.status;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.peers.PeerCondition;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Condition;
import io.understudy.v1.CoordinationServer;
import io.understudy.v1.Node;
import io.understudy.v1.PeerLink;
import java.util.Arrays;
import java.util.stream.Stream;

/** Shows operators the results of this node's probes. Pure. */
public final class LinkView {
  /** The kinds of history lines about a condition of a peer, and its end. */
  public static final ImmutableSet<String> KINDS =
      Arrays.stream(PeerCondition.Type.values())
          .flatMap(type -> Stream.of(type.text(), type.overText()))
          .collect(ImmutableSet.toImmutableSet());

  private LinkView() {}

  /** Adds the link to a node, and all of its possible conditions, if the node was probed. */
  static void add(Node.Builder node, NodeStatus status, NodeId id) {
    PeerView peer = status.peers().get(id);
    if (peer == null) {
      return;
    }
    node.setLink(link(peer));
    node.addConditions(reachable(peer));
    for (PeerCondition.Type type : PeerCondition.Type.values()) {
      node.addConditions(condition(peer, type));
    }
  }

  private static PeerLink link(PeerView peer) {
    PeerLink.Builder link =
        PeerLink.newBuilder()
            .setReachable(peer.reachable())
            .setSince(WireTimes.timestamp(peer.since()));
    peer.roundTrip().map(WireTimes::duration).ifPresent(link::setRoundTrip);
    peer.clockOffset().map(WireTimes::duration).ifPresent(link::setClockOffset);
    peer.handshakeAge().map(WireTimes::duration).ifPresent(link::setHandshakeAge);
    return link.build();
  }

  private static Condition reachable(PeerView peer) {
    return peer.reachable()
        ? ClusterView.met("Reachable", "ProbesAnswered", "its answers to probes arrive")
        : ClusterView.unmet("Reachable", "ProbesLost", "it does not answer probes");
  }

  private static Condition condition(PeerView peer, PeerCondition.Type type) {
    return peer.conditions().stream()
        .filter(condition -> condition.type() == type)
        .findFirst()
        .map(held -> ClusterView.met(type.text(), type.text(), held.sentence()))
        .orElseGet(
            () -> ClusterView.unmet(type.text(), "NotSeen", "nothing has been heard from it"));
  }

  static CoordinationServer server(NodeStatus status, ServerView server) {
    return CoordinationServer.newBuilder()
        .setServer(server.server())
        .setHost(status.installation().hostOf(server))
        .setUp(server.up())
        .setMode(server.mode())
        .build();
  }

  /** Removes the values that change with each probe. */
  static void withoutTimes(Node.Builder node) {
    if (node.hasLink()) {
      node.getLinkBuilder().clearRoundTrip().clearClockOffset().clearHandshakeAge();
    }
  }

  /** For each peer the present conditions, as written to the history. */
  public static String conditions(ImmutableMap<NodeId, PeerView> peers) {
    StringBuilder text = new StringBuilder();
    peers.forEach((node, peer) -> {
      text.append(node).append('=');
      peer.conditions().forEach(condition -> text.append(condition.type().text()).append(','));
    });
    return text.toString();
  }
}
