package io.understudy.bundle.render;

import com.google.common.base.Joiner;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.HostRole;

/**
 * {@code understudy-zookeeper.service}: a ZooKeeper server with its own user, which cannot read the
 * gateways' secrets.
 */
final class ZooKeeperUnit {
  static final String NAME = "understudy-zookeeper.service";

  /** Threads and processes that a server may use. */
  static final int TASKS = 256;

  private ZooKeeperUnit() {}

  /** In MiB. A server keeps its last 500 writes, and a node's record grows with each gateway. */
  static int memory(ClusterFile cluster) {
    return cluster.gateways().size() > 1 ? 512 : 320;
  }

  static RenderedFile of(Place place) {
    return UnitFile.of(
        NAME,
        place.header()
            + """
            [Unit]
            Description=ZooKeeper server %1$s of the Understudy cluster %2$s
            Wants=network-online.target
            After=network-online.target
            # It listens only on its tunnel address.
            After=wg-quick@wg0.service wg-quick@wg1.service
            # It does not start without the firewall's rules.
            Requires=understudy-firewall.service
            After=understudy-firewall.service
            StartLimitIntervalSec=0

            [Service]
            Type=exec
            User=%3$s
            Group=%3$s
            StateDirectory=%3$s
            StateDirectoryMode=0700
            ExecStart=/opt/understudy/node/bin/understudy-zookeeper %4$s
            Restart=always
            RestartSec=1s
            KillMode=control-group
            TimeoutStopSec=10s
            SuccessExitStatus=143

            # Without a quorum no node leads: when memory runs out, this process is killed last.
            MemoryMax=%5$dM
            # The heap is derived from this. Change both together.
            Environment=UNDERSTUDY_MEMORY_MIB=%5$d
            OOMScoreAdjust=-700
            TasksMax=%6$d
            # The same as the daemon's, so that a login's browser cannot delay the lease.
            CPUWeight=1000
            """
                .formatted(
                    place.host().id(),
                    place.cluster().name(),
                    ZooKeeperConf.USER,
                    ZooKeeperConf.CONFIG,
                    memory(place.cluster()),
                    TASKS)
            + UnitFile.hardening(
                "CapabilityBoundingSet=",
                "DevicePolicy=closed",
                "PrivateUsers=yes",
                "ProtectProc=invisible",
                "RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6",
                "RestrictNamespaces=yes",
                "SystemCallFilter=@system-service",
                "SystemCallFilter=~@privileged @resources @keyring",
                "# It only talks to the other servers and to the nodes.",
                "IPAddressDeny=any",
                "IPAddressAllow=localhost " + Joiner.on(' ').join(place.addresses(HostRole::votes)))
            + UnitFile.INSTALL);
  }
}
