package io.understudy.lab.week;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabPositions;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/**
 * The engine and the market, which go on whatever happens to the cluster, and the checks on both.
 * The market moves and the pager listens while this class waits. One thread.
 */
final class Trading implements AutoCloseable {
  private static final Duration POLL_PAUSE = Duration.ofMillis(200);

  /** So many confirmed requests in a row show that the engine trades. */
  static final int TRADES_MIN = 5;

  /** Otherwise the broker would refuse an order that comes twice, which IBKR is not known to do. */
  static final String FORGETFUL = "{\"kind\": \"forgetful-sessions\"}";

  static final String INSTANT_ORDERS = "{\"kind\": \"instant-orders\"}";

  private final LabCluster cluster;
  private final SimulatedBroker broker;
  private final Narrator narrator;
  private final Engine engine;
  private final Market market;
  private final Pager pager;
  private final OrderArchive archive;
  private boolean marketRests;

  /**
   * How much the engine trades.
   *
   * @param period between its requests; empty for about two a second
   * @param listed see {@link OrderArchive}
   */
  record Load(Optional<Duration> period, OptionalInt listed) {
    static final Load LIGHT = new Load(Optional.empty(), OptionalInt.empty());

    /**
     * Ten times as much; with REST, the relay holds it to IBKR's limits. The REST list ends at
     * 1,000 orders, and IB Gateway's stand-in reads all lists again after each request.
     */
    static Load heavy(LabCluster cluster) {
      return new Load(
          Optional.of(Duration.ofMillis(50)),
          OptionalInt.of(cluster.settings().speaksTws() ? 40 : 200));
    }
  }

  /** Returns when the engine has resting orders, and has booked a fill. */
  Trading(LabCluster cluster, int seed, Narrator narrator, Load load) {
    this.cluster = cluster;
    this.broker = cluster.broker();
    this.narrator = narrator;
    broker.addFault(FORGETFUL);
    if (load.period().isPresent()) {
      // The engine awaits each answer, so a real gateway's delays would take most of its load away.
      broker.addFault(INSTANT_ORDERS);
    }
    this.engine = Engine.start(cluster, seed, load.period());
    this.archive = new OrderArchive(broker, load.listed());
    this.market = new Market(broker, seed, Market.Flow.QUIET);
    this.pager = new Pager(cluster);
    awaitTrades(Instant.EPOCH, Waiting.PATIENCE);
    await("the first fill", Waiting.PATIENCE, () -> !engine.log().of("booked").isEmpty());
  }

  EngineLog log() {
    return engine.log();
  }

  Pager pager() {
    return pager;
  }

  /** Waits for something that completes the sentence "Waited in vain for …". */
  void await(String what, Duration limit, BooleanSupplier condition) {
    if (!goOnUntil(limit, condition)) {
      throw new LabException(
          "Waited %d s in vain for %s; the engine last lost its connection with %s"
              .formatted(limit.toSeconds(), what, engine.log().last("lost").orElse(null)));
    }
  }

  void goOnFor(Duration time) {
    var _ = goOnUntil(time, () -> false);
  }

  /** Waits until the engine trades again; its first request must be confirmed within the limit. */
  void awaitTrades(Instant after, Duration limit) {
    await("trading", limit, () -> tradesAfter(after) > 0);
    await("more trading", Waiting.PATIENCE, () -> tradesAfter(after) >= TRADES_MIN);
  }

  long tradesAfter(Instant moment) {
    return engine.log().tradesAfter(moment);
  }

  /**
   * Stops the trading by that cause, and fills an order in the gap. Returns when the engine noticed
   * it, which may be after the next node has compared positions.
   */
  Instant interrupt(Runnable cause) {
    Instant begun = Instant.now();
    cause.run();
    if (!marketRests) {
      market.fill();
    }
    await(
        "the engine to lose its connection",
        Waiting.PATIENCE,
        () -> engine.log().firstAfter(begun, "lost").isPresent());
    Instant noticed = engine.log().firstAfter(begun, "lost").orElseThrow();
    if (!marketRests && tradesAfter(noticed) == 0) {
      market.fill();
    }
    return noticed;
  }

  /** Meanwhile no order fills, not even in a gap, except by {@link #fill}. */
  void whileMarketRests(Runnable story) {
    marketRests = true;
    story.run();
    marketRests = false;
  }

  /** Fills a part of an order, and waits until the engine has booked it. */
  void fill() {
    market.fill();
    checkBooks();
  }

  /**
   * Waits until the node has the engine's current books, and keeps later ones from all nodes. The
   * market must rest.
   */
  void holdBooks(LabNode leader) {
    // The engine delivers its books only when they change, and the last may have gone elsewhere.
    fill();
    await("the books on node " + leader.id(), Waiting.PATIENCE, () -> hasCurrentBooks(leader));
    PrivateFiles.write(Engine.booksHeld(cluster), "");
  }

  boolean hasCurrentBooks(LabNode node) {
    JsonNode shares =
        engine.log().last("books").orElseThrow().at("/positions/" + LabPositions.AAPL);
    return read(cluster.expectedPositions(node)).equals(LabPositions.table(shares.asInt()));
  }

  void releaseBooks() {
    if (!Engine.booksHeld(cluster).toFile().delete()) {
      throw new LabException("Cannot delete " + Engine.booksHeld(cluster));
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + file, e);
    }
  }

  /** Fails unless the broker has filled an order in the gap around that moment. */
  void expectFillInGap(Instant moment) {
    EngineLog.Gap gap = engine.log().gapsAfter(moment).findFirst().orElseThrow();
    if (fillsIn(gap) == 0) {
      throw new LabException("No fill fell into the gap " + gap + ", so the event shows nothing");
    }
  }

  /** Makes the engine trade through that node; with the TWS API, quotes stream there too. */
  void connectThrough(LabNode node) {
    for (int turn = 0; !isThrough(node, "connected"); turn++) {
      if (turn > cluster.nodes().size()) {
        throw new LabException("The engine cannot connect through " + node.id());
      }
      Instant moved = Instant.now();
      engine.moveToNextRelay();
      await(
          "the engine's next connection",
          Waiting.PATIENCE,
          () -> engine.log().firstAfter(moved, "connected").isPresent());
    }
    awaitTrades(Instant.now(), Waiting.PATIENCE);
    if (cluster.settings().speaksTws()) {
      await("market data", Waiting.PATIENCE, () -> isThrough(node, "quoted"));
    }
  }

  /** The longest pause since the moment, and the fills in it. */
  String longestGap(Instant after) {
    EngineLog.Gap gap =
        engine
            .log()
            .gapsAfter(after)
            .max(Comparator.comparing(EngineLog.Gap::length))
            .orElseThrow();
    return "%9s, fills meanwhile: %d".formatted(Narrator.seconds(gap.length()), fillsIn(gap));
  }

  /** The market rests until the engine has booked all fills. Then everything must agree. */
  void checkBooks() {
    checkOrdersAndLogins();
    Duration limit = cluster.pace().stretch(Duration.ofMinutes(1));
    if (!Waiting.until(limit, POLL_PAUSE, () -> audit().ofBooks().isEmpty())) {
      expectNone(audit().ofBooks());
    }
    narrator.say("The engine's books equal the broker's.");
  }

  void checkOrdersAndLogins() {
    expectNone(audit().ofOrders());
    checkLogins(broker);
  }

  /** Fails if the broker has seen a promise broken. */
  static void checkLogins(SimulatedBroker broker) {
    JsonNode report = broker.report();
    expectNone(report.path("violationList").valueStream().map(JsonNode::toString).toList());
    if (report.path("bans").asInt() > 0) {
      throw new LabException("IBKR shut an address out: " + report.path("pacingAnswersByCaller"));
    }
    if (broker.hasLockedAnyUser()) {
      throw new LabException("IBKR has locked the user");
    }
  }

  String summary() {
    return summary(audit(), broker);
  }

  static String summary(Audit audit, SimulatedBroker broker) {
    EngineLog log = audit.engine();
    return "%d orders, %d changes, %d cancellations, %d fills booked, %d logins"
        .formatted(
            audit.broker().path("orders").size(),
            log.of("changed").size(),
            log.of("cancelled").size(),
            log.of("booked").size(),
            broker.report().at("/logins/total").asInt());
  }

  @Override
  public void close() {
    engine.stop();
  }

  private boolean goOnUntil(Duration limit, BooleanSupplier condition) {
    return Waiting.until(
        limit,
        POLL_PAUSE,
        () -> {
          if (!marketRests) {
            market.move();
          }
          archive.collectIfDue();
          pager.listen();
          return condition.getAsBoolean();
        });
  }

  private boolean isThrough(LabNode node, String event) {
    return engine
        .log()
        .last(event)
        .filter(line -> line.path("node").asText().equals(node.id()))
        .isPresent();
  }

  private long fillsIn(EngineLog.Gap gap) {
    return archive
        .wholeBook()
        .path("executions")
        .valueStream()
        .map(fill -> Instant.parse(fill.path("time").asText()))
        .filter(gap::contains)
        .count();
  }

  /** The engine is read first: the broker has whatever it had confirmed by then. */
  private Audit audit() {
    EngineLog log = engine.log();
    JsonNode book = archive.wholeBook();
    book.withArrayProperty("positions").removeIf(row -> row.path("conid").asInt() == Savings.FUND);
    return new Audit(log, book);
  }

  static void expectNone(List<String> findings) {
    if (!findings.isEmpty()) {
      throw new LabException(
          "%d findings: %s"
              .formatted(findings.size(), String.join("; ", findings.stream().limit(5).toList())));
    }
  }
}
