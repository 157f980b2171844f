package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Unit;
import io.understudy.node.supervisor.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** How the units of an engine or a gateway are doing. */
public final class UnitParts {
  /** What {@link #of} reads. */
  public static final String PROPERTIES =
      "Id,LoadState,ActiveState,SubState,Result,Type,Job,Restart,NRestarts,"
          + "ExecMainStartTimestampMonotonic";

  /** What the rules about a unit's end read. */
  public static final String END_PROPERTIES =
      "Id,ActiveState,Result,Restart,NRestarts,BindsTo,Requires,Requisite,PartOf,RuntimeMaxUSec,"
          + "InactiveExitTimestampMonotonic,ActiveEnterTimestampMonotonic,"
          + "ActiveExitTimestampMonotonic,InactiveEnterTimestampMonotonic,"
          + "ExecMainStartTimestampMonotonic,ExecMainExitTimestampMonotonic";

  /** The daemon asks much sooner than this once the gateway's API is silent. */
  private static final Duration UNMISSED = Duration.ofMinutes(1);

  private UnitParts() {}

  /**
   * Judges one unit.
   *
   * @param timed a timer starts it
   * @param listed the cluster file names it
   * @param now by the monotonic clock
   */
  public static List<Part> of(Unit unit, boolean timed, boolean listed, Duration now) {
    boolean job = timed && !(listed && unit.has("Restart", "always"));
    boolean once = job || unit.has("Type", "oneshot");
    Part part = standing(unit, job, once);
    String restarts = "has ended, and systemd restarts it";
    if (!once && unit.get("SubState").startsWith("auto-restart")) {
      return List.of(new Part(Part.State.FAILED, unit.id(), restarts), part);
    }
    if (!once
        && unit.number("NRestarts") > 0
        && now.minus(unit.moment("ExecMainStart")).compareTo(Backoff.STEADY) < 0) {
      return List.of(new Part(Part.State.RESTARTED, unit.id(), restarts), part);
    }
    return List.of(part);
  }

  private static Part standing(Unit unit, boolean job, boolean once) {
    String id = unit.id();
    String state = unit.get("ActiveState");
    if (state.equals("deactivating")) {
      return once ? Part.HEALTHY : new Part(Part.State.STOPPING, id, "is stopping");
    }
    if (state.equals("activating") && !once) {
      return new Part(Part.State.STARTING, id, "is starting");
    }
    if (!state.equals("inactive") && !state.equals("failed")) {
      return Part.HEALTHY;
    }
    if (unit.hasJob()) {
      return once ? Part.HEALTHY : new Part(Part.State.STARTING, id, "waits for another unit");
    }
    if (!unit.has("LoadState", "loaded")) {
      return ended(job ? Part.State.FAILED : Part.State.DOWN, id, "is " + unit.get("LoadState"));
    }
    if (state.equals("failed")) {
      Part.State failure = job ? Part.State.DONE : once ? Part.State.FAILED : Part.State.DOWN;
      return ended(failure, id, "has failed (" + unit.get("Result") + ")");
    }
    return once ? Part.FINISHED : ended(Part.State.DOWN, id, "has ended");
  }

  private static Part ended(Part.State state, String id, String detail) {
    return state == Part.State.DOWN
        ? Part.down(Part.Remedy.RESTART_UNIT, id, detail)
        : new Part(state, id, detail);
  }

  /**
   * Whether a request has ended a service since that moment, and not the end of its program.
   * systemd takes a service out of "active" before it signals the program, and after the program's
   * own end otherwise. Only a request ends the pause of {@code Restart=} without a new start.
   *
   * @param bound the units of its {@code BindsTo=}, whose failure stops it by a request too
   */
  public static boolean wasStoppedByOwner(Unit unit, List<Unit> bound, Duration since) {
    Duration left = unit.moment("ActiveExit");
    boolean askedFirst =
        left.compareTo(since) > 0 && left.compareTo(unit.moment("ExecMainExit")) < 0;
    boolean pauseEnded =
        unit.has("ActiveState", "inactive")
            && unit.moment("InactiveEnter").compareTo(since) > 0
            && (unit.has("Restart", "always") || !unit.has("Result", "success"));
    boolean bySystemd =
        Set.of("watchdog", "oom-kill", "exec-condition").contains(unit.get("Result"))
            || (unit.has("Result", "timeout") && !unit.has("RuntimeMaxUSec", "infinity"));
    boolean followed =
        bound.stream()
            .map(other -> other.moment("ActiveExit"))
            .filter(end -> end.compareTo(since) > 0)
            .map(left::minus)
            .anyMatch(lead -> !lead.isNegative() && lead.compareTo(Backoff.STEADY) < 0);
    return (askedFirst || pauseEnded) && !bySystemd && !followed;
  }

  /** The units without which systemd stops that one, or does not start it. */
  public static List<String> needs(Unit unit) {
    return Stream.of("BindsTo", "Requires", "Requisite", "PartOf")
        .flatMap(relation -> Words.of(unit.get(relation)).stream())
        // systemctl quotes a name with an escape, and would not take that back.
        .filter(name -> !name.startsWith("\""))
        .distinct()
        .toList();
  }

  /**
   * Whether the failure of a needed unit explains why that one is down. systemd passes the needed
   * unit's restart on, and starts no unit whose requirement fails to start.
   */
  public static boolean wasEndedByFailure(Unit unit, Unit needed) {
    Duration left = needed.moment("ActiveExit");
    boolean onRequest =
        isAfter(left, needed.moment("ExecMainStart"))
            && isAfter(needed.moment("ExecMainExit"), left);
    boolean restarted =
        needed.number("NRestarts") > 0
            && !onRequest
            && isAfter(needed.moment("InactiveEnter"), unit.moment("ActiveEnter"));
    // A target has no result.
    boolean startFailed =
        !Set.of("", "success").contains(needed.get("Result"))
            && isAfter(needed.moment("InactiveExit"), unit.moment("ActiveExit"));
    return restarted || startFailed;
  }

  /**
   * The units of a gateway that it has gone on without, such as a VNC server. Their end neither
   * fails nor stops it.
   *
   * @param since when the node started them
   */
  public static List<String> unmissed(List<Unit> units, Duration since, Duration now) {
    Duration last =
        units.stream().map(unit -> endOf(unit, now)).max(Comparator.naturalOrder()).orElse(now);
    return units.stream()
        .filter(unit -> isAfter(unit.moment("ActiveEnter"), since))
        .filter(unit -> isAfter(last, endOf(unit, now).plus(UNMISSED)))
        .map(Unit::id)
        .toList();
  }

  private static Duration endOf(Unit unit, Duration now) {
    boolean ended = Set.of("inactive", "failed").contains(unit.get("ActiveState"));
    return ended ? unit.moment("InactiveEnter") : now;
  }

  private static boolean isAfter(Duration moment, Duration other) {
    return moment.compareTo(other) > 0;
  }
}
