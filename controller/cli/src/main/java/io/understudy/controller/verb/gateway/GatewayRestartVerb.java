package io.understudy.controller.verb.gateway;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Words;
import io.understudy.controller.verb.Operation;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Questions;
import io.understudy.controller.verb.RequestOptions;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.RestartProgramRequest;
import io.understudy.v1.RestartProgramResponse;
import io.understudy.v1.Result;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restarts the leader's program, after the leader has said what that will need. */
@Command(
    name = "restart",
    description = "Restart IB Gateway on the leader, without a second factor if its token allows.")
final class GatewayRestartVerb implements Callable<Integer> {
  private final Understudy root;

  @Parameters(index = "0", paramLabel = "NAME", description = "The gateway.")
  private String name = "";

  @Option(
      names = {"-m", "--reason"},
      paramLabel = "TEXT",
      preprocessor = RequestOptions.Verbatim.class,
      description = "Why, for the history.")
  private String reason = "";

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation, even if a whole login follows.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Say what would happen; change nothing.")
  private boolean dryRun;

  GatewayRestartVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      String gateway = root.gatewayOf(snapshot.cluster(), name).getId();
      RestartProgramResponse forecast =
          client.restart(
              snapshot,
              RestartProgramRequest.newBuilder().setGateway(gateway).setDryRun(true).build());
      Result result =
          dryRun
              ? forecast.getResult()
              : client.restart(snapshot, confirmed(gateway, forecast)).getResult();
      root.printer().result(gateway, result);
      return Operation.exitCode(result).number();
    }
  }

  private RestartProgramRequest confirmed(String gateway, RestartProgramResponse forecast) {
    root.environment().notes().text(Words.visible(forecast.getResult().getSentence()));
    Questions questions = new Questions(root.environment());
    if (!questions.possible() && (reason.isBlank() || !yes)) {
      throw Failure.usage(
          "A restart needs a reason and a confirmation, and there is no terminal for a prompt: add"
              + " --reason TEXT and --yes.");
    }
    String why = reason.isBlank() ? questions.reason() : reason;
    if (!yes) {
      questions.confirm(new Plan.YesNo());
    }
    return RestartProgramRequest.newBuilder()
        .setGateway(gateway)
        .setReason(why)
        .setAcceptWholeLogin(forecast.getWholeLogin())
        .build();
  }
}
