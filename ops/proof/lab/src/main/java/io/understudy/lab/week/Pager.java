package io.understudy.lab.week;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Probe;
import io.understudy.lab.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What would wake an operator, by the nodes' metrics. One thread. */
final class Pager {
  private static final String NEEDS_OPERATOR =
      "understudy_cell_phase{gateway=\"live\",phase=\"needs_operator\"}";
  static final String REFUSES_ORDERS = "understudy_gate_refuses_orders{gateway=\"live\"}";
  static final String LOCKED = "understudy_login_locked{gateway=\"live\"}";

  /** As long as the alert about different positions waits. */
  private static final Duration WAKES_AFTER = Duration.ofSeconds(30);

  private static final Duration POLL_PAUSE = Duration.ofSeconds(3);

  private final LabCluster cluster;
  private final Map<String, Long> waitingSince = new HashMap<>();
  private long next = System.nanoTime();
  private boolean operatorExpected;

  Pager(LabCluster cluster) {
    this.cluster = cluster;
  }

  /** From now on, a node may wait for an operator. */
  void expectOperator() {
    operatorExpected = true;
  }

  /** Fails if logins are locked, or if a node keeps waiting for an operator or refusing orders. */
  void listen() {
    if (System.nanoTime() - next < 0) {
      return;
    }
    for (LabNode node : cluster.nodes()) {
      ImmutableMap<String, String> metrics = metrics(node);
      if (isOn(metrics, LOCKED)) {
        throw new LabException("Logins are locked");
      }
      if (operatorExpected || !(isOn(metrics, NEEDS_OPERATOR) || isOn(metrics, REFUSES_ORDERS))) {
        waitingSince.remove(node.id());
      } else if (System.nanoTime() - waitingSince.computeIfAbsent(node.id(), _ -> System.nanoTime())
          > WAKES_AFTER.toNanos()) {
        throw new LabException("Node " + node.id() + " needs an operator, or refuses orders");
      }
    }
    next = System.nanoTime() + POLL_PAUSE.toNanos();
  }

  /** Whether that gauge of the node is 1. */
  boolean shows(LabNode node, String series) {
    return isOn(metrics(node), series);
  }

  /** Fails unless the alert fires, by the node's own rules, when its metrics stay as they are. */
  void expectAlert(LabNode node, String alert) {
    ObjectNode file = new JsonMapper().createObjectNode();
    file.putArray("rule_files").add(cluster.alertRules(node).toString());
    ObjectNode test = file.putArray("tests").addObject().put("interval", "1m");
    ArrayNode input = test.putArray("input_series");
    String target = "{cluster=\"%s\",node=\"%s\",".formatted(LabCluster.NAME, node.id());
    metrics(node)
        .forEach((series, value) -> {
          String labelled = series.contains("{") ? series : series + "{}";
          input
              .addObject()
              .put(
                  "series",
                  labelled
                      .replaceAll("([{,])node=", "$1peer=")
                      .replaceAll("([{,])cluster=", "$1exported_cluster=")
                      .replaceFirst("\\{", target))
              .put("values", (value + " ").repeat(4).strip());
        });
    test.putArray("promql_expr_test")
        .addObject()
        .put("expr", "count(ALERTS{alertname=\"%s\",alertstate=\"firing\"})".formatted(alert))
        .put("eval_time", "3m")
        .putArray("exp_samples")
        .addObject()
        .put("labels", "{}")
        .put("value", 1);
    Path path = PrivateFiles.write(cluster.directory().resolve("alert.json"), file.toString());
    // If promtool is killed, it leaves its storage in the temporary folder.
    String temporary = "TMPDIR=" + cluster.directory();
    Finished tested =
        Finished.run(
            Waiting.PATIENCE,
            "promtool",
            List.of("env", temporary, "promtool", "test", "rules", path.toString()));
    if (tested.exitCode() != 0) {
      throw new LabException("The alert " + alert + " does not fire: " + tested.output().strip());
    }
  }

  private static boolean isOn(ImmutableMap<String, String> metrics, String series) {
    if (!metrics.isEmpty() && !metrics.containsKey(series)) {
      throw new LabException("The nodes have no metric " + series);
    }
    return Double.parseDouble(metrics.getOrDefault(series, "0")) == 1;
  }

  /** The values by series; none of a node that does not answer. */
  private static ImmutableMap<String, String> metrics(LabNode node) {
    return Probe.read(node.host(), node.endpoints().http(), "/metrics")
        .orElse("")
        .lines()
        .filter(line -> line.startsWith("understudy_"))
        .collect(
            ImmutableMap.toImmutableMap(
                line -> line.substring(0, line.lastIndexOf(' ')),
                line -> line.substring(line.lastIndexOf(' ') + 1)));
  }
}
