package io.understudy.node.core.positions;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;

/**
 * The orders that the broker listed.
 *
 * @param ended by id: how those ended that the caller follows, as far as the broker says
 * @param doubt why open orders may be missing; empty if none is
 */
@Immutable
public record Orders(
    ImmutableList<WorkingOrder> open, ImmutableMap<String, Ending> ended, String doubt) {
  /** The doubt of a list that has no row at all. */
  public static final String BLANK =
      "IBKR lists no order, but its Web API is known to do so while orders are open";

  /** How an order ended. */
  public enum Ending {
    FILLED,
    /** Also expired or rejected. A part of it may have been filled before. */
    CANCELLED
  }

  /** A list that is known to be complete. */
  public static Orders of(ImmutableList<WorkingOrder> open) {
    return new Orders(open, ImmutableMap.of(), "");
  }
}
