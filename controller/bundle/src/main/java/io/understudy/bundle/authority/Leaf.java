package io.understudy.bundle.authority;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.Operator;
import java.util.Locale;

/**
 * A certificate that the cluster needs, and what it must contain.
 *
 * @param name of the host or the operator
 * @param commonName CN of the subject
 * @param unit OU of the subject
 * @param names the names and addresses that it is valid for; none for an operator
 */
@Immutable
record Leaf(
    CertificateKind kind,
    String name,
    String commonName,
    String unit,
    String cluster,
    ImmutableSet<String> names) {

  /** All that the cluster needs, in the order of its file. */
  static ImmutableList<Leaf> of(ClusterFile cluster) {
    ImmutableList.Builder<Leaf> leaves = ImmutableList.builder();
    for (Host node : cluster.nodes()) {
      leaves.add(of(cluster, CertificateKind.NODE, node, node.id(), "node"));
      leaves.add(of(cluster, CertificateKind.PAGE, node, node.id(), "page"));
    }
    for (Operator operator : cluster.operators().values()) {
      String unit = operator.role().name().toLowerCase(Locale.ROOT);
      String name = operator.name();
      leaves.add(
          new Leaf(CertificateKind.OPERATOR, name, name, unit, cluster.name(), ImmutableSet.of()));
    }
    for (Host node : cluster.nodes()) {
      // One name for all nodes: what one of them writes in ZooKeeper, the others may change.
      leaves.add(of(cluster, CertificateKind.CLIENT, node, "nodes", "coordination"));
    }
    if (cluster.gateways().values().stream().anyMatch(gateway -> !gateway.driver().speaksTws())) {
      for (Host node : cluster.nodes()) {
        leaves.add(
            new Leaf(
                CertificateKind.RELAY,
                node.id(),
                node.id(),
                "relay",
                cluster.name(),
                relays(cluster)));
      }
    }
    for (Host voter : cluster.voters()) {
      leaves.add(of(cluster, CertificateKind.SERVER, voter, voter.id(), "server"));
    }
    return leaves.build();
  }

  private static Leaf of(
      ClusterFile cluster, CertificateKind kind, Host host, String commonName, String unit) {
    return new Leaf(
        kind,
        host.id(),
        commonName,
        unit,
        cluster.name(),
        ImmutableSet.of(host.id(), host.address()));
  }

  /** A connection through any node's relay may end at the gateway of any other. */
  private static ImmutableSet<String> relays(ClusterFile cluster) {
    ImmutableSet.Builder<String> names = ImmutableSet.builder();
    cluster.nodes().forEach(node -> names.add(node.id(), node.address()));
    return names.add("localhost", "127.0.0.1").build();
  }

  /** For sentences: {@code node certificate of alpha}. */
  String described() {
    return kind.described(name);
  }
}
