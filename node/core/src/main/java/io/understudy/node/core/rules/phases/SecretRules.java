package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.StandbyObstacle;
import java.util.Optional;

/**
 * NewestSecret: a node marks its secrets in the ledger when they are the newest, and does not log
 * in while one of them is outdated. A session that exists is left alone.
 */
public final class SecretRules {
  private SecretRules() {}

  static Optional<String> outdated(CellPass cell) {
    return cell.secrets().outdated(cell.ledger(), cell.node.self(), cell.now.wall());
  }

  /** A standby writes the mark itself: the leader may be gone, or of a version without marks. */
  public static void mark(CellPass cell) {
    Optional<GatewayRecords> fresh = cell.freshRecords();
    if (fresh.isEmpty() || !cell.mayAct()) {
      return;
    }
    GatewayRecords records = fresh.orElseThrow();
    LoginLedger ledger = records.ledger().value();
    LoginLedger marked = cell.secrets().markedIn(ledger, cell.node.self(), cell.now.wall());
    if (marked.secrets().equals(ledger.secrets())) {
      return;
    }
    GuardedWrite.Update update = new GuardedWrite.LedgerUpdate(marked, records.ledger().version());
    if (cell.write(records, ImmutableList.of(), ImmutableList.of(update), Optional.empty())
        .isPresent()) {
      // The cell does not wait for this write. It repeats it until a later read shows it.
      cell.needNewRecords();
    }
  }

  /** What keeps a standby from taking over. */
  static Optional<Reason> obstacleToLead(CellPass cell) {
    return outdated(cell)
        .map(sentence -> StandbyObstacle.SECRET_OUTDATED.because("standby, but " + sentence));
  }

  /**
   * Hands over, or calls an operator, instead of a login with an old secret. Returns whether it
   * did.
   */
  static boolean stopsLogin(CellPass cell) {
    Optional<String> outdated = outdated(cell);
    if (outdated.isPresent() && !handOver(cell, outdated.orElseThrow())) {
      cell.needOperator(
          Stage.OperatorCause.SECRET_OUTDATED,
          StandbyObstacle.SECRET_OUTDATED.because(outdated.orElseThrow()));
    }
    return outdated.isPresent();
  }

  /** Hands over to a node that has become ready meanwhile. Returns whether it did. */
  static boolean leftToAnother(CellPass cell) {
    return outdated(cell).filter(sentence -> handOver(cell, sentence)).isPresent();
  }

  private static boolean handOver(CellPass cell, String sentence) {
    boolean handsOver =
        CedingRules.cedeForHealth(cell, StandbyObstacle.SECRET_OUTDATED.code(), sentence);
    if (handsOver) {
      // It is ready again as soon as it has the new secret.
      cell.rejoinElectionNow();
    }
    return handsOver;
  }
}
