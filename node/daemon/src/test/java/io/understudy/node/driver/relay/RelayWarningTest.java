package io.understudy.node.driver.relay;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.RelayTap;
import io.understudy.settings.gateway.Dialect;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A relay warns only when it shuts by itself, so that a search for lost leases finds it. */
final class RelayWarningTest {
  private static final Epoch SEVEN = new Epoch(7);

  private final Logger logger = (Logger) LoggerFactory.getLogger(NettyRelay.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Permission permission = new Permission();
  private final NettyRelays relays = new NettyRelays(permission);

  private static final class Permission implements LeaseGuard {
    private volatile boolean leaseRuns = true;
    private volatile boolean givenUp;
    private volatile Duration left = Duration.ZERO;
    private volatile Runnable listener = () -> {};

    @Override
    public Duration left(GatewayId gateway) {
      return left;
    }

    @Override
    public void onWithdrawal(Runnable listener) {
      this.listener = listener;
    }

    @Override
    public boolean permits(GatewayId gateway, Epoch epoch) {
      return leaseRuns && !givenUp;
    }

    @Override
    public boolean givenUp(GatewayId gateway, Epoch epoch) {
      return givenUp;
    }
  }

  @BeforeEach
  void listen() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stop() {
    relays.close();
    logger.detachAppender(log);
  }

  /** Opens a relay, takes the permission away, and waits until the relay has seen it. */
  private ImmutableList<String> warningsAfter(Runnable end) throws Exception {
    int port = FreePorts.next();
    NettyRelay relay =
        relays.relay(
            new RelaySettings(
                new GatewayId("live"),
                HostAndPort.fromParts("127.0.0.1", port),
                /* loopback= */ false,
                HostAndPort.fromParts("127.0.0.1", 1),
                ImmutableMap.of(),
                Limits.of(1),
                /* explains= */ false,
                /* fenced= */ false,
                Dialect.DAEMON,
                String::hashCode),
            RelayTap.NONE);
    relay.open(SEVEN);
    end.run();
    await("the relay has shut by itself").until(() -> !accepts(port));
    relay.close();
    return log.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .collect(ImmutableList.toImmutableList());
  }

  private static boolean accepts(int port) {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Test
  void aLeaseThatEndedIsWarnedOf() throws Exception {
    assertThat(warningsAfter(() -> permission.leaseRuns = false))
        .containsExactly("Shut the relay by itself gateway=live epoch=7 reason=LeaseEnded");
  }

  @Test
  void theEndOfALeaseIsFoundWithoutBeingTold() throws Exception {
    permission.left = Duration.ofMillis(50);
    assertThat(warningsAfter(() -> permission.leaseRuns = false)).hasSize(1);
  }

  @Test
  void aLeaseThatIsWithdrawnDoesNotWaitForItsEnd() throws Exception {
    permission.left = Duration.ofDays(1);
    assertThat(
            warningsAfter(() -> {
              permission.leaseRuns = false;
              permission.listener.run();
            }))
        .hasSize(1);
  }

  @Test
  void aRelayThatIsShutOnPurposeIsNot() throws Exception {
    assertThat(warningsAfter(() -> permission.givenUp = true)).isEmpty();
  }
}
