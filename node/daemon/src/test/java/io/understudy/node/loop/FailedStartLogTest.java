package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.collect.Iterables;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A gateway program that does not start is logged, and the core gets the whole reason. */
class FailedStartLogTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final EffectId START = new EffectId(7);
  private static final String CAUSE = "The gateway program is not in /opt/clientportal.gw";

  private final Logger logger = (Logger) LoggerFactory.getLogger(CellLanes.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Clocks clocks = new Clocks(InstantSource.system());
  private final Mailbox mailbox = new Mailbox();
  private final FakeGateway gateway = new FakeGateway(new NodeId("a"), new FakeBroker());
  private final CellLanes lanes =
      new CellLanes(
          PlainDrivers.of(
              new GatewayId("live"),
              gateway,
              SecondFactorKind.NONE,
              Optional.empty(),
              Optional.empty(),
              Tolerances.EXACT,
              new FakeRelay(),
              PATIENCE,
              PATIENCE),
          new DeafPeers(),
          (_, _) -> true,
          clocks,
          mailbox,
          _ -> {});

  @BeforeEach
  void listen() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(log);
    lanes.close();
  }

  private Observation started() throws InterruptedException {
    lanes.start(START);
    MonotonicTime now = clocks.monotonic();
    return Iterables.getOnlyElement(mailbox.take(now, now.plus(PATIENCE)));
  }

  @Test
  void eachFailedStartIsLoggedWithItsCause() throws Exception {
    gateway.cannotStart(DriverException.transientError(CAUSE));

    assertThat(started()).isEqualTo(new Observation.EffectFinished(START, false, CAUSE));
    assertThat(started()).isEqualTo(new Observation.EffectFinished(START, false, CAUSE));

    assertThat(log.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsOnly("Could not start the gateway program gateway=live reason=\"" + CAUSE + "\"")
        .hasSize(2);
  }

  @Test
  void theCoreHearsWhatAPersonMustMend() throws Exception {
    gateway.cannotStart(DriverException.permanentError(CAUSE));

    assertThat(started()).isEqualTo(new Observation.EffectFinished(START, false, true, CAUSE));
  }
}
