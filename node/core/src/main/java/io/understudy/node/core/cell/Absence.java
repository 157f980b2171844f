package io.understudy.node.core.cell;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.MonotonicTime;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether the session was away, so that positions may have changed unseen.
 *
 * @param since the first probe that found no session, for as long as there is none
 * @param outage whether it lasted long enough for the comparison after it to shut the gate
 */
@Immutable
public record Absence(Step step, Optional<MonotonicTime> since, boolean outage) {
  static final Absence NONE = new Absence(Step.NONE, Optional.empty(), false);

  /** Anything shorter may be a slow answer of our own gateway program. */
  private static final Duration OUTAGE_MIN = Duration.ofSeconds(10);

  enum Step {
    NONE,
    /** No comparison has begun since. */
    SEEN,
    /** One has begun, and none has had a clear result. */
    COMPARING
  }

  /** Counts from probe to probe, so a single one is never an outage, however slow it is. */
  Absence seenAt(MonotonicTime probe) {
    MonotonicTime first = since.orElse(probe);
    return new Absence(
        Step.SEEN, Optional.of(first), outage || probe.since(first).compareTo(OUTAGE_MIN) >= 0);
  }

  Absence over() {
    return new Absence(step, Optional.empty(), outage);
  }

  Absence comparing() {
    return step == Step.SEEN ? new Absence(Step.COMPARING, since, outage) : this;
  }

  Absence concluded() {
    return step == Step.COMPARING ? NONE : this;
  }

  public boolean wantsComparison() {
    return step != Step.NONE;
  }

  public boolean mayShutGate() {
    return outage && step == Step.COMPARING;
  }
}
