package io.understudy.node.driver.file;

import static io.understudy.node.driver.file.PositionFile.position;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.spi.PositionsReading;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JsonPositionsTest {
  @TempDir private Path directory;
  private PositionFile file;

  @BeforeEach
  void name() {
    file = new PositionFile(directory.resolve("positions.json"));
  }

  @Test
  void anArrayIsRead() throws Exception {
    PositionsReading reading =
        file.holds(
                """
                [{"account": "U1", "instrument": 265598, "class": "stk", "quantity": 0.1},
                 {"account": "U2", "instrument": "12087792", "class": "CASH", "quantity": "-12.50"}]
                """)
            .read();

    assertThat(reading.positions())
        .containsExactly(
            position("U1", "265598", "STK", "0.1"), position("U2", "12087792", "CASH", "-12.5"));
    assertThat(reading.openOrders()).isEmpty();
  }

  @Test
  void numbersAreReadByTheirValue() throws Exception {
    PositionsReading reading =
        file.holds(
                """
                {"openOrders": 10.0, "positions": [
                 {"account": "U1", "instrument": 756730.0, "class": "STK", "quantity": 300.0},
                 {"account": "U1", "instrument": 2.65e5, "class": "STK", "quantity": -5.55e-27}]}
                """)
            .read();

    assertThat(reading.positions())
        .containsExactly(
            position("U1", "756730", "STK", "300"), position("U1", "265000", "STK", "0"));
    assertThat(reading.openOrders()).hasValue(10);
  }

  @Test
  void anObjectMaySayHowManyOrdersAreOpen() throws Exception {
    assertThat(file.holds("{\"positions\": [], \"openOrders\": 4}").read().openOrders())
        .hasValue(4);
    assertThat(file.holds("{\"openOrders\": 4.0, \"positions\": []}").read().openOrders())
        .hasValue(4);
    assertThat(file.holds("\uFEFF{\"positions\": []}").read().openOrders()).isEmpty();
  }

  @Test
  void anAnswerOfIbkrsPortfolioEndpointIsRead() throws Exception {
    PositionsReading reading =
        file.holds(
                """
                [{"acctId": "U1", "conid": 265598, "contractDesc": "AAPL", "position": 3.0,
                  "mktPrice": 584.6, "exchs": null, "assetClass": "STK", "model": ""},
                 {"acctId": "U1", "conid": 265598, "position": 1.5, "assetClass": "STK", "model": "growth"}]
                """)
            .read();

    assertThat(reading.positions())
        .containsExactly(
            position("U1", "265598", "STK", "3"), position("U1", "265598", "STK", "1.5"));
    assertThat(reading.remarks()).isEmpty();
  }

  @Test
  void aFullPageOfIbkrsMayHaveFollowers() throws Exception {
    StringBuilder page = new StringBuilder();
    for (int conid = 1; conid <= 100; conid++) {
      page.append(page.isEmpty() ? "[" : ",")
          .append(
              "{\"acctId\":\"U1\",\"conid\":%d,\"position\":1,\"assetClass\":\"STK\"}"
                  .formatted(conid));
    }

    assertThat(file.holds(page + "]").read().remarks())
        .containsExactly("IBKR returns 100 positions at a time: add the next pages");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          [                                           | , line 1: not valid JSON: Unexpected end-of-input
          [] []                                       | , line 1: more text after the end
          [{"account":"a","account":"b"}]             | , line 1: not valid JSON: Duplicate field 'account'
          [{"account":NaN}]                           | , line 1: not valid JSON: Non-standard token 'NaN'
          [{"account":"U1","instrument":"1","class":"c","quantity":1},]          | , line 1: not valid JSON: Unexpected character (']'
          {}                                          | , line 1: not a list of positions
          {"positions":[],"openOrders":-1}            | , openOrders: '-1' is not a number of orders (expected: a whole number >= 0)
          {"positions":[],"openOrders":1.5}           | , openOrders: '1.5' is not a number of orders
          {"positions":[],"orders":1}                 | unknown field 'orders' (expected: [...] or {"positions": [...], "openOrders": 3})
          {"positions":{}}                            | , line 1: not a list of positions
          [5]                                         | , line 1, position 1: not an object
          [{"account":"U1","instrument":"1","class":"c"}]                        | , position 1: no quantity
          [{"account":"U1","instrument":"1","class":"c","quantity":1},{}]        | , position 2: no account
          [{"account":"U1","instrument":"1","class":"c","quantity":"x"}]         | , position 1: 'x' is not a valid quantity (expected: a number like
          [{"account":"U1","instrument":"1","class":"c","quantity":1e999999}]    | , position 1: '1E+999999' is not a valid quantity
          [{"account":"U1","instrument":"1","class":"c","quantity":1e99999999999}] | , position 1: a number out of range
          {"openOrders":1e99999999999,"positions":[]}                           | , line 1: a number out of range
          [{"account":"U1","instrument":"1","class":"c","quantity":null}]        | , position 1: quantity is neither text nor a number
          [{"account":" ","instrument":"1","class":"c","quantity":1}]           | , position 1: no account
          [{"account":"U1","instrument":"AAPL","class":"c","quantity":1}]        | , position 1: 'AAPL' is not a valid conid (expected: IBKR's number of the contract, like 265598; or none, and a symbol under 'symbol')
          [{"account":"U1","instrument":"1","class":"c","quantity":1,"sde":1}]   | , position 1: unknown field 'sde'
          [{"conid":1,"position":1,"assetClass":"STK"}]                         | , position 1: no acctId
          """)
  void mistakesNameThePlaceAndTheCause(String text, String message) throws Exception {
    assertThat(file.holds(text).refusal()).contains(message);
  }

  @Test
  void theLineOfAMistakeIsNamed() throws Exception {
    assertThat(file.holds("[\n{\"account\": \"U1\"\n\"instrument\": 1}]").refusal())
        .startsWith(", line 3: not valid JSON: Unexpected character ('\"'");
    assertThat(file.holds("[\n\n5]").refusal()).startsWith(", line 3, position 1: ");
  }

  @Test
  void oneHoldingTwiceInAnAnswerOfIbkrsIsRefused() throws Exception {
    String row = "{\"acctId\":\"U1\",\"conid\":1,\"position\":1,\"assetClass\":\"STK\"}";

    assertThat(file.holds("[" + row + ",\n" + row + "]").refusal())
        .startsWith(", line 2, position 2: 1 of U1 is already position 1");
  }

  @Test
  void aLongNameOfAFieldIsCutAndTheRemedyStays() throws Exception {
    assertThat(file.holds("[{\"" + "a".repeat(50_000) + "\":1}]").refusal())
        .contains("(known: account");
  }
}
