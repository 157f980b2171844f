package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.ClusterView;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.SampleEngine;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each warning of the page links to a runbook that is served. */
class WarningsRunbookTest {
  private static ClusterScript serving() {
    return new ClusterScript().cell(A, Phase.SERVING, 7).elected(A, B).claimed(7).custody(A, 7);
  }

  private static JsonNode warnings(ClusterScript cluster) {
    NodeStatus status = cluster.status();
    return ClusterJson.picture(ClusterView.of(status, ImmutableMap.of()), status, OtherPages.NONE)
        .path("attention");
  }

  private static List<String> links(ClusterScript cluster) {
    return warnings(cluster).findValuesAsText("runbook");
  }

  private static String alert(String name) {
    return "/runbooks/alerts/" + name + ".html";
  }

  @ParameterizedTest
  @MethodSource("io.understudy.node.page.HeadlineTest#states")
  void inEveryStateEachWarningHasALink(String headline, Consumer<ClusterScript> change) {
    ClusterScript cluster = serving();
    change.accept(cluster);
    assertThat(warnings(cluster)).as(headline).allMatch(warning -> warning.has("runbook"));
  }

  @Test
  void soItHasForEveryReasonOfTheLeader() {
    for (ReasonCode code : ReasonCode.values()) {
      ClusterScript cluster = serving().cell(A, Phase.LOGGING_IN, 7).reason(A, code.text(), "why");
      assertThat(warnings(cluster)).as(code.name()).allMatch(warning -> warning.has("runbook"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "LOGGING_IN, TapPossible, LoginAwaitsTap",
    "LOGGING_IN, ToolFailed, GatewayDown",
    "LOGGING_IN, LoggingIn, LeaderWithoutGate",
    "NEEDS_OPERATOR, PositionsDiffer, ReconciliationMismatch",
    "NEEDS_OPERATOR, SECOND_FACTOR_MISSED, SecondFactorMissed",
    "NEEDS_OPERATOR, ADDRESS_NOT_CONFIRMED, OperatorNeeded"
  })
  void theLeadersReasonChoosesTheRunbook(Phase phase, String code, String runbook) {
    assertThat(links(serving().cell(A, phase, 7).reason(A, code, "why")))
        .containsExactly(alert(runbook));
  }

  @Test
  void eachOfSeveralWarningsHasItsOwn() {
    ClusterScript cluster =
        serving()
            .gone(B)
            .directives(given -> given.withTradingHalted(true))
            .ledger(LoginLedger.EMPTY.locked(Instant.MAX, "3 failures"))
            .servers(
                new ServerView("a:1", true, "leader"),
                new ServerView("b:1", false, "down"),
                new ServerView("c:1", true, "follower"));
    assertThat(links(cluster))
        .containsExactly(
            alert("LoginLocked"), alert("TradingHalted"), alert("NodeDown"), alert("QuorumAtRisk"));
  }

  @Test
  void anUnansweredPlaceAndAFailingHealthCheckHaveTheirs() {
    assertThat(links(serving().engine(A, SampleEngine.writingTo("engine_db"))))
        .containsExactly(alert("UnansweredPlace"));
    assertThat(links(serving().engine(A, SampleEngine.withUnhealthy("web"))))
        .containsExactly(alert("EngineServiceFailing"));
  }
}
