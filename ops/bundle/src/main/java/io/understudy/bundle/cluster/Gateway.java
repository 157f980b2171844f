package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Optional;

/**
 * One IBKR username, on every node.
 *
 * @param relayPort where trading clients connect to, on each node's tunnel address
 * @param programPort where the gateway program listens, on each node's loopback
 * @param secondFactor none where keys take the place of a login page
 * @param maintenanceRegion as the node's configuration takes it, {@code none} by default
 * @param maintenance further maintenance windows of IBKR
 */
@Immutable
public record Gateway(
    String name,
    Driver driver,
    Mode mode,
    int relayPort,
    int programPort,
    SecondFactor secondFactor,
    SessionPolicy competingSession,
    String maintenanceRegion,
    ImmutableList<Window> maintenance,
    Drill drill,
    Positions positions,
    Program program) {
  /** The default of IBKR's program. */
  public static final int PROGRAM_PORT_DEFAULT = 5000;

  /** Which program logs in. */
  public enum Driver {
    CLIENT_PORTAL,
    IB_GATEWAY,
    WEB_API
  }

  /** Which of IBKR's two worlds the username belongs to. */
  public enum Mode {
    LIVE,
    PAPER
  }

  /** How a login proves a second time who it is. */
  public enum SecondFactor {
    TOTP,
    PUSH,
    OPERATOR,
    NONE
  }

  /** What happens when another login uses the same username. */
  public enum SessionPolicy {
    RETAKE,
    YIELD
  }

  /**
   * A weekly time window.
   *
   * @param days {@code Mon} to {@code Sun}
   * @param from {@code HH:MM}
   * @param to {@code HH:MM}, on the next day when it is not after {@code from}
   * @param zone e.g. {@code America/New_York}
   */
  @Immutable
  public record Window(ImmutableList<String> days, String from, String to, String zone) {}

  /**
   * Settings for drills of this gateway.
   *
   * @param rto within which orders must pass again
   * @param timeout after which a drill has failed
   * @param marketHours when no drill begins
   */
  @Immutable
  public record Drill(Duration rto, Duration timeout, ImmutableList<Window> marketHours) {
    public static final Duration TIMEOUT_MIN = Duration.ofMinutes(2);
    public static final Duration TIMEOUT_MAX = Duration.ofHours(2);
    public static final Drill DEFAULT =
        new Drill(Duration.ofMinutes(2), Duration.ofMinutes(15), ImmutableList.of());
  }

  /**
   * What the trading engine expects to hold.
   *
   * @param source {@code none}, {@code json-file}, {@code csv-file} or {@code postgresql}
   * @param settings the keys that go with it, as the node's configuration takes them: {@code path},
   *     {@code url}, {@code query}
   * @param columns which column holds what, where it is not the daemon's default
   * @param tolerance how far a holding may differ, by instrument class or {@code default}
   */
  @Immutable
  public record Positions(
      String source,
      ImmutableMap<String, String> settings,
      ImmutableMap<String, String> columns,
      ImmutableMap<String, BigDecimal> tolerance) {
    /** With the daemon's defaults for the rest. */
    public Positions(String source, ImmutableMap<String, String> settings) {
      this(source, settings, ImmutableMap.of(), ImmutableMap.of());
    }
  }

  /** With that driver only. */
  public ClientPortal clientPortal() {
    return (ClientPortal) program;
  }

  /** IBKR's program on a node, or what takes its place, with the settings of its driver. */
  @Immutable
  public sealed interface Program {}

  /**
   * IBKR's Client Portal Gateway.
   *
   * @param program the directory that it was unpacked to
   * @param upstream IBKR, or the simulated one
   * @param browser {@code chromium} or {@code htmlunit}
   * @param preSubmitDelay e.g. {@code 5s}; empty for the node's default
   */
  @Immutable
  public record ClientPortal(
      String program, Optional<String> upstream, String browser, Optional<String> preSubmitDelay)
      implements Program {
    public static final String PROGRAM_DEFAULT = "/opt/clientportal.gw";
  }

  /**
   * IBKR's desktop program IB Gateway.
   *
   * @param program the directory that its installer has put it in
   * @param java that runs it; empty for the one that was installed with it
   * @param device the second factor to choose where the program offers several; empty for the
   *     node's default
   * @param readOnly whether the API refuses orders
   * @param restartTime of the daily restart; empty for the node's default
   * @param clock a web server whose time counts; empty for IBKR's
   */
  @Immutable
  public record IbGateway(
      String program,
      Optional<String> java,
      Optional<String> device,
      boolean readOnly,
      Optional<LocalTime> restartTime,
      Optional<String> clock)
      implements Program {
    public static final String PROGRAM_DEFAULT = "/opt/ibgateway";
  }

  /**
   * IBKR's Web API, which needs no program.
   *
   * @param upstream IBKR, or the simulated one
   * @param signQuery whether a signature covers the query of an address
   * @param clientToken whether trading programs must show a token
   * @param countOrders whether the daemon may read the list of orders
   */
  @Immutable
  public record WebApi(
      Optional<String> upstream, boolean signQuery, boolean clientToken, boolean countOrders)
      implements Program {}
}
