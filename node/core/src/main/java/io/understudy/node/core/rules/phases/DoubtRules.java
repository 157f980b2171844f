package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.CustodyDoubt;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import java.time.Duration;
import java.util.Optional;

/**
 * SingleGate: an operator may force a takeover from a leader whose line is dead. So a leader that
 * has had neither a lease nor IBKR passes no order until it knows that it still leads. It keeps its
 * session meanwhile.
 */
public final class DoubtRules {
  /** One probe that fails must not stop orders until a quorum is back. */
  public static final Duration UNKNOWN_SESSION_MAX = Duration.ofSeconds(15);

  private DoubtRules() {}

  /** Follows {@link AloneRules#review}, which stops a cell that has read another's custody. */
  public static void observe(CellPass cell) {
    boolean unknown = mayBeReplaced(cell) && cell.status().session() == SessionState.UNKNOWN;
    cell.sessionUnknownSince(
        unknown
            ? cell.sessionUnknownSince().or(() -> Optional.of(cell.now.monotonic()))
            : Optional.empty());
    if (!mayBeReplaced(cell)) {
      cell.doubt(CustodyDoubt.NONE);
    } else if (!cell.leaseHeld() && !reachesIbkr(cell)) {
      cell.doubt(CustodyDoubt.RAISED);
    } else if (cell.doubt() != CustodyDoubt.NONE) {
      resolve(cell);
    }
  }

  /**
   * A single node may lose its line before it has seen its new standby. But no standby can claim
   * before this host has got a new configuration, because the records are on this host's server.
   */
  private static boolean mayBeReplaced(CellPass cell) {
    boolean expectsStandby = cell.settings.manualTakeover() || cell.seen.growthConfigured();
    return cell.alone() && (expectsStandby || !AloneRules.isOnlyNode(cell));
  }

  private static boolean reachesIbkr(CellPass cell) {
    Duration patience = UNKNOWN_SESSION_MAX.plus(cell.settings.probeInterval());
    return cell.status().session() == SessionState.ESTABLISHED
        || cell.sessionUnknownSince().filter(at -> !cell.due(at.plus(patience))).isPresent();
  }

  /** The election counts, because a standby's claim may be on its way until it has left. */
  private static void resolve(CellPass cell) {
    if (!cell.mayAct()) {
      cell.doubt(CustodyDoubt.RAISED);
    } else if (cell.doubt() == CustodyDoubt.RAISED) {
      cell.needNewRecords();
      cell.doubt(CustodyDoubt.READING);
    } else if (cell.freshRecords().filter(records -> records.election().ownFirst()).isPresent()) {
      resolveUnlessOverruled(cell);
    }
  }

  /** A standby may act on a forced takeover for as long as that is on record. */
  private static void resolveUnlessOverruled(CellPass cell) {
    boolean overruled =
        cell.directives()
            .switchover()
            .filter(order -> order.overrules() && !order.target().equals(cell.node.self()))
            .isPresent();
    if (!overruled) {
      cell.doubt(CustodyDoubt.NONE);
    } else if (cell.switchover().isEmpty()) {
      CedingRules.abortSwitchover(cell, "withdrew a forced takeover that did not take place");
    }
  }

  /** Why the gate must stay shut. */
  static Optional<Reason> reason(CellPass cell) {
    return cell.doubt() == CustodyDoubt.NONE
        ? Optional.empty()
        : Optional.of(
            new Reason(
                ReasonCode.CUSTODY_IN_DOUBT,
                "this node has lost both coordination and IBKR, and may have been replaced; it keeps"
                    + " its session, and passes orders again when coordination confirms that it leads"));
  }
}
