package io.understudy.node.status;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.PeerCondition;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.loop.Holder;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an operator should know of the nodes and of the coordination servers. Pure. */
final class NodeAttention {
  /** The thresholds of the alert CertificateExpiring. */
  private static final Duration ENDS_SOON = Duration.ofDays(30);

  private static final Duration ENDS_VERY_SOON = Duration.ofDays(7);

  private NodeAttention() {}

  static Stream<Attention> of(Cluster cluster, NodeStatus status) {
    return Stream.of(
            status.self().cells().stream().anyMatch(status::servesWithoutCoordination)
                ? alone(cluster)
                : stale(cluster),
            status.cluster().isPresent() ? unregistered(cluster, status) : Stream.<Attention>of(),
            shutOut(cluster),
            unusableInputs(cluster),
            readingBug(status).stream(),
            status.peers().values().stream().flatMap(NodeAttention::peer),
            servers(status),
            certificates(status))
        .flatMap(each -> each);
  }

  private static Stream<Attention> alone(Cluster cluster) {
    return Stream.of(
        Attention.ofNode(
                Level.CRITICAL,
                cluster.getAnsweredBy(),
                "it keeps its session without ZooKeeper, but no login or restart of the gateway"
                    + " is possible: "
                    + OrderFlow.DOCTOR)
            .named("ServingWithoutCoordination"));
  }

  private static Stream<Attention> stale(Cluster cluster) {
    return cluster.getStale()
        ? Stream.of(
            Attention.ofNode(
                    Level.CRITICAL,
                    cluster.getAnsweredBy(),
                    "it has no quorum and shows only what it last knew: ask another node")
                .withRunbookOf("QuorumLost"))
        : Stream.of();
  }

  private static Stream<Attention> unregistered(Cluster cluster, NodeStatus status) {
    return cluster.getNodesList().stream()
        .filter(node -> !node.getRegistered() && !cluster.getStale())
        .map(Node::getId)
        .map(node ->
            Attention.ofNode(
                    Level.WARNING,
                    node,
                    "it is down or cut off from coordination: " + whenAway(node, status))
                .withRunbookOf("NodeDown"));
  }

  /** One for each node: IBKR shuts out addresses, and all gateways of a node have the same. */
  private static Stream<Attention> shutOut(Cluster cluster) {
    Instant now = WireTimes.instant(cluster.getAt());
    return cluster.getGatewaysList().stream()
        .flatMap(gateway -> gateway.getCellsList().stream())
        .filter(Cell::hasShutOutUntil)
        .filter(cell -> WireTimes.instant(cell.getShutOutUntil()).isAfter(now))
        .collect(
            Collectors.toMap(
                Cell::getNode,
                cell -> WireTimes.instant(cell.getShutOutUntil()),
                Comparators::max,
                TreeMap::new))
        .entrySet()
        .stream()
        .map(node ->
            Attention.ofNode(
                    Level.WARNING,
                    node.getKey(),
                    "IBKR refuses everything from there until "
                        + node.getValue().truncatedTo(ChronoUnit.SECONDS)
                        + ", because it received too many requests: look for programs that bypass the relay")
                .named("GatewayShutOut"));
  }

  private static Stream<Attention> unusableInputs(Cluster cluster) {
    String type = ReasonCode.UNUSABLE_INPUT.text();
    return cluster.getNodesList().stream()
        .flatMap(node ->
            node.getConditionsList().stream()
                .filter(condition -> condition.getType().equals(type))
                .map(condition ->
                    Attention.ofNode(
                            Level.WARNING, node.getId(), condition.getReason().getSentence())
                        .named(type)
                        .withRunbookOf("InputUnusable")));
  }

  /** One for all nodes: they run the same code on the same answers, so one report is enough. */
  private static Optional<Attention> readingBug(NodeStatus status) {
    return GatewayView.nodes(status).values().stream()
        .filter(node -> node.readingBug().isPresent())
        .findFirst()
        .map(node ->
            Attention.ofNode(
                    Level.WARNING,
                    node.node().value(),
                    "it could not %s because of a bug in Understudy: run `sudo understudy support-bundle` there, and report the bug in an issue of Understudy's repository"
                        .formatted(node.readingBug().orElseThrow()))
                .named("ReadingBug"));
  }

  private static Stream<Attention> peer(PeerView peer) {
    return peer.conditions().stream()
        .map(condition ->
            Attention.ofNode(level(condition.type()), peer.node().value(), condition.sentence())
                .named(condition.type().text())
                .withRunbookOf(alert(condition.type())));
  }

  private static String alert(PeerCondition.Type type) {
    return switch (type) {
      case PEER_UNREACHABLE_BUT_REGISTERED, PEER_REGISTERED_ELSEWHERE -> "PeerUnreachable";
      case SPLIT_VIEW, CLOCK_SKEW, TUNNEL_STALE, VERSION_SKEW -> type.text();
    };
  }

  private static Level level(PeerCondition.Type type) {
    return switch (type) {
      case SPLIT_VIEW -> Level.CRITICAL;
      case PEER_UNREACHABLE_BUT_REGISTERED, PEER_REGISTERED_ELSEWHERE, CLOCK_SKEW, TUNNEL_STALE ->
          Level.WARNING;
      case VERSION_SKEW -> Level.INFO;
    };
  }

  private static Stream<Attention> servers(NodeStatus status) {
    ImmutableList<ServerView> servers = status.servers();
    long up = servers.stream().filter(ServerView::up).count();
    Level level = 2 * up > servers.size() ? Level.WARNING : Level.CRITICAL;
    return servers.stream()
        .filter(server -> !server.up())
        .map(server -> {
          String host = status.installation().hostOf(server);
          return Attention.ofCoordination(
                  level,
                  "the server %s takes no part (%s): %s"
                      .formatted(
                          host.isEmpty() ? server.server() : "of " + host,
                          server.mode(),
                          servers.size() == 1 || host.equals(status.self().node().value())
                              ? OrderFlow.DOCTOR
                              : whenAway(host.isEmpty() ? "HOST" : host, status)))
              .withRunbookOf(level == Level.CRITICAL ? "QuorumLost" : "QuorumAtRisk");
        });
  }

  private static String whenAway(String host, NodeStatus status) {
    boolean mayTrade =
        status.self().cells().stream()
            .flatMap(cell -> Holder.of(status, cell.gateway()).stream())
            .anyMatch(holder -> holder.node().value().equals(host));
    if (mayTrade) {
      return "it may still be trading, so follow the advice for its gateway first";
    }
    return "start its host, or run `understudy cluster doctor` there; if it is lost for good, run `understudy cluster replace %s NEW-ADDRESS`"
        .formatted(host);
  }

  /** Trading does not need the certificate of the page, so that one is never critical. */
  private static Stream<Attention> certificates(NodeStatus status) {
    Map<String, Instant> ends = status.installation().certificateEnds();
    Map<String, Instant> soon = Maps.filterValues(ends, status.at().plus(ENDS_SOON)::isAfter);
    boolean critical =
        Maps.filterValues(soon, status.at().plus(ENDS_VERY_SOON)::isAfter).keySet().stream()
            .anyMatch(name -> !name.equals("page"));
    return soon.values().stream().min(Instant::compareTo).stream()
        .map(end ->
            Attention.ofNode(
                    critical ? Level.CRITICAL : Level.WARNING,
                    status.self().node().value(),
                    "a certificate (%s) %s on %s: `understudy cluster apply` renews it"
                        .formatted(
                            String.join(", ", soon.keySet()),
                            end.isAfter(status.at()) ? "expires" : "expired",
                            LocalDate.ofInstant(end, ZoneOffset.UTC)))
                .named("CertificateExpiring"));
  }
}
