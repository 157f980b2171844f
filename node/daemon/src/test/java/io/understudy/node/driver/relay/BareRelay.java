package io.understudy.node.driver.relay;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.twsapi.AdmissionWatch;
import io.understudy.node.driver.twsapi.BacklogMemory;
import io.understudy.node.driver.twsapi.OrderIdKeeper;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.driver.twsapi.RequestAllowance;
import io.understudy.node.driver.twsapi.TwsTap;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.RelayTap;
import io.understudy.settings.gateway.Dialect;
import java.time.Duration;

/**
 * A relay without a daemon, for {@code ops/bench}: {@code BareRelay PORT TARGET-PORT plain|tws}.
 */
final class BareRelay {
  private static final Duration LEASE = Duration.ofHours(1);

  private BareRelay() {}

  public static void main(String[] arguments) throws DriverException, InterruptedException {
    long end = System.nanoTime() + LEASE.toNanos();
    LeaseGuard guard =
        new LeaseGuard() {
          @Override
          public boolean permits(GatewayId gateway, Epoch epoch) {
            return end - System.nanoTime() > 0;
          }

          @Override
          public Duration left(GatewayId gateway) {
            return Duration.ofNanos(end - System.nanoTime());
          }
        };
    RelaySettings settings =
        new RelaySettings(
            new GatewayId("bench"),
            loopback(arguments[0]),
            /* loopback= */ false,
            loopback(arguments[1]),
            ImmutableMap.of(),
            Limits.of(256),
            /* explains= */ false,
            /* fenced= */ false,
            Dialect.DAEMON,
            String::hashCode);
    try (NettyRelays relays = new NettyRelays(guard);
        NettyRelay relay =
            relays.relay(
                settings,
                arguments[2].equals("tws") ? twsTap(settings.gateway()) : RelayTap.NONE)) {
      relay.open(new Epoch(1));
      Thread.sleep(LEASE);
    }
  }

  private static RelayTap twsTap(GatewayId gateway) {
    return new TwsTap(
        new OrderWatch(),
        new OrderIdKeeper(gateway, marks -> marks, () -> true, false),
        () -> false,
        OrderHold.NONE,
        new RequestAllowance(Integer.MAX_VALUE),
        new BacklogMemory(),
        new AdmissionWatch());
  }

  private static HostAndPort loopback(String port) {
    return HostAndPort.fromParts(RelaySettings.LOOPBACK, Integer.parseInt(port));
  }
}
