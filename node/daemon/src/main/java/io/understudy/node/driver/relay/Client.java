package io.understudy.node.driver.relay;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.understudy.node.core.model.NodeId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Where a connection comes from.
 *
 * @param via the node that has passed it on and named that address
 */
record Client(InetSocketAddress address, Optional<NodeId> via) {
  Client(InetSocketAddress address) {
    this(address, Optional.empty());
  }

  /** Its machine. A local program can choose any loopback address, so all of them count as one. */
  InetAddress host() {
    return address.getAddress().isLoopbackAddress()
        ? InetAddress.getLoopbackAddress()
        : address.getAddress();
  }

  /** For the log, with the port. */
  String connection() {
    return shown(
        HostAndPort.fromParts(InetAddresses.toAddrString(address.getAddress()), address.getPort())
            .toString());
  }

  /** For the log, without a port. */
  String machine() {
    return shown(InetAddresses.toAddrString(host()));
  }

  private String shown(String where) {
    return "client=" + where + via.map(node -> " via=" + node).orElse("");
  }
}
