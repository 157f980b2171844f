package io.understudy.bundle.render;

import static java.util.stream.Collectors.joining;

import io.understudy.bundle.alerts.ChannelTrial;
import io.understudy.bundle.cluster.Alerts.MonitoringPorts;
import io.understudy.bundle.cluster.HostRole;

/**
 * The chains of a node's {@link GateTable} that admit only root, the daemons and the monitoring to
 * Alertmanager. It has no authentication, shows its settings, and takes silences on both its ports.
 *
 * <p>Only the caller's host knows the user. So each node guards the way to all Alertmanagers, and
 * admits no other host to its own.
 */
final class AlertmanagerAccess {
  /**
   * The group of Prometheus and Alertmanager. Their dynamic users do not exist when the rules are
   * loaded, and a number needs no entry in /etc/group. Neither useradd nor systemd allocates it.
   */
  static final int GROUP = 61183;

  private AlertmanagerAccess() {}

  static String chains(Place place) {
    if (!place.cluster().alerts().wanted()) {
      return "";
    }
    MonitoringPorts ports = place.cluster().alerts().ports();
    return """
      chain alertmanager_output {
        type filter hook output priority filter; policy accept;
        %1$s jump alertmanager_callers
        ip daddr %2$s jump alertmanager_callers comment "understudy alerts test"
      }

      chain alertmanager_callers {
        meta skuid { 0, "understudy" } accept
        meta skgid %3$d accept
        tcp flags & (syn | ack) == syn reject with tcp reset
        meta l4proto udp drop
      }

      chain alertmanager_input {
        type filter hook input priority filter; policy accept;
        iif "lo" accept
        iifname { %4$s } ip saddr { %5$s } accept
        %1$s drop comment "other hosts and containers"
      }

      chain alertmanager_forward {
        type filter hook forward priority filter; policy accept;
        %1$s drop comment "containers would have the address of this node"
      }

    """
        .formatted(
            "ip daddr { %s } meta l4proto { tcp, udp } th dport { %d, %d }"
                .formatted(nodes(place), ports.alertmanager(), ports.gossip()),
            ChannelTrial.ADDRESS,
            GROUP,
            Place.INTERFACES.stream().map(name -> '"' + name + '"').collect(joining(", ")),
            nodes(place));
  }

  private static String nodes(Place place) {
    return String.join(", ", place.addresses(HostRole::node));
  }
}
