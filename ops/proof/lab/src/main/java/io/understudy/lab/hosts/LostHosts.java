package io.understudy.lab.hosts;

import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/** The user of the first day has taken no backup, and loses one host after the other for good. */
final class LostHosts {
  private static final String COPY = "/var/lib/understudy-folder";
  private static final String RECOVER = "understudy cluster recover";
  private static final int REFUSED = 2;
  private static final int UNREACHABLE = 5;
  private static final int KILLED = 137;

  /** Several of WireGuard's handshakes, which it tries every 5 s, and several elections. */
  private static final Duration RETURN = Duration.ofSeconds(30);

  private LostHosts() {}

  static String foreignFolder(FirstDay day) {
    HostsWorld world = day.scene().world();
    expectCopies(world);
    List<String> before = installed(world);
    var _ = day.types("rm -rf ~/other; mkdir ~/other; cd ~/other");
    var _ =
        day.types(
            "understudy cluster init --primary alpha=198.51.100.1 --standby beta=198.51.100.2"
                + " --witness gamma=198.51.100.3 --operator anna --operator-host alpha");
    expect(day.terminal(), FirstDayUse.APPLY, REFUSED, "another authority", RECOVER);
    var _ = day.types("cd");
    if (!installed(world).equals(before)) {
      throw new LabException("The refused apply has changed a host");
    }
    return "refused, and no host was changed";
  }

  static String first(FirstDay day) {
    HostsWorld world = day.scene().world();
    if (!day.settled().equals(day.first())) {
      var _ = day.types("understudy failover --to alpha --reason 'the first host leads'");
    }
    String note =
        replace(
            day,
            day.first(),
            world.host("standby"),
            (terminal, command) -> {
              expect(terminal, FirstDayUse.APPLY, 1, RECOVER);
              expect(terminal, command, UNREACHABLE, "alpha: `ssh", "gamma: `ssh");
            });
    // The old machine has a folder too, and the ssh key that opens the others.
    var _ = world.plumbing("power_on", "alpha-old");
    try (Terminal terminal = day.newTerminal(world.byId("alpha-old"))) {
      expect(terminal, FirstDayUse.APPLY, REFUSED, "has changes that the cluster's folder lacks");
    } finally {
      var _ = world.plumbing("power_off", "alpha-old");
    }
    return note + "; apply on the old machine is refused";
  }

  /** The survivor has sealed its secrets, and its daemon has not been restarted since. */
  static String second(FirstDay day) {
    DebianHost lost = day.scene().world().host("standby");
    var _ = day.byHand(lost, day.first(), "--seal");
    expectCopies(day.scene().world());
    return replace(day, lost, day.first(), (terminal, _) -> day.types(terminal, RECOVER));
  }

  static String witness(FirstDay day) {
    HostsWorld world = day.scene().world();
    DebianHost survivor = world.other(day.settled());
    return replace(
        day,
        world.host("witness"),
        survivor,
        (terminal, command) -> {
          admit(world, survivor);
          // It is killed in the midst of changing the first host.
          expect(
              terminal,
              "(f=/etc/understudy/revisions; r=$(cat $f); while [ \"$r\" = \"$(cat $f)\" ]; do sleep 0.1; done; kill -KILL $(cat pid)) & sh -c 'echo $$ >pid; exec %s'"
                  .formatted(command),
              KILLED,
              survivor.id() + ": installing");
          // Root's part of the killed command ends by itself.
          var _ =
              Waiting.until(
                  HostsScene.SERVICE_LIMIT,
                  () -> world.hosts().stream().noneMatch(LostHosts::isBeingChanged));
        });
  }

  static String secret(FirstDay day) {
    HostsWorld world = day.scene().world();
    admit(world, day.first());
    String stamp = "stat -c %y /etc/understudy/credentials/live-password*";
    List<String> before = world.nodes().stream().map(node -> node.shell(stamp)).toList();
    int logins = day.scene().logins();
    var _ = day.types("sudo understudy secret set live-password");
    var _ = day.settled();
    if (world.nodes().stream().anyMatch(node -> before.contains(node.shell(stamp)))
        || day.scene().logins() != logins) {
      throw new LabException("secret set has not reached both nodes, or has cost a login");
    }
    return "stored on both nodes; no login";
  }

  /**
   * Destroys a host, and has a survivor put a new machine in its place.
   *
   * @param before what the user types before the command that is its second argument
   */
  private static String replace(
      FirstDay day, DebianHost lost, DebianHost survivor, BiConsumer<Terminal, String> before) {
    HostsWorld world = day.scene().world();
    String id = lost.id();
    String address = lost.publicAddress().replaceFirst("[0-9]+$", "1$0");
    boolean led = day.settled().equals(lost);
    int logins = day.scene().logins() + (led ? 1 : 0);
    try (NodeClient client = new NodeClient(world, survivor);
        Terminal terminal = day.newTerminal(survivor)) {
      long last = client.awaitAnswer();
      var _ = world.plumbing("power_off", id);
      long since = led ? client.awaitAnswer() : last;
      String takeover =
          led ? "takeover " + Narrator.seconds(Duration.ofNanos(since - last)) + "; " : "";
      var _ = world.plumbing("rent_in_place_of", id, address, FirstDay.SUDO_PASSWORD);
      HostsInstall.offerCaches(world, world.byId(id));
      String command = "understudy cluster replace %s %s".formatted(id, address);
      before.accept(terminal, command);
      admit(world, survivor);
      long begun = System.nanoTime();
      String shown = day.types(terminal, command);
      Duration took = Duration.ofNanos(System.nanoTime() - begun);
      var _ = day.settled();
      day.expectHealth(world.hosts());
      expectCopies(world);
      String status = day.operatorOn(survivor).types(0, FirstDay.LIMIT, "status").output();
      if (!shown.contains("Left to do")
          || !status.contains("3 of 3 up")
          || (lost.node() && !status.contains("no login from node " + id))) {
        throw new LabException(
            "The new %s is not shown as it is: %s%s".formatted(id, shown, status));
      }
      bootOldMachine(day, lost);
      if (day.scene().logins() != logins) {
        throw new LabException(
            "The broker saw %d logins, expected %d".formatted(day.scene().logins(), logins));
      }
      return "%sreplaced in %d s; %s"
          .formatted(takeover, took.toSeconds(), client.expectNoGapSince(since));
    }
  }

  private static void bootOldMachine(FirstDay day, DebianHost lost) {
    HostsWorld world = day.scene().world();
    DebianHost old = world.byId(lost.id() + "-old");
    var _ = world.plumbing("power_on", old.id());
    try {
      if (!Waiting.until(HostsScene.SERVICE_LIMIT, () -> old.active("understudy-zookeeper"))) {
        throw new LabException("The old machine does not start its services");
      }
      String handshakes = "wg show all latest-handshakes | awk '$3 != 0'";
      if (Waiting.until(RETURN, Duration.ofSeconds(2), () -> !old.shell(handshakes).isEmpty())) {
        throw new LabException("A host accepts the old machine: " + old.shell(handshakes));
      }
      day.expectHealth(world.hosts());
    } finally {
      var _ = world.plumbing("power_off", old.id());
    }
  }

  private static void admit(HostsWorld world, DebianHost from) {
    for (DebianHost host : world.hosts()) {
      var _ = world.plumbing("admit_by_ssh", from.id(), host.id());
    }
  }

  private static boolean isBeingChanged(DebianHost host) {
    return host.succeeds("sh", "-c", "test -e /run/understudy-apply || pgrep -f 'install[.]sh'");
  }

  /** Each node has the folder for root alone, and the witness has none. */
  static void expectCopies(HostsWorld world) {
    for (DebianHost host : world.hosts()) {
      String found =
          host.shell("cd %s 2>/dev/null || exit 0; echo $(stat -c '%%a %%U' .) *".formatted(COPY));
      boolean sealed =
          host.succeeds("test", "-e", "/etc/understudy/credentials/live-password.cred");
      // With the user's own gateway, the folder has no program of IBKR's.
      boolean program = host.succeeds("test", "-e", "/opt/clientportal.gw");
      String copy =
          "700 root debs.tar keys.tar" + (sealed ? ".cred" : "") + (program ? " programs.tar" : "");
      if (!found.equals(host.node() ? copy : "")) {
        throw new LabException("%s has this in %s: %s".formatted(host.id(), COPY, found));
      }
    }
  }

  private static List<String> installed(HostsWorld world) {
    return world.hosts().stream()
        .map(host ->
            host.shell(
                "find /etc/understudy* /etc/wireguard /var/lib/understudy-f* -type f -exec cksum {} + 2>/dev/null | sort"))
        .toList();
  }

  private static void expect(Terminal terminal, String line, int status, String... words) {
    Finished finished = terminal.typesAnyhow(FirstDay.LIMIT, line);
    String shown = finished.output().replaceAll("\\s+", " ");
    if (finished.exitCode() != status || !List.of(words).stream().allMatch(shown::contains)) {
      throw new LabException(
          "`%s` ended with status %d, expected %d and %s: %s"
              .formatted(line, finished.exitCode(), status, List.of(words), finished.output()));
    }
  }
}
