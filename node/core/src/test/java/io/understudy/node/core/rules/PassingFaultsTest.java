package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import io.understudy.testing.ComputeTier;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Faults that may pass end with a login and call no operator, and IBKR's lock stays out of reach.
 */
final class PassingFaultsTest {
  private static final Duration MOMENT = Duration.ofSeconds(2);

  private FakeEnsemble ensemble;
  private OneNode node;
  private int commands;

  @BeforeEach
  void begin() throws DriverException {
    begin(SecondFactorKind.NONE);
  }

  private void begin(SecondFactorKind factor) throws DriverException {
    ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begun(ensemble, factor);
  }

  private LoginLedger ledger() throws DriverException {
    return node.records().ledger().value();
  }

  private void awaitsLogin(Duration within) {
    Instant end = node.now().wall().plus(within);
    while (!node.asks(Effect.Login.class)) {
      assertThat(node.phase()).isNotEqualTo(Phase.NEEDS_OPERATOR);
      assertThat(node.now().wall()).as(node.cell().reason().sentence()).isBefore(end);
      node.runsPrograms(Duration.ofMillis(250));
    }
  }

  private void servesWithin(Duration time) {
    awaitsLogin(time);
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.loginEnds(Kind.SUBMITTED);
    node.waits(Duration.ofSeconds(1));
    node.compares();
    assertThat(node.phase()).isEqualTo(Phase.SERVING);
  }

  private void types(Function<Command.Meta, Command> command) {
    commands++;
    Command.Meta meta =
        new Command.Meta(
            OneNode.LIVE,
            "r" + commands,
            Epoch.NONE,
            "test",
            "ops",
            false,
            Optional.empty(),
            Optional.empty());
    node.sees(new Observation.CommandReceived(commands, command.apply(meta)));
    node.runsPrograms(MOMENT);
  }

  @Test
  void unknownPagesCostNothingHoweverManyThereAre() throws DriverException {
    node.logsIn();
    for (int page = 0; page < 12; page++) {
      awaitsLogin(Duration.ofSeconds(31));
      node.loginEnds(LoginResult.of(Kind.PAGE_UNRECOGNISED, "a notice ".repeat(100)));
      assertThat(node.cell().reason().sentence()).matches("a notice .*; next login by \\S+Z");
    }
    assertThat(LoginPauses.failuresOfTheDay(ledger(), node.now().wall())).isEmpty();
    servesWithin(Duration.ofSeconds(31));
  }

  @Test
  void afterTheThirdUnknownPageTheStandbyIsTried() throws DriverException {
    node.logsIn();
    NodeId other = new NodeId("b");
    FakeCoordination b = ensemble.driver();
    b.start(node.standbyRecord(other, true, Optional.empty()), new DrilledNode.Deaf(), MOMENT);
    b.join(OneNode.LIVE);
    for (int page = 0; page < 3; page++) {
      awaitsLogin(Duration.ofSeconds(7));
      node.loginEnds(Kind.PAGE_UNRECOGNISED);
    }
    node.runsPrograms(MOMENT);

    assertThat(node.records().election().elected()).contains(other);
  }

  @Test
  @ComputeTier
  void threeLoginsWithoutAnAnswerAreFollowedByAFourth() {
    node.ibkrIs(Reachability.UP);
    node.logsIn();
    for (int login = 0; login < 3; login++) {
      awaitsLogin(Duration.ofMinutes(5));
      node.loginEnds(Kind.NO_ANSWER);
    }
    servesWithin(Duration.ofSeconds(6 * 60 + 1));
  }

  @Test
  void anAddressThatHasJustServedIsNotCalledUnconfirmed() throws DriverException {
    node.serves();
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    awaitsLogin(Duration.ofSeconds(5));
    node.loginEnds(Kind.SUBMITTED);
    node.runsPrograms(Duration.ofSeconds(20));

    assertThat(node.cell().reason().sentence()).contains("(401)", "next login by");
    assertThat(ledger().unconfirmedSince(OneNode.A)).isEmpty();
    servesWithin(Duration.ofSeconds(71));
  }

  @Test
  void everyBlipOfCoordinationIsFollowedByALoginWithinSeconds() {
    node.serves();
    for (int blip = 0; blip < 12; blip++) {
      node.waits(Duration.ofSeconds(40));
      ensemble.loseQuorum();
      node.waits(Duration.ofSeconds(4));
      assertThat(node.phase()).isEqualTo(Phase.SELF_FENCING);
      node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
      ensemble.regainQuorum();
      servesWithin(Duration.ofSeconds(6));
    }
  }

  @Test
  void oneLoginThatACrashCutShortDelaysNothingAndTheSecondDoes() throws DriverException {
    node.logsIn();
    crashes();
    awaitsLogin(Duration.ofSeconds(5));
    crashes();
    node.runsPrograms(Duration.ofSeconds(80));

    assertThat(node.asks(Effect.Login.class)).isFalse();
    servesWithin(Duration.ofSeconds(11));
  }

  private void crashes() throws DriverException {
    Instant now = node.now().wall();
    node.dies();
    node = OneNode.begun(ensemble, SecondFactorKind.NONE);
    node.clockIs(now);
  }

  private void asksForACode() {
    node.sees(new Observation.CodeRequested(node.asked(Effect.Login.class).id(), OneNode.LIVE, 1));
    node.waits(Duration.ofSeconds(1));
  }

  @Test
  void aCodeFromAClockThatWasAheadBlocksOnlyItsOwnStep() throws DriverException {
    begin(SecondFactorKind.TOTP);
    node.logsIn();
    node.clockIs(node.now().wall().plus(Duration.ofDays(1)));
    asksForACode();
    TotpStep ahead = node.grants().getLast();
    node.loginEnds(Kind.CODE_REFUSED);
    node.clockIs(node.now().wall().minus(Duration.ofDays(1)));

    awaitsLogin(OneNode.BACKOFF.plus(MOMENT));
    asksForACode();
    assertThat(node.grants()).containsExactly(ahead, TotpStep.at(node.now().wall()));
    servesWithin(Duration.ZERO);
    for (TotpStep used : node.grants()) {
      assertThat(ledger().codeUsableAt(used.begin(), Duration.ZERO)).isEqualTo(used.next().begin());
    }
  }

  @Test
  void aClockThatIsBehindAnAcceptedCodeSubmitsNone() throws DriverException {
    begin(SecondFactorKind.TOTP);
    node.logsIn();
    asksForACode();
    servesWithin(Duration.ZERO);
    node.clockIs(node.now().wall().minus(Duration.ofDays(1)));
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.runsPrograms(Duration.ofSeconds(10));
    assertThat(node.cell().reason().code()).isEqualTo("CodeStepFarAhead");

    node.clockIs(node.now().wall().plus(Duration.ofDays(1)));
    servesWithin(MOMENT);
  }

  @ParameterizedTest
  @EnumSource(names = {"CREDENTIALS_REFUSED", "LOCKED_OUT", "NO_ANSWER", "SERVER_FAULT"})
  void unlockEndsEachWaitAndOnlyForceAllowsATenthFailure(Kind kind) {
    node.logsIn();
    for (int failures = 0; failures < 9; failures++) {
      node.loginEnds(kind);
      node.runsPrograms(MOMENT);
      assertThat(node.asks(Effect.Login.class)).isFalse();
      types(Command.UnlockLogins::new);
    }
    for (int forced = 0; forced < 2; forced++) {
      types(Command.UnlockLogins::new);
      types(Command.Login::new);
      assertThat(node.asks(Effect.Login.class)).isFalse();
      assertThat(node.cell().reason().sentence()).contains("could lock the user", "unlock --force");

      types(meta -> new Command.UnlockLogins(meta, true));
      node.loginEnds(kind);
    }
  }

  @Test
  void forceIsNotSavedUpForLater() throws DriverException {
    node.logsIn();
    for (int failures = 0; failures < 8; failures++) {
      node.loginEnds(Kind.SERVER_FAULT);
      types(meta -> new Command.UnlockLogins(meta, true));
    }
    types(meta -> new Command.UnlockLogins(meta, true));
    node.loginEnds(Kind.SERVER_FAULT);
    types(Command.Login::new);

    assertThat(node.asks(Effect.Login.class)).isFalse();
  }
}
