package io.understudy.node;

import io.understudy.node.config.GatewayConfig;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.clientportal.ClientPortalDriver;
import io.understudy.node.driver.clientportal.ClientPortalSettings;
import io.understudy.node.driver.clientportal.Turns;
import io.understudy.node.driver.ibgateway.IbGatewayDriver;
import io.understudy.node.driver.ibgateway.IbGatewaySettings;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.driver.webapi.WebApiDriver;
import io.understudy.node.driver.webapi.WebApiSettings;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.GatewayTraces;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.RelayTap;
import io.understudy.node.spi.RequestCounts;
import io.understudy.node.spi.TradingRelay;
import io.understudy.node.tls.Reloaded;
import io.understudy.node.tls.TlsMaterial;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * Chooses the driver of each gateway, and holds what the drivers of one node share. ARCHITECTURE.md
 * lists what else a new driver needs.
 */
final class GatewayDrivers {
  /** Trading programs that connect for each request count as present in between. */
  private static final Duration TRADERS_PAUSE = Duration.ofMinutes(1);

  private final Path state;
  private final Turns turns = new Turns();
  private final IbkrLimits limits;
  private final Map<GatewayId, OrderWatch> orders = new HashMap<>();

  /**
   * @param state the node's state directory; each driver keeps its files below it
   */
  GatewayDrivers(Path state) {
    this.state = state;
    this.limits = new IbkrLimits(state, InstantSource.system());
  }

  /** How to recognise the gateway's processes, for the undertaker. */
  GatewayTraces traces(GatewayConfig gateway) {
    return switch (gateway.driver()) {
      case CLIENT_PORTAL -> ClientPortalDriver.traces(ClientPortalSettings.of(gateway, state));
      case IB_GATEWAY -> IbGatewayDriver.traces(IbGatewaySettings.of(gateway, state));
      case WEB_API -> WebApiDriver.traces(WebApiSettings.of(gateway), state);
    };
  }

  /** How long a trading program that connects now must wait until IBKR would answer it. */
  Duration heldBack(GatewayConfig gateway) {
    return switch (gateway.driver()) {
      case CLIENT_PORTAL -> limits.untilFree();
      // The endpoint of the second one holds back single requests.
      case IB_GATEWAY, WEB_API -> Duration.ZERO;
    };
  }

  RequestCounts requests() {
    return limits.counts();
  }

  /** What reads along on the gateway's relay. */
  RelayTap tap(GatewayConfig gateway) {
    return switch (gateway.driver()) {
      case CLIENT_PORTAL, WEB_API -> RelayTap.NONE;
      case IB_GATEWAY -> orders(gateway);
    };
  }

  private OrderWatch orders(GatewayConfig gateway) {
    return orders.computeIfAbsent(gateway.id(), _ -> new OrderWatch());
  }

  /**
   * @param tls what the node shows to those who connect
   */
  GatewayDriver driver(
      GatewayConfig gateway, TradingRelay relay, LeaseGuard guard, Reloaded<TlsMaterial> tls) {
    return switch (gateway.driver()) {
      case CLIENT_PORTAL ->
          new ClientPortalDriver(
              ClientPortalSettings.of(gateway, state),
              InstantSource.system(),
              turns,
              limits,
              () -> relay.usedWithin(TRADERS_PAUSE));
      case IB_GATEWAY ->
          new IbGatewayDriver(
              IbGatewaySettings.of(gateway, state),
              InstantSource.system(),
              guard,
              limits,
              orders(gateway));
      case WEB_API ->
          new WebApiDriver(
              WebApiSettings.of(gateway),
              InstantSource.system(),
              limits,
              () -> relay.usedWithin(TRADERS_PAUSE),
              guard,
              relay::servingOpening,
              tls);
    };
  }
}
