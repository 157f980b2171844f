package io.understudy.node.driver.relay;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.GatewayKeys;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The settings of a relay.
 *
 * @param listen where trading clients connect to
 * @param loopback whether they may also connect to that port on 127.0.0.1
 * @param target where the gateway program or its endpoint listens
 * @param peers the relays of the other nodes; empty if the configuration does not name them
 * @param explains whether the target itself tells clients that this node does not serve; the relay
 *     leads there, too, while no node is known to serve, and such a connection begins with an empty
 *     {@link ProxyHeader}
 * @param fenced whether an engine is declared; then no connection passes between nodes, because it
 *     may be that of an instance that has not ended yet
 * @param dialect the file that the operator edits, whose spelling messages use
 * @param seal the same function on all nodes, and unknown to other users of their hosts
 */
record RelaySettings(
    GatewayId gateway,
    HostAndPort listen,
    boolean loopback,
    HostAndPort target,
    ImmutableMap<NodeId, InetSocketAddress> peers,
    Limits limits,
    boolean explains,
    boolean fenced,
    Dialect dialect,
    ToLongFunction<String> seal) {
  static final String LOOPBACK = "127.0.0.1";

  static RelaySettings of(GatewayConfig gateway, int port, ToLongFunction<String> seal) {
    return new RelaySettings(
        gateway.id(),
        gateway.get(GatewayKeys.RELAY_LISTEN),
        gateway.get(GatewayKeys.RELAY_LOOPBACK),
        HostAndPort.fromParts(gateway.find(GatewayKeys.EXTERNAL_ADDRESS).orElse(LOOPBACK), port),
        gateway.get(GatewayKeys.RELAY_PEERS).entrySet().stream()
            .collect(
                ImmutableMap.toImmutableMap(
                    peer -> new NodeId(peer.getKey()),
                    peer ->
                        new InetSocketAddress(
                            InetAddresses.forString(peer.getValue().getHost()),
                            peer.getValue().getPort()))),
        Limits.of(gateway.relayPlaces()),
        !gateway.driver().speaksTws(),
        gateway.find(GatewayKeys.ENGINE_SOCKET).isPresent(),
        gateway.dialect(),
        seal);
  }

  /** Whether only another node's host has this address; nodes on one machine may share theirs. */
  boolean ofAnotherNode(InetAddress address) {
    String text = InetAddresses.toAddrString(address);
    return peerAt(address).isPresent() && !text.equals(LOOPBACK) && !text.equals(listen.getHost());
  }

  /** The other node that has this address. */
  Optional<NodeId> peerAt(InetAddress address) {
    return peers.entrySet().stream()
        .filter(peer -> peer.getValue().getAddress().equals(address))
        .map(Map.Entry::getKey)
        .findFirst();
  }
}
