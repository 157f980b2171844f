package io.understudy.node.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.config.PositionsConfig.CsvFile;
import io.understudy.node.config.PositionsConfig.Unchecked;
import io.understudy.node.core.model.GatewayId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code understudyd config} says of the files in which engines say what they hold. */
final class PositionSourcesTest {
  private static final GatewayId LIVE = new GatewayId("live");

  @TempDir private Path directory;

  private Optional<InputCheck.Finding> check(String name) {
    return PositionSources.check(LIVE, new CsvFile(directory.resolve(name), Columns.DEFAULT));
  }

  @Test
  void aMistakeInTheFileIsNamed() throws Exception {
    Path file = directory.resolve("p.csv");
    Files.writeString(file, "account,instrument,instrument_class,quantity\nU1,AAPL,STK,1\n");

    assertThat(check("p.csv"))
        .get()
        .satisfies(finding -> {
          assertThat(finding.awaited()).isFalse();
          assertThat(finding.input().sentence())
              .startsWith(
                  "gateways.live.positions.path: "
                      + file
                      + ", line 2: 'AAPL' is not a valid"
                      + " conid");
        });
  }

  @Test
  void aFileThatTheEngineHasNotWrittenYetIsNoMistake() {
    assertThat(check("none.csv")).get().matches(InputCheck.Finding::awaited);
    assertThat(PositionSources.check(LIVE, new Unchecked())).isEmpty();
  }
}
