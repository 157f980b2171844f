package io.understudy.bundle.render;

import static io.understudy.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpServer;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An alert holds back what follows from it, unless it is silenced. */
final class InhibitorsTest {
  private static final Bundle BUNDLE =
      Rendered.bundle(Clusters.ALERTING, Materials.STEADY, Clusters.ALPHA);
  private static final JsonMapper JSON = new JsonMapper();

  private static final String LOCKED =
      """
      understudy_coordination_connected 1
      understudy_login_locked{gateway="live"} 1
      understudy_login_locked{gateway="paper"} 1
      ib_connection_up{gateway="live"} 0
      ib_connection_up{gateway="paper"} 0
      """;

  private final List<Process> programs = new ArrayList<>();
  private final Set<String> sent = ConcurrentHashMap.newKeySet();
  private volatile String metrics = LOCKED;
  @TempDir private Path root;

  @AfterEach
  void stop() throws InterruptedException {
    for (Process program : programs) {
      var _ = program.destroyForcibly().waitFor();
    }
  }

  @Test
  void noAlertInhibitsAnotherNameItself() {
    Map<String, Object> config = RuleFile.yaml(Rendered.file(BUNDLE, AlertmanagerConf.CONFIG));
    assertThat(RuleFile.list(config, "inhibit_rules"))
        .filteredOn(rule -> !RuleFile.text(rule, "equal").contains("alertname"))
        .isNotEmpty()
        .allSatisfy(
            rule -> assertThat(RuleFile.text(rule, "source_matchers")).startsWith("[inhibitor="));
  }

  @Test
  void anOwnersAlertmanagerGetsNoInhibitor() {
    assertThat(Rendered.file(Rendered.bundle(Clusters.ALPHA), PrometheusConf.RULES))
        .doesNotContain("Inhibitor");
  }

  @Test
  @SystemTier
  void anInhibitorBeginsWithItsAlertAndEndsOnlyForTheSilencedInstance() throws IOException {
    Tool.assumeInstalled("promtool", "prometheus");
    Files.writeString(root.resolve("rules.yml"), Rendered.file(BUNDLE, PrometheusConf.RULES));
    Tool.Ended checked = Tool.run("promtool", "check", "rules", root + "/rules.yml");
    assertThat(checked.output()).contains("SUCCESS").doesNotContain("duplicate");
    String test =
        """
        rule_files: [rules.yml]
        evaluation_interval: 1m
        tests:
          - interval: 1m
            input_series:
              - {series: 'up{cluster="main", job="understudy", node="alpha"}', values: 0x3}
              - {series: 'up{cluster="main", job="understudy", node="beta"}', values: 0x3}
              - series: understudy_alert_silenced{cluster="main", node="alpha", alertname="NodeDown", severity="critical", peer="beta"}
                values: _ _ 1 stale
            promql_expr_test:
              - {expr: &nodes 'count by (node) (ALERTS{inhibitor="NodeDown"})', eval_time: 0m}
              - {expr: *nodes, eval_time: 1m, exp_samples: [&a {labels: '{node="alpha"}', value: 1}, &b {labels: '{node="beta"}', value: 1}]}
              - {expr: *nodes, eval_time: 2m, exp_samples: [*a]}
              - {expr: *nodes, eval_time: 3m, exp_samples: [*a, *b]}
        """;
    Tool.Ended ended = Tool.testRules(Files.writeString(root.resolve("test.yml"), test));
    assertThat(ended.status()).as(ended.output()).isZero();
  }

  /**
   * One server plays the daemon of node alpha and the webhook. All else that is scraped is down.
   */
  @Test
  @SystemTier
  void theRealProgramsSendAFollowerOnlyWhileItsCauseIsSilenced() throws IOException {
    Tool.assumeInstalled("prometheus", "prometheus");
    Tool.assumeInstalled("amtool", "prometheus-alertmanager");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        call -> {
          if (call.getRequestMethod().equals("POST")) {
            JSON.readTree(call.getRequestBody()).path("alerts").forEach(one -> sent.add(name(one)));
          }
          call.getResponseHeaders().set("Content-Type", "text/plain");
          call.sendResponseHeaders(200, 0);
          try (var body = call.getResponseBody()) {
            body.write(metrics.getBytes(UTF_8));
          }
        });
    server.start();
    try {
      String alertmanager = start("127.0.0.1:" + server.getAddress().getPort());
      List<String> causes = List.of("LoginLocked live", "LoginLocked paper", "NodeDown beta");
      awaitHeldBack(alertmanager, "GatewayDown live", "GatewayDown paper", "MonitoringDown beta");
      await("the causes are sent")
          .atMost(Duration.ofMinutes(1))
          .until(() -> sent.containsAll(causes));
      assertThat(sent)
          .containsOnly("LoginLocked live", "LoginLocked paper", "NodeDown beta", "Watchdog");

      metrics =
          LOCKED
              + """
              understudy_alert_silenced{alertname="LoginLocked",severity="critical",gateway="live",node=""} 1
              understudy_alert_silenced{alertname="NodeDown",severity="critical",gateway="",node="beta"} 1
              """;
      await("the followers are sent")
          .atMost(Duration.ofMinutes(1))
          .until(() -> sent.containsAll(List.of("GatewayDown live", "MonitoringDown beta")));
      awaitHeldBack(alertmanager, "GatewayDown paper");
      assertThat(sent).noneMatch(name -> name.matches("Inhibitor.*|GatewayDown paper"));

      metrics = LOCKED;
      awaitHeldBack(alertmanager, "GatewayDown live", "GatewayDown paper", "MonitoringDown beta");
    } finally {
      server.stop(0);
    }
  }

  /** Only addresses and waiting times differ from the bundle. Returns Alertmanager's URL. */
  private String start(String server) throws IOException {
    String alertmanager = "127.0.0.1:" + freePort();
    Files.writeString(
        root.resolve("alertmanager.yml"),
        Rendered.file(BUNDLE, AlertmanagerConf.CONFIG)
            .replaceFirst("(?m)^templates:.*", "")
            .replaceAll("(?m)^    (telegram|email)_configs:\n(      .*\n)+", "")
            .replaceAll("https://[\\w.]+", "http://" + server)
            .replaceAll("(group_wait|group_interval): \\S+", "$1: 1s"));
    Files.writeString(
        root.resolve("rules.yml"),
        Rendered.file(BUNDLE, PrometheusConf.RULES)
            .replaceAll("(?m)^( +for:) 5m", "$1 4s")
            .replaceAll("(?m)^( +for:) 1m", "$1 0s"));
    Files.writeString(
        root.resolve("prometheus.yml"),
        Rendered.file(BUNDLE, PrometheusConf.CONFIG)
            .replace(PrometheusConf.RULES, "rules.yml")
            .replace("10.77.0.1:7493", alertmanager)
            .replaceAll("10\\.77\\.0\\.1:\\d+", server)
            .replaceAll("10\\.77\\.0\\.\\d+:\\d+", "127.0.0.1:" + freePort())
            .replaceAll("(_interval|_timeout): \\S+", "$1: 1s"));
    launch(
        "prometheus-alertmanager",
        "--config.file=alertmanager.yml",
        "--storage.path=alertmanager",
        "--web.listen-address=" + alertmanager,
        "--cluster.listen-address=");
    launch(
        "prometheus",
        "--config.file=prometheus.yml",
        "--storage.tsdb.path=prometheus",
        "--web.listen-address=127.0.0.1:0");
    return "http://" + alertmanager;
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      return free.getLocalPort();
    }
  }

  private void launch(String... command) throws IOException {
    programs.add(
        new ProcessBuilder(command)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(root.resolve(command[0] + ".log").toFile())
            .start());
  }

  private static void awaitHeldBack(String alertmanager, String... alerts) {
    URI inhibited = URI.create(alertmanager + "/api/v2/alerts?active=false");
    await("Alertmanager holds these back")
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> {
          try (var body = inhibited.toURL().openStream()) {
            assertThat(JSON.readTree(body).valueStream().map(InhibitorsTest::name))
                .containsOnly(alerts);
          }
        });
  }

  private static String name(JsonNode alert) {
    JsonNode labels = alert.path("labels");
    return "%s %s%s"
        .formatted(
            labels.path("alertname").asText(),
            labels.path("gateway").asText(),
            labels.path("node").asText())
        .strip();
  }
}
