package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.InstrumentName;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.OrderListing;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PositionSource;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a comparison reports to the core. */
final class ComparingPositionsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final EffectId COMPARE = new EffectId(7);
  private static final GatewayId LIVE = new GatewayId("live");

  private final FakeGateway gateway = new FakeGateway(new NodeId("a"), new FakeBroker());
  private boolean gateIsOpen;
  private boolean givesWay;
  private volatile KnownBooks books = PlainDrivers.localBooks(LIVE);
  private Leniency leniency = Leniency.NONE;

  private static ImmutableList<Position> shares(int quantity) {
    return ImmutableList.of(new Position("U1", "265598", "STK", BigDecimal.valueOf(quantity)));
  }

  /** An engine that says this at the first reading, that at the second, and no more. */
  private static PositionSource engine(int... quantities) {
    Iterator<PositionSource.Expected> answers =
        Arrays.stream(quantities)
            .mapToObj(one -> new PositionSource.Expected(shares(one), OptionalInt.empty()))
            .iterator();
    return answers::next;
  }

  @BeforeEach
  void hold() {
    gateway.holds(shares(1200));
  }

  private ReconciliationReport compared(Optional<PositionSource> expected) throws Exception {
    return outcome(expected, /* strict= */ false).report().orElseThrow();
  }

  private CellDrivers drivers(Optional<PositionSource> expected) {
    return PlainDrivers.of(
        LIVE,
        gateway,
        SecondFactorKind.NONE,
        Optional.empty(),
        expected,
        Tolerances.EXACT,
        new FakeRelay(),
        PATIENCE,
        PATIENCE);
  }

  private Effect.ComparePositions effect(boolean strict) {
    return new Effect.ComparePositions(
        COMPARE,
        LIVE,
        new Epoch(1),
        strict,
        givesWay,
        false,
        /* onlyAlerts= */ false,
        leniency,
        ImmutableList.of(),
        ImmutableList.of());
  }

  private Observation.PositionsCompared outcome(Optional<PositionSource> expected, boolean strict)
      throws Exception {
    Clocks clocks = new Clocks(InstantSource.system());
    Mailbox mailbox = new Mailbox();
    CellDrivers cell = drivers(expected);
    books = cell.books();
    try (CellLanes lanes =
        new CellLanes(cell, new DeafPeers(), (_, _) -> true, clocks, mailbox, _ -> {})) {
      if (gateIsOpen) {
        lanes.openRelay(new Effect.OpenRelay(new EffectId(6), TestNode.LIVE, new Epoch(1), false));
        MonotonicTime asked = clocks.monotonic();
        assertThat(mailbox.take(asked, asked.plus(PATIENCE))).hasSize(1);
      }
      lanes.compare(effect(strict));
      if (givesWay) {
        lanes.start(new EffectId(8));
      }
      MonotonicTime now = clocks.monotonic();
      Observation seen = mailbox.take(now, now.plus(PATIENCE)).getFirst();
      return (Observation.PositionsCompared) seen;
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void aReadingOfTheAccountAsksForFillsThatMidnightWouldTakeAndSurvivesAFailure(
      boolean forgets, int asked) throws Exception {
    if (forgets) {
      gateway.listsOnlyTheDaysExecutions();
    }
    gateway.executed(Optional.empty());
    CellDrivers cell = drivers(Optional.of(engine()));
    PositionSource.Expected rows = new PositionSource.Expected(shares(1100), OptionalInt.empty());
    cell.books().read(1, Optional.of(Instant.EPOCH), Optional.of(rows));
    Clocks clocks = new Clocks(InstantSource.system());
    Mailbox mailbox = new Mailbox();
    try (CellLanes lanes =
        new CellLanes(cell, new DeafPeers(), (_, _) -> true, clocks, mailbox, _ -> {})) {
      lanes.readAccount(new Effect.ReadAccount(COMPARE, LIVE, new Epoch(1)));
      MonotonicTime now = clocks.monotonic();
      var read = (Observation.AccountRead) mailbox.take(now, now.plus(PATIENCE)).getFirst();

      assertThat(read.reading()).isPresent();
      assertThat(read.silent()).isFalse();
      assertThat(gateway.executionsAsked()).isEqualTo(asked);
    }
  }

  @ParameterizedTest
  @CsvSource({"2000, false", "2001, true"})
  void theRegularTryIsToldToWaitWhileManyRowsAreCompared(int rows, boolean waits) throws Exception {
    AtomicBoolean told = new AtomicBoolean();
    PositionSource source =
        () -> {
          told.set(books.comparingMany());
          return new PositionSource.Expected(
              ImmutableList.copyOf(Collections.nCopies(rows, shares(1).getFirst())),
              OptionalInt.empty());
        };

    assertThat(compared(Optional.of(source)).differing()).isOne();
    assertThat(told.get()).isEqualTo(waits);
    assertThat(books.comparingMany()).isFalse();
  }

  @Test
  void positionsThatNobodyExpectsAreCountedAndNotCalledEqual() throws Exception {
    ReconciliationReport report = compared(Optional.empty());

    assertThat(report)
        .isEqualTo(ReconciliationReport.unchecked(1).with(report.basis().orElseThrow()));
  }

  @Test
  void aPositionThatAFillHasClosedIsExplainedAlsoByItsSymbol() throws Exception {
    leniency = Leniency.EXPLAINED;
    Instrument apple = new Instrument("AAPL", "STK", "USD", "", "", "");
    Instant written = Instant.now().minusSeconds(600);
    Execution sale =
        new Execution(
            "e1",
            written.plusSeconds(300),
            "U1",
            "265598",
            "STK",
            BigDecimal.valueOf(-5),
            BigDecimal.TEN,
            "7",
            "",
            Execution.Origin.API,
            apple);
    gateway.holds(ImmutableList.of());
    gateway.executed(Optional.of(new Executions(ImmutableList.of(sale), Optional.of(written))));
    Position row = new Position("U1", InstrumentName.of(apple), "STK", BigDecimal.valueOf(5));

    ReconciliationReport report =
        compared(
            Optional.of(() ->
                new PositionSource.Expected(
                    ImmutableList.of(row), OptionalInt.empty(), Optional.of(written))));

    assertThat(report.clean()).isTrue();
    assertThat(report.explanation().first())
        .singleElement()
        .asString()
        .startsWith("sold 5 of 265598 (AAPL)");
    assertThat(report.basis().orElseThrow().booksAt()).contains(written);
  }

  @Test
  void fillsThatCannotBeReadLeaveTheDifference() throws Exception {
    leniency = Leniency.EXPLAINED;
    gateway.executed(Optional.empty());

    ReconciliationReport report = compared(Optional.of(engine(12, 12)));

    assertThat(report.differing()).isEqualTo(1);
    assertThat(report.explanation().obstacle())
        .isEqualTo("the fills are not known: IBKR did not answer");
  }

  @Test
  void positionsThatAgreeAreReadOnce() throws Exception {
    ReconciliationReport report = compared(Optional.of(engine(1200)));

    assertThat(report.clean()).isTrue();
    assertThat(report.unchecked()).isFalse();
    assertThat(gateway.executionsAsked()).isZero();
  }

  @Test
  void whatTheEngineWasWritingIsReadAgainBeforeAPersonIsCalled() throws Exception {
    assertThat(compared(Optional.of(engine(12, 1200))).clean()).isTrue();
  }

  @Test
  void aDifferenceThatStaysIsTold() throws Exception {
    assertThat(compared(Optional.of(engine(12, 12))).differing()).isEqualTo(1);
  }

  @Test
  void anUncleanTakeoverCountsAllOpenOrdersAndListsThoseWithTheHighestNumbers() throws Exception {
    gateway.lists(
        Optional.of(
            IntStream.rangeClosed(1, 1000)
                .mapToObj(id ->
                    new WorkingOrder(
                        "" + id, "U1", "265598", "BUY", "1", "Submitted", "", Instrument.UNKNOWN))
                .collect(ImmutableList.toImmutableList())));

    OrderListing orders =
        outcome(Optional.empty(), /* strict= */ true).report().orElseThrow().orders().orElseThrow();

    assertThat(orders.count()).isEqualTo(1000);
    assertThat(orders.first()).extracting(WorkingOrder::id).hasSize(20).startsWith("1000", "999");
  }

  @Test
  void aListInDoubtNeitherConfirmsTheOpenOrdersNorShowsThatOneIsMissing() throws Exception {
    gateway.lists(Optional.of(ImmutableList.of()));
    gateway.doubts("it is cut");
    PositionSource none = () -> new PositionSource.Expected(shares(1200), OptionalInt.of(0));
    PositionSource one = () -> new PositionSource.Expected(shares(1200), OptionalInt.of(1));

    ReconciliationReport report =
        outcome(Optional.of(none), /* strict= */ true).report().orElseThrow();

    assertThat(report.expectedOpenOrders()).as("not compared").isNegative();
    assertThat(report.orders()).contains(OrderListing.failed("it is cut"));
    for (String doubt : ImmutableList.of("it is cut", Orders.BLANK, "")) {
      gateway.doubts(doubt);
      assertThat(outcome(Optional.of(one), /* strict= */ true).report().orElseThrow().clean())
          .as("an order is missing, and the doubt is '%s'", doubt)
          .isEqualTo(!doubt.isEmpty());
    }
  }

  @Test
  void aSlowListOfOrdersIsPutOffOnlyWhereTheGateWouldWaitForIt() throws Exception {
    gateway.listsOrdersSlowly();
    gateway.lists(Optional.of(ImmutableList.of()));
    OrderListing none = OrderListing.of(ImmutableList.of());

    assertThat(ordersWith(engine(1200))).isEqualTo(OrderListing.later());
    assertThat(ordersWith(engine(12, 12))).as("the gate stays shut").isEqualTo(none);
    assertThat(ordersWith(() -> new PositionSource.Expected(shares(1200), OptionalInt.of(0))))
        .as("their number decides")
        .isEqualTo(none);
    leniency = Leniency.IN_FLIGHT;
    assertThat(ordersWith(engine(1200))).as("the node serves").isEqualTo(none);
  }

  private OrderListing ordersWith(PositionSource books) throws Exception {
    ReconciliationReport report =
        outcome(Optional.of(books), /* strict= */ true).report().orElseThrow();
    return report.orders().orElseThrow();
  }

  @Test
  void oneThatGivesWayReportsNeitherADifferenceNorAFailure() throws Exception {
    givesWay = true;
    gateway.neverLoadsOrders();

    assertThat(outcome(Optional.of(engine(12, 12)), /* strict= */ true))
        .isEqualTo(new Observation.PositionsCompared(COMPARE, Optional.empty(), ""));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void oneThatIsNoLongerWantedAsksNothingMore(int steps) {
    AtomicInteger left = new AtomicInteger(steps);
    BooleanSupplier wanted = () -> left.getAndDecrement() > 0;
    Comparer comparer = new Comparer(drivers(Optional.of(engine(12))), InstantSource.system());

    assertThatThrownBy(() ->
            comparer.compare(
                effect(false), new Comparer.WaitPolicy(wanted, () -> wanted, _ -> false)))
        .isInstanceOf(DriverException.class);
    assertThat(gateway.executionsAsked()).isZero();
  }

  @Test
  void anOpenGateDoesNotWaitForTheOrdersOnceADifferenceIsKnown() throws Exception {
    gateIsOpen = true;
    gateway.neverLoadsOrders();

    ReconciliationReport report =
        outcome(Optional.of(engine(12, 12)), /* strict= */ true).report().orElseThrow();

    assertThat(report.differing()).isEqualTo(1);
    assertThat(report.orders())
        .contains(
            OrderListing.failed("IBKR did not list them in time; try `understudy positions`"));
  }

  @Test
  void ordersThatCannotBeListedKeepTheGateShutOnlyIfTheEngineExpectsANumber() throws Exception {
    gateway.lists(Optional.empty());

    ReconciliationReport report =
        outcome(Optional.of(engine(1200)), /* strict= */ true).report().orElseThrow();
    assertThat(report.clean()).isTrue();
    assertThat(report.orders()).contains(OrderListing.failed("The API is read-only"));

    PositionSource counting = () -> new PositionSource.Expected(shares(1200), OptionalInt.of(0));
    assertThat(outcome(Optional.of(counting), /* strict= */ true).report()).isEmpty();
  }
}
