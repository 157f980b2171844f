package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.api.InProcessApi;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.Phase;
import io.understudy.node.http.HttpEndpoints;
import io.understudy.node.loop.LoopPulse;
import io.understudy.node.metrics.NodeMetrics;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.v1.Advice;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.GetClusterRequest;
import io.understudy.v1.HealthVerdict;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The page, {@code /health} and the status that the command line prints say the same. */
class OneVerdictTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static Arguments row(
      String level, boolean degraded, String advice, Consumer<ClusterScript> change) {
    return Arguments.of(level, degraded, advice, change);
  }

  static Stream<Arguments> states() {
    NodeId third = new NodeId("c");
    return Stream.of(
        row("WELL", false, "", _ -> {}),
        row(
            "CRITICAL",
            false,
            "`understudy unlock` ends the lock",
            cluster -> cluster.ledger(LoginLedger.EMPTY.locked(Instant.MAX, "3 failures"))),
        row("WARNING", false, "it is down or cut off", cluster -> cluster.gone(B)),
        row(
            "WARNING",
            false,
            "node b could not take over now: starting",
            cluster -> cluster.notReady(B, "GatewayStarting", "starting")),
        row(
            "WARNING",
            true,
            "node c could not take over now: no program",
            cluster ->
                cluster
                    .cell(third, Phase.STANDBY, 0)
                    .notReady(third, "GatewayDoesNotStart", "no program")),
        row(
            "WARNING",
            true,
            "`understudy unhalt`",
            cluster -> cluster.gate(A, false).directives(d -> d.withTradingHalted(true))),
        row("WARNING", false, "no such file; when that", c -> c.notCompared(A, "no such file")),
        row("CRITICAL", true, "stop `understudyd` on node a", c -> c.cell(B, Phase.SERVING, 8)),
        row("CRITICAL", true, "it has no quorum", cluster -> cluster.connected(false)));
  }

  @ParameterizedTest(name = "{0} {2}")
  @MethodSource("states")
  void allThreeAgree(String level, boolean degraded, String remedy, Consumer<ClusterScript> change)
      throws Exception {
    ClusterScript script =
        new ClusterScript().cell(A, Phase.SERVING, 7).elected(A, B).claimed(7).custody(A, 7);
    change.accept(script);
    FakeNodeControl control = new FakeNodeControl(script.status());

    Cluster status = status(control);
    HealthVerdict verdict = status.getGateways(0).getVerdict();
    List<String> advice =
        Stream.concat(verdict.getAdviceList().stream(), status.getAdviceList().stream())
            .map(Advice::getSentence)
            .toList();
    assertThat(verdict.getLevel().name()).isEqualTo("HEALTH_LEVEL_" + level);
    assertThat(verdict.getDegraded()).isEqualTo(degraded);
    assertThat(String.join("\n", advice)).contains(remedy);
    assertThat(advice.isEmpty()).isEqualTo(remedy.isEmpty());

    JsonNode page = page(control);
    assertThat(page.at("/headlines/0/level").asText()).isEqualTo(level);
    assertThat(page.at("/headlines/0/sentence").asText()).isEqualTo(verdict.getSentence());
    assertThat(page.get("attention").findValuesAsText("sentence"))
        .containsExactlyInAnyOrderElementsOf(advice);

    JsonNode health = health(control, script);
    JsonNode shown = health.at("/gateways/0/verdict");
    assertThat(shown.get("level").asText()).isEqualTo(level);
    assertThat(shown.get("sentence").asText()).isEqualTo(verdict.getSentence());
    assertThat(shown.get("degraded").asBoolean()).isEqualTo(degraded);
    assertThat(
            Stream.of(shown.get("advice"), health.get("advice"))
                .flatMap(each -> each.findValuesAsText("sentence").stream()))
        .containsExactlyElementsOf(advice);
  }

  private static Cluster status(FakeNodeControl control) {
    try (InProcessApi api = new InProcessApi(control)) {
      return ControlPlaneGrpc.newBlockingStub(api.operator())
          .getCluster(GetClusterRequest.getDefaultInstance());
    }
  }

  private static JsonNode page(FakeNodeControl control) throws Exception {
    try (PageFeed feed = new PageFeed(control)) {
      return JSON.readTree(feed.document());
    }
  }

  private static JsonNode health(FakeNodeControl control, ClusterScript script) throws Exception {
    try (NodeMetrics metrics =
            new NodeMetrics(
                control,
                ImmutableList.of(ClusterScript.SETTINGS),
                ImmutableMap.of(),
                ImmutableMap.of(),
                Path.of("."),
                script::now);
        HttpEndpoints endpoints =
            HttpEndpoints.start(
                ImmutableList.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                control,
                metrics,
                new LoopPulse(LoopPulse.SILENCE_MAX_DEFAULT))) {
      URI uri = URI.create("http://127.0.0.1:" + endpoints.addresses().getFirst().getPort());
      HttpURLConnection call = (HttpURLConnection) uri.resolve("/health").toURL().openConnection();
      assertThat(call.getResponseCode()).as("no verdict fails a health check").isEqualTo(200);
      return JSON.readTree(call.getInputStream());
    }
  }
}
