package io.understudy.node.driver.rest;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.core.gateway.RequestCount;
import io.understudy.node.core.gateway.RequestCount.Outcome;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.program.Countdown;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Makes the requests of the daemon and of trading programs wait until IBKR's limits allow them. Any
 * thread; blocks.
 *
 * <p>IBKR counts requests by user name, and bans an address. So each gateway has a {@link
 * RequestBudget} of its own, and all gateways of a node share one {@link ShutOut}.
 *
 * <p>Every request passes here, whichever thread sends it. So this is also where SingleSession
 * holds after a freeze: no request uses a brokerage session unless this node leads at its turn.
 */
public final class IbkrLimits {
  /** Where the login page sends credentials and codes. */
  public static final String SUBMISSION = "/sso/Authenticator";

  public static final String LOGOUT = "/v1/api/logout";

  /** Common clients give up after ten seconds, and then ask again. */
  private static final Duration PROGRAM_WAIT_MAX = Duration.ofSeconds(8);

  /** The market moves: after this time the trading program must decide again. */
  private static final Duration ORDER_WAIT_MAX = Duration.ofSeconds(5);

  /** A program that cancels many orders and exits cannot send a refused one again. */
  private static final Duration CANCELLATION_WAIT_MAX = Duration.ofMinutes(1);

  /** How often a waiting request checks whether it is free to leave, and still wanted. */
  private static final long POLL_MILLIS = 20;

  /** The same while the daemon paces itself, which it does almost all the time. */
  private static final long PAUSED_POLL_MILLIS = 250;

  private static final int TOO_MANY_REQUESTS = 429;

  /** The kinds of the daemon's own requests. */
  public enum Urgency {
    /** Status and login. */
    URGENT,
    /** Positions, orders and what the accounts are worth. */
    BULK
  }

  /**
   * A request of the daemon.
   *
   * @param path without host
   */
  public record Request(GatewayId gateway, String path, Urgency urgency) {
    private RequestKind kind() {
      if (path.equals(LOGOUT)) {
        return RequestKind.LOGOUT;
      }
      return urgency == Urgency.URGENT ? RequestKind.SESSION : RequestKind.DAEMON_READ;
    }
  }

  private final LongSupplier nanoTime;
  private final Predicate<GatewayId> leads;
  private final ShutOut shutOut;
  private final RequestTally tally = new RequestTally();

  /** Each is its own lock. */
  private final Map<GatewayId, RequestBudget> budgets = new ConcurrentHashMap<>();

  /**
   * @param stateDirectory the node's own; a ban is kept there across restarts
   * @param leads whether this node leads a gateway under a running lease; must not block
   */
  public IbkrLimits(Path stateDirectory, InstantSource clock, Predicate<GatewayId> leads) {
    this(stateDirectory, clock, System::nanoTime, leads);
  }

  public IbkrLimits(
      Path stateDirectory, InstantSource clock, LongSupplier nanoTime, Predicate<GatewayId> leads) {
    this.leads = leads;
    long start = nanoTime.getAsLong();
    this.nanoTime = () -> nanoTime.getAsLong() - start;
    this.shutOut = new ShutOut(stateDirectory, clock, this.nanoTime);
  }

  /**
   * Waits until a request of the daemon may be sent.
   *
   * @param waitMax the call returns at once if the wait would take longer
   * @param isAborted asked repeatedly by the calling thread; ends the wait
   */
  public Turn await(Request request, Duration waitMax, BooleanSupplier isAborted) {
    Optional<ListRequest> list =
        Optional.of(new ListRequest(request.path(), true, false, () -> {}));
    return await(
        request.gateway(), request.kind(), IbkrPage.of(request.path()), list, waitMax, isAborted);
  }

  /**
   * Waits until a request of a trading program may be sent.
   *
   * @param path in its normal form
   * @param list present if another call may answer it, should it be for a list
   * @param isAborted asked repeatedly by the calling thread; ends the wait. The sender checks the
   *     gate
   */
  public Turn await(
      GatewayId gateway,
      String method,
      String path,
      Optional<ListRequest> list,
      BooleanSupplier isAborted) {
    IbkrPage page = IbkrPage.of(path);
    RequestKind kind = RequestKind.of(method, page);
    Duration waitMax =
        switch (kind) {
          case ORDER -> ORDER_WAIT_MAX;
          case CANCELLATION -> CANCELLATION_WAIT_MAX;
          default -> PROGRAM_WAIT_MAX;
        };
    return await(gateway, kind, page, list, waitMax, isAborted);
  }

  /** Whether that request may leave at this instant. Its sender asks again after the turn. */
  public boolean permits(GatewayId gateway, String path) {
    return permits(gateway, IbkrPage.of(path));
  }

  private boolean permits(GatewayId gateway, IbkrPage page) {
    return !page.usesSession() || leads.test(gateway);
  }

  /** Whether one answer of IBKR is as good as several, for identical requests of this sort. */
  public static boolean isShareable(String method, String path) {
    return method.equals("GET") || (method.equals("POST") && IbkrPage.of(path).isStatus());
  }

  /** Counts a read that got the answer to an identical one. */
  public void countShared(GatewayId gateway) {
    tally.add(gateway, RequestKind.READ, Outcome.SHARED, Duration.ZERO);
  }

  /** Counts a request of a trading program that found no room to wait. */
  public void countRefused(GatewayId gateway, String method, String path) {
    tally.add(gateway, RequestKind.of(method, IbkrPage.of(path)), Outcome.REFUSED, Duration.ZERO);
  }

  /** The login page and the gateway program send their own requests now: the daemon waits. */
  public void loginGoesOn(GatewayId gateway) {
    change(gateway, budget -> budget.loginGoesOn(nanoTime.getAsLong()));
  }

  /** A session has just come up: trading programs wait for a second. */
  void sessionOpened(GatewayId gateway) {
    change(gateway, budget -> budget.sessionOpened(nanoTime.getAsLong()));
  }

  /** A session is about to open: the daemon's next request for the status may leave sooner. */
  public void allowStatusSoon(GatewayId gateway) {
    change(gateway, RequestBudget::allowStatusSoon);
  }

  /**
   * @param account empty unless the login is known to have just one
   */
  void onlyAccount(GatewayId gateway, String account) {
    change(gateway, budget -> budget.onlyAccount(account));
  }

  /** IBKR answered 429 to the login page, which counts like a refused call of the daemon. */
  public void tooMany() {
    shutOut.refused();
  }

  /** Until when IBKR refuses this machine's address at most; empty if it does not. */
  public Optional<ShutOut.Spell> shutOut() {
    return shutOut.current();
  }

  /**
   * Whether a driver without a session should ask IBKR for the status now. The answer shows whether
   * the address is shut out.
   */
  public boolean wantsProbe() {
    return shutOut.wantsProbe();
  }

  /**
   * Waits, for about a second at most, until the next leader's first requests fit into the limit
   * that it shares with this node's last ones. Returns at once unless the gateway was busy.
   *
   * @return false if the deadline came first
   */
  @CanIgnoreReturnValue
  public boolean awaitRoomForNextLeader(GatewayId gateway, Countdown deadline) {
    RequestBudget budget = budget(gateway);
    boolean hasRoom;
    do {
      synchronized (budget) {
        hasRoom = budget.hasRoomForAnotherDaemon(nanoTime.getAsLong());
      }
    } while (!hasRoom && !deadline.isOver() && deadline.pause(Duration.ofMillis(POLL_MILLIS)));
    return hasRoom;
  }

  /** Whether a trading program has asked for the list of orders within the last minute. */
  public boolean programsListOrders(GatewayId gateway) {
    RequestBudget budget = budget(gateway);
    synchronized (budget) {
      return budget.programsListOrders(nanoTime.getAsLong());
    }
  }

  public ImmutableList<RequestCount> counts() {
    return tally.counts();
  }

  private Turn await(
      GatewayId gateway,
      RequestKind kind,
      IbkrPage page,
      Optional<ListRequest> list,
      Duration waitMax,
      BooleanSupplier isAborted) {
    RequestBudget budget = budget(gateway);
    Ticket ticket;
    synchronized (budget) {
      ticket = budget.enter(kind, page, list, nanoTime.getAsLong());
    }
    try {
      Optional<Turn> turn = Optional.empty();
      for (boolean isNew = true; turn.isEmpty(); isNew = false) {
        // A program may send an order and close its connection at once. That is no withdrawal.
        if (!(isNew && kind.isTrading()) && isAborted.getAsBoolean()) {
          return abandoned(gateway, ticket, "it was cut short before it was sent");
        }
        synchronized (budget) {
          turn = decide(gateway, budget, ticket, waitMax, isNew);
          if (turn.isEmpty()) {
            long pause = budget.ownPause(ticket, nanoTime.getAsLong()).toMillis() + 1;
            budget.wait(Math.clamp(pause, POLL_MILLIS, PAUSED_POLL_MILLIS));
          }
        }
      }
      return turn.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return abandoned(gateway, ticket, "interrupted");
    } finally {
      synchronized (budget) {
        budget.withdraw(ticket);
        if (ticket.leftAt != Ticket.NOT_YET) {
          budget.notifyAll();
        }
      }
    }
  }

  /** Empty while the request must wait. */
  private Optional<Turn> decide(
      GatewayId gateway, RequestBudget budget, Ticket ticket, Duration waitMax, boolean isNew) {
    if (ticket.shared.isPresent()) {
      record(gateway, ticket, Outcome.SHARED);
      return Optional.of(ticket.shared.get());
    }
    if (!permits(gateway, ticket.page)) {
      return Optional.of(abandoned(gateway, ticket, "this node no longer leads"));
    }
    Optional<ShutOut.Spell> ban = shutOut.current();
    boolean isProbe =
        ban.isPresent()
            && ticket.kind == RequestKind.SESSION
            && ticket.page.isStatus()
            && shutOut.wantsProbe();
    // The ban may be over, or a mistake, and these requests reduce a risk.
    boolean isTried = ticket.kind == RequestKind.CANCELLATION || ticket.kind == RequestKind.LOGOUT;
    if (ban.isPresent() && !isProbe && !isTried) {
      return refused(
          gateway, ticket, Reply.Failure.SHUT_OUT, ban.get().sentence(), shutOut.untilProbe());
    }
    long now = nanoTime.getAsLong();
    // An order whose time is up is not sent even if it could be, as after a pause of the process.
    boolean isLate = !isNew && !ticket.isCarried() && now - ticket.since > waitMax.toNanos();
    if (!isLate && budget.isNext(ticket, now)) {
      budget.leave(ticket, now);
      if (isProbe) {
        shutOut.probed();
      }
      return Optional.of(new Granted(gateway, ticket));
    }
    if (isNew || isLate) {
      Duration wait = budget.expectedWait(ticket, now);
      if (isLate || wait.compareTo(waitMax) >= 0) {
        String sentence = "IBKR's limits do not allow the request soon enough";
        return refused(gateway, ticket, Reply.Failure.TIMEOUT, sentence, wait);
      }
    }
    return Optional.empty();
  }

  private Optional<Turn> refused(
      GatewayId gateway, Ticket ticket, Reply.Failure failure, String sentence, Duration retry) {
    record(gateway, ticket, Outcome.REFUSED);
    return Optional.of(new Turn.Refused(new Reply.Failed(failure, sentence), retry));
  }

  private Turn abandoned(GatewayId gateway, Ticket ticket, String sentence) {
    record(gateway, ticket, Outcome.ABANDONED);
    return new Turn.Refused(new Reply.Failed(Reply.Failure.BROKEN, sentence), Duration.ZERO);
  }

  private void record(GatewayId gateway, Ticket ticket, Outcome outcome) {
    long waited = Math.min(ticket.leftAt, nanoTime.getAsLong()) - ticket.since;
    tally.add(gateway, ticket.kind, outcome, Duration.ofNanos(waited));
  }

  private void change(GatewayId gateway, Consumer<RequestBudget> change) {
    RequestBudget budget = budget(gateway);
    synchronized (budget) {
      change.accept(budget);
      budget.notifyAll();
    }
  }

  private RequestBudget budget(GatewayId gateway) {
    return budgets.computeIfAbsent(gateway, _ -> new RequestBudget());
  }

  /** A request that is under way. For the thread that sends it. */
  private final class Granted implements Turn.Granted {
    private final GatewayId gateway;
    private final Ticket ticket;
    private boolean isEnded;

    private Granted(GatewayId gateway, Ticket ticket) {
      this.gateway = gateway;
      this.ticket = ticket;
    }

    @Override
    public Duration waited() {
      return Duration.ofNanos(ticket.leftAt - ticket.since);
    }

    @Override
    public void share(Supplier<String> text) {
      String answer = ticket.list.isPresent() ? text.get() : "";
      if (!answer.isEmpty()) {
        change(gateway, budget -> budget.share(ticket, answer));
      }
    }

    @Override
    public void answered(int status, BooleanSupplier isQuestion) {
      if (status == TOO_MANY_REQUESTS) {
        end(RequestBudget.Result.TOO_MANY);
        if (ticket.kind == RequestKind.SESSION || ticket.kind == RequestKind.LOGOUT) {
          shutOut.refused();
        }
        return;
      }
      boolean asks = ticket.kind.mayRaiseQuestion() && isQuestion.getAsBoolean();
      end(asks ? RequestBudget.Result.QUESTION : RequestBudget.Result.OTHER);
      if (isServed(status)) {
        shutOut.served(ticket.leftAt);
      }
    }

    /**
     * Whether the answer shows that IBKR serves this address. Errors may come from the way there.
     * Without a session, the status is 401.
     */
    private boolean isServed(int status) {
      return !ticket.page.isAnsweredByGateway()
          && (status == 200 || (status == 401 && ticket.page.isStatus()));
    }

    @Override
    public void handOver() {
      isEnded = true;
      record(gateway, ticket, Outcome.SENT);
    }

    @Override
    public void close() {
      end(RequestBudget.Result.NONE);
    }

    private void end(RequestBudget.Result result) {
      if (isEnded) {
        return;
      }
      isEnded = true;
      change(gateway, budget -> budget.answered(ticket, result, nanoTime.getAsLong()));
      record(
          gateway,
          ticket,
          result == RequestBudget.Result.TOO_MANY ? Outcome.TOO_MANY : Outcome.SENT);
    }
  }
}
