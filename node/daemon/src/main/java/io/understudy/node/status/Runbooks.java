package io.understudy.node.status;

import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayView.LocatedCell;
import io.understudy.v1.Advice;
import io.understudy.v1.Cluster;
import java.util.Optional;

/** Which runbook explains a piece of advice. Names are like {@code alerts/NodeDown}. Pure. */
public final class Runbooks {
  private static final ImmutableMap<String, String> BY_REASON =
      ImmutableMap.<String, String>builder()
          .put(ReasonCode.TAP_AWAITED.text(), "LoginAwaitsTap")
          .put(ReasonCode.TAP_POSSIBLE.text(), "LoginAwaitsTap")
          .put(ReasonCode.CODE_AWAITED.text(), "SecondFactorMissed")
          .put(ReasonCode.OPERATOR_CODE_NEEDED.text(), "SecondFactorMissed")
          .put(LoginResult.Kind.SECOND_FACTOR_MISSED.name(), "SecondFactorMissed")
          .put(ReasonCode.POSITIONS_DIFFER.text(), "ReconciliationMismatch")
          .put(ReasonCode.ORDERS_REFUSED.text(), "ReconciliationMismatch")
          .put(ReasonCode.COMPETING_SESSION.text(), "CompetingSession")
          .put(ReasonCode.CLOCK_SKEW.text(), "ClockSkew")
          .put(ReasonCode.CODE_STEP_FAR_AHEAD.text(), "ClockSkew")
          .put(ReasonCode.LOGIN_BUDGET_SPENT.text(), "LoginLocked")
          .put(ReasonCode.STOPPED_BY_OWNER.text(), "GatewayStopped")
          .put(ReasonCode.TOOL_FAILED.text(), "GatewayDown")
          .put(ReasonCode.IBKR_AWAY.text(), "IbkrAway")
          .put(ReasonCode.MAINTENANCE.text(), "IbkrAway")
          .put(ReasonCode.SHUT_OUT.text(), "GatewayShutOut")
          .put(ReasonCode.READ_ONLY_DIFFERS.text(), "SettingsDiffer")
          .put(ReasonCode.CUSTODY_IN_DOUBT.text(), "ServingWithoutCoordination")
          .buildOrThrow();

  private Runbooks() {}

  /**
   * For each piece of the cluster's advice that has a runbook.
   *
   * @param status where {@code cluster} comes from
   */
  public static ImmutableMap<Advice, String> of(Cluster cluster, NodeStatus status) {
    return Attention.of(cluster, status).stream()
        .filter(attention -> !attention.runbook().isEmpty())
        .collect(
            ImmutableMap.toImmutableMap(
                Attention::message, Attention::runbook, (first, _) -> first));
  }

  static String alert(String name) {
    return "alerts/" + name;
  }

  /** For the advice of {@link OrderFlow}. */
  static String ofFlow(GatewayView view, NodeStatus status) {
    if (view.cells().values().stream().filter(OrderFlow::serves).count() > 1) {
      return alert("SplitView");
    }
    Optional<LocatedCell> leading =
        view.located().filter(each -> OrderFlow.serves(each.cell())).findFirst().or(view::leading);
    if (leading.isEmpty()) {
      return alert("NoLeader");
    }
    return OrderFlow.silent(leading.get().node(), status)
        ? "procedures/failover"
        : alert(ofLeader(leading.get().cell()));
  }

  private static String ofLeader(CellRecord cell) {
    String byReason = BY_REASON.get(cell.reason().code());
    if (byReason != null) {
      return byReason;
    }
    if (cell.refusesOrders() && cell.gateOpen()) {
      return "ReconciliationMismatch";
    }
    if (cell.admitsNobody()) {
      return "NewConnectionsFail";
    }
    if (cell.session() == SessionState.COMPETING) {
      return "CompetingSession";
    }
    if (cell.phase() == Phase.NEEDS_OPERATOR) {
      return "OperatorNeeded";
    }
    return cell.gateOpen() ? "GatewayDown" : "LeaderWithoutGate";
  }
}
