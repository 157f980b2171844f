package io.understudy.node.driver.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RestOrderTermsTest {
  private static final String ORDER =
      "{'conid': 8, 'side': 'BUY', 'quantity': 10, 'orderType': 'LMT', 'price': 1.5, 'tif': 'DAY'}";

  /** In the form of IBKR's recorded list. */
  private static final String ROW =
      """
      {'conid': 8, 'conidex': '8', 'side': 'BUY', 'totalSize': 10.0, 'orderType': 'Limit',
       'price': '1.50', 'timeInForce': 'CLOSE'}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {}                                          | {}
          {'conid': null, 'conidex': '8@ARCA'}        | {}
          {'orderType': 'MKT'}                        | {'orderType': 'Market', 'price': ''}
          {'orderType': 'STP'}                        | {'orderType': 'Stop'}
          {'orderType': 'STP'}                        | {'orderType': 'Stop', 'price': '', 'stop_price': '1.5', 'auxPrice': '1.50'}
          {'orderType': 'STOP_LIMIT', 'auxPrice': 2}  | {'orderType': 'Stop Limit', 'auxPrice': '2.00'}
          {'quantity': null, 'cashQty': 15}           | {'totalCashSize': 15.0}
          {'tif': 'GTC'}                              | {'timeInForce': 'GTC'}
          """)
  void aRequestAgreesWithItsRowInTheList(String request, String row) {
    assertThat(requested(request).agreeWith(listed(row))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'conid': 9}",
        "{'conidex': '8;;;1/1,2/-1'}",
        "{'side': 'SELL'}",
        "{'quantity': 7}",
        "{'quantity': null, 'cashQty': 10}",
        "{'orderType': 'STP'}",
        "{'orderType': 'MKT'}",
        "{'price': 1.51}",
        "{'price': 1e999999999}",
        "{'auxPrice': 2}",
        "{'tif': 'GTC'}"
      })
  void otherTermsAgreeWithNeitherTheRowNorTheRequest(String change) {
    assertThat(requested(change).agreeWith(listed("{}"))).isFalse();
    assertThat(requested(change).agreeWith(requested("{}"))).isFalse();
  }

  @Test
  void aRequestMayOrderItsFieldsAndWriteItsNumbersOtherwise() {
    String again =
        "{'tif': 'DAY', 'price': 1.50, 'orderType': 'LMT', 'quantity': 10.0, 'side': 'BUY',"
            + " 'conid': 8, 'auxPrice': null}";

    assertThat(RestOrderTerms.ofRequest(json(again), List.of()).agreeWith(requested("{}")))
        .isTrue();
  }

  @Test
  void aFieldThatTheListLacksStillCountsAfterTheListWasRead() {
    RestOrderTerms known = requested("{}").updatedBy(listed("{}"));

    assertThat(known.agreeWith(requested("{'outsideRTH': true}"))).isFalse();
  }

  private static RestOrderTerms requested(String change) {
    return RestOrderTerms.ofRequest(json(ORDER).setAll(json(change)), List.of());
  }

  private static RestOrderTerms listed(String change) {
    JsonNode row = json(ROW).setAll(json(change));
    return RestOrderTerms.ofRow(row);
  }

  private static ObjectNode json(String text) {
    return (ObjectNode) ScriptedIbkr.answer(200, text).json();
  }
}
