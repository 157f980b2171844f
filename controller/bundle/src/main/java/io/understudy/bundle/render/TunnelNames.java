package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import com.google.common.net.InetAddresses;
import io.understudy.bundle.cluster.Host;

/**
 * {@code tunnel-names.sh} and its unit, on hosts that know a peer by a name: WireGuard itself
 * resolves a name only once. Nothing waits for the unit, so a resolver cannot delay a start.
 */
final class TunnelNames {
  static final String NAME = "understudy-tunnel-names.service";
  static final String SCRIPT = "/etc/understudy/tunnel-names.sh";

  private TunnelNames() {}

  /** Whether the script sets that peer's endpoint. On a device, the WireGuard app has to. */
  static boolean follows(Host host, Host peer) {
    return !host.device()
        && peer.endpoint().filter(at -> !InetAddresses.isInetAddress(at.getHost())).isPresent();
  }

  static ImmutableList<RenderedFile> of(Place place) {
    Host host = place.host();
    if (place.cluster().peersOf(host).stream().noneMatch(peer -> follows(host, peer))) {
      return ImmutableList.of();
    }
    return ImmutableList.of(RenderedFile.script(SCRIPT), UnitFile.of(NAME, unit(place)));
  }

  private static String unit(Place place) {
    return place.header()
        + """
        [Unit]
        Description=Follows the names of the tunnel's peers
        After=wg-quick@wg0.service wg-quick@wg1.service
        StartLimitIntervalSec=0

        [Service]
        Type=exec
        ExecStart=%s
        Restart=always
        RestartSec=1s
        MemoryMax=64M
        """
            .formatted(SCRIPT)
        + UnitFile.networkAdminHardening("AF_UNIX AF_NETLINK AF_INET AF_INET6")
        + UnitFile.INSTALL;
  }
}
