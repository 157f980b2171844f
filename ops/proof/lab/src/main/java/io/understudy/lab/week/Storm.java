package io.understudy.lab.week;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.RangeSet;
import com.google.common.collect.Streams;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.fault.SupervisedHosts;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.HaltedOrders;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a {@link StormPlan} on a cluster without an operator, and judges it. It ends as soon as a
 * promise is broken. One thread.
 */
final class Storm {
  private static final String LAG = "{\"kind\": \"lagging-lists\", \"delay\": \"5s\"}";
  private static final Duration POLL_PAUSE = Duration.ofMillis(250);
  private static final Duration BOOKED_EVERY = Duration.ofSeconds(1);
  private static final Duration JUDGED_EVERY = Duration.ofSeconds(3);
  private static final int LOST_ANSWER_SECONDS_MAX = 60;

  /** Pauses that the status announces are excused, but a run has to end. */
  private static final Duration AFTERMATH_MAX = Duration.ofMinutes(10);

  /** A failure shows so much of the timeline: the longest gap, and its cause. */
  private static final Duration SHOWN = Gaps.GAP_MAX_MAKING_WAY.plusSeconds(30);

  private static final int PROGRAM_LINES_SHOWN = 12;

  private final LabCluster cluster;
  private final SimulatedBroker broker;
  private final Programs programs;
  private final Timeline timeline;
  private final StatusWatch watch;
  private final Damage damage;
  private final Books books;
  private final PositionChanges changes;
  private final Market market;
  private final HaltedOrders haltedOrders;
  private final Random random;
  private final Instant end;
  private final Deque<Blow> blows;
  private final int seed;
  private final Pauses pauses;
  private final List<Span> spans = new ArrayList<>();
  private final List<Instant> lostAnswers = new ArrayList<>();
  private final List<FalseAlarms.Cause> halts = new ArrayList<>();
  private Optional<Halt> halt = Optional.empty();
  private boolean recordRead;
  private Instant nextLostAnswer;
  private Instant nextBooking = Instant.EPOCH;
  private Instant nextJudgement = Instant.EPOCH;

  private Storm(
      StormPlan plan,
      LabCluster cluster,
      Programs programs,
      Timeline timeline,
      StatusWatch watch,
      Damage damage,
      Books books) {
    this.books = books;
    this.changes = new PositionChanges(cluster, books, timeline, plan.seed());
    this.cluster = cluster;
    this.broker = cluster.broker();
    this.programs = programs;
    this.timeline = timeline;
    this.watch = watch;
    this.damage = damage;
    this.market = new Market(broker, plan.seed(), Market.Flow.BUSY);
    this.haltedOrders = new HaltedOrders(cluster);
    this.random = new Random(plan.seed());
    this.seed = plan.seed();
    this.pauses =
        new Pauses(
            cluster.settings().drivers().getFirst(),
            () -> cluster.nodes().stream().flatMap(LabNode::logLines));
    this.end = timeline.begin().plus(plan.length());
    this.blows = new ArrayDeque<>(plan.blows());
    this.nextLostAnswer = timeline.begin().plusSeconds(LOST_ANSWER_SECONDS_MAX / 2);
  }

  static void blow(StormPlan plan, LabCluster cluster, SupervisedHosts hosts, Narrator narrator) {
    narrator.chapter("The cluster");
    cluster.differences().settings().forEach(narrator::say);
    narrator.say(
        "The limits for a gap, %d s, %d s and %d s, are never stretched."
            .formatted(
                Gaps.GAP_MAX.toSeconds(),
                Gaps.GAP_MAX_AFTER_SILENCE.toSeconds(),
                Gaps.GAP_MAX_MAKING_WAY.toSeconds()));
    Books books = PositionChanges.openAccount(cluster);
    cluster.broker().addFault(Trading.FORGETFUL);
    cluster.broker().addFault(LAG);
    Alerts alerts = new Alerts(cluster);
    try (Programs programs = new Programs(cluster, plan.seed())) {
      if (!Waiting.until(Waiting.PATIENCE, POLL_PAUSE, () -> allTrade(programs, Instant.EPOCH))) {
        throw new LabException("No trading before the storm: " + programs.log().last("lost"));
      }
      Timeline timeline = new Timeline(narrator);
      narrator.chapter("The storm, from " + timeline.begin());
      try (StatusWatch watch = new StatusWatch(cluster, timeline);
          Damage damage = new Damage(cluster, hosts, watch, timeline)) {
        new Storm(plan, cluster, programs, timeline, watch, damage, books)
            .runAndReport(alerts, narrator);
      }
    }
    // A clean stop would hand over, or wait for a host that is cut off. Only a failure needs it,
    // for its journals.
    hosts.close();
    cluster.nodes().forEach(LabNode::kill);
  }

  private void runAndReport(Alerts alerts, Narrator narrator) {
    try {
      run();
      List<String> ofRecord = readRecord().findings();
      compareViews();
      List<String> ofAlerts =
          new FalseAlarms(Stream.concat(damage.causes(), changes.causes()).toList())
              .among(alerts.critical());
      Trading.expectNone(Stream.concat(ofAlerts.stream(), ofRecord.stream()).toList());
    } catch (RuntimeException e) {
      LabException failure =
          e instanceof LabException known
              ? known
              : new LabException(Throwables.getStackTraceAsString(e), e);
      if (!cluster.processes().interrupted()) {
        timeline.event("failed: " + failure.getMessage());
        try {
          explain(narrator);
          readRecordAfterFailure();
          report(alerts, narrator);
        } catch (RuntimeException also) {
          narrator.say("The report is incomplete: " + also);
        }
      }
      throw failure;
    }
    report(alerts, narrator);
  }

  private void run() {
    while (Instant.now().isBefore(end) || !blows.isEmpty()) {
      step();
    }
    Instant over = Instant.now();
    timeline.event("no more faults");
    while (halt.isPresent()
        || !changes.areSettled()
        || spans.getLast().gate() != Span.Gate.OPEN
        || !allTrade(programs, over)) {
      if (Instant.now().isAfter(over.plus(AFTERMATH_MAX))) {
        throw new LabException(
            "Trading has not resumed %d minutes after the storm"
                .formatted(AFTERMATH_MAX.toMinutes()));
      }
      step();
    }
    judge();
  }

  private RecordedGaps readRecord() {
    recordRead = true;
    Driver driver = cluster.settings().drivers().getFirst();
    List<GapExplanation> disturbances =
        Stream.concat(
                Streams.concat(damage.causes(), changes.causes(), halts.stream())
                    .map(blow -> GapExplanation.of(blow, cluster.sessionTimeout(), driver)),
                watch.refusalTimes().asRanges().stream().map(GapExplanation::ofRefusal))
            .toList();
    return RecordedGaps.read(cluster, watch, programs::log, disturbances, timeline);
  }

  private void readRecordAfterFailure() {
    try {
      if (!recordRead) {
        var _ = readRecord();
      }
    } catch (LabException e) {
      timeline.event("the record of interruptions cannot be read: " + e.getMessage());
    }
  }

  private void step() {
    Span.Hit hit = dealDueBlows();
    note(hit);
    damage.goOn();
    halt =
        halt.filter(running ->
            !running.goOn(watch.leader(), damage::isCalmSince, this::checkHalt, this::probeHalt));
    if (halt.isEmpty() && !halts.isEmpty() && halts.getLast().until().equals(Instant.MAX)) {
      halts.add(halts.removeLast().ended());
    }
    market.move();
    Instant now = Instant.now();
    if (now.isAfter(nextBooking)) {
      keepBooks();
      nextBooking = now.plus(BOOKED_EVERY);
    }
    if (now.isAfter(nextLostAnswer) && now.isBefore(end)) {
      nextLostAnswer = now.plusSeconds(random.nextInt(10, LOST_ANSWER_SECONDS_MAX));
      if (damage.loseAnswer(random.nextBoolean())) {
        lostAnswers.add(now);
        timeline.status("lab", "orders lost answer " + lostAnswers.size());
      }
    }
    if (now.isAfter(nextJudgement)) {
      judge();
      nextJudgement = now.plus(JUDGED_EVERY);
    }
    Waiting.pause(POLL_PAUSE);
  }

  /** The broker is read first: the programs have noted whatever it had by then. */
  private void keepBooks() {
    JsonNode book = broker.book(LabCluster.USER);
    Audit audit = new Audit(programs.log(), book);
    Optional<StatusWatch.Status> leader = watch.leader();
    changes.goOn(audit, leader);
    books.follow(audit);
    leader
        .filter(StatusWatch.Status::hasSession)
        .ifPresent(
            status -> books.deliverTo(cluster.expectedPositions(cluster.node(status.node()))));
  }

  /** A halt waits for the end of the one before it, and holds nothing else up. */
  private Span.Hit dealDueBlows() {
    Span.Hit hit = Span.Hit.NONE;
    for (Blow blow : List.copyOf(blows)) {
      if (Instant.now().isBefore(timeline.begin().plus(blow.at()))) {
        break;
      }
      if (blow.kind().changesPositions()) {
        changes.deal(blow.kind());
        blows.remove(blow);
      } else if (blow.kind() != Blow.Kind.HALT) {
        hit = Comparators.max(hit, damage.deal(blow));
        blows.remove(blow);
      } else if (halt.isEmpty()) {
        halts.add(new FalseAlarms.Cause(blow.kind(), ""));
        halt = Optional.of(new Halt(cluster.commandLine(), timeline, blow.lasts().orElseThrow()));
        blows.remove(blow);
      } else if (Instant.now().isAfter(end)) {
        blows.remove(blow);
      }
    }
    return hit;
  }

  private void note(Span.Hit hit) {
    Span.Weather weather = damage.weather();
    boolean halted = halt.filter(Halt::isInForce).isPresent();
    Optional<StatusWatch.Status> leader = watch.leader();
    Optional<StatusWatch.Status> blind = leader.filter(status -> damage.blinds(status.node()));
    boolean hangs =
        damage.isLeaderLame() && blind.filter(StatusWatch.Status::hasSession).isPresent();
    Span span =
        new Span(
            spans.isEmpty() ? timeline.begin() : spans.getLast().until(),
            Instant.now(),
            halted && weather != Span.Weather.OUTAGE ? Span.Weather.HALT : weather,
            leader
                .map(this::gate)
                .orElseGet(() -> damage.areAllStarting() ? Span.Gate.WAITING : Span.Gate.SHUT),
            weather == Span.Weather.FOUL
                ? Span.Hit.LEADER
                : Comparators.max(hit, hangs ? Span.Hit.PROGRAMS : Span.Hit.NONE),
            damage.isAnyNodeSilent(),
            damage.isLeaderLame());
    spans.add(span);
    changes.note(span, leader, blind.isPresent());
    timeline.status("judge", "weather %s, gate %s".formatted(span.weather(), span.gate()));
  }

  private Span.Gate gate(StatusWatch.Status leader) {
    Instant now = Instant.now();
    Optional<Instant> pause = leader.pausesUntil().filter(now::isBefore);
    if (pause.isPresent()) {
      Span.Gate gate = pauses.judge(leader.reason(), pause.get(), now);
      if (pause.get().isAfter(end.plus(AFTERMATH_MAX))) {
        throw new LabException("So many logins have failed that trading cannot resume: " + leader);
      }
      return gate;
    }
    if (leader.open() && !leader.refuses() && !damage.blinds(leader.node())) {
      return Span.Gate.OPEN;
    }

    return leader.starts() || leader.reason().equals("CodeStepAwaited") || changes.awaitBooks()
        ? Span.Gate.WAITING
        : Span.Gate.SHUT;
  }

  private void judge() {
    watch
        .operatorNeeded()
        .ifPresent(sentence -> {
          throw new LabException(sentence);
        });
    for (EngineLog log : programs.logs()) {
      log.of("connected", "lost").reverse().stream().findFirst().ifPresent(this::noteProgram);
    }
    Trading.expectNone(audit().ofOrders());
    haltedOrders.expectNoneAtBroker();
    Trading.checkLogins(broker);
    worstGaps()
        .forEach((what, gap) -> {
          if (gap.isTooLong()) {
            throw new LabException("A gap %s is too long: %s".formatted(what, words(gap)));
          }
        });
  }

  /** By words that complete "a gap". */
  private Map<String, Gaps.Gap> worstGaps() {
    Map<String, Gaps.Gap> worst = new LinkedHashMap<>();
    new Gaps(spans).worst().ifPresent(gap -> worst.put("at the gate", gap));
    programGaps()
        .forEach((name, gaps) -> {
          Gaps.Gap.worst(gaps.afterOpenings())
              .ifPresent(gap -> worst.put("of " + name + " after an undisturbed opening", gap));
          gaps.longest().ifPresent(gap -> worst.put("of " + name + " at an open gate", gap));
        });
    return worst;
  }

  private void noteProgram(JsonNode line) {
    timeline.status(
        "program " + line.path("program"),
        line.has("why")
            ? "does not trade: " + line.path("why").asText()
            : "trades through " + line.path("node").asText());
  }

  /** The broker is read first: the programs have noted whatever it had by then. */
  private void checkHalt(Instant done, Instant until) {
    JsonNode book = broker.book(LabCluster.USER);
    Trading.expectNone(new Audit(programs.log(), book).ofStop(done, until, "during a halt"));
  }

  /**
   * The programs may spend a short halt reading lists, and they repeat a refused order. So the lab
   * sends orders of its own. No fault begins meanwhile.
   */
  private void probeHalt() {
    for (LabNode node : cluster.nodes()) {
      switch (cluster.settings().onHalt()) {
        case SHUT -> haltedOrders.expectShut(node);
        case REFUSE_ORDERS ->
            timeline.event(node.id() + " refuses an order: " + haltedOrders.expectOnlyReads(node));
      }
    }
  }

  /** Market and programs rest until all fills are booked. Then everything must agree. */
  private void compareViews() {
    broker.removeFaults("answer-withheld");
    broker.removeFaults("answer-dropped");
    programs.idle();
    if (!Waiting.until(
        cluster.pace().stretch(Duration.ofMinutes(1)),
        Duration.ofSeconds(1),
        () -> differences().isEmpty())) {
      Trading.expectNone(differences());
    }
    timeline.event("the programs' resting orders and books equal the broker's");
  }

  private List<String> differences() {
    Audit audit = audit();
    return Stream.of(audit.ofOrders(), audit.ofResting(), audit.ofBooks(changes.besidesFills()))
        .flatMap(List::stream)
        .toList();
  }

  private void explain(Narrator narrator) {
    narrator.chapter("Before the failure");
    timeline.since(Instant.now().minus(SHOWN)).forEach(narrator::say);
    narrator.say("The whole timeline is in " + writeTimeline());
    narrator.command(cluster.commandLine().run(Waiting.PATIENCE, "status"));
    PrivateFiles.write(
        cluster.directory().resolve("broker-book.json"), broker.book(LabCluster.USER).toString());
    for (EngineLog log : programs.logs()) {
      List<JsonNode> lines =
          log.of("connected", "lost", "sent", "refused", "placed", "changed", "cancelled");
      lines.stream()
          .skip(Math.max(0, lines.size() - PROGRAM_LINES_SHOWN))
          .forEach(line -> narrator.say(timeline.clock(EngineLog.at(line)) + "  " + line));
    }
  }

  private void report(Alerts alerts, Narrator narrator) {
    Gaps gaps = new Gaps(spans);
    narrator.chapter("Figures");
    narrator.say(
        "While IBKR, a quorum and a healthy node were there, the gate was: "
            + Stream.of(Span.Gate.values())
                .map(gate ->
                    "%s %d s"
                        .formatted(Ascii.toLowerCase(gate.name()), gaps.time(gate).toSeconds()))
                .collect(Collectors.joining(", ")));
    programGaps()
        .forEach((name, own) ->
            narrator.say(
                "Outside halts and outages, %s traded for %d %% of the time"
                    .formatted(name, own.share())));
    worstGaps().forEach((what, gap) -> narrator.say("The worst gap " + what + ": " + words(gap)));
    narrator.say(
        "The machine's load in the last minute: %.1f"
            .formatted(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()));
    narrator.say("Orders that the lab itself sent during halts: " + haltedOrders.count());
    narrator.say(changes.summary());
    narrator.say(Trading.summary(audit(), broker));
    narrator.say("What nodes and programs said is in " + writeTimeline());
    List<String> critical =
        alerts.critical().stream().map(Alerts.Fired::toString).sorted().toList();
    narrator.say("Critical alerts: " + (critical.isEmpty() ? "none" : String.join(", ", critical)));
  }

  private Path writeTimeline() {
    return timeline.write("storm-%s-%d".formatted(cluster.settings().drivers().getFirst(), seed));
  }

  private String words(Gaps.Gap gap) {
    return "from %s, %d s count, of %d s"
        .formatted(
            timeline.clock(gap.from()).strip(), gap.counted().toSeconds(), gap.limit().toSeconds());
  }

  private Map<String, ProgramGaps> programGaps() {
    RangeSet<Instant> losses = ProgramGaps.losses(lostAnswers, programs.log().trades());
    Map<String, ProgramGaps> gaps = new LinkedHashMap<>();
    for (EngineLog log : programs.logs()) {
      gaps.put(
          "program " + (gaps.size() + 1),
          new ProgramGaps(
              spans,
              ImmutableSortedSet.copyOf(log.requests()),
              ImmutableSortedSet.copyOf(log.trades()),
              losses));
    }
    return gaps;
  }

  /** The programs are read first: the broker has whatever it had confirmed by then. */
  private Audit audit() {
    return new Audit(programs.log(), broker.book(LabCluster.USER));
  }

  private static boolean allTrade(Programs programs, Instant after) {
    return programs.logs().stream().allMatch(log -> log.tradesAfter(after) >= Trading.TRADES_MIN);
  }
}
