package io.understudy.node.loop;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.net.HostAndPort;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.account.OrderIds;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.ports.CellSettings;
import java.time.Instant;
import java.util.Optional;

/**
 * What the status says of a node's files and drivers. No decision of the core depends on it.
 *
 * @param serverHosts the names of the coordination servers' hosts, by their address
 * @param certificateEnds when each certificate ends, by its name
 * @param unadopted the gateways whose containers are still their owner's
 * @param orderIds of the gateways with the TWS API
 * @param cells how this node runs each gateway
 */
@Immutable
public record Installation(
    ImmutableMap<String, String> serverHosts,
    ImmutableMap<String, Instant> certificateEnds,
    ImmutableSet<GatewayId> unadopted,
    ImmutableMap<GatewayId, OrderIds> orderIds,
    ImmutableMap<GatewayId, CellSettings> cells) {
  public Installation(
      ImmutableMap<String, String> serverHosts, ImmutableMap<String, Instant> certificateEnds) {
    this(serverHosts, certificateEnds, ImmutableSet.of(), ImmutableMap.of(), ImmutableMap.of());
  }

  /**
   * Whether the user's own tool runs the gateway, so that the node has no access to its windows.
   */
  public boolean isExternal(GatewayId gateway) {
    CellSettings cell = cells.get(gateway);
    return cell != null && cell.loginBudget().byTool();
  }

  boolean hasManualTakeover(GatewayId gateway) {
    CellSettings cell = cells.get(gateway);
    return cell != null && cell.manualTakeover();
  }

  /** Present during IBKR's maintenance. */
  public Optional<Instant> maintenanceEnd(GatewayId gateway, Instant now) {
    return Optional.ofNullable(cells.get(gateway))
        .flatMap(cell -> MaintenanceWindow.end(cell.maintenance(), now));
  }

  /** Empty if the configuration does not name it. */
  public String hostOf(ServerView server) {
    String name = serverHosts.get(HostAndPort.fromString(server.server()).getHost());
    return name == null ? "" : name;
  }
}
