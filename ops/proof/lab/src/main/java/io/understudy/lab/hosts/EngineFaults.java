package io.understudy.lab.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.week.EngineLog;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The steps of engine-follows in which the engine moves, or must stay. */
final class EngineFaults {
  private static final String CLEAN = "clean";
  private static final String UNCLEAN = "unclean";
  private static final String STORE = "/var/lib/understudy-state";

  /** The hosts share one disk in memory, so the copies get a small one of their own. */
  private static final String FILL =
      """
      systemctl stop understudy-copier
      cp -a %1$s /run/store
      mount -t tmpfs -o size=16m tmpfs %1$s
      cp -a /run/store/. %1$s
      rm -r /run/store
      ! cat /dev/zero >%1$s/ballast
      systemctl start understudy-copier
      """
          .formatted(STORE);

  private EngineFaults() {}

  /** The engine trades meanwhile, and its job has run a moment before. */
  static String switchover(EngineScene scene) {
    HostEngine engine = scene.engine();
    DebianHost from = scene.leader();
    DebianHost to = scene.world().other(from);
    Instant begun = Instant.now();
    String day = "day" + begun.getEpochSecond();
    engine.set("trade", "");
    engine.set("day", day);
    var _ = engine.await(from, begun, "done", line -> line.path("day").asText().equals(day));
    String delay = handOver(scene, from);
    var _ = engine.await(to, begun, "skipped", line -> line.path("day").asText().equals(day));
    List<String> jobs = engine.orders().stream().filter(order -> order.contains(day)).toList();
    if (jobs.size() != 1) {
      throw new LabException("The day's job has placed " + jobs + " (expected: one order)");
    }
    return started(delay);
  }

  /** Both nodes while they lead, then the standby and the witness. */
  static String powerCuts(EngineScene scene) {
    String delays = leaderLost(scene) + " and " + leaderLost(scene);
    DebianHost leader = scene.leader();
    Instant begun = Instant.now();
    scene.engine().set("trade", "");
    for (DebianHost host : List.of(scene.world().other(leader), scene.world().host("witness"))) {
      var _ = scene.world().plumbing("power_off", host.id());
      // An earlier order would pass under the lease from before the cut.
      var _ =
          scene
              .engine()
              .await(leader, Instant.now().plus(scene.world().sessionTimeout()), "placed");
      EngineCluster.powerOn(scene.world(), host);
    }
    scene.engine().expectNoStart(scene.world().other(leader), begun);
    expectSameInstance(scene, leader, begun);
    return started(delays);
  }

  private static String leaderLost(EngineScene scene) {
    DebianHost from = scene.leader();
    String delay = crash(scene, host -> scene.world().plumbing("power_off", host.id()));
    Instant back = Instant.now();
    EngineCluster.powerOn(scene.world(), from);
    scene.engine().expectNoStart(from, back);
    return delay;
  }

  static String daemonKilled(EngineScene scene) {
    return started(signalled(scene, "KILL"));
  }

  static String daemonFrozen(EngineScene scene) {
    return started(signalled(scene, "STOP"));
  }

  private static String signalled(EngineScene scene, String signal) {
    DebianHost from = scene.leader();
    Instant begun = Instant.now();
    String delay =
        crash(
            scene,
            host -> host.shell("kill -" + signal + " $(systemctl show -P MainPID understudyd)"));
    scene.engine().awaitEnd(from);
    EngineCluster.awaitWhole(scene.world());
    scene.engine().expectNoStart(from, begun);
    return delay;
  }

  /**
   * At a crash and at a switchover. The kill may come before the next leader serves, so an instance
   * that nothing kills tries the addresses too.
   */
  static String stubborn(EngineScene scene) {
    HostEngine engine = scene.engine();
    DebianHost from = scene.leader();
    DebianHost to = scene.world().other(from);
    JsonNode old = engine.events(from, Instant.EPOCH, "started").getLast();
    ImmutableList<String> addresses =
        Stream.of(from.tunnelAddress(), to.tunnelAddress(), "127.0.0.1", to.publicAddress())
            .map(address -> address + ":" + scene.hosts().relayPort())
            .collect(ImmutableList.toImmutableList());
    engine.set("addresses", String.join("\n", addresses));
    engine.set("stubborn", "");
    Instant begun = Instant.now();
    var _ = signalled(scene, "KILL");
    Instant toldToStop = EngineLog.at(engine.await(from, begun, "ignored"));

    Instant strayed = Instant.now();
    String epoch = old.path("instance").asText().substring(from.id().length() + 1);
    var _ = scene.inHome(from, "KEPT=UNDERSTUDY_EPOCH=%s; %s".formatted(epoch, scene.kind().stray));
    ImmutableList<JsonNode> placed = engine.events(from, toldToStop, "placed");
    if (engine.events(from, strayed, "refused").size() != addresses.size() || !placed.isEmpty()) {
      throw new LabException(
          "The old engine was not refused at each of %s: %s".formatted(addresses, placed));
    }
    int refused = engine.events(from, begun, "refused").size();

    var _ = handOver(scene, to);
    var _ = engine.await(to, strayed, "ignored");
    return "%d orders refused at %d addresses".formatted(refused, addresses.size());
  }

  /** The standby's copier stops, the leader records that and trades on, and then it is lost. */
  static String oldCopy(EngineScene scene) {
    HostEngine engine = scene.engine();
    DebianHost from = scene.leader();
    DebianHost to = scene.world().other(from);
    Recorders.awaitInStep(from);
    ImmutableSet<String> copied = lastOrders(scene, from);
    var _ = to.shell("systemctl stop understudy-copier");
    Instant begun = Instant.now();
    engine.set("trade", "");
    String lost = engine.await(from, begun, "placed").path("reference").asText();
    var _ = scene.world().plumbing("power_off", from.id());
    var _ = to.shell("systemctl start understudy-copier");
    engine.unset("trade");

    String why =
        scene
            .awaitCell(
                to,
                "an engine that waits for an operator",
                cell -> cell.at("/engine/condition").asText().equals("needs_operator"))
            .at("/engine/sentence")
            .asText();
    EngineSights.expect(scene.typesAnyhow("status").output(), "engine start");
    engine.expectNoStart(to, begun);
    var _ = scene.types(0, "engine", "start", "--reason", "orders checked", "--yes");
    var _ = scene.awaitEngine(to, begun, UNCLEAN, copied);

    Instant back = Instant.now();
    EngineCluster.powerOn(scene.world(), from);
    engine.expectNoStart(from, back);
    var _ = handOver(scene, to);
    if (engine.unknown(from, ImmutableSet.of(lost)).isEmpty()
        || !from.succeeds("sh", "-c", "grep -rqF %s %s/*/set-aside".formatted(lost, STORE))) {
      throw new LabException("The old state of %s was not set aside".formatted(from.id()));
    }
    return why;
  }

  static String diskFull(EngineScene scene) {
    DebianHost leader = scene.leader();
    DebianHost standby = scene.world().other(leader);
    long epoch = scene.hosts().settled().epoch();
    Instant begun = Instant.now();
    scene.engine().set("trade", "");
    var _ = standby.shell(FILL);
    String said;
    try {
      said = expectNoSwitchover(scene);
      var _ = scene.engine().await(leader, Instant.now(), "placed");
      var _ =
          scene.awaitCell(
              standby,
              "that it could not take over",
              cell -> !cell.path("ready").asBoolean() && cell.has("engine"));
      EngineSights.expect(scene.types(3, "status").output(), "free");
      var _ = expectNoSwitchover(scene);
      var _ = scene.engine().await(leader, Instant.now(), "placed");
    } finally {
      var _ =
          standby.shell("umount --lazy %s; systemctl restart understudy-copier".formatted(STORE));
    }
    EngineCluster.awaitWhole(scene.world());
    scene.engine().expectNoStart(standby, begun);
    if (scene.hosts().settled().epoch() != epoch) {
      throw new LabException(leader.id() + " did not keep the lead");
    }
    return said;
  }

  private static String expectNoSwitchover(EngineScene scene) {
    CommandLine.Ran ran = scene.typesAnyhow("failover", "--reason", "planned", "--yes");
    if (ran.exitCode() == 0) {
      throw new LabException("A switchover to a full disk succeeded: " + ran.output());
    }
    return ran.output().strip().lines().toList().getLast();
  }

  /** A planned switchover, which loses nothing. */
  private static String handOver(EngineScene scene, DebianHost from) {
    DebianHost to = scene.world().other(from);
    Instant begun = Instant.now();
    var _ = scene.types(0, "failover", "--to", to.id(), "--reason", "planned", "--yes");
    String delay = scene.awaitEngine(to, begun, CLEAN, lastOrders(scene, from));
    scene.engine().expectNoStart(from, begun);
    EngineCluster.awaitWhole(scene.world());
    return delay;
  }

  /** A crash while the engine trades, after which it starts without an operator. */
  private static String crash(EngineScene scene, Consumer<DebianHost> fault) {
    DebianHost from = scene.leader();
    DebianHost to = scene.world().other(from);
    Recorders.awaitInStep(from);
    scene.engine().set("trade", "");
    var _ = scene.engine().await(from, Instant.now(), "placed");
    Instant begun = Instant.now();
    fault.accept(from);
    return scene.awaitEngine(to, begun, UNCLEAN, lastOrders(scene, from));
  }

  /** What the broker has from the last instance on that node. */
  private static ImmutableSet<String> lastOrders(EngineScene scene, DebianHost node) {
    String instance =
        scene.engine().events(node, Instant.EPOCH, "started").getLast().path("instance").asText();
    return scene.engine().orders().stream()
        .filter(order -> order.endsWith("@" + instance))
        .collect(ImmutableSet.toImmutableSet());
  }

  private static void expectSameInstance(EngineScene scene, DebianHost node, Instant since) {
    var _ = scene.engine().await(node, Instant.now(), "placed");
    if (!scene.engine().events(node, since, "started").isEmpty()) {
      throw new LabException("The engine on " + node.id() + " was restarted without need");
    }
  }

  private static String started(String delay) {
    return "started " + delay + " after the gate opened";
  }
}
