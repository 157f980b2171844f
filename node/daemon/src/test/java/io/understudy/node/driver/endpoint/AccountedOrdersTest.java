package io.understudy.node.driver.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.OrderIntake.Undelivered;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AccountedOrdersTest implements OrderIntake {
  private static final Request ORDER = Request.of("POST", "/v1/api/iserver/account/U1/orders");
  private static final Caller WAITING = new Caller(() -> true, () -> true);
  private static final Response ANSWER =
      new Response(200, Headers.NONE, new byte[0], Response.Source.IBKR);

  private final PlayedGate gate = new PlayedGate();
  private final List<String> events = new ArrayList<>();
  private boolean draining;

  @BeforeEach
  void account() {
    gate.accountIn(this);
  }

  @Override
  public Optional<Taken> take(boolean cancels) {
    return draining && !cancels ? Optional.empty() : Optional.of(() -> events.add("finished"));
  }

  @Override
  public void undelivered(Undelivered reason, String request) {
    events.add(reason.name());
  }

  private int send(Request request, Caller caller) {
    return new AccountedOrders(
            gate,
            new ReadsOnly(
                gate,
                (_, _) -> {
                  events.add("sent");
                  return ANSWER;
                }))
        .send(request, caller)
        .status();
  }

  @Test
  void anOrderIsUnderWayUntilItsAnswer() {
    assertThat(send(ORDER, WAITING)).isEqualTo(200);
    assertThat(events).containsExactly("sent", "finished");
  }

  @ParameterizedTest
  @CsvSource({
    "POST, account/U1/orders, 503, SWITCHOVER",
    "POST, reply/abc, 503, SWITCHOVER",
    "DELETE, account/U1/order/5, 200, sent",
    "POST, account/U1/orders/whatif, 200, sent",
    "GET, account/orders, 200, sent"
  })
  void aSwitchoverTakesNoFurtherOrder(String method, String page, int status, String event) {
    draining = true;
    assertThat(send(Request.of(method, "/v1/api/iserver/" + page), WAITING)).isEqualTo(status);
    assertThat(events).startsWith(event);
  }

  @ParameterizedTest
  @CsvSource({
    "POST, iserver/account/U1/orders, 403",
    "POST, iserver/account/U1/order/5, 403",
    "POST, iserver/reply/abc, 403",
    "DELETE, iserver/account/U1/order/5, 403",
    "POST, fa/model/invest-divest, 403",
    "POST, iserver/account/U1/orders/whatif, 503",
    "POST, iserver/reauthenticate, 503",
    "POST, logout, 503",
    "GET, iserver/account/orders, 503"
  })
  void behindAGateThatAHaltHasShutNothingThatTradesIsToBeRepeated(
      String method, String page, int status) {
    AccountedOrders orders = new AccountedOrders(gate, (_, _) -> Response.notServing());
    Request request = Request.of(method, Targets.API + page);
    assertThat(orders.send(request, WAITING).status()).isEqualTo(503);

    gate.halt();

    assertThat(orders.send(request, WAITING).status()).isEqualTo(status);
  }

  @Test
  void aSwitchoverInAHaltRefusesAnOrderForGood() {
    draining = true;
    gate.halt();

    assertThat(send(ORDER, WAITING)).isEqualTo(403);
    assertThat(events).containsExactly("HALT");
  }

  @Test
  void anOrderThatArrivedInAHaltIsRefusedForGoodAfterIt() {
    Caller ofTheHalt =
        new Caller(() -> true, () -> true, Optional.empty(), Optional.of(Undelivered.HALT));
    assertThat(send(ORDER, ofTheHalt)).isEqualTo(403);
    assertThat(events).containsExactly("HALT", "finished");
    assertThat(
            new AccountedOrders(gate, (_, _) -> Response.problem(503, "later"))
                .send(ORDER, ofTheHalt)
                .status())
        .isEqualTo(403);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"iserver/account/U1/orders/whatif", "hmds/scanner/run", "iserver/scanner/run"})
  void previewsAndScannersAreReads(String page) {
    gate.refuseOrders(true);
    assertThat(send(Request.of("POST", Targets.API + page), WAITING)).isEqualTo(200);
  }
}
