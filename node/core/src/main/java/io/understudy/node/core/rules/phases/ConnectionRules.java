package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.gateway.ConnectionTrouble;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.rules.engine.EnginePass;
import java.time.Duration;
import java.util.Optional;

/**
 * A gateway that takes no new connection. Only its end cures it, and that cuts off the programs
 * that it still serves. So it is a reason to make way only if it stops the trading.
 */
final class ConnectionRules {
  /**
   * A program may jam each new gateway soon after its gate has opened. Without this pause, that
   * would cost a login, and cut off the other programs, every few minutes.
   */
  private static final Duration AGAIN_AFTER = Duration.ofMinutes(30);

  private ConnectionRules() {}

  /** Refused orders say more, and have called an operator already. */
  static Optional<Reason> reason(CellPass cell) {
    return cell.status()
        .connectionTrouble()
        .filter(_ -> !cell.refusesOrders())
        .map(trouble ->
            new Reason(
                isUrgent(cell, trouble)
                    ? ReasonCode.PROGRAMS_TURNED_AWAY
                    : ReasonCode.NO_NEW_CONNECTIONS,
                trouble.sentence()));
  }

  /** In a halt, no program could trade anyway. */
  private static boolean isUrgent(CellPass cell, ConnectionTrouble trouble) {
    return !cell.directives().tradingHalted() && (trouble.turnsAway() || keepsGateShut(cell));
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
        && cell.stall().replacedAt().map(at -> cell.due(at.plus(AGAIN_AFTER))).orElse(true)
        && (!trouble.othersTrade()
            || EnginePass.of(cell).filter(engine -> isOutside(engine, trouble)).isPresent());
  }

  /**
   * A client that gets no greeting never names itself, so the engine's own state must show it. A
   * failing side service does not, nor a health URL that answers again: the program that trades may
   * be the engine.
   */
  private static boolean isOutside(EnginePass engine, ConnectionTrouble trouble) {
    return (engine.cell.engine().trouble().isPresent()
            && engine.status().health() != Health.HEALTHY)
        || engine
            .run()
            .instance()
            .filter(it -> trouble.lastAdmitted().filter(it.startedAt()::isBefore).isEmpty())
            .isPresent();
  }
}
