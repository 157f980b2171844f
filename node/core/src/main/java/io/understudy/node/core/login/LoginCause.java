package io.understudy.node.core.login;

import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a login failed. The leader publishes it as the code of its reason, and the headline, the
 * record of interruptions and the alerts all read it there.
 */
public enum LoginCause {
  /** Nothing shows whether IBKR or the node is at fault. */
  UNKNOWN(ReasonCode.LOGIN_UNANSWERED),
  /** It stopped at a window or page that the driver does not know. */
  STUCK(ReasonCode.LOGIN_STUCK),
  /** A part of the node failed or was too slow, so another node may do better. */
  NODE(ReasonCode.LOGIN_FAILED),
  /** The node crashed or gave the gateway up before the login had ended. */
  CUT_SHORT(ReasonCode.LOGIN_CUT_SHORT),
  /** Only the owner can correct it: the credentials, the second factor or the account. */
  OWNER(ReasonCode.LOGIN_REFUSED),
  /** IBKR has reported a fault of its own, or the probe has found it away. */
  IBKR(ReasonCode.IBKR_AWAY);

  private final ReasonCode code;

  LoginCause(ReasonCode code) {
    this.code = code;
  }

  public ReasonCode code() {
    return code;
  }

  /** Empty if the reason is not about a failed login. */
  public static Optional<LoginCause> of(Reason reason) {
    return reason.is(ReasonCode.TOOL_FAILED)
        ? Optional.of(UNKNOWN)
        : Stream.of(values()).filter(cause -> reason.is(cause.code)).findFirst();
  }
}
