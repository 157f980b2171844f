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
    if (scene.logins() != logins + 1 || scene.logouts() != logouts + 1) {
      throw new LabException(
          "Expected one planned switchover; the broker saw %d logouts and %d logins"
              .formatted(scene.logouts() - logouts, scene.logins() - logins));
    }
    day.expectHealth(world.hosts());
    return "one logout, one login";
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

  private static String daemon(DebianHost node) {
    return node.property("understudyd", "InvocationID");
  }

  private static List<String> processes(FirstDay day) {
    return day.scene().world().hosts().stream()
        .map(host -> daemon(host) + host.property("understudy-zookeeper", "InvocationID"))
        .toList();
  }
}
