package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.EngineWork;
import io.understudy.node.core.cell.EngineWork.Trouble;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.rules.engine.EngineDown;
import io.understudy.node.core.rules.engine.EnginePass;
import io.understudy.node.core.rules.engine.EngineReport;
import io.understudy.node.core.rules.engine.EngineRules;
import java.time.Duration;
import java.util.Optional;

/**
 * An engine that stays unhealthy is restarted, and one that keeps failing is tried once on another
 * node. Only the time counts in which it could trade: a halt, an outage or a service that its owner
 * has stopped is not its fault.
 */
public final class EngineTroubleRules {
  /** How long it may be unhealthy. After so long without a failure, its trouble is over. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** An engine that needs longer to warm up gets more time after each restart, up to 8 minutes. */
  private static final int DOUBLINGS_MAX = 2;

  /** Long enough for a restart to show whether it has helped. */
  private static final Duration MOVE_AFTER = PATIENCE.multipliedBy(2);

  /** When it has been well for so long on any node, it may be moved to this one again. */
  private static final Duration FORGET_AFTER = Duration.ofMinutes(10);

  private EngineTroubleRules() {}

  public static void apply(EnginePass engine) {
    CellPass cell = engine.cell;
    EngineRecord record = EngineReport.record(engine);
    boolean couldTrade =
        engine.wanted()
            && cell.phase() == Phase.SERVING
            && cell.gateOpen()
            && cell.status().usable()
            && !cell.refusesOrders()
            && !EngineDown.mayFollow(engine)
            && record.stopped().isEmpty();
    boolean fails = couldTrade && fails(engine, record);
    Optional<Trouble> trouble =
        fails ? Optional.of(goesOn(engine)) : fades(engine).filter(_ -> couldTrade);
    boolean lasts = fails && lasts(cell, trouble.orElseThrow());
    cell.engine(
        cell.engine()
            .with(trouble, lasts ? Optional.of(engine.now()) : failedHere(engine, record)));
    if (lasts && move(engine, record)) {
      return;
    }
    EngineWork.Restarts restarts = engine.term().restarts();
    Duration patience =
        PATIENCE.multipliedBy(1L << Math.min(restarts.recent().size(), DOUBLINGS_MAX));
    if (trouble
        .flatMap(Trouble::unhealthySince)
        .filter(at -> cell.due(at.plus(patience)))
        .isPresent()) {
      EngineRules.failed(
          engine,
          "the engine was unhealthy for %d minutes: %s"
              .formatted(patience.toMinutes(), engine.status().detail()));
    } else if (!restarts.recent().isEmpty() && trouble.isEmpty() && record.healthy()) {
      engine.keep(
          engine
              .term()
              .with(
                  new EngineWork.Restarts(
                      ImmutableList.of(), engine.now(), "", restarts.request())));
    }
  }

  /** An instance that cannot be observed may well trade, and so may one that starts slowly. */
  private static boolean fails(EnginePass engine, EngineRecord record) {
    return switch (record.condition()) {
      case FAILED -> true;
      case RUNNING -> unhealthy(engine);
      case UNKNOWN, STOPPING -> engine.run().instance().isEmpty();
      case WAITING -> !engine.cell.due(engine.term().restarts().startAt());
      // The standby has the better state, and this node cannot fetch it.
      case NEEDS_OPERATOR -> engine.lender().isPresent();
      case IDLE, STARTING -> false;
    };
  }

  /** A health URL that only misses an answer now and then is no reason to move. */
  private static boolean lasts(CellPass cell, Trouble trouble) {
    return cell.due(trouble.since().plus(MOVE_AFTER))
        && trouble
            .unhealthySince()
            .map(at -> cell.due(at.plus(PATIENCE.dividedBy(2))))
            .orElse(true);
  }

  private static boolean unhealthy(EnginePass engine) {
    return engine.run().instance().isPresent()
        && engine.status().health() == EngineStatus.Health.UNHEALTHY;
  }

  private static Trouble goesOn(EnginePass engine) {
    MonotonicTime now = engine.now();
    Optional<Trouble> before = engine.cell.engine().trouble();
    return new Trouble(
        before.map(Trouble::since).orElse(now),
        now,
        Optional.of(before.flatMap(Trouble::unhealthySince).orElse(now))
            .filter(_ -> unhealthy(engine)));
  }

  private static Optional<Trouble> fades(EnginePass engine) {
    return engine
        .cell
        .engine()
        .trouble()
        .filter(last -> !engine.cell.due(last.lastAt().plus(PATIENCE)))
        .map(last -> new Trouble(last.since(), last.lastAt(), Optional.empty()));
  }

  private static Optional<MonotonicTime> failedHere(EnginePass engine, EngineRecord own) {
    CellPass cell = engine.cell;
    return cell.engine()
        .failedHere()
        .map(at -> own.healthy() || wellElsewhere(cell) ? at : engine.now())
        .filter(at -> !cell.due(at.plus(FORGET_AFTER)));
  }

  private static boolean wellElsewhere(CellPass cell) {
    return cell.elsewhere(other -> other.engine().filter(EngineRecord::healthy).isPresent())
        .findAny()
        .isPresent();
  }

  /** Only if the next login can follow at once, and its failure would not spend the budget. */
  private static boolean move(EnginePass engine, EngineRecord record) {
    CellPass cell = engine.cell;
    LoginLedger ledger = cell.ledger();
    if (cell.settings.secondFactor().needsOperator()
        || ledger.failuresInRow() > 0
        || ledger.lockedUntil().filter(cell.now.wall()::isBefore).isPresent()
        || cell.cappedUntil(ledger).isPresent()
        || cell.maintenance().isPresent()
        || cell.switchover().isPresent()) {
      return false;
    }
    boolean moves =
        CedingRules.cedeForHealth(
            cell,
            "EngineKeepsFailing",
            "the engine keeps failing on this node: " + record.sentence(),
            node ->
                cell.cellAt(node)
                    .filter(NodeRecord.CellRecord::ready)
                    .flatMap(NodeRecord.CellRecord::engine)
                    .filter(there -> !there.failedHere())
                    .isPresent());
    if (moves) {
      engine.keep(engine.run().dismissed(false));
    }
    return moves;
  }
}
