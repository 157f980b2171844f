package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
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
    int port) {
  /** Ends the name of its agent. No gateway's name has a dot. */
  public static final String SUFFIX = ".gateway";

  static Optional<OwnGateway> of(String gateway, GatewayValues values) {
    return values
        .find(GatewayKeys.EXTERNAL_UNITS)
        .map(units ->
            new OwnGateway(
                gateway,
                units,
                values.find(GatewayKeys.EXTERNAL_COMPOSE),
                values.get(GatewayKeys.EXTERNAL_SERVICE),
                values.get(GatewayKeys.PROGRAM_PORT)));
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
