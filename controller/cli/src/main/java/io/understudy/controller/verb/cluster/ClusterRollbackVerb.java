package io.understudy.controller.verb.cluster;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.controller.apply.Choices;
import io.understudy.controller.apply.ProjectRollback;
import io.understudy.controller.apply.SyncHost;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.SpanConverter;
import io.understudy.controller.verb.Understudy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Goes back to the former version of the compose project. */
@Command(
    name = "rollback",
    description = {
      "Go back to the former version of your compose project on all nodes, and bring it up.",
      "It needs no build and no registry. The state, secrets and files that were edited since stay as they are."
    })
final class ClusterRollbackVerb implements Callable<Integer> {
  private final Understudy root;

  @Mixin private final AuthorityOptions options = new AuthorityOptions();
  @Mixin private final HostAccess access;

  @Option(
      names = "--take",
      paramLabel = "NAME",
      description = "Go back with this file too, although it was edited since.")
  private List<String> taken = new ArrayList<>();

  @Option(
      names = "--keep",
      paramLabel = "NAME",
      description = "Leave this file as it is, although the last deployment has changed it.")
  private List<String> kept = new ArrayList<>();

  @Option(
      names = "--overrule",
      paramLabel = "CODE",
      description = "Go back even if that changes what your gateway logs in with (GATEWAY_LOGIN).")
  private List<String> overruled = new ArrayList<>();

  @Option(
      names = "--wait-timeout",
      paramLabel = "TIME",
      converter = SpanConverter.class,
      description = "How long it waits for the former version to trade (default: 5m).")
  private Duration waitTimeout = Duration.ofMinutes(5);

  ClusterRollbackVerb(Understudy root) {
    this.root = root;
    this.access = new HostAccess(root);
  }

  @Override
  public Integer call() throws InterruptedException {
    try (access) {
      ClusterFile cluster = options.cluster().read();
      access.requireAmong(cluster.hosts().keySet());
      List<SyncHost> nodes = new ArrayList<>();
      for (Host node : cluster.nodes()) {
        access
            .connect(cluster, node)
            .ifPresent(shell -> nodes.add(SyncHost.installed(cluster, node.id(), shell)));
      }
      if (nodes.isEmpty()) {
        throw Failure.usage("Each node is skipped, so none can go back.");
      }
      goBack(
          new ProjectRollback(
              cluster,
              nodes,
              new OperatorControl(root, cluster.name()),
              new Choices(taken, kept),
              overruled));
      return ExitCode.DONE.number();
    } catch (IOException e) {
      throw Failure.usage("A file cannot be used: " + e.getMessage());
    }
  }

  private void goBack(ProjectRollback rollback) throws InterruptedException {
    Environment environment = root.environment();
    ImmutableList<String> plan = rollback.plan();
    String text =
        "Plan, back to version %s:\n  %s"
            .formatted(rollback.versionName(), String.join("\n  ", plan));
    if (options.dryRun()) {
      text += "\nDry run, nothing was changed.";
    } else {
      environment.notes().text(text);
      options.confirm(environment);
      text = rollback.carryOut(environment.notes()::println, environment.pause(), waitTimeout);
    }
    root.printer().fact(text, Fields.of("changed", !options.dryRun()).put("plan", plan));
  }
}
