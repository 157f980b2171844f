package io.understudy.node.loop;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.InstrumentName;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.Assessment;
import io.understudy.node.core.positions.Assessor;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.Scope;
import io.understudy.node.core.positions.Stop;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.driver.file.FilePositionSource;
import io.understudy.node.spi.BooksStore;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PositionSource.Expected;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Positions that change overnight, compared by one leader after the other. */
final class OrdinaryChangesTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final String APPLE = "U1,1,AAPL (STK USD),100";
  private static final String PUT = "U1,2,SPY (OPT 20261218 @500 P USD),-1";
  private static final String EURO = "U1,3,EUR (CASH USD),-20000";
  private static final String FUND = "U1,5,VT (STK USD),";

  @TempDir private Path directory;
  private final List<Execution> fills = new ArrayList<>();
  private final FakeGateway gateway = new FakeGateway(new NodeId("a"), new FakeBroker());
  private Instant now = Instant.parse("2026-12-18T23:00:00Z");
  private Scope scope = Scope.ALL;
  private String lastExecution = "";
  private boolean lastKnownMayDiffer;
  private boolean listFails;
  private Set<String> unlisted = Set.of();

  /** Whether the source is like a query without the column written_at. */
  private boolean timeless;

  private Epoch epoch = Epoch.NONE;
  private Optional<BooksStore.Copy> stored = Optional.empty();

  private final BooksStore store =
      new BooksStore() {
        @Override
        public Optional<Copy> read() {
          return stored;
        }

        @Override
        public Written write(Copy copy, Epoch under) {
          stored = Optional.of(copy);
          return new Written(0, true);
        }
      };

  private final class Leader {
    private final Epoch own = new Epoch(epoch.number() + 1);
    private final KnownBooks books =
        new KnownBooks(
            LIVE, new NodeId("a"), store, (_, under) -> under.equals(own), () -> now, () -> 0);
    private final CellDrivers drivers =
        new CellDrivers(
            LIVE,
            gateway,
            SecondFactorKind.NONE,
            Optional.empty(),
            Optional.of(OrdinaryChangesTest.this::readBooks),
            Tolerances.EXACT,
            scope,
            new FakeRelay(),
            Duration.ZERO,
            Duration.ZERO,
            PlainDrivers.noFaults(),
            PlainDrivers.NO_SECRETS,
            books,
            Optional.empty(),
            PlainDrivers.WARM);
    private final Comparer comparer = new Comparer(drivers, () -> now);
    private final ExplanationKeeper keeper = new ExplanationKeeper(drivers, () -> now);
    private ImmutableList<Allowance> allowances = ImmutableList.of();

    boolean opens(String... accepted) throws DriverException {
      return compares(Leniency.EXPLAINED, accepted).report().clean();
    }

    /** Two periodic comparisons, after the engine's time. Returns whether they stop orders. */
    boolean findsOverdue() throws DriverException {
      for (int i = 0; i < 2; i++) {
        now = now.plusSeconds(30);
        var _ = compares(Leniency.IN_FLIGHT);
      }
      return allowances.stream().flatMap(one -> one.stop().stream()).anyMatch(Stop::overdue);
    }

    /** As the core does once the gate is open, and a program has connected. */
    void waitsForTheEngine() {
      allowances =
          allowances.stream()
              .map(one ->
                  one.trust().map(trust -> one.with(trust.running(now, _ -> true))).orElse(one))
              .collect(toImmutableList());
      now = now.plus(Duration.ofMinutes(3));
    }

    void readsAccount() throws DriverException {
      gateway.listsOnlyTheDaysExecutions();
      listFills();
      var _ = books.newest(drivers.expected().orElseThrow(), own);
      keeper.update(() -> true);
      books.carry();
    }

    Assessment compares(Leniency leniency, String... accepted) throws DriverException {
      epoch = own;
      listFills();
      Assessment found =
          comparer.compare(
              new Effect.ComparePositions(
                  new EffectId(1),
                  LIVE,
                  own,
                  false,
                  false,
                  lastKnownMayDiffer,
                  /* onlyAlerts= */ false,
                  leniency,
                  ImmutableList.copyOf(accepted),
                  allowances),
              new Comparer.WaitPolicy(() -> true, () -> () -> true, _ -> true));
      allowances = found.allowances();
      books.carry();
      return found;
    }
  }

  private Expected readBooks() throws DriverException {
    Expected read = new FilePositionSource(directory.resolve("books"), Columns.DEFAULT).expected();
    return new Expected(
        read.positions(),
        read.openOrders(),
        read.writtenAt().filter(_ -> !timeless),
        read.lastExecution());
  }

  private void listFills() {
    // As IB Gateway lists them. The list comes late, so that no test waits for a second one.
    gateway.executed(
        Optional.of(
                Executions.of(fills, Optional.of(Instant.EPOCH).filter(_ -> !fills.isEmpty()))
                    .without(unlisted)
                    .requestedAfter(Assessor.LIST_LAG))
            .filter(_ -> !listFails));
  }

  private Assessment takeover(String... accepted) throws DriverException {
    return new Leader().compares(Leniency.EXPLAINED, accepted);
  }

  private ImmutableList<String> differing() throws DriverException {
    return takeover().discrepancies().stream()
        .map(Discrepancy::instrument)
        .collect(toImmutableList());
  }

  private void books(String... rows) throws IOException {
    Path file = directory.resolve("books");
    Files.writeString(
        file,
        "account,instrument,symbol,instrument_class,expiry,quantity,last_execution\n"
            + Stream.of(rows).map(row -> row + "," + lastExecution + "\n").collect(joining()));
    now = now.plusSeconds(1);
    Files.setLastModifiedTime(file, FileTime.from(now));
  }

  private void holds(String... holdings) {
    gateway.holds(
        Stream.of(holdings)
            .map(Splitter.on(',')::splitToList)
            .map(parts -> {
              Instrument contract = InstrumentName.read(parts.get(2)).orElseThrow();
              return new Position(
                  parts.get(0),
                  parts.get(1),
                  contract.instrumentClass(),
                  new BigDecimal(parts.get(3)),
                  contract);
            })
            .collect(toImmutableList()));
  }

  private void overnight() {
    now = now.plus(Duration.ofHours(2));
    fills.clear();
  }

  private void fill(String id, String conid, String quantity, Execution.Origin origin) {
    fills.add(
        new Execution(
            id,
            now,
            "U1",
            conid,
            "STK",
            new BigDecimal(quantity),
            BigDecimal.TEN,
            "7",
            "",
            origin,
            conid.equals("1")
                ? InstrumentName.read("AAPL (STK USD)").orElseThrow()
                : Instrument.UNKNOWN));
  }

  /** A minute after what came before, and a minute before what follows. */
  private void trade(String conid, String quantity, Execution.Origin origin) {
    now = now.plusSeconds(60);
    fill("e" + now.getEpochSecond(), conid, quantity, origin);
    now = now.plusSeconds(60);
  }

  private void ownerAcceptsHisFund() throws Exception {
    books("U1,1,,STK,,100");
    holds(APPLE, FUND + 250);
    assertThat(takeover(takeover().discrepancies().getFirst().id()).report().clean()).isTrue();
  }

  private boolean alerts() throws DriverException {
    return !new Leader().compares(Leniency.IN_FLIGHT).report().clean();
  }

  private Leader trustsAFill() throws Exception {
    books("U1,1,,STK,,100");
    holds(APPLE);
    assertThat(new Leader().opens()).isTrue();
    trade("1", "10", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),110");
    Leader leader = new Leader();
    assertThat(leader.opens()).isTrue();
    leader.waitsForTheEngine();
    return leader;
  }

  @Test
  void aFileThatIsWrittenAgainWithoutTheFillStopsThisLeaderAndTheNext() throws Exception {
    Leader leader = trustsAFill();
    assertThat(leader.findsOverdue()).isFalse();

    books("U1,1,,STK,,100");
    assertThat(leader.findsOverdue()).isTrue();
    assertThat(leader.opens()).isFalse();
    assertThat(new Leader().opens()).isFalse();

    books("U1,1,,STK,,110");
    assertThat(new Leader().opens()).isTrue();
  }

  @Test
  void anOperatorMayAcceptAnOverdueDifference() throws Exception {
    Leader leader = trustsAFill();
    books("U1,1,,STK,,100");
    assertThat(leader.findsOverdue()).isTrue();

    assertThat(leader.opens(takeover().discrepancies().getFirst().id())).isTrue();
  }

  @Test
  void aSourceWithoutATimeIsWrittenAgainOnlyWhenItsContentChanges() throws Exception {
    timeless = true;
    Leader leader = trustsAFill();
    assertThat(leader.findsOverdue()).isFalse();

    books("U1,1,,STK,,100", "U1,8,,STK,,0");

    assertThat(leader.findsOverdue()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void neitherTheCopyNorTheLastKnownBooksAreOverdue(boolean missing) throws Exception {
    Leader leader = trustsAFill();
    lastKnownMayDiffer = true;
    books("U1,1,,STK,,100");
    var _ = leader.compares(Leniency.IN_FLIGHT);
    if (missing) {
      Files.delete(directory.resolve("books"));
    } else {
      books("unreadable");
    }

    assertThat(leader.findsOverdue()).isFalse();
  }

  @Test
  void theOwnersFundIsNeverOverdue() throws Exception {
    ownerAcceptsHisFund();
    trade("1", "10", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),110", FUND + 251);
    Leader leader = new Leader();
    assertThat(leader.opens()).isTrue();
    leader.waitsForTheEngine();
    books("U1,1,,STK,,110");

    assertThat(leader.findsOverdue()).isFalse();
  }

  @Test
  void anAccountWithoutAListOfFillsKeepsNoFillOfAnotherFromExplaining() throws Exception {
    unlisted = Set.of("U2");
    var _ = trustsAFill();

    holds("U1,1,AAPL (STK USD),110", "U2,1,AAPL (STK USD),10");

    Assessment found = takeover();
    assertThat(found.discrepancies()).extracting(Discrepancy::account).containsExactly("U2");
    assertThat(found.report().explanation().obstacle()).contains("fills of another account");
  }

  @Test
  void dividendsInTheOwnersFundOnlyAlertAndAnAssignmentStillStopsOrders() throws Exception {
    ownerAcceptsHisFund();
    assertThat(alerts()).isFalse();

    trade("5", "0.37", Execution.Origin.OTHER);
    holds(APPLE, FUND + "250.37");
    assertThat(alerts()).isTrue();
    assertThat(differing()).isEmpty();
    overnight();
    holds(APPLE, FUND + "254.37");
    assertThat(differing()).isEmpty();

    holds(APPLE, FUND + "254.37", "U1,4,KO (STK USD),100");
    assertThat(differing()).containsExactly("4");
    holds("U1,1,AAPL (STK USD),100.93", FUND + "254.37");
    assertThat(differing()).as("in the engine's own stock").containsExactly("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"U1,5,,STK,,0", "U1,,VT,STK,,0"})
  void aFundThatTheBooksHaveNamedIsTheEngines(String row) throws Exception {
    ownerAcceptsHisFund();
    books("U1,1,,STK,,100", row);
    assertThat(differing()).isEmpty();

    books("U1,1,,STK,,100");
    holds(APPLE, FUND + "250.37");
    assertThat(differing()).containsExactly("5");
  }

  @Test
  void soIsOneThatAnApiOrderHasTraded() throws Exception {
    ownerAcceptsHisFund();
    trade("5", "10", Execution.Origin.API);
    holds(APPLE, FUND + 260);
    assertThat(differing()).as("the fill explains it").isEmpty();

    overnight();
    holds(APPLE, FUND + "260.37");
    assertThat(differing()).containsExactly("5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "e0"})
  void booksThatAreWrittenOnceADayOutlastTheWeekend(String last) throws Exception {
    fill("e0", "1", "100", Execution.Origin.API);
    now = now.plusSeconds(60);
    lastExecution = last;
    books("U1,1,,STK,,100");
    trade("1", "100", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),200");
    assertThat(differing()).as("at the daily restart").isEmpty();
    holds("U1,1,AAPL (STK USD),300");
    assertThat(differing()).as("the fill explains one thing").hasSize(1);

    overnight();
    holds("U1,1,AAPL (STK USD),200");
    assertThat(differing()).isEmpty();
    trade("1", "5", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),205");
    assertThat(differing()).isEmpty();
    overnight();
    assertThat(differing()).isEmpty();
    holds("U1,1,AAPL (STK USD),410");
    assertThat(differing()).as("a split").hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "'', API, 200, true",
    "e0, API, 200, true",
    "'', UNKNOWN, 200, false",
    "e0, OTHER, 200, false",
    "e0, API, 201, false",
    "'', API, 300, false"
  })
  void aPeriodicComparisonKeepsAFillThatTheBooksLackOverMidnight(
      String last, Execution.Origin origin, int held, boolean opens) throws Exception {
    fill("e0", "1", "100", Execution.Origin.API);
    now = now.plusSeconds(10);
    lastExecution = last;
    books("U1,1,,STK,,100");
    trade("1", "100", origin);
    holds("U1,1,AAPL (STK USD)," + held);
    now = now.plusSeconds(300);
    assertThat(alerts()).isTrue();

    overnight();
    assertThat(alerts()).isTrue();
    assertThat(differing().isEmpty()).isEqualTo(opens);
  }

  @ParameterizedTest
  @CsvSource({"API, 100, true", "OTHER, 100, false", "API, 50, false"})
  void aSymbolWhosePositionAFillHasClosedStaysExplainedOverMidnight(
      Execution.Origin origin, int booked, boolean opens) throws Exception {
    books("U1,,AAPL,STK,,100");
    trade("1", "-100", origin);
    holds();
    assertThat(differing().isEmpty()).isEqualTo(origin == Execution.Origin.API);

    overnight();
    books("U1,,AAPL,STK,," + booked);
    assertThat(alerts()).isTrue();
    assertThat(differing().isEmpty()).isEqualTo(opens);
  }

  private Leader servesWith(String row) throws Exception {
    books(row);
    holds(APPLE);
    Leader leader = new Leader();
    assertThat(leader.opens()).isTrue();
    return leader;
  }

  @ParameterizedTest
  @CsvSource({
    "'1,', '', API, 100, 200, true",
    "'1,', e0, API, 100, 200, true",
    "',AAPL', '', API, -100, 0, true",
    "',AAPL', e0, OTHER, -100, 0, false",
    "'1,', '', UNKNOWN, 100, 200, false",
    "'1,', e0, API, 100, 201, false",
    "'1,', '', API, 100, 300, false"
  })
  void aFillThatNoComparisonHasSeenSurvivesMidnight(
      String contract, String last, Execution.Origin origin, String filled, int held, boolean opens)
      throws Exception {
    fill("e0", "1", "100", Execution.Origin.API);
    now = now.plusSeconds(60);
    lastExecution = last;
    Leader leader = servesWith("U1," + contract + ",STK,,100");
    trade("1", filled, origin);
    holds("U1,1,AAPL (STK USD)," + held);
    leader.readsAccount();

    overnight();
    leader.readsAccount();
    assertThat(differing().isEmpty()).isEqualTo(opens);
  }

  @Test
  void aReadingOfTheAccountTakesNoLostLotForALag() throws Exception {
    Leader leader = servesWith("U1,1,,STK,,100");
    trade("1", "100", Execution.Origin.API);
    fill("e2", "1", "100", Execution.Origin.API);
    now = now.plusSeconds(2);
    holds("U1,1,AAPL (STK USD),200");
    leader.readsAccount();

    overnight();
    assertThat(differing()).containsExactly("1");
  }

  @Test
  void aReadingOfTheAccountEndsAnExplanationThatTheBooksHaveOutdated() throws Exception {
    Leader leader = servesWith("U1,1,,STK,,100");
    trade("1", "100", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),200");
    leader.readsAccount();
    books("U1,1,,STK,,200");
    leader.readsAccount();

    overnight();
    books("U1,1,,STK,,100");
    assertThat(differing()).containsExactly("1");
  }

  @Test
  void aReadingOfTheAccountListsTheFillsOnlyForANewDifference() throws Exception {
    Leader leader = servesWith("U1,1,,STK,,100");
    now = now.plusSeconds(60);
    leader.readsAccount();
    assertThat(gateway.executionsAsked()).isZero();

    trade("1", "100", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),200");
    leader.readsAccount();
    leader.readsAccount();
    leader.readsAccount();
    assertThat(gateway.executionsAsked()).isOne();

    books("U1,1,,STK,,300");
    leader.readsAccount();
    assertThat(gateway.executionsAsked()).as("the engine has just written its books").isOne();

    now = now.plusSeconds(60);
    leader.readsAccount();
    leader.readsAccount();
    assertThat(gateway.executionsAsked()).as("no fill explains it").isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"'', 5", "e9, 5", "e9, 0"})
  void newBooksThatLackARecordedFillStopOrdersAlsoAfterMidnight(String last, int fund)
      throws Exception {
    books("U1,1,,STK,,100", "U1,5,,STK,,0");
    holds(APPLE);
    Leader leader = new Leader();
    assertThat(leader.opens()).isTrue();
    readsAfterFill(leader, "100", 200);
    fill("e9", "5", "5", Execution.Origin.API);
    lastExecution = last;
    books("U1,1,,STK,,100", "U1,5,,STK,," + fund);
    holds("U1,1,AAPL (STK USD),200", FUND + fund);
    assertThat(differing()).containsExactly("1");

    overnight();
    assertThat(differing()).containsExactly("1");
  }

  private void readsAfterFill(Leader leader, String quantity, int held) throws DriverException {
    trade("1", quantity, Execution.Origin.API);
    holds("U1,1,AAPL (STK USD)," + held);
    leader.readsAccount();
  }

  @Test
  void fillsAddToYesterdaysExplanationAlthoughTheHoldingHasAgreedInBetween() throws Exception {
    Leader leader = servesWith("U1,1,,STK,,100");
    readsAfterFill(leader, "100", 200);
    overnight();
    assertThat(leader.opens()).isTrue();
    readsAfterFill(leader, "-100", 100);
    readsAfterFill(leader, "50", 150);

    overnight();
    assertThat(differing()).isEmpty();
  }

  @Test
  void anExplanationThatALaterFillHasUndoneAllowsNothing() throws Exception {
    Leader leader = servesWith("U1,1,,STK,,100");
    readsAfterFill(leader, "100", 200);
    readsAfterFill(leader, "-100", 100);

    overnight();
    holds("U1,1,AAPL (STK USD),200");
    assertThat(differing()).containsExactly("1");
  }

  @Test
  void aLoginNamesTheFillsOfARecordedExplanation() throws Exception {
    readsAfterFill(servesWith("U1,1,,STK,,100"), "100", 200);
    assertThat(takeover().report().explanation().first()).hasSize(1);
  }

  @Test
  void aLoginChecksARecordedExplanationAgainstLaterFills() throws Exception {
    readsAfterFill(servesWith("U1,1,,STK,,100"), "100", 200);
    trade("1", "100", Execution.Origin.API);
    trade("1", "-100", Execution.Origin.OTHER);
    assertThat(differing()).containsExactly("1");
  }

  @Test
  void aClosedPositionLeavesTheSameSymbolOfAnotherAccountAccepted() throws Exception {
    books("U1,,AAPL,STK,,100", "U2,,AAPL,STK,,5");
    holds(APPLE);
    assertThat(takeover(takeover().discrepancies().getFirst().id()).report().clean()).isTrue();
    trade("1", "-100", Execution.Origin.API);
    holds();
    assertThat(differing()).isEmpty();

    overnight();
    assertThat(differing()).isEmpty();
  }

  @Test
  void theAcceptanceOfAClosedSymbolOutlastsItsExplanation() throws Exception {
    Leader leader = servesWith("U1,,AAPL,STK,,100");
    readsAfterFill(leader, "-100", 0);
    overnight();
    String id = leader.compares(Leniency.NONE).discrepancies().getFirst().id();
    assertThat(leader.compares(Leniency.NONE, id).report().clean()).isTrue();

    books("U1,,AAPL,STK,,100", "U1,5,,STK,,0");
    leader.readsAccount();
    assertThat(differing()).isEmpty();
  }

  @Test
  void aClosedSymbolStillExpires() throws Exception {
    Leader leader = servesWith("U1,1,,STK,,100");
    books("U1,1,,STK,,100", "U1,,ES,FUT,20261218,1");
    trade("6", "-1", Execution.Origin.API);
    holds(APPLE, "U1,6,ES (FUT 20261218 USD),0");
    leader.readsAccount();
    assertThat(stored.orElseThrow().learned().closed().conids()).containsValue("6");

    overnight();
    holds(APPLE);
    assertThat(leader.compares(Leniency.NONE).discrepancies()).isEmpty();
  }

  /** The books have 200 shares, and IBKR has 100. */
  private Leader stoppedByALostLot(String last) throws Exception {
    trade("1", "200", Execution.Origin.API);
    lastExecution = last.isEmpty() ? "" : fills.getLast().id();
    books("U1,1,,STK,,200");
    holds(APPLE);
    Leader leader = new Leader();
    assertThat(leader.opens()).isFalse();
    now = now.plusSeconds(60);
    return leader;
  }

  private void booksWithTheLastFill(int shares) throws IOException {
    lastExecution = lastExecution.isEmpty() ? "" : fills.getLast().id();
    books("U1,1,,STK,," + shares);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "named"})
  void aLaterFillDoesNotEndAStopButCorrectedBooksDo(String last) throws Exception {
    Leader leader = stoppedByALostLot(last);

    fill("later", "1", "100", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),200");
    assertThat(leader.opens()).as("the sums are equal").isFalse();
    booksWithTheLastFill(300);
    assertThat(leader.opens()).as("the position seems to lag").isFalse();
    booksWithTheLastFill(200);
    assertThat(leader.opens()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "named"})
  void norDoesOneThatThePositionStillLacks(String last) throws Exception {
    Leader leader = stoppedByALostLot(last);

    fill("later", "1", "-100", Execution.Origin.API);
    booksWithTheLastFill(100);
    assertThat(leader.opens()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"'', false", "named, false", "'', true", "named, true"})
  void aStopOutlastsATakeoverAndAListThatFails(String last, boolean fails) throws Exception {
    listFails = fails;
    Leader first = stoppedByALostLot(last);
    listFails = false;

    fill("later", "1", "100", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),200");
    assertThat(first.opens()).isFalse();
    listFails = true;
    assertThat(differing()).as("the sums are equal").containsExactly("1");
    listFails = false;
    booksWithTheLastFill(300);
    assertThat(differing()).as("the position seems to lag").containsExactly("1");
    booksWithTheLastFill(200);
    assertThat(differing()).isEmpty();
    assertThat(stored.orElseThrow().learned().allowances()).isEmpty();
  }

  @Test
  void aStopThatNoListHasConfirmedEndsOnceBothSidesAgree() throws Exception {
    listFails = true;
    Leader leader = stoppedByALostLot("");
    assertThat(leader.opens()).isFalse();

    holds("U1,1,AAPL (STK USD),200");
    assertThat(leader.opens()).isTrue();
  }

  @Test
  void theNextLeaderDropsAStopForAHoldingThatIsNoLongerCompared() throws Exception {
    books("U1,1,,STK,,100");
    holds(APPLE, FUND + 250);
    assertThat(differing()).containsExactly("5");

    scope = new Scope(setOf(""), setOf(""), setOf(""), setOf("VT"));
    assertThat(differing()).isEmpty();
  }

  @Test
  void anOperatorCanAcceptADifferenceThatALaterFillHides() throws Exception {
    Leader leader = stoppedByALostLot("");
    trade("1", "100", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),200");

    Assessment found = leader.compares(Leniency.NONE);
    assertThat(found.report().clean()).isFalse();
    assertThat(leader.opens(found.discrepancies().getFirst().id())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "named"})
  void aStopForAPositionThatLaggedEndsByItself(String last) throws Exception {
    Leader leader = stoppedByALostLot(last);

    trade("1", "100", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),300");
    assertThat(leader.opens()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {-5, 30})
  void soDoesOneForAListThatLagged(int secondsAfterTheBooks) throws Exception {
    books("U1,1,,STK,,0");
    Instant written = now;
    now = written.plusSeconds(60);
    holds(APPLE);
    Leader leader = new Leader();
    assertThat(leader.opens()).isFalse();

    now = written.plusSeconds(secondsAfterTheBooks);
    fill("late", "1", "100", Execution.Origin.API);
    now = written.plusSeconds(70);
    fill("later", "1", "100", Execution.Origin.API);
    holds("U1,1,AAPL (STK USD),200");
    assertThat(leader.opens()).isTrue();
  }

  @Test
  void anApiTradeInTheFundCountsAsSoonAsIbkrListsIt() throws Exception {
    ownerAcceptsHisFund();
    holds(APPLE, FUND + 261);
    assertThat(differing()).isEmpty();
    assertThat(alerts()).isTrue();

    trade("5", "10", Execution.Origin.API);
    assertThat(differing()).containsExactly("5");
  }

  /** The ids are those of a recording of IB Gateway, in which the second leg has the lower one. */
  @ParameterizedTest
  @CsvSource({"32, true", "31, false"})
  void booksMayNameEitherLegOfASpread(int held, boolean opens) throws Exception {
    fill("00025b49.6abe16db.01.01.01", "1", "1", Execution.Origin.API);
    fill("00025b49.6abe16da.01.01.01", "2", "-1", Execution.Origin.API);
    lastExecution = fills.getLast().id();
    books("U1,1,,STK,,32", "U1,2,,STK,,-1");
    trade("2", "10", Execution.Origin.API);
    holds("U1,1,SPY (STK USD)," + held, "U1,2,QQQ (STK USD),9");

    assertThat(differing().isEmpty()).isEqualTo(opens);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"U1,,SPY,OPT,20261218,-1", "U1,2,,OPT,2026-12-18,-1"})
  void anOptionThatTheBooksDateMayVanishAfterItsLastDay(String row) throws Exception {
    books(row);
    holds();
    assertThat(differing()).hasSize(1);

    overnight();
    Leader leader = new Leader();
    Assessment found = leader.compares(Leniency.NONE);
    assertThat(found.report().clean()).isTrue();
    assertThat(found.notes()).singleElement().asString().contains("expired (20261218)");
    assertThat(leader.compares(Leniency.IN_FLIGHT).notes()).as("once").isEmpty();
  }

  @Test
  void theNextLeaderKnowsTheLastDayOfAConidAndStillSeesAnAssignment() throws Exception {
    books("U1,2,,OPT,,-1");
    holds(PUT);
    assertThat(differing()).isEmpty();

    overnight();
    holds("U1,4,SPY (STK USD),100");
    assertThat(differing()).containsExactly("4");
  }

  @Test
  void theNextLeaderKnowsTheLastDayOfAContractMonth() throws Exception {
    books("U1,,ES,FUT,202612,2", "U1,,NQ,FUT,202612,1");
    holds("U1,6,ES (FUT 20261218 USD),2", "U1,7,NQ (FUT 20261221 USD),1");
    assertThat(differing()).isEmpty();
    holds();
    assertThat(differing()).hasSize(2);

    overnight();
    assertThat(takeover().notes()).singleElement().asString().contains("expired (20261218)");
    assertThat(differing()).singleElement().asString().startsWith("NQ");
  }

  @Test
  void ibkrMayStillListAnExpiredOptionButTheBooksCannotExpireAStock() throws Exception {
    books("U1,1,,STK,20260101,90");
    holds(APPLE, PUT);
    overnight();

    assertThat(differing()).containsExactly("1");
  }

  @Test
  void currenciesCountOnlyIfTheBooksNameAPair() throws Exception {
    holds(APPLE, EURO);
    books("U1,1,,STK,,100");
    assertThat(differing()).isEmpty();

    books("U1,1,,STK,,100", "U1,,GBP.USD,CASH,,0");
    assertThat(differing()).containsExactly("3");
    books("U1,1,,STK,,100", "U1,3,,,,5");
    assertThat(differing()).containsExactly("3");
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', '', '', 1 2 9 5",
    "U1, '', '', '', 1 2 9",
    "'', OPT, '', '', 2 9",
    "'', CASH, '', '', 3 9",
    "'', '', aapl, '', 1 9",
    "'', '', 2, '', 2",
    "'', '', '', AAPL, 2 9 5",
    "'', '', '', 1, 2 9 5"
  })
  void theOwnerSaysWhatIsCompared(
      String account, String kind, String only, String except, String differing) throws Exception {
    scope = new Scope(setOf(account), setOf(kind), setOf(only), setOf(except));
    books("U1,,AAPL,STK,,99", "U1,9,,,,1");
    holds(APPLE, PUT, EURO, "U2,5,VT (STK USD),40");

    assertThat(String.join(" ", differing())).isEqualTo(differing);
  }

  private static ImmutableSet<String> setOf(String one) {
    return one.isEmpty() ? ImmutableSet.of() : ImmutableSet.of(one);
  }

  @Test
  void anAcceptanceOutlastsTakeoversUntilTheDifferenceChanges() throws Exception {
    books("U1,1,,STK,,90");
    holds(APPLE);
    assertThat(takeover(takeover().discrepancies().getFirst().id()).report().clean()).isTrue();

    books("U1,1,,STK,,190");
    holds("U1,1,AAPL (STK USD),200");
    assertThat(differing()).as("the engine has traded on").isEmpty();
    books("U1,1,,STK,,180");
    assertThat(differing()).as("it has grown").hasSize(1);
    books("U1,1,,STK,,200");
    assertThat(differing()).isEmpty();
    books("U1,1,,STK,,190");
    assertThat(differing()).as("it was gone in between").hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"EXPLAINED", "IN_FLIGHT"})
  void theLastKnownBooksCountWhileFillsExplainTheRest(Leniency leniency) throws Exception {
    books("U1,1,,STK,,100");
    holds(APPLE);
    assertThat(differing()).isEmpty();
    books("broken");
    assertThat(takeover().notes()).singleElement().asString().contains("last known books");

    trade("1", "10", Execution.Origin.API);
    now = now.plus(Duration.ofHours(2));
    holds("U1,1,AAPL (STK USD),110");
    assertThat(new Leader().compares(leniency).report().clean()).isTrue();

    holds("U1,1,AAPL (STK USD),120");
    assertThatThrownBy(() -> new Leader().compares(leniency)).hasMessageContaining("line 2");
    lastKnownMayDiffer = true;
    assertThat(new Leader().compares(leniency).report().differing()).isEqualTo(1);
  }
}
