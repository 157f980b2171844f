package io.understudy.controller.verb.cluster;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.alerts.ChannelTrial;
import io.understudy.bundle.alerts.ChannelTrial.Delivery;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.ExpectedSocket;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.output.FindingList;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.output.Style;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Tries the channels of the node that it runs on. */
@Command(
    name = "test",
    description =
        "Send a test through each channel for alerts, and say which delivery failed. Trading is"
            + " not affected. Run it with sudo on a node.",
    footer =
        "%nExit codes: 0 all were delivered, 1 nothing was tried, 3 a delivery or the monitoring failed.")
final class AlertsTestVerb implements Callable<Integer> {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final Understudy root;

  @Mixin private final HostFileOption hostFile = new HostFileOption();

  AlertsTestVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() throws InterruptedException {
    HostManifest host = hostFile.manifest();
    if (host.sockets().stream()
        .noneMatch(socket -> socket.program().equals(ExpectedSocket.ALERTMANAGER))) {
      throw Failure.usage(
          host.role().node()
              ? "This node has no channel for alerts: name one below `alerts` in cluster.yaml, and run `understudy cluster apply`."
              : "Host " + host.host() + " sends no alerts: run this on a node.");
    }
    if (!"root".equals(System.getProperty("user.name"))) {
      throw Failure.usage("Only root can read the channels' secrets: run this with sudo.");
    }
    try {
      return report(host.host(), new ChannelTrial(host, Path.of("/"), PATIENCE).run());
    } catch (IOException e) {
      throw new Failure(
          ExitCode.DEGRADED,
          "NOT_SENT",
          "No test was sent: %s. Run `sudo understudy cluster doctor`.".formatted(e.getMessage()));
    }
  }

  private int report(String node, ImmutableList<Delivery> deliveries) {
    long failed = deliveries.stream().filter(each -> each.failure().isPresent()).count();
    boolean delivered = failed == 0 && !deliveries.isEmpty();
    if (root.output() == OutputFormat.table) {
      FindingList list = new FindingList(root.environment().page());
      deliveries.forEach(each -> print(list, each));
      list.summary(
          delivered
              ? "Each channel has accepted the test from " + node + ". Check that it has arrived."
              : "%d of %d channels accepted the test from %s."
                  .formatted(deliveries.size() - failed, deliveries.size(), node),
          delivered ? Style.GOOD : Style.BAD);
    } else {
      root.printer()
          .fact(
              "",
              Fields.of("node", node)
                  .put("delivered", delivered)
                  .put("channels", deliveries.stream().map(AlertsTestVerb::data)));
    }
    return (delivered ? ExitCode.DONE : ExitCode.DEGRADED).number();
  }

  private static void print(FindingList list, Delivery delivery) {
    String channel = delivery.channel();
    String remedy =
        channel.startsWith("receiver")
            ? "correct your file, and run sudo understudy secret set alerts-receiver"
            : "check alerts." + channel + " in cluster.yaml, and its secret if it has one";
    delivery
        .failure()
        .ifPresentOrElse(
            why -> list.finding("failed", Style.BAD, "NotDelivered", channel, why, remedy),
            () -> list.healthy(channel, "accepted"));
  }

  private static Fields data(Delivery delivery) {
    return Fields.of("channel", delivery.channel()).put("failure", delivery.failure());
  }
}
