package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.gateway.ConnectionTrouble;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.rules.engine.EnginePass;
import java.util.Optional;

/**
 * A gateway that takes no new connection. Only its end cures it, and that cuts off the programs
 * that it still serves. So it is a reason to make way only if it stops the trading.
 */
final class ConnectionRules {
  private ConnectionRules() {}

  /** A halt and refused orders say more. */
  static Optional<Reason> reason(CellPass cell) {
    return cell.status()
        .connectionTrouble()
        .filter(_ -> !cell.directives().tradingHalted() && !cell.refusesOrders())
        .map(trouble ->
            new Reason(
                trouble.turnsAway()
                    ? ReasonCode.PROGRAMS_TURNED_AWAY
                    : ReasonCode.NO_NEW_CONNECTIONS,
                trouble.sentence()));
  }

  /** Empty unless the leader should make way for it. In IBKR's maintenance no login may follow. */
  static Optional<String> stopsTrading(CellPass cell) {
    return cell.status()
        .connectionTrouble()
        .filter(trouble -> !trouble.mayBeFull() && cell.maintenance().isEmpty())
        .filter(trouble -> keepsGateShut(cell) || keepsTradersOut(cell, trouble))
        .map(ConnectionTrouble::sentence);
  }

  /** A gateway that gives no order id does not say whether it is read-only. */
  private static boolean keepsGateShut(CellPass cell) {
    return cell.status().settings().objects();
  }

  private static boolean keepsTradersOut(CellPass cell, ConnectionTrouble trouble) {
    return trouble.turnsAway()
        && (!trouble.othersTrade()
            || EnginePass.of(cell).filter(engine -> isOutside(engine, trouble)).isPresent());
  }

  /** A client that gets no greeting never names itself, so the engine's own state must show it. */
  private static boolean isOutside(EnginePass engine, ConnectionTrouble trouble) {
    return engine.cell.engine().trouble().isPresent()
        || engine.status().failingService().isPresent()
        || engine
            .run()
            .instance()
            .filter(it -> trouble.lastAdmitted().filter(it.startedAt()::isBefore).isEmpty())
            .isPresent();
  }
}
