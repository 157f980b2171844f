package io.understudy.node.spi;

import io.understudy.node.core.peers.TunnelStatus;

/** The tunnels between the hosts. */
@FunctionalInterface
public interface Tunnels {
  /** A host without tunnels, or one that does not show them. */
  Tunnels NONE = _ -> new TunnelStatus.Unreadable();

  /**
   * When the tunnel to that peer last renewed its keys, as far as that can be seen. Answers from
   * memory within seconds of the last query, and while no renewal is due; otherwise it queries
   * again, which blocks for two seconds at most. Any thread.
   *
   * @param address host:port of the peer
   */
  TunnelStatus lastHandshake(String address);
}
