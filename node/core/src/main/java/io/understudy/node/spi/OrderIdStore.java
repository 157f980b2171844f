package io.understudy.node.spi;

import io.understudy.node.core.account.OrderIdMarks;

/** The cluster's record of the order ids that are reserved for the clients of one gateway. */
@FunctionalInterface
public interface OrderIdStore {
  /**
   * Raises the record to at least these marks, durably, and never lowers one. Any thread; returns
   * within a timeout.
   *
   * @return the record, with everything that was written before this node's claim
   */
  OrderIdMarks raise(OrderIdMarks marks) throws DriverException;
}
