package io.understudy.node.core.login;

import com.google.errorprone.annotations.Immutable;
import java.time.Duration;

/**
 * How often the whole cluster may submit credentials for a username.
 *
 * @param failuresMax refused logins in a row before logins are locked, 1 to 9 (IBKR locks at 10)
 * @param backoff pause after the first refusal; doubles with each further one
 * @param clockSkewMax largest difference to IBKR's clock at which a one-time code may be submitted
 */
@Immutable
public record LoginBudget(int failuresMax, Duration backoff, Duration clockSkewMax) {
  public static final LoginBudget DEFAULT =
      new LoginBudget(3, Duration.ofSeconds(30), Duration.ofSeconds(10));

  /** Whether logins have failed, and one more failure would lock them. */
  public boolean hasOneLeft(LoginLedger ledger) {
    return ledger.failuresInRow() > 0 && ledger.failuresInRow() >= failuresMax - 1;
  }
}
