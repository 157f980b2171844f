package io.understudy.node.core.login;

import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import java.time.Instant;

/**
 * One permitted submission of credentials, as kept in the ledger.
 *
 * @param unproven it has yet to lead to a stable service; see {@link LoginLedger#inVain}
 * @param ranToEnd with the verdict {@code UNKNOWN}: the login ran to its end, and was not cut short
 *     by this node
 * @param secondCode it was granted a second one-time code, so IBKR may count it twice
 * @param overruled a forced unlock has allowed one login after this one, beyond the cap for a day
 * @param yields it was to leave the session to another program that has it
 * @param byTool it was a start of the user's login tool, which submits by itself
 * @param toolSubmissions as in the budget of the node that started that tool
 * @param cause why it failed, once it has a verdict
 */
@Immutable
@RecordBuilder
public record LoginAttempt(
    String id,
    NodeId node,
    Epoch epoch,
    Instant at,
    Verdict verdict,
    boolean unproven,
    boolean ranToEnd,
    boolean secondCode,
    boolean overruled,
    boolean yields,
    boolean byTool,
    int toolSubmissions,
    LoginCause cause)
    implements LoginAttemptBuilder.With {
  /** No tool can submit more often in its time. */
  private static final int SUBMISSIONS_OF_A_TOOL = 3;

  /** One that begins. */
  public LoginAttempt(String id, NodeId node, Epoch epoch, Instant at, Verdict verdict) {
    this(
        id,
        node,
        epoch,
        at,
        verdict,
        true,
        false,
        false,
        false,
        false,
        false,
        0,
        LoginCause.UNKNOWN);
  }

  /** The result of the attempt. */
  public enum Verdict {
    /** The permit was granted; nothing more is known. */
    OPEN,
    SUCCEEDED,
    /** Nothing reached IBKR that it could hold against the user. */
    NOT_SUBMITTED,
    /** IBKR refused the credentials, the code, or heard no second factor in time. */
    REFUSED,
    /** Submitted, and no answer that settles it. */
    UNKNOWN,
    /** It failed, and an operator has unlocked the logins since. */
    FORGIVEN
  }

  /** Whether it counts against the budget, whose end locks the logins. */
  public boolean counts() {
    return verdict == Verdict.REFUSED;
  }

  /** Whether it counts against the cap for a day: all that is not known to be harmless does. */
  public boolean mayHaveFailed() {
    return verdict != Verdict.SUCCEEDED && verdict != Verdict.NOT_SUBMITTED;
  }

  /** Whether its node crashed or gave the gateway up before IBKR's answer was known. */
  public boolean wasCutShort() {
    return verdict == Verdict.OPEN || (verdict == Verdict.UNKNOWN && !ranToEnd);
  }

  /** How many failed logins IBKR may count for it. */
  int submissions() {
    return byTool ? ofTool(toolSubmissions) : secondCode ? 2 : 1;
  }

  /** Records and journals of earlier versions have no number. */
  static int ofTool(int submissions) {
    return submissions > 0 ? submissions : SUBMISSIONS_OF_A_TOOL;
  }

  /** It has led to a stable service, or its end was intended. */
  public LoginAttempt proven() {
    return withUnproven(false);
  }
}
