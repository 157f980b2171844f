package io.understudy.node.supervisor.played;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The owner's services, and the program {@code systemctl}. The order of a unit's timestamps is that
 * of systemd 257. Any thread.
 */
public final class PlayedSystemd {
  private enum State {
    STARTING("activating", "start-pre"),
    RUNNING("active", "running"),
    STOPPING("deactivating", "stop-sigterm"),
    STOPPED("inactive", "dead");

    final String active;
    final String sub;

    State(String active, String sub) {
      this.active = active;
      this.sub = sub;
    }
  }

  /** A {@code systemctl start} that has queued no job yet, so it ends with its process. */
  public final Hang startRequests = new Hang();

  /** A job that systemd has queued. It goes on without its caller, until a stop replaces it. */
  public final Hang startJobs = new Hang();

  private final UnitFolder units;
  private final Map<String, State> states = new ConcurrentHashMap<>();
  private final Set<String> survivors = ConcurrentHashMap.newKeySet();
  private final Set<String> stubborn = ConcurrentHashMap.newKeySet();
  private final Map<String, Map<String, Long>> moments = new ConcurrentHashMap<>();
  private final Map<String, String> failures = new ConcurrentHashMap<>();
  private final Map<String, String> required = new ConcurrentHashMap<>();
  private final Set<String> restarting = ConcurrentHashMap.newKeySet();
  private volatile String system = "running";
  private volatile boolean askedToStart;

  PlayedSystemd(UnitFolder units) {
    this.units = units;
  }

  /** Whether the service has processes. */
  public boolean runs(String unit) {
    return states.containsKey(unit);
  }

  /** Whether any start has reached systemd, even one that it has skipped. */
  public boolean wasAskedToStart() {
    return askedToStart;
  }

  /** Only SIGKILL ends it. */
  public void ignoreStop(String unit) {
    stubborn.add(unit);
  }

  /** As a process does that waits for a dead disk. */
  public void surviveKill(String unit) {
    survivors.add(unit);
  }

  public void endAtLast(String unit) {
    survivors.remove(unit);
    if (states.remove(unit) != null) {
      note(unit, "ExecMainExit", "InactiveEnter");
    }
    if (restarting.remove(unit)) {
      start(unit);
    }
  }

  /** Its program ends without a request, with that {@code Result}. */
  public void endByItself(String unit, String result) {
    note(unit, "ExecMainExit", "ActiveExit", "InactiveEnter");
    if (!result.equals("success")) {
      failures.put(unit, result);
    }
    states.remove(unit);
  }

  /**
   * A unit that it requires through another one crashes, and cannot start again. systemd passes
   * that restart on, so only its stop happens.
   */
  public void loseRequirement(String unit, String between, String requirement) {
    required.put(unit, between);
    required.put(between, requirement);
    endByItself(requirement, "signal");
    stop(unit);
    note(requirement, "InactiveExit", "InactiveEnter");
    failures.put(requirement, "exit-code");
  }

  /** As if it had ended that much earlier. */
  public void backdateEnd(String unit, Duration time) {
    moments
        .getOrDefault(unit, new HashMap<>())
        .computeIfPresent("InactiveEnter", (_, at) -> at - time.toNanos() / 1_000);
  }

  /** A unit that the bundle does not know has left its failure behind. */
  public void recover(String unit) {
    failures.remove(unit);
  }

  public void stop(String unit) {
    signal(unit, false);
  }

  /** The conditions count only for its second half. */
  public void restart(String unit) {
    stop(unit);
    if (runs(unit)) {
      restarting.add(unit);
    } else {
      start(unit);
    }
  }

  private void note(String unit, String... names) {
    for (String name : names) {
      Map<String, Long> known = moments.computeIfAbsent(unit, _ -> new ConcurrentHashMap<>());
      long last = known.values().stream().reduce(0L, Math::max);
      known.put(name, Math.max(last + 1, System.nanoTime() / 1_000));
    }
  }

  /** Queues a start, as the owner or a boot does. A unit whose condition fails is skipped. */
  public void start(String unit) {
    askedToStart = true;
    if (runs(unit)) {
      return;
    }
    note(unit, "Condition");
    String dropIn = unit + ".d/understudy.conf";
    boolean permitted =
        units.values(dropIn, "ConditionPathExists").stream()
                .map(path -> path.replace("%n", unit))
                .allMatch(path ->
                    path.startsWith("!") != Files.exists(Path.of(path.replaceFirst("^!", ""))))
            && units.values(dropIn, "ExecCondition").stream()
                .allMatch(line -> succeeds(line.replaceFirst("^\\+", "").replace("%n", unit)));
    if (permitted && states.putIfAbsent(unit, State.STARTING) == null) {
      failures.remove(unit);
      note(unit, "InactiveExit", "ActiveEnter");
      moments.getOrDefault(unit, new HashMap<>()).remove("ExecMainExit");
      if (startJobs.hasBegun()) {
        var _ = Thread.ofPlatform().daemon().start(() -> runStartJob(unit));
      } else {
        runStartJob(unit);
      }
    }
  }

  private static boolean succeeds(String line) {
    try {
      return PlayedFiles.start(new ProcessBuilder("sh", "-c", line)).onExit().join().exitValue()
          == 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void runStartJob(String unit) {
    startJobs.pass(() -> states.replace(unit, State.STARTING, State.RUNNING));
  }

  void beginBoot() {
    system = "starting";
  }

  public void beginShutdown() {
    system = "stopping";
  }

  int run(ProgramCall call) throws IOException {
    List<String> operands = call.operands(List.of("-p"));
    List<String> named = operands.subList(1, operands.size());
    switch (operands.getFirst()) {
      case "is-system-running" -> {
        call.print(system);
        return system.equals("running") ? 0 : 1;
      }
      case "show" -> show(call, named);
      case "start" ->
          startRequests.pass(
              () -> named.stream().filter(_ -> call.callerLives()).forEach(this::start));
      case "stop", "kill" -> named.forEach(unit -> signal(unit, call.has("--signal=KILL")));
      case "reset-failed" -> named.forEach(failures::remove);
      default -> throw call.notPlayed();
    }
    return 0;
  }

  private void signal(String unit, boolean kills) {
    restarting.remove(unit);
    if (states.get(unit) == State.RUNNING) {
      note(unit, "ActiveExit");
    }
    if (survivors.contains(unit) || (stubborn.contains(unit) && !kills)) {
      states.replace(unit, State.STOPPING);
    } else if (runs(unit)) {
      note(unit, "ExecMainExit", "InactiveEnter");
      states.remove(unit);
    }
  }

  private void show(ProgramCall call, List<String> named) throws IOException {
    List<String> blocks = new ArrayList<>();
    for (String unit : named) {
      ImmutableMap<String, String> properties = properties(unit);
      List<String> lines = new ArrayList<>();
      for (String name : Splitter.on(',').split(String.join(",", call.values("-p")))) {
        if (!properties.containsKey(name)) {
          throw call.notPlayed();
        }
        lines.add((call.has("--value") ? "" : name + "=") + properties.get(name));
      }
      blocks.add(String.join("\n", lines));
    }
    call.print(String.join("\n\n", blocks));
  }

  private ImmutableMap<String, String> properties(String unit) {
    State state = states.getOrDefault(unit, State.STOPPED);
    boolean failed = failures.containsKey(unit);
    Map<String, Long> known =
        runs(unit) || failed || units.keepsLoaded(unit)
            ? moments.getOrDefault(unit, Map.of())
            : Map.of();
    ImmutableMap.Builder<String, String> properties = ImmutableMap.builder();
    for (String name :
        List.of(
            "Condition",
            "InactiveExit",
            "ActiveEnter",
            "ActiveExit",
            "ExecMainExit",
            "InactiveEnter")) {
      properties.put(name + "TimestampMonotonic", known.getOrDefault(name, 0L).toString());
    }
    return properties
        .put("BindsTo", "")
        .put("Requires", required.getOrDefault(unit, "sysinit.target"))
        .put("Requisite", "")
        .put("PartOf", "")
        .put("RuntimeMaxUSec", "infinity")
        .put("Id", unit)
        .put("LoadState", "loaded")
        .put("ActiveState", failed ? "failed" : state.active)
        .put("SubState", failed ? "failed" : state.sub)
        .put("Result", failures.getOrDefault(unit, "success"))
        .put("Type", "simple")
        .put("Job", state == State.STARTING || state == State.STOPPING ? "4711" : "")
        .put("Restart", "no")
        .put("NRestarts", "0")
        .put("ExecMainStartTimestampMonotonic", "0")
        .buildOrThrow();
  }
}
