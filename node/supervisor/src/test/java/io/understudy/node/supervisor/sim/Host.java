package io.understudy.node.supervisor.sim;

import io.understudy.node.supervisor.core.RunRecord;
import io.understudy.node.supervisor.model.DockerEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The kernel, and Docker or systemd. The events and their order are those of Docker 26. Both
 * complete a request whose caller is gone, also after a hang.
 */
final class Host {
  static final String COMPOSE = "/opt/trading/compose.yaml";
  static final String DATABASE = "database";
  static final String MIGRATION = "migrate";

  /** From its start until IB Gateway submits the password. */
  static final long LOGIN = 4_000;

  private static final long AMBUSH_MAX = 5_000;

  final List<Box> boxes = new ArrayList<>();
  long filesHangUntil;
  long migrationFailsUntil;

  private final World world;
  private long hangsUntil;
  private long ambush;
  private long ambushEnd;
  private long numbers = 100;

  /** A gateway's unit starts once for each run. */
  boolean isUnitSpent;

  Host(World world) {
    this.world = world;
  }

  void hangUntil(long end) {
    hangsUntil = Math.max(hangsUntil, end);
  }

  void hangAtNextStart(long length) {
    ambush = length;
    ambushEnd = world.now() + AMBUSH_MAX;
  }

  /** The node's request for a start. */
  void requestStart(Runnable start) {
    if (world.now() < ambushEnd) {
      ambushEnd = 0;
      long end = world.now() + ambush;
      // Often only that start hangs, and Docker answers all else.
      hangUntil(world.between(0, 3) == 0 ? end : 0);
      world.after(0, 2_000, () -> world.daemon.dieUntil(end + Scenario.FAULT_MAX));
      world.at(end, () -> request(start));
    } else {
      request(start);
    }
  }

  long hangsUntil() {
    return hangsUntil;
  }

  boolean hangs() {
    return world.now() < hangsUntil;
  }

  /** Docker or systemd does it as soon as it can. */
  void request(Runnable action) {
    world.at(
        Math.max(world.now(), hangsUntil) + world.between(1, 40),
        hangs() ? () -> request(action) : action);
  }

  /** The oldest container of that service. */
  Optional<Box> find(String service) {
    return boxes.stream().filter(each -> each.service.equals(service) && !each.isHook).findFirst();
  }

  List<Box> named(Collection<String> names) {
    return boxes.stream()
        .filter(each -> names.contains(each.name) || names.contains(each.id))
        .toList();
  }

  void report(String action, Box box) {
    if (!world.scenario.hasUnits()) {
      world.supervisor.event(
          new DockerEvent("container", action, box.id, box.labels(), World.wall(world.now())));
    }
  }

  Box create(String service, boolean isHook) {
    Box box = new Box("%012x".formatted(++numbers), service, isHook, world.now());
    if (!isHook && find(service).isPresent()) {
      box.name = box.id + "_" + box.name;
    }
    boxes.add(box);
    report("create", box);
    return box;
  }

  private boolean permitsStart(Box box) {
    RunRecord files = world.supervisor.files();
    if (world.scenario.hasUnits()) {
      return files.isWanted() && !(world.scenario.isGateway() && isUnitSpent);
    }
    return box.isHook || !world.scenario.hasPermit() || files.permitsStarts();
  }

  /** {@code then} learns whether it has worked. */
  void start(Box box, Box.Starter starter, long run, Consumer<Boolean> then) {
    box.hasRestartJob = false;
    if (box.pid != 0) {
      then.accept(true);
      return;
    }
    box.wasAskedToStartAgain = true;
    if (!boxes.contains(box) || !permitsStart(box)) {
      box.startFailed = true;
      then.accept(false);
      return;
    }
    long pid = ++numbers;
    isUnitSpent = true;
    box.pid = pid;
    box.isBeingCreated = true;
    box.starter = starter;
    box.run = run;
    box.spawnedAt = world.now();
    box.hasSignal = false;
    box.wasAskedToStartAgain = false;
    box.stopRequestedAt = Box.NEVER;
    world.after(
        5,
        world.scenario.hasUnits() ? 10 : 600,
        () -> {
          if (box.pid == pid) {
            run(box);
          }
          then.accept(box.pid == pid);
        });
  }

  private void run(Box box) {
    long pid = box.pid;
    box.isBeingCreated = false;
    box.startFailed = false;
    box.exitCode = 0;
    box.startedAt = world.now();
    world.note(box + " is started by " + box.starter);
    world.judge.started(box);
    report("start", box);
    if (box.service.equals(MIGRATION)) {
      int status = world.now() < migrationFailsUntil ? 1 : 0;
      world.after(200, 3_000, () -> ifStill(box, pid, () -> exit(box, status)));
    } else if (world.scenario.isGateway() && !box.isHook) {
      world.at(world.now() + LOGIN, () -> ifStill(box, pid, () -> world.judge.logsIn(box)));
    }
  }

  private static void ifStill(Box box, long pid, Runnable action) {
    if (box.pid == pid) {
      action.run();
    }
  }

  /** The process ends. While the runtime sets it up, that makes its start fail without an event. */
  void exit(Box box, int status) {
    if (box.pid == 0) {
      return;
    }
    world.note(box + " ends with status " + status);
    box.pid = 0;
    box.isLoggedIn = false;
    if (box.isBeingCreated) {
      box.isBeingCreated = false;
      box.startFailed = true;
      return;
    }
    box.exitCode = status;
    box.finishedAt = world.now();
    boolean wasRequested = box.stopRequestedAt != Box.NEVER;
    report("die", box);
    if (!wasRequested && box.hasPolicy) {
      world.after(100, 2_000, () -> request(() -> restartByPolicy(box)));
    }
  }

  private void restartByPolicy(Box box) {
    if (box.hasPolicy) {
      start(box, Box.Starter.POLICY, box.run, _ -> {});
    }
  }

  void terminate(Box box) {
    long pid = box.pid;
    box.hasSignal = true;
    if (!world.scenario.isStubborn()) {
      world.after(20, 3_000, () -> ifStill(box, pid, () -> exit(box, 0)));
    }
  }

  /** {@code docker stop}, or {@code systemctl stop}. */
  void stop(Box box, long timeout, Runnable then) {
    if (!box.runs()) {
      then.run();
      return;
    }
    box.stopRequestedAt = world.now();
    report("kill", box);
    terminate(box);
    awaitEnd(box, box.pid, world.now() + timeout, then);
  }

  private void awaitEnd(Box box, long pid, long killAt, Runnable then) {
    if (box.pid == pid && world.now() >= killAt) {
      exit(box, 137);
    }
    if (box.pid == pid) {
      world.at(world.now() + 50, () -> request(() -> awaitEnd(box, pid, killAt, then)));
      return;
    }
    if (box.pid == 0) {
      report("stop", box);
    }
    then.run();
  }

  void kill(Box box) {
    box.stopRequestedAt = world.now();
    exit(box, 137);
  }

  void remove(Box box) {
    kill(box);
    if (boxes.remove(box)) {
      report("destroy", box);
    }
  }

  /** Compose makes the new container first. {@code then} gets it once it has the former's name. */
  void replace(Box former, BooleanSupplier goesOn, Consumer<Box> then) {
    Box next = create(former.service, false);
    stop(
        former,
        Scenario.STOP_TIMEOUT,
        () -> {
          if (goesOn.getAsBoolean()) {
            remove(former);
            next.name = former.name;
            then.accept(next);
          }
        });
  }

  /**
   * It answers nothing meanwhile, stops each container with the usual events, and ends the stream.
   */
  void restartDocker() {
    if (world.scenario.hasUnits() || hangs()) {
      return;
    }
    for (Box box : boxes.stream().filter(Box::runs).toList()) {
      report("kill", box);
      kill(box);
      report("stop", box);
    }
    hangUntil(world.now() + 3_000);
    world.supervisor.loseEventsUntil(hangsUntil);
  }
}
