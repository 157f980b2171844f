package io.understudy.controller.verb.cluster;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.UnsilenceAlertRequest;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Ends the silences of one alert in the Alertmanagers of all nodes. */
@Command(
    name = "unsilence",
    description =
        "End the silences of one alert early. With --gateway, only the one for that gateway ends.",
    footer = AlertsVerb.SILENCE_EXIT_CODES)
final class AlertsUnsilenceVerb implements Callable<Integer> {
  private final Understudy root;

  @Parameters(paramLabel = "ALERT", description = "Its name, as `status` shows it.")
  private String alert = "";

  AlertsUnsilenceVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    try (ClusterClient client = root.connect()) {
      UnsilenceAlertRequest request =
          UnsilenceAlertRequest.newBuilder()
              .setAlert(alert)
              .setGateway(root.gatewayName().orElse(""))
              .build();
      return AlertsVerb.report(root, client.unsilence(client.snapshot(), request));
    }
  }
}
