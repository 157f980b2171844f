package io.understudy.lab.hosts;

import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stories of hosts, programs and lines that fail under a real service manager. */
final class HostsFaults {
  private static final String UNIT = "understudyd.service";
  private static final String PROGRAM = "/opt/clientportal.gw/dist";
  private static final String NOT_THERE = "The gateway program is not in";
  private static final Duration RESTART_LIMIT = Duration.ofSeconds(60);
  private static final Pattern CLAIM =
      Pattern.compile("^([0-9]+\\.[0-9]+) .*to=CLAIMING", Pattern.MULTILINE);

  /** Puts a process that ignores SIGTERM among those that the daemon has started. */
  private static final String STUBBORN =
      """
      group=$(systemctl show -P ControlGroup %s)
      setsid sh -c 'trap "" TERM; exec sleep 600' </dev/null >/dev/null 2>&1 &
      for procs in /sys/fs/cgroup"$group" /sys/fs/cgroup/*"$group"; do
        [ ! -e "$procs/cgroup.procs" ] || echo $! >"$procs/cgroup.procs"
      done
      grep -q "$group" /proc/$!/cgroup
      """
          .formatted(UNIT);

  private HostsFaults() {}

  /** An administrator stops the service: the gateway is logged out before anything ends. */
  static String serviceStopped(HostsScene scene) {
    Takeover takeover = loggedOut(scene, leader -> leader.says("systemctl", "stop", UNIT));
    DebianHost stopped = takeover.from();
    String result = stopped.property(UNIT, "Result");
    if (!result.equals("success")) {
      throw new LabException("systemd calls the stop of %s: %s".formatted(stopped.id(), result));
    }
    var _ = stopped.says("systemctl", "start", UNIT);
    var _ = scene.settled();
    return takeover.words();
  }

  /** An administrator restarts the host: the network still carries the logout. */
  static String hostRebooted(HostsScene scene) {
    Takeover takeover = loggedOut(scene, leader -> leader.says("systemctl", "reboot"));
    scene.world().plumbing("boot_again", takeover.from().id());
    var _ = scene.settled();
    return takeover.words() + "; back as the standby after its boot";
  }

  /** The package goes while its programs run; install.sh brings it back. */
  static String packageRemoved(HostsScene scene) {
    Takeover takeover =
        loggedOut(scene, leader -> leader.says("dpkg", "--remove", "understudy-node"));
    var _ = HostsInstall.install(scene.world(), takeover.from());
    var _ = scene.settled();
    return takeover.words() + "; back as the standby after install.sh";
  }

  /** A takeover for which the former leader has to log out first. */
  private static Takeover loggedOut(HostsScene scene, Consumer<DebianHost> stop) {
    var _ = scene.settled();
    int before = scene.logouts();
    Takeover takeover = takeover(scene, stop);
    if (scene.logouts() == before) {
      throw new LabException(
          "The broker saw no logout when " + takeover.from().id() + " was stopped");
    }
    return takeover;
  }

  /** IBKR's program would stay logged in beside the standby's, and the broker would see it. */
  static String stubbornGateway(HostsScene scene) {
    return killed(scene, leader -> scene.world().broker().tellGateway(leader.id(), "stubborn"));
  }

  /** A process that ignores SIGTERM gets no extra time. */
  static String stubbornProcess(HostsScene scene) {
    return killed(scene, leader -> leader.shell(STUBBORN));
  }

  /** The daemon dies; the undertaker ends what is left, so the standby need not wait. */
  private static String killed(HostsScene scene, Consumer<DebianHost> preparation) {
    var _ = scene.settled();
    preparation.accept(scene.leader());
    Takeover takeover =
        takeover(
            scene, leader -> leader.shell("kill -KILL $(systemctl show -P MainPID " + UNIT + ")"));
    expectRestart(takeover.from(), takeover.restartsBefore());
    expectJournal(takeover, "undertaker");
    Duration claimMax = scene.world().sessionTimeout().multipliedBy(2).dividedBy(3);
    if (takeover.claimed().compareTo(claimMax) > 0) {
      throw new LabException(
          "The standby claimed only after %s: the undertaker did not end the session in time"
              .formatted(Narrator.seconds(takeover.claimed())));
    }
    var _ = scene.settled();
    return takeover.words();
  }

  /** A standby that cannot take over must not look healthy. */
  static String standbyWithoutItsProgram(HostsScene scene) {
    var _ = scene.settled();
    DebianHost standby = scene.world().other(scene.leader());
    Instant begun = Instant.now();
    var _ = standby.shell("mv %1$s %1$s.away; systemctl restart %2$s".formatted(PROGRAM, UNIT));
    boolean told =
        Waiting.until(
            HostsScene.SERVICE_LIMIT,
            Duration.ofSeconds(1),
            () -> {
              CommandLine.Ran status =
                  HostsScene.commandLine(scene.world(), HostsScene.OPERATOR)
                      .run(Duration.ofSeconds(20), "status");
              return status.exitCode() == 3 && status.output().contains(NOT_THERE);
            });
    try {
      if (!told) {
        throw new LabException("The status did not say that " + standby.id() + " has no program");
      }
      expectTold("The log", standby, journal(standby, begun));
      expectTold("/health", standby, health(scene, standby));
      expectTold(
          "`status -o json`",
          standby,
          HostsScene.commandLine(scene.world(), HostsScene.OPERATOR)
              .run(Duration.ofSeconds(20), "status", "-o", "json")
              .output());
      HostsMonitoring.awaitSeries(
          scene.world(),
          standby,
          "understudy_cell_not_ready{node=\"%s\",reason=\"gateway_does_not_start\"} == 1"
              .formatted(standby.id()),
          1);
      HostsMonitoring.awaitSeries(
          scene.world(),
          standby,
          "understudy_cell_not_ready_message{node=\"%s\",message=~\".*%s.*\"}"
              .formatted(standby.id(), NOT_THERE),
          1);
    } finally {
      var _ = standby.shell("mv %1$s.away %1$s".formatted(PROGRAM));
    }
    var _ = scene.settled();
    return "reported, and fixed without a restart";
  }

  private static void expectTold(String where, DebianHost host, String text) {
    if (!text.contains(NOT_THERE)) {
      throw new LabException("%s of %s does not say: %s".formatted(where, host.id(), NOT_THERE));
    }
  }

  private static String health(HostsScene scene, DebianHost node) {
    return node.says(
        "timeout",
        "10",
        "bash",
        "-c",
        "exec 3<>/dev/tcp/%s/%d; printf 'GET /health HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3"
            .formatted(
                scene.world().manifest(node.id()).path("address").asText(), HostsScene.HTTP_PORT));
  }

  /** The daemon stands still, alive: systemd misses its signs of life and kills it. */
  static String daemonFrozen(HostsScene scene) {
    Takeover takeover =
        takeover(
            scene, leader -> leader.shell("kill -STOP $(systemctl show -P MainPID " + UNIT + ")"));
    expectRestart(takeover.from(), takeover.restartsBefore());
    expectJournal(takeover, "Watchdog timeout");
    var _ = scene.settled();
    return takeover.words();
  }

  /** Nothing passes the leader's tunnel, while it still reaches IBKR. */
  static String tunnelCut(HostsScene scene) {
    Takeover takeover =
        takeover(scene, leader -> scene.world().plumbing("cut_off", leader.id(), "tunnel"));
    scene.world().plumbing("heal", takeover.from().id());
    var _ = scene.settled();
    return takeover.words();
  }

  /**
   * What a takeover took.
   *
   * @param claimed from the fault until the standby claims
   * @param traded from the fault until a trading client was answered again
   */
  private record Takeover(
      DebianHost from,
      DebianHost to,
      Instant begun,
      int restartsBefore,
      Duration claimed,
      Duration traded) {
    String words() {
      return "%s claimed after %s, orders passed after %s"
          .formatted(to.id(), Narrator.seconds(claimed), Narrator.seconds(traded));
    }
  }

  private static Takeover takeover(HostsScene scene, Consumer<DebianHost> fault) {
    var _ = scene.settled();
    DebianHost from = scene.leader();
    DebianHost to = scene.world().other(from);
    HostsTrading trading = scene.trading();
    var _ = trading.awaitFirst(from, System.nanoTime());
    int restarts = restarts(from);
    Instant wall = Instant.now();
    long begun = System.nanoTime();
    fault.accept(from);
    long resumed = trading.awaitFirst(to, begun);
    scene.judge();
    return new Takeover(
        from, to, wall, restarts, claimAfter(to, wall), Duration.ofNanos(resumed - begun));
  }

  private static Duration claimAfter(DebianHost node, Instant begun) {
    String journal = journal(node, begun);
    Matcher matcher = CLAIM.matcher(journal);
    while (matcher.find()) {
      Instant at = Instant.ofEpochMilli((long) (Double.parseDouble(matcher.group(1)) * 1_000));
      if (at.isAfter(begun)) {
        return Duration.between(begun, at);
      }
    }
    throw new LabException("The journal of " + node.id() + " knows of no claim");
  }

  private static int restarts(DebianHost host) {
    return Integer.parseInt(host.property(UNIT, "NRestarts"));
  }

  private static void expectRestart(DebianHost host, int before) {
    boolean restarted =
        Waiting.until(
            RESTART_LIMIT,
            Duration.ofMillis(500),
            () -> restarts(host) > before && host.active(UNIT));
    if (!restarted) {
      throw new LabException("systemd of " + host.id() + " did not start " + UNIT + " again");
    }
  }

  private static void expectJournal(Takeover takeover, String text) {
    if (!journal(takeover.from(), takeover.begun()).contains(text)) {
      throw new LabException(
          "The journal of %s does not say '%s'".formatted(takeover.from().id(), text));
    }
  }

  private static String journal(DebianHost host, Instant since) {
    return host.says(
        "journalctl",
        "--unit=" + UNIT,
        "--output=short-unix",
        "--no-pager",
        "--since=@" + since.getEpochSecond());
  }
}
