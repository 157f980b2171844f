package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.spi.DriverException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExecutionListsTest {
  private static final String TRADES = "/iserver/account/trades?days=2";
  private static final Instant THEN = Instant.ofEpochSecond(1_702_317_649);
  private static final Instant NOW = THEN.plusSeconds(60);
  private static final String SOLD =
      "{'execution_id': 'e0d5.6576.01.01', 'symbol': 'AAPL', 'side': 'S', 'size': 5.0,"
          + " 'trade_time_r': 1702317649000, 'price': '192.26', 'order_ref': 'mine-7',"
          + " 'account': 'My alias', 'accountCode': 'U1', 'sec_type': 'STK', 'conid': 265598,"
          + " 'liquidation_trade': '0', 'order_id': 17437897932}";

  private final PlayedPages ibkr = new PlayedPages();
  private final Sessions sessions = new Sessions();
  private final ExecutionLists lists = new ExecutionLists(sessions);

  private Executions read(String... accounts) throws DriverException {
    return lists.read(ibkr.pages(), ImmutableSet.copyOf(accounts), THEN, NOW);
  }

  @Test
  void aListDatesFromTheRequestThatFetchedIt() throws Exception {
    Duration turn = Duration.ofHours(1);
    Iterator<Reply> replies =
        List.of(PlayedPages.reply(200, "[]"), PlayedPages.reply(200, "[" + SOLD + "]", turn))
            .iterator();

    Executions read =
        lists.read(new Pages((_, _) -> replies.next()), ImmutableSet.of("U1"), THEN, NOW);

    assertThat(read.delay()).isBetween(turn, turn.plusMinutes(10));
  }

  @Test
  void theChildOfABracketWithoutAnAnswerIsAttributedButNotTheSameTradeByHand() throws Exception {
    sessions.relayed().keepIn(_ -> ImmutableSet.of(RelayedOrders.placeholder("mine-7", 1)));
    String child =
        SOLD.replace("mine-7", "").replace("897932", "897933").replace(".6576.", ".6577.");
    String byHand = child.replace("897933", "897934").replace(".6577.", ".6578.");
    ibkr.answer(TRADES, "[" + child + "," + byHand + "," + SOLD + "]");

    assertThat(read("U1").all())
        .extracting(Execution::origin)
        .containsExactly(Execution.Origin.API, Execution.Origin.API, Execution.Origin.UNKNOWN);
  }

  @Test
  void theEmptyFirstAnswerOfASessionIsNotBelieved() throws Exception {
    ibkr.answer(TRADES, "[]", "[" + SOLD + "]");

    Executions read = read("U1");

    assertThat(read.all())
        .containsExactly(
            new Execution(
                "e0d5.6576.01.01",
                THEN,
                "U1",
                "265598",
                "STK",
                new BigDecimal("-5"),
                new BigDecimal("192.26"),
                "17437897932",
                "mine-7",
                Execution.Origin.API,
                new Instrument("AAPL", "STK", "", "", "", "")));
    assertThat(read.covers("U1", THEN)).isTrue();
  }

  @Test
  void theNextLeaderAttributesTheStopOfABracketButNoOtherFillWithoutAnId() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    CompletableFuture<ImmutableSet<Long>> record = new CompletableFuture<>();
    RelayedOrders former = new RelayedOrders();
    former.keepIn(numbers -> {
      if (calls.incrementAndGet() == 1) {
        throw DriverException.transientError("ZooKeeper does not answer");
      }
      record.complete(numbers);
      return numbers;
    });
    former.add(ImmutableSet.of(17437897932L));
    sessions.relayed().keepIn(_ -> record.orTimeout(20, TimeUnit.SECONDS).join());
    String stop = SOLD.replace("mine-7", "");
    String byHand = stop.replace("17437897932", "5").replace(".6576.", ".6577.");
    ibkr.answer(TRADES, "[" + stop + "," + byHand + "]");

    assertThat(read("U1").all())
        .extracting(Execution::origin)
        .containsExactly(Execution.Origin.API, Execution.Origin.UNKNOWN);

    sessions
        .relayed()
        .keepIn(_ -> {
          throw DriverException.transientError("ZooKeeper does not answer");
        });
    assertThat(read("U1").all().getFirst().origin()).isEqualTo(Execution.Origin.API);
  }

  @Test
  void aLaterEmptyAnswerCountsUntilTheNextSession() throws Exception {
    ibkr.answer(TRADES, "[]");
    var _ = read("U1");

    assertThat(read("U1").covers("U1", THEN)).isTrue();
    assertThat(ibkr.calls).hasSize(3);
    sessions.begin();
    var _ = read("U1");
    assertThat(ibkr.calls).hasSize(5);
  }

  @Test
  void ibkrKeepsAWeek() throws Exception {
    ibkr.answer("/iserver/account/trades?days=7", "[" + SOLD + "]");

    assertThat(
            lists
                .read(ibkr.pages(), ImmutableSet.of("U1"), NOW.minus(Duration.ofDays(30)), NOW)
                .completeSince())
        .contains(NOW.minus(Duration.ofDays(6)));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {"mine-7, OptTrader, OTHER", "mine-7, \"\", UNKNOWN", "\"'0'\", \"'1'\", OTHER"})
  void onlyTheIdOfAProgramShowsAnApiOrder(String text, String instead, Execution.Origin origin)
      throws Exception {
    ibkr.answer(TRADES, "[" + SOLD.replace(text, instead) + "]");

    assertThat(read("U1").all().getFirst().origin()).isEqualTo(origin);
  }

  @Test
  void theListIsCompleteOnlyAfterARowThatIsNotUnderstood() throws Exception {
    ibkr.answer(TRADES, "[" + SOLD.replace("'S'", "'X'") + "]");

    assertThat(read("U1").completeSince()).contains(THEN.plusSeconds(1));
  }

  @Test
  void eachAccountIsAskedAndAnAnswerAboutAnotherOneIsNoProof() throws Exception {
    ibkr.answer(TRADES + "&accountId=U1", "[" + SOLD + "]");
    ibkr.answer(TRADES + "&accountId=U2", "[" + SOLD.replace("U1", "U2") + "]", "[" + SOLD + "]");

    Executions followed = read("U1", "U2");
    Executions ignored = read("U1", "U2");

    assertThat(followed.all()).extracting(Execution::account).containsExactly("U1", "U2");
    assertThat(followed.covers("U2", THEN)).isTrue();
    assertThat(ignored.all()).hasSize(1);
    assertThat(ignored.covers("U2", THEN)).isFalse();
    assertThat(ignored.covers("U1", THEN)).as("an idle account hides no other's fills").isTrue();
  }

  @Test
  void theEndpointGetsOnlyAListOfAllAccounts() throws Exception {
    List<ExecutionList> shared = new ArrayList<>();
    sessions.watch(
        new Sessions.Watcher() {
          @Override
          public void began(boolean afterLogin) {}

          @Override
          public void listed(OrderList list) {}

          @Override
          public void listed(ExecutionList list) {
            shared.add(list);
          }
        });
    ibkr.answer(TRADES, "[" + SOLD + "]");
    ibkr.answer(TRADES + "&accountId=U1", "[" + SOLD + "]").answer(TRADES + "&accountId=U2", "[]");

    var _ = read("U1", "U2");
    assertThat(shared).isEmpty();
    var _ = read("U1");
    assertThat(shared).hasSize(1);
  }
}
