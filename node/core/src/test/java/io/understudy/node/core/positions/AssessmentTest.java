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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are seconds after the books were written; positions are read ten minutes later. */
final class AssessmentTest {
  private static final Instant BOOKS = Instant.parse("2026-03-02T00:01:00Z");
  private static final Instant HELD = BOOKS.plusSeconds(600);
  private static final String APPLE = "265598";

  private final List<Execution> fills = new ArrayList<>();
  private Instant booksAsOf = BOOKS;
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
    Assessment found =
        Assessor.assess(
            Reconciliation.compare(
                shares(expected),
                expectedOrders,
                shares(held),
                open.size(),
                Tolerances.EXACT,
                accepted),
            allowances,
            leniency,
            Fills.of(listed, new Fills.Moments(booksAsOf, lastExecution, HELD, HELD), leniency),
            open);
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
    "none after it is left out,                  a.1.01,  12, false",
    "the books name a correction,                a.1.02,  14, true",
    "a later one of the same second,             a.2.01,  12, true",
    "another series of that second may be in,    a.2.01,   8, true",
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

  @ParameterizedTest
  @CsvSource({"-30, , false", "-31, , true", "-30, e0, true"})
  void aManualTradeIsAnObstacleWhileTheBooksMayLackIt(int second, String last, boolean passes) {
    fill("U1", second, 20, Origin.OTHER);
    fill(100, 30);
    lastExecution = Optional.ofNullable(last);

    assertThat(compared(110, 140).clean()).isEqualTo(passes);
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
    fill(100, 5);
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
