package io.understudy.node.core.login;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Epoch;

/**
 * Permits one submission of credentials; granted by a transaction in coordination.
 *
 * @param yields whether a session that another program has is left to it
 */
@Immutable
public record LoginPermit(String attemptId, Epoch epoch, boolean yields) {
  /** One that takes the session. */
  public LoginPermit(String attemptId, Epoch epoch) {
    this(attemptId, epoch, false);
  }
}
