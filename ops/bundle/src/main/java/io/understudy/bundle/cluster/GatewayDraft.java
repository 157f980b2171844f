package io.understudy.bundle.cluster;

import com.google.errorprone.annotations.Immutable;
import io.understudy.settings.Format;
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
 */
@Immutable
public record GatewayDraft(
    String name,
    Gateway.Driver driver,
    Gateway.Mode mode,
    int relayPort,
    int programPort,
    Gateway.SecondFactor secondFactor,
    Optional<Gateway.SessionPolicy> competingSession,
    Optional<String> device,
    boolean readOnly,
    Optional<LocalTime> restartTime) {
  private static final int RELAY_LIVE = 4001;
  private static final int RELAY_PAPER = 4002;
  private static final int PROGRAM_PORT_DEFAULT = 5000;

  /** With the usual ports. */
  public static GatewayDraft of(
      String name, Gateway.Driver driver, Gateway.Mode mode, Gateway.SecondFactor secondFactor) {
    return new GatewayDraft(
        name,
        driver,
        mode,
        mode == Gateway.Mode.PAPER ? RELAY_PAPER : RELAY_LIVE,
        PROGRAM_PORT_DEFAULT,
        secondFactor,
        Optional.empty(),
        Optional.empty(),
        /* readOnly= */ false,
        Optional.empty());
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
    if (driver != Gateway.Driver.WEB_API) {
      text.append("    second-factor: %s\n".formatted(Format.printConstant(secondFactor)));
    }
    if (programPort != PROGRAM_PORT_DEFAULT) {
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
    if (!keys.isEmpty()) {
      text.append("    ib-gateway: {%s}\n".formatted(String.join(", ", keys)));
    }
    return text.toString();
  }
}
