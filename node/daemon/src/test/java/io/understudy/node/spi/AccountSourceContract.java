package io.understudy.node.spi;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.WorkingOrder;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** What every {@link AccountSource} must do. */
public abstract class AccountSourceContract {
  /** For the simulated broker: the user's fields for {@link #restTwoOrders}. */
  public static final String TWO_ORDERS =
      """
      {"orders": [
        {"orderId": 71, "apiClient": 7, "apiOrder": 1, "order_ref": "mine-71", %1$s},
        {"orderId": 72, "apiClient": 7, "apiOrder": 2, "order_ref": "mine-72", %1$s}]}
      """
          .formatted(
              """
              "conid": 265598, "ticker": "AAPL", "secType": "STK", "side": "BUY", "price": "200",
              "totalSize": 10, "remainingQuantity": 10, "status": "Submitted"
              """);

  /** The same for {@link #fillFirstOrder}. */
  public static final String FIRST_ORDER = "{\"orderId\": 71}";

  /**
   * Has a program place the orders 71 and 72, each for 10 of AAPL (265598), with the references
   * "mine-71" and "mine-72". Before the login.
   */
  protected abstract void restTwoOrders() throws Exception;

  /** Fills the order 71. */
  protected abstract void fillFirstOrder() throws Exception;

  /** The source, with an established session behind it. */
  abstract AccountSource loggedIn() throws DriverException;

  /** The Web API answers each list once in five seconds. */
  @Test
  void ordersAndFillsOfOtherClientsAreListed() throws Exception {
    restTwoOrders();
    AccountSource account = loggedIn();
    assertThat(account.orders(ImmutableSet.of(), () -> true).open())
        .extracting(WorkingOrder::id, WorkingOrder::reference, each -> each.description().symbol())
        .containsExactlyInAnyOrder(tuple("71", "mine-71", "AAPL"), tuple("72", "mine-72", "AAPL"));

    fillFirstOrder();
    awaitExecution(account);

    Executions listed = account.executions(Instant.EPOCH, () -> true);
    assertThat(listed.all())
        .extracting(
            Execution::orderId,
            Execution::instrument,
            each -> each.quantity().intValueExact(),
            Execution::origin)
        .containsExactly(tuple("71", "265598", 10, Execution.Origin.API));
    assertThat(listed.covers(listed.all().getFirst().account(), listed.all().getFirst().time()))
        .isTrue();
    assertThat(account.positions())
        .extracting(each -> each.description().symbol())
        .contains("AAPL");
  }

  static void awaitExecution(AccountSource account) {
    await("the fill is listed")
        .until(() -> !account.executions(Instant.EPOCH, () -> true).all().isEmpty());
  }
}
