package io.understudy.node.loop;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.Takeover.Cause;
import io.understudy.node.loop.Takeover.Name;
import io.understudy.node.loop.Takeover.Outcome;
import io.understudy.node.loop.Takeover.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * The phases through which a gateway's leading cell went, on whichever node, as this node has seen
 * them. The loop records them in each pass; page, metrics, log and commands take their times from
 * here. A phase counts from the time in the cell's record, so a late record does not lengthen it.
 *
 * @param stays the latest ones, oldest first
 */
@Immutable
public record PhaseTimeline(GatewayId gateway, ImmutableList<Stay> stays) {
  static final int STAYS_MAX = 256;

  /**
   * One stay of a cell in a phase.
   *
   * @param since by the clock of its node
   * @param seenAt by this node's clock
   * @param silences how long each node had been silent at {@code seenAt}
   * @param lost the former leader whose custody this node found while it was fencing
   */
  @Immutable
  public record Stay(
      NodeId node,
      Epoch epoch,
      Phase phase,
      Instant since,
      Instant seenAt,
      ImmutableMap<NodeId, Duration> silences,
      Optional<NodeId> lost) {}

  /** The same object unless the status shows something new. */
  PhaseTimeline after(NodeStatus status) {
    NavigableMap<NodeId, CellRecord> cells = status.cells(gateway);
    NodeId self = status.self().node();
    Optional<CellRecord> own = status.self().cell(gateway);
    // A claim has no epoch yet, and the former leader's record may still show that it leads.
    Optional<NodeId> leading =
        own.filter(cell -> cell.phase() == Phase.CLAIMING).isPresent()
            ? Optional.of(self)
            : LeadingCell.among(
                cells, status.records(gateway).flatMap(all -> all.election().elected()));
    return leading
        .flatMap(node -> Optional.ofNullable(cells.get(node)).map(cell -> with(node, cell, status)))
        .orElse(this);
  }

  private PhaseTimeline with(NodeId node, CellRecord cell, NodeStatus status) {
    Optional<NodeId> lost =
        cell.phase() == Phase.FENCING && node.equals(status.self().node())
            ? status.formerHolder(gateway, cell.epoch())
            : Optional.empty();
    boolean same =
        !stays.isEmpty()
            && stays.getLast().node().equals(node)
            && stays.getLast().phase() == cell.phase()
            && stays.getLast().since().equals(cell.phaseSince());
    if (same && (lost.isEmpty() || stays.getLast().lost().isPresent())) {
      return this;
    }
    ImmutableList<Stay> kept =
        same
            ? stays.subList(0, stays.size() - 1)
            : stays.subList(Math.max(0, stays.size() + 1 - STAYS_MAX), stays.size());
    Stay stay =
        new Stay(
            node,
            cell.epoch(),
            cell.phase(),
            cell.phaseSince(),
            status.at(),
            status.lastContact(),
            lost);
    return new PhaseTimeline(gateway, ImmutableList.<Stay>builder().addAll(kept).add(stay).build());
  }

  /**
   * The time in each phase that has ended since the given moment. The clocks of nodes may differ,
   * so no phase begins before the previous one, or after it was seen.
   */
  public ImmutableMap<Phase, Duration> spentSince(Instant start) {
    Map<Phase, Duration> spent = new EnumMap<>(Phase.class);
    Instant reached = start;
    for (int i = 1; i < stays.size(); i++) {
      Stay next = stays.get(i);
      if (next.seenAt().isAfter(start)) {
        Instant entered = Comparators.max(reached, Comparators.min(next.since(), next.seenAt()));
        spent.merge(stays.get(i - 1).phase(), Duration.between(reached, entered), Duration::plus);
        reached = entered;
      }
    }
    return ImmutableMap.copyOf(spent);
  }

  /** Those that were seen from their beginning and got an epoch, newest first. */
  public ImmutableList<Takeover> takeovers(Instant now) {
    ImmutableList.Builder<Takeover> all = ImmutableList.builder();
    int first = 0;
    while (first < stays.size()) {
      int end = first + 1;
      Phase phase = stays.get(first).phase();
      if (phase == Phase.CLAIMING || phase == Phase.FENCING) {
        while (end < stays.size() && continues(stays.get(end - 1), stays.get(end))) {
          end++;
        }
        ImmutableList<Stay> run = stays.subList(first, end);
        if (run.getLast().epoch().isAfter(Epoch.NONE)) {
          all.add(takeover(run, stays.subList(end, stays.size()).stream().findFirst(), now));
        }
      }
      first = end;
    }
    return all.build().reverse();
  }

  /** The takeovers that have brought the node to serving since the former timeline. */
  public ImmutableList<Takeover> completedBy(NodeId node, PhaseTimeline former) {
    if (stays.isEmpty() || equals(former)) {
      return ImmutableList.of();
    }
    Instant now = stays.getLast().seenAt();
    ImmutableList<Takeover> known = former.takeovers(now);
    return takeovers(now).stream()
        .filter(takeover -> takeover.node().equals(node) && takeover.outcome() == Outcome.SERVING)
        .filter(takeover ->
            known.stream()
                .noneMatch(each ->
                    each.outcome() == Outcome.SERVING && each.epoch().equals(takeover.epoch())))
        .collect(ImmutableList.toImmutableList());
  }

  private static boolean continues(Stay before, Stay next) {
    return sameTenure(before, next)
        && next.phase() != Phase.CLAIMING
        && step(next.phase()).isPresent();
  }

  private static boolean sameTenure(Stay before, Stay next) {
    return before.node().equals(next.node())
        && (before.epoch().equals(Epoch.NONE) || !next.epoch().isAfter(before.epoch()));
  }

  /** {@code next} is the stay that ended the run. */
  private Takeover takeover(ImmutableList<Stay> run, Optional<Stay> next, Instant now) {
    Stay first = run.getFirst();
    Stay last = run.getLast();
    Optional<NodeId> lost = run.stream().flatMap(stay -> stay.lost().stream()).findFirst();
    Optional<Duration> detection = lost.map(first.silences()::get);
    Outcome outcome =
        next.map(stay ->
                sameTenure(last, stay) && stay.phase() == Phase.SERVING
                    ? Outcome.SERVING
                    : Outcome.GIVEN_UP)
            .orElse(
                last.phase() == Phase.NEEDS_OPERATOR ? Outcome.NEEDS_OPERATOR : Outcome.UNDER_WAY);
    Instant end =
        next.map(stay -> sameTenure(last, stay) ? stay.since() : stay.seenAt()).orElse(now);
    ImmutableList.Builder<Step> steps = ImmutableList.builder();
    detection.ifPresent(took -> steps.add(new Step(Name.DETECT, took)));
    Instant reached = first.since();
    int shown = outcome == Outcome.NEEDS_OPERATOR ? run.size() - 1 : run.size();
    for (int i = 0; i < shown; i++) {
      // The wall clock may be set back in between.
      Instant until = Comparators.max(reached, i + 1 < run.size() ? run.get(i + 1).since() : end);
      steps.add(new Step(step(run.get(i).phase()).orElseThrow(), Duration.between(reached, until)));
      reached = until;
    }
    return new Takeover(
        gateway,
        last.epoch(),
        first.node(),
        lost.isPresent() ? Cause.LOST : Cause.UNKNOWN,
        outcome,
        first.since().minus(detection.orElse(Duration.ZERO)),
        outcome == Outcome.UNDER_WAY ? Optional.empty() : Optional.of(reached),
        steps.build());
  }

  private static Optional<Name> step(Phase phase) {
    return switch (phase) {
      case CLAIMING -> Optional.of(Name.CLAIM);
      case FENCING -> Optional.of(Name.FENCE);
      case LOGGING_IN -> Optional.of(Name.LOGIN);
      case VERIFYING -> Optional.of(Name.VERIFY);
      case RECONCILING -> Optional.of(Name.RECONCILE);
      case NEEDS_OPERATOR -> Optional.of(Name.OPERATOR);
      case STANDBY, SERVING, CEDING, SELF_FENCING -> Optional.empty();
    };
  }
}
