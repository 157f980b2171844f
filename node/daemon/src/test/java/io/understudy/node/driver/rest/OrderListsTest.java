package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.WorkingOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OrderListsTest {
  private static final String COLD = "{'orders': [], 'snapshot': false}";
  private static final String LOADED = "{'orders': [], 'snapshot': true}";
  private static final Duration FOR_EVER = Duration.ofHours(1);

  private final PlayedPages ibkr = new PlayedPages();

  private void orders(String account, String... answers) {
    ibkr.answer("/iserver/account/orders?accountId=" + account, answers);
  }

  private static String listOf(String... statuses) {
    StringBuilder rows = new StringBuilder("{'snapshot': false, 'orders': [");
    for (int id = 0; id < statuses.length; id++) {
      rows.append(id == 0 ? "" : ",")
          .append("{'orderId': %d, 'status': '%s'}".formatted(id, statuses[id]));
    }
    return rows.append("]}").toString();
  }

  @Test
  void eachListIsShared() throws Exception {
    List<OrderList> shared = new ArrayList<>();
    Pages pages =
        new Pages((_, _) ->
            new Reply.Answered(
                200,
                JsonNodeFactory.instance
                    .objectNode()
                    .set("orders", JsonNodeFactory.instance.arrayNode()),
                "",
                Optional.empty(),
                Duration.ZERO));

    var _ = new OrderLists(FOR_EVER, shared::add).read(pages, "U1");

    assertThat(shared).extracting(OrderList::account).containsExactly(Optional.of("U1"));
  }

  @Test
  void anEmptyListThatMayStillBeLoadingIsAskedForAgain() throws Exception {
    orders("U1", COLD, COLD, COLD, listOf("Submitted", "Filled", "PreSubmitted"));

    assertThat(
            new OrderLists(FOR_EVER, _ -> {})
                .orders(ibkr.pages(), ImmutableSet.of("U1"), ImmutableSet.of())
                .open())
        .hasSize(2);
  }

  @Test
  void anInactiveOrderIsOpenOnlyWhileItIsOnItsWay() throws Exception {
    orders(
        "U1",
        "{'orders': [{'orderId': 1, 'status': 'Inactive', 'order_ccp_status': 'Pending Submit'},"
            + " {'orderId': 2, 'status': 'Inactive'}]}");

    assertThat(
            new OrderLists(FOR_EVER, _ -> {})
                .orders(ibkr.pages(), ImmutableSet.of("U1"), ImmutableSet.of())
                .open())
        .hasSize(1);
  }

  @Test
  void eachAccountIsAskedAndNoOrderCountsTwice() throws Exception {
    orders("U1", COLD, listOf("Submitted"));
    orders("U2", LOADED);
    orders("U3", listOf("Submitted", "Submitted"));

    assertThat(
            new OrderLists(FOR_EVER, _ -> {})
                .orders(ibkr.pages(), ImmutableSet.of("U1", "U2", "U3"), ImmutableSet.of())
                .open())
        .hasSize(2);
    assertThat(ibkr.calls).hasSize(4);
  }

  @Test
  void aListThatStaysEmptyCountsInTheEndAndAtOnceFromThenOn() throws Exception {
    OrderLists lists = new OrderLists(Duration.ofMillis(50), _ -> {});
    orders("U1", COLD);

    long before = System.nanoTime();
    assertThat(lists.orders(ibkr.pages(), ImmutableSet.of("U1"), ImmutableSet.of()).open())
        .isEmpty();
    assertThat(Duration.ofNanos(System.nanoTime() - before))
        .isGreaterThanOrEqualTo(Duration.ofMillis(50));

    int asked = ibkr.calls.size();
    assertThat(lists.orders(ibkr.pages(), ImmutableSet.of("U1"), ImmutableSet.of()).open())
        .isEmpty();
    assertThat(ibkr.calls).hasSize(asked + 1);
  }

  @Test
  void aNewSessionBeginsWithListsThatAreNotLoaded() throws Exception {
    OrderLists lists = new OrderLists(Duration.ofMillis(300), _ -> {});
    orders("U1", COLD);
    assertThat(lists.orders(ibkr.pages(), ImmutableSet.of("U1"), ImmutableSet.of()).open())
        .isEmpty();
    assertThat(lists.read(ibkr.pages(), "U1")).isPresent();

    lists.beginSession();
    assertThat(lists.read(ibkr.pages(), "U1")).isEmpty();
  }

  @Test
  void anOpenOrderIsListedInTheWordsOfIbkr() throws Exception {
    orders(
        "U1",
        "{'orders': [{'account': 'U1', 'conid': 756733, 'orderId': 473740665, 'totalSize': 1.5,"
            + " 'side': 'BUY', 'status': 'Submitted', 'order_ref': 'mine-7'}]}");

    assertThat(
            new OrderLists(FOR_EVER, _ -> {})
                .orders(ibkr.pages(), ImmutableSet.of("U1"), ImmutableSet.of())
                .open())
        .containsExactly(
            new WorkingOrder(
                "473740665",
                "U1",
                "756733",
                "BUY",
                "1.5",
                "Submitted",
                "mine-7",
                Instrument.UNKNOWN));
  }

  @Test
  void aListWithoutAnyOrderIsDoubtedEvenAsASnapshot() throws Exception {
    OrderLists lists = new OrderLists(Duration.ZERO, _ -> {});
    orders("U1", LOADED, listOf("Cancelled"));

    assertThat(lists.orders(ibkr.pages(), ImmutableSet.of("U1"), ImmutableSet.of()).doubt())
        .contains("lists no order");
    assertThat(lists.orders(ibkr.pages(), ImmutableSet.of("U1"), ImmutableSet.of()).doubt())
        .isEmpty();
  }

  @Test
  void anIdleAccountBesideOneWithOrdersIsDoubtedByItself() throws Exception {
    OrderLists lists = new OrderLists(Duration.ZERO, _ -> {});
    ImmutableSet<String> both = ImmutableSet.of("U1", "U2");
    orders("U1", COLD, LOADED);
    orders("U2", listOf("Submitted"));

    assertThat(lists.orders(ibkr.pages(), both, ImmutableSet.of()).doubt()).contains("loading");
    Orders loaded = lists.orders(ibkr.pages(), both, ImmutableSet.of());
    assertThat(loaded.doubt()).startsWith("for U1, IBKR lists no order");
    assertThat(loaded.defect()).isEmpty();
  }

  @Test
  void theEndsOfTheFollowedOrdersAreTold() throws Exception {
    orders("U1", listOf("Filled", "Cancelled", "PendingCancel", "Filled"));

    assertThat(
            new OrderLists(FOR_EVER, _ -> {})
                .orders(ibkr.pages(), ImmutableSet.of("U1"), ImmutableSet.of("0", "1", "2"))
                .ended())
        .isEqualTo(Map.of("0", Orders.Ending.FILLED, "1", Orders.Ending.CANCELLED));
  }
}
