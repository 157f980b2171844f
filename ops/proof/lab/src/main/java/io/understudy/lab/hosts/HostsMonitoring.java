package io.understudy.lab.hosts;

import com.google.common.base.Splitter;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.time.Duration;

/** What watches the cluster, as `install.sh` leaves it on the nodes. */
final class HostsMonitoring {
  /** A channel for alerts, so that the bundles have monitoring. Nothing listens there. */
  static final String CHANNEL = "\nalerts:\n  webhook: http://198.51.100.100:8099/alerts\n";

  private static final String SECRET = "/etc/understudy/alertmanager/alertmanager.yml";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private HostsMonitoring() {}

  /**
   * Each Prometheus scrapes all nodes and the witness's disk, the Alertmanagers have found each
   * other, and the daemons know how old their tunnels' handshakes are.
   */
  static String watch(HostsScene scene) {
    HostsWorld world = scene.world();
    int nodes = world.nodes().size();
    for (DebianHost node : world.nodes()) {
      awaitSeries(world, node, "understudy_build_info", nodes);
      awaitSeries(world, node, "alertmanager_cluster_members == " + nodes, nodes);
      awaitSeries(world, node, "count(node_filesystem_avail_bytes{mountpoint=\"/\"} > 0)", 1);
      String mode = node.shell("stat -c '%a %U' " + SECRET);
      if (!mode.equals("600 root")) {
        throw new LabException(
            "%s of %s is %s (expected: 600 root)".formatted(SECRET, node.id(), mode));
      }
      awaitSeries(world, node, "understudy_peer_tunnel_handshake_age_seconds", nodes * (nodes - 1));
    }
    scene.judge();
    return nodes + " of each, which see all nodes and their tunnels";
  }

  /** Waits until the Prometheus of that node answers the query with so many series. */
  static void awaitSeries(HostsWorld world, DebianHost node, String query, int expected) {
    await(
        node,
        "promtool query instant http://%s:7490 '%s' | grep -c ."
            .formatted(world.manifest(node.id()).path("address").asText(), query),
        Integer.toString(expected));
  }

  private static void await(DebianHost host, String command, String expected) {
    String line = command + " || true";
    if (!Waiting.until(LIMIT, Duration.ofSeconds(2), () -> last(host, line).equals(expected))) {
      throw new LabException(
          "On %s `%s` says '%s' (expected: %s)"
              .formatted(host.id(), command, last(host, line), expected));
    }
  }

  private static String last(DebianHost host, String line) {
    return Splitter.on('\n').splitToStream(host.shell(line)).reduce("", (_, next) -> next).strip();
  }
}
