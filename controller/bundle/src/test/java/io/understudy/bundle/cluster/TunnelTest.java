package io.understudy.bundle.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class TunnelTest {
  private static Duration used(Duration keepalive) {
    return new Tunnel(Subnet.parse("10.77.0.0/24"), keepalive, Tunnel.MTU_DEFAULT).keepalive();
  }

  @Test
  void anIdleTunnelRenewsItsKeysBeforeItCountsAsDead() {
    assertThat(used(Tunnel.KEEPALIVE_MAX)).isEqualTo(Duration.ofSeconds(50));
    assertThat(used(Tunnel.KEEPALIVE_DEFAULT)).isEqualTo(Duration.ofSeconds(25));
  }
}
