package io.understudy.node.driver.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.node.driver.rest.ExecutionList;
import io.understudy.node.driver.rest.ListRequest;
import io.understudy.node.program.Countdown;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Has IBKR's lists of orders and executions read into the cache, when an order waits for them. One
 * reading serves all orders of an account, and outlasts the request that began it. Any thread.
 */
final class OrderSearch {
  /** After this, the lists are tried only now and then, with the same time between two tries. */
  static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(30);

  /** How long orders wait for such a try: the lists may be back, after an outage or a ban. */
  private static final Duration RETRY_WAIT_MAX = Duration.ofSeconds(3);

  private static final String EXECUTIONS = ExecutionList.target(ExecutionList.DAYS_MIN);

  /** Between two rounds. The pacing adds what IBKR's limits require. */
  private static final Duration PAUSE = Duration.ofMillis(200);

  private static final Duration ROUND_MAX = Duration.ofSeconds(15);
  private static final int ACCOUNTS_MAX = 256;

  /** The reading of one account. */
  private static final class Reading {
    private final Instant begun;
    private volatile long mark;
    private volatile Thread thread = Thread.ofVirtual().unstarted(() -> {});
    private Instant lastStart;

    /** The gate of the last one who has asked for it. */
    private volatile BooleanSupplier gate = () -> false;

    Reading(Instant begun) {
      this.begun = begun;
      this.lastStart = begun;
    }
  }

  private final RequestStage next;
  private final IdempotencyCache cache;
  private final InstantSource clock;
  private final Map<String, Reading> readings = IdempotencyCache.bounded(ACCOUNTS_MAX);

  /** One list at a time: a parsed one takes megabytes. */
  private final Object parsing = new Object();

  /**
   * @param next adds the lists of orders that pass it to the cache
   */
  OrderSearch(RequestStage next, IdempotencyCache cache, InstantSource clock) {
    this.next = next;
    this.cache = cache;
    this.clock = clock;
  }

  /** The lists get a new chance after a login. */
  void beginLogin() {
    readings.clear();
  }

  /** Takes the executions that a trading program has read, while the cache lacks them. */
  void readAlong(Request request, Response response) {
    int days = ListRequest.days(request.target());
    if (days >= ExecutionList.DAYS_MIN
        && request.target().equals(ExecutionList.target(days))
        && !cache.areExecutionsRead(cache.session())) {
      add("", response);
    }
  }

  /**
   * Sees to it that the lists of an account are read after a mark. Returns at once.
   *
   * @return false when that has failed for so long that it is not worth waiting
   */
  synchronized boolean pursue(String account, long mark, Caller caller) {
    Reading reading = readings.get(account);
    if (reading == null || cache.isRead(account, reading.mark)) {
      reading = new Reading(clock.instant());
      readings.put(account, reading);
    }
    reading.mark = Math.max(reading.mark, mark);
    reading.gate = caller.gate();
    boolean hopeful = isWithinTimeout(reading.begun);
    if (!reading.thread.isAlive() && (hopeful || !isWithinTimeout(reading.lastStart))) {
      Reading started = reading;
      reading.lastStart = clock.instant();
      reading.thread = Thread.ofVirtual().name("order-search").start(() -> read(account, started));
    }
    return hopeful
        || (reading.thread.isAlive()
            && clock.instant().isBefore(reading.lastStart.plus(RETRY_WAIT_MAX)));
  }

  /**
   * Has the orders of an account read from that time on, for as long as the caller waits. Returns
   * at once. A failure counts against no search.
   */
  void watch(String account, Duration from, Caller caller) {
    Thread.ofVirtual()
        .name("order-watch")
        .start(() -> {
          for (Duration pause = from;
              Countdown.of(pause).pause(pause) && caller.isWanted();
              pause = PAUSE) {
            readOrders(account, caller);
          }
        });
  }

  /** IBKR takes no orders either, so the lists may return with them: the next order tries them. */
  synchronized void retrySoon(String account) {
    Reading reading = readings.get(account);
    if (reading != null) {
      reading.lastStart = reading.begun;
    }
  }

  private void read(String account, Reading reading) {
    Caller caller = new Caller(() -> reading.gate.getAsBoolean(), () -> true);
    BooleanSupplier isNeeded =
        () -> readings.get(account) == reading && !cache.isRead(account, reading.mark);
    do {
      Countdown round = Countdown.of(ROUND_MAX);
      BooleanSupplier mayAsk = () -> isNeeded.getAsBoolean() && !round.isOver();
      Caller forOrders =
          new Caller(
              caller.gate(),
              () -> mayAsk.getAsBoolean() && !cache.areOrdersRead(account, reading.mark));
      if (forOrders.isWanted()) {
        readOrders(account, forOrders);
      }
      if (mayAsk.getAsBoolean() && !cache.areExecutionsRead(reading.mark)) {
        add(account, next.send(Request.of("GET", EXECUTIONS), new Caller(caller.gate(), mayAsk)));
      }
    } while (isNeeded.getAsBoolean()
        && Countdown.of(PAUSE).pause(PAUSE)
        && caller.isAdmitted()
        && isWithinTimeout(reading.begun));
    if (!caller.isAdmitted()) {
      // It was not the lists that failed.
      readings.remove(account, reading);
    }
  }

  private void readOrders(String account, Caller caller) {
    var _ = next.send(Request.of("GET", OrderPages.LIST + "?accountId=" + account), caller);
  }

  private void add(String account, Response response) {
    synchronized (parsing) {
      JsonNode rows = response.json();
      if (response.ok() && rows.isArray()) {
        cache.add(new ExecutionList(account, rows));
      }
    }
  }

  private boolean isWithinTimeout(Instant since) {
    return Duration.between(since, clock.instant()).compareTo(SEARCH_TIMEOUT) < 0;
  }
}
