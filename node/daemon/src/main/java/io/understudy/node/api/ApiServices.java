package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import com.google.rpc.Code;
import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.grpc.stub.ServerCallStreamObserver;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.desk.SilenceDesk;
import io.understudy.node.loop.LoopPulse;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.ClusterView;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.DrillsGrpc;
import io.understudy.v1.Event;
import io.understudy.v1.PeerGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The services of the endpoint, and what they share: the lane, the current operations, the event
 * streams, and health. Independent of the transport.
 */
final class ApiServices implements AutoCloseable {
  private static final Duration STATUS_LATE = Duration.ofSeconds(2);

  private final NodeControl control;
  private final ImmutableMap<GatewayId, HostAndPort> relays;
  private final SilenceDesk silences;
  private final ApiLane lane = new ApiLane("API", this::tick);
  private final Operations operations;
  private final EventStreams events = new EventStreams();
  private final HistoryFeed history;
  private final HealthStatusManager health = new HealthStatusManager();
  private final LoopPulse pulse = new LoopPulse(LoopPulse.SILENCE_MAX_DEFAULT);
  private final NodeControl.Subscription subscription;
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean watched;
  private NodeStatus handedOver;

  /** {@code relays}: where trading clients connect to this node. It closes {@code silences}. */
  ApiServices(
      NodeControl control,
      Duration operationTimeout,
      ImmutableMap<GatewayId, HostAndPort> relays,
      SilenceDesk silences) {
    this.silences = silences;
    this.control = control;
    this.relays = relays;
    this.operations = new Operations(control, lane, ApiServices::monotonic, operationTimeout);
    this.history =
        new HistoryFeed(
            control,
            lane::execute,
            (gateway, lines) -> events.lines(gateway, lines, control.status()));
    handedOver = control.status();
    reportHealth(handedOver);
    this.subscription = control.subscribe(this::handOver);
    lane.start(Ticker.QUICK);
  }

  ImmutableList<BindableService> all() {
    return ImmutableList.of(
        new ControlPlaneService(this),
        new DrillsService(this),
        new WindowsService(control),
        new PeerService(control),
        health.getHealthService(),
        ProtoReflectionServiceV1.newInstance());
  }

  NodeControl control() {
    return control;
  }

  ImmutableMap<GatewayId, HostAndPort> relays() {
    return relays;
  }

  SilenceDesk silences() {
    return silences;
  }

  ApiLane lane() {
    return lane;
  }

  Operations operations() {
    return operations;
  }

  /** Reads requests for the gateways that are known now. */
  Requests requests() {
    return new Requests(control.status().gateways());
  }

  /** The present status of the cluster. Any thread. */
  Cluster picture() {
    return picture(control.status());
  }

  private Cluster picture(NodeStatus status) {
    Cluster cluster = ClusterView.of(status, history.transitions());
    ImmutableList<SilenceDesk.Reading> readings = silences.known();
    return readings.isEmpty()
        ? cluster
        : cluster.toBuilder().setSilences(SilenceMessages.status(readings, status.at())).build();
  }

  /** Called on the thread of the call's handler. */
  void watch(ServerCallStreamObserver<Event> observer, Optional<GatewayId> filter) {
    CallPermission standing = CallPermission.KEY.get();
    lane.execute(() -> {
      watched = true;
      events.add(observer, standing, filter, picture());
    });
  }

  /** On the loop's thread. While no caller waits, only a change needs the lane. */
  private void handOver(NodeStatus status) {
    // The loop's silence counts from its last pass, not from the next tick.
    boolean _ = pulse.beats(status, monotonic());
    if (watched || operations.running() || HistoryFeed.mayHaveGrown(handedOver, status)) {
      lane.offer(() -> observe(status));
    }
    handedOver = status;
  }

  private void observe(NodeStatus status) {
    operations.observe(status);
    history.observe(status);
    if (events.watched()) {
      events.changed(picture(status));
    }
  }

  /** Repeats dropped tasks, and handles timeouts. */
  private void tick() {
    events.endRevoked();
    watched = events.watched();
    NodeStatus status = control.status();
    observe(status);
    operations.tick();
    history.tick();
    reportHealth(status);
    // A loop that has stopped hands nothing over, and health must show that soon.
    if (Duration.between(status.at(), Instant.now()).abs().compareTo(STATUS_LATE) > 0) {
      lane.hurry();
    }
  }

  private void reportHealth(NodeStatus status) {
    ServingStatus serving =
        pulse.beats(status, monotonic()) ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, serving);
    health.setStatus(ControlPlaneGrpc.SERVICE_NAME, serving);
    health.setStatus(DrillsGrpc.SERVICE_NAME, serving);
    health.setStatus(PeerGrpc.SERVICE_NAME, serving);
  }

  private static MonotonicTime monotonic() {
    return new MonotonicTime(System.nanoTime());
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    subscription.close();
    silences.close();
    health.enterTerminalState();
    lane.execute(() -> {
      operations.close();
      events.close(
          RefusalStatus.status(
              Code.UNAVAILABLE, "NODE_STOPPING", "The node is stopping: watch another one"));
    });
    lane.close();
  }
}
