package io.understudy.node.sim;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Confirmations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * StopMeansStop. A node that has accepted a halt shuts its gate at once. From the moment at which
 * an operator would be told "done", no node lets a byte pass, or logs in after a logout, until a
 * command that has seen the prohibition ends it, or the time of each one in force is over.
 */
final class ProhibitionJudge {
  /** A node that holds this many of one kind may drop one. */
  private static final int HELD_MAX = 4;

  /** The fastest clock of a machine shows a second after so many true nanoseconds. */
  private static final long FASTEST_SECOND = 998 * World.MILLI;

  /** What an operator typed, and when for the first time. */
  private record Asked(Command command, long at) {}

  /** One that has not ended yet. */
  private static final class Given {
    final Command command;
    final Map<Daemon, Long> acceptedAt = new HashMap<>();
    final Set<NodeId> confirmed = new HashSet<>();
    boolean certain;

    Given(Command command) {
      this.command = command;
    }

    boolean is(GatewayId gateway, Prohibition.Kind kind) {
      return command.meta().gateway().equals(gateway) && command.forbids().orElseThrow() == kind;
    }
  }

  private final World world;
  private final Cluster cluster;
  private final Judge judge;
  private final Map<String, Given> open = new LinkedHashMap<>();
  private final Map<String, Command> opposites = new HashMap<>();
  private final Map<String, Asked> asked = new HashMap<>();

  /** The requests that have ended, each with the gateway whose record must remember it. */
  private final Map<String, GatewayId> ended = new HashMap<>();

  /** The requests in force by gateway and kind, including those that the record has forgotten. */
  private final Map<String, Set<String>> recorded = new HashMap<>();

  ProhibitionJudge(World world, Cluster cluster, Judge judge) {
    this.world = world;
    this.cluster = cluster;
    this.judge = judge;
  }

  private static PromiseBroken broken(String sentence) {
    return new PromiseBroken(Promise.STOP_MEANS_STOP, sentence);
  }

  void asked(Command command) {
    if (command.isProhibition()) {
      asked.putIfAbsent(command.meta().requestId(), new Asked(command, world.now()));
    }
    if (command.ends().isPresent()) {
      opposites.put(command.meta().requestId(), command);
    }
  }

  void accepted(Daemon daemon, CommandAnswer.Accepted answer) {
    Command command = answer.command();
    String id = command.meta().requestId();
    if (answer.repeated() ? open.containsKey(id) : !ended.containsKey(id)) {
      open.computeIfAbsent(id, _ -> new Given(command)).acceptedAt.putIfAbsent(daemon, world.now());
    }
  }

  /** An operator was told "done" before coordination lost its data. */
  void doneBeforeRun(Command prohibition) {
    open.computeIfAbsent(prohibition.meta().requestId(), _ -> new Given(prohibition)).certain =
        true;
  }

  void endedBeforeRun(Command prohibition) {
    ended.put(prohibition.meta().requestId(), prohibition.meta().gateway());
  }

  /** After a pass: the command line adds up what each node that it has asked can tell. */
  void published(Daemon daemon) {
    if (open.isEmpty()) {
      return;
    }
    open.values().removeIf(given -> mayBeDropped(daemon, given));
    for (Given given : open.values()) {
      if (!given.certain && given.acceptedAt.containsKey(daemon)) {
        ImmutableList<NodeId> nodes =
            cluster.hosts().stream().map(Machine::id).collect(ImmutableList.toImmutableList());
        Confirmations state = Confirmations.of(given.command, daemon.knowledge(), nodes);
        given.confirmed.addAll(state.in(Confirmations.State.CONFIRMED));
        if (state.certainByRecord() || given.confirmed.containsAll(nodes)) {
          world.note(() -> "operator is told that it is done: " + given.command);
          given.certain = true;
        }
      }
    }
  }

  private static boolean mayBeDropped(Daemon daemon, Given given) {
    return daemon.cell(given.command.meta().gateway()).held().stream()
            .filter(held -> given.is(held.gateway(), held.kind()))
            .count()
        >= HELD_MAX;
  }

  /** The directives were written. */
  void written(GatewayId gateway, Directives before, Directives after) {
    boolean full = after.completed().size() >= Directives.COMPLETED_MAX + Directives.OLDER_MAX;
    if (full) {
      // The record is full: a request that it has forgotten counts as a new one.
      ended
          .entrySet()
          .removeIf(one -> one.getValue().equals(gateway) && after.request(one.getKey()).isEmpty());
    }
    for (Prohibition.Kind kind : Prohibition.Kind.values()) {
      if (after.inForce(kind).anyMatch(request -> ended.containsKey(request.requestId()))) {
        throw broken("a " + kind.command() + " that had ended is in force again: " + after);
      }
      Set<String> inForce =
          recorded.computeIfAbsent(gateway + " " + kind, _ -> new LinkedHashSet<>());
      before.inForce(kind).forEach(request -> inForce.add(request.requestId()));
      if (after.inForce(kind).findAny().isEmpty() && !(full && after.forbids(kind))) {
        inForce.forEach(id -> end(gateway, id, before, after, kind));
        inForce.clear();
      }
    }
  }

  private void end(
      GatewayId gateway, String id, Directives before, Directives after, Prohibition.Kind kind) {
    judge.checks(Promise.STOP_MEANS_STOP);
    Command by = opposites.get(after.completed().getLast().requestId());
    if (kind == Prohibition.Kind.LOGOUT && by != null) {
      judge.compose().loginOrdered(gateway);
    }
    if (by == null && ComposeJudge.isDown(id, before)) {
      judge.compose().mustBeUp(gateway, id);
    } else if (by == null) {
      timeMustBeOver(id, after);
    } else if (by.ends().orElseThrow() != kind) {
      throw broken(id + " has ended without " + kind.opposite() + ": " + after);
    } else {
      boolean newest = before.inForce(kind).findFirst().orElseThrow().requestId().equals(id);
      if (newest && by.meta().seen().filter(seen -> !seen.contains(id)).isPresent()) {
        throw broken(id + " is ended by a command that has not seen it: " + by);
      }
    }
    ended.put(id, gateway);
    open.remove(id);
  }

  /** By the operator's words and true time, whatever the record says. */
  private void timeMustBeOver(String id, Directives after) {
    Asked request = asked.get(id);
    if (request == null || request.command().meta().lasts().isEmpty()) {
      throw broken(id + " has no time, and has ended by itself: " + after);
    }
    long seconds = request.command().meta().lasts().orElseThrow().toSeconds();
    long passed = world.now() - request.at();
    if (passed < seconds * FASTEST_SECOND) {
      throw broken(
          "%s has ended early, after %d of %d s".formatted(id, passed / World.SECOND, seconds));
    }
  }

  /** A client's byte would pass at this instant. */
  void passes(Daemon daemon, GatewayId gateway) {
    for (Given given : open.values()) {
      if (given.is(gateway, Prohibition.Kind.HALT)) {
        judge.checks(Promise.STOP_MEANS_STOP);
        if (given.certain
            || judge.tooLate(given.acceptedAt.get(daemon), daemon.machine().thawedAt)) {
          throw broken("a byte passes at " + daemon.id() + " after " + given.command);
        }
      }
    }
  }

  void submits(Daemon daemon, GatewayId gateway) {
    judge.checks(Promise.STOP_MEANS_STOP);
    for (Given given : open.values()) {
      if (given.certain && given.is(gateway, Prohibition.Kind.LOGOUT)) {
        throw broken(daemon.id() + " logs in after " + given.command);
      }
    }
  }
}
