package io.understudy.node.status;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.SampleEngine;
import io.understudy.v1.Advice;
import io.understudy.v1.HealthLevel;
import io.understudy.v1.HealthVerdict;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineAttentionTest {
  private final ClusterScript cluster = new ClusterScript();

  @BeforeEach
  void serve() {
    cluster.cell(A, Phase.SERVING, 7).elected(A, B).claimed(7).custody(A, 7);
    cluster.engine(A, SampleEngine.running(Health.HEALTHY));
    cluster.engine(B, SampleEngine.copied(Condition.IDLE, cluster.now(), ""));
  }

  private HealthVerdict verdict() {
    return ClusterView.of(cluster.status(), ImmutableMap.of()).getGateways(0).getVerdict();
  }

  @Test
  void theStoppedEngineOfAStandbyIsNoWarning() {
    assertThat(verdict().getLevel()).isEqualTo(HealthLevel.HEALTH_LEVEL_WELL);
    assertThat(verdict().getAdviceList()).isEmpty();
    assertThat(verdict().getDegraded()).isFalse();
  }

  @Test
  void aFailingServiceIsAWarningThatNamesIt() {
    cluster.engine(A, SampleEngine.withFailingService("side has ended"));

    assertThat(verdict().getDegraded()).isFalse();
    assertThat(verdict().getAdviceList())
        .extracting(advice -> advice.getCode() + ": " + advice.getSentence())
        .containsExactly(
            "EngineServiceFailing: a service of the engine on a is failing: side has ended");
  }

  @ParameterizedTest
  @CsvSource({
    "NEEDS_OPERATOR, EngineNeedsOperator, waits for an operator",
    "FAILED, EngineDown, has failed",
    "UNKNOWN, EngineDown, cannot be observed"
  })
  void anEngineThatDoesNotTradeIsInTheHeadline(Condition condition, String code, String words) {
    cluster.engine(A, SampleEngine.in(condition, "because"));

    assertThat(verdict().getLevel()).isEqualTo(HealthLevel.HEALTH_LEVEL_CRITICAL);
    assertThat(verdict().getDegraded()).isTrue();
    assertThat(verdict().getSentence()).endsWith(", but the engine " + words);
    assertThat(verdict().getAdviceList())
        .extracting(advice -> advice.getCode() + ": " + advice.getSentence())
        .containsExactly(code + ": the engine on a " + words + ": because");
  }

  @Test
  void anEngineThatStartsIsNotUnhealthyYet() {
    cluster.engine(A, SampleEngine.in(Condition.STARTING, "it starts"));
    assertThat(verdict().getDegraded()).isFalse();

    cluster.engine(A, SampleEngine.running(Health.UNHEALTHY));
    assertThat(verdict().getSentence()).endsWith("but the engine is unhealthy");
  }

  @Test
  void aFailingCopyIsOneWarning() {
    cluster.engine(B, SampleEngine.copied(Condition.IDLE, cluster.now(), "the disk is full"));
    assertThat(verdict().getAdviceList())
        .extracting(Advice::getSentence)
        .containsExactly("copying the engine's state fails on b: the disk is full");

    cluster.notReady(B, ReasonCode.ENGINE_NOT_READY.text(), "no copy: the disk is full");
    assertThat(verdict().getAdviceList())
        .extracting(Advice::getSentence)
        .containsExactly("b could not take over now: no copy: the disk is full");
    assertThat(verdict().getDegraded()).isTrue();

    cluster.engine(B, SampleEngine.copied(Condition.IDLE, cluster.now(), ""));
    assertThat(verdict().getDegraded()).as("the copy is only late").isFalse();
  }

  @Test
  void stateThatWouldStayBehindIsOneWarning() {
    cluster.engine(A, SampleEngine.writingTo("/opt/engine/data"));
    cluster.engine(B, SampleEngine.writingTo("/opt/engine/data"));

    assertThat(verdict().getDegraded()).isFalse();
    assertThat(verdict().getAdviceList())
        .extracting(Advice::getSentence)
        .singleElement()
        .asString()
        .contains("leave behind", "/opt/engine/data", "state: []");
  }
}
