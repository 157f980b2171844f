package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;

/**
 * {@code understudy-tunnel.socket} and the service behind it: they do for the daemon what needs
 * root's rights over the tunnels. Only the daemon's user can connect.
 */
final class TunnelUnits {
  static final String SOCKET_PATH = "/run/understudy-tunnel.socket";
  static final String AGENT = "/etc/understudy/tunnel-agent.sh";

  private TunnelUnits() {}

  static ImmutableList<RenderedFile> of(Place place) {
    return ImmutableList.of(
        RenderedFile.script(AGENT),
        UnitFile.of("understudy-tunnel.socket", socket(place)),
        UnitFile.of("understudy-tunnel@.service", service(place)));
  }

  private static String socket(Place place) {
    return place.header()
        + """
        [Unit]
        Description=Requests of the node about its tunnels

        [Socket]
        ListenStream=%s
        SocketUser=%2$s
        SocketGroup=%2$s
        SocketMode=0600
        Accept=yes
        MaxConnections=4
        # The daemon asks twice every ten seconds.
        TriggerLimitIntervalSec=10s
        TriggerLimitBurst=50

        [Install]
        WantedBy=sockets.target
        """
            .formatted(SOCKET_PATH, NodeYaml.USER);
  }

  private static String service(Place place) {
    return place.header()
        + """
        [Unit]
        Description=Answer to a request of the node about its tunnels
        CollectMode=inactive-or-failed

        [Service]
        Type=exec
        ExecStart=%s
        StandardInput=socket
        StandardOutput=socket
        StandardError=journal
        RuntimeMaxSec=10s
        # It runs often: do not log each start and end.
        LogLevelMax=warning
        """
            .formatted(AGENT)
        + UnitFile.hardening(
            "# For WireGuard's and the firewall's tables; no other right of root remains.",
            "CapabilityBoundingSet=CAP_NET_ADMIN",
            "DevicePolicy=closed",
            "ProtectProc=invisible",
            "ProcSubset=pid",
            "MemoryDenyWriteExecute=yes",
            "RestrictNamespaces=yes",
            "RestrictAddressFamilies=AF_UNIX AF_NETLINK",
            "SystemCallFilter=@system-service",
            "SystemCallFilter=~@privileged @resources @keyring");
  }
}
