package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.FirstDay.CLUSTER_FILE;
import static io.understudy.lab.hosts.KeptGateway.require;

import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The steps of first-day/external/tap: each login needs the owner's phone. The owner chooses manual
 * takeover, and later changes it in both directions.
 */
record TappingOwner(KeptGateway stack) {
  private static final String SET_MANUAL =
      "sed -i '/^    driver:/a\\    takeover: manual' " + CLUSTER_FILE;
  static final String SET_AUTOMATIC = "sed -i '/^    takeover: manual/d' " + CLUSTER_FILE;

  /** The owner confirms each login that begins during the step. */
  static String tell(FirstDay day, Function<TappingOwner, String> step) {
    SimulatedBroker broker = day.scene().world().broker();
    broker.change(LabCluster.USER, "{\"secondFactor\": {\"kind\": \"push\"}}");
    AtomicBoolean ended = new AtomicBoolean();
    Thread phone =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              while (!Waiting.until(Duration.ofSeconds(1), ended::get)) {
                broker.tap(LabCluster.USER);
              }
            });
    try {
      return KeptGateway.tell(day, stack -> step.apply(new TappingOwner(stack)));
    } finally {
      ended.set(true);
      Uninterruptibles.joinUninterruptibly(phone);
    }
  }

  String grow() {
    String note = stack.growth();
    EngineSights.expect(day().first().says("cat", CLUSTER_FILE), "\n    takeover: manual");
    return note;
  }

  String keepLogin() {
    DebianHost leader = stack.leader();
    int logins = day().scene().logins();
    String started = KeptGateway.starts(leader);
    Duration outage = world().sessionTimeout(leader).multipliedBy(2);

    var _ = world().plumbing("cut_off", leader.id(), "tunnel");
    stack.awaitOrders(leader, Instant.now().plus(outage));
    var _ = world().plumbing("heal", leader.id());

    require(stack.leader().equals(leader), "The lead has moved");
    require(day().scene().logins() == logins, "The outage has cost a login");
    require(KeptGateway.starts(leader).equals(started), "Gateway or engine was restarted");
    return "it traded for %d s without the other hosts, and no login followed"
        .formatted(outage.toSeconds());
  }

  String toAutomatic() {
    var _ = day().types(SET_AUTOMATIC);
    String applied = apply();
    return applied + "; after a power cut, " + stack.powerCut();
  }

  String toManual() {
    var _ = day().types(SET_MANUAL);
    return apply();
  }

  /** The owner declines the engine's start, because the copy may lack its last orders. */
  String force() {
    DebianHost lost = stack.leader();
    DebianHost standby = world().other(lost);
    int logins = day().scene().logins();
    stack.dashboards().leave(lost);
    day().terminal().close();
    var _ = world().plumbing("power_off", lost.id());
    Instant cut = Instant.now();
    require(
        !Waiting.until(
            world().sessionTimeout(standby).multipliedBy(3),
            Duration.ofSeconds(1),
            () -> day().scene().logins() > logins),
        "The standby has logged in by itself");
    EngineSights.expect(KeptGateway.status(standby), "may still be trading");

    try (Terminal terminal = day().newTerminal(standby)) {
      String line = "understudy failover --to " + standby.id() + " --force --reason 'it is off'";
      Finished forced = terminal.typesAnyhow(FirstDay.LIMIT, line);
      EngineSights.expect(
          forced.output(),
          "Type the name of the silent leader (%s)".formatted(lost.id()),
          standby.id() + " serves",
          "the engine waits");
    }
    require(stack.orders("engine-", cut).isEmpty(), "The engine has started without its owner");

    EngineCluster.powerOn(world(), lost);
    stack.dashboards().watch(lost);
    stack.awaitOrders(standby, cut);
    require(day().scene().logins() == logins + 1, "The takeover must cost one login");
    return "one login, on the owner's word; the engine started when its newest state returned";
  }

  private String apply() {
    int logins = day().scene().logins();
    String shown = day().types(FirstDayUse.APPLY);
    stack.awaitOrders(stack.leader(), Instant.now());
    int expected = shown.contains("switching back") ? 2 : 1;
    int more = day().scene().logins() - logins;
    require(more == expected, "apply took %d logins, expected %d".formatted(more, expected));
    day().expectHealth(world().hosts());
    return "apply took %d login(s)".formatted(more);
  }

  private FirstDay day() {
    return stack.day();
  }

  private HostsWorld world() {
    return stack.world();
  }
}
