package io.understudy.controller.verb.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import com.google.common.hash.Hashing;
import com.google.common.net.HostAndPort;
import io.understudy.bundle.authority.Authority;
import io.understudy.bundle.authority.TunnelKeys;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.controller.apply.Shell;
import io.understudy.controller.apply.TakeoverRules;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Understudy;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.v1.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Puts a new machine in the place of a voting host. Name, tunnel address and server id stay, so the
 * list of voters does too. It changes the folder, and {@link ClusterApplyVerb} changes the hosts.
 */
@Command(
    name = "replace",
    description = {
      "Replace a lost node or witness by a new machine, while orders keep passing.",
      "Run it on any node with ssh access to the other hosts. It continues when run again."
    })
final class ClusterReplaceVerb implements Callable<Integer> {
  private final Understudy root;

  @Parameters(index = "0", paramLabel = "HOST", description = "The lost host's name.")
  private String name = "";

  @Parameters(index = "1", paramLabel = "ADDRESS", description = "The new public address.")
  private String address = "";

  @Mixin private final AuthorityOptions options = new AuthorityOptions();
  @Mixin private final HostAccess access;
  @Mixin private final SupplyOptions named = new SupplyOptions();

  ClusterReplaceVerb(Understudy root) {
    this.root = root;
    this.access = new HostAccess(root);
  }

  @Override
  public Integer call() throws InterruptedException {
    try (access) {
      boolean recovers =
          options.cluster().findsNothing() && Files.exists(Path.of(HostManifest.TARGET));
      if (recovers) {
        var _ = recoverInto(access.scratch());
      }
      return replace(options.cluster().read(), recovers);
    } catch (IOException e) {
      throw Failure.usage("A file cannot be used: " + e.getMessage());
    }
  }

  private String recoverInto(Path home) throws IOException {
    options.cluster().use(ClusterFolder.in(home));
    return new ClusterRecoverVerb(root).recover(access, ClusterFolder.in(home));
  }

  private void revoke(ClusterOptions folder, String text) {
    AuthorityOperation.with(root, folder, authority -> authority.revokeHost(name));
    ClusterOptions.write(folder.file(), text);
  }

  /**
   * On a copy of the folder, so that a refused or declined plan leaves nothing for the next apply.
   */
  private void showPlan(boolean begun, String text) throws IOException, InterruptedException {
    // A refusal of the authority must name the user's folder.
    AuthorityOperation.with(root, options.cluster(), _ -> {});
    AuthorityOptions draft =
        AuthorityOptions.dryRunOn(
            ClusterFolder.draft(
                access.scratch().resolve("draft"),
                options.cluster().file(),
                options.cluster().authority()));
    if (!begun) {
      revoke(draft.cluster(), text);
    }
    var _ = new ClusterApplyVerb(root, draft, access, named, Optional.of(name)).run();
  }

  private int replace(ClusterFile before, boolean recovers)
      throws IOException, InterruptedException {
    Host lost = lost(before);
    HostAndPort endpoint = endpoint();
    String text = ClusterFileEditor.moved(options.cluster().text(), lost, endpoint);
    ClusterFile after = checked(text, endpoint);
    Shell machine = connect(after);
    // A machine that has the present key at the present address is the one of an earlier run.
    boolean begun = lost.endpoint().equals(Optional.of(endpoint)) && hasKey(machine);
    if (!begun && lost.role().node()) {
      refuseLeader(before);
    }
    showPlan(begun, text);
    boolean voterSkipped = after.voters().stream().map(Host::id).anyMatch(access::skips);
    say(
        begun
            ? "The machine at %s is already %s; its installation continues."
                .formatted(address, name)
            : "The machine at %s becomes %s, with new keys.".formatted(address, name));
    say(
        voterSkipped
            ? "Another voting host is left out, so orders can stop until the new one runs."
            : "The other hosts refuse the former keys, and are not restarted: orders keep passing.");
    if (lost.role().node()
        && after.gateways().values().stream().anyMatch(Gateway::manualTakeover)) {
      say(
          "With takeover: manual, a machine that led may still be trading. Unless another node leads, switch it off at its provider first.");
    }
    if (options.dryRun()) {
      say("Dry run, nothing was changed.");
      return ExitCode.DONE.number();
    }
    options.confirm(root.environment());
    if (recovers) {
      say(recoverInto(root.environment().home()));
    }
    if (!begun) {
      revoke(options.cluster(), text);
    }
    List<String> unreached = new ArrayList<>();
    for (Host host : after.hosts().values()) {
      if (access.connect(after, host).isEmpty()) {
        unreached.add(host.id());
      }
    }
    try {
      int status = new ClusterApplyVerb(root, options, access, named, Optional.of(name)).run();
      say(Aftermath.of(name, lost.role().node(), voterSkipped, unreached));
      return status;
    } catch (Failure stop) {
      // A plain apply would restart the survivors.
      throw new Failure(
          stop.exitCode(),
          stop.reason(),
          stop.sentence()
              .replace("`understudy cluster apply` continues", "The same command continues"));
    }
  }

  private Host lost(ClusterFile cluster) throws IOException {
    access.requireAmong(cluster.hosts().keySet());
    List<String> voters = cluster.voters().stream().map(Host::id).toList();
    if (voters.size() == 1) {
      throw Failure.usage(
          "This cluster has one machine, so no survivor can refuse its keys; see runbooks/procedures/lost-host.md.");
    }
    if (!voters.contains(name) || access.skips(name)) {
      throw Failure.usage(
          "Name a node or witness that is not skipped: " + String.join(", ", voters) + ".");
    }
    if (Files.exists(Path.of(HostManifest.TARGET)) && HostAccess.isThisMachine(cluster, name)) {
      throw Failure.usage("This machine is " + name + ": run the command on another node.");
    }
    return requireNonNull(cluster.hosts().get(name));
  }

  private HostAndPort endpoint() {
    try {
      return ClusterDraft.PUBLIC_HOST.parse(name + "=" + address).endpoint().orElseThrow();
    } catch (Format.Rejected _) {
      throw Failure.usage(
          "Cannot use '%s' (expected: the new machine's public address, like 198.51.100.11, with WireGuard's port if that is not 51820). Name the user for ssh with --ssh %s=USER@ADDRESS."
              .formatted(address, name));
    }
  }

  private ClusterFile checked(String text, HostAndPort endpoint) {
    Path file = options.cluster().file();
    try {
      ClusterFile after = ClusterFileEditor.check(text, file.toString());
      if (!requireNonNull(after.hosts().get(name)).endpoint().equals(Optional.of(endpoint))) {
        throw Failure.usage(
            "Write `endpoint: \"%s\"` for %s into %s, and run this command again."
                .formatted(endpoint, name, file));
      }
      return after;
    } catch (ConfigException e) {
      throw Failure.usage(
          "Nothing was changed, because the file would be invalid: " + ClusterOptions.sentence(e));
    }
  }

  /** Names all missing access at once, and returns the shell of the new machine. */
  private Shell connect(ClusterFile cluster) throws IOException {
    List<String> missing = new ArrayList<>();
    for (Host host : cluster.hosts().values()) {
      try {
        var _ = access.connect(cluster, host);
      } catch (Failure failure) {
        if (failure.exitCode() != ExitCode.UNREACHABLE) {
          throw failure;
        }
        missing.add(failure.sentence().replaceFirst(" No host was changed.*", ""));
      }
    }
    if (!missing.isEmpty()) {
      throw new Failure(
          ExitCode.UNREACHABLE,
          "HOST_UNREACHABLE",
          "No host was changed, because this machine lacks ssh access:\n  %s\nAdd your public key from here to authorized_keys there; Understudy copies no ssh keys. Or name a destination with --ssh HOST=USER@ADDRESS, or leave out a host that is down with --skip HOST."
              .formatted(String.join("\n  ", missing)));
    }
    return access.connect(cluster, requireNonNull(cluster.hosts().get(name))).orElseThrow();
  }

  private boolean hasKey(Shell machine) {
    TunnelKeys keys =
        AuthorityOperation.on(root, options.cluster(), Authority::preview)
            .material()
            .tunnels()
            .getFirst();
    String line = "PrivateKey = " + requireNonNull(keys.hosts().get(name)).privateKey() + "\n";
    return machine
        .run("grep ^PrivateKey /etc/wireguard/" + keys.interfaceName() + ".conf | sha256sum")
        .output()
        .contains(Hashing.sha256().hashString(line, US_ASCII).toString());
  }

  /** Cutting off a leader would be a takeover that a switchover can avoid. */
  private void refuseLeader(ClusterFile cluster) {
    Cluster status;
    try {
      status = new OperatorControl(root, cluster.name()).status();
    } catch (Failure unknown) {
      say("It is not known whether %s still leads: %s".formatted(name, unknown.sentence()));
      return;
    }
    Optional<String> holds = TakeoverRules.obstacleToReplace(cluster, name, status);
    if (holds.isPresent()) {
      throw Failure.usage(holds.get() + " No host was changed.");
    }
    if (!status.getStale()
        && status.getGatewaysList().stream()
            .anyMatch(
                each -> each.getLeader().equals(name) && !each.getDirectives().getLoggedOut())) {
      throw Failure.usage(
          "%s still leads: run `understudy failover` first, or wait for the takeover. No host was changed."
              .formatted(name));
    }
  }

  private void say(String text) {
    root.environment().notes().text(text);
  }
}
