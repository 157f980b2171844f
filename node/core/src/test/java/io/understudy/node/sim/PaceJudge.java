package io.understudy.node.sim;

import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.Phase;
import java.time.Instant;
import java.util.Optional;

/**
 * IBKR refuses an address that asks too often: checks that what failed is not asked for again at
 * once, nor without end, nor while every request is refused.
 */
final class PaceJudge {
  /** How often accounts may be listed, and a session that does not come be requested again. */
  private static final long PAUSE_MIN = 5 * World.SECOND;

  private static final int OPENINGS_MAX = 3;
  private static final long NEVER = Long.MIN_VALUE / 2;

  /** What was asked for one gateway in one run of its daemon. */
  static final class Notes {
    private Optional<EffectId> comparison = Optional.empty();
    private long comparedInVain = NEVER;
    private String reconcileRequest = "";
    private long opened = NEVER;
    private int openings;
    private long told = NEVER;
    private Optional<Instant> shutOutUntil = Optional.empty();
    private Optional<Epoch> notConfirmed = Optional.empty();
  }

  private final World world;
  private final Cluster cluster;
  private final Judge judge;

  PaceJudge(World world, Cluster cluster, Judge judge) {
    this.world = world;
    this.cluster = cluster;
    this.judge = judge;
  }

  /** The daemon got this result from the gateway. */
  void probed(Edges.Cell cell, GatewayStatus status) {
    Notes notes = cell.pace;
    if (status.shutOutUntil().isEmpty()) {
      notes.told = NEVER;
    } else if (notes.told == NEVER) {
      notes.told = world.now();
    }
    notes.shutOutUntil = status.shutOutUntil();
    if (status.session() == SessionState.ESTABLISHED) {
      notes.openings = 0;
      notes.opened = NEVER;
    }
  }

  /** One that is no longer awaited does not count. */
  void comparedInVain(Edges.Cell cell, EffectId comparison) {
    if (cell.pace.comparison.filter(comparison::equals).isEmpty()) {
      return;
    }
    cell.pace.comparedInVain = world.now();
  }

  void decided(Daemon daemon, Decision.Transition transition) {
    if (transition.to() == Phase.NEEDS_OPERATOR
        && transition.reason().code().equals("ADDRESS_NOT_CONFIRMED")) {
      daemon.edges().cell(transition.gateway()).pace.notConfirmed = Optional.of(transition.epoch());
    }
  }

  /** An operator wants a login in spite of everything. */
  void loginOrdered(Daemon daemon, GatewayId gateway) {
    daemon.edges().cell(gateway).pace.notConfirmed = Optional.empty();
  }

  void compares(Daemon daemon, Edges.Cell cell, EffectId comparison) {
    judge.checks(Promise.ALLOWED_PACE);
    Notes notes = cell.pace;
    boolean shutOut =
        notes.shutOutUntil.filter(daemon.machine().now().wall()::isBefore).isPresent();
    if (shutOut && world.now() - notes.told > World.SECOND) {
      throw new PromiseBroken(
          Promise.ALLOWED_PACE,
          daemon.id() + " compares positions although it knows that IBKR refuses everything");
    }
    // An operator's request excuses only the comparison that carries it out.
    String request = daemon.handledReconcile(cell.gateway);
    if (request.equals(notes.reconcileRequest) && world.now() - notes.comparedInVain < PAUSE_MIN) {
      throw new PromiseBroken(
          Promise.ALLOWED_PACE, daemon.id() + " compares positions again at once");
    }
    notes.reconcileRequest = request;
    notes.comparison = Optional.of(comparison);
  }

  void opens(Daemon daemon, Edges.Cell cell, Effect.ReopenSession opening) {
    judge.checks(Promise.ALLOWED_PACE);
    Notes notes = cell.pace;
    notes.comparison = Optional.empty();
    notes.comparedInVain = NEVER;
    if (opening.compete()) {
      return;
    }
    notes.openings++;
    if (world.now() - notes.opened < PAUSE_MIN || notes.openings > OPENINGS_MAX) {
      throw new PromiseBroken(
          Promise.ALLOWED_PACE,
          daemon.id() + " asks for the session " + notes.openings + " times, or again at once");
    }
    notes.opened = world.now();
  }

  void logsIn(Daemon daemon, Edges.Cell cell, Epoch epoch) {
    judge.checks(Promise.ALLOWED_PACE);
    Notes notes = cell.pace;
    notes.comparison = Optional.empty();
    notes.comparedInVain = NEVER;
    notes.openings = 0;
    notes.opened = NEVER;
    boolean waits =
        cluster.ensemble().ledger(cell.gateway).unconfirmedSince(daemon.id()).isPresent();
    if (waits && notes.notConfirmed.filter(epoch::equals).isPresent()) {
      throw new PromiseBroken(
          Promise.ALLOWED_PACE,
          daemon.id() + " logs in again from an address that waits for a person");
    }
  }
}
