package io.understudy.lab.hosts;

import io.understudy.lab.process.LabException;
import java.time.Instant;
import java.util.List;

/** The steps of engine-follows that look at the engine as an operator does. */
final class EngineSights {
  private EngineSights() {}

  static String visible(EngineScene scene) {
    DebianHost leader = scene.leader();
    DebianHost standby = scene.world().other(leader);
    var _ =
        scene.awaitCell(
            leader,
            "a healthy engine",
            cell -> cell.at("/engine/health").asText().equals("healthy"));
    Recorders.awaitInStep(leader);
    scene.engine().expectNoStart(standby, Instant.now());
    expect(scene.types(0, "status").output(), "engine", "healthy", "a copy, in step");
    expect(scene.types(0, "history").output(), "engine");
    for (DebianHost node : scene.world().nodes()) {
      HostsDoctor.expectHealth(node);
      HostsMonitoring.awaitSeries(scene.world(), node, "engine_epoch", 1);
      HostsMonitoring.awaitSeries(scene.world(), node, "ALERTS{alertname=\"EngineRuns\"}", 1);
    }
    HostsDoctor.finds(
        standby,
        "cd %s; %s".formatted(HostEngine.HOME, scene.kind().mistake),
        "cd %s; %s".formatted(HostEngine.HOME, scene.kind().correction),
        "engine");
    if (scene.kind() == EngineKind.COMPOSE) {
      new OverrideLink(standby, HostEngine.HOME).expectRefusal("docker compose up --detach");
    }
    var _ = scene.inHome(standby, scene.kind().byHand);
    scene.engine().awaitEnd(standby);
    if (scene.kind() == EngineKind.COMPOSE) {
      expectOnlyTheNamedBridge(scene, leader);
      expect(standby.shell("understudy cluster doctor"), "/opt/engine/lab, which does not move");
      HostsDoctor.finds(
          standby,
          "docker tag engine kept; tar -cP /etc/hostname | docker import - engine",
          "docker tag kept engine",
          "another image");
    }
    return "";
  }

  private static void expectOnlyTheNamedBridge(EngineScene scene, DebianHost node) {
    var _ = node.shell("docker network inspect other || docker network create other");
    for (String network : List.of("engine_default", "bridge", "other")) {
      String connect =
          "net.connect(%d, '%s', () => process.exit(0)); setTimeout(() => process.exit(1), 3000)"
              .formatted(scene.hosts().relayPort(), node.tunnelAddress());
      boolean reached =
          node.succeeds(
              "docker", "run", "--rm", "--network=" + network, "engine", "node", "-e", connect);
      if (reached != network.equals("engine_default")) {
        throw new LabException(
            "A container on the network %s %s the relay"
                .formatted(network, reached ? "reaches" : "does not reach"));
      }
    }
  }

  static String drill(EngineScene scene) {
    DebianHost to = scene.world().other(scene.leader());
    Instant begun = Instant.now();
    String report = HostsDrills.run(scene.hosts(), "switchover").output();
    if (scene.engine().events(to, begun, "placed").isEmpty()) {
      throw new LabException("The drill ended before the engine was healthy: " + report);
    }
    expect(report, "engine");
    return "";
  }

  static void expect(String text, String... words) {
    for (String word : words) {
      if (!text.contains(word)) {
        throw new LabException("Expected '%s' in: %s".formatted(word, text));
      }
    }
  }
}
