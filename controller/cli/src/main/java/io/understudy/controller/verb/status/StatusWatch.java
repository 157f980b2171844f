package io.understudy.controller.verb.status;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.EventStream;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.output.TablePrinter;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cluster;
import io.understudy.v1.Event;
import io.understudy.v1.HistoryEntry;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Shows the cluster at each change and at least once an interval, on a screen always in the same
 * place. A node that goes away is replaced by another one; only the user ends it.
 */
final class StatusWatch {
  private static final int EVENTS_SHOWN = 5;
  private static final String HOME = "\u001b[H";
  private static final String ERASE_LINE_END = "\u001b[K";
  private static final String ERASE_BELOW = "\u001b[J";

  private final Understudy root;
  private final ClusterClient client;
  private final Duration interval;
  private final OutputReader reader;
  private final boolean screen;
  private final Deque<HistoryEntry> recent = new ArrayDeque<>();

  StatusWatch(Understudy root, ClusterClient client, Duration interval) {
    this.root = root;
    this.client = client;
    this.interval = interval;
    this.reader = new OutputReader(root.environment());
    this.screen = root.output() == OutputFormat.table && root.outIsScreen();
  }

  int run() throws InterruptedException {
    Optional<ClusterSnapshot> followed = Optional.of(client.snapshot());
    if (screen) {
      root.environment().out().print(HOME + ERASE_BELOW);
    }
    while (followed.isPresent()) {
      followed = follow(followed.get());
    }
    return ExitCode.DONE.number();
  }

  /**
   * Shows what one node reports. Returns the node to follow next; empty when the output is no
   * longer read.
   */
  private Optional<ClusterSnapshot> follow(ClusterSnapshot snapshot) throws InterruptedException {
    Cluster cluster = snapshot.cluster();
    show(cluster);
    try (EventStream events = client.watch(snapshot, "")) {
      while (!reader.gone()) {
        Optional<Event> event = reader.next(events, interval);
        if (event.isEmpty()) {
          cluster = client.refresh(snapshot);
        } else if (event.get().hasCluster()) {
          cluster = event.get().getCluster();
        } else if (event.get().hasEntry()) {
          remember(event.get().getEntry());
        }
        show(cluster);
      }
      return Optional.empty();
    } catch (Failure lost) {
      root.environment().tell(lost.sentence());
      return reader.search(client, root.environment()::tell);
    }
  }

  private void remember(HistoryEntry entry) {
    recent.addLast(entry);
    if (recent.size() > EVENTS_SHOWN) {
      recent.removeFirst();
    }
  }

  private void show(Cluster whole) {
    Cluster cluster = root.selected(whole);
    PrintStream out = root.environment().out();
    if (root.output() != OutputFormat.table) {
      root.printer(true).status(cluster);
      return;
    }
    if (screen) {
      root.environment().terminal().measure();
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream page = new PrintStream(bytes, false, out.charset());
    TablePrinter printer =
        new TablePrinter(root.environment().canvas(page, screen), root.remedies());
    printer.status(cluster);
    recent.forEach(printer::event);
    page.flush();
    String text = bytes.toString(out.charset());
    out.print(screen ? HOME + fitting(text.lines().toList()) + ERASE_BELOW : text + "\n");
    out.flush();
  }

  /**
   * A page that is higher than the screen would scroll, and not be redrawn in its place. Who serves
   * stands at its top, what is wrong and what happened at its end: the middle is left out.
   */
  private String fitting(List<String> lines) {
    int room = root.environment().terminal().rows().orElse(Integer.MAX_VALUE) - 1;
    List<String> shown = new ArrayList<>(lines);
    if (lines.size() > room) {
      int top = room / 2;
      int end = lines.size() - (room - top - 1);
      shown.subList(top, end).clear();
      shown.add(top, "… " + (end - top) + " more lines; enlarge the window to see them");
    }
    return shown.stream().map(line -> line + ERASE_LINE_END + "\n").collect(Collectors.joining());
  }
}
