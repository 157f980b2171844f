package io.understudy.lab.hosts;

import io.understudy.lab.process.LabException;
import java.util.List;
import java.util.stream.IntStream;

/** An engine that the last release ran, through the upgrade to this version. */
final class UpgradedEngine {
  private static final String KEYS =
      "engine: {units: [counter.service, job.timer], state: [/opt/engine/state]}";

  private UpgradedEngine() {}

  static String declare(FirstDay day) {
    HostEngine engine = new HostEngine(day.scene().world());
    engine.put(UpgradedEngine.class, "counter/", "set-up.sh");
    engine.world().nodes().forEach(node -> node.shell("cd " + HostEngine.HOME + "; sh set-up.sh"));
    var _ =
        day.types(
            "sed -i '/^    driver:/a\\    %s' %s/cluster.yaml".formatted(KEYS, FirstDay.FOLDER));
    // The release's apply stops once, because the new leader's engine waits for the other node.
    var _ = day.terminal().typesAnyhow(FirstDay.LIMIT, FirstDayUse.APPLY);
    var _ = day.types(FirstDayUse.APPLY);
    DebianHost leader = day.settled();
    awaitCounting(engine, leader);
    // A release that moves the timers' stamps has now made up for the overdue job, as it should.
    engine.unset("jobs");
    return "it counts on " + leader.id();
  }

  /** A start on an older state would have logged a number again. */
  static String expectWhole(FirstDay day) {
    HostEngine engine = new HostEngine(day.scene().world());
    awaitCounting(engine, day.settled());
    List<Integer> logged =
        engine.world().nodes().stream()
            .flatMap(node -> numbers(engine, node).stream())
            .sorted()
            .toList();
    if (!logged.equals(IntStream.rangeClosed(1, logged.size()).boxed().toList())) {
      throw new LabException("The engine has lost state, for it counted " + logged);
    }
    expectNoJob(engine);
    return "the engine counted to %d, and no job ran again".formatted(logged.size());
  }

  static String crash(FirstDay day) {
    HostEngine engine = new HostEngine(day.scene().world());
    DebianHost from = day.settled();
    DebianHost to = engine.world().other(from);
    EngineCluster.await(
        "a standby that is in step",
        () ->
            day.curl(from, EngineCluster.page(from, "/metrics"))
                .output()
                .lines()
                .anyMatch(line -> line.matches("understudy_engine_standbys_in_step\\{.* 1(.0)?")));
    int known = numbers(engine, from).getLast();
    awaitCounting(engine, from);
    int before = numbers(engine, to).size();
    var _ = engine.world().plumbing("power_off", from.id());
    awaitCounting(engine, to);
    int resumed = numbers(engine, to).get(before);
    if (resumed < known) {
      throw new LabException(
          "The engine had counted to %d, and goes on at %d".formatted(known, resumed));
    }
    var _ = engine.world().plumbing("power_on", from.id());
    var _ = day.settled();
    expectNoJob(engine);
    return "it had counted to %d, and went on at %d without an operator"
        .formatted(numbers(engine, from).getLast(), resumed);
  }

  private static void expectNoJob(HostEngine engine) {
    for (DebianHost node : engine.world().nodes()) {
      if (!engine.get(node, "jobs").isEmpty()) {
        throw new LabException(node.id() + " ran the day's job again: " + engine.get(node, "jobs"));
      }
    }
  }

  /** For five seconds. */
  private static void awaitCounting(HostEngine engine, DebianHost node) {
    int before = numbers(engine, node).size();
    EngineCluster.await(
        "the engine on " + node.id(), () -> numbers(engine, node).size() >= before + 10);
  }

  private static List<Integer> numbers(HostEngine engine, DebianHost node) {
    return engine.get(node, "log").lines().map(Integer::valueOf).toList();
  }
}
