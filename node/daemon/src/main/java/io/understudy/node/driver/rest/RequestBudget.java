package io.understudy.node.driver.rest;

import io.understudy.node.core.positions.Assessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides when each request of one user name may leave for IBKR. It has no clock and no thread:
 * every call says what time it is, in nanoseconds since the budget began. Not thread-safe.
 *
 * <p>IBKR allows ten requests in any second, and counts them when they arrive. Here a request holds
 * one of nine places from its departure until a second after its <em>answer</em>, so requests that
 * travel at different speeds cannot bunch up. The tenth place is left to the gateway program, which
 * keeps its session alive by itself, and to a logout. The limits of single pages count from the
 * answer too.
 *
 * <p>While the line is cut, requests pile up, even those that were given up, and arrive together
 * when it is back. So one that is <em>stuck</em> keeps two places until IBKR answers anything. That
 * holds back no program's cancellation, and no question about the session.
 *
 * <p>A request for a list answers all those for the same list that wait when it leaves. They keep
 * their places in the queue, in case it fails.
 */
final class RequestBudget {
  private static final int PLACES = 9;

  /** A cancellation finds a free place unless other cancellations hold it. */
  private static final int PLACES_WITHOUT_CANCELLATIONS = 8;

  /** Likewise an order. */
  private static final int PLACES_WITHOUT_TRADING = 7;

  /** A gateway program opens its session with four requests, at a moment that is not known. */
  private static final int PLACES_OF_DAEMON = 5;

  /**
   * While those four count, a former leader's program may find itself displaced and log out. These
   * are two requests of the same user name.
   */
  private static final int PLACES_OF_DAEMON_AFTER_OPENING = 4;

  /** Added to each of IBKR's periods: its clock and its counters need not agree with ours. */
  private static final long MARGIN = Duration.ofMillis(30).toNanos();

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** Between two requests for the status while a session is about to open. */
  private static final long STATUS_SOON = Duration.ofMillis(250).toNanos();

  /** A request without an answer is taken to have arrived after this time. */
  private static final Duration TRAVEL_MAX = Duration.ofSeconds(1);

  /** The same for pages with a limit, where one late request is enough to break it. */
  private static final Duration PAGE_TRAVEL_MAX = Duration.ofSeconds(5);

  /** After this time, a stuck request is taken to be lost. */
  private static final long STUCK_MAX = Duration.ofMinutes(2).toNanos();

  /** How long a page is left alone after IBKR has answered a request for it with 429. */
  private static final long PAUSE = Duration.ofSeconds(2).toNanos();

  /** IBKR's minute between two validations, and time for the login to end. */
  private static final long VALIDATED = Duration.ofSeconds(65).toNanos();

  /** A kind of request that has had no turn for so long gets the next one. */
  private static final long STARVED = Duration.ofSeconds(2).toNanos();

  /** A comparison needs executions that are requested so long after it has read the positions. */
  private static final long EXECUTIONS_LAG = Assessor.LIST_LAG.plusMillis(300).toNanos();

  /** How long their list is put off for that. An earlier call would cost a further turn. */
  private static final long PUT_OFF_MAX = Duration.ofMillis(2500).toNanos();

  private static final long LATELY = Duration.ofMinutes(1).toNanos();

  /** How long other requests wait to see whether IBKR answers an order with a question. */
  private static final long ORDER_MAX = Duration.ofSeconds(2).toNanos();

  /** How long the daemon waits for a trading program to answer a question. */
  private static final long QUESTION_MAX = Duration.ofSeconds(8).toNanos();

  /** How long a read waits for that: it may come from the program that was asked. */
  private static final long READ_HOLD_MAX = Duration.ofSeconds(3).toNanos();

  /** The order of departure while no kind is starved. */
  private static final Comparator<Ticket> BY_RANK =
      Comparator.<Ticket, RequestKind>comparing(
              one -> one.kind.isRead() ? RequestKind.READ : one.kind)
          .thenComparingLong(one -> one.round);

  /** What IBKR's answer means for later requests. */
  enum Result {
    /** It has asked a question about an order. */
    QUESTION,
    TOO_MANY,
    /** Any other answer. */
    OTHER,
    NONE
  }

  /** In the order of their arrival. */
  private final List<Ticket> waiting = new ArrayList<>();

  /** Those that have left and still count, in the order of their departure. */
  private final List<Ticket> sent = new ArrayList<>();

  private final Map<RequestKind, Long> lastTurn = new EnumMap<>(RequestKind.class);
  private long round;

  /** When the present series of orders and questions began. */
  private long questionsSince;

  private long lastAnswer = -1;
  private long lastStatus;
  private long nextStatus;
  private long nextValidation;
  private long silentUntil;
  private long programsFrom;
  private long executionsWholeAt;
  private String onlyAccount = "";
  private long programsListOrdersUntil;

  /** Adds a request to those that wait. It must then {@link #leave} or be {@link #withdraw}n. */
  Ticket enter(RequestKind kind, IbkrPage page, Optional<ListRequest> list, long now) {
    sent.removeIf(ticket -> countsUntil(ticket) < now && !isStuck(ticket, now));
    long last =
        waiting.stream()
            .filter(other -> other.kind == kind && other.page.name().equals(page.name()))
            .mapToLong(other -> other.round)
            .reduce(round, Math::max);
    if (kind == RequestKind.READ && page.isOrderList()) {
      programsListOrdersUntil = now + LATELY;
    }
    Ticket ticket = new Ticket(kind, page, list, now, kind.isRead() ? last + 1 : 0);
    waiting.add(ticket);
    return ticket;
  }

  /** The request is no longer wanted, and has used no turn. */
  void withdraw(Ticket ticket) {
    ticket.carrier = Optional.empty();
    waiting.remove(ticket);
  }

  /** Whether this request may leave now, and no other one must leave before it. */
  boolean isNext(Ticket ticket, long now) {
    if (ticket.kind == RequestKind.LOGOUT) {
      return true;
    }
    Comparator<Ticket> order =
        Comparator.<Ticket, Boolean>comparing(one -> !isStarved(one, now)).thenComparing(BY_RANK);
    return isFree(ticket, now) && ahead(ticket, order).stream().noneMatch(one -> isFree(one, now));
  }

  /** The request is sent now. */
  void leave(Ticket ticket, long now) {
    waiting.remove(ticket);
    ticket.leftAt = now;
    for (Ticket other : waiting) {
      if (answers(ticket, other)) {
        other.carrier = Optional.of(ticket);
        other.list.orElseThrow().onSent().run();
      }
    }
    lastTurn.put(ticket.kind, now);
    round = Math.max(round, ticket.round);
    if (isDaemonsStatus(ticket)) {
      lastStatus = now;
      nextStatus = now + SECOND;
    }
    if (ticket.kind.mayRaiseQuestion()) {
      if (sent.stream().noneMatch(other -> isInSeries(other, now))) {
        questionsSince = now;
      }
      ticket.questionUntil = now + ORDER_MAX;
    }
    // Every request answers or voids the questions that are open.
    sent.stream()
        .filter(other -> other.answeredAt != Ticket.NOT_YET)
        .forEach(other -> other.questionUntil = Math.min(other.questionUntil, now));
    sent.add(ticket);
  }

  /** Gives the answer to a request to those that it carries. */
  void share(Ticket ticket, String answer) {
    for (Ticket other : waiting) {
      if (other.carrier.equals(Optional.of(ticket))) {
        other.shared =
            Optional.of(new Turn.Shared(answer, Duration.ofNanos(ticket.leftAt - other.since)));
      }
    }
  }

  /** The request has been answered, or never will be. */
  void answered(Ticket ticket, Result result, long now) {
    if (result != Result.NONE) {
      sent.stream().filter(one -> isStuck(one, now)).forEach(one -> one.freedAt = now);
      lastAnswer = now;
    }
    ticket.answeredAt = now;
    if (ticket.kind.isDaemons() && ticket.page.isPositions()) {
      executionsWholeAt = now + EXECUTIONS_LAG;
    }
    if (result == Result.TOO_MANY) {
      ticket.pausedUntil = now + PAUSE;
    }
    if (ticket.kind.mayRaiseQuestion()) {
      ticket.questionUntil = result == Result.QUESTION ? now + QUESTION_MAX : now;
    }
    if (!sent.contains(ticket)) {
      // It took so long that it no longer counted.
      sent.add(ticket);
    }
  }

  /**
   * The login page and the gateway program send up to seven requests in the next second. One of
   * them validates the single sign-on, so the daemon has no need to do that soon.
   */
  void loginGoesOn(long now) {
    silentUntil = now + SECOND;
    nextValidation = now + VALIDATED;
  }

  /**
   * The requests with which a gateway program has opened it still count, and only the daemon leaves
   * room for them.
   */
  void sessionOpened(long now) {
    programsFrom = now + SECOND + MARGIN;
  }

  /** The daemon's next request for the status need not wait a whole second. */
  void allowStatusSoon() {
    nextStatus = Math.min(nextStatus, lastStatus + STATUS_SOON);
  }

  /**
   * @param account empty unless the login is known to have just one
   */
  void onlyAccount(String account) {
    onlyAccount = account;
  }

  /** For how long nothing can free this request, because the daemon paces itself. */
  Duration ownPause(Ticket ticket, long now) {
    return Duration.ofNanos(Math.max(0, daemonMayAskAt(ticket) - now));
  }

  /** How long a waiting request will wait if all those before it are sent. */
  Duration expectedWait(Ticket ticket, long now) {
    // Starved requests do not count: only one of each kind gets ahead.
    List<Ticket> ahead = ahead(ticket, BY_RANK);
    int onPage = callsBefore(ticket, ahead);
    int places = ticket.kind.isTrading() ? PLACES_WITHOUT_CANCELLATIONS : PLACES_WITHOUT_TRADING;
    long forPlace = (ahead.size() / places + (hasPlace(ticket.kind, now) ? 0 : 1)) * SECOND;
    return Duration.ofNanos(Math.max(forPlace, pageFreeAt(ticket, onPage, now) - now));
  }

  /** Whether the daemon of another node may begin to use this user name. */
  boolean hasRoomForAnotherDaemon(long now) {
    long held = sent.stream().filter(one -> now < placeHeldUntil(one)).count();
    return held + PLACES_OF_DAEMON <= PLACES;
  }

  /** Whether a trading program has lately asked for the list of orders. */
  boolean programsListOrders(long now) {
    return now < programsListOrdersUntil;
  }

  private boolean isFree(Ticket ticket, long now) {
    return hasPlace(ticket.kind, now)
        && now >= silentUntil
        && (ticket.kind.isDaemons()
            || ticket.kind == RequestKind.CANCELLATION
            || now >= programsFrom)
        && now >= pageFreeAt(ticket, 0, now)
        && !isPageBusy(ticket)
        && !awaitsLongerList(ticket)
        && !delaysVerdict(ticket)
        && !isPutOff(ticket, now)
        && !waitsForQuestion(ticket, now);
  }

  // ---- the order of departure

  private List<Ticket> ahead(Ticket ticket, Comparator<Ticket> order) {
    List<Ticket> ahead = new ArrayList<>();
    boolean cameEarlier = true;
    for (Ticket other : waiting) {
      cameEarlier &= !other.equals(ticket);
      int compared = order.compare(other, ticket);
      if (compared < 0 || (compared == 0 && cameEarlier)) {
        ahead.add(other);
      }
    }
    return ahead;
  }

  private boolean isStarved(Ticket ticket, long now) {
    return now - Math.max(ticket.since, lastTurn.getOrDefault(ticket.kind, 0L)) > STARVED;
  }

  // ---- ten requests a second

  private boolean hasPlace(RequestKind kind, long now) {
    int ofDaemon = now < programsFrom ? PLACES_OF_DAEMON_AFTER_OPENING : PLACES_OF_DAEMON;
    return hasPlace(kind, _ -> true, PLACES, now)
        && hasPlace(kind, one -> one != RequestKind.CANCELLATION, PLACES_WITHOUT_CANCELLATIONS, now)
        && hasPlace(kind, one -> !one.isTrading(), PLACES_WITHOUT_TRADING, now)
        && hasPlace(kind, RequestKind::isDaemons, ofDaemon, now);
  }

  private boolean hasPlace(RequestKind kind, Predicate<RequestKind> group, int places, long now) {
    if (!group.test(kind)) {
      return true;
    }
    List<Ticket> counted = sent.stream().filter(one -> group.test(one.kind)).toList();
    long held = counted.stream().filter(one -> now < placeHeldUntil(one)).count();
    boolean isExempt = kind == RequestKind.CANCELLATION || kind == RequestKind.SESSION;
    // The status calls count once, or they alone could keep everything else from leaving.
    long stuck =
        counted.stream()
            .filter(one -> !isExempt && now >= placeHeldUntil(one) && isStuck(one, now))
            .map(one -> one.kind == RequestKind.SESSION ? Optional.empty() : Optional.of(one))
            .distinct()
            .count();
    return held + 2 * stuck < places;
  }

  /** Whether it is overdue, and IBKR has answered nothing since it left. */
  private boolean isStuck(Ticket ticket, long now) {
    long age = now - ticket.leftAt;
    return ticket.leftAt > lastAnswer && age > TRAVEL_MAX.toNanos() && age < STUCK_MAX;
  }

  private static long placeHeldUntil(Ticket ticket) {
    return Math.max(ticket.arrivedBy(TRAVEL_MAX), ticket.freedAt) + SECOND + MARGIN;
  }

  /** IBKR names no limit for it, but the daemon asks in loops. */
  private static boolean isDaemonsStatus(Ticket ticket) {
    return ticket.kind == RequestKind.SESSION && ticket.page.isStatus();
  }

  // ---- single pages

  /** When the page may be asked, if so many other requests ask for it first. */
  private long pageFreeAt(Ticket ticket, int before, long now) {
    if (ticket.kind == RequestKind.CANCELLATION) {
      return now;
    }
    List<Ticket> former = sent.stream().filter(ticket::sharesPageWith).toList();
    long earliest = Math.max(now, daemonMayAskAt(ticket));
    long free = former.stream().mapToLong(one -> one.pausedUntil).reduce(earliest, Math::max);
    Optional<IbkrPage.Limit> limit = ticket.page.limit();
    if (limit.isEmpty()) {
      return free;
    }
    List<Long> arrivals = new ArrayList<>();
    // One that is under way may be answered at any moment; until then its time moves on.
    former.forEach(one -> arrivals.add(Math.min(now, one.arrivedBy(PAGE_TRAVEL_MAX))));
    arrivals.sort(Comparator.naturalOrder());
    for (int turn = 0; turn <= before; turn++) {
      int oldest = arrivals.size() - limit.get().count();
      if (oldest >= 0) {
        free = Math.max(free, arrivals.get(oldest) + limit.get().period().toNanos() + MARGIN);
      }
      arrivals.add(free);
    }
    return free;
  }

  private long daemonMayAskAt(Ticket ticket) {
    if (isDaemonsStatus(ticket)) {
      return nextStatus;
    }
    return ticket.kind.isDaemons() && ticket.page.isValidation() ? nextValidation : 0;
  }

  private boolean isPageBusy(Ticket ticket) {
    return ticket.page.limit().isPresent()
        && sent.stream().filter(one -> one.sharesPageWith(ticket) && isCountedAtOnce(one)).count()
            >= ticket.page.limit().get().atOnce();
  }

  private static boolean isCountedAtOnce(Ticket ticket) {
    return ticket.answeredAt == Ticket.NOT_YET
        && ticket.page.limit().filter(limit -> limit.atOnce() < Integer.MAX_VALUE).isPresent();
  }

  // ---- one call for the same list

  private boolean answers(Ticket call, Ticket ticket) {
    return call.sharesPageWith(ticket)
        && call.list.isPresent()
        && ticket.list.filter(list -> list.isAnsweredBy(call.list.get(), onlyAccount)).isPresent();
  }

  /** How many calls to its page leave before the one that answers it. */
  private int callsBefore(Ticket ticket, List<Ticket> ahead) {
    List<Ticket> calls = new ArrayList<>();
    for (Ticket one : ahead) {
      if (one.sharesPageWith(ticket) && !one.isCarried()) {
        if (answers(one, ticket) || answers(ticket, one)) {
          break;
        }
        if (calls.stream().noneMatch(call -> answers(call, one))) {
          calls.add(one);
        }
      }
    }
    return calls.size();
  }

  /** Only once: the longer list may be too large to share. */
  private boolean awaitsLongerList(Ticket ticket) {
    return ticket.carrier.isEmpty()
        && waiting.stream().anyMatch(one -> answers(one, ticket) && !answers(ticket, one));
  }

  private boolean delaysVerdict(Ticket ticket) {
    return ticket.list.filter(ListRequest::beforeVerdict).isPresent()
        && waiting.stream()
            .anyMatch(
                one -> one.kind.isDaemons() && one.sharesPageWith(ticket) && !answers(ticket, one));
  }

  private boolean isPutOff(Ticket ticket, long now) {
    return ticket.page.isExecutionList()
        && now < executionsWholeAt
        && now >= executionsWholeAt - PUT_OFF_MAX
        && waiting.stream().anyMatch(one -> one.kind.isDaemons() && answers(ticket, one));
  }

  // ---- questions about orders

  /** IBKR drops an order if another request comes between its question and the reply. */
  private boolean waitsForQuestion(Ticket ticket, long now) {
    long holdMax = ticket.kind.isDaemons() ? QUESTION_MAX : READ_HOLD_MAX;
    return !ticket.kind.isTrading()
        && now - Math.max(ticket.since, questionsSince) < holdMax
        && sent.stream().anyMatch(one -> now < one.questionUntil);
  }

  /** Orders that follow each other closely are one series, so that the wait for them ends. */
  private static boolean isInSeries(Ticket ticket, long now) {
    return ticket.kind.mayRaiseQuestion() && now < ticket.questionUntil + SECOND;
  }

  private static long countsUntil(Ticket ticket) {
    if (isCountedAtOnce(ticket)) {
      return Ticket.NOT_YET;
    }
    long period = ticket.page.limit().map(limit -> limit.period().toNanos()).orElse(SECOND);
    return Math.max(
        ticket.arrivedBy(PAGE_TRAVEL_MAX) + period + MARGIN,
        Math.max(
            Math.max(ticket.pausedUntil, placeHeldUntil(ticket)), ticket.questionUntil + SECOND));
  }
}
