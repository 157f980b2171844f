package io.understudy.node.status;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.drill.DrillStage;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.node.core.gateway.ProgramReport.Deadline;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.peers.PeerCondition;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.TermResults;
import io.understudy.node.loop.Installation;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.SampleCell;
import io.understudy.node.testing.SampleDrill;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a person is told, and that nothing is said when all is well. */
class AttentionTest {
  private final ClusterScript cluster = new ClusterScript();

  @BeforeEach
  void serve() {
    cluster.cell(A, Phase.SERVING, 7).elected(A, B).claimed(7).custody(A, 7);
  }

  private ImmutableList<String> said() {
    NodeStatus status = cluster.status();
    return Attention.of(ClusterView.of(status, ImmutableMap.of()), status).stream()
        .map(note -> note.level() + " " + note.about() + ": " + note.sentence())
        .collect(ImmutableList.toImmutableList());
  }

  @Test
  void aHealthyClusterWantsNothing() {
    assertThat(said()).isEmpty();
  }

  @Test
  void aDifferenceWhileServingIsAWarning() {
    cluster.reconciled(
        A, new ReconciliationReport(2, 1, ImmutableList.of(), 0, -1, false, Optional.empty()));
    assertThat(said())
        .singleElement()
        .asString()
        .startsWith("WARNING")
        .contains("positions on node a differ from what is expected, and orders pass");
  }

  @Test
  void aSettingThatDiffersIsAWarning() {
    cluster.results(A, TermResults.NONE.withSettings("api-log stays false instead of true", ""));
    assertThat(said())
        .singleElement()
        .asString()
        .startsWith("WARNING")
        .contains("on node a are not as declared: api-log stays false instead of true; correct");
  }

  @Test
  void aSettingThatIsNotDeclaredIsNoWarning() {
    cluster.results(A, TermResults.NONE.withSettings("", "api-log was set to true by hand"));
    assertThat(said()).singleElement().asString().startsWith("INFO").endsWith("by hand");
  }

  @Test
  void aReadOnlyThatCouldNotBeSetIsCriticalAndHasAWayOut() {
    cluster.gate(A, false).reason(A, "ReadOnlyDiffers", "IB Gateway takes orders");
    assertThat(said())
        .singleElement()
        .asString()
        .startsWith("CRITICAL")
        .contains("set \"Read-Only API\" by hand in `understudy gateway view live --reason");
  }

  @Test
  void aWindowThatMayHoldUpOrdersDegradesAGatewayThatServes() {
    cluster.results(A, TermResults.NONE.withOpenWindow(Optional.of("Order Preview")));
    assertThat(said())
        .containsExactly(
            "CRITICAL gateway live: the window \"Order Preview\" on node a waits for an answer, and may"
                + " hold up orders: `understudy gateway windows live` shows it");
    Cluster shown = ClusterView.of(cluster.status(), ImmutableMap.of());
    assertThat(shown.getGateways(0).getVerdict().getDegraded()).isTrue();
  }

  @Test
  void aDeadlineOfIbkrIsCriticalOnlyInItsLastWeek() {
    announce(Deadline.VERSION, "", Optional.of(cluster.now().plus(Duration.ofDays(8))));
    assertThat(said())
        .containsExactly(
            "WARNING gateway live: IBKR ends support for the version of IB Gateway on a on"
                + " 2026-11-28: download the current installer, and run `understudy cluster apply"
                + " --program FILE`");

    announce(Deadline.PASSWORD, "", Optional.of(cluster.now().plus(Duration.ofDays(6))));
    assertThat(said())
        .singleElement()
        .asString()
        .startsWith("CRITICAL")
        .contains("password expires on 2026-11-26");
    Cluster shown = ClusterView.of(cluster.status(), ImmutableMap.of());
    assertThat(shown.getGateways(0).getVerdict().getDegraded()).isFalse();

    announce(Deadline.VERSION, "Upgrade soon", Optional.empty());
    assertThat(said()).singleElement().asString().startsWith("WARNING").contains("Upgrade soon");
  }

  @Test
  void noAdviceNamesACommandThatTheOwnersOwnGatewayRefuses() {
    LoginBudget byTool = new LoginBudget(3, Duration.ofSeconds(30), Duration.ofSeconds(2), true, 1);
    cluster.runs(ClusterScript.SETTINGS.withLoginBudget(byTool));
    announce(Deadline.VERSION, "Upgrade soon", Optional.empty());
    assertThat(said()).singleElement().asString().contains("update your gateway on each node");

    cluster.results(A, TermResults.NONE.withSettings("external.read-only is true", ""));
    cluster.gate(A, false).reason(A, "ReadOnlyDiffers", "external.read-only is true");
    assertThat(said())
        .hasSize(2)
        .allMatch(line -> line.contains("your gateway's own VNC"))
        .noneMatch(line -> line.contains("understudy gateway"));
  }

  @Test
  void aClusterWithoutAnyDrillIsRemindedAfterAMonth() {
    cluster.accepted("first-login", "login").after(Duration.ofDays(29));
    assertThat(said()).isEmpty();
    cluster.after(Duration.ofDays(2));
    assertThat(said())
        .containsExactly(
            "INFO gateway live: no drill has ever been run: `understudy drill plan` shows what one"
                + " would do, and changes nothing");
    cluster.drill(SampleDrill.of("drill-1", DrillStage.PASSED, cluster.now()));
    assertThat(said()).isEmpty();
  }

  @Test
  void aSingleNodeIsNotRemindedOfADrillThatItWouldRefuse() {
    cluster.alone().servers(new ServerView("10.77.0.1:2281", true, "standalone"));
    cluster.accepted("first-login", "login").after(Duration.ofDays(31));
    assertThat(said()).singleElement().asString().contains("only one node");
  }

  @Test
  void aHealthyStandbyNamesItsLeaderAndNoWait() {
    cluster.reason(B, "Standby", "standby, node a leads");
    Cell standby = ClusterView.of(cluster.status(), ImmutableMap.of()).getGateways(0).getCells(1);
    assertThat(standby.getWhy().getSentence()).isEqualTo("standby, node a leads");
    assertThat(standby.hasMayLeadIn()).isTrue();
  }

  private void announce(String subject, String words, Optional<Instant> date) {
    ProgramReport report =
        new ProgramReport("10.45", ImmutableList.of(new Deadline(subject, words, date)));
    cluster.results(A, TermResults.NONE.withProgram(report.ifAny()));
  }

  @Test
  void theProjectOfAGatewayWithoutAnEngineIsComparedToo() {
    reportProject(A, "gateway-settings/x=1");
    reportProject(B, "gateway-settings/x=2");

    assertThat(
            ClusterView.of(cluster.status(), ImmutableMap.of())
                .getGateways(0)
                .getVerdict()
                .getAdviceList())
        .singleElement()
        .satisfies(advice ->
            assertThat(advice.getSentence())
                .startsWith("b has another version of the project than a (gateway settings)"));
  }

  private void reportProject(NodeId node, String digests) {
    ProgramReport report = new ProgramReport("", ImmutableList.of(), Optional.of(digests));
    cluster.results(node, TermResults.NONE.withProgram(report.ifAny()));
  }

  @Test
  void aLostStandbyIsAWarningAndServiceGoesOn() {
    cluster.gone(B);
    assertThat(said())
        .containsExactly(
            "WARNING node b: it is down or cut off from coordination: start its host, or run"
                + " `understudy cluster doctor` there; if it is lost for good, run `understudy"
                + " cluster replace b NEW-ADDRESS`");
  }

  @Test
  void aStandbyThatCouldNotTakeOverSaysWhy() {
    CellRecord lame =
        SampleCell.plain(
            ClusterScript.LIVE,
            Phase.STANDBY,
            new Epoch(0),
            cluster.now(),
            new Reason("GatewayDoesNotStart", "its gateway program does not start"),
            false,
            false,
            ProcessState.STOPPED,
            SessionState.LOGGED_OUT,
            "",
            Optional.empty());
    cluster.cell(B, lame);
    assertThat(said())
        .containsExactly(
            "WARNING gateway live: node b could not take over now: its gateway program does not start");
  }

  @Test
  void whatIbkrHoldsAgainstANodeIsSaidWithItsRemedy() {
    NodeStatus status = cluster.status();
    Cluster.Builder shown = ClusterView.of(status, ImmutableMap.of()).toBuilder();
    Cell.Builder standby = shown.getGatewaysBuilder(0).getCellsBuilder(1).setUntried(true);
    Instant now = WireTimes.instant(shown.getAt());
    standby.setShutOutUntil(WireTimes.timestamp(now.plusSeconds(540)));
    shown
        .getGatewaysBuilder(0)
        .getCellsBuilder(0)
        .setShutOutUntil(WireTimes.timestamp(now.minusSeconds(1)));
    assertThat(Attention.of(shown.build(), status))
        .extracting(note -> note.level() + " " + note.about() + ": " + note.sentence())
        .containsExactly(
            "WARNING gateway live: no login from node b is recorded for the last 100 days, and IBKR may"
                + " refuse one: find out with `understudy drill run --kind switchover`",
            "WARNING node b: IBKR refuses everything from there until 2026-11-20T12:09:00Z, because it received too many requests: look for programs that bypass the relay");
  }

  @Test
  void refusalsAreAWarningUnlessTheyAreAFewSilentConnections() {
    NodeStatus status = cluster.status();
    Cluster.Builder shown = ClusterView.of(status, ImmutableMap.of()).toBuilder();
    shown
        .getGatewaysBuilder(0)
        .getCellsBuilder(0)
        .getRelayRefusalsBuilder()
        .setFull(1)
        .setSilent(19);
    shown.getGatewaysBuilder(0).getCellsBuilder(1).getRelayRefusalsBuilder().setSilent(20);
    String line =
        "%s in the last 5 minutes the relay of node %s refused %s: that node's log names the sender";
    assertThat(Attention.of(shown.build(), status))
        .extracting(note -> note.level() + " " + note.sentence())
        .containsExactly(
            line.formatted(
                "WARNING", "a", "1 connection because it had reached its connection limit"),
            line.formatted("WARNING", "b", "20 connections that sent nothing"),
            line.formatted("INFO", "a", "19 connections that sent nothing"));
  }

  @Test
  void aPersonWhoIsNeededComesFirst() {
    cluster
        .cell(A, Phase.NEEDS_OPERATOR, 7)
        .reason(A, "PositionsDiffer", "1 of 2 positions differ")
        .gone(B);
    assertThat(said().getFirst())
        .isEqualTo(
            "CRITICAL gateway live: correct the books, which the node notices by itself,"
                + " or `understudy reconcile --accept ID` accepts a difference");
    cluster.reason(A, "ADDRESS_NOT_CONFIRMED", "this node's address is not confirmed");
    assertThat(said().getFirst())
        .isEqualTo(
            "CRITICAL gateway live: this node's address is not confirmed; when that is fixed,"
                + " `understudy login` tries again");
  }

  @Test
  void refusedOrdersAreAsCriticalAsAShutGate() {
    cluster.cell(A, Phase.SERVING, 7).refusesOrders(A);
    assertThat(said().getFirst()).startsWith("CRITICAL gateway live: correct the books");
    var verdict = ClusterView.of(cluster.status(), ImmutableMap.of()).getGateways(0).getVerdict();
    assertThat(verdict.getDegraded()).isTrue();
    assertThat(verdict.getSentence()).startsWith("No orders pass, and programs can only read");
  }

  @Test
  void aTakeoverThatIsUnderWayIsNotAnAlarm() {
    cluster.cell(A, Phase.LOGGING_IN, 7);
    assertThat(said())
        .containsExactly("WARNING gateway live: nothing to do yet, node a continues by itself");
  }

  @Test
  void aDrillIsSaidWhileItIsUnderWay() {
    Instant begin = Instant.parse("2026-11-20T12:00:00Z");
    cluster.drill(SampleDrill.of("drill-1", DrillStage.FAULT, begin));
    assertThat(said())
        .containsExactly(
            "INFO gateway live: a crash drill is under way until 2026-11-20T12:15:00Z at the"
                + " latest: it is as it is; `understudy drill abort` ends it");
    cluster.drill(SampleDrill.of("drill-1", DrillStage.PASSED, begin));
    assertThat(said()).isEmpty();
  }

  @Test
  void nobodyWhoLeadsIsAnAlarm() {
    cluster.cell(A, Phase.STANDBY, 0).elected();
    assertThat(said())
        .containsExactly(
            "CRITICAL gateway live: if that persists, `understudy cluster doctor` on the host of each"
                + " node finds the cause");
  }

  @Test
  void twoThatServeAreAnAlarm() {
    cluster.cell(B, Phase.SERVING, 8);
    assertThat(said())
        .contains("CRITICAL gateway live: stop `understudyd` on node a, which has the lower epoch");
  }

  @Test
  void eachDirectiveIsSaidWithWhatEndsIt() {
    cluster
        .gate(A, false)
        .directives(d -> d.withTradingHalted(true).withPaused(true).withLoggedOut(true));
    assertThat(said())
        .containsExactly(
            "WARNING gateway live: `understudy unhalt` lets orders pass again",
            "WARNING gateway live: `understudy login` logs in",
            "WARNING gateway live: `understudy resume` lets nodes log in and take over again");
  }

  @Test
  void aLockIsSaidWithItsReason() {
    cluster.ledger(LoginLedger.EMPTY.locked(Instant.MAX, "3 failures in a row"));
    assertThat(said())
        .containsExactly(
            "CRITICAL gateway live: logins are locked (3 failures in a row): fix the cause, then"
                + " `understudy unlock` ends the lock");
    Instant end = cluster.now().plusSeconds(90);
    cluster.ledger(LoginLedger.EMPTY.locked(end, "IBKR says so"));
    assertThat(said())
        .containsExactly(
            "CRITICAL gateway live: logins are locked until 2026-11-20T12:01:30Z (IBKR says so):"
                + " fix the cause, then `understudy unlock` ends the lock");
    cluster.after(Duration.ofSeconds(90));
    assertThat(said()).isEmpty();
  }

  @Test
  void eachUnusableInputIsAWarningOfItsNode() {
    cluster
        .unusableInput("gateways.live.positions.path: p.csv: no such file")
        .reason(B, "UnusableInput", "standby, and orders could not pass after a takeover: q.csv");
    assertThat(said())
        .containsExactly(
            "WARNING node a: gateways.live.positions.path: p.csv: no such file",
            "WARNING node b: standby, and orders could not pass after a takeover: q.csv");
  }

  @Test
  void somebodyElsesSessionIsSaid() {
    cluster.session(A, SessionState.COMPETING);
    assertThat(said())
        .containsExactly(
            "WARNING gateway live: find out who it is: IBKR allows only one session per username");
  }

  @Test
  void aNodeWithoutQuorumSaysThatItKnowsOnlyTheLast() {
    cluster.connected(false);
    assertThat(said())
        .containsExactly(
            "CRITICAL node a: it has no quorum and shows only what it last knew: ask another node");
  }

  @Test
  void aCodeThatIsAwaitedIsSaid() {
    cluster.cell(A, Phase.LOGGING_IN, 7).reason(A, "CodeAwaited", "waits for a code");
    assertThat(said())
        .containsExactly(
            "CRITICAL gateway live: type it on the status page of node a, or `understudy login` asks for the code");
  }

  @Test
  void whatDoesNotFitTogetherBetweenNodesIsSaid() {
    cluster.peer(
        peer(
            new PeerCondition(PeerCondition.Type.VERSION_SKEW, "it runs 0.2.0"),
            new PeerCondition(PeerCondition.Type.SPLIT_VIEW, "it says that b leads live")));
    assertThat(said())
        .containsExactly(
            "CRITICAL node b: it says that b leads live", "INFO node b: it runs 0.2.0");
  }

  @Test
  void aServerThatIsDownIsAWarningAndAMajorityIsAnAlarm() {
    ServerView up = new ServerView("10.77.0.1:2281", true, "leader");
    ServerView down = new ServerView("10.77.0.2:2281", false, "it does not answer");
    cluster.servers(up, up, down);
    cluster.installed(new Installation(ImmutableMap.of("10.77.0.2", "gamma"), ImmutableMap.of()));
    assertThat(said())
        .containsExactly(
            "WARNING coordination: the server of gamma takes no part (it does not answer): start"
                + " its host, or run `understudy cluster doctor` there; if it is lost for good, run"
                + " `understudy cluster replace gamma NEW-ADDRESS`");
    cluster.servers(up, down, down);
    assertThat(said()).hasSize(2).allMatch(note -> note.startsWith("CRITICAL coordination"));
  }

  @Test
  void aCertificateIsReportedAMonthBeforeItsEnd() {
    endsIn("api", 31);
    assertThat(said()).isEmpty();
    endsIn("api", 29);
    assertThat(said())
        .singleElement()
        .asString()
        .startsWith("WARNING node a: a certificate (api) expires on")
        .endsWith("`understudy cluster apply` renews it");
    endsIn("api", 6);
    assertThat(said()).singleElement().asString().startsWith("CRITICAL");
    endsIn("page", -1);
    assertThat(said()).singleElement().asString().startsWith("WARNING").contains("(page) expired");
  }

  private void endsIn(String certificate, int days) {
    Instant end = cluster.status().at().plus(Duration.ofDays(days));
    cluster.installed(new Installation(ImmutableMap.of(), ImmutableMap.of(certificate, end)));
  }

  private static PeerView peer(PeerCondition... conditions) {
    return new PeerView(
        B,
        true,
        Instant.parse("2026-11-20T12:00:00Z"),
        Optional.of(Duration.ofMillis(11)),
        Optional.of(Duration.ofMillis(-3)),
        Optional.empty(),
        Optional.of("0.2.0"),
        ImmutableList.copyOf(conditions),
        ImmutableList.of());
  }
}
