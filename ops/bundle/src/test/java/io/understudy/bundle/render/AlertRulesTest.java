package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.bundle.render.RuleFile.Alert;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every alert fires when it should, and not otherwise; promtool says so. */
class AlertRulesTest {
  private static final Path TESTS =
      Path.of("src", "test", "resources", "io", "understudy", "bundle", "rules");

  @TempDir private Path root;

  /** A moment of one of promtool's tests at which one alert is looked for. */
  private record Evaluation(String alert, Duration at, ImmutableSet<String> severities) {
    static Evaluation of(Map<String, Object> check) {
      return new Evaluation(
          RuleFile.text(check, "alertname"),
          RuleFile.duration(RuleFile.text(check, "eval_time")),
          check.containsKey("exp_alerts")
              ? RuleFile.list(check, "exp_alerts").stream()
                  .map(alert -> RuleFile.text(RuleFile.map(alert, "exp_labels"), "severity"))
                  .collect(ImmutableSet.toImmutableSet())
              : ImmutableSet.of());
    }
  }

  @Test
  @SystemTier
  void promtoolSeesEachAlertFireWhenItShould() throws IOException {
    Tool.assumeInstalled("promtool", "prometheus");
    // The expected annotations leave out the one that depends on the node.
    Files.writeString(
        root.resolve("understudy.rules.yml"),
        Rendered.file(Rendered.bundle(Clusters.ALPHA), PrometheusConf.RULES)
            .replaceAll("(?m)^ +page_url: .*\n", ""));
    ImmutableList.Builder<String> command = ImmutableList.builder();
    // By default, Go spends a fifth of the time on collecting a small heap.
    // If promtool is killed, it leaves its storage in the temporary folder.
    command.add("env", "GOGC=800", "TMPDIR=" + root, "promtool", "test", "rules");
    for (Path file : testFiles()) {
      command.add(Files.copy(file, root.resolve(file.getFileName())).toString());
    }
    Tool.Ended ended = Tool.run(command.build());
    assertThat(ended.status()).as(ended.output()).isZero();
  }

  @Test
  void eachSeverityOfEachAlertIsSeenToFireNotToFireAndToEnd() throws IOException {
    List<List<Evaluation>> tests = tests();
    for (Alert alert : RuleFile.alerts()) {
      Predicate<Evaluation> ofAlert = check -> check.alert().equals(alert.name());
      Predicate<Evaluation> fires = check -> check.severities().contains(alert.severity());
      assertThat(tests)
          .as(alert.name() + ", " + alert.severity())
          .anySatisfy(checks -> {
            List<Evaluation> own = checks.stream().filter(ofAlert).toList();
            assertThat(own).anyMatch(fires);
            Duration first = own.stream().filter(fires).findFirst().orElseThrow().at();
            assertThat(own).anyMatch(fires.negate().and(check -> check.at().compareTo(first) < 0));
            assertThat(own).anyMatch(fires.negate().and(check -> check.at().compareTo(first) > 0));
          });
    }
  }

  @Test
  void everyAlertSaysWhatAndWhereAndLinksItsRunbook() {
    assertThat(RuleFile.alerts())
        .isNotEmpty()
        .allSatisfy(alert -> {
          assertThat(alert.severity()).isIn("critical", "warning", "info", "none");
          assertThat(alert.annotations().get("summary")).contains("{{ $labels.cluster }}");
          assertThat(alert.annotations().get("description")).isNotBlank();
          assertThat(alert.annotations().get("runbook_url"))
              .isEqualTo("runbooks/alerts/" + alert.name() + ".md");
          assertThat(alert.annotations().get("page_url")).isEqualTo("https://10.77.0.1:7481/");
          if (!alert.severity().equals("none")) {
            assertThat(alert.annotations().get("now")).contains("understudy_verdict_message");
          }
        });
  }

  private static List<List<Evaluation>> tests() throws IOException {
    ImmutableList.Builder<List<Evaluation>> tests = ImmutableList.builder();
    for (Path file : testFiles()) {
      for (Map<String, Object> test :
          RuleFile.list(RuleFile.yaml(Files.readString(file)), "tests")) {
        tests.add(RuleFile.list(test, "alert_rule_test").stream().map(Evaluation::of).toList());
      }
    }
    return tests.build();
  }

  private static List<Path> testFiles() throws IOException {
    try (Stream<Path> files = Files.list(TESTS)) {
      return files.sorted().toList();
    }
  }
}
