package io.understudy.node.desk;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.holdings.Cancellation.Entry;
import io.understudy.node.core.holdings.Cancellation.Outcome;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.model.MonotonicTime;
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
 * Cancels the orders, once: asks the broker to cancel all, then each one that it still lists, until
 * nothing changes. Only a list says what became of an order, never the answer to a request.
 */
public final class Canceller {
  /** An order that was on its way when the gate shut takes a moment to appear in the list. */
  static final Duration SETTLING = Duration.ofSeconds(2);

  /** How long after the last request the broker may take to confirm. */
  static final Duration WAIT_MAX = Duration.ofSeconds(20);

  /** How long the request for all orders waits for a list, which only serves to name them. */
  static final Duration FIRST_LIST_MAX = Duration.ofSeconds(1);

  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final int TRIES_MAX = 3;

  /** As {@link io.understudy.node.spi.AccountSource#orders}. */
  public interface Listing {
    Orders orders(ImmutableSet<String> followed, BooleanSupplier mayGoOn) throws DriverException;
  }

  /** As {@link io.understudy.node.spi.GatewayDriver#cancel}. */
  public interface Asking {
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

  /** The ids that were inactive when they were last listed. */
  private final Set<String> inactive = new HashSet<>();

  /** The ids in the last list; empty if it failed, or requests were sent since. */
  private Optional<ImmutableSet<String>> listed = Optional.empty();

  private String doubt = "";
  private boolean hopeless;
  private boolean allAccepted;

  /**
   * @param obstacle why nothing more may be sent; asked immediately before each request
   */
  public Canceller(Listing listing, Asking asking, Supplier<Optional<String>> obstacle) {
    this.listing = listing;
    this.asking = asking;
    this.obstacle = obstacle;
  }

  public Cancellation run(Supplier<MonotonicTime> clock, Consumer<Duration> pause) {
    MonotonicTime late = clock.get().plus(FIRST_LIST_MAX);
    var _ = list(() -> clock.get().isBefore(late) && mayGoOn());
    var _ = askForAll();
    listed = Optional.empty();
    pause.accept(SETTLING);
    MonotonicTime giveUp = clock.get().plus(WAIT_MAX);
    while (true) {
      Optional<String> stop = obstacle.get();
      if (stop.isPresent()) {
        return result(stop.get());
      }
      ImmutableList<WorkingOrder> due = list(this::mayGoOn);
      if (!due.isEmpty()) {
        ask(due);
        giveUp = clock.get().plus(WAIT_MAX);
      } else if (hopeless || isDone() || clock.get().isAfter(giveUp)) {
        return result(lastDoubt());
      }
      pause.accept(PAUSE);
    }
  }

  /** Asks for all orders once more if one may be left; returns why that is still not certain. */
  private String lastDoubt() {
    if (!doubt.isEmpty()) {
      // The list may hide an order that came after the first request.
      return doubt + "; " + askForAll();
    }
    if (allAccepted || inactive.stream().filter(this::isListed).allMatch(accepted::contains)) {
      return "";
    }
    String answer = askForAll();
    return allAccepted ? "" : "an inactive order can still fill; " + answer;
  }

  /** Returns what came of the request. */
  private String askForAll() {
    try {
      var _ = asking.cancel(ImmutableList.of(), this::mayGoOn);
      allAccepted = true;
      return "IBKR took the request to cancel all orders";
    } catch (DriverException e) {
      return "the request to cancel all orders failed: " + e.getMessage();
    }
  }

  /** Reads the list, and returns the orders to ask for. */
  private ImmutableList<WorkingOrder> list(BooleanSupplier mayGoOn) {
    try {
      Orders orders =
          listing.orders(Sets.difference(seen.keySet(), ended.keySet()).immutableCopy(), mayGoOn);
      orders.all().forEach(order -> seen.put(order.id(), order));
      orders.open().forEach(order -> inactive.remove(order.id()));
      orders.inactive().forEach(order -> inactive.add(order.id()));
      listed =
          Optional.of(
              orders.all().stream().map(WorkingOrder::id).collect(ImmutableSet.toImmutableSet()));
      ended.putAll(orders.ended());
      ended.keySet().removeAll(listed.orElseThrow());
      doubt = orders.doubt();
      hopeless = false;
      return orders.all().stream()
          .filter(order -> isDue(order.id()))
          .collect(ImmutableList.toImmutableList());
    } catch (DriverException e) {
      listed = Optional.empty();
      doubt = String.valueOf(e.getMessage());
      hopeless = e.kind() == DriverException.Kind.PERMANENT;
      return ImmutableList.of();
    }
  }

  /** Most inactive orders were rejected, and stay in the list whatever is asked. */
  private boolean isDue(String id) {
    return !accepted.contains(id) && tries.count(id) < (inactive.contains(id) ? 1 : TRIES_MAX);
  }

  private void ask(ImmutableList<WorkingOrder> orders) {
    listed = Optional.empty();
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

  /** Whether each order has ended, is inactive, or is open and was refused for the last time. */
  private boolean isDone() {
    return listed.isPresent()
        && seen.keySet().stream()
            .allMatch(id ->
                ended.containsKey(id)
                    || (isListed(id) && (inactive.contains(id) || !accepted.contains(id))));
  }

  private boolean isListed(String id) {
    return listed.filter(ids -> ids.contains(id)).isPresent();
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
    if (isListed(order.id())) {
      return new Entry(
          order,
          inactive.contains(order.id()) ? Outcome.INACTIVE : Outcome.STILL_OPEN,
          refusals.getOrDefault(
              order.id(), "IBKR took the request, and lists the order as " + order.status()));
    }
    return new Entry(
        order,
        Outcome.UNKNOWN,
        listed.isPresent()
            ? "IBKR no longer lists it, and does not say how it ended"
            : refusals.getOrDefault(order.id(), "IBKR has not confirmed its end"));
  }
}
