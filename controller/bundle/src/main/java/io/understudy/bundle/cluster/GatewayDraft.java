package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.settings.Format;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.MaintenanceRegion;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import io.understudy.settings.gateway.SessionPolicy;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A gateway of a first cluster file.
 *
 * @param competingSession empty for the default
 * @param device the second factor to choose in IB Gateway; empty for the default
 * @param readOnly whether IB Gateway's API refuses orders
 * @param restartTime of IB Gateway's daily restart; empty for the default
 * @param programKeys further keys of the driver's section, each with its value as YAML
 * @param engine the compose file of the engine, if there is one
 * @param bridged whether containers reach the relay, over {@link #BRIDGE}
 */
@Immutable
public record GatewayDraft(
    String name,
    Driver driver,
    Mode mode,
    int relayPort,
    int programPort,
    SecondFactor secondFactor,
    Optional<SessionPolicy> competingSession,
    Optional<String> device,
    boolean readOnly,
    Optional<LocalTime> restartTime,
    ImmutableMap<String, String> programKeys,
    MaintenanceRegion region,
    Optional<String> engine,
    boolean bridged) {
  public static final String BRIDGE = "br-engine";

  private static final int RELAY_LIVE = 4001;
  private static final int RELAY_PAPER = 4002;

  /** With the usual ports. */
  public static GatewayDraft of(String name, Driver driver, Mode mode, SecondFactor secondFactor) {
    return new GatewayDraft(
        name,
        driver,
        mode,
        mode == Mode.PAPER ? RELAY_PAPER : RELAY_LIVE,
        GatewayKeys.PROGRAM_PORT.standard(),
        secondFactor,
        Optional.empty(),
        Optional.empty(),
        /* readOnly= */ false,
        Optional.empty(),
        driver == Driver.EXTERNAL
            ? ImmutableMap.of("compose", "/opt/gateway/compose.yaml", "service", "ib-gateway")
            : ImmutableMap.of(),
        MaintenanceRegion.NORTH_AMERICA,
        Optional.empty(),
        /* bridged= */ false);
  }

  public GatewayDraft withBridge() {
    return new GatewayDraft(
        name,
        driver,
        mode,
        relayPort,
        programPort,
        secondFactor,
        competingSession,
        device,
        readOnly,
        restartTime,
        programKeys,
        region,
        engine,
        /* bridged= */ true);
  }

  /** Whether each login needs a person. */
  boolean attended() {
    return driver != Driver.WEB_API
        && secondFactor != SecondFactor.TOTP
        && secondFactor != SecondFactor.NONE;
  }

  /** Its section of the file. */
  String text() {
    StringBuilder text = new StringBuilder();
    text.append(
        """
          %s:
            driver: %s
            mode: %s
            relay-port: %d
        """
            .formatted(name, Format.printConstant(driver), Format.printConstant(mode), relayPort));
    if (driver != Driver.WEB_API && driver != Driver.EXTERNAL) {
      text.append("    second-factor: %s\n".formatted(Format.printConstant(secondFactor)));
    }
    if (programPort != GatewayKeys.PROGRAM_PORT.standard()) {
      text.append("    program-port: %d\n".formatted(programPort));
    }
    competingSession.ifPresent(policy ->
        text.append("    competing-session: %s\n".formatted(Format.printConstant(policy))));
    List<String> keys = new ArrayList<>();
    device.ifPresent(chosen ->
        keys.add("device: \"%s\"".formatted(chosen.replace("\\", "\\\\").replace("\"", "\\\""))));
    if (readOnly) {
      keys.add("read-only: true");
    }
    restartTime.ifPresent(time -> keys.add("restart-time: \"%s\"".formatted(time)));
    programKeys.forEach((key, value) -> keys.add(key + ": " + value));
    if (driver == Driver.EXTERNAL && attended()) {
      keys.add("unattended: false  # each login needs a tap or a typed code");
    }
    if (!keys.isEmpty()) {
      text.append(driver == Driver.EXTERNAL ? "    external:\n" : "    ib-gateway:\n");
      keys.forEach(key -> text.append("      %s\n".formatted(key)));
    }
    if (bridged) {
      text.append("    container-network: %s\n".formatted(BRIDGE));
    }
    engine.ifPresent(file -> text.append("    engine:\n      compose: %s\n".formatted(file)));
    text.append(
        """
            on-halt: refuse-orders  # programs can still read, and book their fills
            maintenance-region: %s  # of your account: north-america, europe, asia-pacific or none
            positions:
              explained: open  # applies once there is a source; see docs/connect/positions.md
              on-difference: refuse-orders  # programs can still read, and correct their books
        """
            .formatted(Format.printConstant(region)));
    return text.toString();
  }
}
