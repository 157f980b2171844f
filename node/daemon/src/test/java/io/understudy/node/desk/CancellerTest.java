package io.understudy.node.desk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.holdings.Cancellation.Outcome;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The broker here treats an order as its id says. */
final class CancellerTest {
  private final Set<String> open = new LinkedHashSet<>();
  private final Map<String, Orders.Ending> ended = new HashMap<>();
  private final List<List<String>> asked = new ArrayList<>();
  private final List<Duration> askedAt = new ArrayList<>();
  private boolean cancelsAll;
  private int requestsLost;
  private Duration listTakes = Duration.ZERO;
  private Duration passed = Duration.ZERO;
  private String doubt = "";
  private Optional<DriverException> failure = Optional.empty();
  private Optional<String> obstacle = Optional.empty();
  private Runnable atPause = () -> {};

  private Cancellation cancel(String... ids) {
    open.addAll(List.of(ids));
    return new Canceller(this::list, (orders, _) -> ask(orders), () -> obstacle)
        .run(
            () -> new MonotonicTime(0).plus(passed),
            pause -> {
              passed = passed.plus(pause);
              atPause.run();
            });
  }

  private Orders list(ImmutableSet<String> followed, BooleanSupplier mayGoOn)
      throws DriverException {
    for (int second = 0; second < listTakes.toSeconds(); second++) {
      passed = passed.plusSeconds(1);
      if (!mayGoOn.getAsBoolean()) {
        throw DriverException.transientError("cut short");
      }
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
    return new Orders(
        listed(false),
        listed(true),
        ImmutableMap.copyOf(Maps.filterKeys(ended, followed::contains)),
        doubt);
  }

  private ImmutableList<WorkingOrder> listed(boolean inactive) {
    return open.stream()
        .filter(id -> id.equals("inactive") == inactive)
        .map(id ->
            new WorkingOrder(id, "U1", "1", "BUY", "1", "PendingCancel", "", Instrument.UNKNOWN))
        .collect(ImmutableList.toImmutableList());
  }

  private ImmutableMap<String, String> ask(ImmutableList<WorkingOrder> orders)
      throws DriverException {
    if (requestsLost-- > 0) {
      throw DriverException.transientError("no answer");
    }
    List<String> ids = orders.stream().map(WorkingOrder::id).toList();
    asked.add(ids);
    askedAt.add(passed);
    ImmutableMap.Builder<String, String> refusals = ImmutableMap.builder();
    for (String id : ids.isEmpty() && cancelsAll ? List.copyOf(open) : ids) {
      switch (id) {
        case "refused", "inactive" -> refusals.put(id, "IBKR refused: too late");
        case "pending" -> {}
        case "vanishes" -> open.remove(id);
        default -> {
          open.remove(id);
          ended.put(id, id.equals("fills") ? Orders.Ending.FILLED : Orders.Ending.CANCELLED);
        }
      }
    }
    return refusals.buildOrThrow();
  }

  @Test
  void eachOrderHasTheOutcomeThatTheListShows() {
    Cancellation result = cancel("plain", "fills", "refused", "pending", "vanishes");

    assertThat(result.entries())
        .map(entry -> entry.order().id() + " " + entry.outcome() + " " + entry.sentence())
        .containsExactly(
            "vanishes UNKNOWN IBKR no longer lists it, and does not say how it ended",
            "refused STILL_OPEN IBKR refused: too late",
            "pending STILL_OPEN IBKR took the request, and lists the order as PendingCancel",
            "fills FILLED ",
            "plain CANCELLED ");
    assertThat(asked.subList(2, asked.size()))
        .containsExactly(List.of("refused"), List.of("refused"));
    assertThat(result.sentence())
        .isEqualTo("1 cancelled, 1 filled meanwhile, 2 still open, 1 unknown");
  }

  @Test
  void anOrderThatWasOnItsWayIsCancelledToo() {
    atPause =
        () -> {
          if (passed.equals(Canceller.SETTLING)) {
            open.add("late");
          }
        };

    Cancellation result = cancel();

    assertThat(result.sentence()).isEqualTo("1 cancelled");
    assertThat(result.outcome()).isEqualTo(Outcome.CANCELLED);
    assertThat(passed).isLessThan(Canceller.WAIT_MAX);
  }

  @Test
  void allAreAskedForFirstAndThoseThatWereListedAreNamed() {
    cancelsAll = true;

    assertThat(cancel("plain", "fills").sentence()).isEqualTo("1 cancelled, 1 filled meanwhile");
    assertThat(asked).containsExactly(List.of());
  }

  @Test
  void aSlowListDoesNotHoldUpTheRequestForAll() {
    cancelsAll = true;
    listTakes = Duration.ofSeconds(5);

    assertThat(cancel("plain").sentence()).isEqualTo("no order is open");
    assertThat(askedAt).containsExactly(Canceller.FIRST_LIST_MAX);
  }

  @Test
  void anInactiveOrderIsAskedForOnceAndShownButIsNotOpen() {
    Cancellation result = cancel("inactive", "plain");

    assertThat(asked).containsExactly(List.of(), List.of("plain", "inactive"));
    assertThat(result.sentence()).isEqualTo("1 cancelled, 1 inactive");
    assertThat(result.outcome()).isEqualTo(Outcome.CANCELLED);
  }

  @Test
  void anInactiveOrderIsNoSuccessUntilIbkrHasTakenARequestForIt() {
    requestsLost = 3;
    assertThat(cancel("inactive").outcome()).isEqualTo(Outcome.UNKNOWN);

    requestsLost = 2;
    assertThat(cancel("inactive").outcome()).isEqualTo(Outcome.CANCELLED);
    assertThat(asked).containsExactly(List.of());
  }

  @Test
  void aListThatMayBeIncompleteIsNoSuccessAndAllAreAskedForOnceMore() {
    doubt = "not loaded";

    Cancellation result = cancel();

    assertThat(result.outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(result.sentence())
        .isEqualTo(
            "it is unknown whether orders are open: not loaded;"
                + " IBKR took the request to cancel all orders");
    assertThat(askedAt).containsExactly(Duration.ZERO, Canceller.SETTLING);
    assertThat(passed).isEqualTo(Canceller.SETTLING);
  }

  @Test
  void nothingIsSentOrClaimedOnceTheNodeMayNotAct() {
    atPause = () -> obstacle = Optional.of("it no longer leads");

    Cancellation result = cancel("plain", "refused");

    assertThat(asked).hasSize(1);
    assertThat(result.sentence())
        .isEqualTo("2 unknown; it is unknown whether others are open: it no longer leads");
  }

  @Test
  void withoutAListTheBrokerIsStillAsked() {
    failure = Optional.of(DriverException.permanentError("read-only"));
    assertThat(cancel("plain").sentence()).contains("read-only");
    assertThat(passed).isLessThan(Canceller.WAIT_MAX);

    asked.clear();
    failure = Optional.of(DriverException.transientError("no answer"));
    assertThat(cancel("plain").outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(asked).containsExactly(List.of(), List.of());
  }
}
