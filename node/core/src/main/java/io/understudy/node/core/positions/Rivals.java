package io.understudy.node.core.positions;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.errorprone.annotations.Immutable;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The changes without a fill that could hide behind a clean comparison.
 *
 * <p>While fills keep coming, IBKR's positions end at an unknown one of the latest. Each other end
 * gives a rival: the change that would look the same if the positions ended there. A real change is
 * a rival of every reading, and the others come and go with the fills. So the gate waits until the
 * readings have no rival in common.
 *
 * <p>That all holdings end at the same fill was not verified. So it only ends the wait early, and
 * never makes a difference.
 *
 * @param fingerprints one for each rival; empty as long as no reading fits
 * @param fit whether each reading has an end at which all holdings agree
 */
@Immutable
public record Rivals(Optional<ImmutableSet<BigDecimal>> fingerprints, boolean fit) {
  public static final Rivals NONE = of(ImmutableSet.of());
  static final Rivals ANY = new Rivals(Optional.empty(), false);

  static Rivals of(Set<BigDecimal> fingerprints) {
    return new Rivals(Optional.of(ImmutableSet.copyOf(fingerprints)), true);
  }

  /** Those that the next reading has too. */
  public Rivals then(Rivals next) {
    return new Rivals(
        Stream.concat(fingerprints.stream(), next.fingerprints.stream())
            .reduce((one, other) -> Sets.intersection(one, other).immutableCopy()),
        fit && next.fit);
  }

  /** Endless fills of one size and direction keep their rivals, so the wait needs an end. */
  public Duration waitMax() {
    return Duration.ofSeconds(fit ? 30 : 90);
  }

  public boolean remain() {
    return fingerprints.map(all -> !all.isEmpty()).orElse(true);
  }
}
