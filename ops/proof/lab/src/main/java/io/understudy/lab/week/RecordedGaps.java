package io.understudy.lab.week;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.Streams;
import com.google.common.collect.TreeRangeSet;
import io.understudy.lab.cluster.Interruptions;
import io.understudy.lab.cluster.Interruptions.Interruption;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares the cluster's record of interruptions with what the programs saw. Each finding is one
 * sentence.
 *
 * @param begin of the time that is judged
 * @param trades when IBKR confirmed a request of any program
 * @param open the times in which a node showed a session and a gate that lets orders pass
 */
record RecordedGaps(
    Instant begin,
    Interruptions record,
    ImmutableSortedSet<Instant> trades,
    RangeSet<Instant> open,
    List<GapExplanation> disturbances,
    Duration sessionTimeout) {
  private static final Duration TOLERANCE = Duration.ofSeconds(5);

  /** An event takes over the first seconds of the trouble before it. */
  private static final Duration BEFORE_ITS_CAUSE = TOLERANCE.plusSeconds(5);

  /** A leader saves every 10 s. A standby that has just started cannot fill in the rest. */
  private static final Duration UNSAVED_MAX = TOLERANCE.plusSeconds(10);

  /** A probe times out sooner, and a leader that is cut off from IBKR hands over later. */
  private static final Duration NOTICED_WITHIN = Duration.ofSeconds(20);

  private static final Duration STALLED_AFTER = Duration.ofMinutes(3);

  /** How a node describes the odd login page of IB Gateway, and that of the Client Portal. */
  private static final Pattern ODD_PAGE =
      Pattern.compile("shows \"Survey|login page is not the expected one");

  private record Line(Range<Instant> time, String text) {}

  /**
   * Reads the record since the watch began, and puts both sides and the findings on the timeline.
   */
  static RecordedGaps read(
      LabCluster cluster,
      StatusWatch watch,
      Supplier<EngineLog> programs,
      List<GapExplanation> disturbances,
      Timeline timeline) {
    String since = "--since=" + timeline.begin();
    Interruptions record =
        Interruptions.of(
            cluster.commandLine().run(Waiting.PATIENCE, "interruptions", since, "-o", "json"));
    EngineLog passed =
        programs.get().withoutRepetitions(cluster.nodes().stream().flatMap(LabNode::logLines));
    RecordedGaps gaps =
        new RecordedGaps(
            timeline.begin(),
            record,
            ImmutableSortedSet.copyOf(passed.trades()),
            watch.openTimes(),
            List.copyOf(disturbances),
            cluster.sessionTimeout());
    timeline.event(
        "the record of interruptions, and what the lab has seen since " + timeline.begin());
    gaps.lines().forEach(timeline::note);
    return gaps;
  }

  /** In the order of their beginnings, and then the findings. */
  ImmutableList<String> lines() {
    Stream<Line> recorded =
        record.entries().stream()
            .map(entry ->
                new Line(
                    time(entry),
                    "RECORD %s (%s), %d logins: %s"
                        .formatted(entry.cause(), entry.kind(), entry.logins(), entry.sentence())));
    Range<Instant> all = Range.closed(record.from(), record.to());
    return Stream.concat(
            Streams.concat(
                    recorded,
                    gaps().map(gap -> new Line(gap, "no program traded")),
                    open.complement().subRangeSet(all).asRanges().stream()
                        .map(shut -> new Line(shut, "no gate was seen open")),
                    disturbances.stream()
                        .map(each -> new Line(each.time(), "explains " + each.causes())))
                .sorted(Comparator.comparing(line -> line.time().lowerEndpoint()))
                .map(line -> "%-34s %s".formatted(words(line.time()), line.text())),
            findings().stream().map(finding -> "FINDING: " + finding))
        .collect(ImmutableList.toImmutableList());
  }

  ImmutableList<String> findings() {
    return Streams.concat(
            Stream.of("the record begins only at " + record.from())
                .filter(_ -> record.from().isAfter(begin.plus(TOLERANCE))),
            gaps().flatMap(this::missingAtShutGate),
            gaps().flatMap(this::missingAtOpenGate),
            record.entries().stream().flatMap(entry -> invented(entry).stream()),
            record.entries().stream()
                .filter(entry -> !isExplained(entry))
                .map(entry -> "nothing that the lab did explains " + entry))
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

  /** Also finds a beginning that is too late, and an end that is too early. */
  private Stream<String> missingAtShutGate(Range<Instant> gap) {
    RangeSet<Instant> missing = unrecorded(gap);
    missing.removeAll(passing());
    return missing.asRanges().stream()
        .filter(part -> isLonger(part, tolerance(part.lowerEndpoint())))
        .map(part -> "the record lacks " + words(part) + " with a shut gate");
  }

  private Stream<String> missingAtOpenGate(Range<Instant> gap) {
    RangeSet<Instant> missing = unrecorded(gap);
    disturbances.stream()
        .filter(each -> each.hidden() == GapExplanation.Hidden.STARTS_FAIL)
        .forEach(each -> missing.remove(each.time()));
    return missing.asRanges().stream()
        .filter(part -> isLonger(part, sessionTimeout.plus(ownStart(part, gap))))
        .map(part -> "the record lacks " + words(part) + " in which no program traded");
  }

  /** A program starts after an interruption, after the loss of its relay, and at a gap's end. */
  private Duration ownStart(Range<Instant> part, Range<Instant> gap) {
    boolean leadsIn =
        part.lowerEndpoint().equals(gap.lowerEndpoint())
            && part.upperEndpoint().isBefore(gap.upperEndpoint());
    return leadsIn && silencesAround(part.lowerEndpoint()).findAny().isEmpty()
        ? Duration.ZERO
        : ProgramGaps.AFTER_OPENING_MAX;
  }

  private RangeSet<Instant> unrecorded(Range<Instant> gap) {
    return TreeRangeSet.create(recorded().complement().subRangeSet(gap));
  }

  /** Also finds an end that is too early or too late. */
  private Optional<String> invented(Interruption entry) {
    Duration unsaved = isUnseen(entry) ? UNSAVED_MAX : Duration.ZERO;
    Instant from = entry.from().plus(Comparators.max(unsaved, tolerance(entry.from())));
    Instant to = entry.to().minus(tolerance(entry.to()));
    return Optional.of(from)
        .filter(to::isAfter)
        .map(_ -> Range.closedOpen(from, to))
        .filter(core ->
            // Programs are turned away behind an open gate.
            (passing().intersects(core) && !entry.cause().equals("TurnedAway"))
                || !trades.subSet(core.lowerEndpoint(), core.upperEndpoint()).isEmpty())
        .map(_ -> "orders could pass during " + entry);
  }

  /** The open gates, without those that the lab knows to have led nowhere. */
  private RangeSet<Instant> passing() {
    RangeSet<Instant> passing = TreeRangeSet.create(open);
    disturbances.stream()
        .filter(each -> each.hidden() == GapExplanation.Hidden.ORDERS_FAIL)
        .map(each -> each.time().lowerEndpoint())
        .forEach(cut -> passing.remove(Range.closed(cut, cut.plus(NOTICED_WITHIN))));
    return passing;
  }

  /**
   * What has begun an interruption may also explain the entries that follow it directly. What
   * happens long after an entry's beginning does not explain it.
   */
  private boolean isExplained(Interruption entry) {
    Instant first = requireNonNull(recorded().rangeContaining(entry.from())).lowerEndpoint();
    if (entry.cause().equals("Stalled")
        && !isLonger(Range.closed(first, entry.to()), STALLED_AFTER.minus(TOLERANCE))) {
      return false;
    }
    Instant last =
        isUnseen(entry)
            ? entry.from().plus(UNSAVED_MAX)
            : Comparators.min(entry.from().plus(BEFORE_ITS_CAUSE), entry.to());
    Instant since = blamesIbkrForOddPage(entry) ? entry.from() : first;
    return disturbances.stream()
        .filter(each -> each.time().isConnected(Range.closed(since, last)))
        .anyMatch(each -> each.allowsCauseOf(entry));
  }

  /** That is true only if the node misses IBKR at that time, so no earlier fault explains it. */
  private static boolean blamesIbkrForOddPage(Interruption entry) {
    return entry.cause().equals("IbkrAway") && ODD_PAGE.matcher(entry.sentence()).find();
  }

  private static boolean isUnseen(Interruption entry) {
    return entry.cause().equals("Unseen");
  }

  private Duration tolerance(Instant moment) {
    return silencesAround(moment).anyMatch(each -> !each.causes().isEmpty())
        ? sessionTimeout
        : TOLERANCE;
  }

  private Stream<GapExplanation> silencesAround(Instant moment) {
    Range<Instant> around = Range.closed(moment.minus(TOLERANCE), moment.plus(TOLERANCE));
    return disturbances.stream().filter(each -> each.silent() && each.time().isConnected(around));
  }

  private RangeSet<Instant> recorded() {
    return TreeRangeSet.create(record.entries().stream().map(RecordedGaps::time).toList());
  }

  private static Range<Instant> time(Interruption entry) {
    return Range.closedOpen(entry.from(), entry.to());
  }

  private static boolean isLonger(Range<Instant> time, Duration limit) {
    return time.lowerEndpoint().plus(limit).isBefore(time.upperEndpoint());
  }

  private String words(Range<Instant> time) {
    Instant end = time.upperEndpoint().equals(Instant.MAX) ? record.to() : time.upperEndpoint();
    return "%s to %s (%s)"
        .formatted(
            clock(time.lowerEndpoint()),
            clock(end),
            Narrator.seconds(Duration.between(time.lowerEndpoint(), end)));
  }

  /** As on the timeline, with tenths. */
  private String clock(Instant moment) {
    Duration since = Comparators.max(Duration.between(begin, moment), Duration.ZERO);
    return Blow.clock(since).strip() + "." + since.toMillisPart() / 100;
  }
}
