package io.understudy.node.driver.file;

import static io.understudy.node.driver.file.PositionFile.position;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.config.PositionsConfig.SymbolColumns;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TablePositionsTest {
  private static final String HEADER = "account,instrument,instrument_class,quantity\n";
  private static final String WITH_SIDE =
      "account,instrument,instrument_class,quantity,side\nU1,1,STK,%s,%s\n";
  private static final Columns SIDE_NAMED =
      new Columns(
          "account",
          "instrument",
          "instrument_class",
          "quantity",
          Optional.of("side"),
          SymbolColumns.USUAL);

  @TempDir private Path directory;
  private PositionFile file;

  @BeforeEach
  void name() {
    file = new PositionFile(directory.resolve("positions.csv"));
  }

  @Test
  void columnsAreFoundByTheirNamesInAnyOrder() throws Exception {
    String text =
        """
        \uFEFFquantity,account,note,instrument,instrument_class\r
        1.5,U1,"a, ""quoted""
        note",265598,STK\r

         -3 , U1 ,,"272093", OPT\
        """;

    assertThat(file.holds(text).read().positions())
        .containsExactly(
            position("U1", "265598", "STK", "1.5"), position("U1", "272093", "OPT", "-3"));
  }

  @Test
  void otherColumnsCanBeNamed() throws Exception {
    String text = ",acc,conId,type,qty\n0,U1,265598.0,STK,2.0\n";

    assertThat(file.holds(text).read(new Columns("acc", "conId", "type", "qty")).positions())
        .containsExactly(position("U1", "265598", "STK", "2"));
  }

  /** All of them say the same. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "account,instrument,instrument_class,quantity\rU1,265598,STK,-25.5\r",
        "account,instrument,instrument_class,quantity\r\n,,,\r\nU1,265598,STK,-25.5\r\n,,,\r\n",
        "account;instrument;instrument_class;quantity\nU1;265598;STK;-25,5\n",
        "account;instrument;instrument_class;quantity\nU1;265598;STK;-25.5\n",
        "account\tinstrument\tinstrument_class\tquantity\nU1\t265598\tSTK\t-25.5\n",
        "account, instrument, instrument_class, quantity\nU1, \"265598\" , \"STK\",-25.5\n",
        "Account ,Instrument,INSTRUMENT_CLASS,quantity,\nU1,265598,STK,-25.5,\n",
        "account,instrument,instrument_class,quantity\nU1,265598,STK,-25.5,,\n",
        "account,instrument,instrument_class,side,quantity\nU1,265598,STK,Short,25.5\n",
        "account,instrument,instrument_class,Side,quantity\nU1,265598,STK,short,-25.5\n",
        "account,instrument,instrument_class,quantity\n\u00A0U1,265598,STK,-25.5\u00A0\n"
      })
  void peopleAndSpreadsheetsWriteTheSameInManyWays(String text) throws Exception {
    assertThat(file.holds(text).read().positions())
        .containsExactly(position("U1", "265598", "STK", "-25.5"));
    assertThat(file.holds("\uFEFF" + text, StandardCharsets.UTF_16LE).read().positions())
        .containsExactly(position("U1", "265598", "STK", "-25.5"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          U1,AAPL,STK,100      | 'AAPL' is not a valid conid (expected: IBKR's number of the contract, like 265598; or none, and a symbol under 'symbol')
          U1,265.000,STK,100   | '265.000' is not a valid conid
          U1,4.95513E+08,STK,1 | '4.95513E+08' is not a valid conid
          U1,="756733",STK,1   | '="756733"' is not a valid conid
          U1,"Stock(conId=265598, symbol='AAPL')","Stock(conId=265598, symbol='AAPL', exchange='X')",1 | is not a valid conid
          U1,,STK,100          | no conid
          ,1,STK,100           | no account
          Total,266693,,1200   | 'Total' is not a valid account
          U 1,1,STK,100        | 'U 1' is not a valid account (expected: one like U1234567)
          U1,1,STK,"1,200"     | '1,200' is not a valid quantity (expected: a number like 100 or -2.5, without thousands
          U1,1,STK,            | no quantity
          U1,1,STK,(25)        | '(25)' is not a valid quantity
          U1,1,STK,1E+2147483648 | '1E+2147483648' is not a valid quantity
          U1,1,STK             | 3 fields (expected: 4)
          U1,1,STK,1,2         | 5 fields (expected: 4)
          U1,1,STK,"1          | a quoted field does not end, or text follows it
          U1,1,STK,"1"2        | a quoted field does not end, or text follows it
          """)
  void mistakesAreNamedWithLineValueAndRemedy(String row, String message) throws Exception {
    assertThat(file.holds(HEADER + "U1,1,STK,1\n\n" + row + "\n").refusal())
        .startsWith(", line 4: ")
        .contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Short  | -100 | -100 | -100
          LONG   | 100  | 100  | 100
          Short  | 100  | -100 | -100
          SELL   | 100  | 100  | -100
          Buy    | -100 | -100 | -100
          L      | 100  | 100  | 100
          S      | 2    | 2    | -2
          S      | -2   | -2   | -2
          CLOSED | 0    | 0    | 0
          """)
  void aSideGivesTheSignIfItSaysLongOrShortOrIsNamed(
      String side, String quantity, String unnamed, String named) throws Exception {
    file.holds(WITH_SIDE.formatted(quantity, side));

    assertThat(file.read().positions()).containsExactly(position("U1", "1", "STK", unnamed));
    assertThat(file.read(SIDE_NAMED).positions())
        .containsExactly(position("U1", "1", "STK", named));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"side,side | BUY,SELL", "ClientAccountID | U1"})
  void furtherColumnsWithKnownNamesDoNotRefuseAFile(String names, String values) throws Exception {
    file.holds("%s,%s\nU1,1,STK,100,%s\n".formatted(HEADER.strip(), names, values));

    assertThat(file.read().positions()).containsExactly(position("U1", "1", "STK", "100"));
  }

  @Test
  void anIgnoredSideIsMentionedOnce() throws Exception {
    file.holds(WITH_SIDE.formatted("100", "SELL") + "U1,2,OPT,1,CALL\n");

    assertThat(file.read().remarks()).singleElement().asString().contains("positions.columns.side");
  }

  @ParameterizedTest
  @CsvSource({
    "5.551115123125783e-17, 0.00000000000000005551",
    "5e-324, 0",
    "1e-999999999, 0",
    "0.1000000000000000055511151231257827021181583404541015625, 0.10000000000000000555",
    "1.5E+3, 1500"
  })
  void surplusDecimalsAreRounded(String written, String meant) throws Exception {
    assertThat(file.holds(HEADER + "U1,1,STK," + written + "\n").read().positions())
        .containsExactly(position("U1", "1", "STK", meant));
  }

  @Test
  void aSideThatIsNoneIsRefused() throws Exception {
    assertThat(file.holds(WITH_SIDE.formatted("100", "CALL")).refusal(SIDE_NAMED))
        .startsWith(", line 2: 'CALL' is not a valid side (expected: Long or Short, L or S");
    assertThat(file.holds(HEADER).refusal(SIDE_NAMED)).startsWith(", line 1: no column 'side'");
    assertThat(file.holds(WITH_SIDE.formatted("-100", "Long")).refusal())
        .startsWith(", line 2: '-100' is negative, but its side is Long");
  }

  @Test
  void numbersThatMayHaveThousandsAreRefused() throws Exception {
    String text = "account;instrument;instrument_class;quantity\nU1;1;STK;%s\n";

    assertThat(file.holds(text.formatted("1.200")).refusal())
        .startsWith(", line 2: '1.200' has a separator that could mark decimals or thousands");
    assertThat(file.holds(text.formatted("-1,200")).refusal()).contains("'-1,200' has a separator");
    assertThat(file.holds(text.formatted("0,125")).read().positions())
        .containsExactly(position("U1", "1", "STK", "0.125"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          account,instrument,quantity                                    | no column 'instrument_class' (found: account, instrument, quantity; positions.columns says which one to use)
          account,account,instrument,instrument_class,quantity           | two columns 'account'
          Account,ACCOUNT,instrument,instrument_class,quantity           | two columns 'account'
          Financial Instrument,Position,Last                             | no column with conids or symbols (found: Financial Instrument, Position, Last; name it in positions.columns, or use a Flex query with ClientAccountID, Conid, AssetClass, Quantity)
          Statement,Header,Field Name,Field Value                        | or use a Flex query with ClientAccountID
          ,account,conId,secType,position                                | no column 'instrument' (found: , account, conId, secType, position; positions.columns says which one to use)
          """)
  void aHeaderWithoutTheColumnsSaysWhatToDo(String header, String message) throws Exception {
    assertThat(file.holds(header + "\n").refusal()).startsWith(", line 1: ").contains(message);
  }

  @Test
  void whatTerminalsObeyIsNotRepeated() throws Exception {
    assertThat(file.holds("conid\u001b[2J,account\n").refusal()).contains("(found: conid?[2J, ");
  }

  @Test
  void aLongFirstLineIsCutAndTheRemedyStays() throws Exception {
    assertThat(file.holds("a,".repeat(50_000) + "\n").refusal())
        .contains("name it in positions.columns, or use a Flex query");
  }

  @Test
  void moreRowsThanMemoryHoldsAreRefused() throws Exception {
    String rows = "U1,1,STK,1\n".repeat(PositionCollector.ROWS_MAX + 1);

    assertThat(file.holds(HEADER + rows).refusal()).contains("more than 100000 positions");
  }

  @Test
  @Timeout(20)
  void aNumberOfMillionsOfDigitsIsNotParsed() throws Exception {
    assertThat(file.holds(HEADER + "U1,1,STK," + "1".repeat(100_000)).refusal())
        .startsWith(", line 2: '1111");
    assertThat(file.holds(HEADER + "U1,1,STK," + "1".repeat(7_000_000)).refusal())
        .startsWith(", line 2: ")
        .contains("the row is longer than 128 KiB");
  }
}
