package io.understudy.controller.client;

import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import io.understudy.v1.Node;
import java.util.List;
import java.util.Optional;

/** The cluster as one node described it. */
public record ClusterSnapshot(Cluster cluster, Endpoint endpoint) {
  /** Where to send what the gateway's leader has to carry out: the answering node if none leads. */
  Endpoint leaderOf(String gateway) {
    Optional<String> leader =
        cluster.getGatewaysList().stream()
            .filter(candidate -> candidate.getId().equals(gateway))
            .map(Gateway::getLeader)
            .findFirst();
    return leader
        .filter(name -> !name.equals(cluster.getAnsweredBy()))
        .flatMap(this::addressOf)
        .orElse(endpoint);
  }

  /** Whether the gateway's leader does not answer the probes of the answering node. */
  boolean lostTouchWithLeader(String gateway) {
    return cluster.getGatewaysList().stream()
        .filter(candidate -> candidate.getId().equals(gateway))
        .flatMap(led ->
            cluster.getNodesList().stream().filter(node -> node.getId().equals(led.getLeader())))
        .anyMatch(leader -> leader.hasLink() && !leader.getLink().getReachable());
  }

  /** Where that node answers; empty if the cluster has none of that name. */
  Optional<Endpoint> endpointOf(String node) {
    return node.equals(cluster.getAnsweredBy()) ? Optional.of(endpoint) : addressOf(node);
  }

  /** Where the nodes answer, as far as the cluster says. */
  List<Endpoint> endpoints() {
    return cluster.getNodesList().stream()
        .flatMap(node -> endpointOf(node.getId()).stream())
        .toList();
  }

  private Optional<Endpoint> addressOf(String node) {
    return cluster.getNodesList().stream()
        .filter(candidate -> candidate.getId().equals(node))
        .map(Node::getAddress)
        .findFirst()
        .flatMap(Endpoint::parse);
  }
}
