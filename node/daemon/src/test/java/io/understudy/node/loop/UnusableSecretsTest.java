package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.Scope;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Secrets that cannot be used cost no login. */
class UnusableSecretsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final GatewayId LIVE = new GatewayId("live");
  private static final EffectId ID = new EffectId(7);
  private static final String CAUSE = "live-totp: The TOTP secret is a one-time code";

  private final Clocks clocks = new Clocks(InstantSource.system());
  private final Mailbox mailbox = new Mailbox();
  private final FakeBroker broker = new FakeBroker();
  private final FakeGateway gateway = new FakeGateway(new NodeId("a"), broker);
  private final CellLanes lanes =
      new CellLanes(
          new CellDrivers(
              LIVE,
              gateway,
              SecondFactorKind.TOTP,
              Optional.empty(),
              Optional.empty(),
              Tolerances.EXACT,
              Scope.ALL,
              new FakeRelay(),
              PATIENCE,
              PATIENCE,
              PlainDrivers.noFaults(),
              () -> {
                throw DriverException.permanentError(CAUSE);
              },
              PlainDrivers.localBooks(LIVE),
              Optional.empty(),
              PlainDrivers.WARM),
          new DeafPeers(),
          (_, _) -> true,
          clocks,
          mailbox,
          _ -> {});

  @AfterEach
  void stop() {
    lanes.close();
  }

  private Observation observed() throws InterruptedException {
    MonotonicTime now = clocks.monotonic();
    return Iterables.getOnlyElement(mailbox.take(now, now.plus(PATIENCE)));
  }

  @Test
  void theGatewayIsNotStartedSoThatNoLoginIsAskedFor() throws Exception {
    lanes.start(ID);

    assertThat(observed()).isEqualTo(new Observation.EffectFinished(ID, false, true, CAUSE));
    assertThat(gateway.probe().process()).isEqualTo(ProcessState.STOPPED);
  }

  @Test
  void secretsThatWereSpoiltSinceTheStartAreNotSubmitted() throws Exception {
    lanes.login(new Effect.Login(ID, LIVE, new LoginPermit("attempt", new Epoch(1))));

    assertThat(observed())
        .isEqualTo(
            new Observation.LoginFinished(
                ID, LoginResult.of(LoginResult.Kind.LOCAL_FAILURE, CAUSE)));
    assertThat(broker.logins()).isZero();
  }
}
