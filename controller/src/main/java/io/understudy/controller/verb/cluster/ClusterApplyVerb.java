package io.understudy.controller.verb.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.net.HostAndPort;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.understudy.bundle.authority.VoterChange;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.Operator;
import io.understudy.bundle.render.Bundle;
import io.understudy.bundle.render.BundleException;
import io.understudy.bundle.render.BundleWriter;
import io.understudy.controller.apply.Rollout;
import io.understudy.controller.apply.Shell;
import io.understudy.controller.apply.Sources;
import io.understudy.controller.apply.SshShell;
import io.understudy.controller.apply.Target;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Questions;
import io.understudy.controller.verb.Understudy;
import io.understudy.settings.gateway.Driver;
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

/** Brings all hosts to the state of the cluster file. */
@Command(
    name = "apply",
    description = {
      "Bring all hosts to the state of the cluster file, over your own ssh.",
      "It shows its plan first, changes the leader last, and continues when run again."
    })
final class ClusterApplyVerb implements Callable<Integer> {
  private static final int SECRET_MAX = 1 << 16;
  private static final ImmutableList<String> PACKAGES =
      ImmutableList.of("understudy", "understudy-node", "understudy-runtime");

  private final Understudy root;

  @Mixin private final AuthorityOptions options = new AuthorityOptions();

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
      names = "--debs",
      paramLabel = "DIR",
      description = "New packages; they also replace those in debs, beside the file.")
  private @Nullable Path debs;

  @Option(
      names = "--program",
      paramLabel = "FILE",
      description =
          "IBKR's download, which replaces the program on all nodes. Without it, a new node gets the one in programs, beside the file.")
  private List<Path> programs = new ArrayList<>();

  @Option(
      names = "--secrets",
      paramLabel = "DIR",
      description = "A folder with the secrets that no host has yet; otherwise they are asked for.")
  private @Nullable Path secrets;

  @Option(
      names = "--ask-each-host",
      description = "Ask for each host's sudo password, so that no host receives another's.")
  private boolean askEachHost;

  private final Map<Driver, Path> replacements = new LinkedHashMap<>();
  private Optional<String> sudoPassword = Optional.empty();
  private String askedFirst = "";

  ClusterApplyVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() throws InterruptedException {
    refuseWrongOptions(options.cluster().read());
    List<Shell> shells = new ArrayList<>();
    try {
      // The path of a socket has to be short, which that of the user's temporary folder may not be.
      Path scratch = Files.createTempDirectory(Path.of("/tmp"), "understudy-");
      try (var _ = root.environment().interrupts().onInterrupt(() -> remove(scratch))) {
        apply(scratch, shells);
      } finally {
        shells.forEach(Shell::close);
        remove(scratch);
      }
    } catch (BundleException e) {
      throw Failure.usage(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw Failure.usage("A file cannot be used: " + e.getMessage());
    }
    return ExitCode.DONE.number();
  }

  private void remove(Path scratch) {
    try {
      MoreFiles.deleteRecursively(scratch, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      root.environment().tell(scratch + " could not be removed: remove it yourself.");
    }
  }

  private void refuseWrongOptions(ClusterFile cluster) {
    for (String host : Stream.concat(destinations.keySet().stream(), skipped.stream()).toList()) {
      if (!cluster.hosts().containsKey(host)) {
        throw Failure.usage(
            "The cluster has no host %s; it has %s."
                .formatted(host, String.join(", ", cluster.hosts().keySet())));
      }
    }
    for (Path program : programs) {
      if (!Files.isRegularFile(program)) {
        throw Failure.usage("--program: there is no file " + program + ".");
      }
      Driver driver = SetupSupplies.driverOf(program);
      if (cluster.gateways().values().stream().noneMatch(gateway -> gateway.driver() == driver)
          || replacements.put(driver, program) != null) {
        throw Failure.usage(
            "--program: %s is for no gateway of this cluster, or is a second download of one program."
                .formatted(program));
      }
    }
  }

  private void apply(Path scratch, List<Shell> shells)
      throws IOException, BundleException, InterruptedException {
    Path kept = options.cluster().file().resolveSibling("bundles");
    Path out = options.dryRun() ? scratch.resolve("bundles") : kept;
    Sources sources = sources(out);
    RenderedCluster rendered =
        options.dryRun()
            ? RenderedCluster.preview(root, options.cluster(), kept)
            : RenderedCluster.of(root, options.cluster(), kept, VoterChange.REFUSED);
    if (rendered.refusal().isPresent()) {
      throw Failure.usage(rendered.refusal().get());
    }
    ClusterFile cluster = rendered.cluster();
    ImmutableList<String> changed = BundleWriter.write(out, cluster.name(), rendered.bundles());
    BundleWriter.writeTogether(out, cluster, rendered.bundles());
    if (rendered.authorityIsNew()) {
      tell(
          "Created the keys of the cluster in %s: back that folder up."
              .formatted(options.cluster().authority()));
    }
    Environment environment = root.environment();
    Rollout rollout =
        new Rollout(
            cluster,
            sources,
            new OperatorControl(root, cluster.name()),
            this::tell,
            environment.clock(),
            environment.pause());
    for (Bundle bundle : rendered.bundles()) {
      Host host = bundle.host();
      Optional<Shell> shell = connect(cluster, host, scratch.resolve("s" + shells.size()));
      if (shell.isPresent()) {
        shells.add(shell.get());
        rollout.inspect(new Target(host.id(), host.role(), operatorAt(cluster, host), shell.get()));
      } else if (skipped.contains(host.id())) {
        tell(host.id() + ": left out; it keeps its former keys and settings");
      } else if (!options.dryRun()
          && (!host.device()
              || changed.stream().anyMatch(path -> path.startsWith(host.id() + "/")))) {
        tell(
            "%s: not reached by ssh; copy %s there yourself"
                .formatted(host.id(), kept.resolve(host.id())));
      }
    }
    finish(rollout, sources, shells.size());
  }

  private void finish(Rollout rollout, Sources sources, int hosts)
      throws IOException, InterruptedException {
    ImmutableList<String> plan = rollout.plan();
    String match =
        (hosts == 1 ? "the host matches" : "the " + hosts + " hosts match") + " the cluster file.";
    String text =
        plan.isEmpty()
            ? "Nothing to do: " + match
            : "Plan, in this order:\n  " + String.join("\n  ", plan);
    if (options.dryRun()) {
      report(text + "\nDry run, nothing was changed.", plan, false);
      return;
    }
    if (!plan.isEmpty()) {
      confirm(text);
    }
    SetupSupplies supplies =
        new SetupSupplies(
            SetupMachine.local(), new ClusterFolder(options.cluster().file().resolveSibling("")));
    if (sources.debsNamed()) {
      // For the run that continues this one, and for hosts that are added later.
      supplies.keepPackages(sources.debs());
    }
    rollout.carryOut(this::secret);
    // Only now: after a failure, the folder still has the way back.
    for (Map.Entry<Driver, Path> named : replacements.entrySet()) {
      supplies.keepProgram(named.getKey(), named.getValue());
    }
    if (sources.debsNamed() && !plan.isEmpty()) {
      tell(
          "If this run has upgraded the command line, run it once more: the new version may render other files.");
    }
    report(plan.isEmpty() ? text : "Done: " + match, plan, !plan.isEmpty());
  }

  private void confirm(String text) {
    root.environment().notes().text(text);
    if (!options.yes()) {
      Questions questions = new Questions(root.environment());
      if (!questions.possible()) {
        throw Failure.usage(
            "This must be confirmed, and there is no terminal for a prompt: add --yes.");
      }
      questions.confirm(new Plan.YesNo());
    }
  }

  private void report(String text, ImmutableList<String> plan, boolean changed) {
    ListValue.Builder steps = ListValue.newBuilder();
    plan.forEach(step -> steps.addValues(Value.newBuilder().setStringValue(step)));
    root.printer()
        .fact(
            text,
            Struct.newBuilder()
                .putFields("changed", Value.newBuilder().setBoolValue(changed).build())
                .putFields("plan", Value.newBuilder().setListValue(steps).build())
                .build());
  }

  private Sources sources(Path bundles) throws IOException {
    Path named = debs;
    Path file = options.cluster().file();
    ImmutableList<Path> packages =
        files(
            named == null ? file.resolveSibling("debs") : named,
            "understudy(-node|-runtime)?_.*\\.deb");
    if (named != null
        && !PACKAGES.equals(
            packages.stream()
                .map(deb -> String.valueOf(deb.getFileName()).replaceFirst("_.*", ""))
                .sorted()
                .toList())) {
      throw Failure.usage(
          "--debs: %s needs exactly one .deb file each of %s."
              .formatted(named, String.join(", ", PACKAGES)));
    }
    return new Sources(
        bundles,
        packages,
        named != null,
        programs.isEmpty()
            ? files(file.resolveSibling("programs"), ".*\\.(zip|sh)")
            : ImmutableList.copyOf(programs),
        ImmutableSet.copyOf(replacements.keySet()));
  }

  private static ImmutableList<Path> files(Path folder, String names) throws IOException {
    if (!Files.isDirectory(folder)) {
      return ImmutableList.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).matches(names))
          .sorted()
          .collect(ImmutableList.toImmutableList());
    }
  }

  /** Empty for a device, and for an operator's or a trading host without any known destination. */
  private Optional<Shell> connect(ClusterFile cluster, Host host, Path socket) throws IOException {
    String id = host.id();
    if (host.device() || skipped.contains(id)) {
      return Optional.empty();
    }
    if (!destinations.containsKey(id) && isThisMachine(cluster, id)) {
      tell(id + ": checking this machine");
      return Optional.of(SshShell.local(id, attempt -> password(id, attempt)));
    }
    return Optional.ofNullable(destinations.get(id))
        .or(() -> host.endpoint().map(HostAndPort::getHost))
        .or(() -> host.role().votes() ? Optional.of(id) : Optional.empty())
        .map(destination -> {
          tell(id + ": checking with ssh " + destination);
          return SshShell.remote(id, destination, socket, attempt -> password(id, attempt));
        });
  }

  private static boolean isThisMachine(ClusterFile cluster, String id) throws IOException {
    Path installed = Path.of("/etc/understudy/host.json");
    if (Files.isReadable(installed)) {
      List<String> lines = Files.readAllLines(installed);
      return Stream.of("  \"host\" : \"" + id + "\"", "  \"cluster\" : \"" + cluster.name() + "\"")
          .allMatch(wanted -> lines.stream().anyMatch(line -> line.startsWith(wanted)));
    }
    Path name = Path.of("/proc/sys/kernel/hostname");
    return Files.isReadable(name) && (Files.readString(name).strip() + ".").startsWith(id + ".");
  }

  /** The operator who is taken to be the user: the one of that name, or the host's only one. */
  private static String operatorAt(ClusterFile cluster, Host host) {
    List<String> names = cluster.operatorsAt(host).stream().map(Operator::name).toList();
    String user = System.getProperty("user.name");
    return names.contains(user) ? user : names.size() == 1 ? names.getFirst() : "";
  }

  /** Asks once, and again for a host that refuses that password. */
  private String password(String host, int attempt) {
    if (attempt == 1 && sudoPassword.isPresent()) {
      return sudoPassword.get();
    }
    boolean shared = !askEachHost && sudoPassword.isEmpty();
    String password =
        hidden(
            "%sPassword for sudo on %s%s: "
                .formatted(
                    attempt > 1 ? "That did not work. " : "",
                    host,
                    shared ? " (also tried on the other hosts)" : ""),
            "sudo on %s wants a password, and there is no terminal for a prompt: connect as root with --ssh, or allow sudo without one."
                .formatted(host));
    if (shared || host.equals(askedFirst)) {
      askedFirst = host;
      sudoPassword = Optional.of(password);
    }
    return password;
  }

  private String secret(String name) {
    Path folder = secrets;
    if (folder == null && !name.endsWith("-keys")) {
      return hidden(
          name + ": ", "No host has the secret " + name + ": name its folder with --secrets.");
    }
    if (folder == null) {
      throw Failure.usage("No host has the secret " + name + ": name its folder with --secrets.");
    }
    Path file = folder.resolve(name);
    try {
      if (Files.size(file) > SECRET_MAX) {
        throw Failure.usage(file + " is too large for a secret. No host was changed.");
      }
      return Files.readString(file);
    } catch (IOException e) {
      throw Failure.usage(
          "The secret " + file + " is missing or cannot be read. No host was changed.");
    }
  }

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

  private void tell(String line) {
    root.environment().notes().println(line);
  }
}
