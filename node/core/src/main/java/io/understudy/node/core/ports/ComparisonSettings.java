package io.understudy.node.core.ports;

import com.google.errorprone.annotations.Immutable;
import java.time.Duration;

/**
 * How a cell compares positions.
 *
 * @param explainedOpens whether a difference that fills explain opens a shut gate
 * @param interval between two comparisons while it serves; zero for none
 */
@Immutable
public record ComparisonSettings(
    boolean explainedOpens, OnDifference onDifference, Duration interval) {
  public static final ComparisonSettings DEFAULT =
      new ComparisonSettings(false, OnDifference.SHUT, Duration.ofMinutes(5));

  /** What a difference does that a comparison for the gate does not let pass. */
  public enum OnDifference {
    SHUT,
    REFUSE_ORDERS,
    ALERT
  }
}
