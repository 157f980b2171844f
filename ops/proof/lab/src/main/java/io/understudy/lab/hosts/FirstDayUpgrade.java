package io.understudy.lab.hosts;

import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.trading.TradingLog;
import java.util.function.LongSupplier;

/** The user of the first day has installed the last release, and gets this version. */
final class FirstDayUpgrade {
  private static final String JAVA = "/opt/understudy/runtime/release";
  private static final String ADVICE = "costs a login and every connection";

  private FirstDayUpgrade() {}

  static String byHand(FirstDay day) {
    HostsWorld world = day.scene().world();
    DebianHost node = world.host("standby");
    if (day.settled().equals(node)) {
      var _ = day.types("understudy failover --reason upgrade");
    }
    var _ = day.settled();
    String daemon = node.property("understudyd", "MainPID");
    String seen = "stat -c %%i /proc/%s/root%s".formatted(daemon, JAVA);
    String before = node.shell(seen);
    String java = node.says("cat", JAVA);
    var _ = world.plumbing("offer_packages", node.id(), "new");
    Finished upgraded =
        node.run(FirstDay.LIMIT, "sh", "-c", "dpkg -i /home/" + FirstDay.USER + "/new/*.deb");
    if (upgraded.exitCode() != 0 || !node.shell(seen).equals(before)) {
      throw new LabException("The daemon has not kept its Java: " + upgraded.output());
    }
    // Its idle gateway program ends, so that the daemon has to start one.
    node.shell("for pid in $(pgrep -P %s); do kill -KILL $pid; done".formatted(daemon));
    var _ = day.settled();
    var _ = day.types("understudy failover --reason upgrade");
    if (!day.settled().equals(node) || !node.property("understudyd", "MainPID").equals(daemon)) {
      throw new LabException("The daemon from before the upgrade does not serve");
    }
    return "it started its gateway and logged in; the packages have %s Java"
        .formatted(node.says("cat", JAVA).equals(java) ? "the same" : "another");
  }

  static String shortenTimeout(FirstDay day) {
    return moveTimeout(day, "echo 'timings: {session-timeout: 6s}' >>", "6s", ADVICE);
  }

  static String restoreTimeout(FirstDay day) {
    return moveTimeout(day, "sed -i '/^timings:/d'", "30s", "from 6000 to 30000 ms");
  }

  /** The edit is a command without the file's name, and {@code apply} has to show those words. */
  private static String moveTimeout(FirstDay day, String edit, String timeout, String words) {
    var _ = day.settled();
    int logins = day.scene().logins();
    int logouts = day.scene().logouts();
    var _ = day.types("%s %s/cluster.yaml".formatted(edit, FirstDay.FOLDER));
    expectShown(day.types(FirstDayUse.APPLY), words);
    expectTimeout(day, timeout);
    expectOneSwitchover(day, logins, logouts);
    return UpgradedEngine.expectWhole(day);
  }

  static String back(FirstDay day) {
    HostsWorld world = day.scene().world();
    DebianHost leader = day.settled();
    int logins = day.scene().logins();
    int logouts = day.scene().logouts();
    var _ = day.types("mv %s ~/newer && mv ~/former %1$s".formatted(FirstDay.FOLDER));
    downgrade(day, world.other(leader), "--restart");
    downgrade(day, world.host("witness"), "--restart-zookeeper");
    var _ = day.settled();
    var _ = day.types("understudy failover --reason rollback");
    downgrade(day, leader, "--restart");
    expectTimeout(day, "30s");
    expectOneSwitchover(day, logins, logouts);
    return UpgradedEngine.expectWhole(day);
  }

  static void downgrade(FirstDay day, DebianHost host, String restart) {
    HostsWorld world = day.scene().world();
    var _ = world.plumbing("offer_packages", host.id(), "old", world.formerPackages().toString());
    String command = "apt-get install -y --allow-downgrades /home/" + FirstDay.USER + "/old/*.deb";
    Finished downgraded = host.run(FirstDay.LIMIT, "sh", "-c", command);
    if (downgraded.exitCode() != 0) {
      throw new LabException("The packages did not go back: " + downgraded.output());
    }
    var _ = day.byHand(day.first(), host, "--force", restart);
  }

  /** The copy for the rollback. */
  static void keepFormerFolder(FirstDay day) {
    var _ =
        day.types(
            "(cp -a %s ~/former && cd ~/former && understudy cluster render --out bundles)"
                .formatted(FirstDay.FOLDER));
  }

  /** By the last start in each daemon's log, and by each doctor's own session. */
  private static void expectTimeout(FirstDay day, String timeout) {
    HostsWorld world = day.scene().world();
    var _ = day.settled();
    for (DebianHost node : world.nodes()) {
      String logged =
          node.shell("journalctl -u understudyd | grep -o 'session-timeout=[0-9]*s' | tail -n 1");
      expectShown(logged, "=" + timeout);
    }
    day.expectHealth(world.hosts());
  }

  private static void expectOneSwitchover(FirstDay day, int loginsBefore, int logoutsBefore) {
    int logins = day.scene().logins() - loginsBefore;
    int logouts = day.scene().logouts() - logoutsBefore;
    if (logins != 1 || logouts != 1) {
      throw new LabException(
          "Expected one planned switchover; the broker saw %d logouts and %d logins"
              .formatted(logouts, logins));
    }
  }

  private static void expectShown(String shown, String words) {
    if (!shown.replaceAll("\\s+", " ").contains(words)) {
      throw new LabException("Expected the words \"%s\" in: %s".formatted(words, shown));
    }
  }

  /** The first run, which is that of the released command line. */
  static void applyNewPackages(FirstDay day) {
    var _ = day.scene().world().plumbing("offer_packages", day.first().id(), "new");
    var _ = day.types(FirstDayUse.APPLY + " --debs ~/new");
  }

  /** The second run is that of the new command line. */
  static String apply(FirstDay day) {
    keepFormerFolder(day);
    HostsWorld world = day.scene().world();
    int logins = day.scene().logins();
    int logouts = day.scene().logouts();
    try (NodeClient here = new NodeClient(world, day.first());
        NodeClient there = new NodeClient(world, world.other(day.first()))) {
      LongSupplier answer = () -> (day.settled().equals(day.first()) ? here : there).awaitAnswer();
      long since = answer.getAsLong();
      applyNewPackages(day);
      var _ = day.types(FirstDayUse.APPLY);
      var _ = FirstDayUse.again(day);
      day.expectHealth(world.hosts());
      LostHosts.expectCopies(world);
      int switchovers = day.scene().logouts() - logouts;
      var _ = answer.getAsLong();
      TradingLog log = here.with(there, since - 1);
      if (day.scene().logins() - logins != switchovers || switchovers > 2) {
        throw new LabException(
            "Expected a planned switchover for each run at most; the broker saw %d logouts and %d logins"
                .formatted(switchovers, day.scene().logins() - logins));
      }
      return "%d planned switchovers, %d answers, longest pause %s"
          .formatted(switchovers, log.answers().size(), Narrator.seconds(log.longestPause()));
    }
  }
}
