package io.understudy.node.sim;

import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;

/** The named list: for what a gateway may wait for a person. Operators' own orders are no wait. */
final class LivenessJudge {
  private LivenessJudge() {}

  /** Whether the cell waits for a person. For anything that is not on the list, it must not. */
  static boolean waitsForPerson(Cluster cluster, NodeRecord.CellRecord cell) {
    if (cell.phase() != Phase.NEEDS_OPERATOR) {
      return false;
    }
    if (!isListed(cluster, cell.gateway(), cell.reason().code())) {
      throw new PromiseBroken(
          Promise.LIVENESS, cell.gateway() + " waits for a person without need: " + cell.reason());
    }
    return true;
  }

  private static boolean isListed(Cluster cluster, GatewayId gateway, String code) {
    SecondFactorKind factor = cluster.cell(gateway).secondFactor();
    return switch (code) {
      case "LoginsLocked", "LoginBudgetSpent", "LOCKED_OUT" -> wasRefused(cluster, gateway);
      case "SECOND_FACTOR_MISSED", "OperatorCodeNeeded", "CompetingSession" ->
          factor == SecondFactorKind.PUSH || factor == SecondFactorKind.OPERATOR;
      // This is all that the node sees when the user's own tool misses its second factor.
      case "NO_ANSWER" -> cluster.cell(gateway).loginBudget().byTool() && factor.needsOperator();
      case "ADDRESS_NOT_CONFIRMED", "SecretOutdated", "PositionsDiffer" -> true;
      default -> false;
    };
  }

  /** An unlock may be on record a moment before the cell has seen it. */
  private static boolean wasRefused(Cluster cluster, GatewayId gateway) {
    return cluster.ensemble().ledger(gateway).attempts().stream()
        .map(LoginAttempt::verdict)
        .anyMatch(verdict ->
            verdict == LoginAttempt.Verdict.REFUSED || verdict == LoginAttempt.Verdict.FORGIVEN);
  }
}
