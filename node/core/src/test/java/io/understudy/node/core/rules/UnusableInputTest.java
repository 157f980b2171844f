package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A standby that cannot use an input says that orders would not pass, and leads if it must. */
final class UnusableInputTest {
  private static final UnusableInput MISSING =
      new UnusableInput(OneNode.LIVE, "p.csv: no such file");
  private static final Observation DATABASE_AWAY =
      new Observation.BooksRead(OneNode.LIVE, new BooksState.Unusable("not reachable", false));

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
  private final FakeCoordination b = ensemble.driver();

  private OneNode standby() throws DriverException {
    b.start(
        new NodeRecord(
            new NodeId("b"),
            new InstanceId("life-b"),
            "b:1",
            "test",
            Instant.EPOCH,
            Optional.of(Duration.ofSeconds(4)),
            ImmutableList.of()),
        new DrilledNode.Deaf(),
        Duration.ofSeconds(1));
    b.join(OneNode.LIVE);
    OneNode node = OneNode.begun(ensemble, SecondFactorKind.NONE);
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.standsBy();
    return node;
  }

  @Test
  void aStandbyNamesTheFileAndStaysReady() throws DriverException {
    OneNode node = standby();
    assertThat(node.record().reason().code()).isEqualTo("Standby");

    node.sees(new Observation.InputsChecked(ImmutableList.of(MISSING)));
    assertThat(node.record().reason())
        .isEqualTo(
            new Reason(
                "UnusableInput",
                "standby, and orders could not pass after a takeover: p.csv: no such file"));
    assertThat(node.record().ready()).isTrue();

    node.sees(new Observation.InputsChecked(ImmutableList.of()));
    assertThat(node.record().reason().code()).isEqualTo("Standby");
  }

  @Test
  void aStandbyWhoseSourceOfPositionsFailsIsNotReadyUntilThatAnswers() throws DriverException {
    OneNode node = standby();

    node.sees(DATABASE_AWAY);
    assertThat(StandbyObstacle.of(node.record())).contains(StandbyObstacle.POSITIONS_UNUSABLE);
    assertThat(node.record().reason().sentence()).endsWith("after a takeover: not reachable");
    assertThat(node.record().couldLogIn()).isTrue();

    node.sees(new Observation.BooksRead(OneNode.LIVE, new BooksState.Read(1, Optional.empty())));
    assertThat(node.record().ready()).isTrue();
    assertThat(node.record().reason().code()).isEqualTo("Standby");
  }

  @Test
  void itStillLogsInWhenTheLeaderIsLost() throws DriverException {
    OneNode node = standby();
    node.sees(DATABASE_AWAY);

    b.close();
    node.waits(Duration.ofSeconds(2));
    node.ends(Effect.StartGateway.class);
    node.waits(Duration.ofSeconds(2));

    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void aFileOfAnotherGatewayDoesNotMatter() throws DriverException {
    OneNode node = standby();
    node.sees(
        new Observation.InputsChecked(
            ImmutableList.of(new UnusableInput(new GatewayId("paper"), "q.csv: empty"))));
    assertThat(node.record().reason().code()).isEqualTo("Standby");
  }
}
