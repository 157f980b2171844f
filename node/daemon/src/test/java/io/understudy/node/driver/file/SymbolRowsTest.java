package io.understudy.node.driver.file;

import static io.understudy.node.driver.file.PositionFile.position;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.config.PositionsConfig.SymbolColumns;
import io.understudy.node.core.holdings.Position;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that name instruments by symbol. */
final class SymbolRowsTest {
  private static final String HEADER =
      "account,quantity,symbol,instrument_class,currency,expiry,strike,right\n";

  private PositionFile file;

  @BeforeEach
  void name(@TempDir Path directory) {
    file = new PositionFile(directory.resolve("positions"));
  }

  private static Columns columns(String instrument, SymbolColumns symbols) {
    return new Columns(
        "account", instrument, "instrument_class", "quantity", Optional.empty(), symbols);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          aapl,stk,usd,,,                                | AAPL (STK USD)
          AAPL,STK,USD,,0.0,?                            | AAPL (STK USD)
          7203,,,,,                                      | 7203 (any)
          AAPL,OPT,,20261218,150,C                       | AAPL (OPT 20261218 @150 C)
          AAPL,OPT,,2026-12-18,150.0,Call                | AAPL (OPT 20261218 @150 C)
          AAPL,OPT,,20261218.0,1.5E+02,put               | AAPL (OPT 20261218 @150 P)
          EUR,FOP,,2026-12-18 00:00:00,1.1500000000000001,c | EUR (FOP 20261218 @1.15 C)
          ES,FUT,,202612,,                               | ES (FUT 202612)
          ES,FUT,,2026-12,,                              | ES (FUT 202612)
          EUR,CASH,USD,,,                                | EUR (CASH USD)
          EUR.USD,CASH,,,,                               | EUR (CASH USD)
          eur/usd,cash,usd,,,                            | EUR (CASH USD)
          EURUSD,CASH,,,,                                | EUR (CASH USD)
          AAPL,Stock,,,,                                 | AAPL (STK)
          EUR.USD,CFD,,,,                                | EUR (CFD USD)
          EUR.USD,,,,,                                   | EUR (CASH USD)
          XAUUSD,CFD,,,,                                 | XAUUSD (CFD)
          BTC-USD,CRYPTO,,,,                             | BTC (CRYPTO USD)
          WIG20,Future,,202612,,                         | WIG20 (FUT 202612)
          ESTX50,FUT,,202612,,                           | ESTX50 (FUT 202612)
          XAUUSD,CMDTY,,,,                               | XAUUSD (CMDTY)
          """)
  void eachSpellingMeansTheSame(String cells, String name) throws Exception {
    assertThat(file.holds(HEADER + "U1,1," + cells + "\n").read().positions())
        .extracting(Position::instrument)
        .containsExactly(name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ,STK,,,,                  | no conid (expected: IBKR's number of the contract, like 265598; or none, and a symbol
          NASDAQ:AAPL,STK,,,,       | 'NASDAQ:AAPL' is not a valid symbol
          AAPL,US stock,,,,         | 'US stock' is not a valid instrument class
          AAPL,SHARE,,,,            | 'SHARE' is not a valid instrument class (expected: one of STK, OPT
          ESH1,FUT,,,,              | 'ESH1' is the exchange's code of a contract (expected: the conid; or IBKR's symbol of the underlying, like ES, with the expiry)
          MESZ26,FUT,,202612,,      | 'MESZ26' is the exchange's code of a contract (expected: the conid; or IBKR's symbol of the underlying, like MES,
          SPY   261218C00500000,OPT,,,, | 'SPY   261218C00500000' is the exchange's code of a contract (expected: the conid; or IBKR's symbol of the underlying, like SPY,
          AAPL,STK,$,,,             | '$' is not a valid currency
          ES,FUT,,12/01/2026,,      | '12/01/2026' is not a valid expiry (expected: the year first
          ES,FUT,,20260231,,        | '20260231' is not a valid expiry
          ES,FUT,,261218,,          | '261218' is not a valid expiry
          ES,FUT,,201218,,          | '201218' is not a valid expiry
          SPX,OPT,,,"5,000",C       | '5,000' is not a valid strike
          SPX,OPT,,,1e999999999,C   | '1e999999999' is not a valid strike
          SPX,OPT,,,5000,Buy        | 'Buy' is not a valid right
          EUR.USD,CASH,EUR,,,       | 'EUR' is not the second currency of the pair
          """)
  void whatCouldBeMisreadIsRefused(String cells, String refusal) throws Exception {
    assertThat(file.holds(HEADER + "U1,1," + cells + "\n").refusal())
        .startsWith(", line 2: " + refusal);
  }

  @ParameterizedTest
  @CsvSource({
    "lastTradeDateOrContractMonth, strike, right, multiplier",
    "Expiry, Strike, Put/Call, Multiplier",
    "lastTradingDay, strike, putOrCall, multiplier",
    "expiration_date, strike_price, option_type, contract_multiplier",
    "contract.lastTradeDateOrContractMonth, contract.strike, contract.right, contract.multiplier"
  })
  void theUsualNamesOfTheColumnsAreRead(String expiry, String strike, String right, String size)
      throws Exception {
    Position put = position("U1", "SPY (OPT 20261218 @500 P x100)", "OPT", "1");
    file.holds(
        "account,quantity,symbol,instrument_class,%s,%s,%s,%s\nU1,1,SPY,OPT,20261218,500,P,100.0\n"
            .formatted(expiry, strike, right, size));
    assertThat(file.read().positions()).containsExactly(put);
    assertThat(file.read().remarks()).isEmpty();

    file.holds(
        """
        [{"account": "U1", "quantity": 1, "symbol": "SPY", "class": "OPT",
          "%s": 20261218, "%s": 500, "%s": "P", "%s": "100"}]
        """
            .formatted(expiry, strike, right, size));
    assertThat(file.read().positions()).containsExactly(put);
  }

  @Test
  void besideAStockSuchColumnsMayMeanSomethingElse() throws Exception {
    file.holds(
        "account,quantity,symbol,instrument_class,expiration,multiplier\nU1,1,IBM,STK,GTC,2x\n");

    assertThat(file.read().positions()).containsExactly(position("U1", "IBM (STK)", "STK", "1"));
  }

  @Test
  void aFutureOnASharesSymbolThatLooksLikeACodeIsRead() throws Exception {
    assertThat(file.holds(HEADER + "U1,1,MUV2,FUT,,20261218,,\n").read().positions())
        .containsExactly(position("U1", "MUV2 (FUT 20261218)", "FUT", "1"));
    assertThat(file.holds(HEADER + "U1,1,CLF7,FUT,,20261221,,\n").refusal())
        .contains("'CLF7' is the exchange's code");
  }

  @Test
  void aContractThatIsNotFullyNamedGetsANote() throws Exception {
    file.holds(HEADER + "U1,1,ES,FUT,,,,\nU1,1,SPY,OPT,,20261218,500,\nU1,0,ESH1,FUT,,,,\n");

    assertThat(file.read().remarks()).singleElement().asString().contains("of their symbol: 2 (");
  }

  @Test
  void aStrikeMayHaveADecimalCommaWhereAQuantityMay() throws Exception {
    String header = HEADER.replace(',', ';');

    assertThat(file.holds(header + "U1;1;SAP;OPT;;;152,5;C\n").read().positions())
        .containsExactly(position("U1", "SAP (OPT @152.5 C)", "OPT", "1"));
    assertThat(file.holds(header + "U1;1;DAX;OPT;;;24.000;C\n").refusal())
        .contains("'24.000' has a separator that could mark decimals or thousands");
  }

  @Test
  void besideAConidTheOtherColumnsMayHoldAnything() throws Exception {
    file.holds(
        """
        account;instrument;instrument_class;quantity;symbol;symbol;currency;expiry;strike;right
        U1;265598;STK;100;Apple (US);MSFT;$;never;1.000;yes
        """);

    assertThat(file.read().positions()).containsExactly(position("U1", "265598", "STK", "100"));
  }

  @Test
  void rowsWithAndWithoutAConidMayBeMixed() throws Exception {
    file.holds(
        """
        account,instrument,symbol,instrument_class,quantity
        U1,265598,MSFT,STK,1
        U1,,MSFT,STK,2
        U1,0,IBM,STK,3
        """);

    assertThat(file.read().positions())
        .extracting(Position::instrument)
        .containsExactly("265598", "MSFT (STK)", "IBM (STK)");
  }

  @Test
  void theColumnsMayHaveOtherNamesWhichMustThenExist() throws Exception {
    Columns named =
        columns("instrument", new SymbolColumns("instrument", "ccy", "expiry", "strike", "right"));
    file.holds("account,instrument,instrument_class,CCY,quantity\nU1,7203,STK,JPY,1\n");

    assertThat(file.read(named).positions())
        .containsExactly(position("U1", "7203 (STK JPY)", "STK", "1"));
    assertThat(file.holds("account,instrument,instrument_class,quantity\n").refusal(named))
        .contains("no column 'ccy'");
    assertThat(file.holds(HEADER).refusal(columns("conId", SymbolColumns.USUAL)))
        .contains("no column");
  }

  @Test
  void aFlexQueryStillNeedsItsConids() throws Exception {
    file.holds("ClientAccountID,Symbol,AssetClass,Quantity\nU1,ESZ6,FUT,1\n");

    assertThat(file.refusal()).contains("no column 'Conid'");
  }

  @Test
  void jsonHasTheSameFields() throws Exception {
    file.holds(
        """
        [{"account": "U1", "symbol": "AAPL", "class": "OPT", "currency": "USD",
          "expiry": 20261218, "strike": 150.0, "right": "Call", "quantity": -1},
         {"account": "U1", "instrument": null, "symbol": 7203, "class": "STK", "strike": null, "quantity": 2},
         {"account": "U1", "instrument": 265598, "symbol": "?", "class": "STK", "quantity": 3}]
        """);

    assertThat(file.read().positions())
        .containsExactly(
            position("U1", "AAPL (OPT 20261218 @150 C USD)", "OPT", "-1"),
            position("U1", "7203 (STK)", "STK", "2"),
            position("U1", "265598", "STK", "3"));
  }
}
