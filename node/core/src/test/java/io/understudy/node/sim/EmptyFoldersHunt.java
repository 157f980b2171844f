package io.understudy.node.sim;

import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/**
 * A leader has a new disk, and an operator starts its engine without force. The other node has all
 * that is left of the state. Random faults need a thousand seeds to get there.
 */
final class EmptyFoldersHunt {
  private static final long STEP_MAX = 180 * World.SECOND;
  private static final long SETTLING = 30 * World.SECOND;

  private final World world;
  private final Cluster cluster;
  private final GatewayId gateway;
  private final Engines engines;
  private final Machine first;
  private final Machine second;

  private EmptyFoldersHunt(Plan plan) {
    world = new World(plan);
    cluster = new Cluster(world, new Coverage(), plan);
    gateway = cluster.cells().getFirst().gateway();
    engines = cluster.engines(gateway).orElseThrow();
    first = cluster.hosts().getFirst();
    second = cluster.hosts().getLast();
  }

  static void play(long seed) {
    Plan plan = Plan.of(seed).withEngines();
    new EmptyFoldersHunt(
            Cluster.beginsAlone(seed) ? plan.withCells(OptionalInt.of(1)) : plan.withCells(1))
        .play();
  }

  private void play() {
    engines.mend();
    cluster.hosts().forEach(Machine::beOrdinary);
    cluster.start(first);
    until(() -> engines.runs(engines.host(first)), STEP_MAX);
    if (first.equals(second)) {
      return;
    }
    cluster.addOtherHosts();
    until(() -> engines.host(second).copy.isPresent(), STEP_MAX);
    pass(SETTLING);
    powerOff(second);
    pass(SETTLING);
    powerOff(first);
    engines.replaceDisk(first);
    if (cluster.beganAlone()) {
      // Its settings name no other node, and the record names no standby. Only the ledger does.
      cluster.start(second);
      until(() -> waitsForOperator(second), STEP_MAX);
      powerOff(second);
    }
    cluster.start(first);
    until(() -> waitsForOperator(first), STEP_MAX);
    if (!cluster.beganAlone()) {
      // It reports empty folders, and a copy.
      cluster.start(second);
      pass(SETTLING);
    }
    first.daemon().ifPresent(this::startEngine);
    pass(SETTLING);
  }

  private void powerOff(Machine machine) {
    machine.daemon().ifPresent(Daemon::die);
    engines.losePower(machine);
    machine.program(gateway).end();
  }

  private boolean waitsForOperator(Machine machine) {
    return machine
        .daemon()
        .map(daemon -> daemon.cell(gateway))
        .flatMap(CellRecord::engine)
        .filter(engine -> engine.condition() == EngineRecord.Condition.NEEDS_OPERATOR)
        .isPresent();
  }

  private void startEngine(Daemon leader) {
    Command.Meta meta =
        new Command.Meta(gateway, "start", leader.cell(gateway).epoch(), "hunt", "ops", false);
    leader.command(new Command.StartEngine(meta, /* force= */ false), _ -> {});
  }

  private void pass(long nanos) {
    cluster.runUntil(world.now() + nanos);
  }

  /** A seed in which a step does not come about shows nothing, and breaks nothing. */
  private void until(BooleanSupplier done, long nanosMax) {
    for (long end = world.now() + nanosMax; !done.getAsBoolean() && world.step(end); ) {
      cluster.judge().check();
    }
  }
}
