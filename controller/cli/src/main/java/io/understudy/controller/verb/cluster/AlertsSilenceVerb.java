package io.understudy.controller.verb.cluster;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.verb.RequestOptions;
import io.understudy.controller.verb.SpanConverter;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.SilenceAlertRequest;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Silences one alert in the Alertmanagers of all nodes. */
@Command(
    name = "silence",
    description =
        "Send no message of one alert for a time. If it fires, that holds only for what fires now:"
            + " not for another node or gateway, or a graver form. Otherwise it holds for its"
            + " mildest form. Alerts that follow from it are still sent. This replaces its earlier"
            + " silence. With --gateway, it is still sent for other gateways.",
    footer = AlertsVerb.SILENCE_EXIT_CODES)
final class AlertsSilenceVerb implements Callable<Integer> {
  private final Understudy root;

  @Parameters(paramLabel = "ALERT", description = "Its name in the message, such as NodeDown.")
  private String alert = "";

  @Option(
      names = "--for",
      required = true,
      paramLabel = "TIME",
      converter = Length.class,
      description = "How long: 30m, 12h, 3d or 2w; at most 90d.")
  private Duration lasts = Duration.ZERO;

  @Option(
      names = {"-m", "--reason"},
      paramLabel = "TEXT",
      preprocessor = RequestOptions.Verbatim.class,
      description = "Why; `status` shows it.")
  private String reason = "";

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Only if it concerns this node, such as one that you are about to stop.")
  private String node = "";

  AlertsSilenceVerb(Understudy root) {
    this.root = root;
  }

  static final class Length extends SpanConverter {
    Length() {
      super("1m", "90d");
    }
  }

  @Override
  public Integer call() {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      SilenceAlertRequest request =
          SilenceAlertRequest.newBuilder()
              .setAlert(alert)
              .setGateway(root.gatewayName().orElse(""))
              .setLasts(com.google.protobuf.Duration.newBuilder().setSeconds(lasts.toSeconds()))
              .setReason(reason)
              .setNode(node)
              .build();
      return AlertsVerb.report(root, client.silence(snapshot, request));
    }
  }
}
