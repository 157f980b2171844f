package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code understudy-firewall.service}: loads the rules before any interface comes up. The daemon
 * and the ZooKeeper server require it, so they do not start without the rules. Changed rules are
 * applied by a reload: a stop or a restart would also stop those two, so systemd refuses both on
 * request.
 *
 * <p>Debian's {@code nftables.service} flushes all tables when it stops and starts; a drop-in then
 * reloads this unit, which knows whether nftables or ufw protects the host. The drop-in must not
 * wait for the reload, because this unit is ordered after that service.
 */
final class FirewallUnit {
  static final String NAME = "understudy-firewall.service";
  static final String NFTABLES = "nftables.service.d/understudy.conf";

  private FirewallUnit() {}

  static ImmutableList<RenderedFile> of(Place place) {
    return ImmutableList.of(unit(place), afterNftables(place));
  }

  /** The unit's commands with this one for the firewall. The gate's table is loaded first. */
  static String commands(Place place, String firewall) {
    ImmutableList<String> commands =
        Firewall.reachesRelays(place)
            ? ImmutableList.of(GateTable.LOAD, firewall)
            : ImmutableList.of(firewall);
    return Stream.of("ExecStart=", "ExecReload=")
        .flatMap(key -> commands.stream().map(command -> key + command + "\n"))
        .collect(Collectors.joining());
  }

  private static RenderedFile afterNftables(Place place) {
    return UnitFile.of(
        NFTABLES,
        place.header()
            + """
            [Service]
            ExecStartPost=-/usr/bin/systemctl --no-block reload %1$s
            ExecStopPost=-/usr/bin/systemctl --no-block reload %1$s
            """
                .formatted(NAME));
  }

  private static RenderedFile unit(Place place) {
    return UnitFile.of(
        NAME,
        place.header()
            + """
            [Unit]
            Description=Firewall of host %1$s of the Understudy cluster %2$s
            DefaultDependencies=no
            Wants=network-pre.target
            Before=network-pre.target shutdown.target
            Conflicts=shutdown.target
            # Debian's own rules begin with "flush ruleset": load these after them.
            After=local-fs.target nftables.service
            ReloadPropagatedFrom=nftables.service
            # A stop would also stop the daemon and ZooKeeper: use systemctl reload.
            RefuseManualStop=yes

            [Service]
            Type=oneshot
            RemainAfterExit=yes
            """
                .formatted(place.host().id(), place.cluster().name())
            + commands(place, "/usr/sbin/nft -f " + NftablesRules.TARGET)
            + UnitFile.networkAdminHardening("AF_NETLINK", "IPAddressDeny=any")
            + UnitFile.INSTALL);
  }
}
