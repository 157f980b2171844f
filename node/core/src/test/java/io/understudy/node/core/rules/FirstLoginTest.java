package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.drill.LastDrill;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.ElectionView;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GatewayRecords.Versioned;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new gateway logs in when an operator says so, and by itself from then on. */
class FirstLoginTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    node = OneNode.begunAsNew(ensemble);
    node.standsBy();
  }

  private static Command.Meta meta(String request) {
    return new Command.Meta(OneNode.LIVE, request, Epoch.NONE, "first day", "olga", false);
  }

  @Test
  void aNewGatewayStaysLoggedOutAndSaysWhatToType() throws DriverException {
    node.waits(LONG);

    assertThat(node.phase()).isEqualTo(Phase.STANDBY);
    assertThat(node.asks(Effect.Login.class)).isFalse();
    assertThat(node.record().reason().is(ReasonCode.FIRST_LOGIN)).isTrue();
    assertThat(node.record().reason().sentence()).contains("`understudy login`");
    assertThat(node.records().claim().value()).isEmpty();
  }

  @Test
  void whatWouldMakeTheFirstLoginFailIsSaidBeforeIt() throws DriverException {
    node.sees(
        new Observation.InputsChecked(
            ImmutableList.of(new UnusableInput(OneNode.LIVE, "port 4001 is in use"))));
    node.waits(Duration.ofSeconds(1));
    assertThat(node.record().reason().sentence()).endsWith("first: port 4001 is in use");

    node.fails(Effect.StartGateway.class);
    node.waits(Duration.ofSeconds(1));
    assertThat(node.record().reason().is(ReasonCode.FIRST_LOGIN)).isTrue();
    assertThat(node.record().reason().sentence())
        .contains("the gateway is new", "`understudy login`; fix this first: ")
        .doesNotContain("4001");
  }

  @Test
  void theFirstLoginIsAnOperators() throws DriverException {
    node.sees(new Observation.CommandReceived(1, new Command.Login(meta("r1"))));
    node.waits(Duration.ofSeconds(2));

    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(node.records().directives().value().loggedOut()).isFalse();
  }

  @Test
  void otherCommandsDoNotLogIn() throws DriverException {
    node.sees(new Observation.CommandReceived(2, new Command.SetAutomation(meta("r1"), true)));
    node.sees(new Observation.CommandReceived(3, new Command.SetAutomation(meta("r2"), false)));
    node.waits(LONG);

    assertThat(node.phase()).isEqualTo(Phase.STANDBY);
    assertThat(node.record().reason().is(ReasonCode.FIRST_LOGIN)).isTrue();
    assertThat(node.records().directives().value().loggedOut()).isTrue();
  }

  @Test
  void aClusterThatHasLoggedInBeforeGoesOnByItself() throws DriverException {
    OneNode other =
        OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.NONE);
    other.standsBy();

    assertThat(other.phase()).isEqualTo(Phase.LOGGING_IN);
  }

  /** As a version before this rule left it: led, and never given a command. */
  @Test
  void aGatewayThatWasLedBeforeIsNotNew() {
    Claim claim = new Claim(new Epoch(3), OneNode.A, new InstanceId("life-1"), Instant.EPOCH);
    GatewayRecords led =
        new GatewayRecords(
            ElectionView.EMPTY,
            new Versioned<>(Optional.of(claim), 3),
            new Versioned<>(Optional.empty(), 0),
            new Versioned<>(LoginLedger.EMPTY, 0),
            new Versioned<>(Directives.NONE, 0),
            new Versioned<>(HighWaterMarks.NONE, 0),
            new Versioned<>(LastDrill.NONE, 0),
            new Versioned<>(Optional.empty(), 0));

    assertThat(led.withFirstLoginOnRequest()).isEqualTo(led);
    assertThat(led.awaitsFirstLogin()).isFalse();
  }
}
