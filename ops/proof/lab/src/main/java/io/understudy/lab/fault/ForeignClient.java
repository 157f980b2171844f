package io.understudy.lab.fault;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.Waiting;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A trading program with the client library {@code @stoqey/ib}, which others made for the real IB
 * Gateway. It knows the relays of both nodes, and nothing of Understudy.
 */
public record ForeignClient(LabProcess process) {
  private static final String LIBRARY = "@stoqey/ib";
  private static final String VERSION = "1.6.10";
  private static final String CLIENTS = "target/clients";
  private static final String SCRIPT = "foreign-client.js";

  /** Says how to install the library if it is missing. */
  public static void checkInstalled(Path root) {
    if (!Files.isDirectory(root.resolve(CLIENTS).resolve("node_modules").resolve(LIBRARY))) {
      throw new LabException(
          "The client %s is missing; install Node.js, then: npm install --prefix %s %s@%s"
              .formatted(LIBRARY, root.resolve(CLIENTS), LIBRARY, VERSION));
    }
  }

  /** The command that runs a script among the resources of a class, with the library at hand. */
  public static ImmutableList<String> node(Path root, Class<?> owner, String script) {
    Path modules = root.resolve(CLIENTS).resolve("node_modules");
    return ImmutableList.of(
        "env", "NODE_PATH=" + modules, "node", script(owner, script).toString());
  }

  static ForeignClient start(LabCluster cluster, Path root) {
    checkInstalled(root);
    ImmutableList<String> command =
        ImmutableList.<String>builder()
            .addAll(node(root, ForeignClient.class, SCRIPT))
            .addAll(cluster.nodes().stream().map(node -> node.endpoints().relayAddress()).toList())
            .build();
    return new ForeignClient(
        cluster
            .processes()
            .start(
                "the foreign client", command, cluster.directory().resolve("foreign-client.log")));
  }

  /** It has bought and sold through that node. */
  void awaitTrade(LabNode node) {
    String expected = "traded through " + node.endpoints().relayAddress() + "\n";
    if (!Waiting.until(Waiting.PATIENCE, () -> process.said(expected))) {
      throw new LabException(
          "The foreign client has not traded through " + node.id() + process.last());
    }
  }

  private static Path script(Class<?> owner, String name) {
    URL script = owner.getResource(name);
    if (script == null) {
      throw new LabException("The script " + name + " is not built; run ops/lab");
    }
    try {
      return Path.of(script.toURI());
    } catch (URISyntaxException e) {
      throw new LabException("Cannot find " + script, e);
    }
  }
}
