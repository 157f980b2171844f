package io.understudy.lab.week;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.understudy.lab.cluster.Interruptions;
import io.understudy.lab.cluster.Interruptions.Interruption;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the cluster's record of interruptions with what the programs saw. Each finding is one
 * sentence.
 *
 * @param trades when IBKR confirmed a request of any program
 * @param open the times in which a node showed a session and a gate that lets orders pass
 */
record RecordedGaps(
    Interruptions record,
    ImmutableSortedSet<Instant> trades,
    RangeSet<Instant> open,
    List<Disturbance> disturbances,
    Duration sessionTimeout) {
  private static final Duration TOLERANCE = Duration.ofSeconds(5);

  /** Reads the record since the watch began, prints it, and fails on a finding. */
  static void judge(
      LabCluster cluster,
      StatusWatch watch,
      EngineLog programs,
      List<Disturbance> disturbances,
      Narrator narrator) {
    String since = "--since=" + watch.begin();
    narrator.chapter("The record of interruptions");
    Interruptions record =
        Interruptions.of(
            cluster.commandLine().run(Waiting.PATIENCE, "interruptions", since, "-o", "json"));
    narrator.command(cluster.commandLine().run(Waiting.PATIENCE, "interruptions", since));
    if (record.from().isAfter(watch.begin().plus(TOLERANCE))) {
      throw new LabException("The record begins only at " + record.from());
    }
    Trading.expectNone(
        new RecordedGaps(
                record,
                ImmutableSortedSet.copyOf(programs.trades()),
                watch.openTimes(),
                disturbances,
                cluster.sessionTimeout())
            .findings());
    narrator.say("The record agrees with what the programs saw.");
  }

  ImmutableList<String> findings() {
    return Stream.of(
            gaps().flatMap(this::missingAtShutGate),
            gaps().flatMap(this::missingAtOpenGate),
            record.entries().stream().flatMap(entry -> invented(entry).stream()),
            record.entries().stream()
                .filter(entry -> !isExplained(entry))
                .map(entry -> "nothing that the lab did explains " + entry))
        .flatMap(Function.identity())
        .collect(ImmutableList.toImmutableList());
  }

  /** The times between two trades, and after the last one. */
  private Stream<Range<Instant>> gaps() {
    List<Range<Instant>> gaps = new ArrayList<>();
    Instant last = record.from();
    for (Instant trade : trades.subSet(record.from(), record.to())) {
      gaps.add(Range.closedOpen(last, trade));
      last = trade;
    }
    gaps.add(Range.closedOpen(last, record.to()));
    return gaps.stream().filter(gap -> isLonger(gap, TOLERANCE));
  }

  private Stream<String> missingAtShutGate(Range<Instant> gap) {
    RangeSet<Instant> recorded = recorded();
    return open.complement().subRangeSet(gap).asRanges().stream()
        .filter(shut -> isLonger(shut, tolerance(shut.lowerEndpoint())))
        .filter(shut ->
            !recorded.intersects(shut)
                || inner(shut, this::tolerance)
                    .filter(core -> !recorded.encloses(core))
                    .isPresent())
        .map(shut -> "the record lacks all or part of " + words(shut) + " with a shut gate");
  }

  /** A program's own start ends the gap, and has the limit that the storm gives it. */
  private Stream<String> missingAtOpenGate(Range<Instant> gap) {
    RangeSet<Instant> missing = TreeRangeSet.create(List.of(gap));
    missing.removeAll(recorded());
    missing.remove(Range.atLeast(gap.upperEndpoint().minus(ProgramGaps.AFTER_OPENING_MAX)));
    disturbances.stream()
        .filter(Disturbance::stopsStarts)
        .forEach(each -> missing.remove(each.time()));
    return missing.asRanges().stream()
        .filter(part -> isLonger(part, sessionTimeout))
        .map(part -> "the record lacks " + words(part) + " in which no program traded");
  }

  /** Also finds an end that is too early or too late. */
  private Optional<String> invented(Interruption entry) {
    return inner(time(entry), entry.isUnknown() ? _ -> sessionTimeout : this::tolerance)
        .filter(core ->
            // Programs are turned away behind an open gate.
            (open.intersects(core) && !entry.cause().equals("TurnedAway"))
                || !trades.subSet(core.lowerEndpoint(), core.upperEndpoint()).isEmpty())
        .map(_ -> "orders could pass during " + entry);
  }

  /** What has begun an interruption may also explain the entries that follow it directly. */
  private boolean isExplained(Interruption entry) {
    Instant begin = requireNonNull(recorded().rangeContaining(entry.from())).lowerEndpoint();
    return disturbances.stream()
        .filter(each -> each.time().isConnected(Range.closed(begin, entry.to())))
        .anyMatch(each -> each.causes().contains(entry.cause()));
  }

  private Duration tolerance(Instant moment) {
    Range<Instant> around = Range.closed(moment.minus(TOLERANCE), moment.plus(TOLERANCE));
    return disturbances.stream().anyMatch(each -> each.silent() && each.time().isConnected(around))
        ? sessionTimeout
        : TOLERANCE;
  }

  private RangeSet<Instant> recorded() {
    return TreeRangeSet.create(record.entries().stream().map(RecordedGaps::time).toList());
  }

  private static Range<Instant> time(Interruption entry) {
    return Range.closedOpen(entry.from(), entry.to());
  }

  /** Without the margins at both ends; empty if nothing is left. */
  private static Optional<Range<Instant>> inner(
      Range<Instant> time, Function<Instant, Duration> margin) {
    Instant from = time.lowerEndpoint().plus(margin.apply(time.lowerEndpoint()));
    Instant to = time.upperEndpoint().minus(margin.apply(time.upperEndpoint()));
    return from.isBefore(to) ? Optional.of(Range.closedOpen(from, to)) : Optional.empty();
  }

  private static boolean isLonger(Range<Instant> time, Duration limit) {
    return time.lowerEndpoint().plus(limit).isBefore(time.upperEndpoint());
  }

  private static String words(Range<Instant> time) {
    return "the %d s from %s"
        .formatted(
            Duration.between(time.lowerEndpoint(), time.upperEndpoint()).toSeconds(),
            time.lowerEndpoint());
  }
}
