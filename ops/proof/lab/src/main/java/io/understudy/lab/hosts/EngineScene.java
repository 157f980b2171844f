package io.understudy.lab.hosts;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.collect.ImmutableSet;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.week.EngineLog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/** What the steps of engine-follows have in common: a cluster on whose leader the engine runs. */
record EngineScene(EngineKind kind, HostsScene hosts, HostEngine engine) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Duration STATUS_PAUSE = Duration.ofSeconds(2);

  /** Declares the engine unless an earlier step has, and waits until it runs and is idle. */
  static EngineScene with(EngineKind kind, HostsScene hosts) {
    EngineScene scene = new EngineScene(kind, hosts, new HostEngine(hosts.world()));
    if (!EngineCluster.declares(hosts.world(), kind.declaration)) {
      scene.declare();
    }
    scene.engine.unset("trade");
    scene.engine.unset("stubborn");
    EngineCluster.awaitWhole(hosts.world());
    return scene;
  }

  private void declare() {
    engine.put(
        EngineScene.class,
        "engine/",
        "engine.cjs",
        "engine.service",
        "side.service",
        "job.service",
        "container-job.service",
        "job.timer",
        "compose.yaml",
        "alerts.yml",
        "set-up.sh");
    for (DebianHost node : world().nodes()) {
      if (kind == EngineKind.UNITS) {
        Path client = Path.of(System.getProperty("understudy.root"), "target/clients/node_modules");
        HostsInstall.copyTree(client, node.disk(HostEngine.HOME));
      }
      var _ = inHome(node, "sh set-up.sh %s %s".formatted(kind, LabCluster.ACCOUNT));
    }
    DebianHost owner = leader();
    var _ =
        inHome(
            owner,
            """
            mkdir -p state
            sqlite3 -cmd '.timeout 10000' state/engine.db 'PRAGMA journal_mode=WAL;
              CREATE TABLE IF NOT EXISTS orders (reference); CREATE TABLE IF NOT EXISTS done (day)'
            chown -R trader state
            """);
    Instant begun = Instant.now();
    EngineSights.expect(
        EngineCluster.declare(hosts, kind.declaration), "on its state on " + owner.id());
    if (engine.events(owner, begun, "placed").isEmpty()) {
      throw new LabException("cluster apply has ended before the engine traded on " + owner.id());
    }
    engine.expectNoStart(world().other(owner), begun);
    // The installation has undone this, and the drop-ins must hold without that.
    world()
        .nodes()
        .forEach(node ->
            node.shell(
                "systemctl --quiet enable job.timer"
                    + (kind == EngineKind.UNITS ? " engine.service" : "")));
  }

  HostsWorld world() {
    return hosts.world();
  }

  DebianHost leader() {
    return EngineCluster.leader(world());
  }

  String inHome(DebianHost node, String line) {
    return node.shell("cd %s; %s".formatted(HostEngine.HOME, line));
  }

  CommandLine.Ran types(int expectedStatus, String... arguments) {
    return hosts.operator().types(expectedStatus, HostsScene.SERVICE_LIMIT, arguments);
  }

  CommandLine.Ran typesAnyhow(String... arguments) {
    return hosts.operator().typesAnyhow(HostsScene.SERVICE_LIMIT, arguments);
  }

  /** Waits until the status shows the node's cell so, and returns that. */
  JsonNode awaitCell(DebianHost node, String what, Predicate<JsonNode> expected) {
    JsonNode[] seen = {MissingNode.getInstance()};
    if (!Waiting.until(
        HostsScene.SERVICE_LIMIT,
        STATUS_PAUSE,
        () -> {
          seen[0] = cell(node);
          return expected.test(seen[0]);
        })) {
      throw new LabException(
          "The status did not show %s on %s: %s".formatted(what, node.id(), seen[0]));
    }
    return seen[0];
  }

  /**
   * Waits until the engine has started on that node and placed an order. It must know of its epoch,
   * of the kind of handover, and of all those orders.
   *
   * @return the time from the gate's opening until its process began
   */
  String awaitEngine(DebianHost node, Instant since, String handover, ImmutableSet<String> orders) {
    JsonNode start = awaitStart(node, since);
    var _ = engine.await(node, EngineLog.at(start), "placed");
    JsonNode cell = awaitCell(node, "an open gate", each -> each.path("gateOpen").asBoolean());
    String instance = node.id() + "." + cell.path("epoch").asText();
    if (!start.path("instance").asText().equals(instance)
        || !start.path("handover").asText().equals(handover)) {
      throw new LabException(
          "The engine was told %s (expected: %s, %s)".formatted(start, instance, handover));
    }
    ImmutableSet<String> unknown = engine.unknown(node, orders);
    if (!unknown.isEmpty()) {
      throw new LabException("The state on %s lacks the orders %s".formatted(node.id(), unknown));
    }
    Duration delay =
        Duration.between(
            gateOpened(node, cell.path("epoch").asLong()),
            Instant.ofEpochMilli(start.path("began").asLong()));
    if (delay.isNegative()) {
      throw new LabException("The engine began %s before the gate opened".formatted(delay.abs()));
    }
    return Narrator.seconds(delay);
  }

  private JsonNode awaitStart(DebianHost node, Instant since) {
    try {
      return engine.await(node, since, "started");
    } catch (LabException e) {
      throw new LabException(
          "%s; the status says: %s".formatted(e.getMessage(), cell(node).path("engine")), e);
    }
  }

  private static Instant gateOpened(DebianHost node, long epoch) {
    String seconds =
        node.shell(
            "journalctl -u understudyd -o short-unix | grep -m 1 'Opened the gate .* epoch=%d$' | cut -d' ' -f1"
                .formatted(epoch));
    if (seconds.isEmpty()) {
      throw new LabException("The journal of " + node.id() + " knows of no gate that opened");
    }
    return Instant.ofEpochMilli((long) (Double.parseDouble(seconds) * 1_000));
  }

  private JsonNode cell(DebianHost node) {
    String status = typesAnyhow("status", "-o", "json").output();
    try {
      return JSON.readTree(status.startsWith("{") ? status : "{}")
          .at("/gateways/0/cells")
          .valueStream()
          .filter(cell -> cell.path("node").asText().equals(node.id()))
          .findFirst()
          .orElse(MissingNode.getInstance());
    } catch (JsonProcessingException e) {
      throw new LabException("The status is not JSON: " + status, e);
    }
  }
}
