package io.understudy.node.input;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.settings.gateway.GatewayKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.function.Predicate;

/**
 * Finds the relays' ports that another program uses. A relay may begin to listen only when its node
 * serves, so the login before that would be in vain.
 */
public final class RelayPorts {
  private RelayPorts() {}

  /**
   * One problem for each relay whose port is taken.
   *
   * @param own gateways whose relay listens in this process
   */
  public static ImmutableList<UnusableInput> taken(NodeConfig config, Predicate<GatewayId> own) {
    return config.gateways().values().stream()
        .filter(
            gateway -> !own.test(gateway.id()) && isTaken(gateway.get(GatewayKeys.RELAY_LISTEN)))
        // The relay may have opened it meanwhile.
        .filter(gateway -> !own.test(gateway.id()))
        .map(RelayPorts::problem)
        .collect(ImmutableList.toImmutableList());
  }

  private static UnusableInput problem(GatewayConfig gateway) {
    return new UnusableInput(
        gateway.id(),
        "the relay's port %s is in use by another program: end that program or choose another gateways.%s.%s"
            .formatted(
                gateway.get(GatewayKeys.RELAY_LISTEN),
                gateway.id(),
                gateway.dialect().name(GatewayKeys.RELAY_LISTEN)));
  }

  /** An address that this host does not have yet, because its tunnel is down, is not taken. */
  static boolean isTaken(HostAndPort address) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(address.getHost(), address.getPort()));
      return false;
    } catch (IOException e) {
      return String.valueOf(e.getMessage()).contains("in use");
    }
  }
}
