package io.understudy.lab.demo;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.time.Duration;

/** The demo's cluster as {@code ops/paper-check} needs it. */
final class PaperCluster {
  private static final Duration RESTART_PAUSE = Duration.ofSeconds(1);

  private PaperCluster() {}

  /** Returns when a node serves. */
  static void prepare(LabCluster cluster) {
    // IBKR asks about an order that is far from the market.
    cluster.broker().addFault("{\"kind\": \"order-question\"}");
    cluster.logIn();
    var _ =
        new Operator(cluster.commandLine(), Narrator.silent())
            .waits(
                Waiting.PATIENCE,
                "A login",
                view -> view.leader().filter(view::serves).isPresent());
  }

  /** Restarts each daemon that has ended, as systemd would, until the lab is interrupted. */
  static void supervise(LabCluster cluster) {
    while (true) {
      Waiting.pause(RESTART_PAUSE);
      for (LabNode node : cluster.nodes()) {
        if (!node.daemon().isAlive() && !cluster.processes().interrupted()) {
          var _ = node.bury();
          node.restart();
        }
      }
    }
  }
}
