package io.understudy.controller.output;

import io.understudy.controller.text.Spans;
import io.understudy.v1.Cluster;
import io.understudy.v1.CoordinationServer;
import io.understudy.v1.Node;
import io.understudy.v1.PeerLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What the answering node's probes say of the other nodes and of the coordination servers. */
final class WatchLines {
  private WatchLines() {}

  /** A line for each peer that is probed. */
  static List<String> peers(Cluster cluster) {
    return cluster.getNodesList().stream()
        .filter(Node::hasLink)
        .map(node -> node.getId() + " " + link(node.getLink(), cluster))
        .toList();
  }

  private static String link(PeerLink link, Cluster cluster) {
    if (!link.getReachable()) {
      Duration away =
          Duration.between(Times.instant(link.getSince()), Times.instant(cluster.getAt()));
      return "has not answered probes for " + Spans.text(away);
    }
    List<String> parts = new ArrayList<>();
    parts.add("answers");
    if (link.hasRoundTrip()) {
      parts.add("round trip " + Spans.text(Times.duration(link.getRoundTrip())));
    }
    if (link.hasClockOffset()) {
      Duration offset = Times.duration(link.getClockOffset());
      parts.add("clock " + Spans.text(offset.abs()) + (offset.isNegative() ? " behind" : " ahead"));
    }
    if (link.hasHandshakeAge()) {
      parts.add("tunnel handshake " + Spans.text(Times.duration(link.getHandshakeAge())) + " ago");
    }
    return String.join(", ", parts);
  }

  /** One line, or none while the servers were not asked yet. */
  static List<String> servers(Cluster cluster) {
    if (cluster.getServersCount() == 0) {
      return List.of();
    }
    long up = cluster.getServersList().stream().filter(CoordinationServer::getUp).count();
    String modes =
        cluster.getServersList().stream()
            .map(server ->
                (server.getHost().isEmpty() ? server.getServer() : server.getHost())
                    + " "
                    + server.getMode())
            .collect(Collectors.joining(", "));
    String line = "%d of %d up: %s".formatted(up, cluster.getServersCount(), modes);
    return List.of(
        cluster.getServersCount() == 1 && cluster.getNodesCount() > 1
            ? line + "; a node knows only the servers that it was started with"
            : line);
  }
}
