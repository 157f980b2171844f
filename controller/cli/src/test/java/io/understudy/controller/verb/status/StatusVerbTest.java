package io.understudy.controller.verb.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import com.google.rpc.Code;
import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Golden;
import io.understudy.controller.Harness;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.CoordinationServer;
import io.understudy.v1.Directives;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.Gateway;
import io.understudy.v1.HealthLevel;
import io.understudy.v1.HealthVerdict;
import io.understudy.v1.LoginBudget;
import io.understudy.v1.PeerLink;
import io.understudy.v1.Phase;
import io.understudy.v1.Reconciliation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StatusVerbTest {
  private Harness harness;

  @BeforeEach
  void start(@TempDir Path home) {
    harness = new Harness(home);
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  @Test
  void aServingClusterIsShownAsATableAndEndsWithZero() {
    harness.node("127.0.0.1:7101", Clusters.serving());
    Harness.Run run = harness.run("status");
    assertThat(run.err()).isEmpty();
    assertThat(run.out()).isEqualTo(Golden.text("status-serving.txt"));
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void withoutOptionsItIsTheSameAsWithThem() {
    harness.node("127.0.0.1:7101", Clusters.serving());
    assertThat(harness.run("status")).isEqualTo(harness.run("status", "-o", "table"));
    harness.writeContext(List.of());
    assertThat(harness.runAsIs("status").exitCode()).isEqualTo(1);
    assertThat(harness.runAsIs("status")).isEqualTo(harness.runAsIs("status", "-o", "table"));
  }

  @Test
  void aClusterInTroubleSaysWhatIsWrongAndEndsWithThree() {
    harness.node("127.0.0.1:7101", inTrouble());
    Harness.Run run = harness.run("status");
    assertThat(run.out()).isEqualTo(Golden.text("status-trouble.txt"));
    assertThat(run.exitCode()).isEqualTo(3);
  }

  @Test
  void positionsThatWereComparedWithNothingWereNotChecked() {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    Cell.Builder cell = cluster.getGatewaysBuilder(0).getCellsBuilder(0);
    cell.setReconciliation(Reconciliation.newBuilder().setCompared(2));
    FakeControlPlane node = harness.node("127.0.0.1:7101", cluster.build());
    assertThat(harness.run("status").out())
        .contains("positions     2 compared on node a, none differs");
    cell.getReconciliationBuilder().setUnchecked(true);
    node.become(cluster.build());
    assertThat(harness.run("status").out())
        .contains("positions     not checked on node a: IBKR has 2")
        .doesNotContain("differs");
  }

  @Test
  void aResultShowsItsFillsItsAgeAndItsBooks() {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    cluster
        .getGatewaysBuilder(0)
        .getCellsBuilder(0)
        .getReconciliationBuilder()
        .setCompared(2)
        .setAt(Clusters.at(Clusters.NOW.minusSeconds(20)))
        .setBooksAt(Clusters.at(Clusters.NOW.minusSeconds(50)))
        .setBooksCarriedFrom("b")
        .getExplanationBuilder()
        .setPassed(1)
        .setFills(4)
        .addFirst("sold 5 of 265598");
    harness.node("127.0.0.1:7101", cluster.build());
    assertThat(harness.run("status").out())
        .containsSubsequence(
            "2 compared on node a, none differs after the fills",
            "fills explain 1 difference",
            "sold 5 of 265598",
            "and 3 more fills",
            "result of 2026-11-20 11:59:45 (20",
            "books of 2026-11-20 11:59:15 (50",
            " ago), carried from b");
  }

  @Test
  void aFailedComparisonReplacesTheResultBeforeIt() {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    Cell.Builder cell = cluster.getGatewaysBuilder(0).getCellsBuilder(0);
    cell.setReconciliation(Reconciliation.newBuilder().setCompared(2));
    cell.getComparisonFailureBuilder().setAt(Clusters.at(Clusters.NOW));
    harness.node("127.0.0.1:7101", cluster.build());
    assertThat(harness.run("status").out())
        .contains("positions     the last comparison on node a failed at 2026-11-20 12:00:05")
        .doesNotContain("none differs");
  }

  @Test
  void openOrdersAreListedByTheirNumber() {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    var orders =
        cluster
            .getGatewaysBuilder(0)
            .getCellsBuilder(0)
            .getReconciliationBuilder()
            .getOrdersBuilder()
            .setCount(30);
    for (int id = 9020; id > 9000; id--) {
      orders
          .addFirstBuilder()
          .setId("" + id)
          .setSide("BUY")
          .setQuantity("5")
          .setInstrument("265598")
          .setAccount("U1")
          .setStatus("Submitted")
          .setReference("mine\u001b[2J");
    }
    FakeControlPlane node = harness.node("127.0.0.1:7101", cluster.build());
    assertThat(harness.run("status").out())
        .contains(
            "30 open when positions were read",
            "9020: BUY 5 of 265598 in U1, Submitted (mine",
            "and 27 more; `-o json` has 20")
        .doesNotContain("9017", "\u001b");

    orders.setAt(cluster.getAt().toBuilder().setSeconds(cluster.getAt().getSeconds() - 600));
    node.become(cluster.build());
    assertThat(harness.run("status").out()).contains("list of 2026-11-20 11:50:05 (10 min ago)");

    orders.clear().setFailure("no answer");
    node.become(cluster.build());
    assertThat(harness.run("status").out()).contains("unknown: no answer");
  }

  @Test
  void whatTheProbesSayStandsBelowAndIsNoReasonToFail() {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    cluster
        .getNodesBuilder(1)
        .setLink(
            PeerLink.newBuilder()
                .setReachable(true)
                .setRoundTrip(Clusters.millis(12))
                .setClockOffset(Clusters.millis(2_300))
                .setHandshakeAge(Clusters.millis(48_000)));
    cluster.addServers(
        CoordinationServer.newBuilder().setServer("10.77.0.1:2281").setUp(true).setMode("leader"));
    cluster.addServers(
        CoordinationServer.newBuilder()
            .setServer("10.77.0.3:2281")
            .setMode("does not answer: timeout"));
    harness.node("127.0.0.1:7101", cluster.build());
    Harness.Run run = harness.run("status");
    assertThat(run.out())
        .contains(
            "  peers    b answers, round trip 12 ms, clock 2.3 s ahead, tunnel handshake 48 s ago",
            "  servers  1 of 2 up: 10.77.0.1:2281 leader, 10.77.0.3:2281 does not answer: timeout");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void theDaemonsVerdictIsShownWithItsAdviceAndAloneDecidesTheExitStatus() {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    cluster
        .addAdviceBuilder()
        .setLevel(HealthLevel.HEALTH_LEVEL_WARNING)
        .setAbout("node b")
        .setCode("UnusableInput")
        .setSentence("p.csv: 2026-13-45T00:00:00Z is no time");
    HealthVerdict.Builder verdict =
        cluster
            .getGatewaysBuilder(0)
            .getVerdictBuilder()
            .setLevel(HealthLevel.HEALTH_LEVEL_CRITICAL)
            .setSentence("logins are locked");
    verdict.addAdviceBuilder().setSentence("wait until 2026-11-20T12:09:05Z");
    FakeControlPlane node = harness.node("127.0.0.1:7101", cluster.build());
    Harness.Run run = harness.run("status");
    assertThat(run.out())
        .endsWith(
            """
            Warning: UnusableInput: node b: p.csv: 2026-13-45T00:00:00Z is no time
            Critical: live: logins are locked
              - wait until 2026-11-20 12:09:05
            """);
    assertThat(run.exitCode()).isZero();
    assertThat(harness.run("status", "-o", "yaml").out())
        .contains("level: HEALTH_LEVEL_CRITICAL", "sentence: logins are locked", "code: Unusable");

    verdict.setDegraded(true);
    node.become(cluster.build());
    run = harness.run("status");
    assertThat(run.out()).contains("Degraded: live: logins are locked");
    assertThat(run.exitCode()).isEqualTo(3);
  }

  @Test
  void onlyTheNamedGatewayDecidesTheExitStatus() {
    Cluster.Builder cluster = Clusters.twoGateways().toBuilder();
    cluster.getGatewaysBuilder(1).getVerdictBuilder().setDegraded(true);
    harness.node("127.0.0.1:7101", cluster.build());
    assertThat(harness.run("status").exitCode()).isEqualTo(3);
    assertThat(harness.run("status", "-g", "live").exitCode()).isZero();
  }

  @Test
  void atEightyColumnsTheReasonsStandBelow() {
    harness.node("127.0.0.1:7101", Clusters.serving());
    harness.terminal.screen = true;
    harness.terminal.columns = Optional.of(80);
    harness.variables.put("NO_COLOR", "1");
    Harness.Run run = harness.run("status");
    assertThat(run.out()).isEqualTo(Golden.text("status-narrow.txt"));
  }

  @Test
  void forProgramsEachRowIsALineOfWords() {
    harness.node("127.0.0.1:7101", Clusters.twoGateways());
    List<String[]> rows =
        harness
            .run("status")
            .out()
            .lines()
            .takeWhile(line -> !line.isEmpty())
            .map(line -> line.split(" +", 9))
            .toList();
    assertThat(rows)
        .extracting(row -> row[0])
        .containsExactly("GATEWAY", "live", "live", "paper", "paper");
    assertThat(rows).extracting(row -> row[1]).containsExactly("NODE", "a", "b", "a", "b");
    assertThat(rows.get(2)[7]).isEqualTo("logged-out");
    assertThat(rows.get(2)[8]).startsWith("standby, node a leads");
  }

  @Test
  void coloursAreForScreensAndEndWithNoColor() {
    harness.node("127.0.0.1:7101", Clusters.serving());
    assertThat(harness.run("status").out()).doesNotContain("\u001b");
    harness.terminal.screen = true;
    assertThat(harness.run("status").out()).contains("\u001b[32mSERVING\u001b[0m");
    harness.variables.put("NO_COLOR", "1");
    assertThat(harness.run("status").out()).doesNotContain("\u001b");
  }

  @Test
  void jsonIsTheProtoFormWithAllFields() throws InvalidProtocolBufferException {
    harness.node("127.0.0.1:7101", Clusters.serving());
    Harness.Run run = harness.run("status", "-o", "json");
    Cluster.Builder read = Cluster.newBuilder();
    JsonFormat.parser().merge(run.out(), read);
    assertThat(read.build()).isEqualTo(Clusters.serving());
    assertThat(run.out()).contains("\"gateOpen\": false");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void yamlHoldsTheSame() {
    harness.node("127.0.0.1:7101", Clusters.serving());
    Harness.Run run = harness.run("status", "-o", "yaml");
    assertThat(run.out())
        .contains("answeredBy: a\n")
        .contains("phase: PHASE_SERVING\n")
        .contains("leaseRemaining: 4.820s\n");
  }

  @Test
  void anOptionOfTheRootMayStandBeforeTheVerb() {
    harness.node("127.0.0.1:7101", Clusters.serving());
    assertThat(harness.run("-o", "json", "status").out()).startsWith("{");
  }

  @Test
  void onlyTheNamedGatewayIsShown() {
    harness.node("127.0.0.1:7101", Clusters.twoGateways());
    assertThat(harness.run("status").out()).contains("\nlive ").contains("\npaper ");
    assertThat(harness.run("status", "-g", "paper").out())
        .doesNotContain("\nlive ")
        .contains("\npaper ");
  }

  @Test
  void whereThereAreSeveralGatewaysEachRemedyNamesItsOwn() {
    Cluster.Builder cluster = inTrouble().toBuilder();
    cluster.addGateways(Clusters.loggedOut().getGateways(0).toBuilder().setId("paper"));
    harness.node("127.0.0.1:7101", cluster.build());
    assertThat(harness.run("status").out())
        .contains("`understudy unlock -g live`", "`understudy reconcile --accept ID -g live`");
    assertThat(harness.run("status", "-g", "live").out())
        .contains("`understudy unlock -g live`")
        .doesNotContain("paper");
  }

  @Test
  void aMistypedGatewayIsAnsweredWithTheNearest() {
    harness.node("127.0.0.1:7101", Clusters.twoGateways());
    Harness.Run run = harness.run("status", "-g", "papre");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err())
        .isEqualTo(
            "understudy: Cluster demo has no gateway papre (did you mean 'paper'?); it has live,"
                + " paper.\n");
  }

  @Test
  void aDeadNodeIsSkippedWithANoteWhenVerbose() {
    harness.node("127.0.0.1:7101", Clusters.serving());
    harness.node("127.0.0.1:7102", Clusters.serving());
    harness.kill("127.0.0.1:7101");
    assertThat(harness.run("status").err()).isEmpty();
    Harness.Run run = harness.run("status", "-v");
    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).startsWith("understudy: Skipped: ").contains("127.0.0.1:7101");
  }

  @Test
  void aSilentNodeIsOvertakenByTheNext() {
    harness.node("127.0.0.1:7101", Clusters.serving()).ignoreReads();
    harness.node("127.0.0.1:7102", Clusters.serving());
    assertThat(harness.run("status").exitCode()).isZero();
  }

  @Test
  void whenNobodyAnswersEachEndpointIsNamedAndTheCodeIsFive() {
    harness.node("127.0.0.1:7101", Clusters.serving());
    harness.node("127.0.0.1:7102", Clusters.serving()).ignoreReads();
    harness.kill("127.0.0.1:7101");
    Harness.Run run = harness.run("status", "--timeout", "300ms");
    assertThat(run.exitCode()).isEqualTo(5);
    assertThat(run.out()).isEmpty();
    assertThat(run.err().lines())
        .singleElement()
        .asString()
        .startsWith("understudy: unreachable (UNREACHABLE): No node of context demo answers: ")
        .contains("127.0.0.1:7101", "127.0.0.1:7102 did not answer within 300 ms");
  }

  @Test
  void anAnswerWithQuorumIsPreferredToAStaleOne() {
    harness.node("127.0.0.1:7101", stale());
    harness.node("127.0.0.1:7102", Clusters.serving());
    Harness.Run run = harness.run("status");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).doesNotContain("STALE");
  }

  @Test
  void aStaleAnswerIsBetterThanNoneAndIsDegraded() {
    harness.node("127.0.0.1:7101", stale());
    harness.node("127.0.0.1:7102", Clusters.serving());
    harness.kill("127.0.0.1:7102");
    Harness.Run run = harness.run("status");
    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.out()).contains("STALE for 42 s");
  }

  @Test
  void aNodeThatRefusesToAnswerSaysWhy() {
    FakeControlPlane node = harness.node("127.0.0.1:7101", Clusters.serving());
    node.refuseReads(
        FakeControlPlane.error(
            Code.PERMISSION_DENIED, "PERMISSION_DENIED", "role node may not read", Map.of()));
    Harness.Run run = harness.run("status", "-o", "json");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err())
        .contains("operator.crt is not allowed to do this: role node may not read");
    assertThat(run.out()).contains("\"reason\": \"PERMISSION_DENIED\"");
  }

  @Test
  void aReadyStandbyCouldTakeOver() {
    assertThat(takeover(Clusters.serving())).isEqualTo("node b could take over now");
  }

  @Test
  void aManualTakeoverIsNamed() {
    Cluster.Builder manual = Clusters.serving().toBuilder();
    manual.getGatewaysBuilder(0).setManualTakeover(true);
    assertThat(takeover(manual.build()))
        .isEqualTo("manual; node b could take over now, at your command");
  }

  @Test
  void aManualTakeoverReplacesNoAbsentLeader() {
    Cluster.Builder manual = Clusters.serving().toBuilder();
    manual.getGatewaysBuilder(0).setManualTakeover(true).getCustodyBuilder().setNode("c");
    assertThat(takeover(manual.build())).isEqualTo("manual; no node replaces node c by itself");
  }

  @Test
  void anUnregisteredLeaderWithManualTakeoverIsNotTakenForStopped() {
    Cluster.Builder manual = inTrouble().toBuilder();
    manual.getGatewaysBuilder(0).setManualTakeover(true).getCustodyBuilder().setNode("b");
    harness.node("127.0.0.1:7101", manual.build());
    assertThat(harness.run("status").out())
        .contains("not registered in ZooKeeper; it may still be trading")
        .doesNotContain("is understudyd running there?");
  }

  @Test
  void aPauseHoldsAReadyStandbyBack() {
    Cluster.Builder paused = Clusters.serving().toBuilder();
    paused.getGatewaysBuilder(0).setDirectives(Directives.newBuilder().setPaused(true));
    assertThat(takeover(paused.build()))
        .isEqualTo("node b is ready, and waits for a command: paused");
  }

  @Test
  void lockedLoginsHoldAReadyStandbyBack() {
    Cluster.Builder locked = Clusters.serving().toBuilder();
    locked
        .getGatewaysBuilder(0)
        .getLoginBudgetBuilder()
        .setLockedUntil(Clusters.at(Clusters.NOW.plusSeconds(3600)));
    assertThat(takeover(locked.build()))
        .isEqualTo("node b is ready, and cannot log in: logins are locked");
  }

  @Test
  void aNodeWithoutAQuorumKnowsOfNoTakeover() {
    assertThat(takeover(stale())).isEqualTo("not known: node a has no quorum");
  }

  @Test
  void aLogoutHoldsAReadyStandbyBack() {
    assertThat(takeover(Clusters.loggedOut()))
        .isEqualTo("node b is ready, and waits for a login: logged out");
  }

  private String takeover(Cluster cluster) {
    harness.node("127.0.0.1:7101", cluster);
    return harness
        .run("status")
        .out()
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("takeover"))
        .map(line -> line.replaceFirst("takeover *", ""))
        .collect(Collectors.joining());
  }

  private static Cluster stale() {
    return Clusters.serving().toBuilder().setStale(true).setAge(Clusters.millis(42_000)).build();
  }

  private static Cluster inTrouble() {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    cluster.getNodesBuilder(1).setRegistered(false).setLastContact(Clusters.millis(75_000));
    Gateway.Builder live = cluster.getGatewaysBuilder(0).removeCells(1);
    live.setDirectives(Directives.newBuilder().setPaused(true).setSwitchoverTo("b"));
    live.setLoginBudget(
        LoginBudget.newBuilder()
            .setFailuresInRow(3)
            .setFailuresMax(3)
            .setLockedUntil(Clusters.at(Clusters.NOW.plusSeconds(86400L * 36500)))
            .setLockReason("three failed logins in a row"));
    live.setVerdict(
        Clusters.degraded(
            "No orders pass until an operator acts: positions on node a differ from what is expected",
            "`understudy resume` lets nodes log in and take over again"));
    live.clearLastLogin().clearLastTransition();
    live.getCellsBuilder(0)
        .setPhase(Phase.PHASE_NEEDS_OPERATOR)
        .setGateOpen(false)
        .setWhy(Clusters.why("Discrepancy", "positions differ, an operator has to look"))
        .setReconciliation(
            Reconciliation.newBuilder()
                .setCompared(14)
                .setDiffering(1)
                .addDiscrepancies(
                    Discrepancy.newBuilder()
                        .setId("d1")
                        .setAccount("DU1")
                        .setInstrument("AAPL")
                        .setExpected("100")
                        .setActual("90")
                        .setTolerance("0")));
    return cluster.build();
  }
}
