package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.RelayedOrderStore;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * IBKR's numbers of the orders that have passed a relay without a cOID, as the children of a
 * bracket must. Nothing else shows that their fills are those of a trading program. Any thread.
 *
 * <p>The answer that names a bracket's numbers can be lost. IBKR numbers the children right after
 * their parent, so each child is recorded beforehand as a <em>placeholder</em>: a negative number
 * made from its parent's cOID and its place. Any list that shows the parent then gives the child's
 * number.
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

  /**
   * What stands for a child until its number is known.
   *
   * @param place 1 for the order that follows its parent in the request
   */
  public static long placeholder(String parent, int place) {
    return Hashing.farmHashFingerprint64().hashUnencodedChars(place + " " + parent).asLong()
        | Long.MIN_VALUE;
  }

  /** Learns the numbers of children from a list of orders or executions. */
  public synchronized void learn(JsonNode rows) {
    ImmutableSet.Builder<Long> children = ImmutableSet.builder();
    for (JsonNode row : rows) {
      long parent = row.path("orderId").asLong(row.path("order_id").asLong());
      String name = row.path("order_ref").asText("");
      for (int place = 1; parent > 0 && known.contains(placeholder(name, place)); place++) {
        children.add(parent + place);
      }
    }
    add(children.build());
  }

  /** Never blocks: the answer to an order must not wait for coordination. */
  public synchronized void add(ImmutableSet<Long> numbers) {
    if (known.containsAll(numbers)) {
      return;
    }
    unsaved = RelayedOrderStore.joined(unsaved, Sets.difference(numbers, known).immutableCopy());
    known = RelayedOrderStore.joined(known, numbers);
    if (!saving) {
      saving = true;
      Thread.ofVirtual().name("save-orders").start(this::save);
    }
  }

  /** Those of all nodes, with the children of the parents in a list. */
  ImmutableSet<Long> read(JsonNode rows) {
    load();
    synchronized (this) {
      learn(rows);
      return known;
    }
  }

  /** Asks the store; if that fails, this node goes on with what it knows. */
  void load() {
    try {
      exchange();
    } catch (DriverException e) {
      LOG.warn("Could not read the numbers of relayed orders reason=\"{}\"", e.getMessage());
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
