package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.HOME;
import static io.understudy.lab.hosts.KeptGateway.require;

import io.understudy.lab.process.Finished;
import java.time.Instant;

/** The last release runs the stack of first-day/external, gets this version, and goes back. */
record ProjectUpgrade(KeptGateway stack) {
  String apply() {
    return upgrade() + "; " + new UpgradedUnits(stack).expectWhole();
  }

  /** The first run is that of the released command line, and the second that of the new one. */
  String upgrade() {
    FirstDay day = stack.day();
    stack.project().expectOnlyTheLink();
    // The copy for the rollback.
    var _ =
        day.types(
            "(cp -a %s ~/former && cd ~/former && understudy cluster render --out bundles)"
                .formatted(FirstDay.FOLDER));
    int logins = day.scene().logins();
    int logouts = day.scene().logouts();

    var _ = stack.world().plumbing("offer_packages", day.first().id(), "new");
    var _ = day.types(FirstDayUse.APPLY + " --debs ~/new");
    stack.awaitOrders(stack.leader(), Instant.now());
    var _ = day.types(FirstDayUse.APPLY);

    DebianHost leader = expectOnlyLeaderRuns();
    stack.project().expectOnlyTheLink();
    new OverrideLink(stack.world().other(day.first()), HOME).await();
    KeptGateway.expectOverride(leader);
    day.expectHealth(stack.world().hosts());
    LostHosts.expectCopies(stack.world());
    // Each run hands over, and switches back.
    return plannedSince(logins, logouts, 4);
  }

  String habits() {
    stack.leadOnFirst();
    DebianHost first = stack.day().first();
    String started = KeptGateway.starts(first);
    stack.project().compose("up -d");
    stack.awaitOrders(first, Instant.now().plusSeconds(5));
    require(
        KeptGateway.starts(first).equals(started),
        "An unchanged `up -d` has restarted a container");

    String note = stack.deploy();
    var _ = stack.day().types("understudy cluster sync");
    return note;
  }

  /** As the runbook has it: the standby, the witness, a switchover, and the former leader. */
  String back() {
    FirstDay day = stack.day();
    HostsWorld world = stack.world();
    DebianHost from = stack.leader();
    int logins = day.scene().logins();
    int logouts = day.scene().logouts();
    var _ = day.types("mv %1$s ~/newer && mv ~/former %1$s".formatted(FirstDay.FOLDER));
    downgrade(world.other(from), "--restart");
    downgrade(world.host("witness"), "--restart-zookeeper");
    var _ = stack.leader();
    var _ = day.types("understudy failover --reason rollback");
    stack.awaitOrders(world.other(from), Instant.now());
    downgrade(from, "--restart");

    require(!expectOnlyLeaderRuns().equals(from), "The lead has moved again");
    // The former release must start the containers that this version has created.
    stack.leadOnFirst();
    var _ = expectOnlyLeaderRuns();
    stack.project().expectOnlyTheLink();
    day.expectHealth(world.hosts());
    return plannedSince(logins, logouts, 2) + "; " + new UpgradedUnits(stack).expectWhole();
  }

  private void downgrade(DebianHost host, String restart) {
    HostsWorld world = stack.world();
    var _ = world.plumbing("offer_packages", host.id(), "old", world.formerPackages().toString());
    String command = "apt-get install -y --allow-downgrades /home/" + FirstDay.USER + "/old/*.deb";
    Finished downgraded = host.run(FirstDay.LIMIT, "sh", "-c", command);
    require(downgraded.exitCode() == 0, "The packages did not go back: " + downgraded.output());
    var _ = stack.day().byHand(stack.day().first(), host, "--force", restart);
  }

  private DebianHost expectOnlyLeaderRuns() {
    DebianHost leader = stack.leader();
    stack.awaitOrders(leader, Instant.now());
    String others = stack.world().other(leader).says("docker", "ps", "--format", "{{.Names}}");
    require(others.isEmpty(), "The standby runs " + others);
    return leader;
  }

  private String plannedSince(int loginsBefore, int logoutsBefore, int switchoversMax) {
    int logins = stack.day().scene().logins() - loginsBefore;
    int logouts = stack.day().scene().logouts() - logoutsBefore;
    require(
        logins == logouts && logins <= switchoversMax,
        "Expected at most %d planned switchovers; the broker saw %d logouts and %d logins"
            .formatted(switchoversMax, logouts, logins));
    return logins + " planned switchovers";
  }
}
