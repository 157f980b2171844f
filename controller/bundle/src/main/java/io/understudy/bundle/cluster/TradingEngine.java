package io.understudy.bundle.cluster;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewayValues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The trading engine that follows the leader of a gateway. It has units, a compose file, or both.
 *
 * @param state folders, without a slash at the end; none lies within another
 * @param local paths, patterns of paths, and SERVICE:/PATH
 */
@Immutable
public record TradingEngine(
    String gateway,
    ImmutableList<String> units,
    Optional<String> compose,
    ImmutableList<String> state,
    ImmutableList<String> stateExcept,
    ImmutableList<String> local,
    ImmutableList<String> code,
    Duration stopTimeout,
    Duration copyTimeout,
    int stateMibMax) {

  static Optional<TradingEngine> of(String gateway, GatewayValues values) {
    return values
        .find(GatewayKeys.ENGINE_UNITS)
        .map(units ->
            new TradingEngine(
                gateway,
                units,
                values.find(GatewayKeys.ENGINE_COMPOSE),
                values.get(GatewayKeys.ENGINE_STATE),
                values.get(GatewayKeys.ENGINE_STATE_EXCEPT),
                values.get(GatewayKeys.ENGINE_LOCAL),
                values.get(GatewayKeys.ENGINE_CODE),
                values.get(GatewayKeys.ENGINE_STOP_TIMEOUT),
                values.get(GatewayKeys.ENGINE_COPY_TIMEOUT),
                values.get(GatewayKeys.ENGINE_STATE_MAX_MIB)));
  }

  /** The longest time by which it delays the stop of a daemon. */
  public Duration handoverMax() {
    return stopTimeout
        .plus(GatewayKeys.ENGINE_KILL_TIME)
        .plus(state.isEmpty() ? Duration.ZERO : copyTimeout);
  }

  /** Its units, and for each timer the service of the same name, which it usually starts. */
  public ImmutableSet<String> guardedUnits() {
    return units.stream()
        .flatMap(unit -> Stream.of(unit, unit.replaceFirst("\\.timer$", ".service")))
        .collect(ImmutableSet.toImmutableSet());
  }

  /** What the copier leaves out. The nearest answer wins, also within a folder of the state. */
  public ImmutableList<String> exclusions() {
    Stream<String> answered =
        Stream.concat(local.stream(), code.stream())
            .filter(place -> state.stream().anyMatch(folder -> place.startsWith(folder + "/")));
    return Stream.concat(stateExcept.stream(), answered).collect(ImmutableList.toImmutableList());
  }

  /** The patterns of {@code state-except} that can match nothing in its state. */
  ImmutableList<String> idleExclusions() {
    return stateExcept.stream()
        .filter(pattern -> state.stream().noneMatch(folder -> mayMatchIn(folder, pattern)))
        .collect(ImmutableList.toImmutableList());
  }

  /** As the copier reads patterns. They never match the folder itself, or one above it. */
  private static boolean mayMatchIn(String folder, String pattern) {
    if (!pattern.startsWith("/")) {
      return true;
    }
    List<String> names = Splitter.on('/').splitToList(folder);
    List<String> parts = Splitter.on('/').splitToList(pattern);
    for (int i = 0; i < Math.min(names.size(), parts.size()); i++) {
      if (parts.get(i).contains("**")) {
        return true;
      }
      String regex = parts.get(i).replaceAll("[.+]", "[$0]").replace('?', '.').replace("*", ".*");
      if (!names.get(i).matches(regex)) {
        return false;
      }
    }
    return parts.size() > names.size();
  }

  /** Holds all its processes if it has state. A dash would make one slice a part of another. */
  public String slice() {
    return "understudy_" + gateway.replace('-', '_') + ".slice";
  }

  /** Where the daemon asks root to copy the engine's state. */
  public String stateSocket() {
    return "/run/understudy-state-" + gateway + ".socket";
  }
}
