package io.understudy.controller.verb.gateway;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.text.Spans;
import io.understudy.controller.text.Words;
import io.understudy.controller.verb.RequestOptions;
import io.understudy.controller.verb.SpanConverter;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.view.LocalView;
import io.understudy.v1.ViewStart;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Offers the display of a gateway's program to a VNC viewer. */
@Command(
    name = "view",
    description = "Offer the display of IB Gateway to a VNC viewer on this machine.")
final class GatewayViewVerb implements Callable<Integer> {
  private final Understudy root;

  @Parameters(index = "0", paramLabel = "NAME", description = "The gateway.")
  private String name = "";

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "The node that runs the program (default: the leader).")
  private @Nullable String node;

  @Option(
      names = {"-m", "--reason"},
      required = true,
      paramLabel = "TEXT",
      preprocessor = RequestOptions.Verbatim.class,
      description = "Why, for the history.")
  private String reason = "";

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Length.class,
      description = "How long, at most 1h (default: 15m).")
  private Duration length = Duration.ofMinutes(15);

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Where the viewer connects, on 127.0.0.1 (default: any free port).")
  private int port;

  GatewayViewVerb(Understudy root) {
    this.root = root;
  }

  static final class Length extends SpanConverter {
    Length() {
      super("1s", "1h");
    }
  }

  @Override
  public Integer call() {
    if (port < 0 || port > 65_535) {
      throw Failure.usage("--port: " + port + " (expected: 1 to 65535).");
    }
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      String gateway = root.gatewayOf(snapshot.cluster(), name).getId();
      ViewStart.Builder start = ViewStart.newBuilder().setGateway(gateway).setReason(reason);
      start.getLengthBuilder().setSeconds(length.toSeconds());
      try (LocalView view =
          new LocalView(
              port, client.windows(snapshot, gateway, Optional.ofNullable(node)), this::note)) {
        invite(view, view.open(start.build()));
        note("The view has ended: " + view.awaitEnd());
      }
    }
    return ExitCode.DONE.number();
  }

  private void invite(LocalView view, boolean leads) {
    root.printer()
        .fact(
            """
            Connect a VNC viewer, for example `vncviewer 127.0.0.1::%d`. Password: %s
            %sThe view ends after %s, or with Ctrl-C.
            """
                .formatted(
                    view.port(),
                    view.password(),
                    leads ? "" : "That node does not lead, so it takes no input. ",
                    Spans.word(length)),
            Fields.of("port", view.port()).put("password", view.password()).put("leads", leads));
    root.environment().out().flush();
  }

  private void note(String sentence) {
    root.environment().notes().text(Words.visible(sentence) + ".");
  }
}
