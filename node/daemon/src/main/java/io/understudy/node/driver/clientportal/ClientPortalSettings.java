package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.understudy.node.config.Browser;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.ProgramCertificate;
import io.understudy.node.config.SecretFile;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.SecretSource;
import io.understudy.settings.gateway.CountOrders;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.PageElement;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of one driver.
 *
 * @param gateway names the gateway in messages and directories
 * @param stateDirectory the node's own directory; the driver uses {@code client-portal/GATEWAY}
 *     below it
 * @param port where the gateway program listens
 * @param certificate what the program and the endpoint show to their clients; empty: one that the
 *     driver makes
 * @param mode live or paper, as chosen on the login page and checked against the account
 * @param clockSkewMax no login with one-time codes is tried when IBKR's clock differs more
 * @param countOrders whether a poll of the account reads the orders too
 * @param selectors replaces the known selectors of an element of the login page
 * @param dialect the file that the operator edits, whose spelling messages use
 */
public record ClientPortalSettings(
    GatewayId gateway,
    Path stateDirectory,
    Program program,
    int port,
    Optional<ProgramCertificate> certificate,
    Upstream upstream,
    Mode mode,
    SecondFactorKind secondFactor,
    Duration clockSkewMax,
    SecretSource username,
    SecretSource password,
    Browser browser,
    CountOrders countOrders,
    ImmutableMap<PageElement, ImmutableList<String>> selectors,
    Timings timings,
    Dialect dialect) {

  public ClientPortalSettings {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("port: " + port + " (expected: 1 to 65535)");
    }
  }

  /** From the configuration; both secret files are read at each login. */
  public static ClientPortalSettings of(GatewayConfig gateway, Path stateDirectory) {
    URI upstream = gateway.get(GatewayKeys.PORTAL_UPSTREAM);
    return new ClientPortalSettings(
        gateway.id(),
        stateDirectory,
        new Program(
            gateway.path(GatewayKeys.PORTAL_PROGRAM),
            gateway.path(GatewayKeys.PORTAL_JAVA),
            gateway.get(GatewayKeys.PORTAL_JAVA_OPTIONS)),
        gateway.programPort(),
        gateway.certificate(GatewayKeys.PORTAL_CERTIFICATE, GatewayKeys.PORTAL_KEY),
        new Upstream(
            upstream.toString(),
            "https".equals(upstream.getScheme()),
            gateway.get(GatewayKeys.PORTAL_AUTH_DELAY)),
        gateway.get(GatewayKeys.MODE),
        gateway.secondFactor(),
        gateway.get(GatewayKeys.CLOCK_SKEW_MAX),
        () -> SecretFile.readUsername(gateway.path(GatewayKeys.USERNAME_FILE)),
        () -> SecretFile.read(gateway.path(GatewayKeys.PASSWORD_FILE)),
        new Browser(
            gateway.get(GatewayKeys.BROWSER_ENGINE),
            gateway.path(GatewayKeys.BROWSER_BINARY),
            gateway.path(GatewayKeys.BROWSER_DRIVER),
            gateway.get(GatewayKeys.BROWSER_KEEP_READY)),
        gateway.get(GatewayKeys.PORTAL_COUNT_ORDERS),
        ImmutableMap.copyOf(Maps.transformValues(GatewayKeys.SELECTORS, gateway::get)),
        Timings.of(gateway),
        gateway.dialect());
  }

  /** Where an element is looked for: CSS, tried in this order; the first visible one counts. */
  public ImmutableList<String> selectors(PageElement element) {
    return selectors.getOrDefault(element, element.selectors());
  }

  /**
   * The gateway program and the Java that runs it.
   *
   * @param directory as unpacked from IBKR's archive: holds dist, build and root
   */
  public record Program(Path directory, Path java, ImmutableList<String> javaOptions) {}

  /**
   * What the gateway talks to.
   *
   * @param host with scheme, without a path
   * @param authDelay how long the gateway waits between a login and its brokerage init
   */
  public record Upstream(String host, boolean tls, Duration authDelay) {}

  /**
   * How long things may take, and how often they are done.
   *
   * @param start from the start of the program until it answers
   * @param localCall a call that the gateway answers by itself
   * @param call a call that goes to IBKR
   * @param tickleEvery how often the session is kept alive
   * @param validateEvery how often the single sign-on is kept alive; IBKR allows it once a minute
   * @param ordersPause an empty list of orders counts after six of these
   * @param logoutCall the call that ends the brokerage session
   * @param terminateGrace between asking the program to end and killing it
   * @param reopen until the brokerage session is up again
   * @param page until the login page shows its form
   * @param preSubmit between filling in the form and its submission; too early is refused as if the
   *     password were wrong
   * @param answer until something conclusive follows a submission
   * @param code how long the page can wait for a one-time code
   * @param push how long the page can wait for the phone
   * @param login the whole login, from opening the page to the last answer
   */
  public record Timings(
      Duration start,
      Duration localCall,
      Duration call,
      Duration tickleEvery,
      Duration validateEvery,
      Duration ordersPause,
      Duration logoutCall,
      Duration terminateGrace,
      Duration reopen,
      Duration page,
      Duration preSubmit,
      Duration answer,
      Duration code,
      Duration push,
      Duration login) {

    /** From the configuration; the other values follow the gateway's reference. */
    static Timings of(GatewayConfig gateway) {
      return new Timings(
          gateway.get(GatewayKeys.START_TIMEOUT),
          gateway.get(GatewayKeys.PORTAL_CALL_TIMEOUT),
          gateway.get(GatewayKeys.PORTAL_UPSTREAM_TIMEOUT),
          Duration.ofSeconds(30),
          Duration.ofMinutes(3),
          gateway.get(GatewayKeys.PORTAL_ORDERS_PAUSE),
          Duration.ofSeconds(3),
          gateway.get(GatewayKeys.KILL_GRACE),
          Duration.ofSeconds(15),
          gateway.get(GatewayKeys.PORTAL_PAGE_TIMEOUT),
          gateway.get(GatewayKeys.PORTAL_PRE_SUBMIT_DELAY),
          Duration.ofSeconds(30),
          gateway.get(GatewayKeys.CODE_TIMEOUT),
          gateway.get(GatewayKeys.PUSH_TIMEOUT),
          gateway.get(GatewayKeys.LOGIN_TIMEOUT));
    }
  }
}
