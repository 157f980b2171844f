package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import io.understudy.node.core.drill.DrillStage;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.ClusterView;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.SampleDrill;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the page says first, in every state that a cluster can be in. */
class HeadlineTest {
  private static final Instant NIGHT = Instant.parse("2026-11-20T21:47:13.5Z");
  private static final String WHY = ", with the reason \"why\"";
  private static final String AT_NIGHT = " by alice at 2026-11-20T21:47:13Z";

  /** Node a leads under epoch 7 and serves, node b could take over. */
  private static ClusterScript serving() {
    return new ClusterScript().cell(A, Phase.SERVING, 7).elected(A, B).claimed(7).custody(A, 7);
  }

  private static ImmutableList<String> said(NodeStatus status) {
    return Streams.stream(shown(status).get("headlines"))
        .map(headline -> headline.get("level").asText() + " " + headline.get("sentence").asText())
        .collect(ImmutableList.toImmutableList());
  }

  private static Directives given(Directives directives, String command) {
    return directives.withCompleted(
        new CompletedRequest(command, command, "alice", "why", new Epoch(7), NIGHT));
  }

  private static ClusterScript unreachableLeader(ClusterScript cluster) {
    return cluster
        .cell(A, Phase.STANDBY, 0)
        .cell(B, Phase.SERVING, 7)
        .elected(B, A)
        .custody(B, 7)
        .peer(
            new PeerView(
                B,
                false,
                NIGHT,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                ImmutableList.of(),
                ImmutableList.of()));
  }

  private static Arguments row(String expected, Consumer<ClusterScript> change) {
    return Arguments.of(expected, change);
  }

  private static Arguments phase(String expected, Phase phase, String code) {
    return row(expected, cluster -> cluster.cell(A, phase, 7).reason(A, code, "because"));
  }

  private static Arguments wish(String expected, boolean open, UnaryOperator<Directives> change) {
    return row(expected, cluster -> cluster.gate(A, open).directives(change));
  }

  static Stream<Arguments> states() {
    return Stream.of(
        row("WELL Orders pass through node a to IBKR", _ -> {}),
        row("WELL Orders pass through node a to IBKR", cluster -> cluster.programs(A, 1)),
        row(
            "WELL Orders pass through node a to IBKR. No program is connected",
            cluster -> cluster.programs(A, 0)),
        row(
            "WARNING No new program could connect through node a: no greeting",
            cluster -> cluster.reason(A, "NoNewConnections", "no greeting")),
        row(
            "CRITICAL Programs cannot connect through node a: no greeting",
            cluster -> cluster.reason(A, "ProgramsTurnedAway", "no greeting")),
        row(
            "WARNING Orders pass through node a to IBKR, but no other node could take over",
            cluster -> cluster.gone(B)),
        row(
            "CRITICAL Orders pass through node a to IBKR, but no other node could take over: logins are"
                + " locked",
            cluster -> cluster.ledger(LoginLedger.EMPTY.locked(Instant.MAX, "3 failures"))),
        row(
            "WELL Orders pass through node a to IBKR",
            cluster ->
                cluster.ledger(LoginLedger.EMPTY.locked(cluster.now(), "a lock that is over"))),
        row(
            "WARNING Orders pass through node a to IBKR, with 1 warning",
            cluster -> cluster.servers(server(true), server(true), server(false))),
        row(
            "CRITICAL Orders pass through node a to IBKR, with 2 warnings",
            cluster -> cluster.servers(server(true), server(false), server(false))),
        row(
            "INFO Orders pass through node a to IBKR (crash drill)",
            cluster -> cluster.drill(SampleDrill.of("drill-1", DrillStage.RECOVERED, NIGHT))),
        row(
            "CRITICAL Orders pass through node a and node b at once: only one node may serve",
            cluster -> cluster.cell(B, Phase.SERVING, 8)),
        row(
            "WARNING Not known whether orders pass: the leader, node b, gives no sign of life",
            cluster -> unreachableLeader(cluster).lastContact(Duration.ofSeconds(7))),
        row(
            "WELL Orders pass through node b to IBKR",
            cluster -> unreachableLeader(cluster).lastContact(Duration.ofSeconds(5))),
        // Directives.
        wish(
            "WARNING No orders pass: halted" + AT_NIGHT + WHY,
            false,
            d -> given(d, "halt").withTradingHalted(true)),
        wish(
            "WARNING Orders may still pass: halted" + AT_NIGHT + WHY,
            true,
            d -> given(d, "halt").withTradingHalted(true)),
        wish(
            "WARNING No orders pass: halted by an operator", false, d -> d.withTradingHalted(true)),
        row(
            "WARNING No orders pass: halted" + AT_NIGHT + WHY,
            cluster ->
                cluster
                    .cell(A, Phase.LOGGING_IN, 7)
                    .directives(d -> given(d, "halt").withTradingHalted(true))),
        wish(
            "WARNING Orders pass through node a to IBKR, but no other node could take over: paused"
                + AT_NIGHT,
            true,
            d -> given(d, "pause").withPaused(true)),
        row(
            "CRITICAL No orders pass: paused" + AT_NIGHT,
            cluster ->
                cluster
                    .cell(A, Phase.STANDBY, 0)
                    .directives(d -> given(d, "pause").withPaused(true))),
        row(
            "WARNING No orders pass: logged out" + AT_NIGHT,
            cluster ->
                cluster
                    .cell(A, Phase.STANDBY, 0)
                    .directives(d -> given(d, "logout").withLoggedOut(true))),
        wish(
            "WARNING Orders may still pass: logged out" + AT_NIGHT,
            true,
            d -> given(d, "logout").withLoggedOut(true)),
        // On the way to service, and away from it.
        phase("WARNING No orders pass yet: node a is about to take over", Phase.STANDBY, ""),
        phase("WARNING No orders pass yet: node a takes over", Phase.CLAIMING, ""),
        phase("WARNING No orders pass yet: node a takes over", Phase.FENCING, ""),
        phase("WARNING No orders pass yet: node a logs in to IBKR", Phase.LOGGING_IN, ""),
        phase(
            "WARNING No orders pass yet: IBKR is in maintenance",
            Phase.LOGGING_IN,
            "MaintenanceWindow"),
        phase(
            "WARNING No orders pass yet: IBKR refuses requests from node a for now",
            Phase.LOGGING_IN,
            "ShutOut"),
        phase(
            "CRITICAL No orders pass until an operator acts: the login needs a one-time code",
            Phase.LOGGING_IN,
            "CodeAwaited"),
        phase(
            "CRITICAL No orders pass: paused by an operator", Phase.LOGGING_IN, "AutomationPaused"),
        phase(
            "WARNING No orders pass yet: node a waits for its session with IBKR",
            Phase.VERIFYING,
            ""),
        phase("WARNING No orders pass yet: node a compares positions", Phase.RECONCILING, ""),
        row(
            "CRITICAL No orders pass: node a cannot compare positions",
            cluster -> cluster.cell(A, Phase.RECONCILING, 7).notCompared(A, "no such file")),
        phase(
            "CRITICAL No orders pass: the clock of node a is wrong", Phase.LOGGING_IN, "ClockSkew"),
        phase("WARNING No orders pass yet: node a logs out", Phase.CEDING, ""),
        row(
            "WARNING No orders pass yet: node a logs out and hands over to node b",
            cluster -> cluster.cell(A, Phase.CEDING, 7).switchover(A, B, 7, "request-1")),
        phase(
            "WARNING No orders pass yet: node a stops its gateway program", Phase.SELF_FENCING, ""),
        row(
            "CRITICAL No orders pass: no node leads",
            cluster -> cluster.cell(A, Phase.STANDBY, 0).elected()),
        // An operator is needed.
        phase(
            "CRITICAL No orders pass until an operator acts: positions on node a differ from what is"
                + " expected",
            Phase.NEEDS_OPERATOR,
            "PositionsDiffer"),
        phase(
            "CRITICAL No orders pass until an operator acts: another session uses the login",
            Phase.NEEDS_OPERATOR,
            "CompetingSession"),
        phase(
            "CRITICAL No orders pass until an operator acts: the login needs a one-time code",
            Phase.NEEDS_OPERATOR,
            "OperatorCodeNeeded"),
        phase(
            "CRITICAL No orders pass until an operator acts: logins are locked",
            Phase.NEEDS_OPERATOR,
            "LoginsLocked"),
        phase(
            "CRITICAL No orders pass until an operator acts: logins are locked",
            Phase.NEEDS_OPERATOR,
            LoginResult.Kind.LOCKED_OUT.name()),
        phase(
            "CRITICAL No orders pass until an operator acts: too many logins in a row have failed",
            Phase.NEEDS_OPERATOR,
            "LoginBudgetSpent"),
        phase(
            "CRITICAL No orders pass until an operator acts: node a cannot log in to IBKR",
            Phase.NEEDS_OPERATOR,
            "PAGE_UNRECOGNISED"),
        // It serves, and something between clients and IBKR does not.
        row(
            "WARNING No orders pass yet: node a opens its trading gate",
            cluster -> cluster.gate(A, false)),
        row(
            "CRITICAL No orders pass: node a cannot open its trading gate",
            cluster -> cluster.gate(A, false).reason(A, "RelayDoesNotOpen", "in use")),
        row(
            "WARNING Not known whether orders pass: the session on node a does not answer",
            cluster -> cluster.session(A, SessionState.UNKNOWN)),
        row(
            "WARNING No orders pass yet: node a has lost its session with IBKR",
            cluster -> cluster.session(A, SessionState.NOT_ESTABLISHED)),
        row(
            "WARNING No orders pass yet: node a has lost its session with IBKR",
            cluster -> cluster.gate(A, false).session(A, SessionState.LOGGED_OUT)),
        row(
            "WARNING No orders pass yet: another session uses the login that node a holds",
            cluster -> cluster.session(A, SessionState.COMPETING)),
        // The node that shows the page is on its own.
        row(
            "CRITICAL Orders may still pass: node a has lost contact with coordination",
            cluster -> cluster.connected(false)),
        row(
            "CRITICAL Not known whether orders pass: node a has lost contact with coordination",
            cluster ->
                cluster
                    .cell(A, Phase.STANDBY, 0)
                    .cell(B, Phase.SERVING, 7)
                    .elected(B, A)
                    .connected(false)));
  }

  private static ServerView server(boolean up) {
    return new ServerView("10.77.0.1:2281", up, up ? "follower" : "it does not answer");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("states")
  void everyStateSaysWhetherOrdersPass(String expected, Consumer<ClusterScript> change) {
    ClusterScript cluster = serving();
    change.accept(cluster);
    assertThat(said(cluster.status())).containsExactly(expected);
  }

  @Test
  void onlyWhatIsWellIsGreenAndAllElseComesWithWhatToDo() {
    int states = 0;
    for (Phase phase : Phase.values()) {
      for (SessionState session : SessionState.values()) {
        for (int flags = 0; flags < 64; flags++) {
          boolean open = (flags & 1) > 0;
          boolean halted = (flags & 2) > 0;
          boolean paused = (flags & 4) > 0;
          boolean loggedOut = (flags & 8) > 0;
          boolean connected = (flags & 16) > 0;
          boolean standby = (flags & 32) > 0;
          ClusterScript cluster =
              serving()
                  .cell(A, phase, 7)
                  .gate(A, open)
                  .session(A, session)
                  .directives(
                      d -> d.withTradingHalted(halted).withPaused(paused).withLoggedOut(loggedOut))
                  .connected(connected);
          boolean well =
              phase == Phase.SERVING
                  && session == SessionState.ESTABLISHED
                  && open
                  && connected
                  && standby
                  && !halted
                  && !paused
                  && !loggedOut;
          JsonNode shown = shown((standby ? cluster : cluster.gone(B)).status());
          String level = shown.at("/headlines/0/level").asText();
          assertThat(level.equals("WELL"))
              .as("%s %s %s", phase, session, shown.at("/headlines/0/sentence"))
              .isEqualTo(well);
          assertThat(shown.at("/gateways/0/cells/0/level").asText())
              .as("the card of a: %s", shown)
              .isEqualTo(level);
          assertThat(shown.at("/gateways/0/cells/1/level").isMissingNode())
              .as("the card of b: %s", shown)
              .isTrue();
          assertThat(shown.at("/attention").isEmpty()).as("what to do: %s", shown).isEqualTo(well);
          states++;
        }
      }
    }
    assertThat(states).isEqualTo(Phase.values().length * SessionState.values().length * 64);
  }

  /** Node b leads here, because a bare "a" cannot be told from the article. */
  @Test
  void noVerdictOrAdviceHasABareNodeName() {
    for (Phase phase : Phase.values()) {
      for (SessionState session : SessionState.values()) {
        assertNoBareName(ledByB(phase).session(B, session));
      }
      for (ReasonCode why : EnumSet.complementOf(EnumSet.of(ReasonCode.OTHER))) {
        assertNoBareName(ledByB(phase).reason(B, why.text(), "why"));
      }
    }
  }

  private static ClusterScript ledByB(Phase phase) {
    return new ClusterScript().elected(B, A).claimed(7).custody(B, 7).cell(B, phase, 7);
  }

  private static void assertNoBareName(ClusterScript cluster) {
    assertThat(shown(cluster.status()).findValuesAsText("sentence"))
        .isNotEmpty()
        .allSatisfy(text -> assertThat(text).doesNotContainPattern("(?<!node |--to )\\bb\\b"));
  }

  private static JsonNode shown(NodeStatus status) {
    return ClusterJson.picture(ClusterView.of(status, ImmutableMap.of()), status, OtherPages.NONE);
  }

  @Test
  void nothingIsWrongWithTheNodesOfAHealthyCluster() {
    assertThat(shown(serving().status()).findValues("wrong"))
        .hasSize(2)
        .allMatch(JsonNode::isEmpty);
  }

  @Test
  void aNodeThatIsStillStoppingIsNotGreenWhileAnotherServes() {
    ClusterScript cluster = serving().cell(B, Phase.SELF_FENCING, 6);
    assertThat(shown(cluster.status()).at("/gateways/0/cells/1/level").asText())
        .isEqualTo("WARNING");
  }

  @Test
  void ofSeveralGatewaysTheMostUrgentComesFirst() {
    NodeStatus status = withPaper(serving().status());
    assertThat(said(status))
        .containsExactly(
            "CRITICAL No orders pass: no node leads", "WELL Orders pass through node a to IBKR");
    assertThat(shown(status).at("/headlines").findValuesAsText("gateway"))
        .containsExactly("paper", "live");
  }

  /** The same cluster with a second gateway, which no node has reported yet. */
  private static NodeStatus withPaper(NodeStatus s) {
    CoordinationSnapshot snapshot = s.cluster().orElseThrow();
    GatewayRecords records = Iterables.getOnlyElement(snapshot.gateways().values());
    return LivingLoop.with(
        s,
        s.at(),
        Optional.of(
            new CoordinationSnapshot(
                snapshot.nodes(),
                ImmutableMap.of(ClusterScript.LIVE, records, new GatewayId("paper"), records))));
  }

  @Test
  void whereThereAreSeveralGatewaysEachCommandNamesOne() {
    ClusterScript cluster = serving().gate(A, false).directives(d -> d.withTradingHalted(true));
    assertThat(shown(withPaper(cluster.status())).at("/attention").findValuesAsText("sentence"))
        .contains(
            "`understudy unhalt -g live` lets orders pass again",
            "`understudy unhalt -g paper` lets orders pass again");
  }

  @Test
  void aClusterThatWasMadeForOneNodeIsGreen() {
    ClusterScript cluster = serving().alone().servers(server(true));
    assertThat(said(cluster.status())).containsExactly("WELL Orders pass through node a to IBKR");
    assertThat(shown(cluster.status()).at("/attention").findValuesAsText("level"))
        .containsExactly("INFO");

    cluster.ledger(LoginLedger.EMPTY.withUnconfirmed(B, NIGHT));
    assertThat(said(cluster.status()))
        .containsExactly(
            "WARNING Orders pass through node a to IBKR, but no other node could take over");
  }

  @Test
  void aNodeWithoutGatewaysSaysSo() {
    ClusterScript cluster = serving().gone(A).withoutSnapshot();
    assertThat(said(cluster.status()))
        .containsExactly(
            "WARNING Not known whether orders pass: node a does not know any gateway yet");
  }
}
