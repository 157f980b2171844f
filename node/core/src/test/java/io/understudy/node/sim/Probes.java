package io.understudy.node.sim;

import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.peers.PeerAnswer;
import io.understudy.node.core.peers.PeerProbe;
import io.understudy.node.core.peers.PeerReport;
import io.understudy.node.core.peers.TunnelStatus;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A daemon's probes of its peers: asked over the network, ended by their timeout at the latest.
 *
 * <p>A probe each second would take most of a run's time. So in most runs they leave late, as from
 * a slow lane, unless a handover waits for them.
 */
final class Probes {
  private static final long LATE = 20 * World.SECOND;

  private final World world;
  private final Cluster cluster;
  private final Daemon daemon;
  private final List<Effect.ProbePeer> waiting = new ArrayList<>();

  /** The first probe of a peer is never late. */
  private final Set<NodeId> probed = new HashSet<>();

  /** One that is under way; over when an answer came or the time is up. */
  private final class Probe {
    private final Effect.ProbePeer asked;
    private final MonotonicTime sentAt = daemon.machine().monotonic();
    private boolean over;

    Probe(Effect.ProbePeer asked) {
      this.asked = asked;
    }

    void send() {
      daemon.later(asked.timeout().toNanos(), () -> end(Optional.empty()));
      Machine target = cluster.machine(asked.node());
      world.after(
          daemon.machine().travelOfProbe(),
          () -> {
            if (cluster.reaches(daemon.machine(), target)
                && world.now() >= target.answersProbesFrom) {
              target.run(() -> target.daemon().ifPresent(this::answer));
            }
          });
    }

    private void answer(Daemon peer) {
      if (!asked.held().isEmpty()) {
        peer.observe(new Observation.ProhibitionsLearned(asked.held(), /* saved= */ false));
      }
      PeerReport report = peer.report();
      Machine target = peer.machine();
      Duration offset = Duration.between(daemon.machine().now().wall(), target.now().wall());
      daemon.later(
          target.travelOfProbe(),
          () -> {
            if (cluster.reaches(target, daemon.machine())) {
              Duration roundTrip = daemon.machine().monotonic().since(sentAt);
              end(Optional.of(new PeerAnswer(report, roundTrip, offset)));
            }
          });
    }

    private void end(Optional<PeerAnswer> answer) {
      if (!over) {
        over = true;
        var _ =
            answer.isPresent() ? daemon.heard.add(asked.node()) : daemon.heard.remove(asked.node());
        answer.ifPresent(heard -> cluster.judge().alone().heard(daemon, heard.report()));
        daemon.observe(
            new Observation.PeerProbed(
                asked.id(),
                asked.node(),
                new PeerProbe(sentAt, answer, new TunnelStatus.Unreadable())));
      }
    }
  }

  Probes(World world, Cluster cluster, Daemon daemon) {
    this.world = world;
    this.cluster = cluster;
    this.daemon = daemon;
  }

  void send(Effect.ProbePeer probe) {
    if (probed.add(probe.node()) || cluster.probesOnTime() || daemon.handsOver()) {
      new Probe(probe).send();
      return;
    }
    waiting.add(probe);
    daemon.later(LATE, () -> sendIfWaiting(probe));
  }

  /** After each pass. */
  void hurryIfAwaited() {
    if (!waiting.isEmpty() && daemon.handsOver()) {
      List.copyOf(waiting).forEach(this::sendIfWaiting);
    }
  }

  private void sendIfWaiting(Effect.ProbePeer probe) {
    if (waiting.remove(probe)) {
      new Probe(probe).send();
    }
  }
}
