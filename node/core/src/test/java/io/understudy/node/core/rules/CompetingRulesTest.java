package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody opens IBKR's app with the gateway's username, twice within ten minutes. */
class CompetingRulesTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));

  private OneNode losesTheSessionTwice(SecondFactorKind factor) throws DriverException {
    OneNode node = OneNode.begun(ensemble, factor);
    node.serves();
    node.gatewayIs(ProcessState.LISTENING, SessionState.COMPETING);
    node.waits(Duration.ofSeconds(3));
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.ends(Effect.ReopenSession.class);
    node.waits(Duration.ofSeconds(2));
    node.compares();
    node.gatewayIs(ProcessState.LISTENING, SessionState.COMPETING);
    node.waits(SECOND);
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    return node;
  }

  /** The program is ended, since it could take the session back by itself. */
  private static void restartsItsProgram(OneNode node) {
    node.ends(Effect.FenceGateway.class);
    node.waits(Duration.ofMillis(50));
    node.ends(Effect.StartGateway.class);
  }

  @Test
  void itAsksWithGrowingPausesAndServesWhenTheOtherHasLeft() throws DriverException {
    OneNode node = losesTheSessionTwice(SecondFactorKind.NONE);
    node.ibkrIs(Reachability.UP);
    ensemble
        .driver()
        .start(
            node.standbyRecord(new NodeId("b"), true, Optional.empty()),
            new DrilledNode.Deaf(),
            SECOND);

    for (int pause : new int[] {30, 60, 120, 240}) {
      restartsItsProgram(node);
      node.waits(Duration.ofSeconds(pause - 2));
      assertThat(node.asks(Effect.Login.class)).isFalse();
      assertThat(node.cell().reason().is(ReasonCode.COMPETING_SESSION)).isTrue();
      assertThat(node.cell().reason().sentence()).containsPattern("next login.* by 2026-\\S+Z$");
      node.waits(Duration.ofSeconds(3));
      assertThat(node.asked(Effect.Login.class).permit().yields()).isTrue();
      if (pause < 240) {
        node.loginEnds(LoginResult.Kind.SESSION_LEFT);
        assertThat(LoginPauses.failuresOfTheDay(node.records().ledger().value(), node.now().wall()))
            .isEmpty();
      }
    }

    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.waits(SECOND);
    node.compares();
    assertThat(node.record().gateOpen()).isTrue();
    assertThat(node.cell().yielding()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOperatorsLoginTakesTheSessionAtOnce(boolean duringARetry) throws DriverException {
    OneNode node = losesTheSessionTwice(SecondFactorKind.NONE);
    restartsItsProgram(node);
    node.waits(Duration.ofSeconds(duringARetry ? 31 : 1));

    Command.Meta meta =
        new Command.Meta(
            OneNode.LIVE,
            "r",
            Epoch.NONE,
            "test",
            "anna",
            false,
            Optional.empty(),
            Optional.empty());
    node.sees(new Observation.CommandReceived(1, new Command.Login(meta)));
    if (duringARetry) {
      node.loginEnds(LoginResult.Kind.SESSION_LEFT);
      restartsItsProgram(node);
    }
    node.waits(SECOND);

    assertThat(node.asked(Effect.Login.class).permit().yields()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"SESSION_LEFT, true", "SERVER_FAULT, true", "PAGE_NOT_LOADED, true", ", false"})
  void theNextLeaderYieldsTooUnlessTheSessionMayBeOurs(
      LoginResult.@Nullable Kind end, boolean yields) throws DriverException {
    OneNode node = losesTheSessionTwice(SecondFactorKind.NONE);
    restartsItsProgram(node);
    node.waits(Duration.ofSeconds(31));
    if (end != null) {
      node.loginEnds(end);
    }
    Instant later = node.now().wall().plus(Duration.ofMinutes(2));
    node.dies();

    OneNode next = OneNode.begun(ensemble, SecondFactorKind.NONE);
    next.clockIs(later);
    next.runsPrograms(Duration.ofSeconds(10));

    assertThat(next.asked(Effect.Login.class).permit().yields()).isEqualTo(yields);
  }

  @Test
  void noLoginIsTriedOutWhereEachOneCallsAPhone() throws DriverException {
    OneNode node = losesTheSessionTwice(SecondFactorKind.PUSH);

    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
    assertThat(node.cell().reason().is(ReasonCode.COMPETING_SESSION)).isTrue();
  }
}
