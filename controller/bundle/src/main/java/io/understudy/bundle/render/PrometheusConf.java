package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.Alerts.MonitoringPorts;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import java.util.stream.Collectors;

/**
 * What a Prometheus on a node needs to monitor all nodes through the tunnel: a configuration, and
 * the {@link AlertRules}. It uses only keys that Debian 12's version knows. With alert channels it
 * also monitors the monitoring of all nodes, and the disks of witnesses. No label names the
 * Prometheus, because two of them must report the same alert.
 */
final class PrometheusConf {
  static final String CONFIG = "/etc/understudy/prometheus/prometheus.yml";
  static final String RULES = "/etc/understudy/prometheus/understudy.rules.yml";

  private PrometheusConf() {}

  static ImmutableList<RenderedFile> of(Place place) {
    return ImmutableList.<RenderedFile>builder()
        .add(RenderedFile.open(CONFIG, config(place)))
        .add(RenderedFile.open(RULES, AlertRules.of(place)))
        .addAll(EngineMonitoring.files(place))
        .build();
  }

  private static String config(Place place) {
    ClusterFile cluster = place.cluster();
    MonitoringPorts ports = cluster.alerts().ports();
    boolean stack = cluster.alerts().wanted();
    return place.header()
        + """
        global:
          scrape_interval: 15s
          scrape_timeout: 10s
          evaluation_interval: 15s

        rule_files:
          - %s
        """
            .formatted(RULES)
        + EngineMonitoring.ruleFiles(place)
        + (stack ? alerting(place) : "")
        + "\nscrape_configs:\n"
        + job(place, "understudy", cluster.nodes(), cluster.ports().http())
        + """
            # Metrics about another node carry that node's name too.
            metric_relabel_configs:
              - {source_labels: [exported_node], regex: (.+), target_label: peer}
              - {regex: exported_node, action: labeldrop}
        """
        + (stack
            ? job(place, "understudy-prometheus", cluster.nodes(), ports.prometheus())
                + job(place, "understudy-alertmanager", cluster.nodes(), ports.alertmanager())
                + job(place, "understudy-witness", witnesses(cluster), ports.prometheus())
            : "")
        + EngineMonitoring.jobs(place);
  }

  /** Alerts go to all of them, and they agree on who sends. */
  private static String alerting(Place place) {
    return "\nalerting:\n  alertmanagers:\n    - timeout: 5s\n      static_configs:\n"
        + place.cluster().nodes().stream()
            .map(node ->
                "        - targets: [%s]\n"
                    .formatted(target(node, place.cluster().alerts().ports().alertmanager())))
            .collect(Collectors.joining());
  }

  private static ImmutableList<Host> witnesses(ClusterFile cluster) {
    return cluster.voters().stream()
        .filter(voter -> !voter.role().node())
        .collect(ImmutableList.toImmutableList());
  }

  private static String job(Place place, String name, ImmutableList<Host> hosts, int port) {
    if (hosts.isEmpty()) {
      return "";
    }
    return "  - job_name: %s\n    static_configs:\n".formatted(name)
        + hosts.stream()
            .map(node ->
                "      - targets: [%s]\n        labels: {cluster: %s, node: %s}\n"
                    .formatted(
                        target(node, port),
                        YamlText.quoted(place.cluster().name()),
                        YamlText.quoted(node.id())))
            .collect(Collectors.joining());
  }

  private static String target(Host node, int port) {
    return YamlText.quoted(node.address() + ":" + port);
  }
}
