package io.understudy.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.core.account.OrderIdEvent;
import io.understudy.node.core.account.OrderIds;
import io.understudy.node.core.gateway.RequestCount;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.clientportal.ClientPortalDriver;
import io.understudy.node.driver.clientportal.ClientPortalSettings;
import io.understudy.node.driver.clientportal.Turns;
import io.understudy.node.driver.endpoint.Endpoint;
import io.understudy.node.driver.endpoint.EndpointSettings;
import io.understudy.node.driver.endpoint.Endpoints;
import io.understudy.node.driver.external.ExternalDriver;
import io.understudy.node.driver.external.ExternalSettings;
import io.understudy.node.driver.ibgateway.IbGatewayDriver;
import io.understudy.node.driver.ibgateway.IbGatewaySettings;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.twsapi.AdmissionWatch;
import io.understudy.node.driver.twsapi.BacklogMemory;
import io.understudy.node.driver.twsapi.OrderIdKeeper;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.driver.twsapi.RequestAllowance;
import io.understudy.node.driver.twsapi.TwsGateway;
import io.understudy.node.driver.twsapi.TwsTap;
import io.understudy.node.driver.webapi.WebApiDriver;
import io.understudy.node.driver.webapi.WebApiSettings;
import io.understudy.node.spi.ChoiceStore;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.GatewayTraces;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.OrderIdStore;
import io.understudy.node.spi.RelayTap;
import io.understudy.node.spi.RelayedOrderStore;
import io.understudy.node.spi.TradingRelay;
import io.understudy.node.tls.Reloaded;
import io.understudy.node.tls.TlsMaterial;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Takeover;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Chooses the driver of each gateway, and holds what the drivers of one node share. ARCHITECTURE.md
 * lists what else a new driver needs.
 */
final class GatewayDrivers implements AutoCloseable {
  private final Path state;
  private final Turns turns = new Turns();
  private final IbkrLimits limits;
  private final Endpoints endpoints;
  private final Map<GatewayId, Endpoint> endpointOf = new HashMap<>();
  private final Map<GatewayId, OrderWatch> orders = new HashMap<>();
  private final Map<GatewayId, OrderIdKeeper> orderIds = new HashMap<>();
  private final Map<GatewayId, RequestAllowance> allowances = new HashMap<>();
  private final Map<GatewayId, AdmissionWatch> admissions = new HashMap<>();
  private final BacklogMemory backlogs = new BacklogMemory();
  private final Map<GatewayId, Path> unadopted = new ConcurrentHashMap<>();

  /**
   * @param state the node's state directory; each driver keeps its files below it
   * @param leads whether this node leads a gateway under a running lease
   */
  GatewayDrivers(Path state, Predicate<GatewayId> leads) {
    this.state = state;
    this.limits = new IbkrLimits(state, InstantSource.system(), leads);
    this.endpoints = new Endpoints(limits);
  }

  /** How to recognise the gateway's processes, for the undertaker. */
  GatewayTraces traces(GatewayConfig gateway) {
    return switch (gateway.driver()) {
      case CLIENT_PORTAL -> ClientPortalDriver.traces(ClientPortalSettings.of(gateway, state));
      case IB_GATEWAY -> IbGatewayDriver.traces(IbGatewaySettings.of(gateway, state));
      case WEB_API -> WebApiDriver.traces(WebApiSettings.of(gateway), state);
      case EXTERNAL -> ExternalDriver.traces(ExternalSettings.of(gateway), state);
    };
  }

  /** Opens the endpoint of a REST driver, before its relay and its driver are made. */
  void openEndpoint(
      GatewayConfig gateway, Endpoint.Gate gate, ChoiceStore choices, RelayedOrderStore relayed)
      throws DriverException {
    if (gateway.driver().speaksTws()) {
      return;
    }
    EndpointSettings settings = EndpointSettings.of(gateway);
    Endpoint endpoint = endpoints.endpoint(settings, gate, choices);
    endpoint.sessions().relayed().keepIn(relayed);
    endpointOf.put(gateway.id(), endpoint);
    try {
      endpoint.listen();
    } catch (DriverException e) {
      // A configured port that is taken must not stop other gateways. The driver tries again at
      // each start, and reports it.
      if (settings.port().isEmpty()) {
        throw e;
      }
    }
  }

  /** The port to which the gateway's relay leads. */
  int relayTarget(GatewayConfig gateway) {
    return switch (gateway.driver()) {
      case CLIENT_PORTAL -> endpoint(gateway).address().orElseThrow().getPort();
      case IB_GATEWAY, WEB_API, EXTERNAL -> gateway.programPort();
    };
  }

  ImmutableList<RequestCount> requests() {
    return limits.counts();
  }

  private Endpoint endpoint(GatewayConfig gateway) {
    return Objects.requireNonNull(endpointOf.get(gateway.id()));
  }

  /** What follows the clients of the gateway's relay. */
  RelayTap tap(GatewayConfig gateway, OrderIdStore store, LeaseGuard guard, OrderHold hold) {
    return switch (gateway.driver()) {
      case CLIENT_PORTAL, WEB_API -> RelayTap.NONE;
      case IB_GATEWAY, EXTERNAL ->
          new TwsTap(
              orders(gateway),
              orderIds.computeIfAbsent(
                  gateway.id(),
                  id ->
                      new OrderIdKeeper(
                          id,
                          store,
                          () -> guard.alone(id),
                          gateway.get(GatewayKeys.TAKEOVER) == Takeover.MANUAL)),
              () -> guard.refusesOrders(gateway.id()),
              hold,
              allowance(gateway),
              backlogs,
              admissions(gateway));
    };
  }

  /** For the gateways whose clients have order ids. */
  ImmutableMap<GatewayId, ToLongFunction<OrderIdEvent>> orderIdEvents() {
    return ImmutableMap.copyOf(
        Maps.<GatewayId, OrderIdKeeper, ToLongFunction<OrderIdEvent>>transformValues(
            orderIds, keeper -> keeper::counted));
  }

  ImmutableMap<GatewayId, OrderIds> orderIds() {
    return ImmutableMap.copyOf(Maps.transformValues(orderIds, OrderIdKeeper::ids));
  }

  /** That state never returns, so the disk is read only while it lasts. */
  ImmutableSet<GatewayId> unadopted() {
    unadopted.values().removeIf(Files::notExists);
    return ImmutableSet.copyOf(unadopted.keySet());
  }

  private OrderWatch orders(GatewayConfig gateway) {
    return orders.computeIfAbsent(gateway.id(), _ -> new OrderWatch());
  }

  private RequestAllowance allowance(GatewayConfig gateway) {
    return allowances.computeIfAbsent(
        gateway.id(),
        _ -> new RequestAllowance(gateway.get(GatewayKeys.RELAY_REQUESTS_PER_SECOND)));
  }

  private AdmissionWatch admissions(GatewayConfig gateway) {
    return admissions.computeIfAbsent(gateway.id(), _ -> new AdmissionWatch());
  }

  private TwsGateway counted(GatewayConfig gateway, TwsGateway driver) {
    driver.countRequestsIn(allowance(gateway));
    driver.watchAdmissionsWith(admissions(gateway));
    return driver;
  }

  /**
   * @param tls what the node shows to those who connect
   */
  GatewayDriver driver(
      GatewayConfig gateway, LeaseGuard guard, Reloaded<TlsMaterial> tls, TradingRelay relay) {
    return switch (gateway.driver()) {
      case CLIENT_PORTAL ->
          new ClientPortalDriver(
              ClientPortalSettings.of(gateway, state),
              InstantSource.system(),
              turns,
              limits,
              endpoint(gateway));
      case IB_GATEWAY ->
          counted(
              gateway,
              new IbGatewayDriver(
                  IbGatewaySettings.of(gateway, state),
                  InstantSource.system(),
                  guard,
                  limits,
                  orders(gateway)));
      case WEB_API ->
          new WebApiDriver(
              WebApiSettings.of(gateway),
              InstantSource.system(),
              limits,
              guard,
              endpoint(gateway),
              tls);
      case EXTERNAL -> {
        unadopted.put(gateway.id(), gateway.unadopted());
        yield counted(
            gateway,
            new ExternalDriver(ExternalSettings.of(gateway), guard, limits, orders(gateway))
                .lendingPortOf(relay));
      }
    };
  }

  /** After the drivers. */
  @Override
  public void close() {
    endpoints.close();
    orderIds.values().forEach(OrderIdKeeper::close);
  }
}
