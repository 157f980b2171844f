package io.understudy.lab.hosts;

import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;

/**
 * What the copy of its state costs an engine: its orders' waits in the relay, and the copier's time
 * and memory. For {@code ops/bench --only engine}.
 */
final class EngineBench {
  static final String NAME = "engine-bench";

  private static final int ORDERS = 200;
  private static final int WARM_UP = 30;
  private static final Duration IDLE = Duration.ofSeconds(30);
  private static final String UNITS = "units: [sqlite.service]";

  private static final String STATE = HostEngine.HOME + "/state";
  private static final String LOG = STATE + "/engine.log";
  private static final int LOG_ROUNDS = 5;

  private EngineBench() {}

  static String measure(HostsScene scene) {
    Recorders engines = Recorders.on(scene);
    engines.engine().set("pause", "250");
    engines.declare(
        "compose: /opt/engine/compose.yaml",
        "state: [/opt/engine/state, engine_db]",
        "local: [/opt/engine/lab]");
    report("PostgreSQL", engines);

    engines.declare(UNITS, "state: [/opt/engine/state]", "state-except: [engine.log]");
    grow(engines, 5);
    report("SQLite, 5 MB", engines);
    idle(engines);
    excludedLog(engines);
    manyFiles(engines, 10_000);
    manyFiles(engines, 100_000);
    var _ =
        engines
            .leader()
            .shell("rm -r %s/many; systemctl restart understudy-copier".formatted(STATE));
    grow(engines, 95);
    report("SQLite, 100 MB", engines);
    return "";
  }

  /**
   * Rounds with and without the log take turns. It is written in both, so only its place differs.
   */
  private static void excludedLog(Recorders engines) {
    DebianHost leader = engines.leader();
    String outside = HostEngine.HOME + "/engine.log";
    var _ =
        leader.shell(
            "yes a line of the log | head -c 1G >%1$s; systemd-run --unit log --slice understudy_live.slice -p StandardOutput=append:%1$s node -e 'setInterval(console.log, 50, 1)'"
                .formatted(outside));
    double without = 0;
    double with = 0;
    for (int round = 0; round < LOG_ROUNDS; round++) {
      without += waits(engines, leader, ORDERS / LOG_ROUNDS).meanMillis() / LOG_ROUNDS;
      var _ = leader.says("mv", outside, LOG);
      with += waits(engines, leader, ORDERS / LOG_ROUNDS).meanMillis() / LOG_ROUNDS;
      var _ = leader.says("mv", LOG, outside);
    }
    var _ = leader.shell("systemctl is-active log && systemctl stop log && rm " + outside);
    System.out.printf(
        "an excluded log of 1 GB, 20 lines a second: an order waits %.1f ms on average, and %.1f ms without it; ratio %.2f%n",
        with, without, with / without);
    if (Recorders.metric(leader, "standbys_in_step") != 1) {
      throw new LabException("The excluded log has put the standby out of step");
    }
  }

  /** Files of 1 KB. The folders and the database count too, as they do for the limit. */
  private static void manyFiles(Recorders engines, int entries) {
    DebianHost leader = engines.leader();
    DebianHost standby = engines.world().other(leader);
    var _ =
        leader.shell(
            "systemctl stop understudy-copier; cd %s; for n in $(seq %d); do mkdir -p many/$n; head -c 998k /dev/urandom | split -a 3 -b 1k - many/$n/; done"
                .formatted(STATE, entries / 1000));
    EngineCluster.await(
        "the end of the wait", () -> Recorders.metric(leader, "standbys_in_step") == 0);
    Instant begun = Instant.now();
    var _ = leader.shell("systemctl start understudy-copier");
    EngineCluster.await("the first copy", () -> Recorders.metric(standby, "copy_age_seconds") == 0);
    System.out.printf(
        "%d files: copied after %d s, with %.1f s of the leader's processor%n",
        entries, Duration.between(begun, Instant.now()).toSeconds(), used(leader) / 1e9);
    report(entries + " files", engines);
    begun = Instant.now();
    engines.switchTo(standby);
    System.out.printf(
        "%d files: a switchover takes %d s; the successor's copier has had at most %s MB%n",
        entries, Duration.between(begun, Instant.now()).toSeconds(), memory(standby));
  }

  private static String memory(DebianHost node) {
    return node.shell(
        "awk '/VmHWM/ { print int($2 / 1024) }' /proc/$(systemctl show -P MainPID understudy-copier)/status");
  }

  private static void grow(Recorders engines, int megabytes) {
    var _ =
        engines
            .leader()
            .shell(
                "runuser -u trader -- sqlite3 -cmd '.timeout 10000' /opt/engine/state/orders.db 'CREATE TABLE IF NOT EXISTS rest (x);"
                    + " INSERT INTO rest SELECT randomblob(1000) FROM generate_series(1, %d)'"
                        .formatted(megabytes * 1000));
  }

  private static OrderWaits waits(Recorders engines, DebianHost leader, int orders) {
    OrderWaits before = OrderWaits.scrape(leader);
    awaitOrders(engines, leader, orders);
    return OrderWaits.scrape(leader).since(before);
  }

  private static void awaitOrders(Recorders engines, DebianHost leader, int orders) {
    Instant begun = Instant.now();
    if (!Waiting.until(
        HostsScene.SERVICE_LIMIT,
        Duration.ofSeconds(2),
        () -> engines.took(leader, begun).size() >= orders)) {
      throw new LabException("The engine has not placed %d orders".formatted(orders));
    }
  }

  private static void report(String state, Recorders engines) {
    DebianHost leader = engines.leader();
    Recorders.awaitInStep(leader);
    awaitOrders(engines, leader, WARM_UP);
    OrderWaits waits = waits(engines, leader, ORDERS);
    System.out.printf(
        "%s: an order waits %.1f ms on average, at most %.1f ms in the median, at most %.1f ms at the 99th percentile; in step: %s; paused for %.1f %% of the time, at most %.0f ms; the copier has had at most %s MB%n",
        state,
        waits.meanMillis(),
        waits.boundMillis(0.5),
        waits.boundMillis(0.99),
        Recorders.metric(leader, "standbys_in_step") == 1,
        100 * Recorders.metric(leader, "paused_ratio"),
        1000 * Recorders.metric(leader, "longest_pause_seconds"),
        memory(leader));
  }

  private static void idle(Recorders engines) {
    DebianHost leader = engines.leader();
    engines.engine().set("pause", "");
    Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(3));
    long before = used(leader);
    Uninterruptibles.sleepUninterruptibly(IDLE);
    System.out.printf(
        "idle: the copier uses %.2f %% of a core%n",
        100.0 * (used(leader) - before) / IDLE.toNanos());
    engines.engine().set("pause", "250");
  }

  private static long used(DebianHost node) {
    return Long.parseLong(node.property("understudy-copier", "CPUUsageNSec"));
  }
}
