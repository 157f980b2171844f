package io.understudy.node.loop;

import static com.google.common.collect.ImmutableList.toImmutableList;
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
import io.understudy.node.core.positions.Assessment;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.Scope;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.driver.file.FilePositionSource;
import io.understudy.node.spi.BooksStore;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Positions that change overnight, compared by one leader after the other. */
final class OrdinaryChangesTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final String APPLE = "U1,1,AAPL (STK USD),100";
  private static final String PUT = "U1,2,SPY (OPT 20261218 @500 P USD),-1";
  private static final String EURO = "U1,3,EUR (CASH USD),-20000";

  @TempDir private Path directory;
  private final FakeGateway gateway = new FakeGateway(new NodeId("a"), new FakeBroker());
  private Instant now = Instant.parse("2026-12-18T23:00:00Z");
  private Scope scope = Scope.ALL;
  private boolean lastKnownMayDiffer;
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
    private final Comparer comparer =
        new Comparer(
            new CellDrivers(
                LIVE,
                gateway,
                SecondFactorKind.NONE,
                Optional.empty(),
                Optional.of(new FilePositionSource(directory.resolve("books"), Columns.DEFAULT)),
                Tolerances.EXACT,
                scope,
                new FakeRelay(),
                Duration.ZERO,
                Duration.ZERO,
                PlainDrivers.noFaults(),
                PlainDrivers.NO_SECRETS,
                books,
                Optional.empty(),
                PlainDrivers.WARM),
            () -> now);

    Assessment compares(Leniency leniency, String... accepted) throws DriverException {
      epoch = own;
      Assessment found =
          comparer.compare(
              new Effect.ComparePositions(
                  new EffectId(1),
                  LIVE,
                  own,
                  false,
                  false,
                  lastKnownMayDiffer,
                  leniency,
                  ImmutableList.copyOf(accepted),
                  ImmutableList.of()),
              new Comparer.WaitPolicy(() -> true, () -> () -> true, _ -> true));
      books.carry();
      return found;
    }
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
        "account,instrument,symbol,instrument_class,expiry,quantity\n"
            + String.join("\n", rows)
            + "\n");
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

    Execution fill =
        new Execution(
            "e1",
            now.plusSeconds(60),
            "U1",
            "1",
            "STK",
            BigDecimal.TEN,
            BigDecimal.TEN,
            "7",
            "",
            Execution.Origin.API,
            Instrument.UNKNOWN);
    gateway.executed(Optional.of(new Executions(ImmutableList.of(fill), Optional.of(now))));
    overnight();
    holds("U1,1,AAPL (STK USD),110");
    assertThat(new Leader().compares(leniency).report().clean()).isTrue();

    holds("U1,1,AAPL (STK USD),120");
    assertThatThrownBy(() -> new Leader().compares(leniency)).hasMessageContaining("line 2");
    lastKnownMayDiffer = true;
    assertThat(new Leader().compares(leniency).report().differing()).isEqualTo(1);
  }
}
