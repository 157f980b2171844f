package io.understudy.bundle.cluster;

import com.google.common.net.HostAndPort;
import com.google.errorprone.annotations.Immutable;
import java.util.Optional;

/**
 * One machine.
 *
 * @param id its name in the cluster, a DNS label; {@code OPERATOR.DEVICE} for an operator's own
 *     device
 * @param endpoint where its WireGuard listens on the public network; empty for a host that only
 *     connects to others (an operator's laptop)
 * @param address its IPv4 address inside the tunnel
 * @param firewall empty if an installed host keeps its mode, and a new one gets what suits it
 */
@Immutable
public record Host(
    String id,
    HostRole role,
    Optional<HostAndPort> endpoint,
    String address,
    Optional<FirewallMode> firewall) {
  private static final char OF = '.';

  public Host(String id, HostRole role, Optional<HostAndPort> endpoint, String address) {
    this(id, role, endpoint, address, Optional.empty());
  }

  /**
   * An operator's laptop or phone: it has a tunnel to the nodes, and nothing of ours runs there.
   */
  static Host device(String operator, String name, String address) {
    return new Host(operator + OF + name, HostRole.OPERATOR, Optional.empty(), address);
  }

  /** Whether this is an operator's own device, which gets files instead of an installation. */
  public boolean device() {
    return id.indexOf(OF) >= 0;
  }

  /** Whether this is a device of that operator. */
  public boolean deviceOf(String operator) {
    return id.startsWith(operator + OF);
  }
}
