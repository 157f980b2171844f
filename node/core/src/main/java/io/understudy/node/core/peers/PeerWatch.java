package io.understudy.node.core.peers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * What a node remembers of a peer between probes. Lost on a crash, and complete again within
 * seconds.
 *
 * <p>A peer is unreachable after three lost probes in a row, and reachable again after one answer.
 * A suspicion becomes a condition when it has lasted, and ends when nothing has confirmed it for
 * three seconds.
 *
 * @param address host:port that is probed
 * @param misses probes in a row without an answer
 * @param since when {@code reachable} last changed
 * @param answers the latest, oldest first
 * @param answeredAt when the last answered probe was sent
 * @param handshakeAt when the tunnel last renewed its keys; empty while that cannot be read
 * @param goneSince since when its record is missing; empty while there is one
 * @param doubts suspicions and conditions
 */
@Immutable
@RecordBuilder
public record PeerWatch(
    NodeId node,
    String address,
    boolean reachable,
    int misses,
    Instant since,
    ImmutableList<PeerAnswer> answers,
    Optional<MonotonicTime> answeredAt,
    Optional<Instant> handshakeAt,
    Optional<MonotonicTime> goneSince,
    ImmutableSortedMap<PeerCondition.Type, Suspicion> doubts)
    implements PeerWatchBuilder.With {
  private static final int MISSES_MAX = 3;

  /** Enough to include one that was not delayed on its way. */
  private static final int ANSWERS_KEPT = 8;

  /** A peer that has a record, and was never probed. */
  public static PeerWatch begun(NodeId node, String address, Instant now) {
    return new PeerWatch(
        node,
        address,
        false,
        0,
        now,
        ImmutableList.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        ImmutableSortedMap.of());
  }

  /** Its record in coordination was read. */
  public PeerWatch registered(String recordedAddress) {
    return goneSince.isEmpty() && address.equals(recordedAddress)
        ? this
        : with()
            .address(recordedAddress)
            .handshakeAt(address.equals(recordedAddress) ? handshakeAt : Optional.empty())
            .goneSince(Optional.empty())
            .build();
  }

  /** Its record is missing in a read of coordination that has just arrived. */
  public PeerWatch gone(MonotonicTime now) {
    return goneSince.isPresent() ? this : withGoneSince(Optional.of(now));
  }

  /** Another probe has ended. */
  public PeerWatch probed(PeerProbe probe, Now now) {
    int missed = probe.answer().isPresent() ? 0 : Math.min(misses + 1, MISSES_MAX);
    boolean reached = probe.answer().isPresent() || (reachable && missed < MISSES_MAX);
    return with()
        .reachable(reached)
        .misses(missed)
        .since(reached == reachable ? since : now.wall())
        .answers(reached ? latest(probe) : ImmutableList.of())
        .answeredAt(probe.answer().isPresent() ? Optional.of(probe.sentAt()) : answeredAt)
        .handshakeAt(latest(probe.tunnel()))
        .build();
  }

  /** A tunnel that was set up again keeps the age of the last handshake until it has one. */
  private Optional<Instant> latest(TunnelStatus tunnel) {
    return switch (tunnel) {
      case TunnelStatus.Handshake(Instant at) -> Optional.of(at);
      case TunnelStatus.NoHandshake() -> handshakeAt;
      case TunnelStatus.Unreadable() -> Optional.empty();
    };
  }

  private ImmutableList<PeerAnswer> latest(PeerProbe probe) {
    if (probe.answer().isEmpty()) {
      return answers;
    }
    return ImmutableList.<PeerAnswer>builder()
        .addAll(answers.subList(Math.max(0, answers.size() + 1 - ANSWERS_KEPT), answers.size()))
        .add(probe.answer().orElseThrow())
        .build();
  }

  /** Adds the present contradictions, each as a sentence. */
  PeerWatch suspected(ImmutableSortedMap<PeerCondition.Type, String> suspicions, Now now) {
    ImmutableSortedMap.Builder<PeerCondition.Type, Suspicion> next =
        ImmutableSortedMap.naturalOrder();
    for (PeerCondition.Type type : PeerCondition.Type.values()) {
      Optional<Suspicion> before = Optional.ofNullable(doubts.get(type));
      Optional<String> sentence = Optional.ofNullable(suspicions.get(type));
      Optional<Suspicion> after =
          sentence.isEmpty()
              ? before.flatMap(doubt -> doubt.unconfirmed(now.monotonic()))
              : Optional.of(
                  before
                      .map(doubt -> doubt.confirmed(type, sentence.get(), now.monotonic()))
                      .orElseGet(() -> Suspicion.arisen(type, sentence.get(), now.monotonic())));
      after.ifPresent(doubt -> next.put(type, doubt));
    }
    return withDoubts(next.buildOrThrow());
  }

  /** Whether nothing about it is suspected. */
  public boolean unsuspected() {
    return doubts.isEmpty();
  }

  /** Whether this is a condition now. */
  public boolean holds(PeerCondition.Type type) {
    Suspicion doubt = doubts.get(type);
    return doubt != null && doubt.condition();
  }

  /** The sentence of a suspicion or condition. */
  public Optional<String> sentence(PeerCondition.Type type) {
    return Optional.ofNullable(doubts.get(type)).map(Suspicion::sentence);
  }

  /** Whether any probe of it has ended. */
  public boolean known() {
    return answeredAt.isPresent() || misses > 0;
  }

  /** Whether it has answered the last probe. */
  public boolean answering() {
    return reachable && misses == 0;
  }

  /** Whether the last probe adds nothing to an earlier watch, and shows no such skew. */
  public boolean saysSameAs(PeerWatch earlier, Duration clockSkewMax) {
    return misses == earlier.misses
        && answer().map(PeerAnswer::report).equals(earlier.answer().map(PeerAnswer::report))
        && answer().map(PeerAnswer::missesUs).equals(earlier.answer().map(PeerAnswer::missesUs))
        && answer().filter(last -> last.certainOffset().compareTo(clockSkewMax) > 0).isEmpty();
  }

  /** Whether enough probes in a row were lost for it to count as unreachable. */
  public boolean lost() {
    return misses >= MISSES_MAX;
  }

  /**
   * The epoch under which it says that it acts for a gateway, in an answer to a probe that was sent
   * when its record was gone from coordination already.
   */
  public Optional<Epoch> actsUnregistered(GatewayId gateway) {
    boolean askedSince =
        goneSince.isPresent()
            && answeredAt.filter(at -> !at.isBefore(goneSince.orElseThrow())).isPresent();
    return askedSince
        ? answer()
            .flatMap(answer -> answer.report().sight(gateway))
            .filter(GatewaySight::acts)
            .map(GatewaySight::actsUnder)
        : Optional.empty();
  }

  /** The last answer; empty while it is out of reach. */
  public Optional<PeerAnswer> answer() {
    return Optional.ofNullable(Iterables.getLast(answers, null));
  }

  /** The latest answer with the shortest round trip, which measures the clock best. */
  Optional<PeerAnswer> fastest() {
    return answers.stream().min(Comparator.comparing(PeerAnswer::roundTrip));
  }

  /** As it is shown. */
  public PeerView view(Instant now) {
    ImmutableList.Builder<PeerCondition> conditions = ImmutableList.builder();
    doubts.forEach((type, doubt) -> {
      // A condition takes seconds to end, but a session that has ended must not be called alive.
      boolean refuted =
          type == PeerCondition.Type.PEER_UNREACHABLE_BUT_REGISTERED && goneSince.isPresent();
      if (doubt.condition() && !refuted) {
        conditions.add(new PeerCondition(type, doubt.sentence()));
      }
    });
    return new PeerView(
        node,
        reachable,
        since,
        answer().map(PeerAnswer::roundTrip),
        fastest().map(PeerAnswer::clockOffset),
        handshakeAt.map(at -> Duration.between(at, now)).filter(age -> !age.isNegative()),
        answer().map(answer -> answer.report().version()),
        conditions.build(),
        answer().map(answer -> answer.report().gateways()).orElse(ImmutableList.of()));
  }
}
