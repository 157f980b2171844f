package io.understudy.controller.verb.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import io.understudy.bundle.authority.Authority;
import io.understudy.bundle.authority.VoterChange;
import io.understudy.bundle.cluster.AlertCredential;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.Operator;
import io.understudy.bundle.foreign.PlaceProposal;
import io.understudy.bundle.render.Bundle;
import io.understudy.bundle.render.BundleException;
import io.understudy.bundle.render.BundleWriter;
import io.understudy.controller.apply.NodeCopies;
import io.understudy.controller.apply.RemovalRecord;
import io.understudy.controller.apply.Rollout;
import io.understudy.controller.apply.Shell;
import io.understudy.controller.apply.Sources;
import io.understudy.controller.apply.Target;
import io.understudy.controller.apply.UnansweredPlaces;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Questions;
import io.understudy.controller.verb.Understudy;
import io.understudy.settings.gateway.Driver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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

  private final Understudy root;

  @Mixin private final AuthorityOptions options;
  @Mixin private final HostAccess access;
  @Mixin private final SupplyOptions named;

  @Option(
      names = "--overrule",
      paramLabel = "CODE",
      split = ",",
      description =
          "Go on even if a switchover leads to an older version of your project (PROJECT_DIFFERS),"
              + " or a place has no answer (UNANSWERED_PLACE).")
  private List<String> overruled = new ArrayList<>();

  /** The host that `cluster replace` has been allowed to replace. */
  private final Optional<String> replaced;

  private final Map<Driver, Path> replacements = new LinkedHashMap<>();

  ClusterApplyVerb(Understudy root) {
    this(root, new AuthorityOptions(), new HostAccess(root), new SupplyOptions(), Optional.empty());
  }

  ClusterApplyVerb(
      Understudy root,
      AuthorityOptions options,
      HostAccess access,
      SupplyOptions named,
      Optional<String> replaced) {
    this.root = root;
    this.options = options;
    this.access = access;
    this.named = named;
    this.replaced = replaced;
  }

  @Override
  public Integer call() throws InterruptedException {
    try (access) {
      return run();
    }
  }

  /** Leaves the connections open. */
  int run() throws InterruptedException {
    refuseWrongOptions(options.cluster().read());
    try {
      return apply(access.scratch()).number();
    } catch (BundleException e) {
      throw Failure.usage(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw Failure.usage("A file cannot be used: " + e.getMessage());
    }
  }

  private void refuseWrongOptions(ClusterFile cluster) {
    access.requireAmong(cluster.hosts().keySet());
    for (Path program : named.programs) {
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

  private ExitCode apply(Path scratch) throws IOException, BundleException, InterruptedException {
    Path kept = options.cluster().file().resolveSibling("bundles");
    Path out = options.dryRun() ? scratch.resolve("bundles") : kept;
    Sources sources = sources(out);
    if (!options.dryRun() && Authority.exists(options.cluster().authority()) && !isKept(sources)) {
      String text = options.cluster().text();
      AuthorityOperation.with(
          root,
          options.cluster(),
          authority -> authority.recordSupplies(text, root.environment().clock().instant()));
    }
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
            environment.noted(),
            environment.clock(),
            environment.pause());
    replaced.ifPresent(rollout::replaces);
    rollout.overrule(overruled);
    NodeCopies copies = new NodeCopies(fileOnNode(cluster));
    List<Target> reached = new ArrayList<>();
    for (Bundle bundle : rendered.bundles()) {
      Host host = bundle.host();
      Optional<Shell> shell = access.connect(cluster, host);
      if (shell.isPresent()) {
        reached.add(new Target(host.id(), host.role(), operatorAt(cluster, host), shell.get()));
        if (host.role().node()) {
          copies.add(host.id(), shell.get());
        }
      } else if (access.skips(host.id())) {
        root.environment()
            .noteOnce(host.id() + ": left out; it keeps its former keys and settings");
      } else if (!options.dryRun()
          && (!host.device()
              || changed.stream().anyMatch(path -> path.startsWith(host.id() + "/")))) {
        environment.noteOnce(
            "%s: not reached by ssh; copy %s there yourself"
                .formatted(host.id(), kept.resolve(host.id())));
      }
    }
    rollout.inspect(reached);
    if (replaced.isEmpty() && answerPlaces(cluster, rollout)) {
      tell("Wrote the answers into %s; checking again.".formatted(options.cluster().file()));
      return apply(scratch);
    }
    finish(rollout, copies, sources, reached.size());
    return rollout.ordersCutOff() == 0 ? ExitCode.DONE : ExitCode.DEGRADED;
  }

  /** Returns whether it has changed the cluster file, for which it has asked the user. */
  private boolean answerPlaces(ClusterFile cluster, Rollout rollout) {
    String before = options.cluster().text();
    String text = before;
    for (Gateway gateway : cluster.gateways().values()) {
      if (gateway.engine().isPresent()) {
        PlaceProposal proposal = rollout.proposal(gateway.engine().orElseThrow());
        // Until all nodes are upgraded, the file must stay fit for a rollback.
        boolean due = rollout.isUpgraded() || (proposal.hasNewPlaces() && !gateway.lacksState());
        PlaceOffer offer = new PlaceOffer(root.environment(), asks() && due);
        text =
            options.dryRun() || overruled.contains(UnansweredPlaces.REASON)
                ? offer.offered(text, gateway.name(), proposal, false)
                : offer.required(text, gateway, proposal);
      }
    }
    if (!text.equals(before)) {
      ClusterOptions.write(options.cluster().file(), text);
    }
    return !text.equals(before);
  }

  /** Whether the cluster's folder has these packages and downloads already. */
  private boolean isKept(Sources sources) throws IOException {
    List<Path> kept = new ArrayList<>();
    for (String folder : List.of("debs", "programs")) {
      kept.addAll(files(options.cluster().file().resolveSibling(folder), ".*\\.(deb|zip|sh)"));
    }
    for (Path file : Iterables.concat(sources.debs(), sources.programs())) {
      boolean found = false;
      for (Path other : kept) {
        found |= Files.mismatch(file, other) < 0;
      }
      if (!found) {
        return false;
      }
    }
    return true;
  }

  /** The cluster file, if its authority lies beside it, and this machine is a node. */
  private Optional<Path> fileOnNode(ClusterFile cluster) throws IOException {
    Path beside = options.cluster().file().resolveSibling("authority");
    for (Host node : cluster.nodes()) {
      if (HostAccess.isThisMachine(cluster, node.id())
          && Files.isDirectory(beside, LinkOption.NOFOLLOW_LINKS)
          && Files.isSameFile(beside, options.cluster().authority())) {
        return Optional.of(options.cluster().file());
      }
    }
    return Optional.empty();
  }

  private void finish(Rollout rollout, NodeCopies copies, Sources sources, int hosts)
      throws IOException, InterruptedException {
    ImmutableList<String> plan =
        ImmutableList.<String>builder()
            .addAll(copies.plan())
            .addAll(rollout.plan(this::agrees))
            .build();
    String match =
        (hosts == 1 ? "the host matches" : "the " + hosts + " hosts match") + " the cluster file.";
    String text =
        plan.isEmpty()
            ? "Nothing to do: " + match
            : "Plan, in this order:\n  " + String.join("\n  ", plan);
    // `cluster replace` has the plan of a dry run confirmed, before it changes any key.
    if (options.dryRun() && replaced.isPresent()) {
      root.environment().notes().text(text);
      return;
    }
    if (options.dryRun()) {
      report(text + "\nDry run, nothing was changed.", plan, false);
      return;
    }
    if (!plan.isEmpty() && replaced.isEmpty()) {
      root.environment().notes().text(text);
      options.confirm(root.environment());
    }
    SetupSupplies supplies =
        new SetupSupplies(
            SetupMachine.local(), new ClusterFolder(options.cluster().file().resolveSibling("")));
    if (sources.debsNamed()) {
      // For the run that continues this one, and for hosts that are added later.
      supplies.keepPackages(sources.debs());
    }
    new RemovalRecord(options.cluster().file()).forget();
    // First, so that no host is ever ahead of the copies. New nodes get theirs afterwards.
    var _ = copies.keep();
    rollout.carryOut(this::secret);
    // Only now: after a failure, the folder still has the way back.
    for (Map.Entry<Driver, Path> download : replacements.entrySet()) {
      supplies.keepProgram(download.getKey(), download.getValue());
    }
    if (copies.keep()) {
      AuthorityOperation.with(root, options.cluster(), Authority::recordBackup);
    }
    if (sources.debsNamed() && !plan.isEmpty()) {
      tell(
          "If this run has upgraded the command line, run it once more: the new version may render other files.");
    }
    String done =
        rollout.ordersCutOff() == 0
            ? "Done: " + match
            : "Done, degraded: %s Orders or cancellations that its switchovers have cut off: %d; see `understudy history`."
                .formatted(match, rollout.ordersCutOff());
    report(plan.isEmpty() ? text : done, plan, !plan.isEmpty());
  }

  /** An offer is declined where no operator can be asked, or none wants to be. */
  private boolean agrees(String question) {
    return asks() && new Questions(root.environment()).agrees(question, "yes");
  }

  private boolean asks() {
    return !options.yes()
        && !options.dryRun()
        && replaced.isEmpty()
        && new Questions(root.environment()).possible();
  }

  private void report(String text, ImmutableList<String> plan, boolean changed) {
    root.printer().fact(text, Fields.of("changed", changed).put("plan", plan));
  }

  private Sources sources(Path bundles) throws IOException {
    Path debs = named.debs;
    Path file = options.cluster().file();
    ImmutableList<Path> packages =
        files(
            debs == null ? file.resolveSibling("debs") : debs,
            "understudy(-node|-runtime)?_.*\\.deb");
    if (debs != null && !SetupSupplies.isComplete(packages)) {
      throw Failure.usage("--debs: %s needs %s.".formatted(debs, SetupSupplies.NEEDED));
    }
    return new Sources(
        bundles,
        packages,
        debs != null,
        named.programs.isEmpty()
            ? files(file.resolveSibling("programs"), ".*\\.(zip|sh)")
            : ImmutableList.copyOf(named.programs),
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

  /** The operator who is taken to be the user: the one of that name, or the host's only one. */
  private static String operatorAt(ClusterFile cluster, Host host) {
    List<String> names = cluster.operatorsAt(host).stream().map(Operator::name).toList();
    String user = System.getProperty("user.name");
    return names.contains(user) ? user : names.size() == 1 ? names.getFirst() : "";
  }

  private String secret(String name) {
    Path folder = named.secrets;
    boolean oneLine =
        !name.endsWith("-keys") && !name.equals(AlertCredential.RECEIVER.credential());
    if (folder == null && oneLine) {
      return access.askSecret(name);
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

  private void tell(String line) {
    root.environment().notes().println(line);
  }
}
