package io.understudy.node.core.gateway;

import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import java.util.Optional;

/** Whether a login waits for its owner to confirm it on the phone. No decision depends on it. */
public enum Tap {
  NONE,
  /** The user's own tool logs in, so the node cannot see the push. */
  POSSIBLE,
  AWAITED;

  /** What a cell publishes meanwhile, in place of its own reason. */
  public Optional<Reason> reason() {
    return switch (this) {
      case NONE -> Optional.empty();
      case POSSIBLE ->
          Optional.of(
              new Reason(
                  ReasonCode.TAP_POSSIBLE, "the login may be waiting for a tap on your phone"));
      case AWAITED ->
          Optional.of(
              new Reason(ReasonCode.TAP_AWAITED, "the login waits for a tap on your phone"));
    };
  }
}
