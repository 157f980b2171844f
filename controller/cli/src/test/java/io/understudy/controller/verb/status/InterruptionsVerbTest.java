package io.understudy.controller.verb.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.Interruption;
import io.understudy.v1.InterruptionReport;
import io.understudy.v1.InterruptionTotal;
import io.understudy.v1.ListInterruptionsRequest;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InterruptionsVerbTest {
  private Harness harness;
  private FakeControlPlane node;

  @BeforeEach
  void start(@TempDir Path folder) {
    harness = new Harness(folder);
    node = harness.node("127.0.0.1:7101", Clusters.twoGateways());
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  @Test
  void theListIsFollowedByTotalsAndAShareThatIsNeverRoundedUp() {
    node.interruptions.add(
        InterruptionReport.newBuilder()
            .setGateway("live")
            .setFrom(Clusters.at(Clusters.NOW.minusSeconds(86_400)))
            .setTo(Clusters.at(Clusters.NOW))
            .setShareWithOrders(0.9999999)
            .addInterruptions(
                Interruption.newBuilder()
                    .setFrom(Clusters.at(Clusters.NOW.minusSeconds(65)))
                    .setTo(Clusters.at(Clusters.NOW.minusSeconds(5)))
                    .setLost(Durations.fromSeconds(60))
                    .setKind("fault")
                    .setCause("LeaderLost")
                    .setCount(1)
                    .setLogins(1)
                    .setSentence("the leader a died\n"))
            .addTotals(InterruptionTotal.newBuilder().setKind("planned"))
            .addTotals(
                InterruptionTotal.newBuilder()
                    .setKind("fault")
                    .setCount(1)
                    .setLogins(1)
                    .setLost(Durations.fromSeconds(60)))
            .build());
    node.interruptions.add(InterruptionReport.newBuilder().setGateway("paper").build());

    assertThat(harness.run("interruptions").out())
        .isEqualTo(
            """
            live: 1 fault (60 s)

            FROM                  TO                    LOST  KIND   CAUSE       LOGINS  WHAT
            2026-11-20T11:59:00Z  2026-11-20T12:00:00Z   60s  fault  LeaderLost       1  the leader a died\\n

            KIND   COUNT  LOST  LOGINS
            fault      1   60s       1

            live: orders could pass 99.999 % of the 24 h 0 min from 2026-11-19 12:00:05 to 2026-11-20 12:00:05

            paper: nothing is recorded in that period; the record begins when orders can first pass
            """);
    assertThat(harness.run("interruptions", "-o", "json").out())
        .contains("\"shareWithOrders\": 0.9999999", "\"lost\": \"60s\"");
  }

  @Test
  void aQuarterLeadsWithItsFaultsAndFoldsItsRoutine() {
    InterruptionReport.Builder quarter = calmQuarter();
    quarter.addInterruptions(0, entry(2150, 30, "operator", "Halted"));
    quarter.addInterruptions(entry(5, 9000, "ibkr", "Maintenance"));
    quarter.addInterruptions(entry(2, 20, "unknown", "Unseen"));
    quarter.addInterruptions(entry(1, 62, "fault", "Several").setCount(3));
    node.interruptions.add(quarter.build());

    assertThat(harness.run("interruptions", "--since", "90d").out())
        .startsWith("live: 3 faults (62 s), and 20 s of unknown time\n")
        .containsSubsequence(" Several ", " Unseen ", " Halted ", "2h30min  ibkr ")
        .containsOnlyOnce("Maintenance")
        .doesNotContain("Restart")
        .contains("live: 89 routine resets of IBKR (29 min) and 89 short restarts");
    String all = harness.run("interruptions", "--since", "90d", "--all").out();
    assertThat(all).containsSubsequence(" Halted ", " Restart ", " Unseen ", " Several ");
    assertThat(all.lines().filter(line -> line.startsWith("2026-"))).hasSize(182);
    assertThat(
            harness
                .run("interruptions", "-o", "json")
                .out()
                .lines()
                .filter(line -> line.contains("\"cause\"")))
        .hasSize(182);
  }

  @Test
  void aCalmQuarterHasFourLines() {
    node.interruptions.add(calmQuarter().build());

    assertThat(harness.run("interruptions", "--since", "90d").out())
        .isEqualTo(
            """
            live: no fault
            live: 89 routine resets of IBKR (29 min) and 89 short restarts of the gateway (51 min); --all lists each
            live: orders could pass 99.937 % of the 90 d 0 h from 2026-08-22 12:00:05 to 2026-11-20 12:00:05
            live: outside IBKR's routine resets, they could pass 99.959 % of the time
            """);
  }

  private static InterruptionReport.Builder calmQuarter() {
    InterruptionReport.Builder report =
        InterruptionReport.newBuilder()
            .setGateway("live")
            .setFrom(Clusters.at(Clusters.NOW.minus(Duration.ofDays(90))))
            .setTo(Clusters.at(Clusters.NOW))
            .setShareWithOrders(0.99937)
            .setShareOutsideResets(0.999599);
    for (int days = 89; days > 0; days--) {
      report.addInterruptions(entry(24 * days + 1, 35, "planned", "Restart").setRoutine(true));
      report.addInterruptions(entry(24 * days, 20, "ibkr", "Maintenance").setRoutine(true));
    }
    return report;
  }

  private static Interruption.Builder entry(int hoursAgo, int seconds, String kind, String cause) {
    Instant from = Clusters.NOW.minus(Duration.ofHours(hoursAgo));
    return Interruption.newBuilder()
        .setFrom(Clusters.at(from))
        .setTo(Clusters.at(from.plusSeconds(seconds)))
        .setLost(Durations.fromSeconds(seconds))
        .setKind(kind)
        .setCause(cause)
        .setCount(1);
  }

  @ParameterizedTest
  @CsvSource({
    "60d, 2026-09-21T12:00:05Z",
    "2w, 2026-11-06T12:00:05Z",
    "yesterday, 2026-11-19T00:00:00Z",
    "90m, 2026-11-20T10:30:05Z",
    "2026-11-19 12:00:05, 2026-11-19T12:00:05Z",
    "00:00, 2026-11-20T00:00:00Z",
    "12:01, 2026-11-19T12:01:00Z",
    "2026-11-02, 2026-11-02T00:00:00Z",
    "2026-11-02T09:30-05:00, 2026-11-02T14:30:00Z"
  })
  void thePeriodBeginsSomeTimeAgoOrAtADate(String since, String expected) throws ParseException {
    assertThat(harness.run("interruptions", "-g", "paper", "--since", since).exitCode()).isZero();
    assertThat(node.requests)
        .contains(
            ListInterruptionsRequest.newBuilder()
                .setGateway("paper")
                .setSince(Timestamps.parse(expected))
                .build());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--since=week", "--since=2026-02-30", "--until=+999999999-01-01", "--until=8d"})
  void aWrongPeriodIsRefused(String option) {
    Harness.Run run = harness.run("interruptions", option);
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains(option.replace('=', ' '));
  }

  @ParameterizedTest
  @CsvSource({
    "interruptions --since VALUE -o json, is not a time: write 60d",
    "interruptions --until=VALUE, is not a time: write 60d",
    "interruptions -gVALUE, paper",
    "interruptions VALUE, --help",
    "halt --timeout VALUE, expected: a time such as"
  })
  void anErrorRepeatsOnlyTheBeginningOfAHugeValue(String command, String advice) {
    String value = "a line of a 𠮷 file\n".repeat(2500);
    Harness.Run run =
        harness.run(
            Stream.of(command.split(" ", -1))
                .map(word -> word.replace("VALUE", value))
                .toArray(String[]::new));

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err().length() + run.out().length()).isLessThan(1000);
    assertThat(run.err()).contains("a line of a 𠮷 file", "...", advice);
  }
}
