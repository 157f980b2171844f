package io.understudy.node.supervisor.host;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Unit;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.OwnerRules;
import io.understudy.node.supervisor.rules.TimerRules;
import io.understudy.node.supervisor.rules.UnitParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The units that one agent runs. */
public record Systemd(ProgramRunner runner, Declaration declared) {
  private static final Path GROUPS = Path.of("/sys/fs/cgroup");
  private static final String ALONE = "--job-mode=ignore-requirements";

  @CanIgnoreReturnValue
  public Outcome run(List<String> units, String... arguments) {
    return runner.run(Command.of("systemctl").with(arguments).with(units));
  }

  private String ask(List<String> units, String... arguments) throws HostException {
    Outcome outcome = run(units, arguments);
    return outcome
        .text()
        .orElseThrow(() -> new HostException("systemd does not answer: " + outcome.complaint()));
  }

  /** A name may look like an option, as that of the root's mount does. */
  public List<Unit> show(String properties, List<String> units) throws HostException {
    return units.isEmpty() ? List.of() : Unit.parse(ask(units, "show", "-p", properties, "--"));
  }

  /** The values of these properties on one line; empty if systemd does not say. */
  public String property(String names, String unit) {
    String shown = run(List.of(unit), "show", "-p", names, "--value", "--").text().orElse("");
    return shown.lines().filter(not(String::isEmpty)).collect(joining(" "));
  }

  /** The services that the timers start. */
  public List<String> jobs() throws HostException {
    List<String> timers = declared.timers();
    return timers.isEmpty() ? List.of() : Words.of(ask(timers, "show", "-p", "Unit", "--value"));
  }

  /** {@code ExecStart} of each job. */
  public String jobCommands() throws HostException {
    try {
      List<String> jobs = jobs();
      return jobs.isEmpty() ? "" : ask(jobs, "show", "-p", "ExecStart", "--value");
    } catch (HostException _) {
      throw new HostException("systemd does not say which containers belong to timers");
    }
  }

  /** Stopping a timer does not stop its job. */
  public List<String> unitsAnd(List<String> jobs) {
    return Stream.concat(declared.units().stream(), jobs.stream()).distinct().toList();
  }

  /** A timer's service that never ends would be running on one machine. Other jobs must wait. */
  public boolean startsAtOnce(String service, List<String> jobs) {
    return declared.units().contains(service)
        && (!jobs.contains(service) || property("Restart", service).equals("always"));
  }

  public List<Part> parts() throws HostException {
    List<String> jobs = jobs();
    List<Part> parts = new ArrayList<>();
    for (Unit unit : show(UnitParts.PROPERTIES, unitsAnd(jobs))) {
      String id = unit.id();
      parts.addAll(
          UnitParts.of(unit, jobs.contains(id), declared.units().contains(id), Clocks.monotonic()));
    }
    if (!Part.anyAlive(parts) && !populated(unitsAnd(jobs)).isEmpty()) {
      parts.add(Part.HEALTHY);
    }
    return parts;
  }

  /** With {@code KillMode=process}, processes outlive their unit, and systemd forgets them. */
  private static List<Path> populated(List<String> units) {
    return units.isEmpty()
        ? List.of()
        : slicesIn(GROUPS)
            .flatMap(slice -> Stream.concat(Stream.of(slice), slicesIn(slice)))
            .flatMap(slice -> units.stream().map(slice::resolve))
            .filter(group ->
                HostFiles.read(group.resolve("cgroup.events")).orElse("").startsWith("populated 1"))
            .toList();
  }

  private static Stream<Path> slicesIn(Path group) {
    return HostFiles.list(group).stream().filter(each -> each.toString().endsWith(".slice"));
  }

  /** Whether a request has ended that service since that moment of the monotonic clock. */
  public boolean wasStoppedByOwner(String service, Duration since) throws HostException {
    for (Unit unit : show(UnitParts.END_PROPERTIES, List.of(service))) {
      List<Unit> bound = show("ActiveExitTimestampMonotonic", Words.of(unit.get("BindsTo")));
      if (UnitParts.wasStoppedByOwner(unit, bound, since)) {
        // The failure of what it needs ends it by a request too.
        return neededBy(unit).stream()
            .noneMatch(needed -> UnitParts.wasEndedByFailure(unit, needed));
      }
    }
    return false;
  }

  /** Also what those units need in turn. */
  private List<Unit> neededBy(Unit unit) throws HostException {
    List<Unit> all = new ArrayList<>();
    Set<String> asked = new HashSet<>(Set.of(unit.id()));
    List<Unit> level = List.of(unit);
    while (!level.isEmpty()) {
      List<String> names =
          level.stream()
              .flatMap(each -> UnitParts.needs(each).stream())
              .filter(asked::add)
              .toList();
      level = show(UnitParts.END_PROPERTIES, names);
      all.addAll(level);
    }
    return all;
  }

  /**
   * Whether that service was asked to start after its last end. systemd notes when it has checked
   * the conditions, also if it has then skipped the start.
   */
  public boolean wasAskedToStartAgain(String service) throws HostException {
    return show("ConditionTimestampMonotonic,ActiveExitTimestampMonotonic", List.of(service))
        .stream()
        .anyMatch(unit -> unit.moment("Condition").compareTo(unit.moment("ActiveExit")) > 0);
  }

  /** Whether the host neither shuts down nor has just booted. */
  public boolean isSettled() {
    return OwnerRules.isDeliberate(
        run(List.of(), "is-system-running").output().strip(), Clocks.uptime());
  }

  /**
   * Starts the timers, and then the services together, so that systemd keeps their order. One that
   * fails is found by the next probe.
   *
   * @param left those that stay stopped, also if another one requires them
   */
  public void startAll(Collection<String> left) throws HostException {
    List<String> jobs = jobs();
    run(unitsAnd(jobs), "reset-failed");
    List<String> units = declared.units().stream().filter(not(left::contains)).toList();
    units.stream()
        .filter(declared.timers()::contains)
        .forEach(timer -> start(List.of(timer), true));
    List<String> services =
        units.stream()
            .filter(unit -> !declared.timers().contains(unit) && startsAtOnce(unit, jobs))
            .toList();
    if (!services.isEmpty()) {
      Journal.quote(start(services, units.size() < declared.units().size()));
    }
  }

  /** A timer starts without what it requires, which is often its own job. */
  public Outcome restart(String unit, boolean alone) {
    run(List.of(unit), "reset-failed");
    return start(List.of(unit), alone || declared.timers().contains(unit));
  }

  @CanIgnoreReturnValue
  private Outcome start(List<String> units, boolean alone) {
    return alone ? run(units, "start", "--no-block", ALONE) : run(units, "start", "--no-block");
  }

  /** Stops the timers, and returns whether a short job of theirs runs or is about to. */
  public boolean finishJobs() throws HostException {
    List<String> jobs = jobs();
    var _ = ask(declared.timers(), "stop", ALONE);
    return show("Type,ActiveState,Job", jobs).stream().anyMatch(TimerRules::isBusy);
  }

  /** Does not wait for their end. Returns the units that it has named. */
  @CanIgnoreReturnValue
  public List<String> stopAll() {
    List<String> units;
    try {
      units = unitsAnd(jobs());
    } catch (HostException _) {
      units = declared.units();
    }
    Journal.quote(run(units, "stop", "--no-block"));
    return units;
  }

  public void killAll() {
    List<String> units = stopAll();
    run(units, "kill", "--signal=KILL");
    var _ = killProcesses(units);
  }

  /** Kills without systemd, which may hang. Returns whether these units had a process. */
  public static boolean killProcesses(List<String> units) {
    List<Path> groups = populated(units);
    for (Path group : groups) {
      try {
        Files.writeString(group.resolve("cgroup.kill"), "1", StandardOpenOption.WRITE);
      } catch (IOException _) {
        // It has just ended, or the next probe finds it again.
      }
    }
    return !groups.isEmpty();
  }
}
