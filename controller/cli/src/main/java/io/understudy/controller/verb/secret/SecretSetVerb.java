package io.understudy.controller.verb.secret;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.render.SecretScript;
import io.understudy.controller.apply.Target;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.cluster.HostAccess;
import io.understudy.controller.verb.cluster.HostFileOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces one secret on this node, and then on the others through ssh. */
@Command(
    name = "set",
    description = {
      "Ask for a secret, or read it from standard input; check it, store it, and hand it to the"
          + " running daemon. No session ends. Run it with sudo on one node; it reaches the others through your ssh, and names those that it cannot reach."
    },
    footer = "%nExit codes: 0 done, 1 nothing was changed, 3 stored, but not yet in use.")
final class SecretSetVerb implements Callable<Integer> {
  private static final int NAMES_MAX = 200;
  private static final String OWN_GATEWAY =
      " Your own gateway holds IBKR's password itself: see docs/install/own-gateway.md#change-the-password.";

  private final Understudy root;

  @Parameters(paramLabel = "NAME", arity = "0..1", description = "Such as live-password.")
  private String name = "";

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      description = "For containers: replace the file in this folder of secrets.")
  private @Nullable Path folder;

  @Mixin private final HostFileOption hostFile = new HostFileOption();
  @Mixin private final HostAccess access;

  SecretSetVerb(Understudy root) {
    this.root = root;
    this.access = new HostAccess(root);
  }

  @Override
  public Integer call() throws InterruptedException {
    Path secrets = folder;
    return secrets == null ? onHost(hostFile.manifest()) : inFolder(secrets);
  }

  private int onHost(HostManifest host) throws InterruptedException {
    requireAmong(
        host.credentials(), "Host " + host.host(), runsOwnGateway(host) ? OWN_GATEWAY : "");
    List<String> left = new ArrayList<>();
    host.nodes().forEach(node -> left.add(node.host()));
    access.requireAmong(ImmutableList.<String>builder().add(host.host()).addAll(left).build());
    ImmutableList<String> command = SecretScript.onHost(name, host.credentials());
    try (access) {
      // First, so that the nodes differ for only a moment.
      Map<String, Target> others = connect(host);
      int status = run(command);
      if (!stored(status)) {
        return status;
      }
      for (Map.Entry<String, Target> other : others.entrySet()) {
        int there =
            new Target(host.host(), host.role(), "", access.local(host.host()))
                .passSecret(
                    name,
                    host.cluster(),
                    other.getValue(),
                    command,
                    line -> root.environment().page().println(other.getKey() + ": " + line));
        left.removeIf(node -> stored(there) && node.equals(other.getKey()));
        status = there == ExitCode.DONE.number() ? status : ExitCode.DEGRADED.number();
      }
      return afterwards(
          status,
          left.isEmpty()
              ? ""
              : "Not stored on %s. Unless done already, run `sudo understudy secret set %s` there too. "
                  .formatted(String.join(" and ", left), name));
    }
  }

  private static boolean runsOwnGateway(HostManifest host) {
    return host.files().stream()
        .anyMatch(file -> file.target().endsWith(OwnGateway.SUFFIX + ".socket"));
  }

  /** A node without ssh access to the others still gets its own secret. */
  private Map<String, Target> connect(HostManifest host) {
    Map<String, Target> others = new LinkedHashMap<>();
    boolean asRoot = "root".equals(System.getProperty("user.name"));
    Optional<String> user = Optional.ofNullable(root.environment().variables().get("SUDO_USER"));
    for (HostManifest.OtherNode node : host.nodes()) {
      String id = node.host();
      try {
        if (asRoot && !access.skips(id)) {
          others.put(
              id, new Target(id, host.role(), "", access.remote(id, address(host, node), user)));
        }
      } catch (Failure | IOException e) {
        root.environment().tell(String.valueOf(e.getMessage()));
      }
    }
    return others;
  }

  /** The one that {@code apply} uses, and which the user's ssh therefore knows. */
  private static String address(HostManifest host, HostManifest.OtherNode node) {
    return host.tunnels().stream()
        .flatMap(tunnel -> tunnel.peers().stream())
        .filter(peer -> peer.host().equals(node.host()) && !peer.endpoint().isEmpty())
        .map(peer -> HostAndPort.fromString(peer.endpoint()).getHost())
        .findFirst()
        .orElse(node.address());
  }

  private static boolean stored(int status) {
    return status == ExitCode.DONE.number() || status == ExitCode.DEGRADED.number();
  }

  private int inFolder(Path secrets) throws InterruptedException {
    try (Stream<Path> files = Files.list(secrets)) {
      requireAmong(
          files
              .filter(Files::isRegularFile)
              .map(file -> file.getFileName().toString())
              .filter(file -> !file.startsWith("."))
              .limit(NAMES_MAX)
              .sorted()
              .collect(toImmutableList()),
          "The folder " + secrets,
          "");
    } catch (IOException _) {
      throw Failure.usage(secrets + " is not a folder that this user can read.");
    }
    return afterwards(
        run(SecretScript.inFolder(secrets.toAbsolutePath(), name)),
        "Do the same on the machine of each other node. ");
  }

  /** The wrong name is not repeated: it may be the secret, typed in the wrong place. */
  private void requireAmong(ImmutableList<String> names, String where, String elsewhere) {
    if (names.isEmpty()) {
      throw Failure.usage(
          where
              + " has no secrets"
              + (elsewhere.isEmpty() ? "; only nodes have them." : "." + elsewhere));
    }
    if (!names.contains(name)) {
      throw Failure.usage(
          where + " has these secrets; name one: " + String.join(", ", names) + "." + elsewhere);
    }
  }

  private static int run(ImmutableList<String> command) throws InterruptedException {
    try {
      return new ProcessBuilder(command).inheritIO().start().waitFor();
    } catch (IOException _) {
      throw Failure.usage("bash cannot be started; run this on a node.");
    }
  }

  private int afterwards(int status, String elsewhere) {
    if (stored(status)) {
      String unlock =
          name.startsWith("alerts-") ? "" : "If logins are locked, run `understudy unlock`.";
      String advice = (elsewhere + unlock).strip();
      if (!advice.isEmpty()) {
        root.environment().page().text(advice);
      }
    }
    return status;
  }
}
