package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.week.EngineLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The story engine-crashes, for NoWorseThanReboot. Three engines trade about once a second each,
 * two as units and one in a compose project with its PostgreSQL. No operator comes.
 */
final class EngineCrashes {
  static final String NAME = "engine-crashes";

  private static final int CUTS = 4;
  private static final int CUTS_TO_REPEAT_MAX = 10;
  private static final Duration DELAY_MAX = Duration.ofSeconds(5);
  private static final String COPIER = "$(systemctl show -P MainPID understudy-copier)";
  private static final String GROUP = "/sys/fs/cgroup/understudy_live.slice";
  private static final List<String> KEYS =
      List.of(
          "units: [json.service, sqlite.service, late.timer, skipped.timer]",
          "compose: /opt/engine/compose.yaml",
          "state: [/opt/engine/state, engine_db]",
          "local: [/opt/engine/lab, /var/lib/job]");

  static final ImmutableList<HostStory> STEPS =
      ImmutableList.of(
          // First, because its audit expects that all orders at the broker are its own.
          HostStory.vital(
              NAME + "/books",
              "the week's engine loses its host, and its books still equal the broker's",
              scene -> EngineWeek.leaderLost(scene, seed())),
          step(
              "copier-lost",
              "it is killed or hangs in a pause, and the engine goes on",
              EngineCrashes::copierLost),
          step(
              "standby-lost",
              "orders are delayed once, by at most 5 s",
              EngineCrashes::standbyLost),
          step(
              "timers",
              "a switchover waits for a job; one that is due in a takeover runs late, or is reported",
              EngineCrashes::timers),
          step(
              "power-cuts",
              "four at random moments need no operator, and repeat no order",
              EngineCrashes::powerCuts),
          HostStory.vital(
              NAME + "/without-the-wait",
              "with start-after-crash: always, such cuts repeat an order",
              EngineCrashes::withoutTheWait));

  private EngineCrashes() {}

  private static HostStory step(String name, String purpose, Function<Recorders, String> telling) {
    return HostStory.vital(
        NAME + "/" + name,
        purpose,
        scene -> {
          Recorders engines = Recorders.on(scene);
          engines.declare(KEYS.toArray(String[]::new));
          EngineCluster.awaitWhole(scene.world());
          Recorders.awaitInStep(engines.leader());
          String note = telling.apply(engines);
          scene.judge();
          return note;
        });
  }

  private static int seed() {
    int seed =
        Integer.parseInt(
            System.getenv().getOrDefault("SEED", "" + new Random().nextInt(1_000_000)));
    System.out.printf("SEED=%d repeats this step%n", seed);
    return seed;
  }

  private static String powerCuts(Recorders engines) {
    Random random = new Random(seed());
    List<Duration> gaps = new ArrayList<>();
    for (int cut = 0; cut < CUTS; cut++) {
      Recorders.awaitInStep(engines.leader());
      gaps.add(cut(engines, random, /* tunnelFirst= */ cut % 2 == 0));
      engines.scene().judge();
      System.out.printf(
          "Cut %d: all three trade again after %s%n", cut + 1, Narrator.seconds(gaps.getLast()));
    }
    return "all traded again after at most %s; %d orders"
        .formatted(
            Narrator.seconds(gaps.stream().max(Duration::compareTo).orElseThrow()),
            engines.engine().orders().size());
  }

  /**
   * @param tunnelFirst the last moments before the cut reach IBKR, but not the standby
   */
  private static Duration cut(Recorders engines, Random random, boolean tunnelFirst) {
    HostsWorld world = engines.world();
    DebianHost from = engines.leader();
    Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(random.nextInt(3_000)));
    if (tunnelFirst) {
      var _ = world.plumbing("cut_off", from.id(), "tunnel");
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(random.nextInt(2_000)));
    }
    Instant begun = Instant.now();
    var _ = world.plumbing("power_off", from.id());
    var _ = world.plumbing("heal", from.id());
    engines.awaitOrders(world.other(from), begun, Recorders.STORES);
    Duration gap = Duration.between(begun, Instant.now());
    EngineCluster.powerOn(world, from);
    return gap;
  }

  private static String withoutTheWait(HostsScene scene) {
    Recorders engines = Recorders.on(scene);
    engines.declare(
        Stream.concat(KEYS.stream(), Stream.of("start-after-crash: always"))
            .toArray(String[]::new));
    Random random = new Random(seed());
    for (int cut = 1; cut <= CUTS_TO_REPEAT_MAX; cut++) {
      EngineCluster.awaitWhole(scene.world());
      var _ = cut(engines, random, true);
      int repeated =
          scene.world().broker().report().at("/violationsByPromise/NoWorseThanReboot").asInt();
      if (repeated > 0) {
        return "the broker's judge found %d repeated orders after cut %d".formatted(repeated, cut);
      }
    }
    throw new LabException("No order was repeated, so the power cuts prove nothing");
  }

  private static String standbyLost(Recorders engines) {
    DebianHost leader = engines.leader();
    DebianHost standby = engines.world().other(leader);
    engines.awaitOrders(leader, Instant.now(), Recorders.STORES);
    Instant begun = Instant.now();
    var _ = engines.world().plumbing("power_off", standby.id());
    EngineCluster.await(
        "the leader's record that no standby is in step",
        () -> Recorders.metric(leader, "standbys_in_step") == 0);
    engines.awaitOrders(leader, Instant.now(), Recorders.STORES);
    Instant recorded = Instant.now();
    EngineSights.expect(
        engines.scene().operator().typesAnyhow(HostsScene.SERVICE_LIMIT, "status").output(),
        "no standby is in step");
    // An earlier order could pass under the lease from before the cut.
    engines.awaitOrders(leader, recorded.plus(engines.world().sessionTimeout()), Recorders.STORES);
    double longest = engines.took(leader, begun).getLast();
    double afterwards = engines.took(leader, recorded).getLast();
    if (longest > DELAY_MAX.toMillis() || afterwards >= 1_000) {
      throw new LabException(
          "An order took %.0f ms, and a later one %.0f ms".formatted(longest, afterwards));
    }
    EngineCluster.powerOn(engines.world(), standby);
    Recorders.awaitInStep(leader);
    return "an order took %.0f ms, and later ones at most %.0f ms; in step again by itself"
        .formatted(longest, afterwards);
  }

  /** Each signal is sent in the middle of a pause. */
  private static String copierLost(Recorders engines) {
    DebianHost leader = engines.leader();
    List<String> times = new ArrayList<>();
    for (String how :
        List.of("kill -KILL $copier", "kill -STOP $copier", "kill -KILL $guard $copier")) {
      Recorders.awaitInStep(leader);
      String millis =
          leader.says(
              "bash",
              "-c",
              """
              copier=%s; guard=$(pgrep -P $copier)
              paused() { read -r state <%s/cgroup.freeze; [ $state = 1 ]; }
              until paused && kill -STOP $copier && paused; do [ $state = 0 ] && kill -CONT $copier; done
              begun=${EPOCHREALTIME/./}; %s
              while paused; do ((${EPOCHREALTIME/./} - begun < 5000000)) || exit 1; sleep 0.01; done
              echo $(((${EPOCHREALTIME/./} - begun) / 1000))
              """
                  .formatted(COPIER, GROUP, how));
      times.add(millis.strip());
      engines.awaitOrders(leader, Instant.now(), Recorders.STORES);
      var _ = leader.shell("kill -CONT %s || true".formatted(COPIER));
      engines.awaitOrders(leader, Instant.now().plusSeconds(2), Recorders.STORES);
    }
    Recorders.awaitInStep(leader);
    return "paused for %s ms after a kill, a hang, and a kill with its guard"
        .formatted(String.join(", ", times));
  }

  private static String timers(Recorders engines) {
    HostEngine engine = engines.engine();
    HostsWorld world = engines.world();
    DebianHost from = engines.leader();
    DebianHost to = world.other(from);
    Instant begun = EngineLog.at(engine.await(from, Instant.now(), "late-begun"));
    var _ =
        engines
            .scene()
            .operator()
            .types(0, HostsScene.SERVICE_LIMIT, "failover", "--reason", "planned", "--yes");
    if (engine.events(from, begun, "late-ended").isEmpty()) {
      throw new LabException("The switchover has interrupted the job");
    }
    Recorders.awaitInStep(to);
    Instant next = begun.plusSeconds(59);
    if (EngineLog.at(engine.await(to, begun, "late-begun")).isBefore(next)) {
      throw new LabException("The job has run twice in one minute");
    }

    // The power goes shortly before both are due.
    EngineCluster.await("the end of a minute", () -> Instant.now().getEpochSecond() % 60 / 3 == 18);
    Instant cut = Instant.now();
    var _ = world.plumbing("power_off", to.id());
    Instant late = EngineLog.at(engine.await(from, cut, "late-begun"));
    if (late.getEpochSecond() % 60 == 0) {
      throw new LabException("The job with Persistent=true was not made up for");
    }
    EngineCluster.await(
        "the skipped job in the history",
        () ->
            engines
                .scene()
                .operator()
                .typesAnyhow(HostsScene.SERVICE_LIMIT, "history")
                .output()
                .contains("skipped the job of skipped.timer"));
    EngineCluster.powerOn(world, to);
    return "the job ran %d s late".formatted(late.getEpochSecond() % 60);
  }
}
