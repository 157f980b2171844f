package io.understudy.controller.apply;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Maps;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.bundle.cluster.TradingEngine;
import io.understudy.v1.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a removal leaves for the owner to do: data on another node, cron lines, and order ids.
 *
 * @param home the node that keeps the project
 */
record RemovalLeftovers(ClusterFile cluster, String home, Control control) {
  private static final String CRON = "Cron\t";
  private static final String DATA = "Data\t";

  /**
   * The plan's warnings about that node. One that cannot be checked does not prevent the removal,
   * which deletes no data.
   *
   * @param steps runs a verb of its {@code remove.sh}, with its arguments
   */
  List<String> on(String node, Function<List<String>, Shell.Reply> steps) {
    List<String> warnings = new ArrayList<>();
    List<TradingEngine> engines =
        cluster.gateways().values().stream().flatMap(each -> each.engine().stream()).toList();
    if (!node.equals(home)) {
      engines.forEach(engine ->
          warnings.addAll(data(node, engine, steps.apply(List.of("places", engine.gateway())))));
    }
    warnings.addAll(cronLines(node, steps.apply(List.of("cron"))));
    return warnings;
  }

  private List<String> data(String node, TradingEngine engine, Shell.Reply found) {
    if (found.status() != 0) {
      return List.of(
          "Warning: %s may have data of %s that %s lacks, and cannot be checked: %s"
              .formatted(node, engine.gateway(), home, found.lastLine()));
    }
    return found
        .output()
        .lines()
        .filter(line -> line.startsWith(DATA))
        .map(line -> line.substring(DATA.length()))
        .map(EnginePlace::written)
        .distinct()
        .map(place ->
            "Warning: %s keeps its data in %s, which does not move with the engine. Copy what you need to %s before you give %s up."
                .formatted(node, place, home, node))
        .toList();
  }

  private List<String> cronLines(String node, Shell.Reply found) {
    if (found.status() != 0) {
      return List.of(
          "Warning: the cron lines of %s cannot be checked: %s".formatted(node, found.lastLine()));
    }
    return found
        .output()
        .lines()
        .filter(line -> line.startsWith(CRON))
        .map(line ->
            "Warning: on %s, %s runs only on a leader, so it will no longer run.%s"
                .formatted(
                    node,
                    line.substring(CRON.length()),
                    node.equals(home) ? " Afterwards, take /run/understudy-engine out of it." : ""))
        .toList();
  }

  /** A sentence for each gateway of the TWS API. */
  Stream<String> orderIds(Cluster status) {
    return Maps.filterValues(cluster.gateways(), each -> each.driver().speaksTws())
        .keySet()
        .stream()
        .map(gateway -> orderIds(gateway, status));
  }

  private String orderIds(String gateway, Cluster status) {
    Map<Integer, Integer> used = new TreeMap<>();
    status
        .getNodesList()
        .forEach(node ->
            control
                .statusOn(node.getId())
                .map(own -> Rules.gateway(gateway, own).getUsedOrderIdsMap())
                .ifPresent(ids -> ids.forEach((client, id) -> used.merge(client, id, Math::max))));
    return "Order ids of %s: %s. A gateway may offer lower ones, so let your program go on above them."
        .formatted(
            gateway,
            used.isEmpty()
                ? "no node knows of any since its start; see the orders at IBKR"
                : used.entrySet().stream()
                    .map(each -> "client %d up to %d".formatted(each.getKey(), each.getValue()))
                    .collect(joining(", ")));
  }
}
