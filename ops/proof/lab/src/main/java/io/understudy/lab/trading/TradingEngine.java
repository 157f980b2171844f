package io.understudy.lab.trading;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.Waiting;
import java.time.Duration;

/**
 * A trading client as a program of its own, for a machine whose network this JVM does not share:
 * {@code TradingEngine ADDRESS PORT REACH}. Prints a line for every answer, with its time by {@link
 * System#nanoTime}, which all processes of a machine share, and the number of the connection that
 * it came through. {@link TradingLog} reads them.
 */
public final class TradingEngine {
  private static final Duration PAUSE = Duration.ofMillis(50);

  private TradingEngine() {}

  /** Which gateway may answer through a node's relay. */
  public enum Reach {
    /** That of this node: a standby must not pass the connection on. */
    THIS_NODE,
    /** That of the leader, as for any trading program. */
    LEADER
  }

  public static void main(String[] arguments) {
    Host host = Host.at(arguments[0]);
    int port = Integer.parseInt(arguments[1]);
    Reach reach = Reach.valueOf(arguments[2]);
    try (TradingClient client =
        TradingClient.start(
            host,
            port,
            TradingClients.PAUSE,
            new WebApi(AnyCertificate.socketFactory(), LabCluster.ACCOUNT, "/demo/"),
            reach == Reach.THIS_NODE)) {
      int printed = 0;
      while (true) {
        Waiting.pause(PAUSE);
        StringBuilder lines = new StringBuilder();
        for (TradingClient.Answer answer : client.answersFrom(printed)) {
          lines.append(answer.at()).append(' ').append(answer.connection()).append('\n');
          printed++;
        }
        System.out.print(lines);
        System.out.flush();
      }
    }
  }
}
