package io.understudy.lab.trading;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A trading program on each host that may have the gateway. It never gives a connection up by
 * itself, so each one that it loses was taken from it. Times are by {@link System#nanoTime}.
 */
public final class PatientProgram implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private final ImmutableMap<String, TradingClient> byHost;

  /** What it went through in some time. */
  public record Experience(Duration longestPause, int lostConnections) {
    /**
     * @param answers by host, each in order; one came before the beginning, and one after it
     */
    static Experience since(long begun, Map<String, List<TradingClient.Answer>> answers) {
      record Heard(long at, String connection) {}
      List<Heard> all = new ArrayList<>();
      answers.forEach((host, own) ->
          own.forEach(each -> all.add(new Heard(each.at() - begun, host + each.connection()))));
      all.sort(Comparator.comparingLong(Heard::at));
      long longest = 0;
      int lost = 0;
      for (int i = 1; i < all.size(); i++) {
        Heard before = all.get(i - 1);
        Heard next = all.get(i);
        if (next.at() > 0) {
          longest = Math.max(longest, next.at() - before.at());
          lost += next.connection().equals(before.connection()) ? 0 : 1;
        }
      }
      return new Experience(Duration.ofNanos(longest), lost);
    }
  }

  private PatientProgram(ImmutableMap<String, TradingClient> byHost) {
    this.byHost = byHost;
  }

  /** At each node's relay for the gateway of that number, from 0. */
  public static PatientProgram behind(LabCluster cluster, int gateway) {
    Driver driver = cluster.settings().drivers().get(gateway);
    return new PatientProgram(
        cluster.nodes().stream()
            .collect(
                ImmutableMap.toImmutableMap(
                    LabNode::id,
                    node -> client(node.host(), node.endpoints().relay(gateway), driver, true))));
  }

  /** At the gateway's own port. */
  public static PatientProgram direct(Host host, int port, Driver driver) {
    return new PatientProgram(ImmutableMap.of(host.name(), client(host, port, driver, false)));
  }

  private static TradingClient client(Host host, int port, Driver driver, boolean marks) {
    return TradingClient.start(
        host, port, PAUSE, PATIENCE, TradingClients.api(driver).besideAnother(), marks);
  }

  /** The program on that host has ended with it, and starts again. */
  public void endsWith(String host) {
    Optional.ofNullable(byHost.get(host)).ifPresent(TradingClient::dropConnection);
  }

  /** The host that was answered last, if that request was sent after that time. */
  public Optional<String> tradesAfter(long nanos) {
    Map<String, Long> sent = new HashMap<>();
    byHost.forEach(
        (host, client) -> client.last().ifPresent(last -> sent.put(host, last.sent() - nanos)));
    return sent.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  public Experience since(long nanos) {
    return Experience.since(nanos, Maps.transformValues(byHost, TradingClient::answers));
  }

  @Override
  public void close() {
    byHost.values().forEach(TradingClient::close);
  }
}
