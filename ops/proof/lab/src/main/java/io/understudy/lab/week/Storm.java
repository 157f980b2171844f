package io.understudy.lab.week;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.fault.SupervisedHosts;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.HaltedOrders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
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

  /** A failure shows so much of the timeline before the last trade. */
  private static final Duration SHOWN = Duration.ofSeconds(20);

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
  private final List<Gaps.Span> spans = new ArrayList<>();
  private Optional<Halt> halt = Optional.empty();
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
    this.end = timeline.begin().plus(plan.length());
    this.blows = new ArrayDeque<>(plan.blows());
    this.nextLostAnswer = timeline.begin().plusSeconds(LOST_ANSWER_SECONDS_MAX / 2);
  }

  static void blow(StormPlan plan, LabCluster cluster, SupervisedHosts hosts, Narrator narrator) {
    narrator.chapter("The cluster");
    cluster.differences().settings().forEach(narrator::say);
    narrator.say(
        "The limits for a gap, %d s and %d s, are never stretched."
            .formatted(Gaps.GAP_MAX.toSeconds(), Gaps.GAP_MAX_MAKING_WAY.toSeconds()));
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
  }

  private void runAndReport(Alerts alerts, Narrator narrator) {
    try {
      run();
    } catch (LabException e) {
      if (!cluster.processes().interrupted()) {
        explain(narrator);
        report(alerts, narrator);
      }
      throw e;
    }
    report(alerts, narrator);
  }

  private void run() {
    while (Instant.now().isBefore(end) || !blows.isEmpty()) {
      step();
    }
    Instant over = Instant.now();
    timeline.event("no more faults");
    while (halt.isPresent() || !changes.areSettled() || !allTrade(programs, over)) {
      if (Instant.now().isAfter(over.plus(AFTERMATH_MAX))) {
        throw new LabException(
            "Trading has not resumed %d minutes after the storm"
                .formatted(AFTERMATH_MAX.toMinutes()));
      }
      step();
    }
    judge();
    compareViews();
    // Last, so that it hides no broken promise.
    Gaps gaps = gaps();
    if (gaps.lost(end).multipliedBy(2).compareTo(gaps.tradingTime(timeline.begin(), end)) > 0) {
      throw new LabException("Orders pass for less than half of the run; all else holds");
    }
  }

  private void step() {
    boolean struck = dealDueBlows();
    damage.goOn();
    halt =
        halt.filter(running ->
            !running.goOn(watch.leader(), damage::isCalmSince, this::checkHalt, this::probeHalt));
    market.move();
    Instant now = Instant.now();
    if (now.isAfter(nextBooking)) {
      keepBooks();
      nextBooking = now.plus(BOOKED_EVERY);
    }
    if (now.isAfter(nextLostAnswer) && now.isBefore(end)) {
      nextLostAnswer = now.plusSeconds(random.nextInt(10, LOST_ANSWER_SECONDS_MAX));
      damage.loseAnswer(random.nextBoolean());
    }
    if (now.isAfter(nextJudgement) && !spans.isEmpty()) {
      judge();
      nextJudgement = now.plus(JUDGED_EVERY);
    }
    Waiting.pause(POLL_PAUSE);
    note(struck);
  }

  /** The broker is read first: the programs have noted whatever it had by then. */
  private void keepBooks() {
    JsonNode book = broker.book(LabCluster.USER);
    Audit audit = new Audit(programs.log(), book);
    Optional<StatusWatch.Status> leader = watch.leader();
    changes.goOn(audit, leader);
    books.follow(audit);
    leader
        .filter(status -> status.phase().equals("SERVING"))
        .ifPresent(
            status -> books.deliverTo(cluster.expectedPositions(cluster.node(status.node()))));
  }

  /** A halt waits for the end of the one before it, and holds nothing else up. */
  private boolean dealDueBlows() {
    boolean struck = false;
    for (Blow blow : List.copyOf(blows)) {
      if (Instant.now().isBefore(timeline.begin().plus(blow.at()))) {
        break;
      }
      if (blow.kind().changesPositions()) {
        changes.deal(blow.kind());
        blows.remove(blow);
      } else if (blow.kind() != Blow.Kind.HALT) {
        struck |= damage.deal(blow);
        blows.remove(blow);
      } else if (halt.isEmpty()) {
        halt = Optional.of(new Halt(cluster.commandLine(), timeline, blow.lasts().orElseThrow()));
        blows.remove(blow);
      } else if (Instant.now().isAfter(end)) {
        blows.remove(blow);
      }
    }
    return struck;
  }

  private void note(boolean struck) {
    Instant now = Instant.now();
    Gaps.Weather weather = damage.weather();
    boolean halted = halt.filter(Halt::isInForce).isPresent();
    spans.add(
        new Gaps.Span(
            spans.isEmpty() ? timeline.begin() : spans.getLast().until(),
            now,
            halted && weather != Gaps.Weather.OUTAGE ? Gaps.Weather.HALT : weather,
            struck || weather == Gaps.Weather.FOUL,
            damage.isLeaderLame(),
            watch.leader().filter(leader -> leader.announcesWait(now)).isPresent()));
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
    gaps()
        .worst()
        .filter(Gaps.Gap::isTooLong)
        .ifPresent(gap -> {
          throw new LabException("A gap is too long: " + words(gap));
        });
  }

  private void noteProgram(JsonNode line) {
    timeline.status(
        "program " + line.path("program"),
        line.has("why") ? "does not trade" : "trades through " + line.path("node").asText());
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
    Instant lastTrade =
        programs.logs().stream()
            .map(log -> log.trades().getLast())
            .sorted()
            .findFirst()
            .orElseThrow();
    narrator.chapter("Before the failure");
    timeline.since(lastTrade.minus(SHOWN)).forEach(narrator::say);
    programs
        .logs()
        .forEach(log -> log.last("lost").map(JsonNode::toString).ifPresent(narrator::say));
  }

  private void report(Alerts alerts, Narrator narrator) {
    Gaps gaps = gaps();
    Instant until = Instant.now().isBefore(end) ? Instant.now() : end;
    Duration open = gaps.tradingTime(timeline.begin(), until);
    narrator.chapter("Figures");
    narrator.say(
        "Without trading while IBKR, a quorum and a healthy node were there: %d s"
            .formatted(gaps.missed().toSeconds()));
    narrator.say(
        "Outside halts and outages, orders passed for %d of %d s"
            .formatted(open.minus(gaps.lost(until)).toSeconds(), open.toSeconds()));
    gaps.worst().ifPresent(gap -> narrator.say("The worst gap: " + words(gap)));
    narrator.say("Orders that the lab itself sent during halts: " + haltedOrders.count());
    narrator.say(changes.summary());
    ImmutableList<String> critical = alerts.critical();
    narrator.say("Critical alerts: " + (critical.isEmpty() ? "none" : String.join(", ", critical)));
    narrator.say(Trading.summary(programs.log(), broker));
    narrator.say("What nodes and programs said is in " + writeTimeline());
  }

  private Path writeTimeline() {
    Path file =
        Installation.find()
            .root()
            .resolve("target/lab/storm-" + cluster.settings().drivers().getFirst() + ".txt");
    try {
      Files.createDirectories(file.getParent());
      return Files.write(file, timeline.since(Instant.EPOCH));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }

  private String words(Gaps.Gap gap) {
    return "from %s, %d s count, of %d s"
        .formatted(
            timeline.clock(gap.from()).strip(), gap.counted().toSeconds(), gap.limit().toSeconds());
  }

  private Gaps gaps() {
    return new Gaps(
        ImmutableList.copyOf(spans),
        programs.logs().stream()
            .map(log -> ImmutableSortedSet.copyOf(log.trades()))
            .collect(ImmutableList.toImmutableList()));
  }

  /** The programs are read first: the broker has whatever it had confirmed by then. */
  private Audit audit() {
    return new Audit(programs.log(), broker.book(LabCluster.USER));
  }

  private static boolean allTrade(Programs programs, Instant after) {
    return programs.logs().stream().allMatch(log -> log.tradesAfter(after) >= Trading.TRADES_MIN);
  }
}
