package io.understudy.node.driver.rest;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.RelayedOrderStore;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * IBKR's numbers of the orders that have passed a relay without a cOID, as the children of a
 * bracket must. Nothing else shows that their fills are those of a trading program. Any thread.
 */
public final class RelayedOrders {
  private static final Logger LOG = LoggerFactory.getLogger(RelayedOrders.class);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** Longer than a lease lasts without coordination. */
  private static final Duration RETRY_MAX = Duration.ofMinutes(2);

  private volatile RelayedOrderStore store = numbers -> numbers;

  // Guarded by this.
  private ImmutableSet<Long> known = ImmutableSet.of();
  private ImmutableSet<Long> unsaved = ImmutableSet.of();
  private boolean saving;

  /** Without a store, only this process knows them. */
  public void keepIn(RelayedOrderStore value) {
    store = value;
  }

  /** Never blocks: the answer to an order must not wait for coordination. */
  public synchronized void add(ImmutableSet<Long> numbers) {
    known = RelayedOrderStore.joined(known, numbers);
    unsaved = RelayedOrderStore.joined(unsaved, numbers);
    if (!saving && !unsaved.isEmpty()) {
      saving = true;
      Thread.ofVirtual().name("save-orders").start(this::save);
    }
  }

  /** Asks the store; if that fails, returns those that this node knows. */
  ImmutableSet<Long> read() {
    try {
      exchange();
    } catch (DriverException e) {
      LOG.warn("Could not read the numbers of relayed orders reason=\"{}\"", e.getMessage());
    }
    synchronized (this) {
      return known;
    }
  }

  private void save() {
    Countdown limit = Countdown.of(RETRY_MAX);
    boolean mayGoOn = true;
    while (goesOn(mayGoOn)) {
      try {
        exchange();
        limit = Countdown.of(RETRY_MAX);
      } catch (DriverException e) {
        mayGoOn = limit.pause(RETRY_PAUSE) && !limit.isOver();
        if (!mayGoOn) {
          LOG.warn("Could not save the numbers of relayed orders reason=\"{}\"", e.getMessage());
        }
      }
    }
  }

  private synchronized boolean goesOn(boolean mayGoOn) {
    saving = mayGoOn && !unsaved.isEmpty();
    return saving;
  }

  private void exchange() throws DriverException {
    ImmutableSet<Long> sent;
    synchronized (this) {
      sent = unsaved;
    }
    ImmutableSet<Long> stored = store.add(sent);
    synchronized (this) {
      unsaved = Sets.difference(unsaved, sent).immutableCopy();
      known = RelayedOrderStore.joined(RelayedOrderStore.joined(known, stored), unsaved);
    }
  }
}
