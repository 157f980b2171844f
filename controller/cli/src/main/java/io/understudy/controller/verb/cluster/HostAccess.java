package io.understudy.controller.verb.cluster;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.net.HostAndPort;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.ManifestJson;
import io.understudy.controller.apply.Shell;
import io.understudy.controller.apply.SshShell;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Understudy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Root's shells on the hosts for one command, and the options that say how to reach them. */
public final class HostAccess implements AutoCloseable {
  private static final int ENTRIES_MAX = 3;
  private final Understudy root;
  private final Map<String, Shell> shells = new LinkedHashMap<>();
  private final List<Runnable> cleanUp = new ArrayList<>();
  private @Nullable Path scratch;

  @Option(
      names = "--ssh",
      paramLabel = "HOST=DESTINATION",
      description =
          "How ssh reaches a host (default: the address of its endpoint); may be repeated.")
  private Map<String, String> destinations = new LinkedHashMap<>();

  @Option(
      names = "--skip",
      paramLabel = "HOST",
      description = "Leave out a host, for example one that is down; may be repeated.")
  private List<String> skipped = new ArrayList<>();

  @Option(
      names = "--ask-each-host",
      description = "Ask for each node's sudo password too, so that no node receives another's.")
  private boolean askEachHost;

  private Optional<String> sudoPassword = Optional.empty();
  private String askedFirst = "";

  public HostAccess(Understudy root) {
    this.root = root;
  }

  /** Refuses options that name other hosts than these. */
  public void requireAmong(Collection<String> hosts) {
    for (String host : Stream.concat(destinations.keySet().stream(), skipped.stream()).toList()) {
      if (!hosts.contains(host)) {
        throw Failure.usage(
            "The cluster has no host %s; it has %s.".formatted(host, String.join(", ", hosts)));
      }
    }
  }

  public boolean skips(String host) {
    return skipped.contains(host);
  }

  /** A private folder, which is removed at the end. */
  Path scratch() throws IOException {
    if (scratch == null) {
      scratch = temporaryFolder();
    }
    return scratch;
  }

  private Path temporaryFolder() throws IOException {
    // The path of a socket has to be short, which that of the user's temporary folder may not be.
    Path folder = Files.createTempDirectory(Path.of("/tmp"), "understudy-");
    cleanUp.add(root.environment().interrupts().onInterrupt(() -> remove(folder))::close);
    cleanUp.add(() -> remove(folder));
    return folder;
  }

  /** Empty for a device, and for an operator's or a trading host without any known destination. */
  Optional<Shell> connect(ClusterFile cluster, Host host) throws IOException {
    String id = host.id();
    if (shells.containsKey(id) || host.device() || skips(id)) {
      return Optional.ofNullable(shells.get(id));
    }
    Function<Integer, String> passwords =
        attempt -> host.role().node() ? nodePassword(id, attempt) : askPassword(id, attempt, "");
    if (!destinations.containsKey(id) && isThisMachine(cluster, id)) {
      tell(id + ": checking this machine");
      return Optional.of(local(id, passwords));
    }
    Optional<String> address = host.endpoint().map(HostAndPort::getHost);
    return address.isPresent() || host.role().votes() || destinations.containsKey(id)
        ? Optional.of(remote(id, address.orElse(id), Optional.empty(), passwords))
        : Optional.empty();
  }

  /** The shell of this machine, which is that node. */
  public Shell local(String id) {
    return local(id, attempt -> nodePassword(id, attempt));
  }

  private Shell local(String id, Function<Integer, String> passwords) {
    return shells.computeIfAbsent(id, _ -> SshShell.local(id, passwords));
  }

  /**
   * The shell of another node.
   *
   * @param address where ssh connects unless an option says otherwise
   * @param user whose ssh to use instead of root's
   */
  public Shell remote(String id, String address, Optional<String> user) throws IOException {
    return remote(id, address, user, attempt -> nodePassword(id, attempt));
  }

  private Shell remote(
      String id, String address, Optional<String> user, Function<Integer, String> passwords)
      throws IOException {
    String destination = destinations.getOrDefault(id, address);
    tell(id + ": checking with ssh " + destination);
    Path folder = temporaryFolder();
    if (user.isPresent()) {
      Files.setOwner(
          folder,
          folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user.get()));
    }
    Shell shell =
        SshShell.remote(
            id,
            destination,
            new SshShell.Client(user, folder.resolve("s"), scratch().resolve(id + ".log")),
            passwords);
    shells.put(id, shell);
    return shell;
  }

  static boolean isThisMachine(ClusterFile cluster, String id) throws IOException {
    Path installed = Path.of(HostManifest.TARGET);
    if (Files.isReadable(installed)) {
      return ManifestJson.describes(Files.readString(installed), cluster.name(), id);
    }
    Path name = Path.of("/proc/sys/kernel/hostname");
    return Files.isReadable(name) && (Files.readString(name).strip() + ".").startsWith(id + ".");
  }

  /**
   * Asks once, and again for a node that refuses it. Only nodes share a password, because they
   * share all other secrets too.
   */
  private String nodePassword(String host, int attempt) {
    if (attempt == 1 && sudoPassword.isPresent()) {
      return sudoPassword.get();
    }
    boolean shared = !askEachHost && sudoPassword.isEmpty();
    String password = askPassword(host, attempt, shared ? " (also tried on the other nodes)" : "");
    if (shared || host.equals(askedFirst)) {
      askedFirst = host;
      sudoPassword = Optional.of(password);
    }
    return password;
  }

  private String askPassword(String host, int attempt, String note) {
    return hidden(
        "%sPassword for sudo on %s%s: "
            .formatted(attempt > 1 ? "That did not work. " : "", host, note),
        "sudo on %s wants a password, and there is no terminal for a prompt: connect as root with --ssh, or allow sudo without one."
            .formatted(host));
  }

  /** Asks for a secret that no host has. A password is typed, not pasted, so it is asked twice. */
  String askSecret(String name) {
    String withoutTerminal = "No host has the secret " + name + ": name its folder with --secrets.";
    for (int tries = 0; tries < ENTRIES_MAX; tries++) {
      String note = tries > 0 ? "The two entries differ. " : "";
      String secret = hidden(note + name + ": ", withoutTerminal);
      if (!name.endsWith("-password")
          || hidden(name + ", once more: ", withoutTerminal).equals(secret)) {
        return secret;
      }
    }
    throw Failure.aborted("The two entries of " + name + " differ. No host was changed.");
  }

  /** Asks without showing the answer. */
  private String hidden(String question, String withoutTerminal) {
    Environment environment = root.environment();
    if (!environment.terminal().canAsk()) {
      throw Failure.usage(withoutTerminal);
    }
    environment.err().print(question);
    environment.err().flush();
    String answer =
        environment
            .terminal()
            .readSecret()
            .filter(text -> !text.isEmpty())
            .orElseThrow(() -> Failure.aborted("No host was changed."));
    environment.err().println();
    return answer;
  }

  @Override
  public void close() {
    shells.values().forEach(Shell::close);
    shells.clear();
    cleanUp.forEach(Runnable::run);
    cleanUp.clear();
  }

  private void remove(Path folder) {
    try {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      root.environment().tell(folder + " could not be removed: remove it yourself.");
    }
  }

  private void tell(String line) {
    root.environment().notes().println(line);
  }
}
