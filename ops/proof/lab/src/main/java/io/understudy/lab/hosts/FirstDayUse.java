package io.understudy.lab.hosts;

import io.understudy.lab.cluster.ClusterView;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import java.util.ArrayList;
import java.util.List;

/** What the user of the first day does with the cluster of three. */
final class FirstDayUse {
  static final String APPLY = "understudy cluster apply";

  private static final String JAVA = "/opt/understudy/runtime/release";

  private FirstDayUse() {}

  /** The first host goes first, because it once had the only keys. */
  static String powerCuts(FirstDay day) {
    HostsWorld world = day.scene().world();
    List<String> notes = new ArrayList<>();
    for (DebianHost lost : world.hosts()) {
      boolean led = day.settled().equals(lost);
      DebianHost left = world.other(lost);
      var _ = world.plumbing("power_off", lost.id());
      try {
        operate(day, left, lost);
      } finally {
        var _ = world.plumbing("power_on", lost.id());
      }
      var _ = day.settled();
      day.expectHealth(world.hosts());
      notes.add("%s%s from %s".formatted(lost.id(), led ? " (leader)" : "", left.id()));
    }
    return "operated without " + String.join(", ", notes);
  }

  static String again(FirstDay day) {
    var _ = day.settled();
    List<String> before = processes(day);
    String shown = day.types(APPLY);
    if (!shown.matches("(?is).*nothing to do.*") || !processes(day).equals(before)) {
      throw new LabException("A second apply found something to do: " + shown);
    }
    return "no service was restarted";
  }

  /** As an upgrade by hand does, dpkg replaces every file under a running daemon. */
  static String reinstall(FirstDay day) {
    HostsWorld world = day.scene().world();
    DebianHost node = world.other(day.settled());
    String daemon = node.property("understudyd", "MainPID");
    String seen = "stat -c %%i /proc/%s/root%s".formatted(daemon, JAVA);
    String before = node.shell(seen);
    String installed = node.says("stat", "-c", "%i", JAVA);
    var _ = world.plumbing("offer_packages", node.id(), "new");
    Finished replaced =
        node.run(FirstDay.LIMIT, "sh", "-c", "dpkg -i /home/" + FirstDay.USER + "/new/*.deb");
    if (replaced.exitCode() != 0 || node.says("stat", "-c", "%i", JAVA).equals(installed)) {
      throw new LabException("dpkg has not replaced Java: " + replaced.output());
    }
    if (!node.shell(seen).equals(before)) {
      throw new LabException("The daemon has not kept its Java");
    }
    // Its idle gateway program ends, so that the daemon has to start one.
    node.shell("for pid in $(pgrep -P %s); do kill -KILL $pid; done".formatted(daemon));
    var _ = day.settled();
    var _ = day.types("understudy failover --reason upgrade");
    if (!day.settled().equals(node) || !node.property("understudyd", "MainPID").equals(daemon)) {
      throw new LabException("The daemon from before dpkg does not serve");
    }
    return "it started its gateway and logged in";
  }

  static String setting(FirstDay day) {
    HostsScene scene = day.scene();
    HostsWorld world = scene.world();
    DebianHost leader = day.settled();
    int logins = scene.logins();
    int logouts = scene.logouts();
    String timeout = changeSetting(day);
    String cut = world.host("witness").id();
    var _ = world.plumbing("cut_off", cut, "cable");
    Finished failed;
    try {
      failed = day.terminal().typesAnyhow(FirstDay.LIMIT, APPLY);
    } finally {
      var _ = world.plumbing("heal", cut);
    }
    if (failed.exitCode() == 0 || !failed.output().contains(cut) || !day.relayAnswers(leader)) {
      throw new LabException(
          "Without %s, apply must fail, name it, and leave the leader alone: %s"
              .formatted(cut, failed.output()));
    }
    List<String> before = world.nodes().stream().map(FirstDayUse::daemon).toList();
    var _ = day.types(APPLY);
    var _ = day.settled();
    for (DebianHost node : world.nodes()) {
      String file = node.says("cat", "/etc/understudy/understudyd.yaml");
      if (!file.contains(timeout) || before.contains(daemon(node))) {
        throw new LabException(
            "The daemon of %s does not run with %s".formatted(node.id(), timeout));
      }
    }
    day.expectHealth(world.hosts());
    return expectOneSwitchover(day, logins, logouts);
  }

  static String longerTimeout(FirstDay day) {
    return changeTimeout(day, "echo 'timings: {session-timeout: 45s}' >>", 30, 45);
  }

  static String shorterTimeout(FirstDay day) {
    return changeTimeout(day, "sed -i '/^timings:/d'", 45, 30);
  }

  static String lend(FirstDay day) {
    DebianHost leader = day.settled();
    int logouts = day.scene().logouts();
    var _ = day.types("understudy logout --for 20s --reason 'a look in TWS'");
    if (day.scene().logouts() == logouts) {
      throw new LabException("The broker saw no logout");
    }
    var _ = day.awaitService(leader);
    return "the relay answers again, without a command";
  }

  private static void operate(FirstDay day, DebianHost node, DebianHost lost) {
    Operator operator = day.operatorOn(node);
    ClusterView view =
        operator.waits(
            HostsScene.SERVICE_LIMIT,
            "Service without " + lost.id(),
            each ->
                each.leader().filter(id -> !id.equals(lost.id()) && each.serves(id)).isPresent());
    var _ = day.awaitService(node);
    CommandLine.Ran status = operator.typesAnyhow(FirstDay.LIMIT, "status");
    if (!status.output().contains(view.leader().orElseThrow())) {
      throw new LabException(
          "status on %s names no leader: %s".formatted(node.id(), status.output()));
    }
    var _ = operator.types(0, FirstDay.LIMIT, "halt", "--reason", "a host is lost", "--yes");
    day.expectOnlyReads(node);
    var _ = operator.types(0, FirstDay.LIMIT, "unhalt", "--reason", "all is well", "--yes");
    var _ = day.awaitService(node);
  }

  /** Gives a key of the gateway a value that it did not have, and returns both. */
  private static String changeSetting(FirstDay day) {
    String setting = "upstream-timeout: %ds".formatted(20 + day.scene().logins());
    var _ =
        day.types(
            "sed -i -e '/upstream-timeout/d' -e '/^    driver:/a\\    client-portal: {%s}' ~/understudy-cluster/cluster.yaml"
                .formatted(setting));
    return setting;
  }

  /**
   * Checks the new timeout by the last start in each daemon's log, and by each doctor's session.
   *
   * @param edit a command without the file's name
   */
  private static String changeTimeout(FirstDay day, String edit, int fromSeconds, int toSeconds) {
    HostsWorld world = day.scene().world();
    var _ = day.settled();
    int logins = day.scene().logins();
    int logouts = day.scene().logouts();
    var _ = day.types(edit + " " + FirstDay.CLUSTER_FILE);
    EngineSights.expect(
        day.types(APPLY).replaceAll("\\s+", " "),
        "from %d000 to %d000 ms".formatted(fromSeconds, toSeconds));
    var _ = day.settled();
    for (DebianHost node : world.nodes()) {
      String logged =
          node.shell("journalctl -u understudyd | grep -o 'session-timeout=[0-9]*s' | tail -n 1");
      EngineSights.expect(logged, "=%ds".formatted(toSeconds));
    }
    day.expectHealth(world.hosts());
    return expectOneSwitchover(day, logins, logouts);
  }

  private static String expectOneSwitchover(FirstDay day, int loginsBefore, int logoutsBefore) {
    int logins = day.scene().logins() - loginsBefore;
    int logouts = day.scene().logouts() - logoutsBefore;
    if (logins != 1 || logouts != 1) {
      throw new LabException(
          "Expected one planned switchover; the broker saw %d logouts and %d logins"
              .formatted(logouts, logins));
    }
    return "one logout, one login";
  }

  private static String daemon(DebianHost node) {
    return node.property("understudyd", "InvocationID");
  }

  private static List<String> processes(FirstDay day) {
    return day.scene().world().hosts().stream()
        .map(host -> daemon(host) + host.property("understudy-zookeeper", "InvocationID"))
        .toList();
  }
}
