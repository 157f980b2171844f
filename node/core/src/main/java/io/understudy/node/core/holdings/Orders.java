package io.understudy.node.core.holdings;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;

/**
 * The orders that the broker listed.
 *
 * @param inactive those that it holds back, has rejected, or that a user has de-activated. One may
 *     still fill, such as a short sale that waits for shares, so they are shown and cancelled; but
 *     they do not count as open
 * @param ended by id: how those ended that the caller follows, as far as the broker says
 * @param doubt why open orders may be missing; empty if none is
 */
@Immutable
public record Orders(
    ImmutableList<WorkingOrder> open,
    ImmutableList<WorkingOrder> inactive,
    ImmutableMap<String, Ending> ended,
    String doubt) {
  /** The doubt if no account's list has a row. If only some lack one, their names precede it. */
  public static final String BLANK =
      "IBKR lists no order, but its Web API is known to do so while orders are open";

  /** How an order ended. */
  public enum Ending {
    FILLED,
    /** Also expired or rejected. A part of it may have been filled before. */
    CANCELLED
  }

  /** Without inactive orders. */
  public Orders(
      ImmutableList<WorkingOrder> open, ImmutableMap<String, Ending> ended, String doubt) {
    this(open, ImmutableList.of(), ended, doubt);
  }

  /** A list that is known to be complete. */
  public static Orders of(ImmutableList<WorkingOrder> open) {
    return new Orders(open, ImmutableMap.of(), "");
  }

  /** The open orders, and then the inactive ones. */
  public ImmutableList<WorkingOrder> all() {
    return ImmutableList.<WorkingOrder>builder().addAll(open).addAll(inactive).build();
  }

  /** The doubt, unless it is only about empty lists, which an idle account has every day. */
  public String defect() {
    return doubt.endsWith(BLANK) ? "" : doubt;
  }
}
