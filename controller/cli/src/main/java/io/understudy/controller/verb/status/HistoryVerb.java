package io.understudy.controller.verb.status;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.verb.CountConverter;
import io.understudy.controller.verb.Understudy;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows what happened. */
@Command(
    name = "history",
    description = "Show transitions and operators' commands, with who and why, newest first.")
public final class HistoryVerb implements Callable<Integer> {
  private final Understudy root;

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "COUNT",
      defaultValue = "50",
      converter = CountConverter.class,
      description = "At most this many entries (default: 50).")
  private int limit;

  public HistoryVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      root.printer()
          .history(Histories.newest(client, snapshot, root.gatewaysOf(snapshot.cluster()), limit));
      return ExitCode.DONE.number();
    }
  }
}
