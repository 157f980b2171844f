package io.understudy.node.status;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.SampleEngine;
import io.understudy.v1.Advice;
import io.understudy.v1.Cell;
import io.understudy.v1.HealthLevel;
import io.understudy.v1.HealthVerdict;
import io.understudy.v1.ProjectVersion;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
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
            "EngineServiceFailing: a service of the engine on node a is failing: side has ended");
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
        .containsExactly(code + ": the engine on node a " + words + ": because");
  }

  @Test
  void anEngineThatStartsIsNotUnhealthyYet() {
    cluster.engine(A, SampleEngine.in(Condition.STARTING, "it starts"));
    assertThat(verdict().getDegraded()).isFalse();

    cluster.engine(A, SampleEngine.running(Health.UNHEALTHY));
    assertThat(verdict().getSentence()).endsWith("but the engine is unhealthy");
  }

  @ParameterizedTest
  @CsvSource({
    "settings/v1=1 settings/text=2 images/amd=3 files/x=4, ",
    "'', ",
    "files=9 /=9 nonsense, ",
    "settings/v1=1 settings/text=9 images/arm=9, ",
    "settings/v2=9 settings/text=2, ",
    "settings/v2=1 settings/text=9, settings",
    "settings/v1=9 settings/text=2 images/amd=9 files/x=9, 'settings, images, files'"
  })
  void anotherVersionIsNamedWhereDigestsCanBeCompared(String ofB, @Nullable String kinds) {
    String ofA = "settings/v1=1 settings/text=2 images/amd=3 files/x=4";
    cluster.engine(A, SampleEngine.runningWith(SampleEngine.reporting(ofA)));
    cluster.engine(B, SampleEngine.runningWith(SampleEngine.reporting(ofB)));

    assertThat(verdict().getDegraded()).isFalse();
    assertThat(verdict().getAdviceList())
        .extracting(advice -> advice.getCode() + ": " + advice.getSentence())
        .isEqualTo(
            kinds == null
                ? List.of()
                : List.of(
                    "ProjectDiffers: b has another version of the project than a (%s); on the node with the right one, `understudy cluster sync --deploy` deploys it on all nodes"
                        .formatted(kinds)));
  }

  @ParameterizedTest
  @CsvSource({
    "base=1 edited=yes, base=1 edited=no, a",
    "base=1 edited=no, base=1 edited=yes, b",
    "base=1 edited=yes, base=1 edited=yes, ",
    "base=1 edited=no, base=1 edited=no, ",
    "base=1 edited=yes, base=2 edited=no, ",
    "base=1 edited=yes, '', "
  })
  void aDirectionIsNamedOnlyFromTheNodeThatAloneWasChanged(
      String ofA, String ofB, @Nullable String from) {
    cluster.engine(A, SampleEngine.runningWith(SampleEngine.reporting("files/x=1 " + ofA)));
    cluster.engine(B, SampleEngine.runningWith(SampleEngine.reporting("files/x=2 " + ofB)));

    assertThat(verdict().getAdvice(0).getSentence())
        .contains(
            "than a (files); ", from == null ? "sync --deploy`" : "sync --deploy --from " + from);
  }

  @Test
  void theStatusShowsADownByTheRecord() {
    EngineHolder holder = EngineHolder.running(A, new Epoch(7), false, ImmutableSet.of());
    for (Optional<Instant> down : List.of(Optional.<Instant>empty(), Optional.of(cluster.now()))) {
      cluster.engineHolder(holder.withDownAt(down));
      assertThat(
              ClusterView.of(cluster.status(), ImmutableMap.of())
                  .getGateways(0)
                  .getEngineTakenDown())
          .isEqualTo(down.isPresent());
    }
  }

  @Test
  void aFailingCopyIsOneWarning() {
    cluster.engine(B, SampleEngine.copied(Condition.IDLE, cluster.now(), "the disk is full"));
    assertThat(verdict().getAdviceList())
        .extracting(Advice::getSentence)
        .containsExactly("copying the engine's state fails on node b: the disk is full");

    cluster.notReady(B, ReasonCode.ENGINE_NOT_READY.text(), "no copy: the disk is full");
    assertThat(verdict().getAdviceList())
        .extracting(Advice::getSentence)
        .containsExactly("node b could not take over now: no copy: the disk is full");
    assertThat(verdict().getDegraded()).isTrue();

    cluster.engine(B, SampleEngine.copied(Condition.IDLE, cluster.now(), ""));
    assertThat(verdict().getDegraded()).as("the copy is only late").isFalse();
  }

  @Test
  void aPlaceFromBeforeTheUpgradeIsStillNamed() {
    cluster.engine(A, SampleEngine.inheriting("/opt/engine/data"));

    assertThat(verdict().getAdviceList())
        .extracting(Advice::getSentence)
        .singleElement()
        .asString()
        .contains("leave behind", "/opt/engine/data");
  }

  @Test
  void stateThatWouldStayBehindIsOneWarning() {
    cluster.engine(A, SampleEngine.writingTo("/opt/engine/data"));
    cluster.engine(B, SampleEngine.writingTo("/opt/engine/data, engine_db"));

    assertThat(verdict().getDegraded()).isFalse();
    assertThat(verdict().getAdviceList())
        .extracting(advice -> advice.getCode() + ": " + advice.getSentence())
        .singleElement()
        .asString()
        .startsWith("UnansweredPlace: ")
        .contains("leave behind", "to /opt/engine/data, engine_db, for", "cluster apply");

    cluster.gone(B);
    assertThat(verdict().getAdviceList())
        .extracting(Advice::getCode)
        .doesNotContain("UnansweredPlace");
  }

  @Test
  void aStoppedServiceIsAWarningThatSaysHowToStartIt() {
    cluster.engine(A, SampleEngine.without("trader"));

    assertThat(verdict().getLevel()).isEqualTo(HealthLevel.HEALTH_LEVEL_WARNING);
    assertThat(verdict().getAdviceList())
        .extracting(advice -> advice.getCode() + ": " + advice.getSentence())
        .singleElement()
        .asString()
        .contains("EngineStopped", "trader", "start it on node a", "understudy engine start");
  }

  @Test
  void aGatewayThatItsOwnerHasStoppedIsAWarning() {
    cluster.cell(A, Phase.LOGGING_IN, 7).reason(A, "StoppedByOwner", "stopped");

    assertThat(verdict().getLevel()).isEqualTo(HealthLevel.HEALTH_LEVEL_WARNING);
    assertThat(verdict().getSentence()).endsWith("its owner has stopped the gateway on node a");
  }

  @Test
  void aFailingHealthCheckDegradesIfNoProgramIsConnected() {
    cluster.programs(A, 0).engine(A, SampleEngine.withUnhealthy("trader"));

    assertThat(verdict().getDegraded()).isTrue();
    assertThat(verdict().getSentence())
        .endsWith("but a health check of the engine fails. No program is connected");
  }

  @Test
  void besideAConnectedProgramAFailingHealthCheckIsOnlyAWarning() {
    cluster.programs(A, 1).engine(A, SampleEngine.withUnhealthy("trader", "web"));

    assertThat(verdict().getLevel()).isEqualTo(HealthLevel.HEALTH_LEVEL_WARNING);
    assertThat(verdict().getDegraded()).isFalse();
    assertThat(verdict().getAdviceList())
        .extracting(Advice::getSentence)
        .singleElement()
        .asString()
        .startsWith("the health check of trader, web fails on node a");
  }

  @ParameterizedTest
  @CsvSource({
    "version=n serial=10 edited=no, version=o+5d serial=9 edited=yes, 'b has the older one, o+5d,', a deploys n",
    "version=o serial=9 edited=yes, version=n serial=10 edited=no, 'a has the older one, o,', b deploys n"
  })
  void theSerialSaysWhichNodeIsOlder(String ofA, String ofB, String older, String remedy) {
    cluster.engine(A, SampleEngine.runningWith(SampleEngine.reporting("files/x=1 " + ofA)));
    cluster.engine(B, SampleEngine.runningWith(SampleEngine.reporting("files/x=2 " + ofB)));

    assertThat(verdict().getAdvice(0).getSentence().replace("`", ""))
        .contains(older, "sync --deploy --from " + remedy);
  }

  @ParameterizedTest
  @CsvSource({
    "version=3f9c2ab+5d41 serial=12 edited=no, 3f9c2ab+5d41 12 false",
    "edited=yes serial=1 version=v1.2/rc-1, v1.2/rc-1 1 true",
    "files/x=1 base=1 edited=yes, ",
    "version=<b> serial=1, ",
    "version=a serial=99999999999999999999, "
  })
  void aSingleNodeShowsItsVersionToo(String words, @Nullable String shown) {
    cluster.gone(B).engine(A, SampleEngine.runningWith(SampleEngine.reporting(words)));

    Cell cell = ClusterView.of(cluster.status(), ImmutableMap.of()).getGateways(0).getCells(0);

    ProjectVersion version = cell.getProjectVersion();
    String text = version.getName() + " " + version.getSerial() + " " + version.getEdited();
    assertThat(cell.hasProjectVersion() ? text : null).isEqualTo(shown);
  }
}
