package io.understudy.controller.verb.shell;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.Version;
import io.understudy.v1.Cluster;
import io.understudy.v1.Node;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the version of this program and of the nodes. */
@Command(name = "version", description = "Show the versions of this program and of the nodes.")
public final class VersionVerb implements Callable<Integer> {
  private final Understudy root;

  @Option(names = "--client", description = "Show only this program's version; ask no node.")
  private boolean clientOnly;

  public VersionVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    StringBuilder text = new StringBuilder("understudy " + Version.current());
    Fields data = Fields.of("client", Version.current());
    boolean configured = root.contextName().isPresent() || Files.exists(root.contextsFile());
    if (!clientOnly && configured) {
      try (ClusterClient client = root.connect()) {
        Cluster cluster = client.snapshot().cluster();
        Fields nodes = new Fields();
        for (Node node : cluster.getNodesList()) {
          String version = node.getVersion().isEmpty() ? "unknown" : node.getVersion();
          text.append("\n").append("node ").append(node.getId()).append(' ').append(version);
          nodes.put(node.getId(), version);
        }
        data.put("nodes", nodes);
      }
    }
    root.printer().fact(text.toString(), data);
    return ExitCode.DONE.number();
  }
}
