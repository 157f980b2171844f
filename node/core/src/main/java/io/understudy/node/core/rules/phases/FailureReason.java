package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.Outage;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import java.util.Optional;

/**
 * What a leader publishes after a failed login: the cause as the code, and what happened where. It
 * blames IBKR only if IBKR has reported a fault, or the probe has found it away.
 */
final class FailureReason {
  private FailureReason() {}

  static Reason of(CellPass cell, Outage outage) {
    if (!outage.words().isEmpty()) {
      String where =
          outage.cause() == LoginCause.NODE
              ? "the login failed on node " + cell.node.self() + ": "
              : "";
      return new Reason(code(cell, outage, outage.cause()), where + outage.words());
    }
    Optional<LoginAttempt> last =
        cell.ledger().sinceSuccess().reverse().stream()
            .filter(LoginAttempt::mayHaveFailed)
            .findFirst();
    LoginCause cause =
        last.map(login -> login.wasCutShort() ? LoginCause.CUT_SHORT : login.cause())
            .orElse(LoginCause.UNKNOWN);
    return new Reason(
        code(cell, outage, cause),
        last.map(login -> "the last login, on node " + login.node() + ", " + outcome(cause))
            .orElse("the last login did not succeed"));
  }

  private static ReasonCode code(CellPass cell, Outage outage, LoginCause cause) {
    boolean unexplained = cause == LoginCause.UNKNOWN;
    if (outage.course() == Outage.Course.AWAY
        || (outage.course() == Outage.Course.BACK && unexplained)) {
      return ReasonCode.IBKR_AWAY;
    }
    return unexplained && cell.settings.loginBudget().byTool()
        ? ReasonCode.TOOL_FAILED
        : cause.code();
  }

  private static String outcome(LoginCause cause) {
    return switch (cause) {
      case UNKNOWN -> "got no clear answer";
      case STUCK -> "stopped at an unknown window or page";
      case NODE -> "failed because of that node";
      case CUT_SHORT -> "was cut short";
      case OWNER -> "was not accepted";
      case IBKR -> "met a fault at IBKR";
    };
  }
}
