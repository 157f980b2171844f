package io.understudy.controller.verb.cluster;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.render.BundleException;
import io.understudy.bundle.render.BundleWriter;
import io.understudy.controller.apply.Removal;
import io.understudy.controller.apply.RemovalRecord;
import io.understudy.controller.apply.Shell;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Takes the cluster off all hosts, and gives the owner's project back. */
@Command(
    name = "remove",
    description = {
      "Remove the cluster from all hosts, and start your own project again.",
      "It shows its plan first, brings the newest state to this node, deletes no data, and continues when run again."
    })
final class ClusterRemoveVerb implements Callable<Integer> {
  private final Understudy root;
  private final Connector connector;

  @Mixin private final AuthorityOptions options = new AuthorityOptions();
  @Mixin private final HostAccess access;

  @Option(
      names = "--no-start",
      description = "Leave your project stopped; needed if this node cannot start it.")
  private boolean noStart;

  /** Opens root's shell on a host; empty for one that is left out. */
  interface Connector {
    Optional<Shell> connect(ClusterFile cluster, Host host) throws IOException;
  }

  ClusterRemoveVerb(Understudy root) {
    this.root = root;
    this.access = new HostAccess(root);
    this.connector = access::connect;
  }

  ClusterRemoveVerb(Understudy root, Connector connector) {
    this.root = root;
    this.access = new HostAccess(root);
    this.connector = connector;
  }

  @Override
  public Integer call() throws InterruptedException {
    try (access) {
      String text = remove(options.cluster().read(), new RemovalRecord(options.cluster().file()));
      root.printer().fact(text, Fields.of("report", text));
      return ExitCode.DONE.number();
    } catch (IOException | BundleException e) {
      throw Failure.usage("A file cannot be used: " + e.getMessage());
    }
  }

  private String remove(ClusterFile cluster, RemovalRecord record)
      throws IOException, BundleException, InterruptedException {
    access.requireAmong(cluster.hosts().keySet());
    Map<String, Shell> shells = new LinkedHashMap<>();
    Optional<String> local = record.local();
    for (Host node : cluster.nodes()) {
      local = HostAccess.isThisMachine(cluster, node.id()) ? Optional.of(node.id()) : local;
    }
    local.ifPresent(id -> shells.put(id, access.local(id)));
    String home = local.orElse(cluster.nodes().getFirst().id());
    for (Host host : cluster.hosts().values()) {
      if (host.id().equals(home) || !record.removed(host.id())) {
        connector.connect(cluster, host).ifPresent(shell -> shells.put(host.id(), shell));
      }
    }
    if (!shells.containsKey(home)) {
      throw Failure.usage(
          home + " would get the state and the project: run this command on the node that shall.");
    }
    Path bundles = access.scratch().resolve("bundles");
    BundleWriter.write(
        bundles,
        cluster.name(),
        RenderedCluster.preview(root, options.cluster(), bundles).bundles());
    OperatorControl control = new OperatorControl(root, cluster.name());
    Removal removal =
        new Removal(cluster, home, shells, record, control, root.environment().notes()::println);
    if (noStart) {
      removal.startNothing();
    }
    String plan = "Plan, in this order:\n  " + String.join("\n  ", removal.plan(bundles));
    if (options.dryRun()) {
      return plan + "\nDry run, nothing was changed.";
    }
    root.environment().notes().text(plan);
    options.confirm(root.environment());
    removal.settle(control::logOut, root.environment().pause());
    if (local.isPresent()) {
      record.ranOn(local.get());
    }
    return String.join("\n", removal.uninstall());
  }
}
