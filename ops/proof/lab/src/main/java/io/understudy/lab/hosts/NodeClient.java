package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.trading.TradingEngine.Reach;
import io.understudy.lab.trading.TradingLog;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/** A trading client on a node of the first day, from its first answer until it is closed. */
final class NodeClient implements AutoCloseable {
  private static final int RELAY_PORT = 4001;

  /** The client gives a connection up when an answer takes that long. */
  private static final Duration PAUSE_MAX = Duration.ofMillis(2500);

  private final LabProcesses processes = new LabProcesses();
  private final DebianHost node;
  private final HostsTrading trading;

  NodeClient(HostsWorld world, DebianHost node) {
    this.node = node;
    this.trading =
        HostsTrading.start(
            processes, world, node, ImmutableList.of(node), RELAY_PORT, Reach.LEADER);
  }

  /** Waits for the next answer, and returns its time. */
  long awaitAnswer() {
    return trading.awaitFirst(node, System.nanoTime());
  }

  /** From the answer at that time to one that is yet to come. */
  TradingLog since(long answer) {
    var _ = awaitAnswer();
    return trading.at(node).after(answer - 1);
  }

  /** With what the client of another node has got since that time. */
  TradingLog with(NodeClient other, long since) {
    return new TradingLog(
        Stream.of(this, other)
            .flatMap(client -> client.trading.at(client.node).after(since).answers().stream())
            .sorted(Comparator.comparingLong(TradingLog.Answer::at))
            .collect(ImmutableList.toImmutableList()));
  }

  /** Fails unless each request since that answer was answered. */
  String expectNoGapSince(long answer) {
    TradingLog log = since(answer);
    String words =
        "%d answers through %d connection, longest pause %s"
            .formatted(
                log.answers().size(), log.connections(), Narrator.seconds(log.longestPause()));
    if (log.connections() != 1 || log.longestPause().compareTo(PAUSE_MAX) > 0) {
      throw new LabException("A request on %s went unanswered: %s".formatted(node.id(), words));
    }
    return words;
  }

  @Override
  public void close() {
    processes.close();
  }
}
