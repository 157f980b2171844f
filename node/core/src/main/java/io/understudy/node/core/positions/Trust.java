package io.understudy.node.core.positions;

import com.google.errorprone.annotations.Immutable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;

/**
 * A holding has passed the gate although it differed, in the belief that the engine will book the
 * fills. {@link TrustCheck} finds out whether it has.
 *
 * @param since from when the engine has been able to book them; empty while it cannot, or while
 *     nothing is to be checked
 * @param lacking the difference that the last comparison found overdue
 */
@Immutable
public record Trust(Optional<Instant> since, Optional<BigDecimal> lacking) {
  static final Trust GIVEN = new Trust(Optional.empty(), Optional.empty());

  /** Starts the engine's time unless it runs already. */
  public Trust running(Instant now) {
    return since.isPresent() ? this : new Trust(Optional.of(now), Optional.empty());
  }

  /** The engine will get all of its time again. */
  public Trust suspended() {
    return GIVEN;
  }

  public boolean isRunning() {
    return since.isPresent();
  }

  /** Whether the next comparison may stop orders. */
  public boolean isSuspect() {
    return lacking.isPresent();
  }
}
