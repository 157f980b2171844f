package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.gateway.ConnectionTrouble;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.SettingsCheck;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A single leader whose gateway takes no new connection. The simulation has the handovers. */
final class ConnectionRulesTest {
  private static final int LONG = 300;

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));

  private static Optional<ConnectionTrouble> trouble(
      boolean full, boolean turnsAway, boolean othersTrade) {
    return Optional.of(
        new ConnectionTrouble(
            "no greeting", full, turnsAway, othersTrade, Optional.empty(), Optional.empty()));
  }

  private static int secondsServed(OneNode node) {
    int seconds = 0;
    for (; seconds < LONG && node.phase() == Phase.SERVING; seconds++) {
      node.waits(Duration.ofSeconds(1));
    }
    return seconds;
  }

  private OneNode serving() throws DriverException {
    OneNode node = OneNode.begun(ensemble, SecondFactorKind.NONE);
    node.serves();
    return node;
  }

  @Test
  void itRestartsItsGatewayIfProgramsAreTurnedAwayAndNoneTrades() throws DriverException {
    OneNode node = serving();
    node.waits(Duration.ofSeconds(40));
    node.connectionsFail(trouble(false, true, false));

    assertThat(secondsServed(node)).as("two minutes, with the checks").isBetween(90, 93);
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
  }

  @Test
  void aProgramThatJamsTheNextGatewayTooCostsNoLoginForHalfAnHour() throws DriverException {
    OneNode node = serving();
    node.connectionsFail(trouble(false, true, false));
    assertThat(secondsServed(node)).isLessThan(LONG);
    node.connectionsFail(Optional.empty());
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.runsPrograms(Duration.ofSeconds(10));
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.waits(Duration.ofSeconds(2));
    node.compares();
    node.waits(Duration.ofSeconds(2));

    node.connectionsFail(trouble(false, true, false));
    assertThat(secondsServed(node)).isEqualTo(LONG);
    assertThat(node.record().turnsProgramsAway()).isTrue();
    node.waits(Duration.ofMinutes(25));
    assertThat(secondsServed(node)).isBetween(60, 90);
  }

  @Test
  void inAHaltItIsAWarning() throws DriverException {
    OneNode node = serving();
    node.isOrdered(Directives.NONE.withTradingHalted(true));
    node.connectionsFail(trouble(false, true, false));
    node.waits(Duration.ofSeconds(2));

    assertThat(node.record().admitsNobody()).isTrue();
    assertThat(node.record().turnsProgramsAway()).isFalse();
  }

  @Test
  void itKeepsTheSessionInAMaintenanceWindow() throws DriverException {
    OneNode node = OneNode.begunInMaintenance(ensemble);
    node.serves();
    node.connectionsFail(trouble(false, true, false));

    assertThat(secondsServed(node)).isEqualTo(LONG);
  }

  @ParameterizedTest
  @CsvSource({"false, false, false", "false, true, true", "true, true, false"})
  void otherwiseItOnlySaysSo(boolean full, boolean turnsAway, boolean othersTrade)
      throws DriverException {
    OneNode node = serving();
    node.connectionsFail(trouble(full, turnsAway, othersTrade));

    assertThat(secondsServed(node)).isEqualTo(LONG);
    assertThat(node.record().gateOpen()).isTrue();
    assertThat(node.record().admitsNobody()).isTrue();
    assertThat(node.record().turnsProgramsAway()).isEqualTo(turnsAway);

    node.connectionsFail(Optional.empty());
    node.waits(Duration.ofSeconds(2));
    assertThat(node.record().admitsNobody()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"-1, true", "1, false"})
  void besideAProgramThatTradesItMakesWayOnlyForAnEngineThatIsOutside(
      int admittedAfterItsStart, boolean makesWay) throws DriverException {
    OneNode node = jammedWhileAProgramTrades(admittedAfterItsStart);

    assertThat(secondsServed(node) < LONG).isEqualTo(makesWay);
  }

  @ParameterizedTest
  @CsvSource({
    "RUNNING, HEALTHY, side has ended, false",
    "RUNNING, UNCHECKED, side has ended, false",
    "STARTING, UNCHECKED, its only service has ended, true",
    "RUNNING, UNHEALTHY, '', true"
  })
  void aFailingSideServiceDoesNotPutTheEngineOutside(
      Activity activity, Health health, String failing, boolean makesWay) throws DriverException {
    OneNode node = jammedWhileAProgramTrades(1);
    Optional<String> none = Optional.empty();
    node.engineIs(new EngineStatus(activity, health, "", Optional.of(failing), none, none, none));

    assertThat(secondsServed(node) < LONG).isEqualTo(makesWay);
  }

  @ParameterizedTest
  @CsvSource({"RUNNING, UNHEALTHY, HEALTHY, false", "STARTING, UNCHECKED, UNCHECKED, true"})
  void afterAShortFailureOnlyItsHealthUrlShowsThatTheEngineIsInside(
      Activity activity, Health during, Health after, boolean makesWay) throws DriverException {
    OneNode node = jammedWhileAProgramTrades(1);
    Optional<String> none = Optional.empty();
    Optional<String> failing = Optional.of("it has ended").filter(_ -> makesWay);
    node.engineIs(new EngineStatus(activity, during, "", failing, none, none, none));
    node.waits(Duration.ofSeconds(3));
    node.engineIs(Activity.RUNNING, after);

    assertThat(secondsServed(node) < LONG).isEqualTo(makesWay);
  }

  private OneNode jammedWhileAProgramTrades(int admittedAfterItsStart) throws DriverException {
    OneNode node =
        OneNode.begunWith(
            ensemble, new EngineSettings(Duration.ofSeconds(2), false, 1, Optional.empty()));
    node.serves();
    node.engineIs(Activity.RUNNING);
    node.ends(Effect.StartEngine.class);
    node.waits(Duration.ofSeconds(40));
    Instant started = node.record().engine().orElseThrow().startedAt().orElseThrow();
    Optional<Instant> admitted = Optional.of(started.plusSeconds(admittedAfterItsStart));
    node.connectionsFail(
        Optional.of(new ConnectionTrouble("none", false, true, true, admitted, Optional.empty())));
    return node;
  }

  @Test
  void aGatewayWithoutOrderIdsIsNotTakenForAWrongSetting() throws DriverException {
    OneNode node = serving();
    node.settingsAre(new SettingsCheck("", "", "read-only is not known yet"));
    node.connectionsFail(trouble(false, false, false));
    node.waits(Duration.ofSeconds(2));

    assertThat(node.record().turnsProgramsAway()).isTrue();
    assertThat(secondsServed(node)).isBetween(118, 121);
  }

  @Test
  void itKeepsTheSessionIfTheNextLoginNeedsAPerson() throws DriverException {
    OneNode node = OneNode.begunWithTool(ensemble, SecondFactorKind.PUSH);
    node.serves();
    node.connectionsFail(trouble(false, true, false));

    assertThat(secondsServed(node)).isEqualTo(LONG);
  }
}
