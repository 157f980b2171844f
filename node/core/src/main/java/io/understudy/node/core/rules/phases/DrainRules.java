package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.cell.HandoverOrders;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.CutOffOrders;
import java.time.Duration;
import java.util.Optional;

/**
 * NoSilentLoss: before a planned handover, the relay delivers the orders that it has taken. A
 * backlog passes first, while the cell serves as usual. The drain then takes no new order, so it is
 * short. What it cuts off is recorded.
 */
public final class DrainRules {
  /** The relay of an ordinary program has answered by then. */
  private static final Duration SHOWN_AFTER = Duration.ofSeconds(1);

  private DrainRules() {}

  /** Whether the handover need not wait for a backlog; begins that wait if it has not begun. */
  static boolean backlogHasPassed(CellPass cell) {
    if (!mayAwaitBacklog(cell)) {
      return true;
    }
    HandoverOrders orders = present(cell);
    Duration left = HandoverOrders.BACKLOG_MAX.minus(orders.waited());
    if (!left.isPositive()) {
      return true;
    }
    HandoverOrders.Wait wait =
        orders
            .waiting()
            .orElseGet(() ->
                new HandoverOrders.Wait(
                    cell.effect(id -> new Effect.AwaitBacklog(id, cell.gateway())),
                    cell.now.monotonic()));
    cell.handoverOrders(orders.withWaiting(Optional.of(wait)));
    return cell.finished(wait.effect()) || cell.due(wait.since().plus(left));
  }

  /**
   * A gateway in trouble passes no backlog, and may be the reason for the switchover. An operator
   * who forces it does not want to wait, and systemd gives a stopping daemon no time.
   */
  private static boolean mayAwaitBacklog(CellPass cell) {
    return takesOrders(cell)
        && cell.status().usable()
        && !cell.directives().tradingHalted()
        && !cell.seen.stopRequested()
        && cell.switchover().filter(order -> !order.force()).isPresent();
  }

  /**
   * Ends a wait that is over. The relay's report holds for one pass only: if the handover then
   * waits for something else, a new backlog can build up.
   */
  public static void endWait(CellPass cell) {
    cell.handoverOrders()
        .ifPresent(orders ->
            orders
                .waiting()
                .filter(wait -> cell.finished(wait.effect()) || !mayAwaitBacklog(cell))
                .map(wait -> orders.waited().plus(cell.now.monotonic().since(wait.since())))
                .map(waited -> orders.withWaited(waited).withWaiting(Optional.empty()))
                .ifPresent(cell::handoverOrders));
  }

  /** Whether a backlog has delayed the switchover for long enough to say so. */
  static boolean delays(CellPass cell) {
    return cell.handoverOrders()
        .flatMap(HandoverOrders::waiting)
        .filter(wait -> cell.due(wait.since().plus(SHOWN_AFTER)))
        .isPresent();
  }

  private static HandoverOrders present(CellPass cell) {
    String request =
        cell.switchover()
            .filter(order -> !order.target().equals(cell.node.self()))
            .map(Directives.Switchover::requestId)
            .orElse("");
    return cell.handoverOrders()
        .filter(orders -> orders.request().equals(request))
        .orElse(HandoverOrders.of(request));
  }

  /** The relay is shut after a drain that has not delivered everything. */
  static void recordCutOff(CellPass cell, int count) {
    cell.handoverOrders()
        .map(orders -> orders.withCutOff(orders.cutOff() + count))
        .ifPresent(cell::handoverOrders);
    String sentence = CutOffOrders.sentence(cell.node.self(), count);
    cell.effect(
        id -> new Effect.RecordHistory(id, cell.gateway(), cell.history("OrdersCutOff", sentence)));
  }

  /**
   * Whether a switchover need not wait for orders any longer; begins that wait if it has not begun.
   */
  static boolean drained(CellPass cell) {
    if (cell.directives().tradingHalted()) {
      return true;
    }
    if (takesOrders(cell)) {
      cell.handoverOrders(present(cell));
      EffectId effect = cell.effect(id -> new Effect.DrainRelay(id, cell.gateway()));
      cell.moveGate(
          new CellState.Draining(effect, cell.now.monotonic().plus(Effect.DrainRelay.WAIT_MAX)));
    }
    return !(cell.gate() instanceof CellState.Draining draining) || isOver(cell, draining);
  }

  /** A relay that is being opened may have taken orders already. */
  private static boolean takesOrders(CellPass cell) {
    return (cell.gate() instanceof CellState.Open || cell.gate() instanceof CellState.Opening)
        && !cell.gate().readsOnly();
  }

  static boolean isOver(CellPass cell, CellState.Draining draining) {
    return cell.finished(draining.effect()) || cell.due(draining.until());
  }
}
