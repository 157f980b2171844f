package io.understudy.node.core.account;

import com.google.errorprone.annotations.Immutable;

/**
 * Orders seen at the broker in this run of the daemon; each count only grows.
 *
 * @param submitted orders that no earlier poll had seen
 * @param filled orders that have since been filled completely
 * @param rejected orders that have since been refused by broker or exchange
 */
@Immutable
public record OrderCounts(long submitted, long filled, long rejected) {
  public static final OrderCounts NONE = new OrderCounts(0, 0, 0);
}
