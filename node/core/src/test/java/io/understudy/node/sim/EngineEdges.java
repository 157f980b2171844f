package io.understudy.node.sim;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.sim.Engines.Host;
import io.understudy.node.sim.Engines.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The lanes of one engine in one run of a daemon. */
final class EngineEdges {
  private static final long STOP_MAX = 10 * World.SECOND;

  private final World world;
  private final Cluster cluster;
  private final Daemon daemon;
  private final Edges.Cell cell;
  private final Engines engines;
  private final Chance chance;
  private final Lane run = new Lane();
  private final Lane state = new Lane();
  private final List<Runnable> held = new ArrayList<>();
  private ImmutableSet<NodeId> awaited = ImmutableSet.of();
  private Optional<EffectId> hold = Optional.empty();

  EngineEdges(World world, Cluster cluster, Daemon daemon, Edges.Cell cell) {
    this.world = world;
    this.cluster = cluster;
    this.daemon = daemon;
    this.cell = cell;
    engines = cluster.engines(cell.gateway).orElseThrow();
    chance = engines.chance();
  }

  private Host host() {
    return engines.host(daemon.machine());
  }

  void carryOut(Effect.ForEngine effect) {
    switch (effect) {
      case Effect.ProbeEngine _ -> probe(effect.id());
      case Effect.StartEngine start -> run.run(done -> start(start, done));
      case Effect.ResumeEngine _ -> engines.stops().resume(host());
      case Effect.StopEngine _ -> run.run(done -> stop(effect.id(), done));
      case Effect.TakeSnapshot take -> afterPull(done -> snapshot(take, done));
      case Effect.PlaceState place -> afterPull(done -> place(place, done));
      case Effect.PullState pull -> state.run(done -> pull(pull, done));
      case Effect.FetchCopy fetch -> state.run(done -> fetch(fetch, done));
      case Effect.AcceptEmptyState _ -> host().emptied = false;
      case Effect.HoldOrders hold -> holdFor(hold);
    }
  }

  private void afterPull(Consumer<Runnable> task) {
    state.cut();
    state.run(task);
  }

  private void finish(long after, Observation end, Runnable done) {
    daemon.later(
        after,
        () -> {
          daemon.observe(end);
          done.run();
        });
  }

  private void finish(long after, EffectId id, boolean works, Runnable done) {
    finish(
        after, new Observation.EffectFinished(id, works, works ? "" : "simulated failure"), done);
  }

  /** Probes at once, and answers late. */
  private void probe(EffectId id) {
    Host host = host();
    boolean blind = engines.fails() && chance.of(0.1);
    EngineStatus.Activity activity =
        blind
            ? EngineStatus.Activity.UNKNOWN
            : engines.runs(host) ? EngineStatus.Activity.RUNNING : EngineStatus.Activity.STOPPED;
    StateStatus folders =
        new StateStatus(
            host.liveStamp,
            host.live.write() == 0,
            host.copy.map(Snapshot::stamp),
            new StateStatus.Copier(
                host.offers,
                engines.linked(host),
                Optional.of("state").filter(_ -> host.emptied),
                host.rebooted));
    boolean stateful = engines.knowsState(daemon);
    finish(
        chance.delay(Duration.ofMillis(20), Duration.ofSeconds(2)),
        new Observation.EngineProbed(
            id,
            new EngineStatus(activity, EngineStatus.Health.UNCHECKED, ""),
            Optional.of(folders).filter(_ -> stateful && !blind),
            stateful && blind ? "simulated failure" : "",
            daemon.edges().forwards(cell) ? 1 : 0,
            Optional.empty(),
            Optional.empty(),
            host.down.filter(_ -> !blind),
            host.stopped.filter(_ -> !blind)),
        () -> {});
  }

  /** A start that fails may have started it all the same. */
  private void start(Effect.StartEngine start, Runnable done) {
    boolean permitted = daemon.permits(cell.gateway, start.epoch());
    if (permitted) {
      engines.start(daemon, start);
    }
    finish(chance.millis(20, 800), start.id(), permitted && !engines.fails(), done);
  }

  private void stop(EffectId id, Runnable done) {
    Host host = host();
    long takes = 0;
    if (engines.runs(host)) {
      engines.stop(host);
      takes = host.instance.orElseThrow().endsAt - world.now();
      world.after(
          takes - 1,
          () -> {
            if (engines.runs(host)) {
              engines.write(host, host.live.orders());
            }
          });
    }
    finish(Math.min(takes, STOP_MAX) + World.MILLI, id, takes <= STOP_MAX, done);
  }

  private void snapshot(Effect.TakeSnapshot take, Runnable done) {
    Host host = host();
    host.follows = Optional.empty();
    daemon.later(
        chance.delay(Duration.ofMillis(20), Duration.ofSeconds(20)),
        () -> {
          if (engines.fails() || host.emptied) {
            finish(0, take.id(), false, done);
            return;
          }
          StateStamp stamp = engines.stamp(host, take);
          host.offers = true;
          host.rebooted = false;
          host.liveStamp = Optional.of(stamp);
          finish(0, new Observation.SnapshotTaken(take.id(), stamp), done);
        });
  }

  private void pull(Effect.PullState pull, Runnable done) {
    Machine from = cluster.machine(pull.from());
    boolean reaches = cluster.reaches(daemon.machine(), from) && !engines.fails();
    host().offers = false;
    host().follows = Optional.of(engines.host(from)).filter(_ -> reaches);
    transfer(pull.id(), reaches, () -> engines.copy(host(), engines.host(from)), done);
  }

  private void fetch(Effect.FetchCopy fetch, Runnable done) {
    Machine from = cluster.machine(fetch.from());
    boolean reaches = cluster.reaches(daemon.machine(), from) && !engines.fails();
    host().follows = Optional.empty();
    transfer(fetch.id(), reaches, () -> reaches && engines.lend(engines.host(from), host()), done);
  }

  private void transfer(EffectId id, boolean reaches, BooleanSupplier arrives, Runnable done) {
    boolean[] over = {false};
    state.onCut(() -> {
      over[0] = true;
      finish(chance.millis(10, 300), id, false, done);
    });
    daemon.later(
        reaches
            ? chance.delay(Duration.ofMillis(400), Duration.ofSeconds(20))
            : chance.millis(10, 30_000),
        () -> {
          if (!over[0]) {
            daemon.finish(id, arrives.getAsBoolean());
            done.run();
          }
        });
  }

  /** One that fails leaves the folders half switched. */
  private void place(Effect.PlaceState place, Runnable done) {
    Host host = host();
    if (engines.runs(host)) {
      throw new PromiseBroken(
          Promise.NEWEST_STATE, daemon.id() + " switches the state of a running engine");
    }
    host.offers = false;
    host.follows = Optional.empty();
    Optional<Snapshot> copy =
        host.copy.filter(own ->
            own.stamp().epoch().equals(place.copy().epoch())
                && own.stamp().sequence() >= place.copy().sequence());
    boolean works = copy.isPresent() && !engines.fails();
    if (copy.isPresent()) {
      host.live = works ? copy.orElseThrow().content() : new Engines.Content(-1, -1);
      host.synced = host.live;
      host.liveStamp = copy.map(Snapshot::stamp).filter(_ -> works);
      host.emptied = false;
      host.rebooted = false;
    }
    finish(chance.millis(5, 500), place.id(), works, done);
  }

  private void holdFor(Effect.HoldOrders effect) {
    awaited = effect.nodes();
    hold = Optional.of(effect.id()).filter(_ -> !awaited.isEmpty());
    if (awaited.isEmpty()) {
      List<Runnable> released = List.copyOf(held);
      held.clear();
      released.forEach(order -> daemon.later(World.MILLI, order));
    } else {
      hold(() -> hold.filter(effect.id()::equals).ifPresent(id -> daemon.finish(id, true)));
    }
  }

  /** Runs the order when it may pass. */
  void hold(Runnable order) {
    if (awaited.isEmpty()) {
      order.run();
      return;
    }
    held.add(order);
    flush(order);
    daemon.later(
        World.SECOND,
        () -> {
          if (held.contains(order)) {
            hold.ifPresent(id -> daemon.finish(id, false));
            hold = Optional.empty();
          }
        });
  }

  private void flush(Runnable order) {
    daemon.later(
        chance.millis(5, 300),
        () -> {
          if (!held.contains(order)) {
            return;
          }
          if (awaited.stream()
              .allMatch(node -> engines.copy(engines.host(cluster.machine(node)), host()))) {
            held.remove(order);
            order.run();
          } else {
            flush(order);
          }
        });
  }
}
