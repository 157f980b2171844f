package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.rules.positions.RecheckRules;
import java.util.Optional;

/**
 * While an operator is needed: keep the gateway harmless, and continue once the operator has acted.
 */
public final class OperatorRules {
  private OperatorRules() {}

  public static void needsOperator(CellPass cell, Stage.NeedsOperator stage) {
    if (stage.cause() == Stage.OperatorCause.POSITIONS_DIFFER) {
      waitForReconcile(cell, stage);
      return;
    }
    if (!fencedMeanwhile(cell, stage)) {
      return;
    }
    if (stage.cause() == Stage.OperatorCause.ADDRESS_NOT_CONFIRMED
        && AddressRules.leftToAnother(cell)) {
      return;
    }
    if (stage.cause() == Stage.OperatorCause.SECRET_OUTDATED && SecretRules.leftToAnother(cell)) {
      return;
    }
    if (stage.cause() == Stage.OperatorCause.LOGIN_NOT_POSSIBLE
        && VersionRules.handsBack(cell, cell.reason().sentence())) {
      return;
    }
    boolean acted =
        switch (stage.cause()) {
          case LOGINS_LOCKED -> unlocked(cell);
          case SECRET_OUTDATED -> SecretRules.outdated(cell).isEmpty();
          case ADDRESS_NOT_CONFIRMED -> cell.loginOrdered() || AddressRules.confirmed(cell);
          case COMPETING_SESSION, LOGIN_NOT_POSSIBLE, CODE_NEEDED -> cell.loginOrdered();
          case POSITIONS_DIFFER -> false;
        };
    if (acted) {
      // An unlock leaves no lock in the records, and one that has ended stays there.
      boolean lockEnded =
          stage.cause() == Stage.OperatorCause.LOGINS_LOCKED
              && cell.ledger().lockedUntil().isPresent();
      cell.transition(
          Signal.OPERATOR_ACTED,
          LoggingIn.first(true, cell.now.monotonic()),
          lockEnded ? "LockEnded" : "PersonActed",
          lockEnded
              ? "the lock on logins has ended; logging in again"
              : "an operator has acted; logging in again");
    }
  }

  private static boolean unlocked(CellPass cell) {
    if (cell.freshRecords().isEmpty()) {
      return false;
    }
    LoginLedger ledger = cell.ledger();
    return ledger.lockedUntil().filter(until -> !cell.reached(until)).isEmpty()
        && ledger.failuresInRow() < cell.settings.loginBudget().failuresMax();
  }

  /** Keeps the gateway harmless, so that it cannot take a session back by itself. */
  private static boolean fencedMeanwhile(CellPass cell, Stage.NeedsOperator stage) {
    if (cell.harmless()) {
      return true;
    }
    Optional<EffectId> fence = stage.fence();
    MonotonicTime fenceAt = stage.fenceAt();
    if (fence.filter(cell::finished).isPresent()) {
      if (cell.succeeded(fence.orElseThrow())) {
        cell.gatewayStopped();
        return true;
      }
      fence = Optional.empty();
      fenceAt = cell.now.monotonic().plus(CedingRules.FENCE_AGAIN);
    }
    if (fence.isEmpty() && cell.due(fenceAt)) {
      fence = Optional.of(cell.effect(id -> new Effect.FenceGateway(id, cell.gateway())));
    }
    cell.stay(stage.fencing(fence, fenceAt));
    return false;
  }

  private static void waitForReconcile(CellPass cell, Stage.NeedsOperator stage) {
    Optional<Stage.Loss> loss = SessionRules.sessionGone(cell, true, stage.loss());
    if (loss.isEmpty()) {
      return;
    }
    cell.stay(stage.with(loss.orElseThrow()));
    String wanted = cell.directives().reconcileRequest();
    if (!wanted.isEmpty() && !wanted.equals(cell.handledReconcile())) {
      cell.transition(
          Signal.RECONCILE_WANTED,
          Stage.Reconciling.from(true, cell.now.monotonic()),
          ReasonCode.COMPARING.text(),
          "comparing positions again at an operator's request");
    } else {
      RecheckRules.whileShut(cell);
    }
  }
}
