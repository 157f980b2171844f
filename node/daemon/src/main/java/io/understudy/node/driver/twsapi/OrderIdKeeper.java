package io.understudy.node.driver.twsapi;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.node.core.account.OrderIdEvent;
import io.understudy.node.core.account.OrderIdMarks;
import io.understudy.node.core.account.OrderIds;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.OrderIdStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out {@link OrderIds} for one gateway. The relay's thread asks and never blocks; a thread
 * of its own reads and raises the record, one call at a time.
 *
 * <p>If ZooKeeper does not answer, a client waits until the lease ends and its connection with it.
 * A single node serves beyond that, and no other gateway can give its ids again. So there no order
 * waits, and the record follows when it can. A leader with a manual takeover also serves beyond its
 * lease, but has a standby. So its clients wait as usual, until a call to ZooKeeper has failed.
 */
public final class OrderIdKeeper implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OrderIdKeeper.class);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  /** The answer to a client's need for its next order id. */
  sealed interface Next {}

  record Given(int id) implements Next {}

  /** Ask again when this completes. */
  record Later(CompletableFuture<Void> when) implements Next {}

  private final GatewayId gateway;
  private final OrderIdStore store;
  private final BooleanSupplier alone;
  private final boolean manualTakeover;
  private final Multiset<OrderIdEvent> events = EnumMultiset.create(OrderIdEvent.class);
  private volatile OrderIds ids = OrderIds.NONE;

  /** Completes when the store's next call has ended, however it ended. */
  private CompletableFuture<Void> progress = new CompletableFuture<>();

  private boolean working;
  private boolean failing;
  private boolean closed;

  /**
   * @param alone whether this node may serve without a lease; never blocks
   * @param manualTakeover whether it may do so although the cluster has another node
   */
  public OrderIdKeeper(
      GatewayId gateway, OrderIdStore store, BooleanSupplier alone, boolean manualTakeover) {
    this.gateway = gateway;
    this.store = store;
    this.alone = alone;
    this.manualTakeover = manualTakeover;
  }

  /** Before the record was read, an id may be one that the other node has given. */
  private boolean passesUnreserved() {
    return alone.getAsBoolean() && (!manualTakeover || (failing && ids.read()));
  }

  synchronized void serve(Epoch epoch) {
    change(ids.serving(epoch));
  }

  /** Empty if an order with this id may pass now; otherwise when to ask again. */
  synchronized Optional<CompletableFuture<Void>> admit(int client, int id) {
    seen(client, id);
    if (ids.isReserved(client, id)) {
      return Optional.empty();
    }
    if (passesUnreserved()) {
      count(OrderIdEvent.UNRESERVED);
      return Optional.empty();
    }
    return Optional.of(progress);
  }

  /** Whether the client has certainly not used this id on any node. */
  synchronized boolean isUnused(int client, long id) {
    return ids.read() && OrderIds.isOrderId(id) && id > ids.used().of(client);
  }

  synchronized void seen(int client, int id) {
    change(ids.using(client, id));
  }

  /** The client learns its id only when a block is reserved, so that its orders need not wait. */
  synchronized Next next(int client, int offered) {
    boolean unreserved = passesUnreserved();
    if (!ids.read() && !(unreserved && failing)) {
      return new Later(progress);
    }
    int id = ids.next(client, offered);
    change(ids.reserving(client, id));
    if (!ids.isReserved(client, id) && !unreserved) {
      return new Later(progress);
    }
    if (ids.isExhausted(client)) {
      count(OrderIdEvent.EXHAUSTED);
      LOG.warn(
          "Issued an order id that may have been used gateway={} client_id={} reason=\"This client id has reached the highest order id: give the program another client id\"",
          gateway,
          client);
    } else if (id > offered) {
      count(OrderIdEvent.RAISED);
    }
    return new Given(id);
  }

  synchronized void count(OrderIdEvent event) {
    events.add(event);
  }

  public OrderIds ids() {
    return ids;
  }

  /** How often that has happened since the daemon started. */
  public synchronized long counted(OrderIdEvent event) {
    return events.count(event);
  }

  @Override
  public synchronized void close() {
    closed = true;
  }

  private void change(OrderIds next) {
    ids = next;
    if (!working && ids.needsRecord()) {
      var _ = Thread.ofPlatform().daemon().name("order-ids-" + gateway).start(this::work);
      // Only now: if the host has no thread left, the next call must try again.
      working = true;
    }
  }

  private void work() {
    for (Optional<OrderIds> asked = due(); asked.isPresent(); asked = due()) {
      try {
        recorded(asked.get().term(), store.raise(asked.get().wanted()));
        announce();
      } catch (DriverException | RuntimeException e) {
        failed(e);
        announce();
        Uninterruptibles.sleepUninterruptibly(RETRY_PAUSE);
      }
    }
  }

  private synchronized Optional<OrderIds> due() {
    working = !closed && ids.needsRecord();
    return working ? Optional.of(ids) : Optional.empty();
  }

  private synchronized void recorded(Epoch asked, OrderIdMarks record) {
    ids = ids.recorded(asked, record);
    if (failing) {
      LOG.info("Reserved order ids again gateway={}", gateway);
    }
    failing = false;
  }

  private synchronized void failed(Exception cause) {
    if (!failing) {
      LOG.warn(
          "Could not reserve order ids, will keep trying gateway={} reason=\"{}\"",
          gateway,
          cause.getMessage());
    }
    failing = true;
  }

  private void announce() {
    CompletableFuture<Void> ended;
    synchronized (this) {
      ended = progress;
      progress = new CompletableFuture<>();
    }
    ended.complete(null);
  }
}
