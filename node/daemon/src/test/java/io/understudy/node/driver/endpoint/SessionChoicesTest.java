package io.understudy.node.driver.endpoint;

import static io.understudy.node.driver.endpoint.ScriptedIbkr.PROGRAM;
import static io.understudy.node.driver.endpoint.ScriptedIbkr.answer;
import static io.understudy.node.driver.endpoint.ScriptedIbkr.get;
import static io.understudy.node.driver.endpoint.ScriptedIbkr.post;
import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.spi.ChoiceStore.Choices;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SessionChoicesTest {
  private static final String SUPPRESS = "questions/suppress";
  private static final String RESET = "questions/suppress/reset";
  private static final String SELECT = "account";
  private static final String PLACE = "account/U1/orders";
  private static final String LIST = "account/orders";
  private static final Choices BOTH = new Choices(ImmutableSet.of("o163"), "U2", "");

  private final ScriptedIbkr ibkr = new ScriptedIbkr();
  private final FakeChoiceStore store = new FakeChoiceStore();
  private Instant now = Instant.EPOCH;
  private SessionChoices node = node();

  @BeforeEach
  void answer200() {
    ibkr.answers(SUPPRESS, "{'status': 'submitted'}");
    ibkr.answers(SELECT, "{'set': true}");
    ibkr.answers("dynaccount", "{'set': true}");
    ibkr.answers(PLACE, "[{'order_id': '7'}]");
    ibkr.answers(LIST, "{'orders': []}");
  }

  @Test
  void theNextNodeChoosesTheSameOnceBeforeTheFirstOrder() {
    var _ = send(post(SUPPRESS, "{'messageIds': ['o163']}"));
    var _ = send(post(SUPPRESS, "{'messageIds': ['o354', 'o163']}"));
    var _ = send(post("dynaccount", "{'acctId': 'U3'}"));
    var _ = send(post(SELECT, "{'acctId': 'U2'}"));
    var _ = ibkr.takePages();

    node = node();
    order();
    order();

    assertThat(ibkr.bodies(SUPPRESS)).containsExactly("{'messageIds':['o163','o354']}");
    assertThat(ibkr.bodies(SELECT)).containsExactly("{'acctId':'U2'}");
    assertThat(ibkr.takePages()).containsExactly("dynaccount", SELECT, SUPPRESS, PLACE, PLACE);
  }

  @Test
  void aRenewalNeedsNoCoordination() {
    restored();
    store.reachable = false;

    node.beginSession(false);

    assertThat(send(get(LIST)).ok()).isTrue();
    assertThat(ibkr.takePages()).containsExactly(SELECT, SUPPRESS, LIST);
  }

  @Test
  void whatIbkrRefusesIsNotLearnt() {
    ibkr.answers(SUPPRESS, () -> answer(500, ""));
    ibkr.answers(SELECT, "{'error': 'Invalid account ID'}");

    var _ = send(post(SUPPRESS, "{'messageIds': ['o163']}"));
    var _ = send(post(SELECT, "{'acctId': 'U9'}"));

    assertThat(store.stored).isEqualTo(Choices.NONE);
  }

  @Test
  void aResetCountsEvenIfItsAnswerIsLost() {
    restored();
    ibkr.answers(RESET, () -> Response.problem(504, "IBKR did not answer in time."));

    var _ = send(post(RESET, ""));

    assertThat(store.stored).isEqualTo(BOTH.withQuestions(ImmutableSet.of()));
  }

  @Test
  void aResetThatCouldNotBeSavedSurvivesTheNextLogin() {
    restored();
    store.reachable = false;
    var _ = send(post(RESET, ""));
    store.reachable = true;

    node.beginSession(true);
    order();

    assertThat(ibkr.bodies(SUPPRESS)).isEmpty();
    assertThat(store.stored.questions()).isEmpty();
  }

  @Test
  void aChoiceIsSavedWhenCoordinationIsBack() {
    restored();
    store.reachable = false;
    assertThat(send(post(SELECT, "{'acctId': 'U1'}")).ok()).isTrue();

    store.reachable = true;

    await("it is saved").until(() -> store.stored.account().equals("U1"));
  }

  @Test
  void aLoginTakesOverWhatAnotherNodeHasSeen() {
    restored();
    store.stored = Choices.NONE;

    node.beginSession(true);
    order();

    assertThat(ibkr.takePages()).containsExactly(PLACE);
  }

  @Test
  void aCancellationDoesNotWait() {
    store.stored = BOTH;
    CompletableFuture<Response> slow = new CompletableFuture<>();
    ibkr.answers(SELECT, slow::join);
    var restoring =
        CompletableFuture.supplyAsync(() -> node.restore(PROGRAM), Thread::startVirtualThread);
    await("the account is being selected").until(() -> ibkr.bodies(SELECT).size() == 1);
    Caller neverAsked =
        new Caller(
            () -> {
              throw new AssertionError("the cancellation waited");
            },
            () -> true);

    var _ = node.send(Request.of("DELETE", ScriptedIbkr.API + "account/U1/order/7"), neverAsked);

    assertThat(ibkr.takePages()).containsExactly(SELECT, "account/U1/order/7");
    slow.complete(answer(200, "{'success': 'Account already set'}"));
    assertThat(restoring.join()).isTrue();
  }

  @Test
  void withoutItsAccountOnlyARequestThatNamesNoneIsRefused() {
    store.stored = BOTH;
    ibkr.answers(SELECT, () -> answer(503, ""));

    order();
    order();
    assertThat(ibkr.takePages()).containsExactly(SELECT, SUPPRESS, PLACE, PLACE);
    assertThat(send(get(LIST + "?accountId=U1")).ok()).isTrue();
    assertThat(send(get(LIST)).text()).contains("not restored");
    assertThat(send(post("account/orders/Group", "{}")).text()).contains("not restored");

    ibkr.answers(SELECT, "{'set': true}");
    assertThat(send(get(LIST)).ok()).isTrue();
  }

  @Test
  void failedSuppressionIsTriedAgainLater() {
    store.stored = BOTH;
    ibkr.answers(SUPPRESS, () -> answer(503, ""));
    order();

    now = now.plusSeconds(30);
    order();

    assertThat(ibkr.takePages()).containsExactly(SELECT, SUPPRESS, PLACE, SUPPRESS, PLACE);
  }

  @Test
  void anAccountThatIbkrNoLongerKnowsIsForgotten() {
    store.stored = BOTH;
    ibkr.answers(SELECT, () -> answer(500, "{'error': 'Invalid account ID'}"));

    assertThat(send(get(LIST)).ok()).isTrue();
    assertThat(store.stored).isEqualTo(BOTH.withAccount(""));
  }

  @Test
  void aSuppressedQuestionShowsThatTheSessionIsNew() {
    restored();
    ibkr.answers(PLACE, "[{'id': 'q', 'messageIds': ['o163']}]");

    order();
    var _ = send(post("reply/q", "{'confirmed': true}"));
    order();

    assertThat(ibkr.takePages()).containsExactly(PLACE, "reply/q", SELECT, SUPPRESS, PLACE);
  }

  @Test
  void theQuestionsAreBoundedAndRestoredInPortionsThatIbkrTakes() {
    String many =
        IntStream.range(0, 300).mapToObj(i -> "'o" + i + "'").collect(Collectors.joining(","));
    var _ = send(post(SUPPRESS, "{'messageIds': [" + many + "]}"));
    var _ = ibkr.takePages();

    assertThat(node().restore(PROGRAM)).isTrue();

    assertThat(store.stored.questions()).hasSize(256);
    assertThat(ibkr.bodies(SUPPRESS)).hasSize(6);
  }

  private SessionChoices node() {
    SessionChoices made = new SessionChoices(PlayedEndpoint.GATEWAY, ibkr, store, () -> now);
    made.beginSession(true);
    return made;
  }

  private void restored() {
    store.stored = BOTH;
    assertThat(node.restore(PROGRAM)).isTrue();
    var _ = ibkr.takePages();
  }

  private void order() {
    assertThat(send(post(PLACE, "{}")).ok()).isTrue();
  }

  private Response send(Request request) {
    return node.send(request, PROGRAM);
  }
}
