package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.bundle.cluster.Host;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Key;
import java.net.URI;
import java.util.stream.Collectors;

/**
 * What a node's Prometheus does for declared engines: it scrapes their metrics, and loads their
 * owners' alert rules. Neither may harm the cluster's own alerts.
 *
 * <p>An engine's address is local to its node. So each Prometheus scrapes that of its own node, and
 * fetches the result of the others. Both then judge the same series, wherever the engine runs.
 */
final class EngineMonitoring {
  static final String SCRIPT = "/etc/understudy/prometheus/engine-rules.sh";

  /** The names that the cluster's rules read. An engine's metric with one of them is renamed. */
  static final String TAKEN_NAMES =
      "understudy[_:].*|ib_connection_up|ib_reconnect_total|ib_orders_(?:submitted|rejected)_total"
          + "|strategy_drawdown_pct|disk_free_bytes|node_filesystem_avail_bytes"
          + "|alertmanager_notifications_failed_total";

  private static final String CHECKED = "/var/lib/understudy-prometheus/engine-rules";

  /** Prometheus has 256 MB. */
  private static final int SAMPLES_MAX = 5_000;

  private EngineMonitoring() {}

  static ImmutableList<RenderedFile> files(Place place) {
    return rules(place).isEmpty()
        ? ImmutableList.of()
        : ImmutableList.of(RenderedFile.script(SCRIPT));
  }

  /** An item of {@code rule_files}. */
  static String ruleFiles(Place place) {
    return rules(place).isEmpty() ? "" : "  - " + CHECKED + "/*.yml\n";
  }

  /** Lines of the unit, before its own ExecReload=. Prometheus runs even if the script fails. */
  static String checks(Place place) {
    String files =
        rules(place).entrySet().stream()
            .map(each -> " " + each.getKey() + "=" + each.getValue())
            .collect(Collectors.joining());
    return files.isEmpty()
        ? ""
        : "ExecStartPre=-%1$s\nExecReload=-%1$s\n"
            .formatted(
                String.join(" ", SCRIPT, CHECKED, place.cluster().name(), place.host().id())
                    + files);
  }

  /** A port that is published on loopback may be translated to the container's own address. */
  static String reach(Place place) {
    return declared(place, GatewayKeys.ENGINE_METRICS).isEmpty()
        ? ""
        : "\n# And to the engine, which may run in a container.\n"
            + "IPAddressAllow=10.0.0.0/8 172.16.0.0/12 192.168.0.0/16";
  }

  /** Items of {@code scrape_configs}. */
  static String jobs(Place place) {
    ImmutableMap<String, URI> engines = declared(place, GatewayKeys.ENGINE_METRICS);
    return engines.isEmpty() ? "" : own(place, engines) + ofOtherNodes(place);
  }

  private static String own(Place place, ImmutableMap<String, URI> engines) {
    StringBuilder job =
        new StringBuilder(
            """
              - job_name: engine
                sample_limit: %d
                body_size_limit: 5MB
                metric_relabel_configs:
                  - {source_labels: [__name__], regex: "(%s)", target_label: __name__, replacement: "engine_$1"}
                static_configs:
            """
                .formatted(SAMPLES_MAX, TAKEN_NAMES));
    engines.forEach((gateway, url) ->
        job.append(
            """
                  - targets: [%s]
                    labels: {cluster: %s, node: %s, gateway: %s, __metrics_path__: %s}
            """
                .formatted(
                    YamlText.quoted(url.getAuthority()),
                    YamlText.quoted(place.cluster().name()),
                    YamlText.quoted(place.host().id()),
                    YamlText.quoted(gateway),
                    YamlText.quoted(url.getPath().isEmpty() ? "/metrics" : url.getPath()))));
    return job.toString();
  }

  /** With their own timestamps, series would outlive a stopped engine by five minutes. */
  private static String ofOtherNodes(Place place) {
    return place.otherNodes().stream()
        .map(node -> ofOtherNode(place, node))
        .collect(Collectors.joining());
  }

  private static String ofOtherNode(Place place, Host node) {
    return """
      - job_name: understudy-engine-on-%1$s
        metrics_path: /federate
        params: {"match[]": ['{job="engine", node="%1$s"}']}
        honor_labels: true
        honor_timestamps: false
        static_configs:
          - targets: ["%2$s:%3$d"]
    """
        .formatted(node.id(), node.address(), place.cluster().alerts().ports().prometheus());
  }

  private static ImmutableMap<String, String> rules(Place place) {
    return declared(place, GatewayKeys.ENGINE_ALERT_RULES);
  }

  /** By gateway. Without a channel for alerts, the nodes run no Prometheus. */
  private static <T> ImmutableMap<String, T> declared(Place place, Key<T> key) {
    ImmutableMap.Builder<String, T> values = ImmutableMap.builder();
    if (place.cluster().alerts().wanted()) {
      place
          .cluster()
          .gateways()
          .forEach((name, gateway) ->
              gateway.values().find(key).ifPresent(value -> values.put(name, value)));
    }
    return values.buildOrThrow();
  }
}
