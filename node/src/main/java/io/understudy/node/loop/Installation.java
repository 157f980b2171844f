package io.understudy.node.loop;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.peers.ServerView;
import java.time.Instant;

/**
 * What the status says of a node's files. No decision depends on it.
 *
 * @param serverHosts the names of the coordination servers' hosts, by their address
 * @param certificateEnds when each certificate ends, by its name
 */
@Immutable
public record Installation(
    ImmutableMap<String, String> serverHosts, ImmutableMap<String, Instant> certificateEnds) {
  /** Empty if the configuration does not name it. */
  public String hostOf(ServerView server) {
    String name = serverHosts.get(HostAndPort.fromString(server.server()).getHost());
    return name == null ? "" : name;
  }
}
