package io.understudy.lab.hosts;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabPositions;
import io.understudy.lab.week.EngineOnLeader;
import java.time.Instant;

/**
 * The week's loss of the leader's host, with the week's engine as a unit on the leader. It trades
 * all the time, and has no operator.
 */
final class EngineWeek {
  private static final String BOOKS = "/var/lib/understudy/positions/live.json";

  /** Continues the section on positions. */
  private static final String DECLARATION =
      """
            source: json-file
            path: %s
          engine:
            units: [week.service]
            state: [/opt/engine/state]
      """
          .formatted(BOOKS);

  private static final String SET_UP =
      """
      cd /opt/engine
      mkdir -p state
      cp week.service /etc/systemd/system/
      systemctl daemon-reload
      install -D -m 644 lab/books %s
      """
          .formatted(BOOKS);

  private EngineWeek() {}

  static String leaderLost(HostsScene scene, int seed) {
    HostsWorld world = scene.world();
    HostEngine engine = new HostEngine(world);

    install(scene, engine, seed);
    EngineOnLeader week = new EngineOnLeader(world.broker(), engine::log, seed);
    week.await("a standby that is ready", () -> EngineCluster.isWhole(world));

    DebianHost leader = EngineCluster.leader(world);

    Recorders.awaitInStep(leader);
    String gap = week.interrupt(() -> world.plumbing("power_off", leader.id()));
    powerOn(scene, week, leader);
    world.broker().removeFaults();
    return gap + " without trading when the leader was lost; the books equal the broker's";
  }

  private static void powerOn(HostsScene scene, EngineOnLeader week, DebianHost host) {
    var _ = scene.world().plumbing("power_on", host.id());
    week.await("the return of " + host.id(), () -> EngineCluster.isWhole(scene.world()));
    week.awaitTrades(Instant.now());
    week.checkBooks();
    scene.judge();
  }

  private static void install(HostsScene scene, HostEngine engine, int seed) {
    engine.put(EngineOnLeader.class, "", "engine.cjs", "rest.cjs");
    engine.put(EngineWeek.class, "engine/", "week.service");
    engine.set("books", LabPositions.expected());
    for (DebianHost node : scene.world().nodes()) {
      ObjectNode settings = JsonNodeFactory.instance.objectNode();
      settings.put("api", "rest").put("account", LabCluster.ACCOUNT).put("seed", seed);
      settings.put("authority", "/etc/understudy/tls/authority.crt");
      settings.put("state", HostEngine.HOME + "/state/books.json");
      settings.putRawValue("books", new RawValue(LabPositions.expected()));
      settings
          .putArray("nodes")
          .addObject()
          .put("name", node.id())
          .put("host", node.tunnelAddress())
          .put("port", scene.relayPort())
          .put("leader", EngineCluster.page(node, "/leader"))
          .put("books", BOOKS);
      engine.set(node, "settings.json", settings.toString());
      var _ = node.shell(SET_UP);
    }
    var _ = EngineCluster.declare(scene, DECLARATION);
  }
}
