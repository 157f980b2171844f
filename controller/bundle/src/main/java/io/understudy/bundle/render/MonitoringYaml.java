package io.understudy.bundle.render;

import io.understudy.bundle.cluster.Alerts.MonitoringPorts;
import java.util.stream.Collectors;

/**
 * Tells the daemon where the monitoring of each node listens, so that it can read and change
 * silences. The daemon notices the file without a restart, and older versions ignore it.
 */
final class MonitoringYaml {
  static final String PATH = "/etc/understudy/monitoring.yaml";

  private MonitoringYaml() {}

  static RenderedFile of(Place place) {
    MonitoringPorts ports = place.cluster().alerts().ports();
    String nodes =
        place.cluster().nodes().stream()
            .map(node ->
                "  - {node: %s, prometheus: %s, alertmanager: %s}\n"
                    .formatted(
                        YamlText.quoted(node.id()),
                        YamlText.quoted(node.address() + ":" + ports.prometheus()),
                        YamlText.quoted(node.address() + ":" + ports.alertmanager())))
            .collect(Collectors.joining());
    return RenderedFile.open(PATH, place.header() + "nodes:\n" + nodes);
  }
}
