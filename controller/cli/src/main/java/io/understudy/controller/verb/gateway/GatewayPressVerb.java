package io.understudy.controller.verb.gateway;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.text.Fields;
import io.understudy.controller.text.Words;
import io.understudy.controller.verb.RequestOptions;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.PressButtonRequest;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Presses a button in a window of the leader's program. */
@Command(name = "press", description = "Press a button in a window of IB Gateway on the leader.")
final class GatewayPressVerb implements Callable<Integer> {
  private final Understudy root;

  @Parameters(index = "0", paramLabel = "NAME", description = "The gateway.")
  private String name = "";

  @Parameters(
      index = "1",
      paramLabel = "WINDOW",
      description = "As `gateway windows` names it; the name changes with the window's text.")
  private String window = "";

  @Parameters(index = "2", paramLabel = "BUTTON", description = "Its exact caption.")
  private String button = "";

  @Option(
      names = {"-m", "--reason"},
      required = true,
      paramLabel = "TEXT",
      preprocessor = RequestOptions.Verbatim.class,
      description = "Why, for the history.")
  private String reason = "";

  GatewayPressVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      String gateway = root.gatewayOf(snapshot.cluster(), name).getId();
      client
          .windows(snapshot, gateway, Optional.empty())
          .press(
              PressButtonRequest.newBuilder()
                  .setGateway(gateway)
                  .setWindow(window)
                  .setButton(button)
                  .setReason(reason)
                  .build());
    }
    root.printer().fact("Pressed \"" + Words.visible(button) + "\".", Fields.of("pressed", button));
    return ExitCode.DONE.number();
  }
}
