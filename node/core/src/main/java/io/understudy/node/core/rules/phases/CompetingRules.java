package io.understudy.node.core.rules.phases;

import com.google.common.collect.Comparators;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.Effect;
import java.time.Duration;
import java.util.Optional;

/**
 * Another program has the session of this username. The cell takes it back once, if it may. After
 * that it stops its own program, which could take the session back by itself, and asks with growing
 * pauses, by logins that yield to a session that is there.
 */
final class CompetingRules {
  /** A session lost again this soon after it was taken back is left alone. */
  private static final Duration RETAKE_PAUSE = Duration.ofMinutes(10);

  private static final Duration PAUSE_FIRST = Duration.ofSeconds(30);
  private static final Duration PAUSE_MAX = Duration.ofMinutes(15);

  private CompetingRules() {}

  /**
   * The other program may be the next leader's, so the session is taken back only after a lease
   * renewal that was sent after this was seen.
   */
  static void taken(CellPass cell) {
    boolean again =
        cell.lastRetake()
            .filter(at -> cell.now.monotonic().since(at).compareTo(RETAKE_PAUSE) < 0)
            .isPresent();
    if (cell.settings.competing() == CellSettings.CompetingPolicy.YIELD || again) {
      leave(
          cell,
          "another program with this username took the session%s: not taking it back"
              .formatted(again ? " twice within ten minutes" : ""));
      return;
    }
    MonotonicTime seenAt = cell.probedAt().orElse(cell.since());
    boolean confirmed =
        cell.seen.lease().filter(lease -> lease.lastSent().isAfter(seenAt)).isPresent();
    if (!cell.mayAct() || !confirmed || !cell.mayUseSession()) {
      return;
    }
    cell.retake();
    cell.reopenSession(
        true,
        ReasonCode.COMPETING_SESSION.text(),
        "another program took the session; taking it back once");
  }

  /**
   * A login has found the session with another program.
   *
   * @param other whose it is
   */
  static void found(CellPass cell, String other) {
    leave(
        cell,
        "another program with this username holds the session: not taking it back (" + other + ")");
  }

  private static void leave(CellPass cell, String sentence) {
    if (cell.settings.secondFactor().needsOperator()) {
      cell.needOperator(
          Stage.OperatorCause.COMPETING_SESSION, ReasonCode.COMPETING_SESSION, sentence);
      return;
    }
    Duration pause =
        cell.yielding()
            .map(last -> Comparators.min(last.pause().multipliedBy(2), PAUSE_MAX))
            .orElse(PAUSE_FIRST);
    if (cell.yielding().isEmpty()) {
      String code = ReasonCode.COMPETING_SESSION.text();
      cell.effect(id -> new Effect.RecordHistory(id, cell.gateway(), cell.history(code, sentence)));
    }
    cell.leaveSession(
        new CellState.Yielding(
            sentence, pause, cell.now.monotonic().plus(pause), cell.now.wall().plus(pause)));
    cell.restartGateway(ReasonCode.COMPETING_SESSION.text(), sentence);
  }

  /** Ends with the next session. An operator's login takes the session from the other program. */
  static boolean yields(CellPass cell) {
    return (cell.yielding().isPresent() || lastLoginYielded(cell)) && !cell.loginOrdered();
  }

  /** The attempt as the ledger keeps it, so that a restart or a handover displaces nobody. */
  static LoginAttempt noted(CellPass cell, LoginAttempt attempt) {
    return attempt.withYields(yields(cell));
  }

  /** A former leader's login that was cut short may have left a session of our own. */
  private static boolean lastLoginYielded(CellPass cell) {
    return cell.ledger().attempts().reverse().stream()
        .findFirst()
        .filter(LoginAttempt::yields)
        .filter(last ->
            last.verdict() == LoginAttempt.Verdict.OPEN
                ? last.epoch().equals(cell.epoch())
                : last.verdict() == LoginAttempt.Verdict.NOT_SUBMITTED || last.ranToEnd())
        .isPresent();
  }

  /** The pause that the next login waits for. Either clock ends it, since the wall's may be set. */
  static Optional<CellState.Yielding> pause(CellPass cell) {
    return cell.yielding()
        .filter(last -> yields(cell) && !cell.due(last.end()) && !cell.reached(last.endWall()));
  }

  /** Whether the other program had the session when this cell last could tell. */
  static boolean competes(CellPass cell) {
    return cell.status().session() == SessionState.COMPETING || pause(cell).isPresent();
  }
}
