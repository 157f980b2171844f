package io.understudy.node.core.cell;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.MonotonicTime;
import java.util.Optional;

/**
 * What {@code MakeWayRules} remember.
 *
 * @param since since when this leader cannot trade, and nothing excuses that
 * @param cutOffSince since when its probe of IBKR fails while a standby would do better
 * @param fruitless how often it has made way since it last saw a node trade
 * @param replacedAt when it last gave up a gateway that took no new connection
 */
@Immutable
public record Stall(
    Optional<MonotonicTime> since,
    Optional<MonotonicTime> cutOffSince,
    int fruitless,
    Optional<MonotonicTime> replacedAt) {
  static final Stall NONE = new Stall(Optional.empty(), Optional.empty(), 0, Optional.empty());

  /**
   * After this leader has made way.
   *
   * @param replaced the time, if its gateway takes no new connection
   */
  public Stall madeWay(Optional<MonotonicTime> replaced) {
    return new Stall(
        Optional.empty(), Optional.empty(), fruitless + 1, replaced.or(() -> replacedAt));
  }
}
