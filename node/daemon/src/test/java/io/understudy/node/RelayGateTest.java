package io.understudy.node;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.SampleEngine;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RelayGateTest {
  private final ClusterScript cluster = new ClusterScript();
  private final RelayGate gate =
      new RelayGate(
          ClusterScript.LIVE,
          Optional::empty,
          () -> Optional.of(cluster.status()),
          Optional::empty);

  @Test
  void aStandbySaysWhatTheLeaderDoesUnlessItCannotKnow() {
    assertThat(gate.reason()).isEqualTo("no node leads this gateway now");

    var _ = cluster.cell(B, Phase.LOGGING_IN, 1);
    assertThat(gate.reason()).isEqualTo("node b is logging in");

    var _ = cluster.connected(false);
    assertThat(gate.reason()).contains("no contact");
  }

  @Test
  void anOperatorsCommandComesBeforeWhatTheNodeDoes() {
    var _ = cluster.cell(A, Phase.RECONCILING, 1);
    assertThat(gate.reason()).isEqualTo("this node is comparing positions");

    var _ = cluster.directives(directives -> directives.withLoggedOut(true));
    assertThat(gate.reason()).contains("understudy login");

    assertThat(gate.isHalted()).isFalse();

    var _ = cluster.directives(directives -> directives.withTradingHalted(true));
    assertThat(gate.isHalted()).isTrue();
    assertThat(gate.reason()).isEqualTo("an operator has halted trading");
  }

  @Test
  void aNodeThatStartsWithoutCoordinationKnowsTheHaltThatItHasSaved() {
    var _ = cluster.connected(false).withoutSnapshot();
    assertThat(gate.isHalted()).isFalse();

    var _ = cluster.withSavedHalt();
    assertThat(gate.isHalted()).isTrue();
  }

  @Test
  void aStandbyWithAnEngineSaysWhyItPassesNothingOn() {
    var _ = cluster.cell(B, Phase.SERVING, 1).engine(A, SampleEngine.in(Condition.IDLE, ""));
    assertThat(gate.reason()).startsWith("node b serves, and no other node passes connections on");
  }
}
