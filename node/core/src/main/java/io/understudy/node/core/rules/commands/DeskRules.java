package io.understudy.node.core.rules.commands;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import java.time.Instant;
import java.util.Optional;

/**
 * What an operator's desk may do. A desk asks before each step, outside a pass, and each answer is
 * the reason against it. {@code leased} is this node's cell if its lease runs at that instant.
 */
public final class DeskRules {
  private static final ImmutableSet<Phase> LOGGED_IN =
      ImmutableSet.of(Phase.RECONCILING, Phase.SERVING, Phase.NEEDS_OPERATOR);

  /** One probe without an answer must not end a cancellation. */
  private static final ImmutableSet<SessionState> USABLE =
      ImmutableSet.of(SessionState.ESTABLISHED, SessionState.UNKNOWN);

  private DeskRules() {}

  /** The cell, while it still leads under the epoch in which the desk began. */
  public static Optional<CellRecord> leading(Optional<CellRecord> leased, Epoch epoch) {
    return leased.filter(own -> own.phase().entitled() && own.epoch().equals(epoch));
  }

  /** The epoch under which input may reach the program's windows, or none. */
  public static Epoch epochOfInput(Optional<CellRecord> leased) {
    return leased
        .filter(cell -> cell.phase().mayAct() || cell.phase() == Phase.NEEDS_OPERATOR)
        .map(CellRecord::epoch)
        .orElse(Epoch.NONE);
  }

  public static Optional<String> againstAsking(
      GatewayId id, Optional<CellRecord> leased, Epoch epoch) {
    Optional<CellRecord> cell = leading(leased, epoch);
    if (cell.isEmpty()) {
      return Optional.of("the node that was asked does not lead " + id);
    }
    return LOGGED_IN.contains(cell.get().phase()) && USABLE.contains(cell.get().session())
        ? Optional.empty()
        : Optional.of("the leader of " + id + " has no session at IBKR");
  }

  /** In addition to {@link #againstAsking}. */
  public static Optional<String> againstCancelling(Optional<CellRecord> leased, boolean halted) {
    return halted && leased.filter(CellRecord::gateOpen).isEmpty()
        ? Optional.empty()
        : Optional.of("trading is not halted on this node");
  }

  /**
   * The rules of the phases see a daily restart, and permit the login that follows. So a restart is
   * refused, or called off, while they would not log in.
   *
   * @param records empty while coordination does not answer
   */
  public static Optional<String> againstRestart(
      GatewayId id,
      Optional<CellRecord> leased,
      Epoch epoch,
      Optional<GatewayRecords> records,
      Instant now) {
    if (leading(leased, epoch).filter(own -> own.phase() == Phase.SERVING).isEmpty()) {
      return Optional.of("the node that was asked does not serve " + id);
    }
    if (records.isEmpty()) {
      return Optional.of(
          "coordination does not answer, so the node would be unable to log in again");
    }
    Directives directives = records.get().directives().value();
    LoginLedger ledger = records.get().ledger().value();
    if (directives.paused()) {
      return Optional.of("automation is paused; run 'understudy resume' first");
    }
    if (directives.switchover().isPresent()
        || records.get().drill().value().underWay().isPresent()) {
      return Optional.of("a switchover or a drill is under way");
    }
    return ledger.lockedUntil().filter(now::isBefore).map(_ -> ledger.lockSentence());
  }
}
