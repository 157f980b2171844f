package io.understudy.controller.verb.gateway;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.verb.Understudy;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the open windows of a gateway's program. */
@Command(
    name = "windows",
    description = "List the open windows of IB Gateway, with their text and buttons.")
final class GatewayWindowsVerb implements Callable<Integer> {
  private final Understudy root;

  @Parameters(index = "0", paramLabel = "NAME", description = "The gateway.")
  private String name = "";

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "The node that runs the program (default: the leader).")
  private @Nullable String node;

  GatewayWindowsVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      String gateway = root.gatewayOf(snapshot.cluster(), name).getId();
      root.printer()
          .windows(client.windows(snapshot, gateway, Optional.ofNullable(node)).list(gateway));
    }
    return ExitCode.DONE.number();
  }
}
