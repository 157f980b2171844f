package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.LabException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The stories of an engine that follows the leader. They have a cluster of their own, and end with
 * the first step that fails.
 */
final class EngineStory {
  private static final String FOLLOWS = "engine-follows";

  static final ImmutableList<HostStory> STEPS =
      ImmutableList.<HostStory>builder()
          .addAll(Stream.of(EngineKind.values()).flatMap(EngineStory::steps).toList())
          .addAll(EngineCrashes.STEPS)
          .addAll(EngineKeepsState.STEPS)
          .add(
              HostStory.vital(
                  EngineBench.NAME, "the figures of ops/bench --only engine", EngineBench::measure))
          .build();

  private EngineStory() {}

  static boolean isMeant(String name) {
    return name.startsWith("engine-");
  }

  static ImmutableList<HostStory> chosen(HostsWorld world, List<String> names) {
    for (String name : names) {
      if (STEPS.stream().noneMatch(step -> step.belongsTo(name))) {
        throw new LabException(name + " is not a step of an engine's story; see ops/lab stories");
      }
    }
    if (names.stream().map(name -> name.replaceFirst("/.*", "")).distinct().count() > 1) {
      throw new LabException("Each story of an engine needs a cluster of its own, so run it alone");
    }
    List<String> drivers =
        Stream.of(EngineKind.values())
            .filter(kind -> steps(kind).anyMatch(step -> names.stream().anyMatch(step::belongsTo)))
            .map(kind -> kind.driver)
            .toList();
    if (drivers.size() > 1) {
      throw new LabException(
          "Units and compose have different drivers, so run one after the other");
    }
    String driver = drivers.isEmpty() ? "web-api" : drivers.getFirst();
    if (world.built() && !EngineCluster.isUp(world, driver)) {
      throw new LabException("This story needs a cluster of its own; try: ops/lab down");
    }
    return Stream.concat(
            world.built() ? Stream.of() : building(driver),
            STEPS.stream().filter(step -> names.stream().anyMatch(step::belongsTo)))
        .collect(ImmutableList.toImmutableList());
  }

  private static Stream<HostStory> building(String driver) {
    return Stream.of(
        HostStory.vital(
            "bundles", "a cluster with " + driver, scene -> EngineCluster.bundles(scene, driver)),
        HostStory.vital("boot", "a Debian with systemd for each host", HostsSetup::boot),
        HostStory.vital("install", "each bundle's install.sh", EngineCluster::install),
        HostStory.vital("login", "one node serves, without an engine", EngineCluster::login));
  }

  private static Stream<HostStory> steps(EngineKind kind) {
    return Stream.of(
        step(
            kind,
            "visible",
            "one cluster apply adds it; status, doctor and Prometheus show it",
            EngineSights::visible),
        step(
            kind,
            "side-service",
            "a service fails for three minutes, and orders keep reaching the broker",
            EngineSideService::failsForMinutes),
        step(
            kind,
            "switchover",
            "no order is forgotten, and the day's job is not repeated",
            EngineFaults::switchover),
        step(
            kind,
            "power-cuts",
            "each host loses its power; none starts the engine when it boots",
            EngineFaults::powerCuts),
        step(kind, "daemon-killed", "it stops there, and starts here", EngineFaults::daemonKilled),
        step(kind, "daemon-frozen", "likewise", EngineFaults::daemonFrozen),
        step(
            kind,
            "stubborn",
            "it ignores SIGTERM and tries every relay address, in vain",
            EngineFaults::stubborn),
        step(
            kind,
            "old-copy",
            "a crash while no standby is in step: it waits for an operator",
            EngineFaults::oldCopy),
        step(
            kind,
            "disk-full",
            "the standby could not take over, a switchover fails, the engine goes on",
            EngineFaults::diskFull),
        step(kind, "drill", "a drill lasts until the engine is healthy", EngineSights::drill));
  }

  private static HostStory step(
      EngineKind kind, String name, String purpose, Function<EngineScene, String> telling) {
    return HostStory.vital(
        "%s/%s/%s".formatted(FOLLOWS, kind, name),
        purpose,
        scene -> {
          String note = telling.apply(EngineScene.with(kind, scene));
          scene.judge();
          return note;
        });
  }
}
