package io.understudy.lab.hosts;

import com.google.common.collect.Lists;
import io.understudy.lab.process.LabException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The step of first-day/external in which witness and standby fail, in each way and also as
 * ZooKeeper's leader. The leader's gateway and engine must not notice.
 */
record Bystanders(KeptGateway stack) {
  private static final String SERVER = "understudy-zookeeper";
  private static final int ELECTIONS_MAX = 10;

  private record Failure(DebianHost host, boolean reboots, boolean leadsEnsemble) {}

  String fail() {
    DebianHost leader = stack.day().first();
    // Among equal servers the one with the highest id is elected, so hardly that of the first host.
    if (!stack.leader().equals(leader)) {
      var _ = stack.day().types("understudy failover --reason story");
    }
    stack.awaitOrders(leader, Instant.now());
    List<Failure> left = failures(world().other(leader), world().host("witness"));
    int count = left.size();
    String before = sights(leader);
    while (!left.isEmpty()) {
      Failure next = possible(left);
      left.remove(next);
      happen(next, leader);
      String after = sights(leader);
      KeptGateway.require(
          after.equals(before),
          "After %s %s, with ZooKeeper's lead %b, the leader has %s; before: %s"
              .formatted(
                  next.host().id(),
                  next.reboots() ? "rebooted" : "was lost",
                  next.leadsEnsemble(),
                  after,
                  before));
    }
    return "%d failures, half of them of ZooKeeper's leader: no login, no restart, one connection"
        .formatted(count);
  }

  /** Each pair of host, way and role comes once. {@code ops/lab compare} has all eight. */
  private static List<Failure> failures(DebianHost standby, DebianHost witness) {
    return Lists.newArrayList(
        new Failure(standby, /* reboots= */ false, /* leadsEnsemble= */ true),
        new Failure(standby, /* reboots= */ true, /* leadsEnsemble= */ false),
        new Failure(witness, /* reboots= */ false, /* leadsEnsemble= */ false),
        new Failure(witness, /* reboots= */ true, /* leadsEnsemble= */ true));
  }

  /** One that fits the present leader of the ensemble; without one, there is an election. */
  private Failure possible(List<Failure> left) {
    for (int elections = 0; elections < ELECTIONS_MAX; elections++) {
      DebianHost leading = ensembleLeader();
      Optional<Failure> fitting =
          left.stream()
              .filter(each -> each.host().equals(leading) == each.leadsEnsemble())
              .min((one, other) -> Boolean.compare(one.leadsEnsemble(), other.leadsEnsemble()));
      if (fitting.isPresent()) {
        return fitting.orElseThrow();
      }
      var _ = leading.says("systemctl", "restart", SERVER);
    }
    throw new LabException("The ZooKeeper servers do not elect the one that the story needs");
  }

  private void happen(Failure failure, DebianHost leader) {
    // An earlier order could pass under the lease from before the failure.
    Instant later = Instant.now().plus(world().sessionTimeout(leader).multipliedBy(2).dividedBy(3));
    String host = failure.host().id();
    stack.dashboards().leave(failure.host());
    if (failure.reboots()) {
      var _ = failure.host().says("systemctl", "reboot");
      var _ = world().plumbing("boot_again", host);
    } else {
      var _ = world().plumbing("power_off", host);
      stack.awaitOrders(leader, later);
      var _ = world().plumbing("power_on", host);
    }
    stack.dashboards().watch(failure.host());
    EngineCluster.awaitWhole(world());
    var _ = ensembleLeader();
    stack.awaitOrders(leader, later);
    stack.awaitOrders(leader, Instant.now());
  }

  /** Waits until both other servers follow it. */
  private DebianHost ensembleLeader() {
    List<DebianHost> found = new ArrayList<>();
    EngineCluster.await(
        "a ZooKeeper server with two followers",
        () -> found.addAll(world().hosts().stream().filter(Bystanders::hasFollowers).toList()));
    return found.getFirst();
  }

  private static boolean hasFollowers(DebianHost host) {
    return host.shell(
            "ss -Htn state established '( sport = :2888 )' | awk '{ print $4 }' | sed 's/:[0-9]*$//' | sort -u | wc -l")
        .equals("2");
  }

  /** What a login, a restart or a new connection of the engine would change. */
  private String sights(DebianHost leader) {
    return "%d logins, containers of %s, connections %s"
        .formatted(
            stack.day().scene().logins(),
            KeptGateway.starts(leader),
            KeptGateway.engineConnections(leader));
  }

  private HostsWorld world() {
    return stack.day().scene().world();
  }
}
