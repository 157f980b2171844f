package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Execution.Origin;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.core.ports.ComparisonSettings.OnDifference;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.Assessment;
import io.understudy.node.core.positions.Assessor;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.core.positions.Comparison;
import io.understudy.node.core.positions.Fills;
import io.understudy.node.core.positions.Learned;
import io.understudy.node.core.positions.Moments;
import io.understudy.node.core.positions.Reconciliation;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.core.positions.TrustCheck;
import io.understudy.node.core.records.RelayRecord;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A difference that passed the gate on trust, with the real rules and the real assessment. */
final class TrustRulesTest {
  private static final String APPLE = "265598";

  private final List<Execution> fills = new ArrayList<>();
  private OnDifference policy = OnDifference.REFUSE_ORDERS;
  private Duration interval = Duration.ofMinutes(5);
  private Optional<EngineSettings> engine = Optional.empty();
  private OneNode node = begun();
  private Learned learned = Learned.NOTHING;
  private int held = 100;
  private int booked = 100;
  private Instant asOf = now().minusSeconds(600);
  private Instant written = asOf;
  private RelayRecord.Use use = new RelayRecord.Use(1, Optional.empty());
  private boolean comparisonsFail;
  private int comparisons;
  private Optional<String> lastExecution = Optional.empty();
  private Optional<Instant> listedSince = Optional.of(Instant.EPOCH);

  TrustRulesTest() throws DriverException {}

  private OneNode begun() throws DriverException {
    return OneNode.begunWith(
        new FakeEnsemble(ImmutableList.of(OneNode.LIVE)),
        cell ->
            cell.withComparisons(new ComparisonSettings(true, policy, interval))
                .withEngine(engine));
  }

  private Instant now() {
    return node.now().wall();
  }

  private void fill(int quantity, Origin origin, Instant at) {
    String id = "e" + fills.size();
    BigDecimal size = BigDecimal.valueOf(quantity);
    fills.add(
        new Execution(
            id, at, "U1", APPLE, "STK", size, BigDecimal.TEN, id, "", origin, Instrument.UNKNOWN));
    held += quantity;
  }

  private void books(int quantity) {
    asOf = quantity == booked ? asOf : now();
    booked = quantity;
    written = now();
  }

  private void writesAgain() {
    books(booked);
  }

  private void trades(int quantity) {
    fill(quantity, Origin.API, now());
    books(booked + quantity);
  }

  private void passesOnTrust() throws DriverException {
    fill(10, Origin.API, now().minusSeconds(20));
    takeover();
    assertThat(ordersPass()).isTrue();
  }

  private void takeover() throws DriverException {
    Instant before = now();
    node = begun();
    node.clockIs(before);
    node.reconciles();
    node.sees(new Observation.RelayUsed(OneNode.LIVE, use));
    compare();
    node.waits(Duration.ofSeconds(2));
  }

  private void minutes(int count) {
    minutes(count, () -> {});
  }

  /** The engine does that in the middle of each minute. */
  private void minutes(int count, Runnable work) {
    for (int second = 0; second < 60 * count; second++) {
      if (second % 60 == 30) {
        work.run();
      }
      second();
    }
  }

  private void second() {
    if (node.asks(Effect.ReadAccount.class)) {
      node.cannotReadAccount();
    }
    if (node.asks(Effect.ComparePositions.class)) {
      compare();
    }
    node.sleeps(Duration.ofMillis(500));
    node.sleeps(Duration.ofMillis(500));
  }

  private void compare() {
    Effect.ComparePositions asked = node.asked(Effect.ComparePositions.class);
    node.forgets(Effect.ComparePositions.class);
    comparisons++;
    if (comparisonsFail) {
      node.sees(
          new Observation.PositionsCompared(
              asked.id(), Optional.empty(), "IBKR does not answer", ImmutableList.of()));
      return;
    }
    ImmutableList<Position> rows = shares(booked);
    Comparison found =
        Reconciliation.compare(
            rows, OptionalInt.empty(), shares(held), 0, Tolerances.EXACT, asked.accepted());
    Executions listed = Executions.of(fills, listedSince);
    Moments moments = new Moments(asOf, lastExecution, now(), now());
    ImmutableList<Allowance> earlier = learned.besides(asked.allowances());
    Assessment assessed =
        Assessor.assess(
            found,
            rows,
            earlier,
            asked.leniency(),
            Fills.of(listed, moments, asked.leniency()),
            ImmutableList.of(),
            asked.accepted());
    Assessment checked =
        TrustCheck.apply(
            assessed, found, earlier, asked.leniency(), listed, moments, Optional.of(written));
    learned = learned.after(checked.allowances());
    node.sees(
        new Observation.PositionsCompared(
            asked.id(), Optional.of(checked.report()), "", checked.allowances()));
  }

  private static ImmutableList<Position> shares(int quantity) {
    return ImmutableList.of(new Position("U1", APPLE, "STK", BigDecimal.valueOf(quantity)));
  }

  private boolean ordersPass() {
    return node.record().gateOpen() && !node.record().refusesOrders();
  }

  private void onlyAlerts() {
    assertThat(node.record().drifts()).isTrue();
    assertThat(ordersPass()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"REFUSE_ORDERS, true, false", "SHUT, false, false", "ALERT, true, true"})
  void booksThatAreWrittenAgainWithoutTheFillGetThePolicyUntilTheyAreCorrected(
      OnDifference chosen, boolean reads, boolean orders) throws DriverException {
    policy = chosen;
    passesOnTrust();

    minutes(6, this::writesAgain);
    assertThat(node.record().gateOpen()).isEqualTo(reads);
    assertThat(ordersPass()).isEqualTo(orders);

    takeover();
    minutes(1, this::writesAgain);
    assertThat(ordersPass()).as("the explanation ends no stop").isEqualTo(orders);

    books(110);
    minutes(2);
    assertThat(ordersPass()).isTrue();
    assertThat(node.record().drifts()).isFalse();
  }

  @Test
  void theStatusSaysWhyFillsNoLongerExplainIt() throws DriverException {
    interval = Duration.ofHours(24);
    passesOnTrust();
    minutes(7, this::writesAgain);

    assertThat(ordersPass()).isFalse();
    assertThat(node.record().reconciliation().orElseThrow().explanation().obstacle())
        .startsWith("265598 passed the gate with a difference, and still differs");
  }

  @Test
  void anEngineThatBooksOnlyItsLaterFillsIsStopped() throws DriverException {
    passesOnTrust();
    minutes(8, () -> trades(3));

    assertThat(ordersPass()).isFalse();
  }

  @Test
  void booksThatWereNotWrittenAgainOnlyAlert() throws DriverException {
    passesOnTrust();
    minutes(2, this::writesAgain);
    minutes(12);

    onlyAlerts();
  }

  @Test
  void withoutPeriodicComparisonsNothingIsChecked() throws DriverException {
    interval = Duration.ZERO;
    passesOnTrust();
    minutes(3);
    trades(3);
    node.sees(new Observation.BooksRead(OneNode.LIVE, new BooksState.Read(7, Optional.empty())));
    minutes(6, this::writesAgain);

    onlyAlerts();
  }

  @Test
  void onceTheBooksHaveAgreedANewDifferenceOnlyAlerts() throws DriverException {
    passesOnTrust();
    books(110);
    minutes(6);
    held += 5;
    minutes(6, this::writesAgain);

    onlyAlerts();
  }

  @ParameterizedTest
  @CsvSource({"API, -100", "API, 5", "OTHER, -170", "UNKNOWN, -170"})
  void anotherFillThatTheBooksMayLackOnlyAlerts(Origin origin, int secondsAfterWriting)
      throws DriverException {
    passesOnTrust();
    minutes(3);
    books(110);
    fill(10, origin, now().plusSeconds(secondsAfterWriting));
    minutes(8);

    onlyAlerts();
  }

  @Test
  void aFillThatTheBooksNameIsNoneThatTheyMayLack() throws DriverException {
    passesOnTrust();
    minutes(3);
    trades(10);
    lastExecution = Optional.of(fills.getLast().id());
    minutes(3);

    assertThat(ordersPass()).isFalse();
  }

  @Test
  void aListThatMayLackFillsStopsNothing() throws DriverException {
    passesOnTrust();
    listedSince = Optional.empty();
    minutes(8, this::writesAgain);

    onlyAlerts();
  }

  @Test
  void aFurtherTakeoverGivesTheEngineItsTimeAgainAndNoMore() throws DriverException {
    passesOnTrust();
    minutes(4, this::writesAgain);
    takeover();
    minutes(6);
    onlyAlerts();

    minutes(3, this::writesAgain);

    assertThat(ordersPass()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, false", "0, true"})
  void theTimeStartsWithTheFirstUseOfTheRelayAndKeepsRunning(int connections, boolean orders)
      throws DriverException {
    use = new RelayRecord.Use(0, Optional.of(now().minusSeconds(20)));
    passesOnTrust();
    minutes(12, this::writesAgain);
    onlyAlerts();

    Optional<Instant> order = Optional.of(now()).filter(_ -> orders);
    node.sees(new Observation.RelayUsed(OneNode.LIVE, new RelayRecord.Use(connections, order)));
    second();
    node.sees(new Observation.RelayUsed(OneNode.LIVE, new RelayRecord.Use(0, order)));
    minutes(2, this::writesAgain);
    onlyAlerts();

    minutes(6, this::writesAgain);
    assertThat(ordersPass()).isFalse();
  }

  @Test
  void aConfirmationThatFailsIsRepeatedWithTheUsualPauses() throws DriverException {
    passesOnTrust();
    minutes(4, this::writesAgain);
    comparisons = 0;
    for (int i = 0; i < 120 && comparisons == 0; i++) {
      second();
    }
    comparisonsFail = true;
    comparisons = 0;
    minutes(5);
    assertThat(comparisons).isBetween(2, 5);
    assertThat(ordersPass()).isTrue();

    comparisonsFail = false;
    minutes(6);
    assertThat(ordersPass()).isFalse();
  }

  @Test
  void aDeclaredEngineThatDoesNotRunHasHadNoTime() throws DriverException {
    engine = Optional.of(new EngineSettings(Duration.ofSeconds(10), false, 0, Optional.empty()));
    fill(10, Origin.API, now().minusSeconds(20));
    takeover();
    node.ends(Effect.StartEngine.class);
    node.engineIs(Activity.STARTING);
    minutes(6, this::writesAgain);
    onlyAlerts();

    node.engineIs(Activity.RUNNING);
    minutes(6, this::writesAgain);

    assertThat(ordersPass()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0, true", "10, false"})
  void aLotThatPassedAsALagStopsOrdersWhenFillsPauseIfItIsLost(int lost, boolean passes)
      throws DriverException {
    trades(10);
    lastExecution = Optional.of(fills.getLast().id());
    held -= 10;
    takeover();
    assertThat(ordersPass()).isTrue();
    held += 10 - lost;

    for (int i = 0; i < 80; i++) {
      trades(i % 2 == 0 ? 10 : -10);
      lastExecution = Optional.of(fills.getLast().id());
      for (int second = 0; second < 5; second++) {
        second();
      }
      assertThat(ordersPass()).as("a doubt stops nothing").isTrue();
    }
    minutes(6);

    assertThat(ordersPass()).isEqualTo(passes);
  }
}
