package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.ports.Effect;

/** NoSilentLoss: before a planned handover, the relay delivers the orders that it has taken. */
final class DrainRules {
  private DrainRules() {}

  /**
   * Whether a switchover need not wait for orders any longer; begins that wait if it has not begun.
   */
  static boolean drained(CellPass cell) {
    if (!cell.settings.drains() || cell.directives().tradingHalted()) {
      return true;
    }
    // A relay that is being opened may have taken orders already.
    boolean takesOrders =
        cell.gate() instanceof CellState.Open || cell.gate() instanceof CellState.Opening;
    if (takesOrders && !cell.gate().readsOnly()) {
      EffectId effect = cell.effect(id -> new Effect.DrainRelay(id, cell.gateway()));
      cell.moveGate(
          new CellState.Draining(effect, cell.now.monotonic().plus(Effect.DrainRelay.WAIT_MAX)));
    }
    return !(cell.gate() instanceof CellState.Draining draining) || isOver(cell, draining);
  }

  static boolean isOver(CellPass cell, CellState.Draining draining) {
    return cell.finished(draining.effect()) || cell.due(draining.until());
  }
}
