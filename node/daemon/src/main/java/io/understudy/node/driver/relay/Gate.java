package io.understudy.node.driver.relay;

import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.OrderIntake;

/**
 * One opening of a relay, under one epoch. Once closed it stays closed; checks the lease at each
 * call. Any thread.
 */
final class Gate {
  private final GatewayId gateway;
  private final Epoch epoch;
  private final LeaseGuard guard;
  private final OrderIntake orders;
  private volatile boolean closed;

  Gate(GatewayId gateway, Epoch epoch, LeaseGuard guard, OrderIntake orders) {
    this.orders = orders;
    this.gateway = gateway;
    this.epoch = epoch;
    this.guard = guard;
  }

  Epoch epoch() {
    return epoch;
  }

  /** Whether a byte may pass at this instant. */
  boolean permits() {
    return !closed && guard.permits(gateway, epoch);
  }

  boolean refusesOrders() {
    return orders.readsOnly() || guard.refusesOrders(gateway);
  }

  /** Whether it was shut on purpose, or is about to be. */
  boolean shutOnPurpose() {
    return closed || guard.givenUp(gateway, epoch);
  }

  void close() {
    closed = true;
  }
}
