package io.understudy.bundle.cluster;

import com.google.errorprone.annotations.Immutable;
import java.time.Duration;

/**
 * The WireGuard network between the hosts.
 *
 * @param subnet IPv4, e.g. {@code 10.77.0.0/24}
 * @param keepalive 10 s at least: low equal values on both ends can keep a tunnel down permanently;
 *     what is above {@link #KEEPALIVE_USED_MAX} counts as that
 * @param mtu bytes, 1200 to 9000
 */
@Immutable
public record Tunnel(Subnet subnet, Duration keepalive, int mtu) {
  public static final Duration KEEPALIVE_DEFAULT = Duration.ofSeconds(25);
  public static final Duration KEEPALIVE_MIN = Duration.ofSeconds(10);
  public static final Duration KEEPALIVE_MAX = Duration.ofMinutes(2);

  /**
   * WireGuard renews its keys only when a packet passes after 120 s. On an idle tunnel that is the
   * next keepalive: with this one the last handshake is never older than 150 s, and a tunnel counts
   * as dead after 180 s.
   */
  public static final Duration KEEPALIVE_USED_MAX = Duration.ofSeconds(50);

  public static final int MTU_DEFAULT = 1420;

  /** What fits into a link of 1280 bytes, such as another VPN. The tunnel carries only IPv4. */
  public static final int MTU_MIN = 1200;

  public static final int MTU_MAX = 9000;
  public static final int PORT_DEFAULT = 51820;

  public Tunnel {
    if (keepalive.compareTo(KEEPALIVE_USED_MAX) > 0) {
      keepalive = KEEPALIVE_USED_MAX;
    }
  }
}
