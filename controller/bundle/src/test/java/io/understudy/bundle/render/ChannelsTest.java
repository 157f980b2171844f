package io.understudy.bundle.render;

import static io.understudy.bundle.render.ServiceRules.DISCORD;
import static io.understudy.bundle.render.ServiceRules.HEARTBEAT;
import static io.understudy.bundle.render.ServiceRules.NTFY;
import static io.understudy.bundle.render.ServiceRules.PUSHOVER;
import static io.understudy.bundle.render.ServiceRules.SLACK;
import static io.understudy.bundle.render.ServiceRules.TELEGRAM;
import static io.understudy.bundle.render.ServiceRules.TOKEN;
import static io.understudy.bundle.render.ServiceRules.WEBHOOK;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ImmutableList;
import io.understudy.bundle.alerts.ChannelTrial;
import io.understudy.bundle.alerts.ChannelTrial.Delivery;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.ManifestJson;
import io.understudy.bundle.render.ServiceRules.Message;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import io.understudy.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The manual's recipes, from the user's file to the service, with the real Prometheus and
 * Alertmanager. Only their addresses and waiting times differ from the rendered ones.
 */
@SystemTier
final class ChannelsTest {
  private static final ImmutableList<String> RECIPES =
      ImmutableList.of(DISCORD, SLACK, PUSHOVER, NTFY);
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final String LONGEST_VERDICTS = "live: Orders pass • ".repeat(95);
  private static final String RUNTIME = "run/understudy-alertmanager";

  private final Bundle bundle =
      Rendered.bundle(Clusters.WITH_RECEIVER, Materials.STEADY, Clusters.ALPHA);

  private final List<Process> programs = new ArrayList<>();
  private StandInServices services;
  @TempDir private Path root;

  @BeforeEach
  void start() throws IOException {
    services = new StandInServices();
    Tool.assumeInstalled("amtool", "prometheus-alertmanager");
    Tool.assumeInstalled("prometheus", "prometheus");
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    for (Process program : programs) {
      var _ = program.destroyForcibly().waitFor();
    }
    services.close();
  }

  @IndependentTest
  void aLostNodeAndAFloodOfWarningsReachAllFourRecipes() throws Exception {
    install(recipes());
    int alertmanager = startAlertmanager();
    startPrometheus(alertmanager);

    for (String service : RECIPES) {
      Message message = awaitMessage(service, "Node beta of cluster main does not answer");
      assertThat(message.title()).contains("NodeDown");
      assertThat(message.text())
          .containsPattern("https://10.77.0.[12]:7481/runbooks/alerts/NodeDown.html");
      assertThat(message.text()).doesNotContain("{{", "\"alerts\"", "<no value>");
    }
    assertThat(awaitMessage(PUSHOVER, "Node beta of").title()).endsWith("priority 2");
    JsonNode call = new ObjectMapper().readTree(awaitMessage(WEBHOOK, "NodeDown.html").text());
    assertThat(call.path("version").asText()).isEqualTo("4");
    assertThat(call.at("/groupLabels/cluster").asText()).isEqualTo("main");
    assertThat(call.at("/alerts/0").fieldNames())
        .toIterable()
        .contains("status", "labels", "startsAt", "endsAt", "fingerprint");
    assertThat(call.at("/alerts/0/annotations").fieldNames())
        .toIterable()
        .contains("summary", "description", "runbook_url", "page_url");

    post(alertmanager, alerts("Watchdog", "none", 1, ""));
    post(alertmanager, alerts("Flood", "warning", 40, ""));
    post(alertmanager, alerts("Note", "info", 3, ""));
    post(alertmanager, wideAlerts());
    for (String service : RECIPES) {
      var _ = awaitMessage(service, "Wide 𠮷");
      var _ = awaitMessage(service, "(?s)40 firing.*Flood number|Flood number.*And 37 more");
      var _ = awaitMessage(service, "(?s)Note number.*live: Orders pass");
    }
    assertThat(awaitMessage(PUSHOVER, "Flood number").title()).endsWith("priority 0");
    var _ = awaitMessage(TELEGRAM, "Flood");
    var _ = awaitMessage(HEARTBEAT, "Watchdog number");

    String begun = ", \"startsAt\": \"2020-01-01T00:00:00Z\"";
    post(
        alertmanager,
        alerts("Note", "info", 3, begun + ", \"endsAt\": \"%s\"".formatted(Instant.now())));
    for (String service : RECIPES) {
      var _ = awaitMessage(service, "(resolved|This has ended): Note number");
    }
    assertThat(services.refused()).isEmpty();
    assertThat(services.accepted())
        .filteredOn(message -> message.text().contains("Watchdog number"))
        .extracting(Message::service)
        .containsOnly(HEARTBEAT);
  }

  @IndependentTest
  void theTrialSaysWhichDeliveryFailedAndShowsNoSecret() throws Exception {
    install(
        recipes().replace("services/" + TOKEN, "services/revoked")
            + "  - url: https://away.example.org/"
            + TOKEN
            + "\n");

    ImmutableList<Delivery> deliveries = trial(services.port(), PATIENCE).run();

    assertThat(deliveries)
        .filteredOn(each -> each.failure().isEmpty())
        .extracting(Delivery::channel)
        .containsExactly(
            "telegram",
            "webhook",
            "heartbeat",
            "receiver (discord)",
            "receiver (pushover)",
            "receiver (webhook 1)");
    assertThat(deliveries)
        .filteredOn(each -> each.failure().isPresent())
        .extracting(each -> each.channel() + ": " + each.failure().orElseThrow())
        .satisfiesExactly(
            first -> assertThat(first).matches("receiver \\(slack\\): .*404: channel_not_found"),
            second ->
                assertThat(second).matches("receiver \\(webhook 2\\): .*503: (ADDRESS: )?away"));
    assertThat(services.accepted())
        .allMatch(
            message -> message.text().contains("This is a test of the alerts of cluster main"))
        .extracting(Message::service)
        .containsExactlyInAnyOrder(TELEGRAM, WEBHOOK, HEARTBEAT, DISCORD, PUSHOVER, NTFY);
  }

  @IndependentTest
  void aReceiverThatStopsAlertmanagerFailsAloneAndIsReported() throws Exception {
    // amtool opens no such file, and `secret set` would refuse it: it was stored in another way.
    install(recipes());
    Files.writeString(
        root.resolve("credentials/alerts-receiver"),
        "webhook_configs: [{url: 'https://x.invalid/%s', http_config: {tls_config: {ca_file: none}}}]"
            .formatted(TOKEN));
    fillIn();

    ImmutableList<Delivery> deliveries = trial(services.port(), PATIENCE).run();

    assertThat(deliveries)
        .filteredOn(each -> each.failure().isPresent())
        .extracting(each -> each.failure().orElseThrow())
        .singleElement()
        .asString()
        .contains("Alertmanager cannot start with the secret alerts-receiver");
    assertThat(services.accepted())
        .extracting(Message::service)
        .containsExactlyInAnyOrder(TELEGRAM, WEBHOOK, HEARTBEAT);
    assertThat(services.refused()).isEmpty();
  }

  @IndependentTest
  void noTestIsSentWhileRealAlertsWouldNotBe() throws Exception {
    install(recipes());
    // It takes connections, and never answers.
    try (ServerSocket hung = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      ChannelTrial trial = trial(hung.getLocalPort(), Duration.ofMillis(200));
      assertThatThrownBy(trial::run).hasMessageStartingWith("Alertmanager does not answer");
    }
    assertThat(services.accepted()).isEmpty();
  }

  private static String recipes() throws IOException {
    return Pattern.compile("(?ms)^```yaml\n(\\w+_configs:.*?)^```$")
        .matcher(Files.readString(Path.of("../../docs/operate/alerts.md")))
        .results()
        .map(found -> found.group(1))
        .collect(joining())
        .replace("WEBHOOK-ID", "1")
        .replaceAll("WEBHOOK-TOKEN|WEBHOOK-PATH|APPLICATION-TOKEN|USER-KEY|TOPIC", TOKEN);
  }

  /** Stores the receiver as {@code secret set} does, and fills it in as the unit does. */
  private void install(String receiver) throws IOException {
    // A channel with HTTP settings of its own would not inherit the proxy, and call the service.
    assertThat(receiver + Rendered.file(bundle, AlertmanagerConf.CONFIG))
        .doesNotContain("http_config", "email_configs", "global:");
    Rendered.install(bundle, root);
    Path credentials = Files.createDirectory(root.resolve("credentials"));
    Files.writeString(credentials.resolve("alerts-telegram-token"), "123:abc\n");
    Path mine = Files.writeString(root.resolve("mine.yml"), receiver);
    succeeds(
        ImmutableList.<String>builder()
            .add("bash", "-c", "\"$@\" <\"$0\"", mine.toString())
            .addAll(SecretScript.inFolder(credentials, "alerts-receiver"))
            .build());
    Files.writeString(
        credentials.resolve("alertmanager.yml"),
        services.global()
            + relocated(AlertmanagerConf.CONFIG)
                .replaceAll("(group_wait|group_interval): \\S+", "$1: 1s"));
    fillIn();
  }

  private void fillIn() throws IOException {
    succeeds(
        ImmutableList.of(
            "env",
            "CREDENTIALS_DIRECTORY=" + root.resolve("credentials"),
            "RUNTIME_DIRECTORY=" + Files.createDirectories(root.resolve(RUNTIME)),
            "bash",
            root + AlertmanagerConf.WITH_TOKEN));
  }

  private static void succeeds(ImmutableList<String> command) {
    Tool.Ended ended = Tool.run(command);
    assertThat(ended.status()).as(ended.output()).isZero();
    assertThat(ended.output()).doesNotContain(TOKEN);
  }

  private String relocated(String target) {
    return Rendered.file(bundle, target).replace("/etc/understudy", root + "/etc/understudy");
  }

  private ChannelTrial trial(int monitoring, Duration patience) {
    String manifest =
        Rendered.file(bundle, HostManifest.TARGET)
            .replace("\"10.77.0.1\"", "\"127.0.0.1\"")
            .replaceAll(": 749[03]\\b", ": " + monitoring);
    return new ChannelTrial(ManifestJson.read(manifest), root, patience);
  }

  private int startAlertmanager() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      port = free.getLocalPort();
    }
    launch(
        "prometheus-alertmanager",
        "--config.file=" + root.resolve(RUNTIME).resolve("alertmanager.yml"),
        "--storage.path=" + root.resolve("alertmanager"),
        "--web.listen-address=127.0.0.1:" + port,
        "--cluster.listen-address=");
    return port;
  }

  /** All that it scrapes is the stand-in, which answers as a host that is down. */
  private void startPrometheus(int alertmanager) throws IOException {
    Files.writeString(
        Path.of(root + PrometheusConf.RULES),
        Rendered.file(bundle, PrometheusConf.RULES).replaceAll("(?m)^( +for:) \\S+", "$1 0s"));
    Path config =
        Files.writeString(
            root.resolve("prometheus.yml"),
            relocated(PrometheusConf.CONFIG)
                .replace("10.77.0.1:7493", "127.0.0.1:" + alertmanager)
                .replaceAll("10\\.77\\.0\\.\\d+:\\d+", "127.0.0.1:" + services.port())
                .replaceAll("(_interval|_timeout): \\S+", "$1: 1s"));
    launch(
        "prometheus",
        "--config.file=" + config,
        "--storage.tsdb.path=" + root.resolve("prometheus"),
        "--web.listen-address=127.0.0.1:0");
  }

  private void launch(String... command) throws IOException {
    programs.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(root.resolve(command[0] + ".log").toFile())
            .start());
  }

  /** As an engine's own rules may raise them. */
  private static String alerts(String name, String severity, int count, String times) {
    return IntStream.range(0, count)
        .mapToObj(number ->
            """
            {"labels": {"alertname": "%1$s", "severity": "%2$s", "cluster": "main", "n": "%3$d"},
             "annotations": {"summary": "%1$s number %3$d", "description": "%4$s", "now": "%6$s"}%5$s}
            """
                .formatted(
                    name, severity, number, "<!here> wörd ".repeat(200), times, LONGEST_VERDICTS))
        .collect(joining(",", "[", "]"));
  }

  /** Each character takes four bytes, and ntfy counts those. */
  private static String wideAlerts() {
    return IntStream.range(0, 4)
        .mapToObj(number ->
            """
            {"labels": {"alertname": "Wide", "severity": "warning", "cluster": "main", "n": "%1$d"},
             "annotations": {"summary": "Wide %2$s", "description": "%2$s", "now": "%2$s"}}
            """
                .formatted(number, "𠮷".repeat(400)))
        .collect(joining(",", "[", "]"));
  }

  private static void post(int port, String alerts) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v2/alerts"))
            .version(HttpClient.Version.HTTP_1_1)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(alerts))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }
  }

  private Message awaitMessage(String service, String pattern) {
    return Waits.await(service + " gets " + pattern)
        .atMost(Duration.ofMinutes(2))
        .failFast(() -> assertThat(services.refused()).isEmpty())
        .until(
            () ->
                services.accepted().stream()
                    .filter(each -> each.service().equals(service))
                    .filter(each -> Pattern.compile(pattern).matcher(each.text()).find())
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }
}
