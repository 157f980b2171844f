package io.understudy.node.core.positions;

import com.google.errorprone.annotations.Immutable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A holding has passed the gate although it differed, in the belief that the engine will book the
 * fills. {@link TrustCheck} finds out whether it has.
 *
 * @param open from when the engine has been free to connect; empty while it is not, or while
 *     nothing is to be checked
 * @param since when a program first used the relay after that, which starts the engine's time
 * @param lacking the difference that the last comparison found overdue
 * @param urgent whether no comparison has tried to confirm such a difference yet
 */
@Immutable
public record Trust(
    Optional<Instant> open, Optional<Instant> since, Optional<BigDecimal> lacking, boolean urgent) {
  static final Trust GIVEN = new Trust(Optional.empty(), Optional.empty(), Optional.empty(), false);

  /**
   * Starts the engine's time once a program has used the relay. It then keeps running, because REST
   * connections come and go.
   */
  public Trust running(Instant now, Predicate<Instant> usedSince) {
    if (isRunning()) {
      return this;
    }
    Instant from = open.orElse(now);
    return new Trust(
        Optional.of(from),
        Optional.of(now).filter(_ -> usedSince.test(from)),
        Optional.empty(),
        false);
  }

  /** The engine will get all of its time again. */
  public Trust suspended() {
    return GIVEN;
  }

  public boolean isRunning() {
    return since.isPresent();
  }

  /** The comparison that was to confirm the difference has failed. */
  public Trust tried() {
    return new Trust(open, since, lacking, false);
  }

  Trust undecided() {
    return new Trust(open, since, Optional.empty(), false);
  }

  Trust lacks(BigDecimal difference) {
    return new Trust(open, since, Optional.of(difference), lacking.isEmpty());
  }
}
