package io.understudy.node.loop;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.ClusterScript;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class OwnersProjectTest {
  private final ClusterScript cluster = new ClusterScript();

  private boolean mayStart() {
    return OwnersProject.mayStart(cluster.status(), LIVE);
  }

  private Prohibition logout(String operator) {
    return new Prohibition(LIVE, Prohibition.Kind.LOGOUT, operator, operator, "", cluster.now());
  }

  @ParameterizedTest
  @EnumSource(Phase.class)
  void onlyALeaderMay(Phase phase) {
    cluster.elected(A, B).cell(A, phase, 7);

    assertThat(mayStart()).isEqualTo(phase.mayAct() || phase == Phase.NEEDS_OPERATOR);
  }

  @Test
  void afterADownTheElectedNodeMayUnlessAnOperatorHasLoggedOut() {
    cluster.elected(B, A).cell(A, Phase.STANDBY, 0).prohibited(logout(Directives.COMPOSE_DOWN));
    assertThat(mayStart()).isFalse();
    cluster.elected(A, B);
    assertThat(mayStart()).isTrue();
    cluster.prohibited(logout("olga"));
    assertThat(mayStart()).isFalse();
  }

  @Test
  void aLeaderMayWhileItCedesForADownThatItOnlyHolds() {
    ImmutableList<Prohibition> held = ImmutableList.of(logout(Directives.COMPOSE_DOWN));
    cluster
        .elected(A, B)
        .cell(A, Phase.CEDING, 7)
        .complies(
            A, Optional.of(new Compliance(ImmutableList.of(), ImmutableList.of(), held, true, "")));

    assertThat(mayStart()).isTrue();
  }
}
