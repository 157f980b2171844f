package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.HeldSecret;
import io.understudy.node.core.login.HeldSecrets;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.SecretFingerprint;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node whose password is new, or is not the newest. */
class SecretRulesTest {
  private static final NodeId B = new NodeId("b");
  private static final Duration MOMENT = Duration.ofSeconds(2);

  private FakeCoordination b;
  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    b = ensemble.driver();
    node = OneNode.begun(ensemble, SecondFactorKind.NONE);
    holds("old");
  }

  private SecretFingerprint mark(String value) {
    return new SecretFingerprint("password/key", value, node.now().wall(), false);
  }

  private void holds(String value) {
    HeldSecret password =
        new HeldSecret(
            HeldSecret.Kind.PASSWORD,
            Optional.of(node.now().wall()),
            Optional.of(mark(value)),
            false,
            "store it");
    node.sees(
        new Observation.SecretsRead(OneNode.LIVE, new HeldSecrets(ImmutableList.of(password))));
  }

  private LoginLedger ledger() throws DriverException {
    return node.records().ledger().value();
  }

  private void anotherNodeGets(String value) throws DriverException {
    node.remembers(ledger().withSecret(mark(value)));
    node.waits(MOMENT);
  }

  private void bIsReady() throws DriverException {
    b.start(node.standbyRecord(B, true, Optional.empty()), new DrilledNode.Deaf(), MOMENT);
    b.join(OneNode.LIVE);
  }

  private void gatewayStarts() {
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.ends(Effect.StartGateway.class);
    node.waits(MOMENT);
  }

  @ParameterizedTest
  @CsvSource({
    "CREDENTIALS_REFUSED, true",
    "CODE_REFUSED, false",
    "SECOND_FACTOR_MISSED, false",
    "NO_ANSWER, false",
    "FORM_RETURNED, false",
    "PAGE_NOT_LOADED, false"
  })
  void onlyARefusalOfAPasswordThatNeverWorkedLocksAtOnce(LoginResult.Kind kind, boolean locks)
      throws DriverException {
    node.logsIn();
    node.loginEnds(kind);
    node.waits(MOMENT);

    assertThat(ledger().lockedUntil()).isEqualTo(Optional.of(Instant.MAX).filter(_ -> locks));
  }

  @Test
  void aPasswordThatHasWorkedKeepsItsBudget() throws DriverException {
    node.serves();
    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.waits(Duration.ofSeconds(5));
    gatewayStarts();
    node.isRefused();

    assertThat(ledger().failuresInRow()).isEqualTo(1);
    assertThat(ledger().lockedUntil()).isEmpty();
  }

  @Test
  void aStandbyMarksItsPasswordAndIsReadyOnlyWithTheNewest() throws DriverException {
    bIsReady();
    node.standsBy();
    gatewayStarts();
    assertThat(ledger().secrets())
        .extracting(SecretFingerprint::fingerprint)
        .containsExactly("old");
    assertThat(node.record().ready()).isTrue();

    anotherNodeGets("new");
    assertThat(StandbyObstacle.of(node.record())).contains(StandbyObstacle.SECRET_OUTDATED);
    assertThat(node.record().reason().sentence()).endsWith("on a, store it");

    holds("new");
    assertThat(node.record().ready()).isTrue();
  }

  @Test
  void aLeaderWithTheOldPasswordSubmitsNothingUntilItHasTheNewOne() throws DriverException {
    node.standsBy();
    anotherNodeGets("new");
    gatewayStarts();
    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
    assertThat(ledger().attempts()).isEmpty();

    node.ends(Effect.FenceGateway.class);
    holds("new");
    node.waits(MOMENT);
    gatewayStarts();
    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void itHandsOverToANodeThatIsReady() throws DriverException {
    node.standsBy();
    anotherNodeGets("new");
    bIsReady();
    node.waits(MOMENT);
    gatewayStarts();

    assertThat(node.phase()).isEqualTo(Phase.CEDING);
    assertThat(ledger().attempts()).isEmpty();
  }

  @Test
  void itsSessionIsLeftAlone() throws DriverException {
    node.serves();
    node.waits(MOMENT);
    bIsReady();
    anotherNodeGets("new");

    assertThat(ledger().secrets())
        .extracting(SecretFingerprint::fingerprint)
        .containsExactly("new");
    assertThat(node.phase()).isEqualTo(Phase.SERVING);
    assertThat(node.record().gateOpen()).isTrue();
  }
}
