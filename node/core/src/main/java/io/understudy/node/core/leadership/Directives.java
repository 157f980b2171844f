package io.understudy.node.core.leadership;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What operators have ordered for a gateway, kept in coordination so that it survives every crash.
 *
 * @param paused no automatic login or takeover
 * @param loggedOut no node logs in until an operator orders it
 * @param tradingHalted the trading gate stays shut
 * @param switchover a hand-over that is under way
 * @param aborted the last one that was withdrawn before its target served
 * @param reconcileRequest the id of the last request to compare positions; empty if there was none
 * @param acceptedDiscrepancies discrepancies that an operator accepts in {@code acceptedEpoch}
 * @param completed the newest requests that were carried out, oldest first: {@link #COMPLETED_MAX}
 *     of any kind, and before them at most {@link #OLDER_MAX} that gave or ended a prohibition. The
 *     newest request of each prohibition in force always stays, because it has the end
 */
@Immutable
@RecordBuilder
public record Directives(
    boolean paused,
    boolean loggedOut,
    boolean tradingHalted,
    Optional<Switchover> switchover,
    Optional<AbortedSwitchover> aborted,
    String reconcileRequest,
    ImmutableList<String> acceptedDiscrepancies,
    Epoch acceptedEpoch,
    ImmutableList<CompletedRequest> completed)
    implements DirectivesBuilder.With {
  public static final int COMPLETED_MAX = 64;

  /**
   * A node that was away may still hold a prohibition that has ended. It drops it if it finds the
   * request here. Otherwise it puts it into force again, which is the safe side.
   */
  public static final int OLDER_MAX = 128;

  /** The operator's name on a logout that {@code ComposeRules} has given. */
  public static final String COMPOSE_DOWN = "docker compose down";

  /** The beginning of such a logout's request id, if the owner has stopped only the gateway. */
  public static final String STOP_REQUEST = "compose-stop-";

  /** Five requests of the largest size. */
  private static final int ACCEPTED_MAX = 1_000;

  public static final Directives NONE =
      new Directives(
          false,
          false,
          false,
          Optional.empty(),
          Optional.empty(),
          "",
          ImmutableList.of(),
          Epoch.NONE,
          ImmutableList.of());

  /**
   * The order that {@code target} leads instead of {@code from}; done when it serves, or when the
   * order expires.
   */
  @Immutable
  public record Switchover(
      NodeId from, NodeId target, Epoch asOf, boolean force, String requestId, Instant at) {
    /** Whether a standby is to replace a silent leader that needs no lease. */
    public boolean overrules() {
      return force && from.equals(target);
    }
  }

  /** Why the switchover of that request did not take place. */
  @Immutable
  public record AbortedSwitchover(String requestId, String sentence) {
    public AbortedSwitchover {
      sentence = Sentence.cut(sentence);
    }
  }

  /**
   * One operator's request that was accepted: who, what, why.
   *
   * @param lasts how long a prohibition lasts, which is at least what was left of those in force
   *     before it; empty: until an operator ends it
   * @param counted at least so much of that time has passed
   * @param asked the time that the operator gave; also empty after an older version wrote the
   *     record
   */
  @Immutable
  @RecordBuilder
  public record CompletedRequest(
      String requestId,
      String command,
      String operator,
      String reason,
      Epoch epoch,
      Instant at,
      Optional<Duration> lasts,
      Duration counted,
      Optional<Duration> asked)
      implements DirectivesCompletedRequestBuilder.With {
    /** One without a time. */
    public CompletedRequest(
        String requestId, String command, String operator, String reason, Epoch epoch, Instant at) {
      this(
          requestId,
          command,
          operator,
          reason,
          epoch,
          at,
          Optional.empty(),
          Duration.ZERO,
          Optional.empty());
    }

    private boolean givesOrEndsProhibition() {
      return Stream.of(Prohibition.Kind.values())
          .anyMatch(kind -> kind.command().equals(command) || kind.opposite().equals(command));
    }

    private CompletedRequest withoutReason() {
      return withReason("");
    }
  }

  /** Without the switchover, and with the reason for the operator who waits for it. */
  public Directives abortingSwitchover(String sentence) {
    return with()
        .aborted(
            switchover
                .map(order -> new AbortedSwitchover(order.requestId(), sentence))
                .or(() -> aborted))
        .switchover(Optional.empty())
        .build();
  }

  /** Why the switchover of that request was aborted, if it was the last such one. */
  public Optional<String> whyAborted(String requestId) {
    return aborted.filter(it -> it.requestId().equals(requestId)).map(AbortedSwitchover::sentence);
  }

  /** The request of that id, if it was accepted before. */
  public Optional<CompletedRequest> request(String requestId) {
    return completed.stream().filter(r -> r.requestId().equals(requestId)).findFirst();
  }

  /** The request that gave that prohibition, even if it has ended since. */
  public Optional<CompletedRequest> request(Prohibition.Kind kind, String requestId) {
    return completed.stream()
        .filter(r -> r.requestId().equals(requestId) && r.command().equals(kind.command()))
        .findFirst();
  }

  /** Whether that prohibition was recorded, even if it has ended since. */
  public boolean records(Prohibition.Kind kind, String requestId) {
    return request(kind, requestId).isPresent();
  }

  /**
   * Whether a prohibition that was once on record is missing because coordination has lost data.
   * Only a full record drops requests, and only to make room for later ones.
   */
  public boolean hasLost(Prohibition once) {
    boolean mayHaveDropped =
        completed.size() >= COMPLETED_MAX + OLDER_MAX
            && completed.getLast().at().isAfter(once.at());
    return !mayHaveDropped && !records(once.kind(), once.requestId());
  }

  /** The requests of that kind that no opposite command has ended, newest first. */
  public Stream<CompletedRequest> inForce(Prohibition.Kind kind) {
    boolean forbidden = forbids(kind);
    return completed.reverse().stream()
        .takeWhile(r -> forbidden && !r.command().equals(kind.opposite()))
        .filter(r -> r.command().equals(kind.command()));
  }

  /** Whether the owner's `docker compose down` keeps the gateway logged out, and nothing else. */
  public boolean takenDown() {
    return inForce(Prohibition.Kind.LOGOUT).findAny().isPresent()
        && inForce(Prohibition.Kind.LOGOUT).allMatch(r -> r.operator().equals(COMPOSE_DOWN));
  }

  /** Whether the owner's stop of the gateway keeps it logged out, and nothing else. */
  public boolean gatewayStopped() {
    return takenDown()
        && inForce(Prohibition.Kind.LOGOUT).allMatch(r -> r.requestId().startsWith(STOP_REQUEST));
  }

  public boolean forbids(Prohibition.Kind kind) {
    return switch (kind) {
      case HALT -> tradingHalted;
      case LOGOUT -> loggedOut;
      case PAUSE -> paused;
    };
  }

  /** When that kind ends by itself, for showing. Empty unless each request in force has a time. */
  public Optional<Instant> endsAt(Prohibition.Kind kind) {
    if (inForce(kind).anyMatch(r -> r.lasts().isEmpty())) {
      return Optional.empty();
    }
    return inForce(kind).map(r -> r.at().plus(r.lasts().orElseThrow())).max(Instant::compareTo);
  }

  /** With the effect of prohibitions that are not on record yet. */
  public Directives withHeld(ImmutableList<Prohibition> held) {
    Directives all = this;
    for (Prohibition prohibition : held) {
      all =
          switch (prohibition.kind()) {
            case HALT -> all.withTradingHalted(true);
            case LOGOUT -> all.withLoggedOut(true);
            case PAUSE -> all.withPaused(true);
          };
    }
    return all;
  }

  /**
   * With a request to compare positions again, and to accept these discrepancies (by id) in this
   * epoch, besides those that were accepted in it before.
   */
  public Directives withReconcile(String requestId, ImmutableList<String> accepted, Epoch epoch) {
    ImmutableList<String> all =
        Stream.concat(
                accepted.stream(),
                acceptedDiscrepancies.stream().filter(_ -> acceptedEpoch.equals(epoch)))
            .distinct()
            .limit(ACCEPTED_MAX)
            .collect(ImmutableList.toImmutableList());
    return with()
        .reconcileRequest(requestId)
        .acceptedDiscrepancies(all)
        .acceptedEpoch(epoch)
        .build();
  }

  public Directives withCompleted(CompletedRequest request) {
    ImmutableList<CompletedRequest> all =
        ImmutableList.<CompletedRequest>builder().addAll(completed).add(request).build();
    int newest = Math.max(0, all.size() - COMPLETED_MAX);
    List<CompletedRequest> older = new ArrayList<>(all.subList(0, newest));
    older.removeIf(one -> !one.givesOrEndsProhibition());
    Directives whole = withCompleted(all);
    List<CompletedRequest> withTheEnd =
        Stream.of(Prohibition.Kind.values()).flatMap(kind -> whole.inForce(kind).limit(1)).toList();
    for (Iterator<CompletedRequest> oldest = older.iterator(); older.size() > OLDER_MAX; ) {
      if (!withTheEnd.contains(oldest.next())) {
        oldest.remove();
      }
    }
    older.replaceAll(CompletedRequest::withoutReason);
    return withCompleted(
        ImmutableList.<CompletedRequest>builder()
            .addAll(older)
            .addAll(all.subList(newest, all.size()))
            .build());
  }
}
