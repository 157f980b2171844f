package io.understudy.bundle.cluster;

import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewaySection;
import io.understudy.settings.gateway.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the engines of a cluster. Each gateway has its own leader, so no unit, compose file or
 * folder may belong to two of them.
 */
final class EngineClaims {
  /** By unit or compose file, the engine or gateway that it belongs to. */
  private final Map<String, String> programs = new LinkedHashMap<>();

  private final Map<String, String> folders = new LinkedHashMap<>();

  void check(TradingEngine engine, GatewaySection section) {
    if (section.sound(GatewayKeys.ENGINE_UNITS, GatewayKeys.ENGINE_COMPOSE)
        && !section.around(GatewayKeys.ENGINE_UNITS).has("units")
        && engine.compose().isEmpty()) {
      section.reject(
          GatewayKeys.ENGINE_UNITS,
          "missing (expected: units like [engine.service], or compose with a compose file)");
    }
    String owner = "the engine of " + engine.gateway();
    engine.guardedUnits().forEach(unit -> claim(owner, section, GatewayKeys.ENGINE_UNITS, unit));
    engine
        .compose()
        .ifPresent(
            file -> claimFile(engine.gateway(), owner, section, GatewayKeys.ENGINE_COMPOSE, file));
    engine.state().forEach(folder -> claimFolder(engine, section, folder));
    refuseTwice(section, GatewayKeys.ENGINE_LOCAL, engine.local(), "engine.state", engine.state());
    refuseTwice(section, GatewayKeys.ENGINE_CODE, engine.code(), "engine.state", engine.state());
    refuseTwice(section, GatewayKeys.ENGINE_CODE, engine.code(), "engine.local", engine.local());
  }

  private static void refuseTwice(
      GatewaySection section, Key<?> key, List<String> places, String other, List<String> others) {
    places.stream()
        .filter(others::contains)
        .findFirst()
        .ifPresent(place ->
            section.reject(
                key,
                "%s is also in %s (give each place one answer)"
                    .formatted(EnginePlace.written(place), other)));
  }

  void check(OwnGateway own, GatewaySection section) {
    Key<?> units = GatewayKeys.EXTERNAL_UNITS;
    if (section.sound(units, GatewayKeys.EXTERNAL_COMPOSE)
        && own.units().isEmpty() == own.compose().isEmpty()) {
      section.reject(
          GatewayKeys.EXTERNAL_COMPOSE,
          "%s (expected: compose with a compose file, or units like [ibgateway.service])"
              .formatted(own.units().isEmpty() ? "missing" : "is set beside units"));
    }
    if (own.otherPorts().stream()
        .anyMatch(port ->
            OwnGateway.API_PORTS.contains(port)
                || port.equals(section.values().get(GatewayKeys.EXTERNAL_API_PORT)))) {
      section.reject(
          GatewayKeys.EXTERNAL_OTHER_PORTS,
          "has a port of the API, where orders would pass during a halt (remove it)");
    }
    String first = "COMPOSE_FILE=" + own.compose().orElse("") + ":";
    if (own.composeVariables().stream()
        .anyMatch(each -> each.startsWith("COMPOSE_FILE=") && !(each + ":").startsWith(first))) {
      section.reject(
          GatewayKeys.EXTERNAL_COMPOSE_VARIABLES,
          "names another project (begin COMPOSE_FILE with external.compose)");
    }
    String owner = "the gateway " + own.gateway();
    for (String unit : own.units()) {
      if (unit.endsWith(".timer")) {
        section.reject(units, unit + " would log in without the node (name only services)");
      }
      claim(owner, section, units, unit);
    }
    own.compose()
        .ifPresent(
            file -> claimFile(own.gateway(), owner, section, GatewayKeys.EXTERNAL_COMPOSE, file));
  }

  /** A gateway and its own engine may share a compose file. */
  private void claimFile(
      String gateway, String owner, GatewaySection section, Key<?> key, String file) {
    if (!("the engine of " + gateway).equals(programs.get(file))) {
      claim(owner, section, key, file);
    }
  }

  private void claim(String owner, GatewaySection section, Key<?> key, String program) {
    String other = programs.putIfAbsent(program, owner);
    if (other != null) {
      section.reject(key, "%s is already part of %s (name it once)".formatted(program, other));
    }
  }

  private void claimFolder(TradingEngine engine, GatewaySection section, String folder) {
    folders.entrySet().stream()
        .filter(other -> within(folder, other.getKey()) || within(other.getKey(), folder))
        .findFirst()
        .ifPresent(other ->
            section.reject(
                GatewayKeys.ENGINE_STATE,
                "%s overlaps %s of the engine of %s (name each folder once)"
                    .formatted(folder, other.getKey(), other.getValue())));
    folders.put(folder, engine.gateway());
  }

  private static boolean within(String inner, String outer) {
    return (inner + "/").startsWith(outer + "/");
  }
}
