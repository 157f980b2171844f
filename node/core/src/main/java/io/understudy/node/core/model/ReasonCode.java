package io.understudy.node.core.model;

/**
 * The codes of reasons that other parts act on. What keeps a standby from taking over has codes of
 * its own, in {@code StandbyObstacle}. All others are only shown, and may be any word, such as the
 * name of a login's result.
 */
public enum ReasonCode {
  /** A standby that could take over, and waits. */
  STANDBY("Standby"),
  /** A standby that could log in, and could not let orders pass afterwards. */
  UNUSABLE_INPUT("UnusableInput"),
  /** A standby that could log in, and could not be relied on to run the engine. */
  ENGINE_NOT_READY("EngineNotReady"),
  /** The node that may serve without a lease is silent. Only an operator can replace it. */
  HELD_ALONE("HeldAlone"),
  /** That node is not elected, but this standby still hears it. */
  HOLDER_HEARD("HolderHeard"),
  /** The leader keeps its session and passes no order, because it may have been replaced. */
  CUSTODY_IN_DOUBT("CustodyInDoubt"),
  /** The login waits for a one-time code from an operator. */
  CODE_AWAITED("CodeAwaited"),
  /** The login waits for its confirmation on a phone. */
  TAP_AWAITED("TapAwaited"),
  /** The user's own tool logs in, and may be waiting for that confirmation. */
  TAP_POSSIBLE("TapPossible"),
  /** The login waits for the next time step. */
  CODE_STEP_AWAITED("CodeStepAwaited"),
  /** This node's clock is so far behind that its one-time codes are used up. */
  CODE_STEP_FAR_AHEAD("CodeStepFarAhead"),
  /** This node's clock differs from IBKR's, so IBKR would refuse one-time codes. */
  CLOCK_SKEW("ClockSkew"),
  /** Positions are being compared. */
  COMPARING("Reconciling"),
  /** Positions could not be compared. */
  NOT_COMPARED("PositionsUnavailable"),
  /** IBKR did not confirm the last logout. */
  LOGOUT_DOUBTED("LogoutNotConfirmed"),
  /** No operator has let the gateway log in yet. */
  FIRST_LOGIN("FirstLogin"),
  /** The gateway program could not be stopped. */
  FENCE_FAILED("FenceFailed"),
  /** Operators have paused logins and takeovers. */
  AUTOMATION_PAUSED("AutomationPaused"),
  /** The login waits for the end of the owner's Compose command. */
  COMPOSE_RUNS("ComposeRuns"),
  /** The login waits, because its owner has stopped the gateway. */
  STOPPED_BY_OWNER("StoppedByOwner"),
  /** The login waits for the end of IBKR's maintenance. */
  MAINTENANCE("MaintenanceWindow"),
  /** IBKR's trouble keeps the login from succeeding; it is repeated without an operator. */
  IBKR_AWAY("IbkrAway"),
  /** A login got no clear answer, and nothing shows why; it is repeated without an operator. */
  LOGIN_UNANSWERED("LoginUnanswered"),
  /** A login stopped at an unknown window or page, and is repeated. */
  LOGIN_STUCK("LoginStuck"),
  /** A login failed because of the node that made it, and is repeated. */
  LOGIN_FAILED("LoginFailed"),
  /** A crash or a handover cut a login short, and the next one waits. */
  LOGIN_CUT_SHORT("LoginCutShort"),
  /** IBKR refused the credentials or the second factor, and the next login waits. */
  LOGIN_REFUSED("LoginRefused"),
  /** The user's own tool got no session, and nothing shows that IBKR is the cause. */
  TOOL_FAILED("ToolFailed"),
  /** IBKR refuses requests from this node for some minutes. */
  SHUT_OUT("ShutOut"),
  /** The trading relay does not open. */
  RELAY_FAILED("RelayDoesNotOpen"),
  /** The gateway program is not read-only as declared, or is although that is not declared. */
  READ_ONLY_DIFFERS("ReadOnlyDiffers"),
  /** The gateway takes no new connection, and no trading program has tried lately. */
  NO_NEW_CONNECTIONS("NoNewConnections"),
  /** The gateway takes no new connection, and trading programs try in vain. */
  PROGRAMS_TURNED_AWAY("ProgramsTurnedAway"),
  /** Positions are not what is expected. */
  POSITIONS_DIFFER("PositionsDiffer"),
  /** Positions are not what is expected, and programs can only read. */
  ORDERS_REFUSED("OrdersRefused"),
  /** Another program uses the username. */
  COMPETING_SESSION("CompetingSession"),
  /** The login needs an operator who types a one-time code. */
  OPERATOR_CODE_NEEDED("OperatorCodeNeeded"),
  /** No login before a time, or before an operator unlocks them. */
  LOGINS_LOCKED("LoginsLocked"),
  /** IBKR has locked the user; the name of that result of a login. */
  LOCKED_OUT("LOCKED_OUT"),
  /** Too many logins in a row have failed. */
  LOGIN_BUDGET_SPENT("LoginBudgetSpent"),
  /** Logins succeeded, and their sessions were soon lost. */
  NO_STABLE_SERVICE("NoStableService"),
  /** Any other code. */
  OTHER("");

  private final String text;

  ReasonCode(String text) {
    this.text = text;
  }

  static ReasonCode of(String text) {
    for (ReasonCode code : values()) {
      if (code.text.equals(text)) {
        return code;
      }
    }
    return OTHER;
  }

  /** As it is stored and shown; it never changes. */
  public String text() {
    return text;
  }
}
