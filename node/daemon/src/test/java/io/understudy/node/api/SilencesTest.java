package io.understudy.node.api;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.desk.SilenceDesk;
import io.understudy.node.driver.monitoring.HttpMonitoring;
import io.understudy.node.spi.Monitoring;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.node.wire.WireTimes;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.SystemTier;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingStub;
import io.understudy.v1.GetClusterRequest;
import io.understudy.v1.Silence;
import io.understudy.v1.SilenceAlertRequest;
import io.understudy.v1.SilenceChange;
import io.understudy.v1.SilenceOnNode;
import io.understudy.v1.SilenceOnNode.Outcome;
import io.understudy.v1.Silences;
import io.understudy.v1.UnsilenceAlertRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Silences through the API, with a real Prometheus and two real Alertmanagers. These do not gossip,
 * so each has only what the node has sent to it.
 */
@SystemTier
final class SilencesTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration OFTEN = Duration.ofMillis(50);
  private static final Duration PATIENT = Duration.ofSeconds(30);
  private static final int PROMETHEUS = FreePorts.next();
  private static final int FIRST = FreePorts.next();
  private static final int SECOND = FreePorts.next();
  private static final int NOTHING = FreePorts.next();
  private static final List<Process> PROGRAMS = new ArrayList<>();
  private static final JsonMapper JSON = new JsonMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

  private final List<InProcessApi> apis = new ArrayList<>();
  private final Path file;

  SilencesTest(@TempDir Path folder) {
    file = folder.resolve("monitoring.yaml");
  }

  @BeforeAll
  static void startPrograms(@TempDir Path folder) throws IOException {
    for (String program : List.of("prometheus", "prometheus-alertmanager")) {
      assumeTrue(
          Files.isExecutable(Path.of("/usr/bin", program)),
          program + " is not installed (Debian: " + program + ")");
    }
    Files.writeString(folder.resolve("prometheus.yml"), "rule_files: [rules.yml]");
    Files.writeString(
        folder.resolve("rules.yml"),
        """
        groups:
          - name: all
            rules:
              - {record: recorded, expr: up}
              - {alert: NodeDown, expr: up == 0, labels: {severity: critical}}
              - {alert: NoOrders, expr: up == 0, labels: {severity: warning}}
              - {alert: DiskFilling, expr: up == 0, labels: {severity: warning}}
              - {alert: DiskFilling, expr: up == 0, labels: {severity: critical}}
              - {alert: TakeoverHappened, expr: up == 0, labels: {severity: warning}}
              - {alert: TakeoverHappened, expr: up == 0, labels: {severity: info}}
              - {alert: Drawdown, expr: up == 0, labels: {severity: warning}}
              - {alert: Watchdog, expr: up == 1}
        """);
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        """
        route: {receiver: none}
        receivers: [{name: none}]
        inhibit_rules: [{source_matchers: [inhibitor="NodeDown"], target_matchers: [alertname="QuorumAtRisk"]}]
        """);
    start(folder, PROMETHEUS, "prometheus", "prometheus.yml", "--storage.tsdb.path=data");
    for (int port : List.of(FIRST, SECOND)) {
      start(
          folder,
          port,
          "prometheus-alertmanager",
          "alertmanager.yml",
          "--storage.path=data-" + port,
          "--cluster.listen-address=");
    }
    for (int port : List.of(PROMETHEUS, FIRST, SECOND)) {
      await("the program is ready")
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> send(request(port, "/-/ready")).statusCode() == 200);
    }
  }

  private static void start(Path folder, int port, String program, String config, String... more)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add("/usr/bin/" + program);
    command.add("--config.file=" + config);
    command.add("--web.listen-address=127.0.0.1:" + port);
    command.addAll(List.of(more));
    PROGRAMS.add(
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(port + ".log").toFile())
            .start());
  }

  @AfterAll
  static void stopPrograms() throws InterruptedException {
    for (Process program : PROGRAMS) {
      assertThat(program.destroyForcibly().waitFor(30, TimeUnit.SECONDS)).isTrue();
    }
    HTTP.close();
  }

  @AfterEach
  void endAllSilencesAndAlerts() throws Exception {
    apis.forEach(InProcessApi::close);
    install(PROMETHEUS, FIRST, SECOND);
    for (Monitoring node : source(PATIENT).find()) {
      for (Monitoring.StoredSilence entry : node.silences()) {
        node.end(entry.id());
      }
    }
    for (int port : List.of(FIRST, SECOND)) {
      ArrayNode ended = JSON.createArrayNode();
      for (JsonNode alert : JSON.readTree(send(request(port, "/api/v2/alerts")).body())) {
        ObjectNode end = ended.addObject().put("endsAt", Instant.now().toString());
        end.set("labels", alert.path("labels"));
        end.set("startsAt", alert.path("startsAt"));
      }
      post(port, ended.toString());
    }
  }

  private void install(int prometheus, int first, int second) throws IOException {
    Files.writeString(
        file,
        """
        nodes:
          - {node: a, prometheus: "127.0.0.1:%d", alertmanager: "127.0.0.1:%d"}
          - {node: b, prometheus: "127.0.0.1:%d", alertmanager: "127.0.0.1:%d"}
        """
            .formatted(NOTHING, first, prometheus, second));
  }

  private Monitoring.Source source(Duration patience) {
    return HttpMonitoring.namedIn(file, new NodeId("a"), patience);
  }

  private ControlPlaneBlockingStub node(Duration patience, Duration pause) {
    InProcessApi api =
        new InProcessApi(
            new FakeNodeControl(new ClusterScript().at(Instant.now()).status()),
            source(patience),
            pause);
    apis.add(api);
    return ControlPlaneGrpc.newBlockingStub(api.operator());
  }

  /** It reads only once by itself, so its status shows what its own changes have read. */
  private ControlPlaneBlockingStub node() {
    return node(PATIENT, HOUR);
  }

  private static SilenceAlertRequest silence(String alert, String gateway, Duration lasts) {
    return SilenceAlertRequest.newBuilder()
        .setAlert(alert)
        .setGateway(gateway)
        .setLasts(WireTimes.duration(lasts))
        .build();
  }

  private static UnsilenceAlertRequest unsilence(String alert, String gateway) {
    return UnsilenceAlertRequest.newBuilder().setAlert(alert).setGateway(gateway).build();
  }

  private static Cluster cluster(ControlPlaneBlockingStub node) {
    return node.getCluster(GetClusterRequest.getDefaultInstance());
  }

  private static Silences status(ControlPlaneBlockingStub node) {
    return cluster(node).getSilences();
  }

  private static List<Outcome> outcomes(SilenceChange change) {
    return change.getNodesList().stream().map(SilenceOnNode::getOutcome).toList();
  }

  private static HttpRequest.Builder request(int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .version(HttpClient.Version.HTTP_1_1)
        .timeout(PATIENT);
  }

  private static HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return HTTP.send(request.build(), BodyHandlers.ofString());
  }

  private static void post(int port, String alerts) throws IOException, InterruptedException {
    HttpRequest.Builder raise =
        request(port, "/api/v2/alerts")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(alerts));
    assertThat(send(raise).statusCode()).isEqualTo(200);
  }

  /**
   * Raises alerts on the second node, such as {@code NodeDown critical node=a}, and returns those
   * of them that are not silenced.
   */
  private List<String> raise(String... alerts) throws Exception {
    Map<Monitoring.Alert, String> raised = new HashMap<>();
    for (String alert : alerts) {
      String text = "alertname=" + alert.replaceFirst(" ", " severity=");
      Map<String, String> labels = Splitter.on(' ').withKeyValueSeparator('=').split(text);
      post(SECOND, JSON.writeValueAsString(List.of(Map.of("labels", labels))));
      raised.put(new Monitoring.Alert(ImmutableMap.copyOf(labels)), alert);
    }
    return source(PATIENT).find().getLast().firing().stream()
        .filter(each -> !each.silenced() && raised.containsKey(each.alert()))
        .map(each -> raised.get(each.alert()))
        .toList();
  }

  /** Raises these alerts, and returns those that this Alertmanager would send. */
  private static List<String> audible(int port) throws IOException, InterruptedException {
    String alerts =
        """
        [{"labels": {"alertname": "NodeDown"}},
         {"labels": {"alertname": "NoOrders", "gateway": "live"}},
         {"labels": {"alertname": "NoOrders", "gateway": "live-2"}}]
        """;
    post(port, alerts);
    JsonNode list = JSON.readTree(send(request(port, "/api/v2/alerts?silenced=false")).body());
    return list.valueStream()
        .map(alert -> alert.path("labels"))
        .map(labels -> labels.path("alertname").asText() + " " + labels.path("gateway").asText())
        .map(String::strip)
        .sorted()
        .toList();
  }

  @Test
  void oneAlertIsSilencedOnBothNodesUntilThatIsEnded() throws Exception {
    install(PROMETHEUS, FIRST, SECOND);
    ControlPlaneBlockingStub node = node();
    Instant before = Instant.now();

    SilenceChange change =
        node.silenceAlert(silence("NoOrders", "", HOUR).toBuilder().setReason("holiday").build());

    assertThat(outcomes(change)).containsExactly(Outcome.OUTCOME_DONE, Outcome.OUTCOME_DONE);
    assertThat(WireTimes.instant(change.getEndsAt()))
        .isBetween(before.plus(HOUR).minusSeconds(1), Instant.now().plus(HOUR));
    assertThat(audible(FIRST)).containsExactly("NodeDown");
    assertThat(audible(SECOND)).containsExactly("NodeDown");
    assertThat(status(node).getActiveList())
        .containsExactly(
            Silence.newBuilder()
                .setAlert("NoOrders")
                .setMatchers("severity!=\"critical\"")
                .setEndsAt(change.getEndsAt())
                .setCreatedBy("olga")
                .setComment("holiday")
                .addAllNodes(List.of("a", "b"))
                .build());

    assertThat(outcomes(node.unsilenceAlert(unsilence("NoOrders", ""))))
        .containsExactly(Outcome.OUTCOME_DONE, Outcome.OUTCOME_DONE);
    assertThat(audible(FIRST)).hasSize(3);
    assertThat(audible(SECOND)).hasSize(3);
    assertThat(status(node).getActiveList()).isEmpty();
    assertThat(outcomes(node.unsilenceAlert(unsilence("NoOrders", ""))))
        .containsExactly(Outcome.OUTCOME_NOT_SILENCED, Outcome.OUTCOME_NOT_SILENCED);
  }

  @Test
  void aShorterSilenceReplacesALongerOne() throws Exception {
    install(PROMETHEUS, FIRST, SECOND);
    ControlPlaneBlockingStub node = node();
    var _ = node.silenceAlert(silence("NodeDown", "", Duration.ofDays(90)));

    SilenceChange change = node.silenceAlert(silence("NodeDown", "", HOUR));

    assertThat(change.getOthersList()).isEmpty();
    assertThat(status(node).getActiveList())
        .extracting(Silence::getEndsAt)
        .containsExactly(change.getEndsAt());
  }

  @Test
  void aSilenceForOneGatewayLeavesTheOthersAudible() throws Exception {
    install(PROMETHEUS, FIRST, SECOND);
    ControlPlaneBlockingStub node = node();

    var _ = node.silenceAlert(silence("NoOrders", "live", HOUR));
    var _ = node.silenceAlert(silence("NodeDown", "live", HOUR));
    assertThat(audible(SECOND)).containsExactly("NoOrders live-2");

    assertThat(node.silenceAlert(silence("NoOrders", "", HOUR)).getOthersList())
        .extracting(Silence::getMatchers)
        .containsExactly("gateway=~\"live|\", severity!=\"critical\"");
    assertThat(node.unsilenceAlert(unsilence("NoOrders", "live")).getOthersList())
        .extracting(Silence::getAlert, Silence::getMatchers)
        .containsExactly(tuple("NoOrders", "gateway=\"live-2\", severity!=\"critical\""));
    var _ = node.unsilenceAlert(unsilence("NodeDown", ""));
    assertThat(audible(SECOND)).containsExactlyInAnyOrder("NodeDown", "NoOrders live");
  }

  /** The columns: what fires at the command, what the silence hides, and what is still sent. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          DiskFilling warning node=a,  DiskFilling warning node=a,  DiskFilling critical node=a
          DiskFilling warning node=a,  DiskFilling warning node=a,  DiskFilling warning node=b
          DiskFilling critical node=a, DiskFilling warning node=a,  DiskFilling critical node=b
          NodeDown critical node=a,    NodeDown critical node=a,    NodeDown critical node=b
          NoOrders warning gateway=x,  NoOrders warning gateway=x,  NoOrders warning gateway=y
          Drawdown warning limit=5,    Drawdown warning limit=5,    Drawdown warning limit=10
          TakeoverHappened info,       TakeoverHappened info,       TakeoverHappened warning
          NoOrders warning,            DiskFilling warning node=b,  DiskFilling critical node=b
          NoOrders warning,            TakeoverHappened info,       TakeoverHappened warning
          """)
  void aSilenceHidesWhatFiresOrElseTheMildestForm(String firing, String hidden, String sent)
      throws Exception {
    install(PROMETHEUS, FIRST, SECOND);
    var _ = raise(firing);

    var _ = node().silenceAlert(silence(hidden.replaceFirst(" .*", ""), "", HOUR));

    assertThat(raise(hidden, sent)).containsExactly(sent);
  }

  @Test
  void eachNodeKeepsItsOwnSeverityAndItsOwnSilence() throws Exception {
    install(PROMETHEUS, FIRST, SECOND);
    ControlPlaneBlockingStub node = node();
    var _ = raise("DiskFilling critical node=a", "DiskFilling warning node=witness");

    assertThat(node.silenceAlert(silence("DiskFilling", "", HOUR)).getMadeList())
        .extracting(Silence::getMatchers)
        .containsExactlyInAnyOrder("node=\"a\"", "node=\"witness\", severity!=\"critical\"");

    assertThat(raise("DiskFilling critical node=witness")).hasSize(1);
    SilenceChange again = node.silenceAlert(silence("DiskFilling", "", HOUR.multipliedBy(2)));
    assertThat(again.getOthersList()).isEmpty();
    assertThat(raise("DiskFilling critical node=witness")).isEmpty();
  }

  @Test
  void aNodeIsNamedBeforeItsAlertFires() throws Exception {
    install(PROMETHEUS, FIRST, SECOND);
    ControlPlaneBlockingStub node = node();
    SilenceAlertRequest.Builder request = silence("NodeDown", "", HOUR).toBuilder();

    assertThat(node.silenceAlert(request.setNode("b").build()).getFiring()).isFalse();

    assertThat(raise("NodeDown critical node=a", "NodeDown critical node=b"))
        .containsExactly("NodeDown critical node=a");
    assertThat(node.silenceAlert(request.setNode("a").build()).getOthersList()).hasSize(1);
    refused(node, request.setNode("a|b").build(), "expected: one of a, b");
  }

  @Test
  void theFollowersAreNamedAndPrometheusLearnsWhatIsSilenced() throws Exception {
    install(PROMETHEUS, FIRST, SECOND);
    var _ =
        raise(
            "NodeDown critical node=b",
            "Inhibitor none inhibitor=NodeDown node=b",
            "QuorumAtRisk warning");
    await("Alertmanager has seen the inhibitor")
        .until(() ->
            source(PATIENT).find().getLast().firing().stream()
                .anyMatch(each -> each.inhibitedBy().isPresent()));

    try (SilenceDesk desk = SilenceDesk.start(new NodeId("a"), source(PATIENT), OFTEN)) {
      assertThat(node().silenceAlert(silence("NodeDown", "", HOUR)).getFollowersList())
          .containsExactly("QuorumAtRisk");

      assertThat(await("another daemon knows it").until(desk::silenced, all -> !all.isEmpty()))
          .extracting(Monitoring.Alert::name, alert -> alert.label("node"))
          .containsExactly(tuple("NodeDown", "b"));
      var _ = node().unsilenceAlert(unsilence("NodeDown", ""));
      await("and its end").until(() -> desk.silenced().isEmpty());
    }
  }

  @Test
  void theSilencesOfAnOlderVersionAreListedReplacedAndEnded() throws Exception {
    install(PROMETHEUS, FIRST, SECOND);
    Monitoring.Matcher live = new Monitoring.Matcher("gateway", "live|", true, true);
    for (ImmutableSet<Monitoring.Matcher> matchers :
        List.of(
            ImmutableSet.of(SilenceMessages.naming("NodeDown")),
            ImmutableSet.of(SilenceMessages.naming("DiskFilling")),
            ImmutableSet.of(SilenceMessages.naming("NoOrders"), live))) {
      source(PATIENT)
          .find()
          .getLast()
          .add(new Monitoring.Silence(matchers, Instant.now().plus(HOUR), "olga", "old"));
    }
    ControlPlaneBlockingStub node = node();
    await("the status has them").until(() -> status(node).getActiveCount() == 3);

    var _ = node.unsilenceAlert(unsilence("NodeDown", ""));
    var _ = node.unsilenceAlert(unsilence("NoOrders", "live"));
    SilenceChange change = node.silenceAlert(silence("DiskFilling", "", HOUR));

    assertThat(status(node).getActiveList()).isEqualTo(change.getMadeList()).hasSize(1);
  }

  @Test
  void nothingIsSilencedWhileNoAlertmanagerSaysWhatFires() throws Exception {
    install(PROMETHEUS, NOTHING, NOTHING);

    assertThat(outcomes(node().silenceAlert(silence("NodeDown", "", HOUR))))
        .containsExactly(Outcome.OUTCOME_NOT_REACHED, Outcome.OUTCOME_NOT_REACHED);
  }

  @Test
  void aNodeThatIsDownIsNamedAndTheOtherIsChanged() throws Exception {
    install(PROMETHEUS, NOTHING, SECOND);
    ControlPlaneBlockingStub node = node();

    SilenceChange change = node.silenceAlert(silence("NodeDown", "", HOUR));

    assertThat(outcomes(change)).containsExactly(Outcome.OUTCOME_NOT_REACHED, Outcome.OUTCOME_DONE);
    String why = "Alertmanager at 127.0.0.1:" + NOTHING + " cannot be reached";
    assertThat(change.getNodes(0).getFailure()).isEqualTo(why);
    assertThat(audible(SECOND)).doesNotContain("NodeDown");
    assertThat(status(node).getUnreadMap()).containsOnlyKeys("a").containsValue(why);
    assertThat(status(node).getReadList()).containsExactly("b");
  }

  @Test
  void anAlertmanagerThatHangsDelaysNoStatus() throws Exception {
    try (ServerSocket hung = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
      hung.setSoTimeout((int) PATIENT.toMillis());
      install(PROMETHEUS, hung.getLocalPort(), hung.getLocalPort());
      ControlPlaneBlockingStub waiting = node(HOUR, HOUR);
      try (Socket _ = hung.accept()) {
        assertThat(cluster(waiting.withDeadlineAfter(20, TimeUnit.SECONDS)).getGatewaysList())
            .isNotEmpty();
      }

      SilenceChange change =
          node(Duration.ofSeconds(1), HOUR).unsilenceAlert(unsilence("NodeDown", ""));

      assertThat(change.getNodesList())
          .hasSize(2)
          .allSatisfy(one -> {
            assertThat(one.getOutcome()).isEqualTo(Outcome.OUTCOME_NOT_REACHED);
            assertThat(one.getFailure()).endsWith("did not answer within 1 s");
          });
    }
  }

  @Test
  void theStatusShowsALimitedNumberOfSilencesThatOthersHaveMade() throws Exception {
    ControlPlaneBlockingStub node = node(PATIENT, OFTEN);
    assertThat(cluster(node).hasSilences()).as("without monitoring").isFalse();
    Path prepared = file.resolveSibling("prepared.yaml");
    Files.writeString(
        prepared,
        "nodes: [{node: b, prometheus: \"127.0.0.1:%d\", alertmanager: \"127.0.0.1:%d\"}]"
            .formatted(PROMETHEUS, SECOND));
    Monitoring second =
        HttpMonitoring.namedIn(prepared, new NodeId("b"), PATIENT).find().getFirst();
    for (int number = 1; number <= 23; number++) {
      second.add(
          new Monitoring.Silence(
              ImmutableSet.of(new Monitoring.Matcher("node", "n" + number, false, false)),
              Instant.now().plus(HOUR.multipliedBy(number)),
              "amtool",
              "x".repeat(5000)));
    }

    install(PROMETHEUS, FIRST, SECOND);

    Silences shown =
        await("the status has them").until(() -> status(node), all -> all.getOmitted() == 3);
    assertThat(shown.getActiveList()).hasSize(20);
    assertThat(shown.getActive(0).getMatchers()).isEqualTo("node!=\"n23\"");
    assertThat(shown.getActive(0).getNodesList()).containsExactly("b");
    assertThat(shown.getSerializedSize()).isLessThan(6000);
  }

  @Test
  void whatCannotBeSilencedIsRefusedWithItsReason() throws Exception {
    ControlPlaneBlockingStub node = node();
    refused(node, silence("NodeDown", "", HOUR), "FAILED_PRECONDITION", "knows no Alertmanager");
    Files.writeString(file, "nodes: [{node: a}]");
    refused(node, silence("NodeDown", "", HOUR), "monitoring.yaml", "prometheus");
    install(NOTHING, FIRST, SECOND);
    refused(node, silence("NodeDown", "", HOUR), "name cannot be checked", "cannot be reached");

    install(PROMETHEUS, FIRST, SECOND);
    refused(node, silence("Watchdog", "", HOUR), "INVALID_ARGUMENT", "heartbeat");
    refused(node, silence("nodedown", "", HOUR), "no alert 'nodedown'", "did you mean 'NodeDown'");
    refused(node, silence("recorded", "", HOUR), "no alert 'recorded'");
    refused(node, silence(".*", "", HOUR), "no alert '.*'");
    refused(node, silence("", "", HOUR), "not a name");
    refused(node, silence("NodeDown", "paper", HOUR), "no gateway 'paper'");
    refused(node, silence("NodeDown", "", Duration.ofSeconds(59)), "1 minute to 90 days");
    refused(node, silence("NodeDown", "", Duration.ofDays(90).plusSeconds(1)), "90 days");
    refused(node, silence("NodeDown", "", Duration.ofSeconds(Long.MAX_VALUE)), "90 days");
    assertThatThrownBy(() -> node.unsilenceAlert(unsilence("NodeDwn", "")))
        .hasMessageContaining("did you mean 'NodeDown'");
    assertThat(audible(FIRST)).hasSize(3);
  }

  private static void refused(
      ControlPlaneBlockingStub node, SilenceAlertRequest request, String... words) {
    assertThatThrownBy(() -> node.silenceAlert(request)).hasMessageContainingAll(words);
  }
}
