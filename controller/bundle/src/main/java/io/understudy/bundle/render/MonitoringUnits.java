package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.AlertCredential;
import io.understudy.bundle.cluster.Alerts;
import io.understudy.bundle.cluster.Host;
import java.util.stream.Collectors;

/**
 * {@code understudy-prometheus.service} and {@code understudy-alertmanager.service}: Debian's
 * programs, with dynamic users and their own ports, so that Debian's own services can be used for
 * something else. When memory runs out, they are killed first. A witness has no daemon that could
 * report its disk, so it runs {@code understudy-disk-metrics.service}.
 */
final class MonitoringUnits {
  static final String PROMETHEUS = "understudy-prometheus.service";
  static final String ALERTMANAGER = "understudy-alertmanager.service";
  static final String DISK_METRICS = "understudy-disk-metrics.service";

  /**
   * How long the second Alertmanager waits for the first one to send a message, before it sends the
   * message itself.
   */
  static final String PEER_TIMEOUT = "15s";

  /** Alertmanager repeats a message when it has forgotten it, by default after five days. */
  private static final String RETENTION = "336h";

  /** Alertmanager's configuration, among the credentials of its unit. */
  private static final String CREDENTIAL = "alertmanager.yml";

  private static final String RUNTIME = "/run/understudy-alertmanager/alertmanager.yml";

  private static final ImmutableList<String> HARDENING =
      ImmutableList.of(
          "CapabilityBoundingSet=",
          "DevicePolicy=closed",
          "PrivateUsers=yes",
          "ProtectProc=invisible",
          "MemoryDenyWriteExecute=yes",
          "RestrictNamespaces=yes",
          "RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6",
          "SystemCallFilter=@system-service",
          "SystemCallFilter=~@privileged @resources @keyring");

  /** Hides all of /proc but the processes. */
  private static final String PROCESSES_ONLY = "ProcSubset=pid";

  private static final String GROUP =
      "# The firewall admits this group to Alertmanager.\nGroup=" + AlertmanagerAccess.GROUP + "\n";

  private MonitoringUnits() {}

  static ImmutableList<RenderedFile> of(Place place) {
    return ImmutableList.of(
        UnitFile.of(PROMETHEUS, prometheus(place)), UnitFile.of(ALERTMANAGER, alertmanager(place)));
  }

  private static String prometheus(Place place) {
    return unit(place, "Prometheus")
        + """

        [Service]
        Type=exec
        DynamicUser=yes
        %sStateDirectory=understudy-prometheus
        StateDirectoryMode=0700
        ExecStart=/usr/bin/prometheus --config.file=%s --storage.tsdb.path=/var/lib/understudy-prometheus \
        --storage.tsdb.retention.time=120d --storage.tsdb.retention.size=1GB --web.listen-address=%s
        %sExecReload=/bin/kill -HUP $MAINPID
        """
            .formatted(
                GROUP,
                PrometheusConf.CONFIG,
                at(place.host(), place.cluster().alerts().ports().prometheus()),
                EngineMonitoring.checks(place))
        + limits(256)
        + UnitFile.hardening(
            HARDENING, PROCESSES_ONLY, tunnelOnly(place) + EngineMonitoring.reach(place))
        + UnitFile.INSTALL;
  }

  /** Debian's node exporter, on the port that Prometheus has on a node. It reads /proc/mounts. */
  static RenderedFile ofWitness(Place place) {
    return UnitFile.of(
        DISK_METRICS,
        unit(place, "Disk metrics")
            + """

            [Service]
            Type=exec
            DynamicUser=yes
            ExecStart=/usr/bin/prometheus-node-exporter --collector.disable-defaults --collector.filesystem \\
            --collector.filesystem.fs-types-exclude=autofs|rootfs|squashfs --web.disable-exporter-metrics \\
            --web.listen-address=%s
            """
                .formatted(at(place.host(), place.cluster().alerts().ports().prometheus()))
            + limits(64)
            + UnitFile.hardening(HARDENING, tunnelOnly(place))
            + UnitFile.INSTALL);
  }

  private static String tunnelOnly(Place place) {
    return """
    # It only talks to the nodes, through the tunnel.
    IPAddressDeny=any
    IPAddressAllow=localhost %s\
    """
        .formatted(place.cluster().tunnel().subnet());
  }

  private static String alertmanager(Place place) {
    boolean filledIn = AlertmanagerConf.isFilledIn(place.cluster().alerts());
    return unit(place, "Alertmanager")
        + """

        [Service]
        Type=exec
        DynamicUser=yes
        %sStateDirectory=understudy-alertmanager
        StateDirectoryMode=0700
        RuntimeDirectory=understudy-alertmanager
        RuntimeDirectoryMode=0700
        """
            .formatted(GROUP)
        + (filledIn ? "ExecStartPre=" + AlertmanagerConf.WITH_TOKEN + "\n" : "")
        + "ExecStart=/usr/bin/prometheus-alertmanager --config.file=%s \\\n%s\n"
            .formatted(filledIn ? RUNTIME : "/run/credentials/%n/" + CREDENTIAL, arguments(place))
        + "LoadCredential=%s:%s\n".formatted(CREDENTIAL, AlertmanagerConf.CONFIG)
        + AlertCredential.of(place.cluster().alerts()).stream()
            .map(each -> "LoadCredential=%s:%s\n".formatted(each.credential(), each.storedAt()))
            .collect(Collectors.joining())
        + limits(64)
        + UnitFile.hardening(HARDENING, PROCESSES_ONLY)
        + UnitFile.INSTALL;
  }

  private static String arguments(Place place) {
    Alerts.MonitoringPorts ports = place.cluster().alerts().ports();
    String gossip = at(place.host(), ports.gossip());
    return "--storage.path=/var/lib/understudy-alertmanager --data.retention=%s --web.listen-address=%s \\\n"
            .formatted(RETENTION, at(place.host(), ports.alertmanager()))
        + "--cluster.listen-address=%s --cluster.advertise-address=%s --cluster.peer-timeout=%s"
            .formatted(gossip, gossip, PEER_TIMEOUT)
        + place.otherNodes().stream()
            .map(node -> " --cluster.peer=" + at(node, ports.gossip()))
            .collect(Collectors.joining());
  }

  private static String at(Host host, int port) {
    return host.address() + ":" + port;
  }

  private static String unit(Place place, String program) {
    return place.header()
        + """
        [Unit]
        Description=%s of node %s of the Understudy cluster %s
        Wants=network-online.target
        After=network-online.target time-sync.target
        # It listens only on its tunnel address.
        After=wg-quick@wg0.service wg-quick@wg1.service
        # It does not start without the firewall's rules.
        Requires=understudy-firewall.service
        After=understudy-firewall.service
        StartLimitIntervalSec=0
        """
            .formatted(program, place.host().id(), place.cluster().name());
  }

  private static String limits(int memory) {
    return """
    Restart=always
    RestartSec=5s
    TimeoutStopSec=20s

    MemoryMax=%dM
    OOMScoreAdjust=500
    TasksMax=128
    """
        .formatted(memory);
  }
}
