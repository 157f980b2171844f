package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.drill.DrillKind;
import io.understudy.node.core.drill.DrillPlan;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.SampleEngine;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A planned switchover does no harm to the owner's project. */
class SwitchoverChecksTest extends DrilledNode {
  private static final String NEWER = "files/x=2 version=9be07c1 serial=10 edited=no";
  private static final String OLDER = "files/x=1 version=3f9c2ab serial=9 edited=no";
  private static final String PLACE = "engine_reports";

  @Override
  OneNode begunNode() throws DriverException {
    return OneNode.begunWithEngine(ensemble, MEANS);
  }

  @Override
  NodeRecord recordOfB(boolean ready) {
    return OneNode.with(super.recordOfB(ready), SampleEngine.in(Condition.IDLE, ""));
  }

  @BeforeEach
  void theEngineRuns() {
    node.engineIs(Activity.RUNNING, Health.HEALTHY);
    node.ends(Effect.StartEngine.class);
    node.waits(Duration.ofSeconds(2));
  }

  private void theNodesHave(String ofA, String places, Health health, String ofB)
      throws DriverException {
    Optional<String> none = Optional.empty();
    node.engineIs(
        new EngineStatus(
            Activity.RUNNING, health, "", none, none, Optional.of(places), Optional.of(ofA)));
    b.renew(OneNode.with(recordOfB(true), SampleEngine.runningWith(SampleEngine.reporting(ofB))));
    node.waits(Duration.ofSeconds(2));
  }

  private CommandAnswer switchesOver(String... overrule) {
    return asks(
        new Command.Failover(
            meta("r" + calls), Optional.empty(), false, ImmutableList.copyOf(overrule)));
  }

  private void isAccepted(CommandAnswer answer) throws DriverException {
    assertThat(answer).isInstanceOf(CommandAnswer.Accepted.class);
    assertThat(directives().switchover()).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "version=n serial=10 edited=no,  files/x=1 version=o serial=9 edited=no,  true",
    "version=n serial=10 edited=no,  files/x=1 version=o serial=9 edited=yes, true",
    "version=n serial=9 edited=yes,  files/x=1 version=n serial=9 edited=no,  true",
    "version=o serial=9 edited=yes,  files/x=1 version=n serial=10 edited=no, true",
    "edited=yes,                     files/x=1 edited=no,                     true",
    "version=o serial=9 edited=no,   files/x=1 version=n serial=10 edited=no, false",
    "version=n serial=9 edited=no,   files/x=1 version=n serial=9 edited=yes, false",
    "version=n serial=10 edited=no,  files/x=1 edited=no,                     false",
    "version=n serial=10 edited=yes, files/x=2 version=o serial=9 edited=no,  false",
    "version=n serial=10 edited=yes, '',                                      false"
  })
  void onlyATargetThatLacksTheLeadersVersionOrItsChangesIsRefused(
      String ofA, String ofB, boolean refused) throws DriverException {
    theNodesHave("files/x=2 " + ofA, "", Health.HEALTHY, ofB);

    CommandAnswer answer = switchesOver();

    if (refused) {
      assertThat(code(answer)).isEqualTo("PROJECT_DIFFERS");
      assertThat(directives().switchover()).isEmpty();
    } else {
      isAccepted(answer);
    }
  }

  @Test
  void eachCheckIsOverruledOnlyByItsOwnName() throws DriverException {
    theNodesHave(NEWER, PLACE, Health.HEALTHY, OLDER);

    assertThat(refused(switchesOver("UNANSWERED_PLACE")).sentence())
        .contains("b has the older one, 3f9c2ab", "--overrule PROJECT_DIFFERS");
    CommandAnswer second = switchesOver("PROJECT_DIFFERS");
    assertThat(code(second)).isEqualTo("UNANSWERED_PLACE");
    assertThat(refused(second).sentence()).contains(PLACE, "understudy cluster apply");
    assertThat(node.record().gateOpen()).isTrue();

    isAccepted(switchesOver("PROJECT_DIFFERS", "UNANSWERED_PLACE"));
  }

  @Test
  void aPlaceFromBeforeTheUpgradeRefusesNothing() throws DriverException {
    theNodesHave(NEWER, PLACE, Health.HEALTHY, NEWER);
    assertThat(code(switchesOver())).isEqualTo("UNANSWERED_PLACE");

    node.engineIs(SampleEngine.inheriting(PLACE).status());
    node.waits(Duration.ofSeconds(2));

    isAccepted(switchesOver());
  }

  @Test
  void forcePassesBoth() throws DriverException {
    theNodesHave(NEWER, PLACE, Health.HEALTHY, OLDER);

    isAccepted(asks(new Command.Failover(meta("forced"), Optional.of(B), true)));
  }

  @Test
  void aLeaderWhoseEngineDoesNotTradeIsNotHeldBack() throws DriverException {
    theNodesHave(NEWER, PLACE, Health.UNHEALTHY, OLDER);

    isAccepted(switchesOver());
  }

  @Test
  void norIsOneWithoutASession() throws DriverException {
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    theNodesHave(NEWER, PLACE, Health.HEALTHY, OLDER);
    assertThat(node.record().gateOpen()).isFalse();

    isAccepted(switchesOver());
  }

  @Test
  void aHaltWaivesNoCheck() throws DriverException {
    node.isOrdered(directives().withTradingHalted(true));
    theNodesHave(NEWER, PLACE, Health.HEALTHY, NEWER);
    assertThat(node.record().gateOpen()).isFalse();

    assertThat(code(switchesOver())).isEqualTo("UNANSWERED_PLACE");
  }

  @Test
  void aDrillWithATakeoverLeavesNoPlaceBehindUnlessThatIsOverruled() throws DriverException {
    theNodesHave(NEWER, PLACE, Health.HEALTHY, NEWER);

    assertThat(code(starts(DrillKind.SWITCHOVER))).isEqualTo("UNANSWERED_PLACE");
    assertThat(code(starts(DrillKind.CRASH))).isEqualTo("UNANSWERED_PLACE");
    DrillPlan overruling =
        new DrillPlan(
            DrillKind.SWITCHOVER,
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            ImmutableList.of("RECENT_TAKEOVER", "UNANSWERED_PLACE"));
    isAccepted(asks(new Command.StartDrill(meta("drill-2"), overruling, ALL_UP)));
  }

  @Test
  void aDrillOfTheLoginAloneLeavesNothingBehind() throws DriverException {
    theNodesHave(NEWER, PLACE, Health.HEALTHY, OLDER);

    begins(DrillKind.LOGIN_ONLY);
  }
}
