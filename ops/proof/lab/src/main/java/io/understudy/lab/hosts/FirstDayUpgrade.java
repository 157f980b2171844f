package io.understudy.lab.hosts;

import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.trading.TradingLog;
import java.time.Duration;
import java.util.List;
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

  static String withTimeoutInFile(FirstDay day) {
    keepFormerFolder(day);
    writeFormerTimeout(day, FirstDay.FOLDER);
    String done = apply(day, ADVICE);
    expectTimeout(day, "6s");
    return done;
  }

  static String withDefaultTimeout(FirstDay day) {
    removeTimings(day, FirstDay.FOLDER);
    String done = apply(day, "from 6000 to 30000 ms. First restart the ZooKeeper server");
    expectTimeout(day, "30s");
    return done;
  }

  /** That is also the first step of a rollback. */
  static String formerTimeout(FirstDay day) {
    var _ = day.settled();
    int logins = day.scene().logins();
    int logouts = day.scene().logouts();
    writeFormerTimeout(day, FirstDay.FOLDER);
    expectShown(day.types(FirstDayUse.APPLY), ADVICE);
    expectTimeout(day, "6s");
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
    expectTimeout(day, "6s");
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

  /**
   * The copy for the rollback. It loses the timings of a single machine, so that servers of 0.2.0
   * grant nothing but 6 s, like those of a cluster that began with three hosts.
   */
  private static void keepFormerFolder(FirstDay day) {
    var _ = day.types("cp -a %s ~/former".formatted(FirstDay.FOLDER));
    removeTimings(day, "~/former");
    writeFormerTimeout(day, "~/former");
    var _ = day.types("(cd ~/former && understudy cluster render --out bundles)");
  }

  private static void removeTimings(FirstDay day, String folder) {
    var _ =
        day.types("sed -i '/^timings:/d; /session-timeout/d' %s/cluster.yaml".formatted(folder));
  }

  private static void writeFormerTimeout(FirstDay day, String folder) {
    var _ =
        day.types(
            ("(cd %s && { grep -q '^timings:' cluster.yaml || echo timings: >>cluster.yaml; }"
                    + " && sed -i '/^timings:/a\\  session-timeout: 6s' cluster.yaml)")
                .formatted(folder));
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
  static Finished applyNewPackages(FirstDay day) {
    var _ = day.scene().world().plumbing("offer_packages", day.first().id(), "new");
    String java = day.first().says("cat", JAVA);
    Finished first =
        day.terminal().typesAnyhow(FirstDay.LIMIT, FirstDayUse.APPLY + " --debs ~/new");
    // The released command line cannot start ssh after it has replaced its own Java.
    if (first.exitCode() != 0 && day.first().says("cat", JAVA).equals(java)) {
      throw new LabException("The upgrade failed: " + first.output());
    }
    return first;
  }

  /** The second run is that of the new command line, and has to show those words. */
  private static String apply(FirstDay day, String words) {
    HostsWorld world = day.scene().world();
    int logins = day.scene().logins();
    int logouts = day.scene().logouts();
    boolean copied = day.first().succeeds("test", "-d", LostHosts.COPY);
    try (NodeClient here = new NodeClient(world, day.first());
        NodeClient there = new NodeClient(world, world.other(day.first()))) {
      LongSupplier answer = () -> (day.settled().equals(day.first()) ? here : there).awaitAnswer();
      long since = answer.getAsLong();
      Finished first = applyNewPackages(day);
      String second = day.types(FirstDayUse.APPLY);
      expectShown(second, words);
      if (!copied && !second.contains("the authority with all its keys")) {
        throw new LabException("The plan does not say what is copied: " + second);
      }
      var _ = FirstDayUse.again(day);
      day.expectHealth(world.hosts());
      LostHosts.expectCopies(world);
      expectLasting(world.nodes());
      int switchovers = day.scene().logouts() - logouts;
      var _ = answer.getAsLong();
      TradingLog log = here.with(there, since - 1);
      if (day.scene().logins() - logins != switchovers || switchovers > 2) {
        throw new LabException(
            "Expected a planned switchover for each run at most; the broker saw %d logouts and %d logins"
                .formatted(switchovers, day.scene().logins() - logins));
      }
      return "the first run ended with %d; %d planned switchovers, %d answers, longest pause %s"
          .formatted(
              first.exitCode(),
              switchovers,
              log.answers().size(),
              Narrator.seconds(log.longestPause()));
    }
  }

  private static void expectLasting(List<DebianHost> nodes) {
    for (DebianHost node : nodes) {
      node.shell(
          "for file in /etc/understudy/tls/node.crt /etc/understudy/tls/relay.crt /etc/understudy/tls/coordination.crt /etc/understudy/operators/anna/anna.crt /etc/understudy-zookeeper/server.pem; do openssl x509 -noout -checkend %d -in $file; done"
              .formatted(Duration.ofDays(3000).toSeconds()));
    }
  }
}
