package io.understudy.node.driver.relay;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.RelayTap;
import io.understudy.settings.gateway.Dialect;
import java.time.Duration;

/** A relay without a daemon, for {@code ops/bench}: {@code BareRelay PORT TARGET-PORT}. */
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
        NettyRelay relay = relays.relay(settings, RelayTap.NONE)) {
      relay.open(new Epoch(1));
      Thread.sleep(LEASE);
    }
  }

  private static HostAndPort loopback(String port) {
    return HostAndPort.fromParts(RelaySettings.LOOPBACK, Integer.parseInt(port));
  }
}
