package io.understudy.node.driver.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.spi.PositionsReading;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An optional value is read or noted, never dropped in silence. */
final class OptionalValuesTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "OPT, expiry, 20261218, 20261218, ''",
    "'', expiry, 20261218, 20261218, ''",
    "OPT, Expiry, 12/18/2026, '', ignored an expiry",
    "OPT, expiry, 18.12.2026, '', ignored an expiry",
    "OPT, expiry, 20260231, '', ignored an expiry",
    "OPT, expirey, 20261218, '', if it means expiry",
    "OPT, expiry, 0, '', ''",
    "STK, expiry, GTC, '', ''",
    "STK, Last Execution, a.1.01, a.1.01, ''",
    "STK, execId, a.1.01, '', if it means last_execution",
    "STK, last_excution, a.1.01, '', if it means last_execution",
    "STK, strategy, a.1.01, '', ''"
  })
  void besideAConid(String kind, String column, String value, String read, String note)
      throws Exception {
    for (String names :
        List.of(
            "account,instrument,instrument_class,quantity",
            "ClientAccountID,Conid,AssetClass,Quantity")) {
      PositionsReading books =
          new PositionFile(directory.resolve("books"))
              .holds("%s,%s\nU1,7,%s,-1,%s\n".formatted(names, column, kind, value))
              .read();

      assertThat(
              books.positions().getFirst().description().expiry()
                  + books.lastExecution().orElse(""))
          .isEqualTo(read);
      assertThat(books.remarks())
          .hasSize(note.isEmpty() ? 0 : 1)
          .allMatch(remark -> remark.contains(note));
    }
  }
}
