package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * From which addresses IBKR sees the cluster's nodes. Host names are resolved in the background: a
 * login never waits for a name server. Any thread.
 */
final class NodeAddresses {
  private final ImmutableMap<String, String> hosts;

  /** The nodes by address, as far as they are known. */
  private final Map<InetAddress, String> nodes = new ConcurrentHashMap<>();

  /**
   * @param hosts addresses or host names by node
   */
  NodeAddresses(ImmutableMap<String, String> hosts) {
    this.hosts = hosts;
  }

  /** Resolves the host names again; returns at once. */
  void refresh() {
    hosts.forEach((node, host) -> {
      if (InetAddresses.isInetAddress(host)) {
        nodes.put(InetAddresses.forString(host), node);
      } else {
        var _ = Thread.ofVirtual().name("node-address").start(() -> resolve(node, host));
      }
    });
  }

  private void resolve(String node, String host) {
    try {
      for (InetAddress address : InetAddress.getAllByName(host)) {
        nodes.put(address, node);
      }
    } catch (UnknownHostException _) {
      // Until the next try nothing is said about this node.
    }
  }

  /** A clause that says to whom an address belongs; empty where that is not known. */
  String whose(String address) {
    if (!InetAddresses.isInetAddress(address)) {
      return "";
    }
    String node = nodes.get(InetAddresses.forString(address));
    if (node != null) {
      return ", which is node " + node + " of this cluster";
    }
    boolean allKnown = !hosts.isEmpty() && nodes.values().containsAll(hosts.keySet());
    return allKnown ? ", which is not a node of this cluster" : "";
  }
}
