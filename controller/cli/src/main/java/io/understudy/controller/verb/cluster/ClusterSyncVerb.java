package io.understudy.controller.verb.cluster;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.controller.apply.Choices;
import io.understudy.controller.apply.ProjectDeploy;
import io.understudy.controller.apply.ProjectSync;
import io.understudy.controller.apply.SyncHost;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Questions;
import io.understudy.controller.verb.SpanConverter;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.cluster.ClusterRemoveVerb.Connector;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Gives the other nodes this machine's compose project. */
@Command(
    name = "sync",
    description = {
      "Give the other nodes this machine's compose project and its images, over your own ssh.",
      "It shows its plan first, keeps what only the other node has changed, and copies no state. Without --deploy, it restarts nothing."
    })
final class ClusterSyncVerb implements Callable<Integer> {
  private final Understudy root;
  private final Connector connector;

  @Mixin private final AuthorityOptions options = new AuthorityOptions();
  @Mixin private final HostAccess access;

  @Option(
      names = "--from",
      paramLabel = "NODE",
      description = "The node that has the right version (default: this machine).")
  private @Nullable String named;

  @Option(
      names = "--deploy",
      description =
          "Also bring this version up on the leader. The exit status is 0 only when it has started, and passes its health checks.")
  private boolean deploy;

  @Option(
      names = "--run",
      paramLabel = "'SERVICE [COMMAND]'",
      description =
          "With --deploy: first run this job, such as a migration, on the leader. Spaces separate its words.")
  private String job = "";

  @Option(
      names = "--take",
      paramLabel = "NAME",
      description = "Replace this file or image, although the other node has changed it.")
  private List<String> taken = new ArrayList<>();

  @Option(
      names = "--keep",
      paramLabel = "NAME",
      description = "Let the other node keep its own version of this file or image.")
  private List<String> kept = new ArrayList<>();

  @Option(
      names = "--wait-timeout",
      paramLabel = "TIME",
      converter = SpanConverter.class,
      description = "How long --deploy waits for the new version to trade (default: 5m).")
  private Duration waitTimeout = Duration.ofMinutes(5);

  ClusterSyncVerb(Understudy root) {
    this.root = root;
    this.access = new HostAccess(root);
    this.connector = access::connect;
  }

  ClusterSyncVerb(Understudy root, Connector connector) {
    this.root = root;
    this.access = new HostAccess(root);
    this.connector = connector;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (!job.isBlank() && !deploy) {
      throw Failure.usage("--run needs --deploy.");
    }
    try (access) {
      ClusterFile cluster = options.cluster().read();
      access.requireAmong(cluster.hosts().keySet());
      Host from = source(cluster);
      SyncHost source =
          SyncHost.installed(cluster, from.id(), connector.connect(cluster, from).orElseThrow());
      List<SyncHost> others = new ArrayList<>();
      for (Host node : cluster.nodes()) {
        if (!node.equals(from)) {
          connector
              .connect(cluster, node)
              .ifPresent(shell -> others.add(SyncHost.installed(cluster, node.id(), shell)));
        }
      }
      if (others.isEmpty() && !deploy) {
        throw Failure.usage("There is no other node to give the project to.");
      }
      OperatorControl control = new OperatorControl(root, cluster.name());
      ProjectSync sync =
          new ProjectSync(cluster, source, others, control, new Choices(taken, kept));
      settleConflicts(sync);
      if (deploy) {
        List<String> words =
            Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().splitToList(job);
        deploy(sync, new ProjectDeploy(sync, control, words), from.id());
      } else {
        sync(sync, from.id());
      }
      return ExitCode.DONE.number();
    } catch (IOException e) {
      throw Failure.usage("A file cannot be used: " + e.getMessage());
    }
  }

  private Host source(ClusterFile cluster) throws IOException {
    for (Host node : cluster.nodes()) {
      boolean meant =
          named == null ? HostAccess.isThisMachine(cluster, node.id()) : named.equals(node.id());
      if (meant && !access.skips(node.id())) {
        return node;
      }
    }
    throw Failure.usage(
        "Name the node that has the right version with --from, and do not skip it: one of %s."
            .formatted(String.join(", ", cluster.nodes().stream().map(Host::id).toList())));
  }

  /** Nobody is asked in a script, and --yes is no answer. */
  private void settleConflicts(ProjectSync sync) {
    Questions questions = new Questions(root.environment());
    if (questions.possible() && !options.yes() && !options.dryRun()) {
      sync.settleConflicts((name, source, target) ->
          questions.answer(
              "Both %s and %s have changed %s. Type the node whose version %2$s shall have"
                  .formatted(source, target, name),
              "",
              node -> {
                if (!node.equals(source) && !node.equals(target)) {
                  throw Failure.usage("Type %s or %s.".formatted(source, target));
                }
                return node.equals(source);
              }));
    }
    sync.requireNoConflict();
  }

  private void sync(ProjectSync sync, String from) throws InterruptedException {
    Environment environment = root.environment();
    ImmutableList.Builder<String> lines = ImmutableList.<String>builder().addAll(sync.plan());
    for (String leader : sync.leaders()) {
      lines.add(
          "%s leads: its services see changed files at once, and get the rest at their next start"
              .formatted(leader));
    }
    ImmutableList<String> plan = lines.build();
    if (!agreed(sync, plan, from)) {
      return;
    }
    sync.carryOut(environment.notes()::println, environment.pause());
    String text =
        plan.isEmpty()
            ? textOf(plan, from)
            : "Done: version %s of the project is copied from %s. Nothing was restarted."
                    .formatted(sync.versionName(), from)
                + (sync.leaders().isEmpty() ? "" : " To bring it up, repeat this with --deploy.");
    report(text, plan, !plan.isEmpty());
  }

  private void deploy(ProjectSync sync, ProjectDeploy deployment, String from)
      throws InterruptedException {
    Environment environment = root.environment();
    ImmutableList<String> plan =
        ImmutableList.<String>builder().addAll(sync.plan()).addAll(deployment.plan()).build();
    if (agreed(sync, plan, from)) {
      report(
          deployment.carryOut(environment.notes()::println, environment.pause(), waitTimeout),
          plan,
          true);
    }
  }

  /** Shows the plan, and asks about it. False for a dry run. */
  private boolean agreed(ProjectSync sync, ImmutableList<String> plan, String from) {
    Environment environment = root.environment();
    sync.notes().forEach(environment.notes()::println);
    if (options.dryRun()) {
      report(textOf(plan, from) + "\nDry run, nothing was changed.", plan, false);
      return false;
    }
    if (!plan.isEmpty()) {
      environment.notes().text(textOf(plan, from));
      List<String> leaders = sync.leaders();
      if (leaders.isEmpty()) {
        options.confirm(environment);
      }
      leaders.forEach(
          leader -> options.confirm(environment, new Plan.TypeName("the leading node", leader)));
    }
    return true;
  }

  private static String textOf(ImmutableList<String> plan, String from) {
    return plan.isEmpty()
        ? "Nothing to copy from %s.".formatted(from)
        : "Plan, with the project of %s:\n  %s".formatted(from, String.join("\n  ", plan));
  }

  private void report(String text, ImmutableList<String> plan, boolean changed) {
    root.printer().fact(text, Fields.of("changed", changed).put("plan", plan));
  }
}
