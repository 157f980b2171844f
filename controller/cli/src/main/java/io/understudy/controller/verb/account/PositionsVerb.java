package io.understudy.controller.verb.account;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Holdings;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Shows what IBKR has, whatever the trading programs believe. */
@Command(
    name = "positions",
    description =
        "Show positions, open orders and the day's executions at IBKR, also while the gate is shut.")
public final class PositionsVerb implements Callable<Integer> {
  private final Understudy root;

  public PositionsVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      Holdings holdings = client.holdings(snapshot, root.gatewayOf(snapshot.cluster()).getId());
      root.printer().holdings(holdings);
      return (holdings.getPositionsExtent().hasCount() ? ExitCode.DONE : ExitCode.DEGRADED)
          .number();
    }
  }
}
