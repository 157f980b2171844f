package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.doctor.HostManifest;

/**
 * {@code own-firewall.sh} and its unit, which tell the table of {@link NftablesRules} whether the
 * host has a firewall of its own. No rule can ask whether another table exists, so a process has to
 * watch. It also loads the table again when that is gone. Nothing requires the unit: without it,
 * the other ports are closed.
 */
final class OwnFirewall {
  static final String NAME = "understudy-own-firewall.service";

  private OwnFirewall() {}

  static ImmutableList<RenderedFile> of(Place place) {
    return ImmutableList.of(
        RenderedFile.script(HostManifest.OWN_FIREWALL), UnitFile.of(NAME, unit(place)));
  }

  private static String unit(Place place) {
    return place.header()
        + """
        [Unit]
        Description=Leaves other programs' ports to the host's own firewall, while it has one
        After=%1$s
        StartLimitIntervalSec=0

        [Service]
        Type=exec
        ExecStart=%2$s watch %3$s
        ExecStopPost=%2$s close
        Restart=always
        RestartSec=1s
        # The monitor of a very large ruleset may outgrow this; the script then looks each second.
        MemoryMax=32M
        OOMPolicy=continue
        """
            .formatted(FirewallUnit.NAME, HostManifest.OWN_FIREWALL, NftablesRules.TARGET)
        + UnitFile.networkAdminHardening("AF_NETLINK", "IPAddressDeny=any")
        + UnitFile.INSTALL;
  }
}
