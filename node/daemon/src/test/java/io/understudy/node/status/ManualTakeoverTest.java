package io.understudy.node.status;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.wire.ShownMessages;
import io.understudy.v1.Advice;
import io.understudy.v1.Cell;
import io.understudy.v1.Gateway;
import java.time.Duration;
import java.util.Collection;
import org.junit.jupiter.api.Test;

/** What node a says of a gateway whose leader needs no lease. */
class ManualTakeoverTest {
  private static final String SILENT =
      "Not known whether orders pass: the leader, node b, gives no sign of life, and may still be trading";

  private final ClusterScript cluster = new ClusterScript().manualTakeover().claimed(7);

  private void aLeads() {
    cluster.cell(A, Phase.SERVING, 7).elected(A, B).custodyAlone(A, 7);
  }

  private void bLeads() {
    cluster.cell(B, Phase.SERVING, 7).elected(B, A).custodyAlone(B, 7);
  }

  private void bIsGone() {
    bLeads();
    cluster.gone(B).notReady(A, ReasonCode.HELD_ALONE.text(), "held");
  }

  private Gateway gateway() {
    return ClusterView.of(cluster.status(), ImmutableMap.of()).getGateways(0);
  }

  private String verdict() {
    return ShownMessages.word(gateway().getVerdict().getLevel())
        + ": "
        + gateway().getVerdict().getSentence();
  }

  private Advice advice() {
    assertThat(gateway().getVerdict().getAdviceList()).hasSize(1);
    return gateway().getVerdict().getAdvice(0);
  }

  private Collection<String> runbooks() {
    NodeStatus status = cluster.status();
    return Runbooks.of(ClusterView.of(status, ImmutableMap.of()), status).values();
  }

  @Test
  void aHealthyClusterIsQuietOnBothNodes() {
    aLeads();
    assertThat(gateway().getVerdict().getSentence())
        .isEqualTo("Orders pass through node a to IBKR");
    assertThat(gateway().getVerdict().getDegraded()).isFalse();
    assertThat(gateway().getManualTakeover()).isTrue();
    assertThat(runbooks()).isEmpty();

    cluster.cell(A, Phase.STANDBY, 0);
    bLeads();
    assertThat(gateway().getVerdict().getSentence())
        .isEqualTo("Orders pass through node b to IBKR");
    assertThat(gateway().getCellsList()).noneMatch(Cell::hasMayLeadIn);
    assertThat(runbooks()).isEmpty();
  }

  @Test
  void custodySaysWhetherTheTakeoverIsManualWhereTheNodesDiffer() {
    assertThat(gateway().getManualTakeover()).as("before a login").isTrue();
    cluster.custody(B, 7);
    assertThat(gateway().getManualTakeover()).isFalse();
    cluster.runs(ClusterScript.SETTINGS).custodyAlone(B, 7);
    assertThat(gateway().getManualTakeover()).isTrue();
    cluster.custodyAlone(A, 7);
    assertThat(gateway().getManualTakeover()).as("a single node").isFalse();
  }

  @Test
  void aLeaderWithoutAQuorumSaysWhetherOrdersPass() {
    aLeads();
    cluster.connected(false).withoutLease();
    assertThat(verdict()).startsWith("CRITICAL: Orders pass through node a to IBKR");

    cluster.gate(A, false).reason(A, ReasonCode.CUSTODY_IN_DOUBT.text(), "in doubt");
    String doubt =
        "CRITICAL: No orders pass: node a had neither coordination nor IBKR, and may have been replaced";
    assertThat(verdict()).isEqualTo(doubt);
    cluster.connected(true);
    assertThat(verdict()).isEqualTo(doubt);
    assertThat(advice().getSentence()).startsWith("it keeps its session");
    assertThat(runbooks()).containsOnly("alerts/ServingWithoutCoordination");
  }

  @Test
  void beforeTheSessionTimeoutNoAutomaticTakeoverIsPromised() {
    bLeads();
    cluster.lastContact(Duration.ofSeconds(7)).bDoesNotAnswer(Duration.ofSeconds(7));
    assertThat(verdict()).isEqualTo("WARNING: " + SILENT);
    assertThat(advice().getSentence()).startsWith("no takeover will happen by itself");
    assertThat(advice().getCode()).isEmpty();
  }

  @Test
  void aSilentLeaderNeedsAnOperator() {
    bIsGone();
    assertThat(verdict()).isEqualTo("CRITICAL: " + SILENT);
    assertThat(gateway().getVerdict().getDegraded()).isTrue();
    assertThat(advice().getCode()).isEqualTo("TakeoverNeeded");
    assertThat(VerdictText.byGateway(cluster.status()).get("live"))
        .contains(
            "no takeover will happen by itself: switch the host of node b off at its provider",
            "a failed ssh or ping proves nothing",
            "`understudy failover --to a --force`");
  }

  @Test
  void aStandbyThatHasRestartedDoesNotAskForASecondNode() {
    bIsGone();
    cluster.alone();
    assertThat(verdict()).isEqualTo("CRITICAL: " + SILENT);
    assertThat(advice().getCode()).isEqualTo("TakeoverNeeded");
  }

  @Test
  void aHaltOrLogoutOnRecordDoesNotCountAsObeyed() {
    bIsGone();
    cluster.directives(all -> all.withTradingHalted(true));
    assertThat(verdict()).endsWith(SILENT + " unless the halt has reached it");
    cluster.directives(all -> all.withLoggedOut(true));
    assertThat(verdict()).endsWith(SILENT + " unless the logout has reached it");
  }

  @Test
  void aStandbyWithoutAQuorumOffersNoForcedTakeover() {
    bLeads();
    cluster.connected(false).lastContact(Duration.ofSeconds(70));
    assertThat(verdict()).isEqualTo("CRITICAL: " + SILENT);
    assertThat(advice().getSentence()).contains("without a quorum").doesNotContain("--force");
    assertThat(runbooks()).contains("alerts/TakeoverNeeded");
  }

  @Test
  void aLeaderThatAnswersSaysWhetherItStillLeads() {
    bIsGone();
    cluster.bAnswers(7);
    assertThat(verdict())
        .startsWith("CRITICAL: Orders may still pass: node b answers and still leads");
    assertThat(advice().getCode()).isEmpty();
    cluster.bAnswers(0);
    assertThat(verdict())
        .startsWith("CRITICAL: No orders pass: node b answers and no longer leads");
  }

  @Test
  void aForcedTakeoverEndsTheCallForOne() {
    bIsGone();
    cluster.claimed(8).cell(A, Phase.FENCING, 8);
    assertThat(verdict()).isEqualTo("WARNING: No orders pass yet: node a takes over");
  }
}
