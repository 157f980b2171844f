package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.SecretFile;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.SecretSource;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SessionPolicy;
import io.understudy.settings.gateway.Takeover;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The driver's settings.
 *
 * @param gateway names the gateway in messages and directories
 * @param stateDirectory the node's own directory; the driver uses {@code ib-gateway/GATEWAY} below
 *     it
 * @param port of the program's API on this machine
 * @param readOnly whether the API refuses orders
 * @param restartTime of the daily restart, by the program's clock
 * @param declared the other values of the program's own settings
 * @param account that must be among those of the login; empty if any will do
 * @param device the second factor to choose where the program offers several; empty for the usual
 *     name of the configured kind
 * @param retakes whether a session that another login took is taken back, once
 * @param nodeAddresses by node, the address or host name from which IBKR sees it; may be empty
 * @param clock how this machine's clock is compared before a login; empty if it is not
 * @param dialect the file that the operator edits, whose spelling messages use
 */
public record IbGatewaySettings(
    GatewayId gateway,
    Path stateDirectory,
    Program program,
    int port,
    Mode mode,
    boolean readOnly,
    LocalTime restartTime,
    DeclaredSettings declared,
    Optional<String> account,
    SecondFactorKind secondFactor,
    Optional<String> device,
    boolean retakes,
    boolean manualTakeover,
    ImmutableMap<String, String> nodeAddresses,
    SecretSource username,
    SecretSource password,
    Optional<Clock> clock,
    Timings timings,
    Dialect dialect) {

  /** As configured; both secret files are read at each login. */
  public static IbGatewaySettings of(GatewayConfig gateway, Path stateDirectory) {
    return new IbGatewaySettings(
        gateway.id(),
        stateDirectory,
        new Program(
            gateway.path(GatewayKeys.IB_PROGRAM),
            gateway.findPath(GatewayKeys.IB_JAVA),
            gateway.get(GatewayKeys.IB_JAVA_OPTIONS),
            gateway.find(GatewayKeys.IB_TIME_ZONE),
            gateway.path(GatewayKeys.IB_DISPLAY),
            Optional.empty()),
        gateway.programPort(),
        gateway.get(GatewayKeys.MODE),
        gateway.get(GatewayKeys.IB_READ_ONLY),
        gateway.get(GatewayKeys.IB_RESTART_TIME),
        DeclaredSettings.of(gateway),
        gateway.find(GatewayKeys.IB_ACCOUNT),
        gateway.secondFactor(),
        gateway.find(GatewayKeys.IB_DEVICE),
        gateway.get(GatewayKeys.COMPETING_SESSION) == SessionPolicy.RETAKE,
        gateway.get(GatewayKeys.TAKEOVER) == Takeover.MANUAL,
        gateway.get(GatewayKeys.IB_NODE_ADDRESSES),
        () -> SecretFile.readUsername(gateway.path(GatewayKeys.USERNAME_FILE)),
        () -> SecretFile.read(gateway.path(GatewayKeys.PASSWORD_FILE)),
        Optional.of(
            new Clock(gateway.get(GatewayKeys.IB_CLOCK), gateway.get(GatewayKeys.CLOCK_SKEW_MAX))),
        new Timings(
            gateway.get(GatewayKeys.START_TIMEOUT),
            Duration.ofSeconds(5),
            gateway.get(GatewayKeys.FENCE_TIMEOUT),
            gateway.get(GatewayKeys.KILL_GRACE),
            Duration.ofSeconds(15),
            Duration.ofSeconds(45),
            Duration.ofSeconds(4),
            gateway.get(GatewayKeys.CODE_TIMEOUT),
            gateway.get(GatewayKeys.PUSH_TIMEOUT),
            gateway.get(GatewayKeys.LOGIN_TIMEOUT)),
        gateway.dialect());
  }

  /** Masks the username in the program's texts. */
  UnaryOperator<String> withoutUser() {
    try (Secret user = username.read()) {
      Pattern name =
          Pattern.compile(
              "(?<!\\w)" + Pattern.quote(user.reveal()) + "(?!\\w)", Pattern.CASE_INSENSITIVE);
      return text -> name.matcher(text).replaceAll("[user]");
    } catch (DriverException _) {
      // The status reports the file, and an operator must still be able to read the text.
      return UnaryOperator.identity();
    }
  }

  /**
   * The program, and what runs it.
   *
   * @param directory where IBKR's installer has put it
   * @param java empty for the one that was installed with it
   * @param javaOptions after those of the installation
   * @param zone of the program's clock; empty for the one that it has
   * @param display the X server without a screen
   * @param agent the jar of the agent; empty for the one that was installed with the daemon
   */
  public record Program(
      Path directory,
      Optional<Path> java,
      ImmutableList<String> javaOptions,
      Optional<ZoneId> zone,
      Path display,
      Optional<Path> agent) {}

  /**
   * IBKR's clock, which decides whether a one-time code is right.
   *
   * @param source answers requests with the time
   * @param skewMax no login with one-time codes is tried when the clocks differ more
   */
  public record Clock(URI source, Duration skewMax) {}

  /**
   * How long things may take.
   *
   * @param start from the start of the program until it shows its login form
   * @param call an answer of the agent or the API
   * @param fence all of one try to make the program harmless
   * @param terminateGrace between asking the program to end and killing it
   * @param reopen until a session that was lost is there again
   * @param answer until something conclusive follows a submission
   * @param port until a program whose API had our port before is told that port again
   * @param code how long the program can wait for a one-time code
   * @param push how long it can wait for the phone, or for a passkey
   * @param login the whole login
   */
  public record Timings(
      Duration start,
      Duration call,
      Duration fence,
      Duration terminateGrace,
      Duration reopen,
      Duration answer,
      Duration port,
      Duration code,
      Duration push,
      Duration login) {}

  /** What the list of second factors calls the configured one. */
  String deviceName() {
    return device.orElse(
        switch (secondFactor) {
          case PUSH -> "IB Key";
          case PASSKEY -> "Passkey";
          case TOTP, OPERATOR, NONE -> "Mobile Authenticator";
        });
  }
}
