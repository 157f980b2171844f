package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.HistoryKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.ProjectVersion;
import io.understudy.node.core.records.ProjectWords;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.spi.DriverException;
import io.understudy.node.status.GatewayView;
import io.understudy.node.status.LinkView;
import io.understudy.node.wire.ShownMessages;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a gateway's history after each change of the gateway, and reports new lines. A line is
 * written shortly after the change that it describes, so the history is read twice. For its owner's
 * lane; reads on a separate thread.
 */
public final class HistoryFeed {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryFeed.class);
  private static final int LINES_MAX = 50;
  private static final int READS_PER_CHANGE = 2;
  private static final Duration DEPLOYMENT_FOLLOWED = Duration.ofMinutes(10);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  /** The values that change when a line may have been written. */
  @Immutable
  private record Fingerprint(
      int claim, int custody, int ledger, int directives, String states, String peers) {}

  private static final class Feed {
    Fingerprint seen = new Fingerprint(-1, -1, -1, -1, "", "");
    ImmutableList<HistoryEntry> lines = ImmutableList.of();
    boolean readBefore;
    boolean reading;
    int readsDue;
    Instant polledAt = Instant.EPOCH;
  }

  private final NodeControl control;
  private final Executor lane;
  private final BiConsumer<GatewayId, ImmutableList<HistoryEntry>> listener;
  private final Map<GatewayId, Feed> feeds = new TreeMap<>();
  private volatile ImmutableMap<GatewayId, io.understudy.v1.HistoryEntry> transitions =
      ImmutableMap.of();

  /** The listener gets new lines, oldest first, on the lane. */
  public HistoryFeed(
      NodeControl control,
      Executor lane,
      BiConsumer<GatewayId, ImmutableList<HistoryEntry>> listener) {
    this.control = control;
    this.lane = lane;
    this.listener = listener;
  }

  /** For each gateway the last known line that is no command or deployment. Any thread. */
  public ImmutableMap<GatewayId, io.understudy.v1.HistoryEntry> transitions() {
    return transitions;
  }

  /** For each gateway the latest lines of the last read, newest first. On the lane. */
  public ImmutableMap<GatewayId, ImmutableList<HistoryEntry>> lines() {
    ImmutableMap.Builder<GatewayId, ImmutableList<HistoryEntry>> lines = ImmutableMap.builder();
    feeds.forEach((gateway, feed) -> lines.put(gateway, feed.lines));
    return lines.buildOrThrow();
  }

  /** Whether {@link #observe} may find a change between the two statuses. Any thread. */
  public static boolean mayHaveGrown(NodeStatus before, NodeStatus now) {
    return before.connected() != now.connected()
        || !cells(before).equals(cells(now))
        || !before
            .cluster()
            .map(CoordinationSnapshot::gateways)
            .equals(now.cluster().map(CoordinationSnapshot::gateways))
        || !LinkView.conditions(before.peers()).equals(LinkView.conditions(now.peers()));
  }

  private static ImmutableList<ImmutableList<NodeRecord.CellRecord>> cells(NodeStatus status) {
    return Stream.concat(
            Stream.of(status.self()),
            status.cluster().stream().flatMap(cluster -> cluster.nodes().values().stream()))
        .map(NodeRecord::cells)
        .collect(ImmutableList.toImmutableList());
  }

  /** On the lane. */
  public void observe(NodeStatus status) {
    if (!status.connected()) {
      return;
    }
    for (GatewayId gateway : status.gateways()) {
      GatewayView view = GatewayView.of(status, gateway);
      view.records()
          .map(records -> fingerprint(records, view, LinkView.conditions(status.peers())))
          .ifPresent(now -> {
            Feed feed = feeds.computeIfAbsent(gateway, _ -> new Feed());
            if (!now.equals(feed.seen)) {
              feed.seen = now;
              feed.readsDue = READS_PER_CHANGE;
            }
            followDeployment(feed, status.at());
          });
    }
  }

  /** Nothing else changes when a deployment's outcome is written. */
  private static void followDeployment(Feed feed, Instant now) {
    Instant since = now.minus(DEPLOYMENT_FOLLOWED);
    if (!now.isBefore(feed.polledAt.plus(POLL_INTERVAL))
        && feed.lines.stream()
            .anyMatch(line -> line.is(HistoryKind.DEPLOYMENT) && line.at().isAfter(since))) {
      feed.polledAt = now;
      feed.readsDue = Math.max(1, feed.readsDue);
    }
  }

  /** Called regularly on the lane: reads the histories that are due. */
  public void tick() {
    feeds.forEach((gateway, feed) -> {
      if (feed.readsDue > 0 && !feed.reading) {
        feed.reading = true;
        feed.readsDue--;
        Thread.ofVirtual().name("api-history").start(() -> read(gateway));
      }
    });
  }

  private void read(GatewayId gateway) {
    try {
      ImmutableList<HistoryEntry> newestFirst = control.history(gateway, LINES_MAX);
      lane.execute(() -> arrived(gateway, newestFirst));
    } catch (DriverException e) {
      LOG.debug("Failed to read the history gateway={}", gateway, e);
    } finally {
      lane.execute(() -> feed(gateway).reading = false);
    }
  }

  private void arrived(GatewayId gateway, ImmutableList<HistoryEntry> newestFirst) {
    Feed feed = feed(gateway);
    ImmutableList<HistoryEntry> fresh =
        newestFirst.reverse().stream()
            .filter(line -> !feed.lines.contains(line))
            .collect(ImmutableList.toImmutableList());
    feed.lines = newestFirst;
    newestFirst.stream()
        .filter(line -> !line.is(HistoryKind.COMMAND) && !line.is(HistoryKind.DEPLOYMENT))
        .filter(line -> !LinkView.KINDS.contains(line.kind()))
        .findFirst()
        .ifPresent(line -> keepTransition(gateway, line));
    // The first read only finds the existing lines.
    if (feed.readBefore && !fresh.isEmpty()) {
      listener.accept(gateway, fresh);
    }
    feed.readBefore = true;
  }

  private void keepTransition(GatewayId gateway, HistoryEntry line) {
    Map<GatewayId, io.understudy.v1.HistoryEntry> all = new TreeMap<>(transitions);
    all.put(gateway, ShownMessages.historyEntry(gateway, line));
    transitions = ImmutableMap.copyOf(all);
  }

  private Feed feed(GatewayId gateway) {
    return feeds.computeIfAbsent(gateway, _ -> new Feed());
  }

  private static Fingerprint fingerprint(GatewayRecords records, GatewayView view, String peers) {
    return new Fingerprint(
        records.claim().version(),
        records.custody().version(),
        records.ledger().version(),
        records.directives().version(),
        view.located()
            .map(located -> located.node() + "=" + state(located.cell()))
            .collect(Collectors.joining(" ")),
        peers);
  }

  /** Within one phase, orders are refused and allowed, an engine fails, or a version arrives. */
  private static String state(NodeRecord.CellRecord cell) {
    return cell.phase()
        + "/"
        + cell.reason().code()
        + "/"
        + cell.engine().map(EngineRecord::condition)
        + "/"
        + ProjectWords.of(cell).version().map(ProjectVersion::serial);
  }
}
