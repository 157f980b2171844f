package io.understudy.node.page;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.net.HostAndPort;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayView;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where the other nodes serve their pages. A node's record ends with its session, just when its
 * page is wanted, so the last address is kept. Pure.
 *
 * @param addresses as host:port
 */
@Immutable
record OtherPages(ImmutableSortedMap<NodeId, String> addresses) {
  static final OtherPages NONE = new OtherPages(ImmutableSortedMap.of());

  /** A node that has not named its page is taken to use this node's port, as all bundles do. */
  OtherPages after(NodeStatus status) {
    Map<NodeId, String> next = new TreeMap<>();
    for (NodeId peer : status.configuredPeers()) {
      serverHost(peer, status)
          .flatMap(host -> atOwnPort(host, status))
          .ifPresent(address -> next.put(peer, address));
    }
    addresses.forEach((node, address) -> {
      if (status.lastContact().containsKey(node) || status.configuredPeers().contains(node)) {
        next.put(node, address);
      }
    });
    for (NodeRecord record : GatewayView.nodes(status).values()) {
      record
          .pageAddress()
          .or(() -> atOwnPort(record.peerAddress().replaceFirst(":\\d+$", ""), status))
          .ifPresent(address -> next.put(record.node(), address));
    }
    next.remove(status.self().node());
    return new OtherPages(ImmutableSortedMap.copyOf(next));
  }

  /** All that a node knows of another one's address before it has read coordination. */
  private static Optional<String> serverHost(NodeId node, NodeStatus status) {
    return status.installation().serverHosts().entrySet().stream()
        .filter(server -> server.getValue().equals(node.value()))
        .map(server -> HostAndPort.fromHost(server.getKey()).toString())
        .findFirst();
  }

  private static Optional<String> atOwnPort(String host, NodeStatus status) {
    return status.self().pageAddress().map(own -> host + own.substring(own.lastIndexOf(':')));
  }
}
