package io.understudy.node.loop;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.positions.Cancellation;
import io.understudy.node.core.positions.Cancellation.Entry;
import io.understudy.node.core.positions.Cancellation.Outcome;
import io.understudy.node.core.positions.Orders;
import io.understudy.node.core.positions.WorkingOrder;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Cancels the open orders, once: lists them, asks the broker, and lists them again until nothing
 * changes. Only a list says what became of an order, never the answer to a request.
 */
final class Canceller {
  /** An order that was on its way when the gate shut takes a moment to appear in the list. */
  static final Duration SETTLING = Duration.ofSeconds(2);

  /** How long after the last request the broker may take to confirm. */
  static final Duration WAIT_MAX = Duration.ofSeconds(20);

  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final int TRIES_MAX = 3;

  /** As {@link io.understudy.node.spi.AccountSource#orders}. */
  interface Listing {
    Orders orders(ImmutableSet<String> followed, BooleanSupplier mayGoOn) throws DriverException;
  }

  /** As {@link io.understudy.node.spi.GatewayDriver#cancel}. */
  interface Asking {
    ImmutableMap<String, String> cancel(ImmutableList<WorkingOrder> orders, BooleanSupplier mayGoOn)
        throws DriverException;
  }

  private final Listing listing;
  private final Asking asking;
  private final Supplier<Optional<String>> obstacle;
  private final Map<String, WorkingOrder> seen = new LinkedHashMap<>();
  private final Map<String, Orders.Ending> ended = new HashMap<>();
  private final Map<String, String> refusals = new HashMap<>();
  private final Set<String> accepted = new HashSet<>();
  private final Multiset<String> tries = HashMultiset.create();

  /** The ids in the last list; empty if it failed, or requests were sent since. */
  private Optional<ImmutableSet<String>> open = Optional.empty();

  private String doubt = "";
  private boolean hopeless;

  /**
   * @param obstacle why nothing more may be sent; asked immediately before each request
   */
  Canceller(Listing listing, Asking asking, Supplier<Optional<String>> obstacle) {
    this.listing = listing;
    this.asking = asking;
    this.obstacle = obstacle;
  }

  Cancellation run(Supplier<MonotonicTime> clock, Consumer<Duration> pause) {
    MonotonicTime settled = clock.get().plus(SETTLING);
    MonotonicTime giveUp = clock.get().plus(WAIT_MAX);
    while (true) {
      Optional<String> stop = obstacle.get();
      if (stop.isPresent()) {
        return result(stop.get());
      }
      boolean isSettled = !clock.get().isBefore(settled);
      ImmutableList<WorkingOrder> due = list();
      if (!due.isEmpty()) {
        ask(due);
        giveUp = clock.get().plus(WAIT_MAX);
      } else if (hopeless || (isSettled && (isDone() || clock.get().isAfter(giveUp)))) {
        if (open.isEmpty() && !hopeless) {
          // A broker that cancels all orders at once needs no list for that.
          ask(ImmutableList.of());
        }
        return result(doubt);
      }
      pause.accept(PAUSE);
    }
  }

  /** Reads the list, and returns the orders to ask for. */
  private ImmutableList<WorkingOrder> list() {
    try {
      Orders orders =
          listing.orders(
              Sets.difference(seen.keySet(), ended.keySet()).immutableCopy(), this::mayGoOn);
      orders.open().forEach(order -> seen.put(order.id(), order));
      open =
          Optional.of(
              orders.open().stream().map(WorkingOrder::id).collect(ImmutableSet.toImmutableSet()));
      ended.putAll(orders.ended());
      ended.keySet().removeAll(open.orElseThrow());
      doubt = orders.doubt();
      return orders.open().stream()
          .filter(order -> !accepted.contains(order.id()) && tries.count(order.id()) < TRIES_MAX)
          .collect(ImmutableList.toImmutableList());
    } catch (DriverException e) {
      open = Optional.empty();
      doubt = String.valueOf(e.getMessage());
      hopeless = e.kind() == DriverException.Kind.PERMANENT;
      return ImmutableList.of();
    }
  }

  private void ask(ImmutableList<WorkingOrder> orders) {
    open = Optional.empty();
    orders.forEach(order -> tries.add(order.id()));
    try {
      ImmutableMap<String, String> refused = asking.cancel(orders, this::mayGoOn);
      orders.stream()
          .map(WorkingOrder::id)
          .filter(id -> !refused.containsKey(id))
          .forEach(accepted::add);
      refusals.putAll(refused);
      refusals.keySet().removeAll(accepted);
    } catch (DriverException e) {
      orders.forEach(order -> refusals.put(order.id(), String.valueOf(e.getMessage())));
    }
  }

  /** Whether each order has ended, or is open and was refused for the last time. */
  private boolean isDone() {
    return doubt.isEmpty()
        && seen.keySet().stream()
            .allMatch(id -> ended.containsKey(id) || (isOpen(id) && !accepted.contains(id)));
  }

  private boolean isOpen(String id) {
    return open.filter(ids -> ids.contains(id)).isPresent();
  }

  private boolean mayGoOn() {
    return obstacle.get().isEmpty();
  }

  private Cancellation result(String reason) {
    return new Cancellation(
        seen.values().stream().map(this::entry).collect(ImmutableList.toImmutableList()), reason);
  }

  private Entry entry(WorkingOrder order) {
    Orders.Ending ending = ended.get(order.id());
    if (ending != null) {
      return new Entry(
          order, ending == Orders.Ending.FILLED ? Outcome.FILLED : Outcome.CANCELLED, "");
    }
    if (isOpen(order.id())) {
      return new Entry(
          order,
          Outcome.STILL_OPEN,
          refusals.getOrDefault(
              order.id(), "IBKR took the request, and lists the order as " + order.status()));
    }
    return new Entry(
        order,
        Outcome.UNKNOWN,
        open.isPresent()
            ? "IBKR no longer lists it, and does not say how it ended"
            : refusals.getOrDefault(order.id(), "IBKR took the request, and has not confirmed it"));
  }
}
