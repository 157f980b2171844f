package io.understudy.controller.verb.status;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.output.VerdictLines;
import io.understudy.controller.verb.SpanConverter;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cluster;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the cluster, once or until interrupted. */
@Command(
    name = "status",
    description = "Show every gateway on every node, and why it is in that state.",
    footer = {
      "%nExit codes: 0 every gateway is served, 3 degraded, 5 no node answers.",
      "`understudy help words` explains the words of the table."
    })
public final class StatusVerb implements Callable<Integer> {
  private final Understudy root;

  @Option(
      names = "--watch",
      arity = "0..1",
      fallbackValue = "2s",
      paramLabel = "TIME",
      converter = SpanConverter.class,
      description = "Show it again at each change, and at least this often (default: 2s).")
  private @Nullable Duration watch;

  public StatusVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() throws InterruptedException {
    Duration interval = watch;
    if (interval == null) {
      return show();
    }
    try (ClusterClient client = root.connect()) {
      return new StatusWatch(root, client, interval).run();
    }
  }

  /** Shows it once. */
  public int show() {
    try (ClusterClient client = root.connect()) {
      Cluster cluster = root.selected(client.snapshot().cluster());
      root.printer().status(cluster);
      ExitCode code = VerdictLines.degraded(cluster) ? ExitCode.DEGRADED : ExitCode.DONE;
      return code.number();
    }
  }
}
