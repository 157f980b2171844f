package io.understudy.node.driver.webapi;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.holdings.Cancellation.Outcome;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.loop.PlayedHalt;
import io.understudy.node.spi.PlayedConversation;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.util.List;
import java.util.stream.IntStream;

/** A halt cancels the orders, whatever IBKR's lists say. The broker's own book is the judge. */
@SystemTier
final class CancellingTest {
  private static final String FIRST = PlayedWebApi.ACCOUNT;
  private static final String SECOND = "U2222222";

  @IndependentTest
  void behindAnEmptyList() throws Exception {
    Cancellation result =
        cancel("{'kind': 'blank-order-list'}", order(1, FIRST, "STK"), order(2, FIRST, "FUT"));

    assertThat(result.outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(result.sentence()).contains("IBKR took the request to cancel all", "lists no order");
  }

  @IndependentTest
  void behindTheEmptyListOfASecondAccount() throws Exception {
    Cancellation result =
        cancel(
            "{'kind': 'blank-order-list', 'account': '" + SECOND + "'}",
            order(1, FIRST, "STK").replace("Submitted", "Filled"),
            order(2, SECOND, "STK"));

    assertThat(result.outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(result.sentence()).contains("for " + SECOND + ", IBKR lists no order");
  }

  @IndependentTest
  void behindTheListOfAnotherAccount() throws Exception {
    Cancellation result =
        cancel("{'kind': 'selected-order-list'}", order(1, FIRST, "STK"), order(2, SECOND, "STK"));

    assertThat(result.outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(result.sentence()).contains("another account", SECOND);
  }

  @IndependentTest
  void behindAListThatIsCut() throws Exception {
    Cancellation result =
        cancel(
            "",
            IntStream.rangeClosed(1, 1_001)
                .mapToObj(id ->
                    order(id, FIRST, "STK")
                        .replace("Submitted", id > 1_000 ? "Submitted" : "Filled"))
                .toArray(String[]::new));

    assertThat(result.outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(result.sentence()).contains("at most 1000");
  }

  @IndependentTest
  void oneByOneWhenIbkrRefusesToCancelAll() throws Exception {
    Cancellation result =
        cancel(
            "{'kind': 'status', 'status': 400, 'path': '/iserver/account/" + FIRST + "/order/-1'}",
            order(1, FIRST, "FUT"),
            order(2, FIRST, "BAG"),
            order(3, FIRST, "STK").replace("Submitted", "Inactive"));

    assertThat(result.outcome()).isEqualTo(Outcome.CANCELLED);
    assertThat(result.sentence()).isEqualTo("3 cancelled");
  }

  @IndependentTest
  void withSuccessWhenEachAccountHasAWholeList() throws Exception {
    Cancellation result = cancel("", order(1, FIRST, "STK"), order(2, SECOND, "STK"));

    assertThat(result.outcome()).isEqualTo(Outcome.CANCELLED);
  }

  private static String order(int id, String account, String kind) {
    return "{'orderId': %d, 'account': '%s', 'secType': '%s', 'status': 'Submitted'}"
        .formatted(id, account, kind);
  }

  /** Checks that no order is left at the broker. */
  private static Cancellation cancel(String fault, String... orders) throws Exception {
    String rows = String.join(",", orders);
    String accounts = rows.contains(SECOND) ? FIRST + "', '" + SECOND : FIRST;
    try (PlayedWebApi ibkr = PlayedWebApi.open();
        WebApiDriver driver = ibkr.driver()) {
      ibkr.control(
          "users/" + PlayedWebApi.USER,
          "{'accounts': ['%s'], 'orders': [%s]}".formatted(accounts, rows).replace('\'', '"'));
      if (!fault.isEmpty()) {
        ibkr.control("faults", fault.replace('\'', '"'));
      }
      var _ = driver.start();
      var _ = driver.login(new LoginPermit("attempt-1", new Epoch(7)), new PlayedConversation());
      await("the session is established").until(() -> driver.probe().usable());

      Cancellation result = PlayedHalt.cancelOrders(driver);

      List<JsonNode> book = ibkr.orders();
      assertThat(book)
          .hasSize(orders.length)
          .filteredOn(order -> !order.path("status").asText().matches("Cancelled|Filled"))
          .isEmpty();
      return result;
    }
  }
}
