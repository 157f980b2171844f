package io.understudy.lab.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ObjectArrays;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.week.EngineLog;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Engines that record each order before they send it: in JSON, in SQLite and in PostgreSQL. */
record Recorders(HostsScene scene, HostEngine engine) {
  static final List<String> STORES = List.of("json", "sqlite", "postgres");

  /** What PostgreSQL's image does at its first start. */
  private static final String FIRST_DATABASE =
      """
      docker volume create --label com.docker.compose.project=engine --label com.docker.compose.volume=db engine_db
      cd /var/lib/docker/volumes/engine_db/_data
      [ -e db ] || {
        runuser -u postgres -- env -C / /usr/lib/postgresql/bin/initdb --no-locale --no-sync --auth=trust /tmp/db
        echo 'host all all all trust' >>/tmp/db/pg_hba.conf
        mv /tmp/db .
      }
      """;

  static Recorders on(HostsScene scene) {
    Recorders recorders = new Recorders(scene, new HostEngine(scene.world()));
    List<DebianHost> bare =
        scene.world().nodes().stream()
            .filter(node -> recorders.engine.get(node, "node").isEmpty())
            .toList();
    if (!bare.isEmpty()) {
      recorders.engine.put(
          Recorders.class, "recorder/", "recorder.cjs", "compose.yaml", "job.sh", "set-up.sh");
      bare.parallelStream()
          .forEach(node ->
              node.shell("cd %s; sh set-up.sh %s".formatted(HostEngine.HOME, LabCluster.ACCOUNT)));
    }
    return recorders;
  }

  /** Unless the cluster file says so already. The lines are the engine's keys. */
  void declare(String... lines) {
    declare(List.of(lines));
  }

  /** The same with options for {@code apply}. */
  void declare(List<String> lines, String... options) {
    String text =
        "    container-network: br-engine\n    engine:\n      "
            + String.join("\n      ", lines)
            + "\n\noperators:";
    if (!EngineCluster.declares(world(), text)) {
      if (text.contains("compose") && !EngineCluster.declares(world(), "engine_db")) {
        var _ = leader().shell(FIRST_DATABASE);
      }
      var _ = EngineCluster.declare(scene, text.replace("\noperators:", ""), options);
    }
  }

  HostsWorld world() {
    return scene.world();
  }

  DebianHost leader() {
    return EngineCluster.leader(world());
  }

  void switchTo(DebianHost node, String... options) {
    EngineCluster.awaitWhole(world());
    String[] verb = {"failover", "--to", node.id(), "--reason", "planned", "--yes"};
    var _ =
        scene
            .operator()
            .types(0, HostsScene.SERVICE_LIMIT, ObjectArrays.concat(verb, options, String.class));
  }

  void awaitOrders(DebianHost node, Instant since, List<String> stores) {
    for (String store : stores) {
      var _ =
          engine.await(node, since, "placed", line -> line.path("store").asText().equals(store));
    }
  }

  /** In milliseconds, how long each order took that was answered since then. */
  List<Double> took(DebianHost node, Instant since) {
    return Stream.of("placed", "refused")
        .flatMap(event -> engine.events(node, since, event).stream())
        .map(Recorders::took)
        .sorted()
        .toList();
  }

  private static double took(JsonNode line) {
    if (!line.has("took")) {
      throw new LabException("An order has failed at %s: %s".formatted(EngineLog.at(line), line));
    }
    return line.path("took").asDouble();
  }

  static double metric(DebianHost node, String name) {
    return node.says("curl", "--silent", "--max-time", "20", EngineCluster.page(node, "/metrics"))
        .lines()
        .filter(line -> line.startsWith("understudy_engine_" + name + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  static void awaitInStep(DebianHost leader) {
    if (!Waiting.until(
        HostsScene.SERVICE_LIMIT,
        HostEngine.POLL_PAUSE,
        () -> metric(leader, "standbys_in_step") == 1)) {
      throw new LabException("No standby is in step with " + leader.id());
    }
  }
}
