package io.understudy.node.driver.webapi;

import io.understudy.node.config.ConsumerKeyFiles;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.SecretFile;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.SecretSource;
import io.understudy.oauth.AccessKeys;
import io.understudy.settings.gateway.CountOrders;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.MaintenanceTimes;
import io.understudy.settings.gateway.Mode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Everything the driver is told.
 *
 * @param keys read at each login
 * @param port of the endpoint for trading programs, on this machine
 * @param upstream IBKR's address, without a path
 * @param signQuery whether a signature covers the query of an address, as RFC 5849 says
 * @param username for whom OAuth 2.0 asks for a session
 * @param publicAddress from which IBKR sees this machine; only OAuth 2.0 needs it
 * @param localAddress from which IBKR is called; empty for the usual one
 * @param countOrders whether a poll of the account reads the orders, too
 * @param dialect the file that the operator edits, whose spelling messages use
 */
public record WebApiSettings(
    GatewayId gateway,
    KeySource keys,
    int port,
    URI upstream,
    boolean signQuery,
    SecretSource username,
    Optional<String> publicAddress,
    Optional<String> localAddress,
    Mode mode,
    CountOrders countOrders,
    Timings timings,
    Dialect dialect) {

  /** Reads the keys as they are now. */
  @FunctionalInterface
  public interface KeySource {
    /**
     * Reads all of them.
     *
     * @throws DriverException permanent; names the file and the remedy
     */
    AccessKeys read() throws DriverException;
  }

  /**
   * How long things may take, and how often they are done.
   *
   * @param call one request
   * @param reopen until the brokerage session is up again
   * @param login from the token until the first brokerage session is up
   * @param resetZone in which IBKR has its nightly reset
   * @param ordersPause an empty list of orders counts after six of these
   */
  public record Timings(
      Duration call, Duration reopen, Duration login, ZoneId resetZone, Duration ordersPause) {}

  /** From the configuration. */
  public static WebApiSettings of(GatewayConfig gateway) {
    Path keys = gateway.path(GatewayKeys.WEB_KEYS);
    return new WebApiSettings(
        gateway.id(),
        () -> ConsumerKeyFiles.read(keys),
        gateway.programPort(),
        gateway.get(GatewayKeys.WEB_UPSTREAM),
        gateway.get(GatewayKeys.WEB_SIGN_QUERY),
        () -> SecretFile.readUsername(gateway.path(GatewayKeys.USERNAME_FILE)),
        gateway.find(GatewayKeys.WEB_PUBLIC_ADDRESS),
        gateway.find(GatewayKeys.WEB_LOCAL_ADDRESS),
        gateway.get(GatewayKeys.MODE),
        gateway.get(GatewayKeys.WEB_COUNT_ORDERS),
        new Timings(
            gateway.get(GatewayKeys.WEB_UPSTREAM_TIMEOUT),
            Duration.ofSeconds(15),
            gateway.get(GatewayKeys.VERIFY_TIMEOUT),
            MaintenanceTimes.zone(gateway.get(GatewayKeys.MAINTENANCE_REGION)),
            gateway.get(GatewayKeys.WEB_ORDERS_PAUSE)),
        gateway.dialect());
  }
}
