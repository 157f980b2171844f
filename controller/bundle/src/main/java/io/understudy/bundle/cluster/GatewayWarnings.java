package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewayValues;
import io.understudy.settings.gateway.Tool;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Values of a gateway that are allowed, but work only if the operator has prepared the nodes. */
final class GatewayWarnings {
  /** What systemd hides from the daemon, unless a drop-in of its unit shows it. */
  private static final Pattern HIDDEN =
      Pattern.compile("/(?:home|root|run/user|tmp|var/tmp)(?:/.*)?");

  /** The most with which a takeover was measured. */
  private static final int TESTED_MAX = 10;

  private GatewayWarnings() {}

  static Optional<String> ofCount(int gateways) {
    return gateways <= TESTED_MAX
        ? Optional.empty()
        : Optional.of(
            "gateways: %d are more than the %d that are supported, so a takeover may overload a node (divide them among several clusters)"
                .formatted(gateways, TESTED_MAX));
  }

  /** A sentence for each. */
  static ImmutableList<String> of(Gateway gateway, int nodes) {
    return Streams.concat(
            hiddenPaths(gateway),
            sharedAddress(gateway, nodes),
            attended(gateway, nodes),
            unknownTool(gateway),
            longLogin(gateway),
            idleExclusions(gateway))
        .collect(ImmutableList.toImmutableList());
  }

  private static Stream<String> attended(Gateway gateway, int nodes) {
    if (nodes == 1 || !gateway.attended() || gateway.manualTakeover()) {
      return Stream.empty();
    }
    return Stream.of(
        "gateways.%s: each login needs a person, so no standby takes over at night (%s; or set takeover: manual, so that a dead line costs no login)"
            .formatted(
                gateway.name(),
                gateway.own().isPresent()
                    ? "use a tool that types one-time codes, and remove external.unattended"
                    : "enrol one-time codes, and set second-factor: totp"));
  }

  /** Version 0.2.0 did not record the tool. */
  private static Stream<String> unknownTool(Gateway gateway) {
    GatewayValues values = gateway.values();
    if (gateway.own().isEmpty() || values.chosen(GatewayKeys.EXTERNAL_TOOL).isPresent()) {
      return Stream.empty();
    }
    return Stream.of(
        "gateways.%s.external.tool is not set, so a login is stopped after %d s, and a daily restart after %d s (set ibc, ibcontroller, ibg-controller or ibga for %d s, or else other)"
            .formatted(
                gateway.name(),
                values.get(GatewayKeys.LOGIN_TIMEOUT).toSeconds(),
                values.get(GatewayKeys.START_TIMEOUT).toSeconds(),
                Tool.IBC.login(values.get(GatewayKeys.EXTERNAL_UNATTENDED)).toSeconds()));
  }

  private static Stream<String> longLogin(Gateway gateway) {
    GatewayValues values = gateway.values();
    if (gateway.own().isEmpty()) {
      return Stream.empty();
    }
    Tool tool = values.get(GatewayKeys.EXTERNAL_TOOL);
    boolean unattended = values.get(GatewayKeys.EXTERNAL_UNATTENDED);
    return ImmutableMap.of(
            GatewayKeys.LOGIN_TIMEOUT, tool.login(unattended),
            GatewayKeys.START_TIMEOUT, tool.restart(unattended))
        .entrySet()
        .stream()
        .filter(safe -> values.get(safe.getKey()).compareTo(safe.getValue()) > 0)
        .map(safe ->
            "gateways.%s.%s: in more than %d s, your tool may submit a wrong password more often than the node counts, and IBKR may lock the user"
                .formatted(gateway.name(), safe.getKey().path(), safe.getValue().toSeconds()));
  }

  private static Stream<String> idleExclusions(Gateway gateway) {
    return gateway.engine().stream()
        .flatMap(engine -> engine.idleExclusions().stream())
        .map(pattern ->
            "gateways.%s.engine.state-except: %s lies in no folder of engine.state, so it excludes nothing (write the path on the host, not that in the container)"
                .formatted(gateway.name(), pattern));
  }

  private static Stream<String> hiddenPaths(Gateway gateway) {
    DriverNeeds needs = DriverNeeds.of(gateway);
    return Stream.of(
            Stream.of(needs.directory()),
            needs.programs().stream().map(DriverNeeds.Program::path),
            gateway.values().find(GatewayKeys.POSITIONS_PATH).stream())
        .flatMap(paths -> paths)
        .filter(path -> HIDDEN.matcher(path).matches())
        .map(path ->
            "gateways.%s: systemd hides %s from the daemon (move it to /srv)"
                .formatted(gateway.name(), path));
  }

  private static Stream<String> sharedAddress(Gateway gateway, int nodes) {
    return gateway.values().find(GatewayKeys.WEB_LOCAL_ADDRESS).stream()
        .filter(_ -> nodes > 1)
        .map(address ->
            "gateways.%s.%s: every node must have the address %s (or write one for each: {NODE: ADDRESS})"
                .formatted(gateway.name(), GatewayKeys.WEB_LOCAL_ADDRESS.path(), address));
  }
}
