package io.understudy.node.core.gateway;

import static io.understudy.node.core.login.LoginCause.IBKR;
import static io.understudy.node.core.login.LoginCause.NODE;
import static io.understudy.node.core.login.LoginCause.OWNER;
import static io.understudy.node.core.login.LoginCause.STUCK;
import static io.understudy.node.core.login.LoginCause.UNKNOWN;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.login.LoginAttempt.Verdict;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.model.Sentence;
import java.time.Instant;
import java.util.Optional;

/**
 * The result of one permitted login.
 *
 * @param detail one sentence for people: what was seen, where, and the remedy; never a secret
 * @param lockedUntil with {@link Kind#LOCKED_OUT}: the time that IBKR named, if it named one
 * @param cause why it failed: that of its kind, unless the driver has seen more
 */
@Immutable
public record LoginResult(
    Kind kind, String detail, Optional<Instant> lockedUntil, LoginCause cause) {
  public LoginResult {
    detail = Sentence.cut(detail);
  }

  public LoginResult(Kind kind, String detail, Optional<Instant> lockedUntil) {
    this(kind, detail, lockedUntil, kind.cause);
  }

  public static LoginResult of(Kind kind, String detail) {
    return new LoginResult(kind, detail, Optional.empty());
  }

  /**
   * Nothing conclusive followed the submission.
   *
   * @param atUnknownWindow the time ran out at a window that the driver does not know
   */
  public static LoginResult noAnswer(String detail, boolean atUnknownWindow) {
    return of(Kind.NO_ANSWER, detail).causedBy(atUnknownWindow ? STUCK : UNKNOWN);
  }

  /** A part of the node failed after the submission, so IBKR's answer is not known. */
  public static LoginResult failedAfterSubmission(String detail) {
    return of(Kind.NO_ANSWER, detail).causedBy(NODE);
  }

  public LoginResult causedBy(LoginCause value) {
    return new LoginResult(kind, detail, lockedUntil, value);
  }

  public LoginResult withDetail(String value) {
    return new LoginResult(kind, value, lockedUntil, cause);
  }

  /** Whether the login stopped at a window or page that the driver does not know. */
  public boolean stuck() {
    return cause == STUCK;
  }

  /** Whether the login succeeded as far as the page tells. */
  public boolean reportsSuccess() {
    return kind == Kind.SUBMITTED || kind == Kind.SESSION_RETAKEN;
  }

  /**
   * This result for a login whose push or passkey was still unconfirmed. IBKR has accepted the
   * password by then, and what it shows when the push expires is not known. As an outage, the login
   * would be repeated all night, and IBKR counts each missed push towards its lock.
   */
  public LoginResult whileUnconfirmed() {
    boolean vague =
        kind == Kind.NO_ANSWER
            || kind == Kind.FORM_RETURNED
            || kind == Kind.SERVER_FAULT
            || kind == Kind.SESSION_NOT_OPENED;
    String missed = "The login ended before its second factor was seen to be confirmed";
    if (kind == Kind.CREDENTIALS_REFUSED) {
      return of(Kind.SECOND_FACTOR_MISSED, missed);
    }
    return vague
        ? of(Kind.SECOND_FACTOR_MISSED, missed + ". " + detail)
            .causedBy(cause == NODE ? NODE : OWNER)
        : this;
  }

  /** The kinds, each with its verdict for the ledger and its usual cause. */
  public enum Kind {
    /** The page reported success; the gateway's status must confirm it. */
    SUBMITTED(Verdict.SUCCEEDED, UNKNOWN),
    /** As submitted; another login had taken the session from this node, and it was taken back. */
    SESSION_RETAKEN(Verdict.SUCCEEDED, UNKNOWN),
    /**
     * IBKR accepted the credentials, and the session was left to another login that has it. That is
     * no failure, and is not known to end a row of failures either.
     */
    SESSION_LEFT(Verdict.NOT_SUBMITTED, OWNER),
    /** IBKR refused user name or password. */
    CREDENTIALS_REFUSED(Verdict.REFUSED, OWNER),
    /** IBKR refused the one-time code. */
    CODE_REFUSED(Verdict.REFUSED, OWNER),
    /** The notification was not confirmed in time. */
    SECOND_FACTOR_MISSED(Verdict.REFUSED, OWNER),
    /** IBKR says that the user is locked, or that there were too many attempts. */
    LOCKED_OUT(Verdict.REFUSED, OWNER),
    /** Live was asked for and the user is a paper user, or the other way round. */
    WRONG_MODE(Verdict.REFUSED, OWNER),
    /** The page asks for a factor that cannot be automated. */
    FACTOR_UNSUPPORTED(Verdict.REFUSED, OWNER),
    /** IBKR no longer accepts this version of its program, which the driver never starts again. */
    VERSION_REFUSED(Verdict.REFUSED, OWNER),
    /** The form was submitted and nothing conclusive came back. */
    NO_ANSWER(Verdict.UNKNOWN, UNKNOWN),
    /** The password was submitted, and IBKR answered with a fault of its own. */
    SERVER_FAULT(Verdict.UNKNOWN, IBKR),
    /** The driver's probe found IBKR away. Nothing was submitted. */
    IBKR_AWAY(Verdict.NOT_SUBMITTED, IBKR),
    /**
     * The page reported success, but IBKR then refused every request: this machine's address must
     * be confirmed on its website first. Another login from here cannot help.
     */
    ADDRESS_NOT_CONFIRMED(Verdict.UNKNOWN, OWNER),
    /**
     * The login goes on only when an operator has answered IBKR's messages or an agreement, or
     * unlocked the program.
     */
    MESSAGES_UNREAD(Verdict.UNKNOWN, OWNER),
    /** The empty form came back after a submission, without a word about why. */
    FORM_RETURNED(Verdict.UNKNOWN, UNKNOWN),
    /**
     * IBKR refuses this machine's address for some minutes, because there were too many requests
     * (429). Nothing was submitted.
     */
    SHUT_OUT(Verdict.NOT_SUBMITTED, IBKR),
    /** IBKR's edge refuses this machine's address altogether (403). Nothing was submitted. */
    ADDRESS_REFUSED(Verdict.NOT_SUBMITTED, IBKR),
    /** No login page or no token came: the gateway or IBKR is away. No password was submitted. */
    PAGE_NOT_LOADED(Verdict.NOT_SUBMITTED, UNKNOWN),
    /**
     * A login without a password, by keys or after a restart, led to no brokerage session. IBKR
     * refused nothing, so this counts as little as a login that was never submitted.
     */
    SESSION_NOT_OPENED(Verdict.NOT_SUBMITTED, UNKNOWN),
    /** The page loaded and is not the page we know. Nothing was submitted. */
    PAGE_UNRECOGNISED(Verdict.NOT_SUBMITTED, STUCK),
    /**
     * The login was abandoned before anything was submitted: lease over, code not authorised,
     * shutting down.
     */
    ABANDONED(Verdict.NOT_SUBMITTED, NODE),
    /** A local part failed (browser, secret file) before anything was submitted. */
    LOCAL_FAILURE(Verdict.NOT_SUBMITTED, NODE);

    private final Verdict verdict;
    private final LoginCause cause;

    Kind(Verdict verdict, LoginCause cause) {
      this.verdict = verdict;
      this.cause = cause;
    }

    public Verdict verdict() {
      return verdict;
    }
  }
}
