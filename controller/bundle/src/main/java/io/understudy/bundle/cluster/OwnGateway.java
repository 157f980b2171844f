package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewayValues;
import java.util.Optional;

/**
 * The user's own IB Gateway, for the driver {@code external}: a service of a compose file, or
 * units. A second instance of the engine's agent runs it.
 *
 * @param port where the daemon reaches its API
 */
@Immutable
public record OwnGateway(
    String gateway,
    ImmutableList<String> units,
    Optional<String> compose,
    String service,
    int port,
    ImmutableList<String> composeVariables,
    ImmutableList<Integer> otherPorts) {
  /** Ends the name of its agent. No gateway's name has a dot. */
  public static final String SUFFIX = ".gateway";

  /** On which IB Gateway, TWS and the proxies of the usual images offer the API. */
  public static final ImmutableSet<Integer> API_PORTS =
      ImmutableSet.of(4000, 4001, 4002, 4003, 4004, 7496, 7497, 7498, 7499, 9000);

  public static final ImmutableSet<Integer> SCREENS = ImmutableSet.of(3389, 5800, 5900);

  static Optional<OwnGateway> of(String gateway, GatewayValues values) {
    return values
        .find(GatewayKeys.EXTERNAL_UNITS)
        .map(units ->
            new OwnGateway(
                gateway,
                units,
                values.find(GatewayKeys.EXTERNAL_COMPOSE),
                values.get(GatewayKeys.EXTERNAL_SERVICE),
                values.get(GatewayKeys.PROGRAM_PORT),
                values.get(GatewayKeys.EXTERNAL_COMPOSE_VARIABLES),
                values.find(GatewayKeys.EXTERNAL_OTHER_PORTS).orElse(ImmutableList.of())));
  }

  public String agent() {
    return gateway + SUFFIX;
  }

  /** Holds its container and no other one. The name of an interface has 15 characters at most. */
  public Optional<String> bridge() {
    return compose.map(_ -> "understudy" + port);
  }

  /**
   * Where its port is on that node. Docker's proxy would serve a port on loopback, and the firewall
   * could not tell for whom.
   */
  public String address(Host node) {
    return compose.isPresent() ? node.address() : "127.0.0.1";
  }
}
