package io.understudy.node.core.login;

import com.google.errorprone.annotations.Immutable;
import java.time.Duration;
import java.time.Instant;

/**
 * How often the whole cluster may submit credentials for a username.
 *
 * @param failuresMax refused logins in a row before logins are locked, 1 to 9 (IBKR locks at 10)
 * @param backoff pause after the first refusal; doubles with each further one
 * @param clockSkewMax largest difference to IBKR's clock at which a one-time code may be submitted
 * @param byTool the user's login tool submits, so a refusal looks like any login without an answer
 * @param toolSubmissions how often that tool can submit before it is stopped; 0 if that is not
 *     known
 */
@Immutable
public record LoginBudget(
    int failuresMax, Duration backoff, Duration clockSkewMax, boolean byTool, int toolSubmissions) {
  public static final LoginBudget DEFAULT =
      new LoginBudget(3, Duration.ofSeconds(30), Duration.ofSeconds(10));

  public LoginBudget(int failuresMax, Duration backoff, Duration clockSkewMax) {
    this(failuresMax, backoff, clockSkewMax, false, 0);
  }

  /** How many failures the next login may add. */
  public int submissions() {
    return byTool ? LoginAttempt.ofTool(toolSubmissions) : 1;
  }

  /** Whether logins have failed, and one more failure would lock them, or end them for a day. */
  public boolean hasOneLeft(LoginLedger ledger, Instant now) {
    return byTool
        ? LoginPauses.cappedUntil(ledger, now, 2 * submissions()).isPresent()
        : ledger.failuresInRow() > 0 && ledger.failuresInRow() >= failuresMax - 1;
  }
}
