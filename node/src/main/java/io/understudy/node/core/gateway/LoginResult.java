package io.understudy.node.core.gateway;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.login.LoginAttempt.Verdict;
import io.understudy.node.core.model.Sentence;
import java.time.Instant;
import java.util.Optional;

/**
 * The result of one permitted login.
 *
 * @param detail one sentence for people: what was seen, where, and the remedy; never a secret
 * @param lockedUntil with {@link Kind#LOCKED_OUT}: the time that IBKR named, if it named one
 */
@Immutable
public record LoginResult(Kind kind, String detail, Optional<Instant> lockedUntil) {
  public LoginResult {
    detail = Sentence.cut(detail);
  }

  public static LoginResult of(Kind kind, String detail) {
    return new LoginResult(kind, detail, Optional.empty());
  }

  /** Whether the login succeeded as far as the page tells. */
  public boolean reportsSuccess() {
    return kind == Kind.SUBMITTED || kind == Kind.SESSION_RETAKEN;
  }

  /**
   * The kinds, each with its verdict for the ledger and whether trying again by itself can help.
   */
  public enum Kind {
    /** The page reported success; the gateway's status must confirm it. */
    SUBMITTED(Verdict.SUCCEEDED, true),
    /** As submitted; another login had taken the session from this node, and it was taken back. */
    SESSION_RETAKEN(Verdict.SUCCEEDED, true),
    /** IBKR accepted the credentials, and the session was left to another login that has it. */
    SESSION_LEFT(Verdict.UNKNOWN, false),
    /** IBKR refused user name or password. */
    CREDENTIALS_REFUSED(Verdict.REFUSED, true),
    /** IBKR refused the one-time code. */
    CODE_REFUSED(Verdict.REFUSED, true),
    /** The notification was not confirmed in time. */
    SECOND_FACTOR_MISSED(Verdict.REFUSED, true),
    /** IBKR says that the user is locked, or that there were too many attempts. */
    LOCKED_OUT(Verdict.REFUSED, false),
    /** Live was asked for and the user is a paper user, or the other way round. */
    WRONG_MODE(Verdict.REFUSED, false),
    /** The page asks for a factor that cannot be automated. */
    FACTOR_UNSUPPORTED(Verdict.REFUSED, false),
    /** The form was submitted and nothing conclusive came back. */
    NO_ANSWER(Verdict.UNKNOWN, true),
    /**
     * The password was submitted, and the answer is on the driver's list of IBKR's server faults.
     * It does not count against the budget, only against the cap for a day.
     */
    SERVER_FAULT(Verdict.UNKNOWN, true),
    /** The driver's probe found IBKR away. Nothing was submitted. */
    IBKR_AWAY(Verdict.NOT_SUBMITTED, true),
    /**
     * The page reported success, but IBKR then refused every request: this machine's address must
     * be confirmed on its website first. Another login from here cannot help.
     */
    ADDRESS_NOT_CONFIRMED(Verdict.UNKNOWN, false),
    /**
     * The login goes on only when an operator has answered IBKR's messages or an agreement, or
     * unlocked the program.
     */
    MESSAGES_UNREAD(Verdict.UNKNOWN, false),
    /** The empty form came back after a submission, without a word about why. */
    FORM_RETURNED(Verdict.UNKNOWN, true),
    /**
     * IBKR refuses this machine's address for some minutes, because there were too many requests
     * (429). Nothing was submitted.
     */
    SHUT_OUT(Verdict.NOT_SUBMITTED, true),
    /** IBKR's edge refuses this machine's address altogether (403). Nothing was submitted. */
    ADDRESS_REFUSED(Verdict.NOT_SUBMITTED, true),
    /** No login page or no token came: the gateway or IBKR is away. No password was submitted. */
    PAGE_NOT_LOADED(Verdict.NOT_SUBMITTED, true),
    /**
     * A login without a password, by keys or after a restart, led to no brokerage session. IBKR
     * refused nothing, so this counts as little as a login that was never submitted.
     */
    SESSION_NOT_OPENED(Verdict.NOT_SUBMITTED, true),
    /** The page loaded and is not the page we know. Nothing was submitted. */
    PAGE_UNRECOGNISED(Verdict.NOT_SUBMITTED, false),
    /**
     * The login was abandoned before anything was submitted: lease over, code not authorised,
     * shutting down.
     */
    ABANDONED(Verdict.NOT_SUBMITTED, true),
    /** A local part failed (browser, secret file) before anything was submitted. */
    LOCAL_FAILURE(Verdict.NOT_SUBMITTED, true);

    private final Verdict verdict;
    private final boolean retryable;

    Kind(Verdict verdict, boolean retryable) {
      this.verdict = verdict;
      this.retryable = retryable;
    }

    public Verdict verdict() {
      return verdict;
    }

    public boolean retryable() {
      return retryable;
    }
  }
}
