package io.understudy.node.sim;

/**
 * The simulation with an owner who stops a service of the engine, and starts it again much later.
 * It is a search of its own, so that the seeds of {@link Search#ENGINE} keep their runs.
 */
final class StoppedServiceHunt {
  private static final long TROUBLED = 600 * World.SECOND;

  private final World world;
  private final Engines engines;
  private final Chance chance;

  private StoppedServiceHunt(World world, Engines engines) {
    this.world = world;
    this.engines = engines;
    chance = world.chance("owner of a service", 0);
  }

  static void play(long seed) {
    Simulation simulation =
        new Simulation(Plan.of(seed).withEngines().withTroubled(TROUBLED), new Coverage());
    simulation.prepare((world, cluster) ->
        cluster.cells().stream()
            .flatMap(cell -> cluster.engines(cell.gateway()).stream())
            .findFirst()
            .ifPresent(engines -> new StoppedServiceHunt(world, engines).next()));
    var _ = simulation.run();
  }

  private void next() {
    if (world.now() < TROUBLED) {
      world.after(chance.millis(1_000, 20_000), this::type);
    }
  }

  private void type() {
    engines.ownersHost().ifPresent(this::typeOn);
    next();
  }

  private void typeOn(Engines.Host host) {
    if (host.stopped.flatMap(report -> report.stopped().ifAny()).isEmpty()) {
      world.note(() -> host.machine.id() + " has a service stopped");
      engines.stops().stop(host);
    } else if (chance.of(0.1)) {
      world.note(() -> host.machine.id() + " has its stopped service started");
      engines.stops().startAgain(host);
    }
  }
}
