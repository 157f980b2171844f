package io.understudy.node.core.positions;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Execution.Origin;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are seconds after the books were written; positions are read ten minutes later. */
final class AssessmentTest {
  private static final Instant BOOKS = Instant.parse("2026-03-02T00:01:00Z");
  private static final String APPLE = "265598";

  private final List<Execution> fills = new ArrayList<>();
  private Instant booksAsOf = BOOKS;
  private Instant heldAt = BOOKS.plusSeconds(600);
  private boolean named = true;
  private Optional<String> lastExecution = Optional.empty();
  private Optional<Instant> completeSince = Optional.of(Instant.EPOCH);
  private Leniency leniency = Leniency.EXPLAINED;
  private OptionalInt expectedOrders = OptionalInt.empty();
  private ImmutableList<WorkingOrder> open = ImmutableList.of();
  private ImmutableList<String> accepted = ImmutableList.of();
  private ImmutableList<Allowance> allowances = ImmutableList.of();

  private void fill(int second, int quantity) {
    fill("U1", second, quantity, Origin.API);
  }

  private void fill(String account, int second, int quantity, Origin origin) {
    fill("e" + fills.size(), account, second, quantity, origin);
  }

  private void fill(String id, String account, int second, int quantity, Origin origin) {
    fills.add(
        new Execution(
            id,
            BOOKS.plusSeconds(second),
            account,
            APPLE,
            "STK",
            BigDecimal.valueOf(quantity),
            BigDecimal.TEN,
            "o" + fills.size(),
            "",
            origin,
            Instrument.UNKNOWN));
  }

  private ReconciliationReport compared(int expected, int held) {
    Executions listed = new Executions(ImmutableList.copyOf(fills), completeSince);
    ImmutableList<Position> rows = named ? shares(expected) : ImmutableList.of();
    Assessment found =
        Assessor.assess(
            Reconciliation.compare(
                rows, expectedOrders, shares(held), open.size(), Tolerances.EXACT, accepted),
            rows,
            allowances,
            leniency,
            Fills.of(listed, new Moments(booksAsOf, lastExecution, heldAt, heldAt), leniency),
            open,
            accepted);
    allowances = found.allowances();
    return found.report();
  }

  private static ImmutableList<Position> shares(int quantity) {
    return ImmutableList.of(new Position("U1", APPLE, "STK", BigDecimal.valueOf(quantity)));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "both fills count,                            100, 200, 108, true",
    "one share too many,                          100, 200, 109, false",
    "a fill in between cannot be left out,        100, 200, 103, false",
    "nor can the later one,                       100, 200, 105, false",
    "the engine had not yet heard of the first,   -20, 200, 108, true",
    "the engine had booked the first,             -20, 200, 103, true",
    "the first is long since in the books,        -40, 200, 108, false",
    "IBKR's clock is ahead,                         5, 200, 103, true",
    "the position lags behind the last fill,      100, 595, 105, true",
    "the last fill came after the reading,        100, 603, 105, true",
  })
  void fillsOfFiveAndThreeShares(String what, int first, int second, int held, boolean passes) {
    fill(first, 5);
    fill(second, 3);

    assertThat(compared(100, held).clean()).as(what).isEqualTo(passes);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "all after the last one,                     a.1.01,  14, true",
    "the last one is not counted again,          a.1.01,  15, false",
    "none of a later second is left out,         a.1.01,   6, false",
    "the books name a correction,                a.1.02,  14, true",
    "the books may have all of that second,      a.1.01,   8, true",
    "or lack one with a lower id,                b.1.01,   9, true",
    "or one from the middle,                     a.1.01,  10, true",
    "but not the one that they name,             a.2.01,  10, false",
    "an id that is not listed fixes nothing,     c.1.01,  15, true",
  })
  void booksThatNameTheirLastExecution(String what, String last, int more, boolean passes) {
    fill("a.1.01", "U1", -5, 1, Origin.API);
    fill("a.2.01", "U1", -5, 2, Origin.API);
    fill("b.1.01", "U1", -5, 4, Origin.API);
    fill("a.3.01", "U1", 5, 8, Origin.API);
    lastExecution = Optional.of(last);

    assertThat(compared(100, 100 + more).clean()).as(what).isEqualTo(passes);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a slow engine,                           EXPLAINED,   0, API,   108, true",
    "its old fill cannot be left out,         EXPLAINED,   0, API,   103, false",
    "an old manual trade is no obstacle,      EXPLAINED,   0, OTHER, 103, true",
    "nor does it explain anything,            EXPLAINED,   0, OTHER, 108, false",
    "a connected engine lags by a minute,     IN_FLIGHT, 530, API,   108, true",
    "a connected engine has lost a fill,      IN_FLIGHT, 400, API,   108, false",
  })
  void fillsAfterTheLastExecutionButLongBeforeTheBooks(
      String what, Leniency reach, int second, Origin origin, int held, boolean passes) {
    leniency = reach;
    booksAsOf = BOOKS.plusSeconds(570);
    fill(-10, 1);
    fill("U1", second, 5, origin);
    fill(575, 3);
    lastExecution = Optional.of("e0");

    assertThat(compared(100, held).clean()).as(what).isEqualTo(passes);
  }

  @Test
  void anEarlierExplanationIsNotAddedToTheFillsAfterTheLastExecution() {
    fill(-5, 1);
    fill(100, 5);
    lastExecution = Optional.of("e0");
    assertThat(compared(100, 105).clean()).isTrue();

    assertThat(compared(100, 110).clean()).isFalse();
  }

  @Test
  void booksMayBeAheadOfThePosition() {
    booksAsOf = BOOKS.plusSeconds(599);
    fill(598, 5);

    assertThat(compared(105, 100).clean()).isTrue();
  }

  @Test
  void booksMayBeFarAheadOfAPositionThatTookLongToRead() {
    booksAsOf = BOOKS.plusSeconds(700);
    fill(620, 5);
    fill(690, 3);

    assertThat(compared(108, 100).clean()).isTrue();
    allowances = ImmutableList.of();
    assertThat(compared(100, 105).clean()).as("the first is long since booked").isFalse();
  }

  @ParameterizedTest
  @CsvSource({"UNKNOWN, 590, true", "UNKNOWN, 400, false", "OTHER, 590, false"})
  void aFillWithoutAnOriginMayBeInFlight(Origin origin, int second, boolean passes) {
    leniency = Leniency.IN_FLIGHT;
    fill("U1", second, 5, origin);

    assertThat(compared(100, 105).clean()).isEqualTo(passes);
    assertThat(allowances).noneMatch(one -> one.accepted() || one.explained());
  }

  @ParameterizedTest
  @CsvSource({"OTHER, no API order made", "UNKNOWN, IBKR does not say"})
  void onlyApiOrdersExplain(Origin origin, String obstacle) {
    fill("U1", 100, 5, origin);

    assertThat(compared(100, 105).differing()).isEqualTo(1);
    assertThat(compared(100, 105).explanation().obstacle())
        .startsWith(obstacle)
        .doesNotContain("U1");
  }

  @Test
  void aManualTradeIsNotHiddenByFillsThatHappenToAddUp() {
    fill("U1", 1, 5, Origin.OTHER);
    fill(2, -5);
    fill(100, 5);

    assertThat(compared(100, 105).clean()).isFalse();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "it is booked,                             -2,   , 120, true",
    "and named,                                -2, e1, 120, true",
    "the books name the fill before it,        -2, e0, 120, true",
    "it is not booked,                         -2,   , 100, false",
    "nor then with the last execution,         -2, e0, 100, false",
    "the books are older,                       2,   , 120, false",
  })
  void aManualTradeAndThenAFill(String what, int second, String last, int booked, boolean passes) {
    fill(-5, 20);
    fill("U1", second, 20, Origin.OTHER);
    fill(100, 30);
    lastExecution = Optional.ofNullable(last);

    assertThat(compared(booked, 150).clean()).as(what).isEqualTo(passes);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, true", "4, true", "5, true", "8, false"})
  void aPositionMayLackAnyFillsOfARecentSecond(int lacking, boolean passes) {
    fill(595, 1);
    fill(595, 2);
    fill(595, 4);

    assertThat(compared(100, 107 - lacking).clean()).isEqualTo(passes);
  }

  /** Forty parts of 100 shares and one of 7, which make 4,007. */
  private void largeOrder(int second) {
    for (int i = 0; i < 40; i++) {
      fill(second, 100);
    }
    fill(second, 7);
  }

  @ParameterizedTest
  @CsvSource({"7, true", "2007, true", "2008, false", "4107, false", "-100, false"})
  void aPositionMayEndAmidALargeOrder(int contained, boolean passes) {
    largeOrder(595);

    assertThat(compared(100, 100 + contained).clean()).isEqualTo(passes);
  }

  @ParameterizedTest
  @CsvSource({"100, 2000, true", "595, 2000, true", "595, 2001, false", "100, 4000, false"})
  void soMayTheBooks(int second, int lacking, boolean passes) {
    largeOrder(second);
    lastExecution = Optional.of("e3");

    assertThat(compared(5_000 - lacking, 5_000).clean()).isEqualTo(passes);
  }

  /** Each choice among the first thirty fills has a sum of its own. */
  @Test
  @Timeout(60)
  void theSearchAmongManyFillsIsBounded() {
    booksAsOf = BOOKS.plusSeconds(595);
    for (int i = 0; i < 3_000; i++) {
      fill(590 + i / 300, 2 << (i % 30));
    }

    assertThat(compared(100, 101).clean()).isFalse();
    assertThat(compared(100, 102).clean()).isTrue();
  }

  @Test
  void bothSidesSeeTheFillsOfASecondInTheSameOrder() {
    booksAsOf = BOOKS.plusSeconds(595);
    fill(595, 1);
    fill(595, 4);

    assertThat(compared(101, 104).clean()).isFalse();
  }

  @Test
  void aFillInAnotherAccountExplainsNothing() {
    fill("U2", 100, 5, Origin.API);

    assertThat(compared(100, 105).clean()).isFalse();
  }

  @Test
  void aListMayBeginAtMidnightButMayHaveNoGaps() {
    booksAsOf = BOOKS.minusSeconds(7200);
    fill(100, 5);
    completeSince = Optional.empty();
    assertThat(compared(100, 105).clean()).isFalse();

    completeSince = Optional.of(BOOKS.minusSeconds(60));
    assertThat(compared(100, 105).clean()).isTrue();
  }

  @Test
  void aHeldDifferenceRemainsAndIsShownAsExplained() {
    leniency = Leniency.NONE;
    fill(100, 5);

    ReconciliationReport report = compared(100, 105);

    assertThat(report.differing()).isEqualTo(1);
    assertThat(report.explanation().held()).isEqualTo(1);
    assertThat(report.explanation().first())
        .containsExactly("bought 5 of 265598 at 10, 2026-03-02T00:02:40Z, order o0, execution e0");
    assertThat(allowances).isEmpty();
  }

  @Test
  void theReportNamesFewOfManyFills() {
    for (int i = 0; i < 500; i++) {
      fill(100, 1);
    }

    Explanation explanation = compared(0, 500).explanation();

    assertThat(explanation.fills()).isEqualTo(500);
    assertThat(explanation.first()).hasSize(20);
  }

  @Test
  void anExplanationLastsUntilTheEngineHasCaughtUp() {
    fill(100, 5);
    assertThat(compared(100, 105).clean()).isTrue();

    fills.clear();
    assertThat(compared(100, 105).clean()).as("after midnight").isTrue();
    fill(200, 3);
    assertThat(compared(100, 108).clean()).as("with one more fill").isTrue();

    fills.clear();
    assertThat(compared(108, 108).clean()).isTrue();
    assertThat(compared(100, 108).clean()).isFalse();
  }

  @Test
  void anExplainedPurchaseDoesNotExplainItsSplit() {
    fill(100, 100);
    assertThat(compared(0, 100).clean()).isTrue();

    assertThat(compared(0, 200).clean()).isFalse();
  }

  @Test
  void norDoesOneThatWasAccepted() {
    fill(-5, 1);
    fill(100, 100);
    lastExecution = Optional.of("e0");
    leniency = Leniency.NONE;
    accepts(0, 100);

    leniency = Leniency.EXPLAINED;
    assertThat(compared(0, 200).clean()).isFalse();
  }

  @Test
  void aFillThatThePositionLackedExplainsNoLaterLoss() {
    booksAsOf = BOOKS.plusSeconds(599);
    fill(598, 5);
    assertThat(compared(105, 100).clean()).isTrue();

    heldAt = heldAt.plusSeconds(60);
    assertThat(compared(105, 100).clean()).isFalse();
  }

  @Test
  void anExplanationFromYesterdayOutlastsOneThatEndsWithinASecond() {
    fill(100, 5);
    assertThat(compared(100, 105).clean()).isTrue();
    fills.clear();
    fill(600, 3);
    assertThat(compared(100, 108).clean()).isTrue();

    fill(600, 1);
    heldAt = heldAt.plusSeconds(60);
    assertThat(compared(100, 109).clean()).isTrue();
    assertThat(allowances).hasSize(1);
  }

  @Test
  void anEarlierProofDoesNotCountAgainstAFillOfTheSecondOfTheReading() {
    leniency = Leniency.IN_FLIGHT;
    fill(100, 5);
    fill(600, 3);
    assertThat(compared(100, 108).clean()).isFalse();

    leniency = Leniency.EXPLAINED;
    assertThat(compared(100, 108).clean()).isTrue();
  }

  @Test
  void aChangeOfTheOwnersHoldingStopsNoOrderAndIsReportedAtOnce() {
    named = false;
    assertThat(compared(0, 250).clean()).as("it is new").isFalse();
    accepts(0, 250);

    fill("U1", 595, 1, Origin.OTHER);
    assertThat(compared(0, 251).clean()).isTrue();
    assertThat(compared(0, 251).explanation().obstacle()).contains("265598 has changed to 251");
    assertThat(allowances).anyMatch(one -> one.doubt().filter(Doubt::urgent).isPresent());
    leniency = Leniency.IN_FLIGHT;
    assertThat(compared(0, 251).clean()).isFalse();
    leniency = Leniency.NONE;
    assertThat(compared(0, 251).clean()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "true, OTHER, 595, false",
    "false, API, 595, false",
    "false, API, 100, true",
    "false, UNKNOWN, 595, true"
  })
  void thatEndsWhenTheBooksNameItOrAnApiOrderTradesIt(
      boolean row, Origin origin, int second, boolean passes) {
    named = false;
    accepts(0, 250);
    named = row;
    fill("U1", second, 10, origin);
    assertThat(compared(0, 261).clean()).isEqualTo(passes);

    named = false;
    fills.clear();
    assertThat(compared(0, 261).clean()).as("the next day").isEqualTo(passes);
  }

  @Test
  void theNumberOfOpenOrdersIsNoHoldingOfTheOwner() {
    WorkingOrder order =
        new WorkingOrder("o0", "U1", APPLE, "BUY", "9", "Submitted", "", Instrument.UNKNOWN);
    expectedOrders = OptionalInt.of(0);
    open = ImmutableList.of(order);
    accepts(100, 100);

    open = ImmutableList.of(order, order);
    assertThat(compared(100, 100).clean()).isFalse();
  }

  @Test
  void aFillEndsOneOrderAndOnlyUntilTheBooksHaveCaughtUp() {
    fill(100, 5);
    expectedOrders = OptionalInt.of(2);
    open =
        ImmutableList.of(
            new WorkingOrder("o9", "U1", APPLE, "BUY", "9", "Submitted", "", Instrument.UNKNOWN));
    assertThat(compared(100, 105).clean()).isTrue();
    ImmutableList<Allowance> explained = allowances;
    open = ImmutableList.of();
    assertThat(compared(100, 105).clean()).isFalse();

    expectedOrders = OptionalInt.empty();
    assertThat(compared(100, 105).clean()).isTrue();
    assertThat(allowances).isEqualTo(explained);
    assertThat(compared(105, 105).clean()).isTrue();
    assertThat(allowances).isEmpty();
  }

  private void accepts(int expected, int held) {
    accepted = ImmutableList.of(compared(expected, held).discrepancies().getFirst().id());
    assertThat(compared(expected, held).clean()).isTrue();
  }

  @Test
  void aPeriodicComparisonToleratesOnlyRecentFills() {
    fill(100, 5);
    assertThat(compared(100, 105).clean()).isTrue();

    leniency = Leniency.IN_FLIGHT;
    assertThat(compared(100, 105).clean()).isFalse();
    assertThat(allowances).as("for the next login").hasSize(1);
    fill(550, 3);
    assertThat(compared(105, 108).clean()).isTrue();
  }

  @Test
  void anAcceptanceLastsWhileTheEngineTradesOnButDoesNotGrow() {
    accepted = ImmutableList.of(compared(100, 90).discrepancies().getFirst().id());
    assertThat(compared(100, 90).clean()).isTrue();

    assertThat(compared(120, 110).clean()).isTrue();
    assertThat(compared(120, 100).clean()).isFalse();
    fill(595, 5);
    assertThat(compared(120, 115).clean()).isTrue();

    assertThat(compared(115, 115).clean()).isTrue();
    assertThat(compared(115, 105).clean()).as("a second sale").isFalse();
  }

  @Test
  void anOrderThatHasFilledIsNoLongerOpen() {
    fill(100, 5);
    expectedOrders = OptionalInt.of(2);
    assertThat(compared(100, 105).discrepancies())
        .as("one more has vanished")
        .extracting(Discrepancy::instrument)
        .containsExactly("open-orders");

    open =
        ImmutableList.of(
            new WorkingOrder("o0", "U1", APPLE, "BUY", "9", "Submitted", "", Instrument.UNKNOWN));
    assertThat(compared(100, 105).clean()).as("it has filled in part").isFalse();

    open =
        ImmutableList.of(
            new WorkingOrder("o9", "U1", APPLE, "BUY", "9", "Submitted", "", Instrument.UNKNOWN));
    assertThat(compared(100, 105).clean()).isTrue();
  }
}
