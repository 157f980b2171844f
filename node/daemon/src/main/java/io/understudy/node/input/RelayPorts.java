package io.understudy.node.input;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.program.LocalPort;
import io.understudy.settings.gateway.GatewayKeys;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.Optional;
import java.util.function.BooleanSupplier;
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
        .flatMap(gateway -> taken(gateway, () -> own.test(gateway.id())).stream())
        .collect(ImmutableList.toImmutableList());
  }

  static Optional<UnusableInput> taken(GatewayConfig gateway, BooleanSupplier own) {
    // Asked twice, because the relay may open it meanwhile.
    return !Files.exists(gateway.unadopted())
            && !own.getAsBoolean()
            && isTaken(gateway.get(GatewayKeys.RELAY_LISTEN))
            && !own.getAsBoolean()
        ? Optional.of(problem(gateway))
        : Optional.empty();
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

  static boolean isTaken(HostAndPort address) {
    return LocalPort.isTaken(new InetSocketAddress(address.getHost(), address.getPort()));
  }
}
