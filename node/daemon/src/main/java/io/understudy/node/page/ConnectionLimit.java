package io.understudy.node.page;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.netty.channel.socket.SocketChannel;

/**
 * How many connections there are at once, in all and from one address; one too many is closed
 * before a handshake. Any thread.
 */
final class ConnectionLimit {
  static final int IN_ALL_MAX = 64;
  static final int PER_ADDRESS_MAX = 24;

  private final Multiset<String> open = HashMultiset.create();

  /** Counts the connection until it ends, or closes it. */
  boolean take(SocketChannel channel) {
    String address = address(channel);
    if (!enter(address)) {
      var _ = channel.close();
      return false;
    }
    channel.closeFuture().addListener(_ -> leave(address));
    return true;
  }

  /** Without the port. */
  static String address(SocketChannel channel) {
    return channel.remoteAddress() == null
        ? "unknown"
        : channel.remoteAddress().getAddress().getHostAddress();
  }

  private synchronized boolean enter(String address) {
    if (open.size() >= IN_ALL_MAX || open.count(address) >= PER_ADDRESS_MAX) {
      return false;
    }
    open.add(address);
    return true;
  }

  private synchronized void leave(String address) {
    open.remove(address);
  }
}
