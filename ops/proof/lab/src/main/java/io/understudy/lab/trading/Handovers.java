package io.understudy.lab.trading;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.time.Instant;

/**
 * Lets the leadership change hands, by force or by command, and measures it from the outside, as a
 * trading client feels it.
 */
public record Handovers(
    LabCluster cluster, TradingClients clients, Operator operator, Narrator narrator) {
  /** Kills daemon and gateway of the leader, and waits until orders pass through the other node. */
  public TakeoverFigures crash(LabNode leader, LabNode successor) {
    return crash(leader, successor, leader::kill);
  }

  /**
   * Kills the daemon of the leader alone, lets its supervisor run the undertaker, and waits until
   * orders pass through the other node.
   */
  public TakeoverFigures crashAndBury(LabNode leader, LabNode successor) {
    return crash(
        leader,
        successor,
        () -> {
          leader.killDaemon();
          int status = leader.bury();
          if (status != 0) {
            throw new LabException("The undertaker ended with status " + status);
          }
        });
  }

  /** The same with a death of the caller's choice. */
  public TakeoverFigures crash(LabNode leader, LabNode successor, Runnable death) {
    LabProcess daemon = leader.daemon();
    String pids =
        String.join(
            " ", daemon.children().stream().map(child -> Long.toString(child.pid())).toList());
    Instant wall = Instant.now();
    long nanos = System.nanoTime();
    death.run();
    narrator.typed("kill -9 %d %s".formatted(daemon.pid(), pids));
    long resumed = clients.awaitFirst(successor, nanos);
    return TakeoverFigures.of(cluster, successor, wall, wall.plusNanos(resumed - nanos));
  }

  /** Hands over by command. */
  public TakeoverFigures switchover(LabNode from, LabNode to, String reason) {
    Instant wall = Instant.now();
    long nanos = System.nanoTime();
    var _ =
        operator.types(
            0, Waiting.PATIENCE, "failover", "--to", to.id(), "--reason", reason, "--yes");
    long resumed = clients.awaitFirst(to, nanos);
    long stopped = clients.at(from).lastBefore(System.nanoTime()).orElse(nanos);
    if (stopped - resumed > 0) {
      throw new LabException("The old relay still answered after the new one had begun");
    }
    return TakeoverFigures.of(
        cluster, to, wall.plusNanos(stopped - nanos), wall.plusNanos(resumed - nanos));
  }
}
