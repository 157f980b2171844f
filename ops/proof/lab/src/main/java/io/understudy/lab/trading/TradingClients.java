package io.understudy.lab.trading;

import com.google.common.collect.ImmutableMap;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.util.Objects;

/**
 * One trading client at the relay of each node. None is passed on to the other node, so an answer
 * shows which gate is open.
 */
public final class TradingClients implements AutoCloseable {
  static final Duration PAUSE = Duration.ofMillis(5);

  private final ImmutableMap<String, TradingClient> byNode;

  private TradingClients(ImmutableMap<String, TradingClient> byNode) {
    this.byNode = byNode;
  }

  /** Those that show to within milliseconds how long orders did not pass. */
  public static TradingClients start(LabCluster cluster) {
    return start(cluster, PAUSE);
  }

  public static TradingClients start(LabCluster cluster, Duration pause) {
    return start(cluster, 0, pause);
  }

  /** Those of the gateway of that number, from 0. */
  public static TradingClients start(LabCluster cluster, int gateway, Duration pause) {
    Driver driver = cluster.settings().drivers().get(gateway);
    return new TradingClients(
        cluster.nodes().stream()
            .collect(
                ImmutableMap.toImmutableMap(
                    LabNode::id,
                    node ->
                        TradingClient.start(
                            node.host(),
                            node.endpoints().relay(gateway),
                            pause,
                            api(driver),
                            true))));
  }

  static TradingApi api(Driver driver) {
    return switch (driver) {
      case CLIENT_PORTAL ->
          new WebApi(AnyCertificate.socketFactory(), LabCluster.ACCOUNT, "/demo/");
      case WEB_API -> new WebApi(AnyCertificate.socketFactory(), LabCluster.ACCOUNT, "/");
      case IB_GATEWAY, EXTERNAL -> new TwsApi();
    };
  }

  /** One at the relay of a standby, which passes it on to the node that serves. */
  public static TradingClient passedOn(LabCluster cluster, LabNode standby) {
    return TradingClient.start(
        standby.host(),
        standby.endpoints().relay(),
        PAUSE,
        api(cluster.settings().drivers().getFirst()).besideAnother(),
        false);
  }

  public TradingClient at(LabNode node) {
    return Objects.requireNonNull(byNode.get(node.id()));
  }

  /**
   * The time of the first answer through the node after the given time, both by {@link
   * System#nanoTime}.
   */
  public long awaitFirst(LabNode node, long afterNanos) {
    TradingClient client = at(node);
    if (!Waiting.until(Waiting.PATIENCE, () -> client.firstAfter(afterNanos).isPresent())) {
      throw new LabException(
          "No trading client got an answer through node "
              + node.id()
              + " within "
              + Waiting.PATIENCE.toSeconds()
              + " s"
              + node.daemon().last());
    }
    return client.firstAfter(afterNanos).orElseThrow();
  }

  /** The longest time between two answers in a row, through any relay, after the given time. */
  public Duration longestPause(long afterNanos) {
    long[] times =
        byNode.values().stream()
            .flatMap(client -> client.answers().stream())
            .mapToLong(TradingClient.Answer::at)
            .filter(at -> at - afterNanos > 0)
            .sorted()
            .toArray();
    long longest = 0;
    for (int i = 1; i < times.length; i++) {
      longest = Math.max(longest, times[i] - times[i - 1]);
    }
    return Duration.ofNanos(longest);
  }

  @Override
  public void close() {
    byNode.values().forEach(TradingClient::close);
  }
}
