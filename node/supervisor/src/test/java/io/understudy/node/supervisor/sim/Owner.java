package io.understudy.node.supervisor.sim;

import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.model.OwnerCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The owner's commands, and what the owner then expects of the program. */
final class Owner {
  enum Wish {
    RUNNING,
    STOPPED,
    /** A command has met another fault, so that the node cannot know. */
    UNKNOWN
  }

  private static final long DEPLOYMENT = 9_000_000;

  private final World world;
  private Wish wish = Wish.RUNNING;
  private Optional<String> command = Optional.empty();
  private long commandSince;
  private long deployments = DEPLOYMENT;

  Owner(World world) {
    this.world = world;
  }

  Wish wish() {
    return wish;
  }

  List<OwnerCommand> commands() {
    Duration age = Duration.ofMillis(world.now() - commandSince);
    return command.map(verb -> new OwnerCommand(verb, List.of("-d"), age, true)).stream().toList();
  }

  /** One command at a time. Without the permit, a start is the owner's own business. */
  void act(Scenario.Fault fault) {
    Host host = world.host;
    Optional<Box> found = host.find(world.scenario.program());
    boolean usesCompose = !world.scenario.hasUnits();
    boolean mayStart = !usesCompose || world.scenario.hasPermit();
    if (found.isEmpty() || command.isPresent()) {
      return;
    }
    Box box = found.get();
    switch (fault.kind()) {
      case OWNER_STOPS -> stop(box, world.scenario.isCalmAround(fault));
      case OWNER_STOPS_DATABASE ->
          host.find(Host.DATABASE)
              .ifPresent(each -> type("stop", () -> host.stop(each, 3_000, this::endCommand)));
      case OWNER_STARTS ->
          ifPossible(mayStart, () -> start(box, world.scenario.isCalmAround(fault)));
      case OWNER_RESTARTS -> ifPossible(mayStart, () -> restart(box, false));
      case OWNER_RESTARTS_IN_VAIN -> ifPossible(usesCompose, () -> restart(box, true));
      case OWNER_REPLACES -> ifPossible(usesCompose && mayStart, () -> replace(box, false));
      case OWNER_INTERRUPTS_REPLACEMENT -> ifPossible(usesCompose, () -> replace(box, true));
      case OWNER_SETS_POLICY -> ifPossible(usesCompose && box.runs(), () -> setPolicy(box));
      case HOOK_RUNS ->
          ifPossible(usesCompose && box.runs() && world.daemon.isTrading(), () -> runHook(box));
      case DEPLOYMENT_IS_INTERRUPTED ->
          ifPossible(usesCompose && world.scenario.isCalmAround(fault), () -> deploy(box));
      default -> throw new IllegalArgumentException(fault.toString());
    }
  }

  private static void ifPossible(boolean isPossible, Runnable action) {
    if (isPossible) {
      action.run();
    }
  }

  private void type(String verb, Runnable action) {
    command = Optional.of(verb);
    commandSince = world.now();
    world.after(100, 500, () -> world.host.request(action));
  }

  private void endCommand() {
    world.after(10, 100, () -> command = Optional.empty());
  }

  /** A restart says that it is to run, but the node may have recorded a stop before. */
  private void wantRunning() {
    wish = wish == Wish.RUNNING ? wish : Wish.UNKNOWN;
  }

  private void stop(Box box, boolean isCalm) {
    boolean isClear = isCalm && box.runs() && world.daemon.isTrading();
    wish = isClear || wish == Wish.STOPPED ? Wish.STOPPED : Wish.UNKNOWN;
    type("stop", () -> world.host.stop(box, Scenario.STOP_TIMEOUT, this::endCommand));
  }

  private void start(Box box, boolean isCalm) {
    if (wish == Wish.STOPPED && isCalm) {
      wish = Wish.RUNNING;
    }
    wantRunning();
    type("start", () -> startAndEnd(box));
  }

  private void startAndEnd(Box box) {
    world.host.start(box, Box.Starter.OWNER, world.daemon.wantedRun(), _ -> endCommand());
  }

  private void restart(Box box, boolean fails) {
    wantRunning();
    Runnable secondHalf =
        () -> {
          if (fails) {
            box.startFailed = box.pid == 0;
            endCommand();
          } else {
            startAndEnd(box);
          }
        };
    type(
        "restart",
        () -> {
          box.hasRestartJob = world.scenario.hasUnits();
          world.host.stop(box, Scenario.STOP_TIMEOUT, secondHalf);
        });
  }

  private void replace(Box box, boolean isInterrupted) {
    wantRunning();
    type(
        "up",
        () -> {
          if (isInterrupted) {
            endCommand();
          }
          world.host.replace(box, () -> !isInterrupted, this::startAndEnd);
        });
  }

  private void setPolicy(Box box) {
    world.host.request(() -> {
      // After its end, a policy changes nothing until the next boot.
      box.hasPolicy = box.runs();
      world.host.report("update", box);
    });
  }

  private void runHook(Box box) {
    Box hook = world.host.create(box.service, true);
    world.host.start(hook, Box.Starter.OWNER, world.daemon.wantedRun(), _ -> {});
  }

  /** It ends right after the gateway's logout, or after it has asked Docker to stop the trader. */
  private void deploy(Box box) {
    wantRunning();
    long connection = ++deployments;
    SupervisorUnit supervisor = world.supervisor;
    Runnable interruption = () -> supervisor.disconnect(connection);
    supervisor.send(
        connection,
        new Request.Deploy(List.of(box.service)),
        _ -> {
          if (world.scenario.isGateway()) {
            supervisor.send(connection, Request.Verb.REPLACE, _ -> interruption.run());
          } else {
            world.host.stop(box, Scenario.STOP_TIMEOUT, () -> {});
            world.after(100, 2_000, interruption);
          }
        });
  }
}
