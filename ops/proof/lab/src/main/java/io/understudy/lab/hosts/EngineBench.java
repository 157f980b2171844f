package io.understudy.lab.hosts;

import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * What the copy of its state costs an engine: its orders' waits in the relay, beside the time of an
 * order without a declared state. For {@code ops/bench --only engine}.
 */
final class EngineBench {
  static final String NAME = "engine-bench";

  private static final int ORDERS = 200;
  private static final int WARM_UP = 50;
  private static final Duration IDLE = Duration.ofSeconds(30);
  private static final String UNITS = "units: [sqlite.service]";

  private record Times(double median, double slow) {}

  private EngineBench() {}

  static String measure(HostsScene scene) {
    Recorders engines = Recorders.on(scene);
    engines.engine().set("pause", "250");
    engines.declare(UNITS);
    Times plain = times(engines);
    System.out.printf(
        "without state: an order takes %.1f ms in the median, %.1f ms at the 99th percentile%n",
        plain.median(), plain.slow());

    // The engine is to begin afresh, with its files on one node.
    engines.engine().set("pause", "");
    engines.world().nodes().forEach(node -> node.shell("rm -f /opt/engine/state/*"));
    engines.declare("compose: /opt/engine/compose.yaml", "state: [/opt/engine/state, engine_db]");
    engines.engine().set("pause", "250");
    report("PostgreSQL", engines);

    engines.declare(UNITS, "state: [/opt/engine/state]");
    grow(engines, 5);
    report("SQLite, 5 MB", engines);
    idle(engines);
    grow(engines, 95);
    report("SQLite, 100 MB", engines);
    return "";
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

  private static Times times(Recorders engines) {
    DebianHost leader = engines.leader();
    var _ = took(engines, leader, WARM_UP);
    List<Double> took = took(engines, leader, ORDERS);
    return new Times(took.get(took.size() / 2), took.get(took.size() * 99 / 100 - 1));
  }

  private static List<Double> took(Recorders engines, DebianHost leader, int orders) {
    Instant begun = Instant.now();
    var _ =
        Waiting.until(
            HostsScene.SERVICE_LIMIT,
            Duration.ofSeconds(5),
            () -> engines.took(leader, begun).size() >= orders);
    return engines.took(leader, begun);
  }

  private static void report(String state, Recorders engines) {
    DebianHost leader = engines.leader();
    Recorders.awaitInStep(leader);
    var _ = took(engines, leader, WARM_UP);
    OrderWaits before = OrderWaits.scrape(leader);
    var _ = took(engines, leader, ORDERS);
    OrderWaits waits = OrderWaits.scrape(leader).since(before);
    System.out.printf(
        "%s: an order waits %.1f ms on average, at most %.1f ms in the median, at most %.1f ms at the 99th percentile; in step: %s; paused for %.1f %% of the time, at most %.0f ms; the copier has %s MB%n",
        state,
        waits.meanMillis(),
        waits.boundMillis(0.5),
        waits.boundMillis(0.99),
        Recorders.metric(leader, "standbys_in_step") == 1,
        100 * Recorders.metric(leader, "paused_ratio"),
        1000 * Recorders.metric(leader, "longest_pause_seconds"),
        leader.shell(
            "ps -o rss= -p $(systemctl show -P MainPID understudy-copier) | awk '{ print int($1 / 1024) }'"));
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
