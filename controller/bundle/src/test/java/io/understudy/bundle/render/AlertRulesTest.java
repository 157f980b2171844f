package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.bundle.cluster.Alerts;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.render.RuleFile.Alert;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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

  /** One run for each file, so that the limit of a run holds on a busy machine too. */
  @ParameterizedTest
  @MethodSource("testFiles")
  @SystemTier
  void promtoolSeesEachAlertFireWhenItShould(Path file) throws IOException {
    Tool.assumeInstalled("promtool", "prometheus");
    // The expected annotations leave out what depends on the node.
    Files.writeString(
        root.resolve("understudy.rules.yml"),
        Rendered.file(Rendered.bundle(Clusters.ALPHA), PrometheusConf.RULES)
            .replaceAll("(?m)^ +page_url: .*\n", "")
            .replaceAll("runbook_url: '.*(runbooks/alerts/\\w+)\\.html'", "runbook_url: $1.md"));
    Tool.Ended ended = Tool.testRules(Files.copy(file, root.resolve(file.getFileName())));
    assertThat(ended.status()).as(ended.output()).isZero();
  }

  @Test
  @SystemTier
  void anAlertLinksToThisNodesPageUnlessItsDaemonIsDown() throws IOException {
    String test =
        """
        - interval: 1m
          input_series: [{series: 'up{cluster="main", job="understudy", node="%1$s"}', values: 0x2}]
          alert_rule_test:
            - alertname: NodeDown
              eval_time: 1m
              exp_alerts:
                - exp_labels: {cluster: main, node: %1$s, severity: critical}
                  exp_annotations:
                    runbook_url: https://%2$s:7481/runbooks/alerts/NodeDown.html
                    page_url: https://%2$s:7481/
        """;
    passes(
        Clusters.MAIN, test.formatted("beta", "10.77.0.1") + test.formatted("alpha", "10.77.0.2"));
  }

  @Test
  @SystemTier
  void theClusterFileChangesTheLimits() throws IOException {
    passes(
        withLimits(3, "2.50", "20"),
        """
        - interval: 15m
          input_series:
            - {series: 'strategy_drawdown_pct{cluster="main", gateway="live", account="1"}', values: 2 12 20}
          promql_expr_test:
            - {expr: 'count by (limit) (ALERTS)', eval_time: 0m}
            - {expr: 'count by (limit) (ALERTS)', eval_time: 15m, exp_samples: [{labels: '{limit="2.5"}', value: 1}]}
            - {expr: 'count(ALERTS{limit=~"2.5|20"})', eval_time: 30m, exp_samples: [{labels: '{}', value: 2}]}
        # The last order comes on Friday at 12:00, so the third day ends on Monday.
        - interval: 15m
          input_series:
            - {series: 'ib_orders_submitted_total{cluster="main", gateway="live"}', values: 0x143 1x400}
          promql_expr_test:
            - {expr: 'count(understudy:without_orders)', eval_time: 107h}
            - {expr: 'count(understudy:without_orders)', eval_time: 109h, exp_samples: [{labels: '{}', value: 1}]}
            - {expr: 'count(ALERTS{alertname="NoOrders"})', eval_time: 121h, exp_samples: [{labels: '{}', value: 1}]}
        """);
    assertThat(rules(withLimits(3, "5")))
        .contains("for 3 days\n", "This ends after 4 days without", "orders_submitted_total[4d]");
  }

  @Test
  @SystemTier
  void theClusterFileTurnsDrawdownAndNoOrdersOff() throws IOException {
    String test =
        """
        - interval: 15m
          input_series:
            - {series: 'strategy_drawdown_pct{cluster="main", gateway="live", account="1"}', values: 50x104}
            - {series: 'ib_orders_submitted_total{cluster="main", gateway="live"}', values: 1x104}
          promql_expr_test:
            - {expr: 'count by (alertname) (ALERTS)', eval_time: 26h, exp_samples: [{labels: '{alertname="%s"}', value: 1}]}
        """;
    passes(withLimits(0, "5"), test.formatted("Drawdown"));
    passes(withLimits(1), test.formatted("NoOrders"));
  }

  private static ClusterFile withLimits(int days, String... percent) {
    Alerts all = Clusters.EVERY_CHANNEL;
    return Clusters.with(
        new Alerts(
            all.telegram(),
            all.email(),
            all.webhook(),
            all.receiver(),
            all.heartbeat(),
            all.ports(),
            new Alerts.Limits(
                Stream.of(percent).map(BigDecimal::new).collect(ImmutableList.toImmutableList()),
                days)));
  }

  private static String rules(ClusterFile cluster) {
    return Rendered.file(
        Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA), PrometheusConf.RULES);
  }

  /** Of the annotations, the rules keep only their links. They run at the tests' interval. */
  private void passes(ClusterFile cluster, String tests) throws IOException {
    Tool.assumeInstalled("promtool", "prometheus");
    Map<String, Object> rules = RuleFile.yaml(rules(cluster));
    RuleFile.list(rules, "groups").stream()
        .flatMap(group -> RuleFile.list(group, "rules").stream())
        .filter(rule -> rule.containsKey("annotations"))
        .forEach(rule ->
            RuleFile.map(rule, "annotations").keySet().removeIf(key -> !key.endsWith("_url")));
    new JsonMapper().writeValue(root.resolve("rules.yml").toFile(), rules);
    String interval = tests.lines().findFirst().orElseThrow().replace("- ", "evaluation_");
    Tool.Ended ended =
        Tool.testRules(
            Files.writeString(
                root.resolve("test.yml"),
                "rule_files: [rules.yml]\n%s\ntests:\n%s".formatted(interval, tests)));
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
              .isEqualTo(
                  alert.annotations().get("page_url")
                      + "runbooks/alerts/"
                      + alert.name()
                      + ".html");
          assertThat(alert.annotations().get("page_url")).contains("https://10.77.0.1:7481/");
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
        if (test.containsKey("alert_rule_test")) {
          tests.add(RuleFile.list(test, "alert_rule_test").stream().map(Evaluation::of).toList());
        }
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
