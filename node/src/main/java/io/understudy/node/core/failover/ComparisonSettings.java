package io.understudy.node.core.failover;

import com.google.errorprone.annotations.Immutable;
import java.time.Duration;

/**
 * How a cell compares positions.
 *
 * @param explainedOpens whether a difference that fills explain opens a shut gate
 * @param interval between two comparisons while it serves; zero for none
 */
@Immutable
public record ComparisonSettings(boolean explainedOpens, Duration interval) {
  public static final ComparisonSettings DEFAULT =
      new ComparisonSettings(false, Duration.ofMinutes(5));
}
