package io.understudy.node.core.peers;

import com.google.common.collect.ImmutableSortedMap;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * Contradictions between a peer and this node at one moment, each in a sentence. {@link PeerWatch}
 * turns those that last into conditions. Pure.
 */
public final class Suspicions {
  /** WireGuard uses a key for three minutes at most, and renews it before when data flows. */
  private static final Duration HANDSHAKE_AGE_MAX = Duration.ofSeconds(210);

  private final PeerWatch watch;
  private final LocalView here;

  private Suspicions(PeerWatch watch, LocalView here) {
    this.watch = watch;
    this.here = here;
  }

  /** Compares what the peer says with what is known here. After each probe. */
  public static PeerWatch judge(PeerWatch watch, LocalView here, Now now) {
    return watch.suspected(of(watch, here, now.wall()), now);
  }

  private static ImmutableSortedMap<PeerCondition.Type, String> of(
      PeerWatch watch, LocalView here, Instant now) {
    Suspicions suspicions = new Suspicions(watch, here);
    ImmutableSortedMap.Builder<PeerCondition.Type, String> all = ImmutableSortedMap.naturalOrder();
    for (PeerCondition.Type type : PeerCondition.Type.values()) {
      suspicions.of(type, now).ifPresent(sentence -> all.put(type, sentence));
    }
    return all.buildOrThrow();
  }

  private Optional<String> of(PeerCondition.Type type, Instant now) {
    return switch (type) {
      case PEER_UNREACHABLE_BUT_REGISTERED -> unreachable();
      case PEER_REGISTERED_ELSEWHERE -> report().flatMap(this::elsewhere);
      case CLOCK_SKEW -> clockSkew();
      case TUNNEL_STALE -> tunnelStale(now);
      case SPLIT_VIEW -> report().flatMap(this::splitView);
      case VERSION_SKEW -> report().flatMap(this::versionSkew);
    };
  }

  /** Why the condition no longer holds. */
  public static String ended(PeerWatch watch, PeerCondition.Type type) {
    String node = "node " + watch.node();
    if (!watch.reachable()) {
      return type == PeerCondition.Type.PEER_UNREACHABLE_BUT_REGISTERED
          ? node + " does not answer, and its coordination session has ended"
          : node + " does not answer, so this condition can no longer be checked";
    }
    return switch (type) {
      case PEER_UNREACHABLE_BUT_REGISTERED -> node + " answers again";
      case PEER_REGISTERED_ELSEWHERE -> node + " is registered correctly again";
      case CLOCK_SKEW -> "the clock of " + node + " is right again";
      case TUNNEL_STALE -> "the tunnel to " + node + " works again";
      case SPLIT_VIEW -> node + " and this node agree again on who leads";
      case VERSION_SKEW -> node + " runs the same version as this node";
    };
  }

  /** What the peer says, while it answers. */
  private Optional<PeerReport> report() {
    return watch.answer().map(PeerAnswer::report);
  }

  private Optional<String> unreachable() {
    return !watch.lost() || !here.connected() || here.registered().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "node %s does not answer at %s, but its coordination session is alive: check that host, the tunnel and the firewalls in between"
                .formatted(watch.node(), watch.address()));
  }

  private Optional<String> elsewhere(PeerReport report) {
    if (!report.connected() || !here.connected() || report.instance().isEmpty()) {
      return Optional.empty();
    }
    Optional<InstanceId> registered = here.registered();
    if (registered.isEmpty()) {
      return Optional.of(
          "node %s says that it is connected to coordination, but it is not registered there: compare the servers and the cluster name in the configurations of both nodes"
              .formatted(watch.node()));
    }
    return registered.equals(report.instance())
        ? Optional.empty()
        : Optional.of(
            "the process registered as node %s is not the one that answers at %s: stop the one that should not run"
                .formatted(watch.node(), watch.address()));
  }

  /** Once it is a condition, it ends when the clocks are well within what is allowed. */
  private Optional<String> clockSkew() {
    Duration max =
        watch.holds(PeerCondition.Type.CLOCK_SKEW)
            ? here.clockSkewMax().dividedBy(2)
            : here.clockSkewMax();
    return watch
        .fastest()
        .filter(answer -> answer.certainOffset().compareTo(max) > 0)
        .map(PeerAnswer::clockOffset)
        .map(offset ->
            // The same on every machine that replays it, whatever its language.
            String.format(
                Locale.ROOT,
                "the clock of node %s is %.1f s %s this node's: check time synchronisation on both"
                    + " hosts",
                watch.node(),
                offset.abs().toMillis() / 1000.0,
                offset.isNegative() ? "behind" : "ahead of"));
  }

  /** Ignores peers that are neither reachable nor registered. */
  private Optional<String> tunnelStale(Instant now) {
    if (!watch.reachable() && here.registered().isEmpty()) {
      return Optional.empty();
    }
    return watch
        .handshakeAt()
        .filter(at -> Duration.between(at, now).compareTo(HANDSHAKE_AGE_MAX) > 0)
        .map(at ->
            "the tunnel to node %s had its last handshake at %s, and its keys have expired since: check `wg show` on both hosts"
                .formatted(watch.node(), at));
  }

  private Optional<String> splitView(PeerReport report) {
    return here.gateways().stream()
        .flatMap(
            own -> report.sight(own.gateway()).flatMap(its -> split(own, its, report)).stream())
        .findFirst();
  }

  private Optional<String> split(GatewaySight own, GatewaySight its, PeerReport report) {
    if (own.acts() && its.acts()) {
      return Optional.of(
          "both nodes claim to lead gateway %s: node %s under epoch %s, and this node under epoch %s"
              .formatted(own.gateway(), watch.node(), its.actsUnder(), own.actsUnder()));
    }
    if (here.connected() && its.acts() && own.epoch().isAfter(its.actsUnder())) {
      return Optional.of(
          "node %s claims to lead gateway %s under epoch %s, but epoch %s has been claimed since"
              .formatted(watch.node(), own.gateway(), its.actsUnder(), own.epoch()));
    }
    if (!here.connected() || !report.connected()) {
      return Optional.empty();
    }
    if (!own.epoch().equals(its.epoch())) {
      return Optional.of(
          "the nodes disagree on the epoch of gateway %s: node %s sees %s, and this node sees %s"
              .formatted(own.gateway(), watch.node(), its.epoch(), own.epoch()));
    }
    boolean twoLeaders =
        own.leader().isPresent() && its.leader().isPresent() && !own.leader().equals(its.leader());
    return twoLeaders
        ? Optional.of(
            "the nodes disagree on who leads gateway %s: node %s sees node %s, and this node sees node %s"
                .formatted(
                    own.gateway(),
                    watch.node(),
                    its.leader().orElseThrow(),
                    own.leader().orElseThrow()))
        : Optional.empty();
  }

  private Optional<String> versionSkew(PeerReport report) {
    return report.version().equals(here.version())
        ? Optional.empty()
        : Optional.of(
            "node %s runs version %s, but this node runs %s: update the older one"
                .formatted(watch.node(), report.version(), here.version()));
  }
}
