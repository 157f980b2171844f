package io.understudy.node.sim;

import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.rules.phases.DoubtRules;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The owner of a gateway with manual takeover. The leader's line dies now and then, and the owner
 * replaces a silent leader as the manual says: only when its host is off or has no line.
 */
final class ManualTakeovers {
  /** The leader's patience, the slowest probe of a gateway, and a late pass. */
  private static final long NOTICE = DoubtRules.UNKNOWN_SESSION_MAX.plusSeconds(6).toNanos();

  private final World world;
  private final Cluster cluster;
  private final Nemesis nemesis;
  private final Operators operators;
  private final CellSettings cell;
  private final GatewayId gateway;
  private final long sessionTimeout;
  private final Set<Machine> beingReplaced = new HashSet<>();

  ManualTakeovers(World world, Cluster cluster, Nemesis nemesis, Operators operators) {
    this.world = world;
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.operators = operators;
    cell = cluster.cells().getFirst();
    gateway = cell.gateway();
    sessionTimeout = cluster.lease().sessionTimeout().toNanos();
  }

  void begin() {
    nextDeadLine(1);
    watchStatus(world.chance("owner", 0));
  }

  private Optional<Machine> holder() {
    return cluster.ensemble().custody(gateway).map(Custody::node).map(cluster::machine);
  }

  private void nextDeadLine(long number) {
    Chance chance = world.chance("dead line", number);
    world.after(
        chance.between(0, 150 * World.SECOND + 4 * sessionTimeout),
        () -> {
          if (!nemesis.stopped()) {
            holder()
                .filter(_ -> world.does(new Action(Action.Kind.DEAD_LINE, number)))
                .ifPresent(leader -> cutOff(leader, chance));
            nextDeadLine(number + 1);
          }
        });
  }

  private void cutOff(Machine leader, Chance chance) {
    long length = chance.between(sessionTimeout / 2, 3 * sessionTimeout + 50 * World.SECOND);
    if (chance.of(0.3)) {
      // It goes on trading, and its peers still hear it.
      leader.link(Link.CUT);
      world.after(length, () -> leader.link(Link.UP));
    } else {
      leader.lineDies();
      world.after(length, leader::lineReturns);
    }
  }

  private void watchStatus(Chance chance) {
    world.after(
        chance.millis(500, 8_000),
        () -> {
          if (!nemesis.stopped()) {
            cluster.machines().forEach(it -> it.daemon().ifPresent(at -> look(at, chance)));
            watchStatus(chance);
          }
        });
  }

  private void look(Daemon standby, Chance chance) {
    ReasonCode reason = standby.cell(gateway).reason().known();
    Optional<Machine> holder = holder().filter(machine -> machine != standby.machine());
    if (holder.isEmpty()
        || (reason != ReasonCode.HELD_ALONE && reason != ReasonCode.HOLDER_HEARD)) {
      return;
    }
    tryWhileHeard(standby, holder.orElseThrow());
    if (reason == ReasonCode.HELD_ALONE && chance.of(0.4) && beingReplaced.add(holder.get())) {
      replace(standby, holder.orElseThrow(), chance);
    }
  }

  /** A dry run meets the same refusals, and does no harm if the holder has just fallen silent. */
  private void tryWhileHeard(Daemon standby, Machine holder) {
    boolean heard = standby.heard.contains(holder.id());
    standby.command(
        force(standby, /* dryRun= */ true),
        answer -> {
          cluster.judge().checks(Promise.SINGLE_GATE);
          if (answer instanceof CommandAnswer.WouldDo
              && standby.heard.contains(holder.id())
              && heard) {
            throw new PromiseBroken(
                Promise.SINGLE_GATE,
                standby.id() + " would replace " + holder.id() + ", which answers");
          }
        });
  }

  private void replace(Daemon standby, Machine holder, Chance chance) {
    holder.lineDies();
    long since = world.now();
    world.after(
        2 * cell.probeInterval().toNanos() + sessionTimeout + NOTICE,
        () -> {
          if (nemesis.stopped()) {
            return;
          }
          // A host that stood still cannot have noticed that its line is dead.
          boolean stoodStill = holder.frozen() || holder.thawedAt > since;
          if (stoodStill || holder.lineReturnedAt > since || chance.of(0.3)) {
            nemesis.host(holder, chance, 0);
          }
          boolean answersSoon = standby.alive() && !standby.machine().frozen();
          if (answersSoon) {
            operators.ask(standby, force(standby, /* dryRun= */ false));
          }
          if (chance.of(0.25)) {
            cutOnceRecorded(standby.machine(), holder, 500);
          }
          // Often the line returns in the middle of the takeover.
          world.after(
              chance.between(0, chance.of(0.6) ? World.SECOND : 60 * World.SECOND),
              () -> {
                holder.lineReturns();
                beingReplaced.remove(holder);
              });
        });
  }

  /** The holder returns while the forced takeover is on record, and the standby is away. */
  private void cutOnceRecorded(Machine standby, Machine holder, int looks) {
    if (cluster.ensemble().directives(gateway).switchover().isPresent()) {
      standby.lineDies();
      world.after(2 * sessionTimeout + 15 * World.SECOND, standby::lineReturns);
      world.after(sessionTimeout, () -> holder.deadLines(0));
    } else if (looks > 0 && !nemesis.stopped()) {
      world.after(World.MILLI, () -> cutOnceRecorded(standby, holder, looks - 1));
    }
  }

  private Command force(Daemon standby, boolean dryRun) {
    return new Command.Failover(
        new Command.Meta(
            gateway,
            "force-" + standby.id() + "-" + world.now(),
            cluster.ensemble().claim(gateway).orElseThrow().epoch(),
            "its host has no line",
            "owner",
            dryRun),
        Optional.of(standby.id()),
        true);
  }
}
