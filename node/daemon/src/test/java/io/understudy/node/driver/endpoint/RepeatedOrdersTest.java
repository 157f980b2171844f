package io.understudy.node.driver.endpoint;

import static io.understudy.node.driver.endpoint.ScriptedIbkr.answer;
import static io.understudy.node.driver.endpoint.ScriptedIbkr.get;
import static io.understudy.node.driver.endpoint.ScriptedIbkr.post;
import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.driver.rest.OrderTally;
import io.understudy.node.driver.rest.RelayedOrders;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RepeatedOrdersTest {
  private static final String PLACE = "account/U1/orders";
  private static final String LIST = "account/orders";
  private static final String TRADES = "account/trades";
  private static final String ACCEPTED = "[{'order_id': '7', 'order_status': 'Submitted'}]";
  private static final String LISTED =
      "{'orders': [{'account': 'U1', 'orderId': 7, 'order_ref': 'one', 'totalSize': 3.0,"
          + " 'status': 'PreSubmitted'}]}";
  private static final String REGISTERED = "Local order ID=one is already registered";
  private static final Response LOST = Response.problem(504, "IBKR did not answer in time.");

  private volatile Instant now = Instant.parse("2026-11-20T10:00:00Z");
  private volatile boolean serving = true;
  private final Caller program = new Caller(() -> serving, () -> true);
  private final ScriptedIbkr ibkr = new ScriptedIbkr();
  private final IdempotencyCache cache = new IdempotencyCache(() -> now, () -> now);
  private final RepeatedOrders orders =
      new RepeatedOrders(
          PlayedEndpoint.GATEWAY,
          new CountedOrders(ibkr, new OrderTally(), new RelayedOrders(), cache::add),
          cache,
          () -> now,
          Duration.ofMinutes(1));

  @BeforeEach
  void logIn() {
    ibkr.answers(PLACE, ACCEPTED);
    ibkr.answers(LIST, "{'orders': [], 'snapshot': true}");
    ibkr.answers(TRADES, "[]");
    orders.beginSession(true);
    catchUp();
    pass(IdempotencyCache.SETTLING);
    var _ = ibkr.takePages();
  }

  private void catchUp() {
    var _ = send(ScriptedIbkr.get(TRADES + "?days=2"));
    var _ = send(ScriptedIbkr.get(LIST));
  }

  /** Ends a search that is still going on. */
  @AfterEach
  void shutGate() {
    serving = false;
  }

  @Test
  void oneReadingServesAllOrdersUntilTheNextLogin() {
    assertThat(send(order("one")).text()).contains("7");
    assertThat(ibkr.takePages()).containsExactly(LIST, TRADES, PLACE);

    orders.beginSession(false);
    var _ = send(order("two"));
    assertThat(ibkr.takePages()).containsExactly(PLACE);

    orders.beginSession(true);
    assertThat(impatiently(order("three")).status()).isEqualTo(503);
    assertThat(ibkr.bodies(PLACE)).isEmpty();
  }

  @Test
  void anOrderWithoutAnIdNeverWaitsAndPassesUnchanged() {
    var _ = send(post(PLACE, "{ 'orders': [{'price': 1.50}] }"));

    assertThat(ibkr.bodies(PLACE)).containsExactly("{ 'orders': [{'price': 1.50}] }");
    assertThat(ibkr.takePages()).containsExactly(PLACE);
  }

  @Test
  void aKeyNamesEveryOrderButTheChildren() {
    Request three = post(PLACE, "{'orders':[{'price':1.50},{'parentId':'k'},{}]}");

    var _ = send(three.withHeader("Idempotency-Key", "k"));

    assertThat(ibkr.bodies(PLACE))
        .containsExactly("{'orders':[{'price':1.50,'cOID':'k'},{'parentId':'k'},{'cOID':'k.3'}]}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"8e03978e-40d5-43e8-bc93-6894a57f9324\"",
        "order:AAPL/2026-11-20T10:00:00.5Z",
        "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
      })
  void aKeyOfAnotherFormNamesTheOrderByItsDigest(String key) {
    Request order = post(PLACE, "{'orders':[{'quantity':3}]}");

    var _ = send(order.withHeader("Idempotency-Key", key));
    Response again = send(order.withHeader("Idempotency-Key", key));
    var _ = send(order.withHeader("Idempotency-Key", key + "2"));

    assertThat(again.text()).contains("\"7\"");
    assertThat(ibkr.bodies(PLACE))
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allMatch(body -> body.matches(".*'cOID':'[0-9a-f]{40}'.*"));
  }

  @Test
  void anEmptyKeyNamesNoOrder() {
    Request order = post(PLACE, "{'orders':[{'quantity':3}]}").withHeader("Idempotency-Key", "");

    var _ = send(order);
    var _ = send(order);

    assertThat(ibkr.takePages()).containsExactly(PLACE, PLACE);
  }

  @Test
  void anAnsweredOrderIsAnsweredAgainForADayInItsOwnAccount() {
    var _ = send(order("one"));
    orders.beginSession(false);

    assertThat(send(order("one")).json().at("/0/order_id").asText()).isEqualTo("7");
    assertThat(ibkr.bodies(PLACE)).hasSize(1);

    pass(Duration.ofMinutes(1));
    var _ = send(post("account/U2/orders", "{'orders': [{'cOID': 'one'}]}"));
    assertThat(ibkr.bodies("account/U2/orders")).hasSize(1);

    pass(Duration.ofHours(24));
    var _ = send(order("one"));
    assertThat(ibkr.bodies(PLACE)).hasSize(2);
  }

  @Test
  void anOldStatusIsLookedUpAgainUnlessItIsFinal() {
    var _ = send(order("one"));
    pass(IdempotencyCache.STATUS_LIFETIME);
    assertThat(send(order("one")).text()).contains(REGISTERED);

    ibkr.answers(LIST, LISTED.replace("PreSubmitted", "Filled"));
    assertThat(send(order("one")).text()).contains("Filled");

    ibkr.answers(LIST, () -> answer(500, ""));
    pass(IdempotencyCache.STATUS_LIFETIME);
    assertThat(impatiently(order("one")).text()).contains("Filled");
    assertThat(ibkr.bodies(PLACE)).hasSize(1);
  }

  @Test
  void anIdFromTheListsIsFreeADayAfterTheTimeThatTheyGive() {
    long then = now.minus(Duration.ofHours(23)).toEpochMilli();
    ibkr.answers(LIST, LISTED.replace("'status'", "'lastExecutionTime_r': " + then + ", 'status'"));
    ibkr.answers(TRADES, "[{'order_ref': 'two', 'size': 3, 'trade_time_r': " + then + "}]");
    var _ = send(order("two"));
    var _ = send(order("one"));
    assertThat(ibkr.bodies(PLACE)).isEmpty();

    pass(Duration.ofHours(1));
    var _ = send(order("one"));
    var _ = send(order("two"));
    assertThat(ibkr.bodies(PLACE)).hasSize(2);
  }

  @Test
  void anEmptyFirstListOfExecutionsDoesNotCountForItsSecondReader() {
    orders.beginSession(true);
    pass(IdempotencyCache.SETTLING);
    catchUp();
    catchUp();
    assertThat(cache.areExecutionsRead(cache.login())).isFalse();

    pass(Duration.ofSeconds(5));
    catchUp();
    assertThat(cache.areExecutionsRead(cache.login())).isTrue();
  }

  @Test
  void anExecutionOfAnUnknownAccountClearsNoOrder() {
    ibkr.answers(TRADES, "[{'order_ref': 'one', 'order_id': 7, 'size': 3}]");
    catchUp();

    assertThat(send(order("one")).text()).contains(REGISTERED);
    assertThat(ibkr.bodies(PLACE)).isEmpty();
  }

  @Test
  void theFirstOrderAfterAnOutageIsLookedFor() {
    Response banned = Response.problem(503, "Not passed on.");
    ibkr.answers(LIST, () -> banned);
    ibkr.answers(PLACE, () -> banned);
    var _ = impatiently(order("one"));
    pass(OrderSearch.SEARCH_TIMEOUT);
    await("the lists have failed again")
        .until(() -> {
          var _ = ibkr.takePages();
          assertThat(send(order("one")).status()).isEqualTo(503);
          assertThat(send(order("one")).status()).isEqualTo(503);
          return ibkr.takePages().equals(List.of(LIST, PLACE, LIST, PLACE));
        });

    ibkr.answers(LIST, LISTED);
    ibkr.answers(PLACE, ACCEPTED);
    assertThat(send(order("one")).text()).contains("PreSubmitted");
    assertThat(ibkr.bodies(PLACE)).isEmpty();
  }

  @Test
  void anotherOrderWithTheSameReferenceDoesNotLendItsStatus() {
    var _ = send(order("one"));
    ibkr.answers(LIST, LISTED.replace("'orderId': 7", "'orderId': 8"));
    var _ = send(get(LIST));

    assertThat(send(order("one")).text()).contains("\"7\",\"order_status\":\"Submitted");
  }

  @Test
  void aListThatIsNotLoadedClearsNoOrder() {
    AtomicInteger lists = new AtomicInteger();
    ibkr.answers(
        LIST,
        () -> answer(200, lists.incrementAndGet() < 2 ? "{'orders':[],'snapshot':false}" : LISTED));

    assertThat(send(order("one")).text()).contains("PreSubmitted");
    assertThat(ibkr.bodies(PLACE)).isEmpty();
  }

  @Test
  void anOrderThatWasStillOnItsWayHasTimeToAppear() {
    orders.beginSession(true);
    assertThat(until(order("one"), () -> ibkr.bodies(TRADES).size() >= 2).status()).isEqualTo(503);

    ibkr.answers(LIST, LISTED);
    assertThat(send(order("one")).text()).contains("PreSubmitted");
    assertThat(ibkr.bodies(PLACE)).isEmpty();
  }

  @Test
  void theListOfAProgramServesTooUnlessItIsFiltered() {
    var _ = send(get(LIST + "?accountId=U1&filters=filled"));
    assertThat(cache.areOrdersRead("U1", 1)).isFalse();

    var _ = send(get(LIST + "?accountId=U1"));
    var _ = send(order("one"));
    assertThat(ibkr.takePages()).containsExactly(LIST, LIST, TRADES, PLACE);
  }

  @Test
  void aFilledBracketThatTheListLacksIsFoundByItsExecutions() {
    String half = "{'order_ref': 'one', 'order_id': 7, 'size': 1.5}";
    ibkr.answers(TRADES, "[" + half + "," + half + "]");

    Response response =
        send(post(PLACE, "{'orders': [{'cOID': 'one', 'quantity': 3}, {'parentId': 'one'}]}"));

    // An execution shows neither the order's type nor its price.
    assertThat(response.text()).contains(REGISTERED);
    assertThat(ibkr.bodies(PLACE)).isEmpty();
  }

  @Test
  void anOrderOfThisNodeIsFilledOnceItsExecutionsAddUp() {
    var _ = send(order("one"));
    pass(IdempotencyCache.STATUS_LIFETIME);
    String half = "{'order_ref': 'one', 'order_id': 7, 'size': 1.5}";
    ibkr.answers(TRADES, "[" + half + "," + half + "]");

    assertThat(send(order("one")).text()).contains("\"7\",\"order_status\":\"Filled");
  }

  @Test
  void anotherOrderWithAUsedIdGetsIbkrsErrorAtOnce() {
    var _ = send(order("one"));
    var _ = ibkr.takePages();

    Response other = send(otherOrder("one"));

    assertThat(other.status()).isEqualTo(200);
    assertThat(other.json().path("error").asText()).contains(REGISTERED);
    assertThat(ibkr.takePages()).isEmpty();
    assertThat(send(order("one")).text()).contains("\"7\"");
  }

  @Test
  void anotherOrderWithAnIdOfTheFormerSessionGetsTheError() {
    ibkr.answers(LIST, LISTED);

    assertThat(send(otherOrder("one")).text()).contains(REGISTERED);
    assertThat(send(order("one")).text()).contains("\"7\"");
    assertThat(ibkr.bodies(PLACE)).isEmpty();
  }

  @Test
  void ibkrsOwnErrorForAnotherOrderIsPassedOn() {
    ibkr.answers(PLACE, () -> LOST);
    var _ = send(order("one"));
    ibkr.answers(PLACE, "{'error': 'Local order ID=one is already registered.'}");
    ibkr.answers(LIST, LISTED);

    assertThat(send(otherOrder("one")).text()).contains(REGISTERED);
  }

  @Test
  void aBracketWithAnotherChildIsNoRepetition() {
    String bracket = "{'orders': [{'cOID': 'one'}, {'parentId': 'one', 'price': 90}]}";
    var _ = send(post(PLACE, bracket));

    assertThat(send(post(PLACE, bracket.replace("90", "91"))).text()).contains(REGISTERED);
    assertThat(send(post(PLACE, bracket)).text()).contains("\"7\"");
  }

  @Test
  void theListedParentDoesNotShowThatIbkrHasABracketsStop() {
    ibkr.answers(LIST, LISTED);
    String bracket =
        "{'orders': [{'cOID': 'one', 'quantity': 3}, {'parentId': 'one', 'price': 90}]}";

    assertThat(send(post(PLACE, bracket)).text()).contains(REGISTERED);
    assertThat(ibkr.bodies(PLACE)).isEmpty();
  }

  @Test
  void anOrderThatWasChangedSinceIsNotConfirmedOnItsOldTerms() {
    var _ = send(order("one"));
    ibkr.answers(LIST, LISTED.replace("3.0", "5.0"));
    var _ = send(get(LIST));

    assertThat(send(order("one")).text()).contains(REGISTERED);
  }

  @Test
  void anOrderThatWasPartlyFilledIsNotSentAgain() {
    ibkr.answers(TRADES, "[{'order_ref': 'one', 'order_id': 7, 'size': 1}]");

    assertThat(send(order("one")).text()).contains(REGISTERED);
    assertThat(ibkr.bodies(PLACE)).isEmpty();
  }

  @Test
  void anExecutionOfMoreThanADayAgoLeavesTheIdFree() {
    long then = now.minus(Duration.ofHours(25)).toEpochMilli();
    ibkr.answers(TRADES, "[{'order_ref': 'one', 'size': 3, 'trade_time_r': " + then + "}]");

    var _ = send(order("one"));

    assertThat(ibkr.bodies(PLACE)).hasSize(1);
  }

  @Test
  void anUnansweredOrderIsLeftToIbkrWithinItsSession() {
    ibkr.answers(PLACE, () -> LOST);
    assertThat(send(order("one")).status()).isEqualTo(504);

    ibkr.answers(PLACE, "{'error': 'Local order ID=one is already registered.'}");
    ibkr.answers(LIST, LISTED);
    assertThat(send(order("one")).text()).contains("PreSubmitted");
    assertThat(ibkr.bodies(PLACE)).hasSize(2);
  }

  @Test
  void anUnansweredOrderIsLookedForAfterARenewal() {
    ibkr.answers(PLACE, () -> LOST);
    var _ = send(order("one"));
    var _ = send(order("never-arrived"));
    orders.beginSession(false);
    var _ = send(ScriptedIbkr.get(TRADES + "?days=2"));
    pass(IdempotencyCache.SETTLING);
    ibkr.answers(LIST, LISTED);
    ibkr.answers(PLACE, ACCEPTED);

    assertThat(send(order("one")).text()).contains("PreSubmitted");
    assertThat(ibkr.bodies(PLACE)).hasSize(2);
    assertThat(send(order("never-arrived")).text()).contains("\"Submitted");
    assertThat(ibkr.bodies(PLACE)).hasSize(3);
  }

  @Test
  void aListThatMayStillLackTheFormerSessionsLastOrderClearsNothing() {
    orders.beginSession(true);
    catchUp();
    pass(Duration.ofSeconds(4));

    assertThat(impatiently(order("one")).status()).isEqualTo(503);
    assertThat(ibkr.bodies(PLACE)).isEmpty();
  }

  @Test
  void withoutListsTradingGoesOnWithAWarningButAKnownRepetitionIsRefused() {
    ibkr.answers(PLACE, () -> LOST);
    var _ = send(order("one"));
    ibkr.answers(PLACE, ACCEPTED);
    ibkr.answers(LIST, () -> answer(500, ""));
    orders.beginSession(true);

    Response early = impatiently(order("two"));
    assertThat(early.status()).isEqualTo(503);
    assertThat(early.header("Retry-After")).isPresent();

    pass(OrderSearch.SEARCH_TIMEOUT);
    assertThat(send(order("two")).header(RepeatedOrders.UNCHECKED)).isPresent();
    assertThat(send(order("one")).status()).isEqualTo(409);
    assertThat(ibkr.bodies(PLACE)).hasSize(2);

    ibkr.answers(LIST, LISTED);
    await("the lists are tried again")
        .until(() -> {
          pass(OrderSearch.SEARCH_TIMEOUT);
          return send(order("one")).ok();
        });
    assertThat(ibkr.bodies(PLACE)).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"0, U1", "1000, U1", "1, U2"})
  void aListThatIsEmptyCutOrForeignClearsNoOrderAndHoldsUpNoNewOne(int rows, String account) {
    ibkr.answers(PLACE, () -> LOST);
    var _ = send(order("one"));
    ibkr.answers(PLACE, ACCEPTED);
    ibkr.answers(LIST, filled(rows, account));
    orders.beginSession(true);
    var _ = send(ScriptedIbkr.get(TRADES + "?days=2"));
    pass(IdempotencyCache.SETTLING);

    assertThat(send(order("two")).header(RepeatedOrders.UNCHECKED)).isPresent();
    assertThat(send(order("one")).status()).isEqualTo(409);
    assertThat(ibkr.bodies(PLACE)).hasSize(2);

    ibkr.answers(LIST, filled(999, "U1"));
    var _ = send(get(LIST));
    assertThat(send(order("one")).header(RepeatedOrders.UNCHECKED)).isEmpty();
    assertThat(ibkr.bodies(PLACE)).hasSize(3);
  }

  private static String filled(int rows, String account) {
    String row = "{'account': '" + account + "', 'orderId': 1, 'status': 'Filled'}";
    return "{'snapshot': true, 'orders': " + Collections.nCopies(rows, row) + "}";
  }

  @Test
  void aRepetitionWaitsForTheRequestThatIsUnderWay() {
    CompletableFuture<Response> slow = new CompletableFuture<>();
    ibkr.answers(PLACE, slow::join);
    var first = CompletableFuture.supplyAsync(() -> send(order("one")), Thread::startVirtualThread);
    await("the order is under way").until(() -> ibkr.bodies(PLACE).size() == 1);
    assertThat(impatiently(order("one")).text()).contains("still under way");

    Caller second =
        new Caller(program.gate(), () -> slow.complete(answer(200, ACCEPTED)) || slow.isDone());
    assertThat(orders.send(order("one"), second).text()).contains("\"7\"");
    assertThat(first.join().ok()).isTrue();
    assertThat(ibkr.bodies(PLACE)).hasSize(1);
  }

  @Test
  void aRepetitionIsAnsweredFromTheListWhileTheFirstAnswerDoesNotCome() {
    CompletableFuture<Response> withheld = new CompletableFuture<>();
    ibkr.answers(PLACE, withheld::join);
    var first = CompletableFuture.supplyAsync(() -> send(order("one")), Thread::startVirtualThread);
    await("the order is under way").until(() -> ibkr.bodies(PLACE).size() == 1);
    ibkr.answers(LIST, LISTED);

    Response repeated = send(order("one"));

    withheld.complete(LOST);
    assertThat(repeated.text()).contains("\"7\"", "PreSubmitted");
    assertThat(first.join().status()).isEqualTo(LOST.status());
    assertThat(ibkr.bodies(PLACE)).hasSize(1);
  }

  @Test
  void aRepetitionSharesTheOpenQuestionAndItsResult() {
    ibkr.answers(PLACE, question("q1"));
    ibkr.answers("reply/q1", ACCEPTED);

    assertThat(send(order("one")).text()).contains("q1");
    assertThat(send(order("one")).text()).contains("q1");
    assertThat(send(reply("q1")).text()).contains("\"7\"");
    assertThat(send(reply("q1")).text()).contains("\"7\"");
    assertThat(send(order("one")).text()).contains("\"7\"");
    assertThat(ibkr.takePages()).containsExactly(LIST, TRADES, PLACE, "reply/q1");
  }

  @Test
  void onlyTheLastQuestionAboutAnOrderCanBeAnswered() {
    ibkr.answers(PLACE, question("q1"));
    var _ = send(order("one"));
    ibkr.answers(PLACE, question("q2"));
    ibkr.answers("reply/q2", ACCEPTED);

    assertThat(send(post(PLACE, "{'orders': [{'cOID': 'one', 'quantity': 4}]}")).text())
        .contains("q2");
    assertThat(send(reply("q1")).status()).isEqualTo(409);
    assertThat(send(reply("q2")).text()).contains("\"7\"");
    assertThat(ibkr.bodies("reply/q1")).isEmpty();
  }

  @Test
  void aRejectedOrderMayBeSentAgain() {
    ibkr.answers(PLACE, "{'error': 'Not enough margin'}");
    var _ = send(order("one"));
    ibkr.answers(PLACE, ACCEPTED);

    assertThat(send(order("one")).text()).contains("\"7\"");
  }

  @Test
  void anOrderThatGotNoNumberIsLeftToIbkr() {
    ibkr.answers(PLACE, "[{'order_id': '-1', 'order_status': 'Inactive'}]");
    var _ = send(order("one"));
    ibkr.answers(PLACE, ACCEPTED);

    assertThat(send(order("one")).text()).contains("\"7\"");
  }

  private static Request order(String id) {
    return post(PLACE, "{'orders': [{'cOID': '" + id + "', 'quantity': 3}]}");
  }

  private static Request otherOrder(String id) {
    return post(PLACE, "{'orders': [{'cOID': '" + id + "', 'quantity': 3, 'orderType': 'STP'}]}");
  }

  private static String question(String id) {
    return "[{'id': '" + id + "', 'message': ['Sure?'], 'messageIds': ['o163']}]";
  }

  private static Request reply(String id) {
    return post("reply/" + id, "{'confirmed': true}");
  }

  private Response send(Request request) {
    return orders.send(request, program);
  }

  private Response impatiently(Request request) {
    return until(request, () -> true);
  }

  private Response until(Request request, BooleanSupplier givesUp) {
    return orders.send(request, new Caller(program.gate(), () -> !givesUp.getAsBoolean()));
  }

  private synchronized void pass(Duration time) {
    now = now.plus(time);
  }
}
