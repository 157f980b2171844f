package io.understudy.node.core.positions;

import com.google.errorprone.annotations.Immutable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;

/**
 * A difference that an earlier comparison let pass, also on another leader. It ends when the
 * holding agrees.
 *
 * @param accepted by an operator, so that it holds while the engine trades on. Otherwise fills
 *     explained it, and it holds until the engine changes this line of its books
 * @param until it contains the fills up to this moment, which so explain nothing beyond it. Empty
 *     from a version that does not say
 * @param claimed whether the books have named the holding since it was accepted, or an API order
 *     has traded it
 * @param doubt if present, it allows nothing to the next comparison, which is to settle that doubt
 * @param stop if present, it allows nothing either: this difference has stopped orders
 * @param listedAtEnd how many of the holding's fills IBKR had listed for the second of {@code
 *     until} when they were explained; zero if that is not known
 * @param trust if present, it allows nothing either: the holding passed the gate at {@code until},
 *     and is to be checked again
 */
@Immutable
public record Allowance(
    String account,
    String instrument,
    BigDecimal expected,
    BigDecimal difference,
    boolean accepted,
    Optional<Instant> until,
    boolean claimed,
    Optional<Doubt> doubt,
    Optional<Stop> stop,
    int listedAtEnd,
    Optional<Trust> trust) {
  /** One that has not stopped orders. */
  public Allowance(
      String account,
      String instrument,
      BigDecimal expected,
      BigDecimal difference,
      boolean accepted,
      Optional<Instant> until,
      boolean claimed,
      Optional<Doubt> doubt) {
    this(
        account,
        instrument,
        expected,
        difference,
        accepted,
        until,
        claimed,
        doubt,
        Optional.empty(),
        0,
        Optional.empty());
  }

  public static Allowance stopped(Stop stop) {
    Discrepancy found = stop.found();
    return new Allowance(
        found.account(),
        found.instrument(),
        found.expected(),
        found.difference(),
        /* accepted= */ false,
        Optional.empty(),
        /* claimed= */ false,
        Optional.empty(),
        Optional.of(stop),
        0,
        Optional.empty());
  }

  static Allowance acceptance(Discrepancy found, Instant until) {
    return of(found, true, Optional.of(until), Optional.empty());
  }

  static Allowance explanation(Discrepancy found, Instant until) {
    return of(found, false, Optional.of(until), Optional.empty());
  }

  static Allowance doubted(Discrepancy found, Doubt doubt) {
    return of(found, false, Optional.empty(), Optional.of(doubt));
  }

  static Allowance trusted(Discrepancy found, Instant at) {
    return of(found, false, Optional.of(at), Optional.empty()).with(Trust.GIVEN);
  }

  private static Allowance of(
      Discrepancy found, boolean accepted, Optional<Instant> until, Optional<Doubt> doubt) {
    return new Allowance(
        found.account(),
        found.instrument(),
        found.expected(),
        found.difference(),
        accepted,
        until,
        /* claimed= */ false,
        doubt);
  }

  public Allowance withListedAtEnd(int fills) {
    return new Allowance(
        account,
        instrument,
        expected,
        difference,
        accepted,
        until,
        claimed,
        doubt,
        stop,
        fills,
        trust);
  }

  public Allowance with(Trust next) {
    return new Allowance(
        account,
        instrument,
        expected,
        difference,
        accepted,
        until,
        claimed,
        doubt,
        stop,
        listedAtEnd,
        Optional.of(next));
  }

  /** Whether fills explained it for the gate. */
  public boolean explained() {
    return !accepted && allows();
  }

  /** Whether it accepts or explains this very difference. */
  public boolean covers(Discrepancy found) {
    return allows() && holdsFor(found) && difference.compareTo(found.difference()) == 0;
  }

  boolean allows() {
    return doubt.isEmpty() && stop.isEmpty() && trust.isEmpty();
  }

  /** Whether it is one of the owner's other holdings, with which the engine has nothing to do. */
  boolean owners() {
    return accepted && !claimed && expected.signum() == 0 && !account.isEmpty();
  }

  Allowance claim() {
    return new Allowance(
        account, instrument, expected, difference, accepted, until, /* claimed= */ true, doubt);
  }

  boolean holdsFor(Discrepancy found) {
    return account.equals(found.account())
        && instrument.equals(found.instrument())
        && (!explained() || expected.compareTo(found.expected()) == 0);
  }
}
