package io.understudy.node.core.interruptions;

import com.google.common.base.Ascii;
import com.google.common.base.CaseFormat;
import java.time.Duration;

/**
 * Why orders could not pass. Many states are only a symptom or a step of a recovery, so an
 * interruption takes its name from the strongest evidence in it.
 */
public enum Cause {
  DRILL(Kind.PLANNED, Evidence.EVENT),
  SWITCHOVER(Kind.PLANNED, Evidence.EVENT),
  NODE_STOPPED(Kind.PLANNED, Evidence.EVENT),
  RESTART(Kind.PLANNED, Evidence.CERTAIN),
  TOOL_RESTART(Kind.PLANNED, Evidence.GUESS),
  HALTED(Kind.OPERATOR, Evidence.EVENT),
  LOGGED_OUT(Kind.OPERATOR, Evidence.EVENT),
  PAUSED(Kind.OPERATOR, Evidence.EVENT),
  OWNER_COMMAND(Kind.OPERATOR, Evidence.EVENT),
  MAINTENANCE(Kind.IBKR, Evidence.CERTAIN),
  IBKR_AWAY(Kind.IBKR, Evidence.CERTAIN),
  IBKR_UNREACHABLE(Kind.IBKR, Evidence.SYMPTOM),
  SESSION_ENDED(Kind.IBKR, Evidence.SYMPTOM),
  LEADER_LOST(Kind.FAULT, Evidence.EVENT),
  NO_QUORUM(Kind.FAULT, Evidence.EVENT),
  CUT_OFF(Kind.FAULT, Evidence.CERTAIN),
  SHUT_OUT(Kind.FAULT, Evidence.CERTAIN),
  COMPETING_SESSION(Kind.FAULT, Evidence.CERTAIN),
  POSITIONS_DIFFER(Kind.FAULT, Evidence.EVENT),
  TURNED_AWAY(Kind.FAULT, Evidence.CERTAIN),
  LOGIN_STUCK(Kind.FAULT, Evidence.CERTAIN),
  LOGIN_FAILED(Kind.FAULT, Evidence.CERTAIN),
  LOGIN_REFUSED(Kind.FAULT, Evidence.CERTAIN),
  LOGIN_UNANSWERED(Kind.FAULT, Evidence.CERTAIN),
  HANDED_BACK(Kind.FAULT, Evidence.CERTAIN),
  OPERATOR_NEEDED(Kind.FAULT, Evidence.CERTAIN),
  ENGINE_DOWN(Kind.FAULT, Evidence.CERTAIN),
  GATEWAY_STOPPED(Kind.FAULT, Evidence.SYMPTOM),
  TAKEOVER(Kind.FAULT, Evidence.SYMPTOM),
  STALLED(Kind.FAULT, Evidence.SYMPTOM),
  GATE_SHUT(Kind.FAULT, Evidence.HINT),
  ENGINE_NOT_RUNNING(Kind.FAULT, Evidence.HINT),
  NO_ANSWER(Kind.UNKNOWN, Evidence.NONE),
  UNSEEN(Kind.UNKNOWN, Evidence.CERTAIN),
  /** One that only a later version knows, or a sum. */
  OTHER(Kind.UNKNOWN, Evidence.CERTAIN);

  /** Whose doing an interruption is. */
  public enum Kind {
    PLANNED,
    OPERATOR,
    IBKR,
    FAULT,
    /** Orders may have passed. */
    UNKNOWN;

    /** As it is stored and shown. */
    public String word() {
      return Ascii.toLowerCase(name());
    }
  }

  /** How much a state says about the cause, the weakest first. */
  private enum Evidence {
    NONE,
    HINT,
    GUESS,
    SYMPTOM,
    CERTAIN,
    /** Certain, but it has its own beginning, and does not explain the trouble before it. */
    EVENT
  }

  /** The first step of an event may show so long before its cause. */
  private static final Duration LEAD_IN_MAX = Duration.ofSeconds(5);

  /** A probe that finds IBKR away explains a login without an answer only for so long. */
  private static final Duration EXPLAINED_WITHIN = Duration.ofMinutes(5);

  private final Kind kind;
  private final Evidence evidence;
  private final String code = CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());

  Cause(Kind kind, Evidence evidence) {
    this.kind = kind;
    this.evidence = evidence;
  }

  static Cause of(String code) {
    for (Cause cause : values()) {
      if (cause.code.equals(code)) {
        return cause;
      }
    }
    return OTHER;
  }

  /** As it is stored and shown, so a constant keeps its name. */
  public String code() {
    return code;
  }

  public Kind kind() {
    return kind;
  }

  public boolean isCertain() {
    return evidence.compareTo(Evidence.CERTAIN) >= 0;
  }

  boolean outweighs(Cause other) {
    return evidence.compareTo(other.evidence) > 0 || explains(other);
  }

  private boolean explains(Cause earlier) {
    return earlier == LOGIN_UNANSWERED && (this == IBKR_AWAY || this == MAINTENANCE);
  }

  /** Whether this state goes on with an interruption of that cause, or begins another one. */
  boolean continues(Cause earlier, Duration lasted) {
    if (this == UNSEEN || earlier == UNSEEN) {
      return this == earlier;
    }
    if (explains(earlier)) {
      return lasted.compareTo(EXPLAINED_WITHIN) <= 0;
    }
    if (!earlier.isCertain()) {
      return evidence != Evidence.EVENT || lasted.compareTo(LEAD_IN_MAX) <= 0;
    }
    boolean intended = earlier.kind == Kind.PLANNED || earlier.kind == Kind.OPERATOR;
    return isCertain() ? this == earlier : !(this == STALLED && intended);
  }
}
