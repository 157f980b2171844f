package io.understudy.controller.verb.shell;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import io.understudy.v1.Node;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a completion script, or the names that such a script asks for. */
@Command(
    name = "completion",
    description = {
      "Print a completion script. The package installs them; without it, use"
          + " `source <(understudy completion bash)`. Or print the names that it completes."
    })
public final class CompletionVerb implements Callable<Integer> {
  /** Completion must not wait for an unreachable node. */
  private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

  private final Understudy root;

  @Parameters(paramLabel = "WHAT", description = "${COMPLETION-CANDIDATES}.")
  private @Nullable What what;

  @Spec private @Nullable CommandSpec spec;

  public CompletionVerb(Understudy root) {
    this.root = root;
  }

  enum What {
    bash,
    zsh,
    fish,
    gateways,
    nodes,
    contexts
  }

  @Override
  public Integer call() {
    CommandSpec own = spec;
    What wanted = what;
    if (own == null || wanted == null) {
      throw new IllegalStateException("picocli sets the specification and the parameter");
    }
    switch (wanted) {
      case bash -> script(CompletionScripts.bash(own.root().commandLine()));
      case zsh -> script(CompletionScripts.zsh(own.root().commandLine()));
      case fish -> script(CompletionScripts.fish(own.root()));
      case gateways -> names(cluster().getGatewaysList().stream().map(Gateway::getId));
      case nodes -> names(cluster().getNodesList().stream().map(Node::getId));
      case contexts -> names(root.contexts().byName().keySet().stream());
    }
    return ExitCode.DONE.number();
  }

  private void script(String text) {
    root.environment().out().print(text);
  }

  private void names(Stream<String> names) {
    List<String> lines = names.toList();
    lines.forEach(root.environment().page()::println);
  }

  private Cluster cluster() {
    try (ClusterClient client = root.connect(ANSWER_MAX)) {
      return client.snapshot().cluster();
    }
  }
}
