package io.understudy.node.page;

import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.testing.FakeNodeControl;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A loop that goes on by itself as a node's does: its last status is published with the time. */
final class LivingLoop implements AutoCloseable {
  private final FakeNodeControl control;
  private final ScheduledExecutorService passes = Executors.newSingleThreadScheduledExecutor();
  private NodeStatus last;
  private long since = System.nanoTime();

  LivingLoop(FakeNodeControl control) {
    this.control = control;
    this.last = control.status();
    var _ = passes.scheduleWithFixedDelay(this::pass, 250, 250, TimeUnit.MILLISECONDS);
  }

  synchronized void publish(NodeStatus status) {
    last = status;
    since = System.nanoTime();
    control.publish(status);
  }

  private synchronized void pass() {
    Duration passed = Duration.ofNanos(System.nanoTime() - since);
    control.publish(with(last, last.at().plus(passed), last.cluster()));
  }

  static NodeStatus with(NodeStatus s, Instant at, Optional<CoordinationSnapshot> cluster) {
    return with(s, at, s.self(), cluster);
  }

  static NodeStatus with(
      NodeStatus s, Instant at, NodeRecord self, Optional<CoordinationSnapshot> cluster) {
    return new NodeStatus(
        at,
        s.clusterName(),
        self,
        s.connected(),
        cluster,
        s.clusterAge(),
        s.lastContact(),
        s.mayLeadIn(),
        s.codeRequested(),
        s.loginProgress(),
        s.peers(),
        s.configuredPeers(),
        s.servers(),
        s.installation(),
        s.accounts(),
        s.unusableInputs(),
        s.savedHalts(),
        s.failuresMax(),
        s.lastPass(),
        s.passes(),
        s.timelines());
  }

  @Override
  public void close() {
    var _ = passes.shutdownNow();
  }
}
