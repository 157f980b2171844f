package io.understudy.node.driver.endpoint;

import static io.understudy.node.driver.endpoint.ScriptedIbkr.PROGRAM;
import static io.understudy.node.driver.endpoint.ScriptedIbkr.get;
import static io.understudy.node.driver.endpoint.ScriptedIbkr.post;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.account.OrderCounts;
import io.understudy.node.driver.rest.OrderTally;
import io.understudy.node.driver.rest.RelayedOrders;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

final class CountedOrdersTest {
  private static final Request ORDER = post("account/U1/orders", "{}");
  private static final Request LIST = get("account/orders?accountId=U1");
  private static final String ACCEPTED = "[{'order_id': '7'}]";
  private static final String FILLED = "{'orders': [{'orderId': 7, 'status': 'Filled'}]}";

  private final ScriptedIbkr ibkr = new ScriptedIbkr();
  private final OrderTally tally = new OrderTally();
  private final RelayedOrders relayed = new RelayedOrders();
  private final RequestStage counted = new CountedOrders(ibkr, tally, relayed, _ -> {});

  private OrderCounts after(Request request, String answer) {
    ibkr.answers(request.page().substring(ScriptedIbkr.API.length()), answer);
    var _ = counted.send(request, PROGRAM);
    return tally.counts();
  }

  @Test
  void theOrdersOfABracketAreKeptAlsoAfterAQuestionAndThoseWithAnIdAreNot() {
    Set<Long> kept = kept();

    var _ = after(post("account/U1/orders", "{'orders': [{'cOID': 'plain'}]}"), ACCEPTED);
    var _ =
        after(
            post("account/U1/orders", "{'orders': [{'cOID': 'entry'}, {'parentId': 'entry'}]}"),
            "[{'id': 'q1', 'message': ['Sure?']}]");
    var _ = after(post("reply/q1", "{}"), "[{'order_id': '4001'}, {'order_id': '4002'}]");

    await().until(() -> kept.contains(4002L));
    assertThat(kept).containsOnly(RelayedOrders.placeholder("entry", 1), 4001L, 4002L);
  }

  @Test
  void theChildrenOfABracketWithoutAnAnswerAreKeptOnceAListShowsTheirParent() {
    Set<Long> kept = kept();
    ibkr.answers(
        "account/U1/orders",
        () -> {
          await("they are saved without an answer").until(() -> kept.size() == 2);
          return Response.problem(504, "IBKR did not answer in time.");
        });
    var _ =
        counted.send(
            post(
                "account/U1/orders",
                "{'orders': [{'cOID': 'entry'}, {'parentId': 'entry'}, {'parentId': 'entry'}]}"),
            PROGRAM);

    var _ =
        after(
            LIST,
            "{'orders': [{'orderId': 7, 'order_ref': 'plain'}, {'orderId': 4001, 'order_ref': 'entry'}]}");

    await().until(() -> kept.contains(4003L));
    assertThat(kept).filteredOn(number -> number > 0).containsOnly(4002L, 4003L);
  }

  @Test
  void aChildWithAnIdDoesNotShiftThePlaceOfItsSibling() {
    String bracket =
        "{'orders': [{'cOID': 'e'}, {'cOID': 'p', 'parentId': 'e'}, {'parentId': 'e'}]}";

    assertThat(Placement.of("U1", post("account/U1/orders", bracket).body()).children())
        .containsOnly(RelayedOrders.placeholder("e", 1), RelayedOrders.placeholder("e", 2));
  }

  private Set<Long> kept() {
    Set<Long> kept = ConcurrentHashMap.newKeySet();
    relayed.keepIn(numbers -> {
      kept.addAll(numbers);
      return numbers;
    });
    return kept;
  }

  @Test
  void anOrderCountsOnceWithItsAnswerAndTheList() {
    assertThat(after(LIST, "{'orders': [], 'snapshot': true}")).isEqualTo(OrderCounts.NONE);
    assertThat(after(ORDER, ACCEPTED)).isEqualTo(new OrderCounts(1, 0, 0));
    assertThat(after(LIST, FILLED)).isEqualTo(new OrderCounts(1, 1, 0));
  }

  @Test
  void anOrderThatTheFirstListShowsBeforeItsAnswerCountsToo() {
    assertThat(after(LIST, FILLED)).isEqualTo(OrderCounts.NONE);
    assertThat(after(ORDER, ACCEPTED)).isEqualTo(new OrderCounts(1, 1, 0));
  }

  @Test
  void aPartOfTheListIsNoFirstList() {
    var _ =
        after(
            get("account/orders?accountId=U1&filters=submitted"), "{'orders':[],'snapshot':true}");
    var _ = after(LIST, "{'orders': [], 'snapshot': false}");

    assertThat(after(LIST, FILLED)).isEqualTo(OrderCounts.NONE);
  }

  @Test
  void aQuestionCountsWithItsReplyUnlessItIsAboutAChange() {
    var _ = after(post("account/U1/order/6", "{}"), "[{'id': 'change'}]");
    assertThat(after(post("reply/change", "{}"), "[{'order_id': '6'}]"))
        .isEqualTo(OrderCounts.NONE);
    assertThat(after(ORDER, "[{'id': 'new'}]")).isEqualTo(OrderCounts.NONE);
    assertThat(after(post("reply/new", "{}"), ACCEPTED)).isEqualTo(new OrderCounts(1, 0, 0));
  }

  @Test
  void aRefusalCountsUnlessTheOrderWasRepeated() {
    assertThat(after(ORDER, "{'error': 'Local order ID=a is already registered.'}"))
        .isEqualTo(OrderCounts.NONE);
    assertThat(after(ORDER, "{'error': 'Not enough margin'}")).isEqualTo(new OrderCounts(1, 0, 1));
  }
}
