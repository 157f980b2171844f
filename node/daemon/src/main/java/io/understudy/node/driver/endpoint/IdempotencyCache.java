package io.understudy.node.driver.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.driver.rest.ExecutionList;
import io.understudy.node.driver.rest.OrderList;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What this node knows of the orders that have an id of their own: from IBKR's answers to them, and
 * from its lists of orders and executions. Events are ordered by <em>marks</em>, which only grow.
 * Any thread.
 */
final class IdempotencyCache {
  /** IBKR allows an id again after this. */
  private static final Duration ID_LIFETIME = Duration.ofHours(24);

  /**
   * The last order of the former session may take a while to appear in the lists. IBKR gives each
   * list once in this time, and the first is not loaded, so waiting for it delays no order.
   */
  static final Duration SETTLING = Duration.ofSeconds(5);

  /** An empty list that IBKR does not mark as loaded counts this long after the first one. */
  private static final Duration LOADING = Duration.ofSeconds(20);

  /** Each reader of a shared list adds it. Within this time, IBKR cannot have given another. */
  private static final Duration SAME_ANSWER = Duration.ofSeconds(4);

  /** An older status is not told to a program, unless it is final. */
  static final Duration STATUS_LIFETIME = Duration.ofSeconds(30);

  private static final ImmutableSet<String> FINAL = ImmutableSet.of("Filled", "Cancelled");

  private static final int ORDERS_MAX = 10_000;
  private static final int ACCOUNTS_MAX = 256;

  /** An order as its program names it. */
  record Id(String account, String name) {}

  /** What became of an order. */
  sealed interface Outcome {}

  /**
   * IBKR has it.
   *
   * @param number empty while it is not known
   * @param status empty while it is not known, or may be out of date
   * @param executed the quantity in the list of executions
   * @param terms empty while they are not known. An execution shows neither type nor price
   */
  record Placed(String number, String status, BigDecimal executed, Optional<RestOrderTerms> terms)
      implements Outcome {
    static final Placed WITHOUT_DETAILS = executed("", BigDecimal.ZERO);

    static Placed of(String number, String status, RestOrderTerms terms) {
      return new Placed(number, status, BigDecimal.ZERO, Optional.of(terms));
    }

    static Placed executed(String number, BigDecimal quantity) {
      return new Placed(number, "", quantity, Optional.empty());
    }

    /** Adds what was learnt later about the same order. */
    Placed updatedBy(Placed later) {
      return new Placed(
          number.isEmpty() ? later.number : number,
          later.status.isEmpty() ? status : later.status,
          executed.max(later.executed),
          terms.map(known -> later.terms.map(known::updatedBy).orElse(known)).or(later::terms));
    }
  }

  /** It was sent at that mark, and no answer says whether IBKR has it. */
  record Unanswered(long mark) implements Outcome {}

  private record Entry(Outcome outcome, Instant since, Instant statusSince) {}

  private final InstantSource clock;
  private final InstantSource wallClock;
  private final Map<Id, Entry> orders = bounded(ORDERS_MAX);

  /** By account: the mark of its last list, and of its last one that was whole. */
  private final Map<String, Long> listed = bounded(ACCOUNTS_MAX);

  private final Map<String, Long> listedWhole = bounded(ACCOUNTS_MAX);

  private long executionsListed;
  private long marks;
  private long login;
  private long session;
  private Instant sessionSince;
  private Optional<Instant> firstList = Optional.empty();
  private Optional<Instant> firstExecutions = Optional.empty();

  /**
   * @param clock never goes back
   * @param wallClock for the times in IBKR's lists
   */
  IdempotencyCache(InstantSource clock, InstantSource wallClock) {
    this.wallClock = wallClock;
    this.clock = clock;
    this.sessionSince = clock.instant();
  }

  /** A map for any thread that drops what was used least recently. */
  static <K, V> Map<K, V> bounded(int size) {
    return CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(size).<K, V>build().asMap();
  }

  /**
   * @param afterLogin whether another node may have served since the last session
   */
  synchronized void beginSession(boolean afterLogin) {
    session = mark();
    login = afterLogin ? session : login;
    sessionSince = clock.instant();
    firstList = Optional.empty();
    firstExecutions = Optional.empty();
  }

  synchronized long mark() {
    return ++marks;
  }

  synchronized long login() {
    return login;
  }

  synchronized long session() {
    return session;
  }

  /** Whether any list of executions was read in this session. */
  synchronized boolean hasSeenExecutions() {
    return firstExecutions.isPresent();
  }

  synchronized Optional<Outcome> outcome(Id id) {
    return entry(id)
        .map(entry ->
            entry.outcome() instanceof Placed placed
                    && !FINAL.contains(placed.status())
                    && isPast(entry.statusSince(), STATUS_LIFETIME)
                ? new Placed(placed.number(), "", placed.executed(), placed.terms())
                : entry.outcome());
  }

  /** Whether the lists of an account were read after a mark. */
  synchronized boolean isRead(String account, long mark) {
    return areOrdersRead(account, mark) && areExecutionsRead(mark);
  }

  synchronized boolean areOrdersRead(String account, long mark) {
    return mark == 0 || listed.getOrDefault(account, 0L) > mark;
  }

  /** Whether a list that was read after a mark shows which orders an account does not have. */
  synchronized boolean provesAbsence(String account, long mark) {
    return mark == 0 || listedWhole.getOrDefault(account, 0L) > mark;
  }

  synchronized boolean areExecutionsRead(long mark) {
    return mark == 0 || executionsListed > mark;
  }

  /**
   * The mark after which the lists must have been read, to be sure that no former session has the
   * order. Within a session, IBKR itself refuses a second one.
   */
  synchronized long doubtfulUntil(Id id) {
    return isLeftFromFormerSession(id) ? session : login;
  }

  /** Whether this node sent the order in a former session, and got no answer. */
  synchronized boolean isLeftFromFormerSession(Id id) {
    return outcome(id).orElse(null) instanceof Unanswered(long sent) && sent < session;
  }

  /** IBKR may place an order now, without saying so. */
  synchronized void suspect(Id id) {
    if (entry(id).isEmpty()) {
      note(id, new Unanswered(mark()));
    }
  }

  /** Notes what is not known yet; an order that IBKR has stays so, with its first number. */
  synchronized void note(Id id, Outcome outcome) {
    note(id, outcome, Duration.ZERO);
  }

  /**
   * @param age of the order, at least
   */
  private void note(Id id, Outcome outcome, Duration age) {
    Instant now = clock.instant();
    Optional<Entry> before = entry(id);
    if (!(before.map(Entry::outcome).orElse(null) instanceof Placed known)) {
      orders.put(id, new Entry(outcome, now.minus(age), now));
    } else if (outcome instanceof Placed later
        && (known.number().isEmpty()
            || later.number().isEmpty()
            || known.number().equals(later.number()))) {
      Entry entry = before.orElseThrow();
      Instant statusSince = later.status().isEmpty() ? entry.statusSince() : now;
      orders.put(id, new Entry(known.updatedBy(later), entry.since(), statusSince));
    }
  }

  synchronized void add(OrderList list) {
    for (JsonNode row : list.rows()) {
      String name = row.path("order_ref").asText("");
      Duration age = age(row.path("lastExecutionTime_r"));
      if (!name.isEmpty() && age.compareTo(ID_LIFETIME) < 0) {
        note(
            new Id(list.accountOf(row), name),
            Placed.of(
                number(row.path("orderId")),
                row.path("status").asText(""),
                RestOrderTerms.ofRow(row)),
            age);
      }
    }
    boolean loaded = list.isLoaded() || firstList.filter(at -> isPast(at, LOADING)).isPresent();
    firstList = firstList.or(() -> Optional.of(clock.instant()));
    if (loaded && isPast(sessionSince, SETTLING)) {
      list.covered().ifPresent(account -> listed.put(account, mark()));
      list.covered()
          .filter(_ -> list.extent() == OrderList.Extent.WHOLE)
          .ifPresent(account -> listedWhole.put(account, mark()));
    }
  }

  /** Adds the executions of the last day. The first answer of a session may be empty in error. */
  synchronized void add(ExecutionList list) {
    JsonNode rows = list.rows();
    Map<Id, Placed> sums = new HashMap<>();
    Map<Id, Duration> ages = new HashMap<>();
    for (JsonNode row : rows) {
      String name = row.path("order_ref").asText("");
      Duration age = age(row.path("trade_time_r"));
      if (!name.isEmpty() && age.compareTo(ID_LIFETIME) < 0) {
        Id id = new Id(list.accountOf(row), name);
        ages.merge(id, age, Comparators::max);
        sums.merge(
            id,
            Placed.executed(number(row.path("order_id")), row.path("size").decimalValue()),
            (one, other) -> Placed.executed(one.number(), one.executed().add(other.executed())));
      }
    }
    sums.forEach((id, sum) -> note(id, sum, ages.getOrDefault(id, Duration.ZERO)));
    boolean assigned = sums.keySet().stream().noneMatch(id -> id.account().isEmpty());
    boolean askedBefore = firstExecutions.filter(at -> isPast(at, SAME_ANSWER)).isPresent();
    if (assigned && (askedBefore || !rows.isEmpty()) && isPast(sessionSince, SETTLING)) {
      executionsListed = mark();
    }
    firstExecutions = firstExecutions.or(() -> Optional.of(clock.instant()));
  }

  /** Empty for the -1 that stands in the place of a number. */
  static String number(JsonNode value) {
    String number = value.isNumber() ? Long.toString(value.asLong()) : value.asText("");
    return number.startsWith("-") ? "" : number;
  }

  private Optional<Entry> entry(Id id) {
    return Optional.ofNullable(orders.get(id)).filter(entry -> !isPast(entry.since(), ID_LIFETIME));
  }

  /** Zero for a time that is missing or lies ahead. */
  private Duration age(JsonNode millis) {
    Instant now = wallClock.instant();
    Instant then = millis.isNumber() ? Instant.ofEpochMilli(millis.asLong()) : now;
    return then.isBefore(now) ? Duration.between(then, now) : Duration.ZERO;
  }

  private boolean isPast(Instant since, Duration length) {
    return Duration.between(since, clock.instant()).compareTo(length) >= 0;
  }
}
