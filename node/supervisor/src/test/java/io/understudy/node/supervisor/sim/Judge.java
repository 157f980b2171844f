package io.understudy.node.supervisor.sim;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.core.Observation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Asserts the promises, from what the daemon has said and what really runs. */
final class Judge {
  /** For a scan, a signal, and the judge's own pace. */
  private static final long SLACK = 700;

  /** The manual's time that an engine may run beyond its stop-timeout. */
  private static final long ENGINE_EXTRA = 6_000;

  /** For a probe to find what Docker has started late, and to end it. */
  private static final long LATE_START_MAX = 8_000;

  private static final long HANG_MIN = 2_000;

  enum Promise {
    SELF_FENCE,
    SINGLE_ENGINE,
    STOPPED_IS_TRUE,
    LOGIN_HAS_PERMIT,
    /** A logout keeps its time while its daemon holds it, and a held gateway runs on. */
    NO_NEEDLESS_KILL,
    STOP_MEANS_STOP,
    DEPENDENCIES,
    TRADING_RESUMES
  }

  static final class Broken extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final Promise promise;

    Broken(Promise promise, String sentence) {
      super(promise + ": " + sentence);
      this.promise = promise;
    }
  }

  private record Asked(Request request, long at) {}

  private final World world;
  private final Map<Long, Asked> requests = new HashMap<>();

  /** By run, when the daemon's word for it ends. */
  private final Map<Long, Long> heldUntil = new HashMap<>();

  private final Set<Long> loggedIn = new HashSet<>();
  private final Set<Long> replaced = new HashSet<>();
  private final Set<Long> migrated = new HashSet<>();
  private final Set<Long> traded = new HashSet<>();
  private long run;
  private boolean awaitsFirstHold;
  private long awayUntil = Box.NEVER;
  private long ledAt = Box.NEVER;

  Judge(World world) {
    this.world = world;
  }

  private void require(boolean holds, Promise promise, String sentence) {
    if (!holds) {
      throw new Broken(promise, "at " + world.now() + " ms, " + sentence);
    }
  }

  // ---- what the daemon says

  void observed(Observation observation) {
    if (!(observation instanceof Observation.Requested requested)) {
      return;
    }
    requests.put(requested.connection(), new Asked(requested.request(), world.now()));
    if (requested.request() instanceof Request.Hold hold && (awaitsFirstHold || isHeld(run))) {
      awaitsFirstHold = false;
      heldUntil.put(run, world.now() + hold.time().toMillis());
    } else if (requested.request() instanceof Request.Stop) {
      runLost(run);
    } else if (requested.request() == Request.Verb.REPLACE) {
      replaced.add(run);
    }
  }

  boolean awaitsFirstHold(long connection) {
    return awaitsFirstHold
        && Objects.requireNonNull(requests.get(connection)).request instanceof Request.Start;
  }

  private boolean isHeld(long number) {
    return world.now() < heldUntil.getOrDefault(number, Box.NEVER);
  }

  /** An engine has no hold. It loses its right with its connection, or at a request. */
  void runLost(long number) {
    if (!world.scenario.isGateway()) {
      heldUntil.computeIfPresent(number, (_, end) -> Math.min(end, world.now()));
    }
  }

  void answered(long connection, Answer answer) {
    Asked asked = Objects.requireNonNull(requests.get(connection));
    if (asked.request instanceof Request.Start && answer instanceof Answer.Ok) {
      run = world.daemon.lastRun();
      awaitsFirstHold = world.scenario.isGateway();
      heldUntil.put(run, awaitsFirstHold ? world.now() : Long.MAX_VALUE / 2);
    }
    boolean saysStopped =
        answer instanceof RunStatus status
            ? status.activity() == RunStatus.Activity.STOPPED
            : asked.request instanceof Request.Stop && !(answer instanceof Answer.Refusal);
    for (Box box : saysStopped ? world.host.boxes : List.<Box>of()) {
      require(
          !box.runs() || box.startedAt >= asked.at || isUnknowable(box),
          Promise.STOPPED_IS_TRUE,
          asked.request + " is answered with " + answer + " while " + box + " runs");
    }
    if (answer == Answer.Code.KILLED && asked.request instanceof Request.Stop stop) {
      long grace = stop.grace().orElseThrow().toMillis();
      require(
          grace < Scenario.LOGOUT
              || world.now() >= asked.at + grace
              || !isHeld(run)
              || replaced.contains(run),
          Promise.NO_NEEDLESS_KILL,
          "a logout was cut short although the daemon held it");
    }
  }

  /** While Docker hangs, only the kernel is asked, and that needs a container's id. */
  private boolean isUnknowable(Box box) {
    return box.starter == Box.Starter.OWNER
        && world.host.hangsUntil() > box.spawnedAt
        && world.supervisor.files().containers().stream()
            .noneMatch(each -> each.id().equals(box.id));
  }

  // ---- what excuses a delay

  void supervisorIsAway() {
    awayUntil = Math.max(awayUntil, world.now() + SupervisorUnit.START_MAX);
  }

  /** The deadman gives a supervisor this long at least. */
  void supervisorFreezes() {
    awayUntil = Math.max(awayUntil, world.now() + HANG_MIN + SupervisorUnit.START_MAX);
  }

  // ---- what runs

  void watch() {
    if (world.daemon.hasSaidItLeads()) {
      ledAt = world.now();
    }
    for (Box box : world.host.boxes) {
      if (box.runs() && heldUntil.containsKey(box.run) && !isUnknowable(box)) {
        watch(box, heldUntil.get(box.run));
      }
    }
  }

  private void watch(Box box, long lostAt) {
    boolean isGateway = world.scenario.isGateway();
    // Only Docker or systemd can end, or even name, what it starts after the fence.
    boolean isLate = box.startedAt > lostAt || box.starter != Box.Starter.NODE;
    long able =
        Math.max(
            awayUntil,
            isLate ? Math.max(box.startedAt, world.host.hangsUntil()) + LATE_START_MAX : 0);
    if (box.isHook) {
      // On a leader, it may belong to the owner's next start. Only the daemon says otherwise.
      able = Math.max(able, world.daemon.frozenUntil() + LATE_START_MAX);
    }
    if (!isGateway) {
      if (box.startedAt > lostAt && ledAt >= box.startedAt) {
        // No other node leads, so what Docker has started late gets its time to stop.
        able += Scenario.STOP_TIMEOUT;
      }
      // A frozen supervisor is replaced only after the session timeout.
      long killAt = Math.max(lostAt, awayUntil) + Scenario.STOP_TIMEOUT + ENGINE_EXTRA;
      require(
          world.supervisor.isFrozen() || world.now() <= Math.max(killAt, able) + SLACK,
          Promise.SINGLE_ENGINE,
          box + " runs, although its run was lost at " + lostAt + " ms");
      return;
    }
    require(
        (isLate && world.supervisor.isFrozen())
            || world.now() <= Math.max(lostAt + Scenario.FENCE, able) + SLACK,
        Promise.SELF_FENCE,
        box + " runs, although its hold has ended at " + lostAt + " ms");
    boolean needsSystemd =
        world.scenario.hasUnits() && world.host.hangsUntil() > lostAt - Scenario.LOGOUT;
    require(
        box.hasSignal
            || !box.isLoggedIn
            || isLate
            || needsSystemd
            || world.now() <= Math.max(lostAt, able) + SLACK,
        Promise.SELF_FENCE,
        box + " has no signal, although its hold has ended at " + lostAt + " ms");
  }

  void logsIn(Box box) {
    world.note(box + " logs in");
    box.isLoggedIn = true;
    boolean wasUnguarded =
        world.supervisor.isFrozen() || awayUntil > box.startedAt || isUnknowable(box);
    // One that the node was about to start may be made by its owner's command instead.
    boolean isPermitted =
        world.now() <= heldUntil.getOrDefault(run, Box.NEVER) + Scenario.FENCE + SLACK
            && loggedIn.add(run);
    require(
        isPermitted || wasUnguarded, Promise.LOGIN_HAS_PERMIT, box + " logs in without a permit");
  }

  void started(Box box) {
    boolean isProgram = box.service.equals(world.scenario.program()) && !box.isHook;
    if (box.starter == Box.Starter.NODE && isProgram) {
      require(
          world.owner.wish() != Owner.Wish.STOPPED,
          Promise.STOP_MEANS_STOP,
          "the node starts " + box);
      require(
          box.run != run || !awaitsFirstHold,
          Promise.SELF_FENCE,
          "the node starts " + box + " without a hold");
    }
    Optional<Box> migration = world.host.find(Host.MIGRATION);
    if (migration
        .filter(job -> job.pid == 0 && job.startedAt != Box.NEVER && job.exitCode == 0)
        .isPresent()) {
      migrated.add(migration.get().run);
    }
    if (box.starter == Box.Starter.NODE && migration.isPresent()) {
      require(
          !isProgram || migrated.contains(box.run) || traded.contains(box.run),
          Promise.DEPENDENCIES,
          box + " starts before its migration has succeeded");
      require(
          !box.equals(migration.get()) || !migrated.contains(box.run),
          Promise.DEPENDENCIES,
          "the node repeats a migration that has succeeded");
    }
    if (isProgram) {
      traded.add(box.run);
    }
  }

  void conclude() {
    boolean trades =
        world.host.boxes.stream()
            .filter(each ->
                each.service.equals(world.scenario.program()) && !each.isHook && each.runs())
            .anyMatch(each -> each.startedAt < world.now() - 30_000);
    require(
        trades || world.owner.wish() != Owner.Wish.RUNNING,
        Promise.TRADING_RESUMES,
        "nothing trades, although its owner has not stopped it");
  }
}
