package io.understudy.controller.apply;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.v1.Cluster;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code takeover: manual} forbids the verbs that change hosts. No I/O. */
public final class TakeoverRules {
  private TakeoverRules() {}

  /**
   * Why that node must not be replaced. Its new daemon would take the right to serve off the
   * record, which forces a takeover without its question.
   */
  public static Optional<String> obstacleToReplace(
      ClusterFile cluster, String node, Cluster status) {
    return status.getGatewaysList().stream()
        .filter(gateway -> !status.getStale())
        .filter(gateway -> gateway.getCustody().getNode().equals(node))
        .flatMap(gateway -> Stream.ofNullable(cluster.gateways().get(gateway.getId())))
        .filter(Gateway::manualTakeover)
        .findFirst()
        .map(gateway ->
            "%s may still serve %s, whose takeover is manual: run `understudy failover` first, or force the takeover if it is silent (after a logout, run `understudy login` before that); see docs/operate/takeover.md#manual-takeover."
                .formatted(node, gateway.name()));
  }
}
