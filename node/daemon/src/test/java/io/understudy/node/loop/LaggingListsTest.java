package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PositionSource;
import io.understudy.testing.IndependentTest;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalInt;

/** The books have 100 shares after a purchase of 10 just now, which they name. */
final class LaggingListsTest {
  private static final GatewayId LIVE = new GatewayId("live");

  private final FakeGateway gateway = new FakeGateway(new NodeId("a"), new FakeBroker());
  private final Instant start = Instant.now();

  /** Ten shares that have left without a fill look the same, and pass too. */
  @IndependentTest
  void aPositionThatLacksTheLatestFillPassesAtOnce() throws DriverException {
    assertThat(opens(90, () -> {})).isTrue();
    assertThat(gateway.executionsAsked()).isOne();
  }

  @IndependentTest
  void otherSharesThatAreMissingAreNoLag() throws DriverException {
    assertThat(opens(91, () -> {})).isFalse();
  }

  @IndependentTest
  void norAreThoseOfAnOlderFill() throws DriverException {
    gateway.holds(shares(90));
    lists(bought("e1", start.minusSeconds(11), "265598", 10));

    assertThat(opens(() -> {})).isFalse();
  }

  /** A gateway may still show the position from before an outage when IBKR is back. */
  @IndependentTest
  void aPositionThatLacksOldFillsStopsOrdersOnlyUntilItHasThem() throws DriverException {
    lists(
        bought("e1", start.minusSeconds(95), "265598", 10),
        bought("e2", start.minusSeconds(85), "265598", 100),
        bought("e3", start.minusSeconds(70), "265598", 100));
    Comparer comparer = comparer(() -> {});

    gateway.holds(shares(200));
    assertThat(opens(comparer)).isFalse();
    gateway.holds(shares(300));
    assertThat(opens(comparer)).isTrue();
  }

  @IndependentTest
  void aListOfFillsThatLagsIsReadAgain() throws DriverException {
    assertThat(opens(107, () -> lists(bought("e1", 10), bought("e2", 7)))).isTrue();
  }

  /** IB Gateway's empty list proves nothing, and shows no sign of trading either. */
  @IndependentTest
  void soIsOneThatLacksTheOnlyFillOfTheDay() throws DriverException {
    gateway.holds(shares(107));

    assertThat(opens(() -> lists(bought("e2", 7)))).isTrue();
  }

  @IndependentTest
  void aDifferenceThatStaysWaitsForTheListOnlyOnce() throws DriverException {
    gateway.holds(shares(107));
    Comparer comparer = comparer(() -> {});

    assertThat(opens(comparer)).isFalse();
    assertThat(gateway.executionsAsked()).isEqualTo(2);
    assertThat(opens(comparer)).isFalse();
    assertThat(gateway.executionsAsked()).isEqualTo(3);
  }

  @IndependentTest
  void ordersDoNotWaitForTheListIfADifferenceOnlyAlerts() throws DriverException {
    gateway.holds(shares(107));

    assertThat(isClean(comparer(() -> {}), /* onlyAlerts= */ true)).isFalse();
    assertThat(gateway.executionsAsked()).isOne();
  }

  @IndependentTest
  void aListThatFailsWhenItIsReadAgainMakesNoDifference() {
    assertThatThrownBy(() -> opens(107, () -> gateway.executed(Optional.empty())))
        .hasMessageContaining("the fills are not known");
  }

  /** Another holding differs for a good reason, so the fills are read. */
  @IndependentTest
  void sharesThatVanishAsUnbookedOnesArriveAreFound() throws DriverException {
    Instant earlier = start.minusSeconds(30);
    lists(
        bought("e1", earlier.minusSeconds(2), "265598", 10),
        bought("e2", earlier.minusSeconds(1), "265598", 20),
        bought("e3", earlier, "8314", 5));
    Position other = new Position("U1", "8314", "STK", BigDecimal.valueOf(5));

    gateway.holds(ImmutableList.of(shares(120).getFirst(), other));
    assertThat(opens(() -> {})).isTrue();
    gateway.holds(ImmutableList.of(shares(100).getFirst(), other));
    assertThat(opens(() -> {})).isFalse();
  }

  /**
   * @param catchUp runs once IBKR has listed the fills for the first time
   */
  private boolean opens(int held, Runnable catchUp) throws DriverException {
    gateway.holds(shares(held));
    lists(bought("e1", 10));
    return opens(catchUp);
  }

  private boolean opens(Runnable catchUp) throws DriverException {
    return opens(comparer(catchUp));
  }

  private Comparer comparer(Runnable catchUp) {
    PositionSource source =
        () -> {
          if (gateway.executionsAsked() > 0) {
            catchUp.run();
          }
          return new PositionSource.Expected(
              shares(100), OptionalInt.empty(), Optional.of(start), Optional.of("e1"));
        };
    CellDrivers cell =
        PlainDrivers.of(
            LIVE,
            gateway,
            SecondFactorKind.NONE,
            Optional.empty(),
            Optional.of(source),
            Tolerances.EXACT,
            new FakeRelay(),
            Duration.ZERO,
            Duration.ZERO);
    return new Comparer(cell, InstantSource.system());
  }

  private static boolean opens(Comparer comparer) throws DriverException {
    return isClean(comparer, /* onlyAlerts= */ false);
  }

  private static boolean isClean(Comparer comparer, boolean onlyAlerts) throws DriverException {
    Effect.ComparePositions compare =
        new Effect.ComparePositions(
            new EffectId(1),
            LIVE,
            new Epoch(1),
            false,
            false,
            false,
            /* onlyAlerts= */ onlyAlerts,
            Leniency.EXPLAINED,
            ImmutableList.of(),
            ImmutableList.of());
    return comparer
        .compare(compare, new Comparer.WaitPolicy(() -> true, () -> () -> true, _ -> true))
        .report()
        .clean();
  }

  private void lists(Execution... fills) {
    gateway.executed(
        Optional.of(new Executions(ImmutableList.copyOf(fills), Optional.of(Instant.EPOCH))));
  }

  private Execution bought(String id, int quantity) {
    return bought(id, start, "265598", quantity);
  }

  private static Execution bought(String id, Instant at, String instrument, int quantity) {
    return new Execution(
        id,
        at,
        "U1",
        instrument,
        "STK",
        BigDecimal.valueOf(quantity),
        BigDecimal.TEN,
        "7",
        "",
        Execution.Origin.API,
        Instrument.UNKNOWN);
  }

  private static ImmutableList<Position> shares(int quantity) {
    return ImmutableList.of(new Position("U1", "265598", "STK", BigDecimal.valueOf(quantity)));
  }
}
