package io.understudy.node.driver.file;

import static io.understudy.node.driver.file.PositionFile.position;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.config.PositionsConfig.Columns;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reports that IBKR makes of Flex queries. */
final class FlexPositionsTest {
  private static final String HEADER =
      "\"ClientAccountID\",\"AssetClass\",\"Conid\",\"ReportDate\",\"Quantity\",\"Side\",\"LevelOfDetail\"\n";
  private static final String XML =
      """
      <FlexQueryResponse queryName="Positions" type="AF">
      <FlexStatements count="1">
      <FlexStatement accountId="U1" fromDate="20261217" toDate="20261217">
      <OpenPositions>
      %s
      </OpenPositions>
      </FlexStatement>
      </FlexStatements>
      </FlexQueryResponse>
      """;

  @TempDir private Path directory;
  private PositionFile file;

  @BeforeEach
  void name() {
    file = new PositionFile(directory.resolve("flex"));
  }

  private static String row(String day, String quantity, String side, String level) {
    return "\"U1\",\"STK\",\"265598\",\"%s\",\"%s\",\"%s\",\"%s\"\n"
        .formatted(day, quantity, side, level);
  }

  @Test
  void lotsDoNotCountBesideTheirSum() throws Exception {
    String text =
        HEADER
            + row("20261217", "-100", "Short", "SUMMARY")
            + row("20261217", "-60", "Short", "LOT")
            + row("20261217", "-40", "Short", "LOT");

    assertThat(file.holds(text).read().positions())
        .containsExactly(position("U1", "265598", "STK", "-100"));
    assertThat(file.read(new Columns("ClientAccountID", "Conid", "AssetClass", "Quantity")))
        .as("with the columns named in the configuration")
        .isEqualTo(file.read());
    assertThat(file.read().remarks()).containsExactly("ignored lots whose total is also listed: 2");
  }

  @Test
  void lotsAloneAddUp() throws Exception {
    String text = HEADER + row("", "60", "Long", "LOT") + row("", "40", "Long", "LOT");

    assertThat(file.holds(text).read().positions())
        .containsExactly(
            position("U1", "265598", "STK", "60"), position("U1", "265598", "STK", "40"));
  }

  @Test
  void linesWithoutALevelAddUpToo() throws Exception {
    file.holds("ClientAccountID,Conid,AssetClass,Quantity\nU1,265598,STK,60\nU1,265598,STK,40\n");

    assertThat(file.read().positions())
        .containsExactly(
            position("U1", "265598", "STK", "60"), position("U1", "265598", "STK", "40"));
    assertThat(file.read().remarks()).singleElement().asString().contains("select LevelOfDetail");
  }

  @Test
  void theHeaderMayStandBeforeEachAccount() throws Exception {
    String text =
        HEADER
            + row("", "1", "", "SUMMARY")
            + HEADER
            + row("", "2", "", "SUMMARY").replace("U1", "U2");

    assertThat(file.holds(text).read().positions())
        .containsExactly(
            position("U1", "265598", "STK", "1"), position("U2", "265598", "STK", "2"));
  }

  @Test
  void whatCannotBeToldApartIsRefused() throws Exception {
    assertThat(
            file.holds(
                    HEADER
                        + row("20261216", "1", "", "SUMMARY")
                        + row("20261217", "1", "", "SUMMARY"))
                .refusal())
        .startsWith(", line 3: positions of 20261217, and others of 20261216 above");
    assertThat(file.holds(HEADER + row("", "1", "", "EXECUTION")).refusal())
        .startsWith(", line 2: 'EXECUTION' is not a level of detail of positions");
  }

  @Test
  void aColumnThatIsMissingIsSelectedInTheQuery() throws Exception {
    assertThat(file.holds("ClientAccountID,Symbol,Quantity\nU1,AAPL,1\n").refusal())
        .isEqualTo(
            ", line 1: no column 'Conid' (found: ClientAccountID, Symbol, Quantity;"
                + " select it in the Flex query)");
  }

  @Test
  void xmlIsRead() throws Exception {
    String positions =
        """
        <OpenPosition accountId="U2" assetCategory="STK" conid="265598" position="100" side="Long" levelOfDetail="SUMMARY"/>
        <OpenPosition accountId="U2" assetCategory="STK" conid="265598" position="100" side="Long" levelOfDetail="LOT"/>
        <OpenPosition assetCategory="FUT" conid="495512563" position="-2" side="Short"/>
        """;

    assertThat(file.holds(XML.formatted(positions)).read().positions())
        .containsExactly(
            position("U2", "265598", "STK", "100"), position("U1", "495512563", "FUT", "-2"));
    assertThat(file.holds(XML.formatted("")).read().positions()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <a><b></a>                                        | , line 1: not valid XML: The element type "b" must be terminated
          <a/>                                              | : holds no open positions (expected: a Flex query with the section Open Positions)
          <r><OpenPositions/><OpenPosition conid="x"/></r>  | , line 1: no account
          <r><ErrorMessage>Token has expired.</ErrorMessage></r> | : an error from IBKR instead of a report: Token has expired.
          <!DOCTYPE r [<!ENTITY e SYSTEM "file:///etc/hostname">]><r><OpenPositions a="&e;"/></r> | not valid XML
          <!DOCTYPE r [<!ENTITY e SYSTEM "file:///etc/hostname">]><r><ErrorMessage>&e;</ErrorMessage></r> | not valid XML
          """)
  void mistakesInXmlAreNamed(String text, String message) throws Exception {
    assertThat(file.holds(text).refusal()).contains(message);
  }
}
