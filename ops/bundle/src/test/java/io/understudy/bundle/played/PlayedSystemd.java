package io.understudy.bundle.played;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The owner's services, and the program {@code systemctl}. Any thread. */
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
    states.remove(unit);
  }

  /** Queues a start, as the owner or a boot does. A unit whose condition fails is skipped. */
  public void start(String unit) {
    askedToStart = true;
    boolean permitted =
        units.values(unit + ".d/understudy.conf", "ConditionPathExists").stream()
            .allMatch(path -> Files.exists(Path.of(path)));
    if (permitted && states.putIfAbsent(unit, State.STARTING) == null) {
      if (startJobs.hasBegun()) {
        var _ = Thread.ofPlatform().daemon().start(() -> runStartJob(unit));
      } else {
        runStartJob(unit);
      }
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
      case "reset-failed" -> {}
      default -> throw call.notPlayed();
    }
    return 0;
  }

  private void signal(String unit, boolean kills) {
    if (survivors.contains(unit) || (stubborn.contains(unit) && !kills)) {
      states.replace(unit, State.STOPPING);
    } else {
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
    return ImmutableMap.<String, String>builder()
        .put("Id", unit)
        .put("LoadState", "loaded")
        .put("ActiveState", state.active)
        .put("SubState", state.sub)
        .put("Result", "success")
        .put("Type", "simple")
        .put("Job", state == State.STARTING || state == State.STOPPING ? "4711" : "")
        .put("Restart", "no")
        .put("NRestarts", "0")
        .put("ExecMainStartTimestampMonotonic", "0")
        .buildOrThrow();
  }
}
