package io.understudy.node.driver.endpoint;

import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.SecretFile;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.SecretSource;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import java.util.Optional;

/**
 * The settings of an endpoint.
 *
 * @param port on loopback; empty for any free one
 * @param token that trading programs must show; empty if they need none
 * @param ordersOnce whether an order that is sent again is placed once
 * @param places how many connections the relay admits
 */
public record EndpointSettings(
    GatewayId gateway,
    Optional<Port> port,
    Optional<SecretSource> token,
    boolean ordersOnce,
    int places) {

  /**
   * A configured port.
   *
   * @param key its name in the file that the operator edits
   */
  public record Port(int number, String key) {}

  /** From the configuration of a REST driver. The port of client-portal belongs to its program. */
  public static EndpointSettings of(GatewayConfig gateway) {
    boolean webApi = gateway.driver() == Driver.WEB_API;
    return new EndpointSettings(
        gateway.id(),
        webApi
            ? Optional.of(
                new Port(gateway.programPort(), gateway.dialect().name(GatewayKeys.WEB_PORT)))
            : Optional.empty(),
        gateway
            .findPath(
                webApi ? GatewayKeys.WEB_CLIENT_TOKEN_FILE : GatewayKeys.PORTAL_CLIENT_TOKEN_FILE)
            .map(file -> () -> SecretFile.read(file)),
        webApi || gateway.get(GatewayKeys.PORTAL_ORDERS_ONCE),
        gateway.relayPlaces());
  }
}
