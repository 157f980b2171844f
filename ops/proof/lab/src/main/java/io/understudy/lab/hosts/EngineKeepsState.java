package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.week.EngineLog;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;

/** The story engine-keeps-state: an engine of units with a user of its own. No order may repeat. */
final class EngineKeepsState {
  static final String NAME = "engine-keeps-state";

  private static final String STATE = HostEngine.HOME + "/state";
  private static final String UNITS = "units: [json.service, sqlite.service]";
  private static final String NEW_ADDRESS = "198.51.100.22";
  private static final List<String> STORES = List.of("json", "sqlite");

  static final ImmutableList<HostStory> STEPS =
      ImmutableList.of(
          HostStory.vital(
              NAME + "/undeclared",
              "without engine.state, a skipped job and what stays behind are reported",
              EngineKeepsState::undeclared),
          HostStory.vital(
              NAME + "/first-state",
              "the first entry of engine.state costs no login",
              EngineKeepsState::firstState),
          step(
              "both-lose-power",
              "the former leader is back first, with older files",
              EngineKeepsState::bothLosePower),
          // Last, because it changes the keys in the operator's folder alone.
          step(
              "replace",
              "the new standby gets the user late, under another number; a switchover, and back",
              EngineKeepsState::replace));

  private EngineKeepsState() {}

  private static HostStory step(String name, String purpose, Function<Recorders, String> telling) {
    return HostStory.vital(
        NAME + "/" + name,
        purpose,
        scene -> {
          Recorders engines = Recorders.on(scene);
          engines.declare(UNITS, "state: [" + STATE + "]");
          EngineCluster.awaitWhole(scene.world());
          Recorders.awaitInStep(engines.leader());
          String note = telling.apply(engines);
          scene.judge();
          return note;
        });
  }

  private static String undeclared(HostsScene scene) {
    Recorders engines = Recorders.on(scene);
    for (DebianHost node : scene.world().nodes()) {
      var _ =
          node.shell(
              "echo StateDirectory=job >>/etc/systemd/system/skipped.service; systemctl daemon-reload; mkdir -p /var/lib/job; date >/var/lib/job/ran");
    }
    engines.declare(List.of("units: [skipped.timer]"), "--overrule", "UNANSWERED_PLACE");
    awaitShown(engines, "status", "leave behind what the engine writes to /var/lib/job");
    DebianHost leader = scene.world().other(engines.leader());
    engines.switchTo(leader, "--overrule", "UNANSWERED_PLACE");
    awaitShown(engines, "history", "the handover was unclean");

    Instant due =
        EngineLog.at(engines.engine().await(leader, Instant.now(), "skipped-begun"))
            .plusSeconds(60)
            .truncatedTo(ChronoUnit.MINUTES);
    EngineCluster.await("the end of the minute", () -> Instant.now().isAfter(due.minusSeconds(5)));
    var _ = scene.world().plumbing("power_off", leader.id());
    String time = due.toString().replace('T', ' ').replace("Z", " UTC");
    awaitShown(engines, "history", time + " and lacks Persistent=true or engine.state");
    EngineCluster.powerOn(scene.world(), leader);
    return "the history names the job of " + time;
  }

  private static String firstState(HostsScene scene) {
    Recorders engines = Recorders.on(scene);
    engines.declare(UNITS, "state: []");
    EngineCluster.awaitWhole(scene.world());
    DebianHost leader = engines.leader();
    engines.awaitOrders(leader, Instant.now(), STORES);
    int logins = scene.logins();

    engines.declare(UNITS, "state: [" + STATE + "]");

    Recorders.awaitInStep(leader);
    engines.awaitOrders(leader, Instant.now(), STORES);
    if (scene.logins() != logins) {
      throw new LabException("It has cost %d logins".formatted(scene.logins() - logins));
    }
    scene.judge();
    return "the standby is in step";
  }

  private static String bothLosePower(Recorders engines) {
    HostsWorld world = engines.world();
    DebianHost leader = engines.leader();
    DebianHost standby = world.other(leader);
    engines.awaitOrders(leader, Instant.now(), STORES);
    var _ = leader.shell("cp -a %s /root/older".formatted(STATE));
    engines.awaitOrders(leader, Instant.now().plusSeconds(5), STORES);
    Recorders.awaitInStep(leader);
    List.of(leader, standby).parallelStream()
        .forEach(node -> world.plumbing("power_off", node.id()));
    var _ =
        world.plumbing(
            "cp", "-aT", leader.disk("/root/older").toString(), leader.disk(STATE).toString());

    Instant back = Instant.now();
    var _ = world.plumbing("power_on", leader.id());
    awaitShown(engines, "status", "cannot fetch the better copy from node " + standby.id());
    engines.engine().expectNoStart(leader, back);
    Instant standbyBack = Instant.now();
    var _ = world.plumbing("power_on", standby.id());
    engines.awaitOrders(leader, back, STORES);
    var _ =
        leader.shell(
            "cmp /root/older/orders.json $(ls -d /var/lib/understudy-state/live/set-aside/*-uncopied | tail -n 1)%s/orders.json"
                .formatted(STATE));
    return "it traded %s after the standby got its power back"
        .formatted(Narrator.seconds(Duration.between(standbyBack, Instant.now())));
  }

  private static String replace(Recorders engines) {
    HostsWorld world = engines.world();
    DebianHost leader = engines.leader();
    String id = world.other(leader).id();
    var _ = world.plumbing("power_off", id);
    var _ = world.plumbing("rent_in_place_of", id, NEW_ADDRESS);
    DebianHost standby = world.byId(id);
    HostsInstall.offerPackages(world, standby);
    var _ = standby.shell("useradd --uid 2000 other; mkdir " + HostEngine.HOME);
    OperatorDesk desk = OperatorDesk.prepare(world);
    String debs = "--debs=" + HostsInstall.PACKAGES;

    String sums = "find %s -type f -exec cksum {} + | sort".formatted(OperatorDesk.FOLDER);
    String before = desk.host().shell(sums);
    String plan = desk.cluster("replace", id, NEW_ADDRESS, debs).output();
    EngineSights.expect(plan, id + ": install everything");
    if (!desk.host().shell(sums).equals(before)) {
      throw new LabException("A plan that was not confirmed has changed the cluster's folder");
    }
    EngineSights.expect(
        desk.cluster("replace", id, NEW_ADDRESS, debs, "--yes").output(), id + " is replaced");

    awaitShown(engines, "status", "lacks the user trader");
    var _ = standby.shell("useradd --uid 2001 trader");
    var _ = Recorders.on(engines.scene());
    for (DebianHost node : List.of(standby, leader)) {
      engines.switchTo(node);
      engines.awaitOrders(node, Instant.now(), STORES);
      String foreign =
          node.says(
              "find", STATE, "-maxdepth", "1", "!", "-name", "*-journal", "!", "-user", "trader");
      if (!foreign.isBlank()) {
        throw new LabException("On %s, another user owns %s".formatted(node.id(), foreign));
      }
    }
    return "trader owns the state on both nodes; %d orders"
        .formatted(engines.engine().orders().size());
  }

  private static void awaitShown(Recorders engines, String verb, String words) {
    String[] shown = {""};
    var _ =
        Waiting.until(
            HostsScene.SERVICE_LIMIT,
            Duration.ofSeconds(4),
            () -> {
              shown[0] =
                  engines
                      .scene()
                      .operator()
                      .typesAnyhow(HostsScene.SERVICE_LIMIT, verb)
                      .output()
                      .replaceAll("\\s+", " ");
              return shown[0].contains(words);
            });
    EngineSights.expect(shown[0], words);
  }
}
