package io.understudy.node.page;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.HistoryKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.loop.Takeover;
import io.understudy.node.loop.Takeover.Cause;
import io.understudy.node.loop.Takeover.Name;
import io.understudy.node.loop.Takeover.Outcome;
import io.understudy.node.loop.Takeover.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What happened, from the cluster's histories and this node's own observations. Pure.
 *
 * @param lines the lines of all gateways, newest first
 * @param takeovers newest first
 * @param drills what drills report of themselves, newest first
 */
@Immutable
record Timeline(
    ImmutableList<Line> lines, ImmutableList<Takeover> takeovers, ImmutableList<Line> drills) {
  private static final int LINES_MAX = 80;
  private static final int TAKEOVERS_MAX = 8;

  /** One line of a gateway's history. */
  @Immutable
  record Line(GatewayId gateway, HistoryEntry entry) {}

  /**
   * Puts them together.
   *
   * @param histories newest first
   */
  static Timeline of(
      ImmutableMap<GatewayId, ImmutableList<HistoryEntry>> histories,
      Function<GatewayId, ImmutableList<Takeover>> seen) {
    ImmutableList<Line> lines =
        histories.entrySet().stream()
            .flatMap(history ->
                history.getValue().stream().map(entry -> new Line(history.getKey(), entry)))
            .sorted(Comparator.comparing((Line line) -> line.entry().at()).reversed())
            .collect(ImmutableList.toImmutableList());
    ImmutableList<Takeover> takeovers =
        histories.entrySet().stream()
            .flatMap(history ->
                takeovers(history.getKey(), history.getValue(), seen.apply(history.getKey())))
            .sorted(Comparator.comparing(Takeover::began).reversed())
            .limit(TAKEOVERS_MAX)
            .collect(ImmutableList.toImmutableList());
    return new Timeline(
        lines.stream().limit(LINES_MAX).collect(ImmutableList.toImmutableList()),
        takeovers,
        lines.stream()
            .filter(line -> line.entry().is(HistoryKind.DRILL))
            .collect(ImmutableList.toImmutableList()));
  }

  /** The takeovers of one gateway. What this node has seen is more exact than the history. */
  private static Stream<Takeover> takeovers(
      GatewayId gateway, ImmutableList<HistoryEntry> newestFirst, ImmutableList<Takeover> seen) {
    TreeMap<Epoch, Takeover> byEpoch = new TreeMap<>();
    ImmutableList<HistoryEntry> lines = newestFirst.reverse();
    Epoch newest =
        lines.stream().map(HistoryEntry::epoch).max(Comparator.naturalOrder()).orElse(Epoch.NONE);
    for (HistoryEntry line : lines) {
      if (line.is(HistoryKind.CLAIMED)) {
        byEpoch.put(line.epoch(), told(gateway, line, lines, line.epoch().equals(newest)));
      }
    }
    for (Takeover takeover : seen.reverse()) {
      boolean known = takeover.cause() != Cause.UNKNOWN;
      byEpoch.put(
          takeover.epoch(),
          known ? takeover : because(takeover, cause(takeover.node(), takeover.epoch(), lines)));
    }
    return byEpoch.values().stream();
  }

  private static Takeover because(Takeover takeover, Cause cause) {
    return new Takeover(
        takeover.gateway(),
        takeover.epoch(),
        takeover.node(),
        cause,
        takeover.outcome(),
        takeover.began(),
        takeover.ended(),
        takeover.steps());
  }

  private static Takeover told(
      GatewayId gateway, HistoryEntry claim, ImmutableList<HistoryEntry> lines, boolean newest) {
    Epoch epoch = claim.epoch();
    Optional<Instant> login = first(lines, epoch, HistoryKind.LOGIN);
    Optional<Instant> serving = first(lines, epoch, HistoryKind.SERVING);
    boolean over = !newest || first(lines, epoch, HistoryKind.CEDED).isPresent();
    Outcome outcome =
        serving.isPresent() ? Outcome.SERVING : over ? Outcome.GIVEN_UP : Outcome.UNDER_WAY;
    Instant last =
        serving.orElseGet(() ->
            lines.stream()
                .filter(line -> line.epoch().equals(epoch))
                .map(HistoryEntry::at)
                .max(Comparator.naturalOrder())
                .orElse(claim.at()));
    ImmutableList.Builder<Step> steps = ImmutableList.builder();
    login.ifPresent(at -> steps.add(new Step(Name.CLAIM_TO_LOGIN, between(claim.at(), at))));
    steps.add(new Step(Name.LOGIN_TO_SERVING, between(login.orElse(claim.at()), last)));
    return new Takeover(
        gateway,
        epoch,
        claim.node(),
        cause(claim.node(), epoch, lines),
        outcome,
        claim.at(),
        outcome == Outcome.UNDER_WAY ? Optional.empty() : Optional.of(last),
        steps.build());
  }

  /** Clocks of several nodes may differ. */
  private static Duration between(Instant from, Instant to) {
    return to.isBefore(from) ? Duration.ZERO : Duration.between(from, to);
  }

  private static Optional<Instant> first(
      ImmutableList<HistoryEntry> lines, Epoch epoch, HistoryKind kind) {
    return lines.stream()
        .filter(line -> line.epoch().equals(epoch) && line.is(kind))
        .map(HistoryEntry::at)
        .findFirst();
  }

  private static Cause cause(NodeId node, Epoch epoch, ImmutableList<HistoryEntry> lines) {
    if (epoch.number() == 1) {
      return Cause.FIRST;
    }
    ImmutableList<HistoryEntry> former =
        lines.stream()
            .filter(line -> line.epoch().number() == epoch.number() - 1)
            .collect(ImmutableList.toImmutableList());
    if (former.isEmpty()) {
      return Cause.UNKNOWN;
    }
    return former.stream()
        .filter(line -> line.is(HistoryKind.CEDED))
        .findFirst()
        .map(ceded -> ceded.node().equals(node) ? Cause.RETURNED : Cause.HANDED_OVER)
        .orElse(Cause.LOST);
  }
}
