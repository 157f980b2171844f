package io.understudy.node.metrics;

import static io.understudy.node.testing.ClusterScript.A;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.positions.Explanation;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.Phase;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PositionGaugesTest {
  @ParameterizedTest
  @CsvSource({"SERVING, 0, 3", "NEEDS_OPERATOR, 3, 0"})
  void aDifferenceCountsAsDriftWhileOrdersPass(Phase phase, double shutting, double drift) {
    ReconciliationReport report =
        new ReconciliationReport(
            9,
            3,
            ImmutableList.of(),
            0,
            -1,
            false,
            Optional.empty(),
            new Explanation(2, 0, 0, ImmutableList.of(), ""),
            Optional.of(
                new ReconciliationReport.Basis(
                    Instant.ofEpochSecond(1_000),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty())));
    try (BusyNode node = new BusyNode()) {
      node.cluster().cell(A, phase, 7).reconciled(A, report);
      node.publish();

      assertThat(value(node, "understudy_discrepancies")).isEqualTo(shutting);
      assertThat(value(node, "understudy_positions_drift")).isEqualTo(drift);
      assertThat(value(node, "understudy_positions_explained")).isEqualTo(2);
      assertThat(value(node, "understudy_positions_compared_timestamp_seconds")).isEqualTo(1_000);
    }
  }

  @Test
  void theFirstHoldingsThatDifferAreNamedOnOneLineWithoutTheirAccount() {
    try (BusyNode node = new BusyNode()) {
      assertThat(node.scrape(ScrapeFormat.TEXT)).doesNotContain("understudy_positions_differ");
      node.findsDifferences();

      assertThat(node.scrape(ScrapeFormat.TEXT))
          .contains("message=\"8314 (AAPL), 8314, 8314 (a\\\" <b>)\"} 1.0")
          .doesNotContain("7654321");
    }
  }

  @Test
  void aSourceThatFailsIsCounted() {
    try (BusyNode node = new BusyNode()) {
      assertThat(value(node, "understudy_inputs_unusable")).isZero();
      node.cluster().unusableInput("gateways.live.positions: the database is not reachable");
      node.publish();

      assertThat(value(node, "understudy_inputs_unusable")).isOne();
    }
  }

  private static double value(BusyNode node, String name) {
    String line =
        node.scrape(ScrapeFormat.TEXT)
            .lines()
            .filter(one -> one.startsWith(name + "{"))
            .findFirst()
            .orElseThrow();
    return Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
  }
}
