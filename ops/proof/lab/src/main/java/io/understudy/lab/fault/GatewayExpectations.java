package io.understudy.lab.fault;

import io.understudy.lab.cluster.BrokerJournal;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.TradingClients;
import java.time.Instant;

/** What a scenario expects of gateway programs, and of programs that trade through them. */
final class GatewayExpectations {
  private final ScenarioWorld world;
  private final Instant begun = Instant.now();

  GatewayExpectations(ScenarioWorld world) {
    this.world = world;
  }

  /** The program ends, by whatever means. */
  void ends(String host) {
    if (!Waiting.until(Waiting.PATIENCE, () -> world.hosts().pids(host, false, true).isEmpty())) {
      throw new LabException("The gateway program of " + host + " still runs");
    }
  }

  /** No button of IB Gateway on that host has taken or kept the session. */
  void nothingClicked(String host) {
    long clicks = BrokerJournal.read(world.cluster().directory()).sessionButtons(host, begun);
    if (clicks > 0) {
      throw new LabException(
          "IB Gateway on " + host + " was told " + clicks + " times to take the session");
    }
  }

  void says(String host, String text) {
    LabNode node = world.node(host);
    if (!Waiting.until(Waiting.PATIENCE, () -> node.daemon().said(text))) {
      throw new LabException(host + " did not say \"" + text + "\"" + node.daemon().last());
    }
  }

  /** The trading clients of each gateway are answered through that node. */
  void allTrade(String host) {
    long now = System.nanoTime();
    LabNode node = world.node(host);
    for (TradingClients clients : world.allClients()) {
      if (!Waiting.until(Waiting.PATIENCE, () -> clients.at(node).firstAfter(now).isPresent())) {
        throw new LabException(
            "Gateway "
                + (world.allClients().indexOf(clients) + 1)
                + " answers no trading client through "
                + host
                + node.daemon().last());
      }
    }
  }
}
