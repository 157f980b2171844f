package io.understudy.controller.verb.status;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.TimeReader;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.ListInterruptionsRequest;
import java.time.DateTimeException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows for how long orders could not pass, and why. */
@Command(
    name = "interruptions",
    description =
        "Show when orders could not pass and why, with the share of the time in which they could.")
public final class InterruptionsVerb implements Callable<Integer> {
  private final Understudy root;

  @Option(
      names = "--since",
      paramLabel = "WHEN",
      description =
          "The period's beginning: 2w, 60d, 12h or 30m ago; 09:30 (the last such time); today, yesterday or 2027-01-04, at 00:00 unless a time follows, as in 2027-01-04T09:00. Times are in this machine's time zone, unless they have an offset (default: 7d).")
  private String since = "7d";

  @Option(names = "--until", paramLabel = "WHEN", description = "Its end (default: now).")
  private @Nullable String until;

  @Option(
      names = "--all",
      description = "List routine resets and restarts too, and everything in the order of time.")
  private boolean all;

  public InterruptionsVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    ListInterruptionsRequest.Builder request =
        ListInterruptionsRequest.newBuilder().setSince(time("--since", since));
    if (until != null) {
      request.setUntil(time("--until", until));
      if (Timestamps.compare(request.getSince(), request.getUntil()) >= 0) {
        throw Failure.usage(
            "--since %s is not before --until %s: give an earlier --since."
                .formatted(since, until));
      }
    }
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      if (root.gatewayName().isPresent()) {
        request.setGateway(root.gatewayOf(snapshot.cluster()).getId());
      }
      root.printer().interruptions(client.interruptions(snapshot, request.build()), all);
      return ExitCode.DONE.number();
    }
  }

  private Timestamp time(String option, String text) {
    try {
      return Timestamps.fromMillis(TimeReader.of(root.environment()).past(text).toEpochMilli());
    } catch (DateTimeException | ArithmeticException | IllegalArgumentException _) {
      throw Failure.usage(
          "%s %s is not a time: write 60d, 2w, 1h30m, 30m, 09:30, today, yesterday, 2027-01-04 or 2027-01-04T09:00."
              .formatted(option, text));
    }
  }
}
