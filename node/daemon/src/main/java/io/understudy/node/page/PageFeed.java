package io.understudy.node.page;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.api.ApiLane;
import io.understudy.node.api.HistoryFeed;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.loop.PhaseTimeline;
import io.understudy.node.page.ViewerStream.Kind;
import io.understudy.node.status.ClusterView;
import io.understudy.v1.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;

/**
 * Follows the loop and updates the viewers. The loop hands each status over and continues; one
 * thread turns them into what the page shows: the picture and the timeline whenever they change,
 * and a pulse each second. A status that finds the queue full is dropped, since the next tick reads
 * the newest one anyway.
 */
final class PageFeed implements AutoCloseable {
  private static final int TICKS_PER_PULSE = 4;
  private static final int STATUSES_WAITING_MAX = 64;
  static final int VIEWERS_MAX = 32;

  private final NodeControl control;
  private final ApiLane lane = new ApiLane("page", this::tick);
  private final BlockingQueue<NodeStatus> statuses = new ArrayBlockingQueue<>(STATUSES_WAITING_MAX);
  private final HistoryFeed history;
  private final List<ViewerStream> viewers = new ArrayList<>();
  private final Semaphore places = new Semaphore(VIEWERS_MAX);
  private final NodeControl.Subscription subscription;
  private ImmutableMap<GatewayId, ImmutableList<HistoryEntry>> linesShown = ImmutableMap.of();
  private ImmutableMap<GatewayId, PhaseTimeline> phasesShown = ImmutableMap.of();
  private Shown shown =
      new Shown(
          Cluster.getDefaultInstance(),
          ImmutableMap.of(),
          ImmutableList.of(),
          ImmutableList.of(),
          ImmutableList.of());
  private NodeStatus handedOver;
  private int ticks;
  private long passes;
  private Instant newestAt = Instant.MIN;
  private long newestSince;
  private volatile OtherPages others = OtherPages.NONE;
  private volatile Timeline timeline = Timeline.of(ImmutableMap.of(), _ -> ImmutableList.of());

  /** What the viewers saw last, without the values that change with time alone. */
  private record Shown(
      Cluster withoutTimes,
      ImmutableMap<GatewayId, String> logins,
      ImmutableList<PeerView> peers,
      ImmutableList<ServerView> servers,
      ImmutableList<NodeId> onlyLastKnown) {

    static Shown of(Cluster cluster, NodeStatus status) {
      return new Shown(
          ClusterView.withoutTimes(cluster),
          status.loginProgress(),
          status.peers().values().stream()
              .map(Shown::withoutTimes)
              .collect(ImmutableList.toImmutableList()),
          status.servers(),
          status.lastContact().keySet().stream()
              .filter(node -> ClusterView.onlyLastKnown(status, node))
              .collect(ImmutableList.toImmutableList()));
    }

    private static PeerView withoutTimes(PeerView peer) {
      return new PeerView(
          peer.node(),
          peer.reachable(),
          peer.since(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          peer.version(),
          peer.conditions(),
          ImmutableList.of());
    }
  }

  PageFeed(NodeControl control) {
    this.control = control;
    this.history = new HistoryFeed(control, lane::execute, (_, _) -> {});
    this.handedOver = control.status();
    lane.start(Duration.ZERO);
    this.subscription = control.subscribe(this::handOver);
  }

  /** On the loop's thread. Without a viewer, only a change needs the lane. */
  private void handOver(NodeStatus status) {
    boolean wanted =
        places.availablePermits() < VIEWERS_MAX || HistoryFeed.mayHaveGrown(handedOver, status);
    handedOver = status;
    if (wanted && statuses.offer(status)) {
      lane.execute(this::catchUp);
    }
  }

  /** The picture and the timeline as of now. Any thread; never blocks. */
  String document() {
    NodeStatus status = control.status();
    return ClusterJson.picture(cluster(status), status, others.after(status))
        .<ObjectNode>set("timeline", TimelineJson.of(timeline))
        .toString();
  }

  /** Any thread; never blocks. */
  String interruptions() {
    return InterruptionsJson.of(control).toString();
  }

  /**
   * Reserves a slot for one more viewer, to be released when its stream ends. False if none is
   * free.
   */
  boolean reserveSlot() {
    return places.tryAcquire();
  }

  void leavePlace() {
    places.release();
  }

  /** Shows everything to a new viewer, who has a slot. */
  void add(ViewerStream viewer) {
    lane.execute(() -> {
      NodeStatus status = control.status();
      noteTime(status);
      viewers.add(viewer);
      viewer.offer(Kind.PICTURE, picture(cluster(status), status));
      viewer.offer(Kind.TIMELINE, TimelineJson.of(timeline).toString());
      viewer.offer(Kind.PULSE, pulse(status));
    });
  }

  private void catchUp() {
    for (NodeStatus next = statuses.poll(); next != null; next = statuses.poll()) {
      observe(next);
    }
  }

  private void tick() {
    long now = System.nanoTime();
    viewers.removeIf(viewer -> viewer.ended(now));
    // Queued statuses are older than the newest one, and phases must be reported in order.
    NodeStatus status = control.status();
    noteTime(status);
    catchUp();
    observe(status);
    history.tick();
    if (!viewers.isEmpty()) {
      lane.hurry();
    }
    ticks++;
    if (ticks % TICKS_PER_PULSE == 0 && !viewers.isEmpty()) {
      tell(Kind.PULSE, pulse(status));
    }
  }

  private void observe(NodeStatus status) {
    if (status.passes() < passes) {
      return;
    }
    passes = status.passes();
    others = others.after(status);
    history.observe(status);
    ImmutableMap<GatewayId, ImmutableList<HistoryEntry>> lines = history.lines();
    if (!status.timelines().equals(phasesShown) || !lines.equals(linesShown)) {
      phasesShown = status.timelines();
      linesShown = lines;
      timeline = Timeline.of(lines, gateway -> status.timeline(gateway).takeovers(status.at()));
      tell(Kind.TIMELINE, TimelineJson.of(timeline).toString());
    }
    if (viewers.isEmpty()) {
      return;
    }
    Cluster cluster = cluster(status);
    Shown next = Shown.of(cluster, status);
    if (!next.equals(shown)) {
      shown = next;
      tell(Kind.PICTURE, picture(cluster, status));
    }
  }

  private void noteTime(NodeStatus newest) {
    if (!newest.at().equals(newestAt)) {
      newestAt = newest.at();
      newestSince = System.nanoTime();
    }
  }

  private String picture(Cluster cluster, NodeStatus status) {
    return withSilence(ClusterJson.picture(cluster, status, others.after(status)), status);
  }

  private String pulse(NodeStatus status) {
    return withSilence(ClusterJson.pulse(cluster(status), status), status);
  }

  /** The feed goes on when the loop is stuck, so it says for how long the status is the same. */
  private String withSilence(ObjectNode event, NodeStatus status) {
    long nanos = status.at().equals(newestAt) ? System.nanoTime() - newestSince : 0;
    return event.put("silentMillis", Duration.ofNanos(nanos).toMillis()).toString();
  }

  private void tell(Kind kind, String json) {
    viewers.forEach(viewer -> viewer.offer(kind, json));
  }

  private Cluster cluster(NodeStatus status) {
    return ClusterView.of(status, history.transitions());
  }

  @Override
  public void close() {
    subscription.close();
    lane.closeNow();
  }
}
