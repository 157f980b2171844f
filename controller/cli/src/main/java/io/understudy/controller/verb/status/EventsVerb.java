package io.understudy.controller.verb.status;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.EventStream;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.output.Printer;
import io.understudy.controller.verb.CountConverter;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Event;
import io.understudy.v1.Gateway;
import io.understudy.v1.HistoryEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows events as lines, and new ones as they come. */
@Command(name = "events", description = "Show the latest events, oldest first, one per line.")
public final class EventsVerb implements Callable<Integer> {
  private static final Duration SILENCE_MAX = Duration.ofSeconds(10);
  private static final int CATCH_UP = 200;

  private final Understudy root;
  private final OutputReader reader;

  @Option(
      names = {"-f", "--follow"},
      description = "Keep showing new events until interrupted.")
  private boolean follow;

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "COUNT",
      defaultValue = "20",
      converter = CountConverter.class,
      description = "At most this many past events (default: 20).")
  private int limit;

  private Timestamp shownUntil = Timestamp.getDefaultInstance();

  public EventsVerb(Understudy root) {
    this.root = root;
    this.reader = new OutputReader(root.environment());
  }

  @Override
  public Integer call() throws InterruptedException {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot first = client.snapshot();
      Printer printer = root.printer(true);
      catchUp(client, first, printer, limit);
      Optional<ClusterSnapshot> followed = follow ? Optional.of(first) : Optional.empty();
      while (followed.isPresent()) {
        followed = follow(client, followed.get(), printer);
        followed.ifPresent(snapshot -> catchUp(client, snapshot, printer, CATCH_UP));
      }
      return ExitCode.DONE.number();
    }
  }

  /** Shows what is new in the history. */
  private void catchUp(ClusterClient client, ClusterSnapshot snapshot, Printer printer, int count) {
    List<Gateway> gateways = root.gatewaysOf(snapshot.cluster());
    Histories.newest(client, snapshot, gateways, count).reversed().stream()
        .filter(entry -> Timestamps.compare(entry.getAt(), shownUntil) > 0)
        .toList()
        .forEach(entry -> show(printer, entry));
  }

  /** Returns the node to follow next; empty when the output is no longer read. */
  private Optional<ClusterSnapshot> follow(
      ClusterClient client, ClusterSnapshot snapshot, Printer printer) throws InterruptedException {
    List<String> wanted = root.gatewaysOf(snapshot.cluster()).stream().map(Gateway::getId).toList();
    try (EventStream events = client.watch(snapshot, "")) {
      while (!reader.gone()) {
        Optional<Event> event = reader.next(events, SILENCE_MAX);
        if (event.isEmpty()) {
          // A lost machine does not even end the stream.
          var _ = client.refresh(snapshot);
        } else if (event.get().hasEntry() && wanted.contains(event.get().getEntry().getGateway())) {
          show(printer, event.get().getEntry());
        }
      }
      return Optional.empty();
    } catch (Failure lost) {
      root.environment().tell(lost.sentence());
      return reader.search(client, _ -> {});
    }
  }

  private void show(Printer printer, HistoryEntry entry) {
    printer.event(entry);
    if (Timestamps.compare(entry.getAt(), shownUntil) > 0) {
      shownUntil = entry.getAt();
    }
  }
}
