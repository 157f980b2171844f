package io.understudy.node.loop;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.net.HostAndPort;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.account.OrderIds;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.peers.ServerView;
import java.time.Instant;

/**
 * What the status says of a node's files and drivers. No decision of the core depends on it.
 *
 * @param serverHosts the names of the coordination servers' hosts, by their address
 * @param certificateEnds when each certificate ends, by its name
 * @param unadopted the gateways whose containers are still their owner's
 * @param orderIds of the gateways with the TWS API
 */
@Immutable
public record Installation(
    ImmutableMap<String, String> serverHosts,
    ImmutableMap<String, Instant> certificateEnds,
    ImmutableSet<GatewayId> unadopted,
    ImmutableMap<GatewayId, OrderIds> orderIds) {
  public Installation(
      ImmutableMap<String, String> serverHosts, ImmutableMap<String, Instant> certificateEnds) {
    this(serverHosts, certificateEnds, ImmutableSet.of(), ImmutableMap.of());
  }

  /** Empty if the configuration does not name it. */
  public String hostOf(ServerView server) {
    String name = serverHosts.get(HostAndPort.fromString(server.server()).getHost());
    return name == null ? "" : name;
  }
}
