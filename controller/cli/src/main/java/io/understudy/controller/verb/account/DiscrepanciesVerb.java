package io.understudy.controller.verb.account;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.verb.CountConverter;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.Gateway;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows every position that differs; the status shows the first ones. */
@Command(
    name = "discrepancies",
    description = "List all positions that differed when they were last compared.")
public final class DiscrepanciesVerb implements Callable<Integer> {
  private final Understudy root;

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "COUNT",
      converter = CountConverter.class,
      description = "At most this many, up to 1000 (default: all).")
  private int limit = Integer.MAX_VALUE;

  public DiscrepanciesVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      Gateway gateway = root.gatewayOf(snapshot.cluster());
      List<Discrepancy> found = client.discrepancies(snapshot, gateway.getId(), limit);
      root.printer().discrepancies(gateway.getId(), found);
      if (found.isEmpty()) {
        root.environment().tell(none(gateway));
      }
      return ExitCode.DONE.number();
    }
  }

  /** The list is also empty if nothing was compared. */
  private static String none(Gateway gateway) {
    boolean unchecked =
        gateway.getCellsList().stream().anyMatch(cell -> cell.getReconciliation().getUnchecked());
    return unchecked
        ? "The positions of "
            + gateway.getId()
            + " are not checked: `positions.source` names nothing to compare them with."
        : "No position of " + gateway.getId() + " is known to differ.";
  }
}
